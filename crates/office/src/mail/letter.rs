//! What the mails say. A subject has words of our own and numbers of the ledger, and nobody's name or title.

use plenary_core::{Moment, Name, Outcome, Record, RecordFile, Signature};
use plenary_input::timezone;
use plenary_procedure::record::RecordType as Act;
use plenary_rpc::{
    answer::{Deliverable, Group, Meeting},
    challenge::Requester,
    json::Time,
    reader::Params,
};
use serde_json::Value;

use super::queue::Event;
use crate::{
    Office,
    dates::{self, Appointment, When},
    error::OfficeError,
    invitation::Invitation,
    subscription::Topic,
};

/// The records that are news to others, and what is said of their meeting, deliverable or objection.
const NEWS: [(Act, Topic, &str); 13] = [
    (Act::MEETING_ANNOUNCE, Topic::Meetings, "is announced"),
    (Act::MEETING_AMEND, Topic::Meetings, "has another notice"),
    (Act::MEETING_CANCEL, Topic::Meetings, "is cancelled"),
    (Act::AGENDA_PUBLISH, Topic::Meetings, "has a new agenda"),
    (Act::CALL_OPEN, Topic::Calls, "is open"),
    (Act::CALL_EXTEND, Topic::Calls, "is extended"),
    (Act::CALL_SUSPEND, Topic::Calls, "is suspended"),
    (Act::CALL_RESUME, Topic::Calls, "goes on"),
    (Act::CALL_VOID, Topic::Calls, "is void"),
    (Act::DETERMINE, Topic::Calls, "has an outcome"),
    (Act::OBJECTION_RESPOND, Topic::Objections, "has an answer"),
    (Act::OBJECTION_DISPOSE, Topic::Objections, "is disposed of"),
    (Act::PARTICIPANT_JOIN, Topic::Signed, "are admitted"),
];

pub(super) fn news(record: &Record) -> Option<(Topic, &'static str)> {
    NEWS.iter().find(|(act, ..)| act.as_str() == record.record_type).map(|(_, topic, words)| (*topic, *words))
}

/// A mail, in plain text.
pub struct Letter {
    /// Its subject.
    pub subject: String,
    /// What it says.
    pub text: String,
}

impl Letter {
    /// The one mail that somebody gets who is invited.
    pub fn of_invitation(office: &Office, invitation: &Invitation) -> Result<Self, OfficeError> {
        let group = office.group(&invitation.group.0)?;
        let text = format!(
            "The secretariat invites you to take part in this group:\n{}\n\nTo join, open this link, best on your phone:\n{}\n\n\
             It is for you alone, and good until {:.10}. You can decline there too.\nUnless you join, you get no further mail, and your data are destroyed by then.\n",
            group.title,
            office.link(invitation),
            invitation.expires.to_string()
        );
        Ok(Self::new(Some(&invitation.group.0), "You are invited", text))
    }

    /// What a member is told of an event, unless that has been overtaken.
    pub(super) fn of_event(
        office: &Office,
        to: &Requester,
        event: &Event,
    ) -> Result<Option<(Topic, Self)>, OfficeError> {
        let writer = Writer { office, to, site: site(office, to)? };
        // A node that fetches the ledger anew has the entry later.
        let entry =
            |index| office.reader().entry(index)?.ok_or_else(|| OfficeError::refused("its record is not here", "wait"));
        match event {
            Event::Invited => Ok(None),
            Event::Signed(index) => Ok(Some((Topic::Signed, writer.signed(entry(*index)?)))),
            Event::Recorded(index) => writer.news(entry(*index)?.0.record()),
            Event::Near(id, due) => Ok(writer.reminder(id, due.0)?.map(|letter| (Topic::Reminders, letter))),
        }
    }

    fn new(group: Option<&Name>, subject: &str, text: String) -> Self {
        let group = group.map_or_else(|| "Plenary".to_owned(), |group| group.as_str().to_uppercase().replace('-', " "));
        Self { subject: format!("{group}: {subject}"), text }
    }
}

/// The first of the known sites for which somebody has a passkey, or else this one.
fn site<'a>(office: &'a Office, member: &Requester) -> Result<&'a str, OfficeError> {
    let (keys, settings) = (member.keys(&*office.view)?, &office.settings);
    let is_theirs = |site: &&String| {
        keys.iter().filter_map(|key| key.passkey()).any(|it| site.split(['/', ':']).nth(3) == Some(it.host()))
    };
    Ok([&settings.origin].into_iter().chain(settings.sites.values()).find(is_theirs).unwrap_or(&settings.origin))
}

fn local(zone: &str, moment: Moment) -> String {
    timezone::local(zone, moment).map_or_else(|| moment.to_string(), |local| format!("{local} ({zone})"))
}

/// A value of a body on one line, so that nobody's words pass for ours.
fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.replace(char::is_control, " "),
        Value::Array(items) => items.iter().map(plain).collect::<Vec<_>>().join("; "),
        Value::Object(fields) => {
            fields.iter().map(|(name, value)| format!("{name} {}", plain(value))).collect::<Vec<_>>().join(", ")
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}

struct Writer<'a> {
    office: &'a Office,
    to: &'a Requester,
    /// Where they work.
    site: &'a str,
}

impl Writer<'_> {
    fn group(&self, group: &Name) -> Result<Group, OfficeError> {
        Ok(self.office.reader().ask("group_get", &Params::from_iter([("group".into(), group.as_str().into())]))?)
    }

    fn signed(&self, (file, outcome): (RecordFile, Outcome)) -> Letter {
        let (record, here) = (file.record(), &self.office.settings.origin);
        let own = record.signers.iter().zip(file.signatures()).filter(|(it, _)| it.who == self.to.who);
        let mut sites: Vec<&str> = own.map(|(_, signature)| signature).filter_map(Signature::origin).collect();
        sites.dedup();
        let facts: String = record
            .body
            .iter()
            .map(|(name, value)| format!("  {}: {}\n", name.replace('_', " "), plain(value)))
            .collect();
        let says = Act::parse(&record.record_type).map_or("", Act::says);
        let text = format!(
            "Your passkey has signed this at {}:\n\n{says}\n{facts}\nIt is final since {}:\n{here}/records/{}\n\n\
             If that is not what you meant, sign nothing more at that site, and tell the\nsecretariat at once. It can end the key, and void the record with you while\n\
             nothing depends on it. A slip of your own is taken back or corrected under\n\"What I have signed\" in \"My work\".\n",
            sites.join(" and "),
            outcome.time,
            file.id()
        );
        Letter::new(record.group.as_ref(), &format!("You have signed {}", record.record_type), text)
    }

    fn news(&self, record: &Record) -> Result<Option<(Topic, Letter)>, OfficeError> {
        let (Some(group), Some((topic, words))) = (&record.group, news(record)) else { return Ok(None) };
        let (reader, pages) = (self.office.reader(), format!("{}/groups/{group}", self.site));
        let field = |name: &str| record.body.get(name)?.as_str();
        let (what, text) = match topic {
            Topic::Meetings => {
                let id = field("meeting").unwrap_or_default();
                // A notice that was voided meanwhile is no news.
                if reader.state::<plenary_procedure::state::Meeting>(&format!("{group}/meeting/{id}"))?.is_none() {
                    return Ok(None);
                }
                let it: Meeting = reader.noun(&format!("{group}/{id}"))?;
                (format!("Meeting {id}"), meeting(&it, dates::registration_ends(reader, &it)?, &pages))
            }
            Topic::Calls | Topic::Objections => {
                let number = ["objection", "call", "deliverable"].into_iter().find_map(field).unwrap_or_default();
                let it: Deliverable =
                    reader.noun(&format!("{group}/{}", number.split('-').next().unwrap_or_default()))?;
                let (zone, open) = (self.group(group)?.zone, it.call.filter(|call| call.standing == "open"));
                let ends = open.map_or_default(|call| format!("The call ends: {}\n", local(&zone, call.closes.0)));
                let result = ["result", "disposition"]
                    .into_iter()
                    .find_map(field)
                    .map_or_default(|it| format!("Outcome: {it}\n"));
                let what = if topic == Topic::Calls {
                    format!("The call on {}", it.id)
                } else {
                    format!("Your objection {number}")
                };
                (
                    what,
                    format!(
                        "{}\n{result}{ends}\nTo read it, and to answer:\n{pages}/deliverables/{}\n",
                        it.title, it.id
                    ),
                )
            }
            Topic::Signed | Topic::Reminders => (
                "You".to_owned(),
                format!(
                    "Sign in with your passkey, and add one on a second device under \"Keys\":\n{pages}/me\n\nKeep this, in case you lose it. The ledger knows you as\n{}\n",
                    self.to
                ),
            ),
        };
        Ok(Some((topic, Letter::new(Some(group), &format!("{what} {words}"), format!("{what} {words}.\n\n{text}")))))
    }

    fn reminder(&self, id: &str, due: Moment) -> Result<Option<Letter>, OfficeError> {
        let Some(name) = self.to.group.as_ref().filter(|_| self.office.view.now() <= due) else { return Ok(None) };
        let group = self.group(name)?;
        let is_it = |it: &Appointment| !it.is_cancelled && it.id == id && matches!(it.when, When::Due(it) if it == due);
        let Some(it) = dates::of(self.office.reader(), &group)?.into_iter().find(is_it) else { return Ok(None) };
        Ok(it.concerns(self.office.reader(), self.to.who.as_str())?.then(|| {
            let text = format!(
                "{}: {}.\n\n{}\n{}/groups/{name}/{}\n",
                it.summary,
                local(&group.zone, due),
                it.title,
                self.site,
                it.page
            );
            Letter::new(Some(name), &format!("Reminder: {}", it.summary), text)
        }))
    }
}

fn meeting(it: &Meeting, registration: Option<Time>, pages: &str) -> String {
    let mut lines = vec![
        it.title.clone(),
        format!("Begins: {}", local(&it.zone, it.starts_at.0)),
        format!("Last day: {}", it.ends),
    ];
    lines.extend(it.place.as_ref().map(|place| format!("Place: {place}")));
    if it.cancelled.is_none() {
        lines.push(format!("Taking part: {}", it.participation.replace("both", "on-site or remote")));
        lines.push(format!("Contributions until: {}", local(&it.zone, it.contributions.instant.0)));
        lines.extend(registration.map(|due| format!("Registration until: {}", local(&it.zone, due.0))));
    }
    format!("{}\n\n{pages}/meetings/{}\n\nFor your calendar:\n{pages}/calendar.ics\n", lines.join("\n"), it.id)
}

#[cfg(test)]
mod tests {
    use plenary_procedure::values::Text;
    use plenary_rpc::view::View as _;
    use plenary_tests::tables::{cases::Case, rows::who};

    use super::*;
    use crate::Settings;

    /// What Anna is told of an event.
    fn told(case: &Case, event: &Event) -> Option<String> {
        let settings = Settings {
            folder: "".into(),
            origin: "https://ledger.example".into(),
            sites: [].into(),
            organization: None,
            shared_with: None,
            sends_mail: true,
        };
        let to = Requester::parse(&format!("fg-dlt/{}", who("anna"))).unwrap();
        Letter::of_event(&Office::new(case.node.clone(), None, settings), &to, event).unwrap().map(|(_, it)| it.text)
    }

    #[test]
    fn a_notice_names_the_day_for_registering_that_the_terms_set() {
        let case = Case::after("use founding\n2017-06-07 meeting.announce tsb -registration");
        let text = told(&case, &Event::Recorded(case.node.record_index(&case.record).unwrap().unwrap())).unwrap();
        assert!(text.contains("Registration until: 2017-10-10"), "{text}");
    }

    #[test]
    fn nobody_is_reminded_of_what_the_ledger_would_refuse() {
        let due = Moment::parse("2018-03-01T12:00:00Z").unwrap();
        let (case, near) = (Case::after("use suspensions"), Event::Near("call/D1.1-C1".into(), Text(due)));
        for (rows, is_told) in [
            ("2018-02-27 circular.publish tsb", true),
            ("2018-02-27 position anna", false),
            ("2018-02-27 call.suspend chair", false),
            ("2018-02-27 ruleset tsag edition=2018 supersedes=id:ruleset", false),
            ("2018-02-10 group.close tsag\n2018-02-27 key.revoke ben who=who:ben key=key:ben", false),
        ] {
            assert_eq!(told(&case.then(rows), &near).is_some(), is_told, "{rows}");
        }
    }
}
