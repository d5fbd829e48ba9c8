//! Which records are news to others, and in which words.

use plenary_core::{Outcome, Record};
use plenary_procedure::{deliverable::call::ABORTED, record::RecordType as Act, values::text::deliverable_of};

use crate::subscription::Topic;

/// What a record means to those who have not signed it.
pub(super) struct News<'a> {
    pub(super) topic: Topic,
    /// The number of the meeting, call, objection, challenge or deliverable, or the pid.
    pub(super) about: &'a str,
    /// What has happened, in words of our own and numbers of the ledger.
    pub(super) headline: String,
    /// The record's own word for how it came out.
    pub(super) result: Option<&'a str>,
}

impl<'a> News<'a> {
    /// None for most records.
    pub(super) fn of(record: &'a Record, outcome: &'a Outcome) -> Option<Self> {
        let (field, given) = (|name| record.body.get(name)?.as_str(), outcome.number.as_deref());
        let new = |topic, about, headline| Some(Self { topic, about, headline, result: None });
        let meeting = |id, words| new(Topic::Meetings, id, format!("Meeting {id} {words}"));
        let call = |id, words| new(Topic::Calls, id, format!("The call on {} {words}", deliverable_of(id)));
        let challenge = |id, words| new(Topic::Calls, id, format!("The challenge {id} {words}"));
        let objection = |id, words| new(Topic::Objections, id, format!("Your objection {id} {words}"));
        match Act::parse(&record.record_type)? {
            Act::MEETING_ANNOUNCE => meeting(field("meeting")?, "is announced"),
            Act::MEETING_AMEND => meeting(field("meeting")?, "has another notice"),
            Act::MEETING_CANCEL => meeting(field("meeting")?, "is cancelled"),
            Act::AGENDA_PUBLISH => meeting(field("meeting")?, "has a new agenda"),
            Act::RECORD_VOID => match field("subject")?.split('/').collect::<Vec<_>>()[..] {
                [_, "meeting", id] => meeting(id, "was announced in error"),
                _ => None,
            },
            Act::CALL_OPEN => call(given?, "is open"),
            Act::CALL_EXTEND => call(field("call")?, "is extended"),
            Act::CALL_SUSPEND => call(field("call")?, "is suspended"),
            Act::CALL_RESUME => call(field("call")?, "goes on"),
            Act::CALL_VOID => call(field("call")?, "is void"),
            Act::BASELINE_PUBLISH => call(outcome.fact(ABORTED)?, "has ended, since the text was changed"),
            Act::CALL_CLOSE => call(outcome.fact(ABORTED)?, "has ended, since the rules were changed"),
            Act::DETERMINE => Some(Self { result: field("result"), ..call(field("call")?, "has an outcome")? }),
            Act::DETERMINATION_CHALLENGE => challenge(given?, "is raised"),
            Act::CHALLENGE_ANSWER if field("result")? == "upheld" => challenge(field("challenge")?, "is upheld"),
            Act::CHALLENGE_ANSWER => challenge(field("challenge")?, "is not upheld"),
            Act::DELIVERABLE_REOPEN => {
                field("deliverable").and_then(|id| new(Topic::Calls, id, format!("{id} is reopened")))
            }
            Act::OBJECTION_RESPOND => objection(field("objection")?, "has an answer"),
            Act::OBJECTION_DISPOSE => {
                Some(Self { result: field("disposition"), ..objection(field("objection")?, "is disposed of")? })
            }
            Act::PARTICIPANT_JOIN => new(Topic::Signed, field("pid")?, "You are admitted".to_owned()),
            _ => None,
        }
    }

    /// The deliverable, if it is about one.
    pub(super) fn deliverable(&self) -> &'a str {
        deliverable_of(self.about)
    }
}
