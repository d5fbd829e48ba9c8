//! Whether somebody takes part in the group, or has left it.

use plenary_core::Subject;

use crate::{
    act::{Act, Stop},
    record::GroupRefusal,
    state::Leave,
    values::{Edition, Pid},
};

pub(crate) fn subject(act: &Act<'_>, pid: &Pid) -> Result<Subject, Stop> {
    act.subject_of(&["participant/", pid.as_name().as_str(), "/leave"])
}

/// The last time that somebody left.
pub(crate) fn last(act: &mut Act<'_>, pid: &Pid) -> Result<Option<Leave>, Stop> {
    if act.since(Edition::Two) { act.load(&subject(act, pid)?) } else { Ok(None) }
}

/// Rule R28.
pub(crate) fn check_present(act: &mut Act<'_>, pid: &Pid) -> Result<(), Stop> {
    if last(act, pid)?.is_some_and(|leave| leave.returned.is_none()) {
        return Err(GroupRefusal::Left(pid.as_name().clone()).into());
    }
    Ok(())
}
