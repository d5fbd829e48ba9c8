//! The lifetime of the group, which counts from its first meeting.

use plenary_core::{Date, Finding};

use crate::{
    act::{Act, Stop},
    rules,
    state::Group,
};

/// Rule R09: only a meeting of the parent group before the last day can extend the lifetime in time.
pub(crate) fn find_next_meeting(act: &mut Act<'_>, group: &Group) {
    let (Some(lifetime), Some(meets)) = (&group.lifetime, group.parent_meets) else {
        return;
    };
    let last = lifetime.last();
    let result = if meets.0 <= last { Finding::Met } else { Finding::Broken };
    act.find(
        &rules::R09,
        result,
        [("lifetime_ends", last.to_string().into()), ("parent_meets", meets.to_string().into())],
    );
}

/// Rule R07, for what the group does on the day of ledger time.
pub(crate) fn check_lifetime(act: &mut Act<'_>) -> Result<(), Stop> {
    let about = act.record_type().about();
    if about.is_work || about.work_since.is_some_and(|edition| act.since(edition)) {
        let today = act.date(act.time())?;
        find_lifetime(act, today)?;
    }
    Ok(())
}

/// Rule R07, for `day`.
pub(crate) fn find_lifetime(act: &mut Act<'_>, day: Date) -> Result<(), Stop> {
    let Some(lifetime) = act.group()?.lifetime.clone() else {
        return Ok(());
    };
    let result = if day <= lifetime.ends.0 {
        Finding::Met
    } else if day <= lifetime.last() {
        Finding::Waived
    } else {
        Finding::Broken
    };
    act.find(&rules::R07, result, [("day", day.into()), ("lifetime_ends", lifetime.ends.0.into())]);
    if result != Finding::Met {
        let beyond = day.days_since(lifetime.last()).max(0).unsigned_abs();
        act.add_fact("days_beyond", beyond.into());
        match lifetime.extension {
            Some((to, record)) => {
                act.add_fact("extended_to", to.to_string().into());
                act.add_fact("extension", record.to_string().into());
            }
            None => act.add_fact("extension", "none recorded".into()),
        }
    }
    Ok(())
}
