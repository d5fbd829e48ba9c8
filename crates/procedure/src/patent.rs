//! Patents as a text remembers them: what was disclosed about it, and whether it may be agreed.

use plenary_core::{Digest, Finding, Name, Subject};

use crate::{
    act::Act,
    record::{DeliverableRefusal, RecordRefusal, Refusal, misstated},
    rules,
    state::{Deliverable, LicensingOption, PatentMark},
    values::{Label, Text},
};

pub mod disclosure;
mod general;
pub mod supersession;

/// The most disclosures about one text.
pub const MARKS_MAX: usize = 256;

/// The most of them by one participant or organisation, so that nobody takes the others' room: about what is theirs.
const HOLDER_S_MAX: usize = 64;

/// And about what is others'.
const THIRD_PARTY_S_MAX: usize = 16;

/// Who discloses, and whether as the holder; nobody where the secretariat enters a form.
pub(crate) type Discloser = Option<(Text<Name>, bool)>;

/// Refuses a disclosure where `text`, which has `marks`, has no more room for it.
pub(crate) fn check_room(text: &Subject, marks: &[PatentMark], discloser: &Discloser) -> Result<(), Refusal> {
    let has_own_room = discloser.as_ref().is_none_or(|(by, is_holder)| {
        let is_alike = |mark: &&PatentMark| mark.by.as_ref() == Some(by) && mark.option.is_some() == *is_holder;
        let most = if *is_holder { HOLDER_S_MAX } else { THIRD_PARTY_S_MAX };
        marks.iter().filter(is_alike).count() < most
    });
    if marks.len() < MARKS_MAX && has_own_room { Ok(()) } else { Err(RecordRefusal::Full(text.clone()).into()) }
}

/// The declarations of option 3 that stand against a text.
pub fn refusals(marks: &[PatentMark]) -> impl Iterator<Item = &PatentMark> {
    marks.iter().filter(|mark| mark.option == Some(LicensingOption::Unwilling))
}

/// Rule R71: each declaration of option 3 that nobody has waived the rule for.
///
/// A declaration stands against the deliverable in every version, not in the one
/// that it names alone: otherwise any new version would shake it off, and the
/// group is not to judge whether a changed text still needs the patent (the
/// chair may, and waives the rule with the reasons).
pub(crate) fn in_the_way(label: &Label, marks: &[PatentMark]) -> impl Iterator<Item = Refusal> {
    refusals(marks).filter(|mark| mark.waiver.is_none()).map(|mark| {
        let (deliverable, disclosure) = (label.clone(), mark.disclosure.0.clone());
        DeliverableRefusal::LicenceRefused { deliverable, disclosure }.into()
    })
}

/// Rules R71 and R74, once a text is agreed.
pub(crate) fn find_approval(act: &mut Act<'_>, marks: &[PatentMark]) {
    let mut waivers: Vec<String> = refusals(marks).filter_map(|mark| mark.waiver).map(|it| it.to_string()).collect();
    let result = if waivers.is_empty() { Finding::Met } else { Finding::Waived };
    act.find(&rules::R71, result, [("disclosures", marks.len().into()), ("option_3", waivers.len().into())]);
    if !waivers.is_empty() {
        waivers.dedup();
        act.add_fact("waiver", waivers.join(" ").into());
    }
    let third_party = marks.iter().filter(|mark| mark.option.is_none());
    let (asked, unasked): (Vec<_>, Vec<_>) = third_party.partition(|mark| 0 < mark.contacts);
    if !(asked.is_empty() && unasked.is_empty()) {
        let result = if unasked.is_empty() { Finding::Met } else { Finding::Broken };
        act.find(&rules::R74, result, [("asked", asked.len().into()), ("not_asked", unasked.len().into())]);
    }
}

/// Shows on a deliverable what was disclosed about a contribution that it takes in.
pub(crate) fn take_over(text: &Subject, deliverable: &mut Deliverable, marks: &[PatentMark]) -> Result<(), Refusal> {
    let (version, is_agreed) = (deliverable.version, deliverable.approval.is_some());
    for mark in marks {
        let Some(known) = deliverable.patents.iter_mut().find(|known| known.disclosure == mark.disclosure) else {
            let own = PatentMark { revision: version, after_approval: is_agreed, waiver: None, ..mark.clone() };
            deliverable.patents.push(own);
            continue;
        };
        let PatentMark { revision, after_approval, waiver, .. } = *known;
        *known = PatentMark { revision, after_approval, waiver, ..mark.clone() };
    }
    if MARKS_MAX < deliverable.patents.len() { Err(RecordRefusal::Full(text.clone()).into()) } else { Ok(()) }
}

/// Waives rule R71 for the declarations that stand now, and for none that follows.
pub(crate) fn waive(marks: &mut [PatentMark], record: Text<Digest>) -> Result<(), Refusal> {
    let mut is_any = false;
    for mark in marks.iter_mut().filter(|mark| mark.option == Some(LicensingOption::Unwilling)) {
        mark.waiver = Some(record);
        is_any = true;
    }
    let problem = "has nothing to be waived for: no declaration of option 3 stands against the deliverable";
    if is_any { Ok(()) } else { Err(misstated("rule", problem)) }
}
