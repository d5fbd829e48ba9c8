//! Who is told of what.

use std::collections::BTreeSet;

use plenary_core::{Name, Outcome, Record, RecordFile};
use plenary_procedure::{
    state::{Deliverable, Group},
    values::{Pid, Text},
};
use plenary_rpc::{answer::Participant, challenge::Requester};

use super::{
    MailSettings,
    news::News,
    queue::{Event, Queue},
};
use crate::{
    DAY_MS, Office,
    dates::{self, When},
    error::OfficeError,
    subscription::Topic,
};

/// How long before a deadline people are reminded.
const NEAR_MS: u64 = 3 * DAY_MS;

/// The entries of the log that are read at once.
const READ_MAX: u64 = 2_000;

/// Enters what new records bring up; whether more of them can be read now.
pub(super) fn of_records(office: &Office, settings: &MailSettings, queue: &mut Queue) -> Result<bool, OfficeError> {
    let (size, now) = (office.view.head()?.log.size, office.view.now());
    for index in queue.read..size.min(queue.read.saturating_add(READ_MAX)) {
        if queue.is_full() {
            return Ok(false);
        }
        if let Some((file, outcome)) =
            office.reader().entry(index)?.filter(|(_, outcome)| queue.begun.0 <= outcome.time)
        {
            let is_own = file.record().group.as_ref().map_or(Ok(true), |group| is_own(office, group))?;
            let told =
                if is_own && settings.sends_news { audience(office, file.record(), &outcome)? } else { Vec::new() };
            told.into_iter().for_each(|to| queue.add(to, Event::Recorded(index), now));
            owners(office, &file)
                .into_iter()
                .filter(|_| is_own)
                .for_each(|to| queue.add(to, Event::Signed(index), now));
        }
        queue.read = index.saturating_add(1);
    }
    Ok(queue.read < size)
}

pub(super) fn of_invitations(office: &Office, queue: &mut Queue) -> Result<(), OfficeError> {
    let now = office.view.now();
    let people = office.vault.as_ref().map(|vault| vault.invitations().people()).transpose()?;
    for pid in people.iter().flatten() {
        if queue.has_entered(pid.as_name().as_str()) {
            continue;
        }
        let Some(invitation) = office.invitation(pid)? else { continue };
        let to = format!("{}/{}", invitation.group, invitation.pid);
        if queue.enters(pid.to_string(), invitation.expires.0, now) {
            queue.add(to, Event::Invited, now);
        }
    }
    Ok(())
}

pub(super) fn of_deadlines(office: &Office, settings: &MailSettings, queue: &mut Queue) -> Result<(), OfficeError> {
    let now = office.view.now();
    for group in office.reader().groups()? {
        let Some(name) = Name::parse(&group.id) else { continue };
        if !is_own(office, &name)? {
            continue;
        }
        let (people, dates) = (participants(office, &name)?, dates::of(office.reader(), &group)?);
        // Nobody is reminded before they are told.
        of_records(office, settings, queue)?;
        for date in dates {
            if let When::Due(due) = date.when
                && (now..=now.plus_ms(NEAR_MS)).contains(&due)
                && queue.enters(format!("{name}/{} {due}", date.id), due, now)
            {
                // Who cannot be looked up now is looked up again when the mail is written.
                for pid in people.iter().filter(|pid| date.concerns(office.reader(), pid).unwrap_or(true)) {
                    queue.add(format!("{name}/{pid}"), Event::Near(date.id.clone(), Text(due)), now);
                }
            }
        }
    }
    Ok(())
}

/// Whether this node's vault is that of a group's secretariat or parent; a group that is being founded is anybody's.
fn is_own(office: &Office, group: &Name) -> Result<bool, OfficeError> {
    let found = office.reader().state::<Group>(&format!("{group}/group"))?;
    Ok(found.is_none_or(|it| [Some(it.secretariat.0), Some(it.parent.0)].contains(&office.settings.organization)))
}

/// Those whose passkeys have signed. Of its own pages a node tells only while no other organisation's can.
fn owners(office: &Office, file: &RecordFile) -> BTreeSet<String> {
    let (record, settings) = (file.record(), &office.settings);
    let is_told = |origin: &str| origin != settings.origin || settings.shared_with.is_none();
    let signers =
        record.signers.iter().zip(file.signatures()).filter(|(_, signature)| signature.origin().is_some_and(is_told));
    signers.map(|(signer, _)| Requester::of(signer, record.group.as_ref()).to_string()).collect()
}

/// Those to whom a record is news.
fn audience(office: &Office, record: &Record, outcome: &Outcome) -> Result<Vec<String>, OfficeError> {
    let (Some(group), Some(news)) = (&record.group, News::of(record, outcome)) else { return Ok(Vec::new()) };
    let text = || office.reader().state::<Deliverable>(&format!("{group}/deliverable/{}", news.deliverable()));
    let has_not_signed = |who: &Name| record.signers.iter().all(|it| it.who != *who);
    let people = match news.topic {
        Topic::Meetings | Topic::Reminders => participants(office, group)?,
        Topic::Calls => {
            // An organisation may challenge without any participant of its own, and has only so many days to appeal.
            let challengers = text()?.into_iter().flat_map(|it| it.challenges).map(|it| it.by.0);
            let others = challengers.filter(|who| Pid::parse(who.as_str()).is_none() && has_not_signed(who));
            let others = BTreeSet::from_iter(others.map(|who| who.to_string()));
            participants(office, group)?.into_iter().chain(others).collect()
        }
        Topic::Signed => vec![news.about.to_owned()],
        Topic::Objections => {
            let meant =
                text()?.into_iter().flat_map(|it| it.objections).filter(|it| it.number.0.as_str() == news.about);
            meant.map(|it| it.signed_by.0).filter(has_not_signed).map(|who| who.to_string()).collect()
        }
    };
    Ok(people.into_iter().map(|who| if Pid::parse(&who).is_some() { format!("{group}/{who}") } else { who }).collect())
}

/// The pids of those who take part and have given an address.
fn participants(office: &Office, group: &Name) -> Result<Vec<String>, OfficeError> {
    let is_there =
        |it: &Participant| it.left.is_none() && it.merged_into.is_none() && it.commitments.contains_key("email");
    Ok(office.reader().all(group.as_str())?.into_iter().filter(is_there).map(|it| it.id).collect())
}

#[cfg(test)]
mod tests {
    use plenary_rpc::view::View as _;
    use plenary_tests::tables::cases::Case;

    use super::*;
    use crate::mail::tests::office;

    /// To whom the last record is news; no participant of these ledgers has given an address.
    fn recipients(case: &Case) -> Vec<String> {
        let (office, index) = (office(case), case.node.record_index(&case.record).unwrap().unwrap());
        let (file, outcome) = office.reader().entry(index).unwrap().unwrap();
        audience(&office, file.record(), &outcome).unwrap()
    }

    #[test]
    fn an_organisation_is_told_of_the_answer_to_its_challenge() {
        let answer = "2018-05-28 meeting.open chair meeting=2\n2018-05-28 challenge.answer chair";
        for (challenger, told) in [("swisscom", &["swisscom"][..]), ("anna", &[])] {
            let case = Case::after(&format!("use challenges\n2018-03-04 determination.challenge {challenger}"));
            assert_eq!(recipients(&case), [""; 0]);
            assert_eq!(recipients(&case.then(answer)), told);
        }
    }
}
