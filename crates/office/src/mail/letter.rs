//! What the mails say. A subject has words of our own and numbers of the ledger, and nobody's name or title.

use plenary_core::{Moment, Name, Outcome, RecordFile, Signature};
use plenary_input::timezone;
use plenary_procedure::{record::RecordType as Act, state};
use plenary_rpc::{
    answer::{Deliverable, Group, Meeting},
    challenge::Requester,
    json::Time,
    reader::Params,
};
use serde_json::Value;

use super::{news::News, queue::Event};
use crate::{
    Office,
    dates::{self, Appointment, When},
    error::OfficeError,
    invitation::Invitation,
    subscription::Topic,
};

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
            Event::Recorded(index) => writer.news(entry(*index)?),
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

    fn news(&self, (file, outcome): (RecordFile, Outcome)) -> Result<Option<(Topic, Letter)>, OfficeError> {
        let record = file.record();
        let (Some(group), Some(news)) = (&record.group, News::of(record, &outcome)) else { return Ok(None) };
        let (reader, pages) = (self.office.reader(), format!("{}/groups/{group}", self.site));
        let text = match news.topic {
            Topic::Meetings if record.record_type == Act::RECORD_VOID.as_str() => {
                format!("Its notice counts for nothing:\n{pages}/records/{}\n", file.id())
            }
            Topic::Meetings => {
                // A notice that was voided meanwhile is no news.
                if reader.state::<state::Meeting>(&format!("{group}/meeting/{}", news.about))?.is_none() {
                    return Ok(None);
                }
                let it: Meeting = reader.noun(&format!("{group}/{}", news.about))?;
                meeting(&it, dates::registration_ends(reader, &it)?, &pages)
            }
            Topic::Calls | Topic::Objections => {
                let it: Deliverable = reader.noun(&format!("{group}/{}", news.deliverable()))?;
                deliverable(&it, &news, &self.group(group)?.zone, &pages)
            }
            Topic::Signed | Topic::Reminders => format!(
                "Sign in with your passkey, and add one on a second device under \"Keys\":\n{pages}/me\n\nKeep this, in case you lose it. The ledger knows you as\n{}\n",
                self.to
            ),
        };
        Ok(Some((news.topic, Letter::new(Some(group), &news.headline, format!("{}.\n\n{text}", news.headline)))))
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
        lines.push(format!("Taking part: {}", it.participation_in_words()));
        lines.push(format!("Contributions until: {}", local(&it.zone, it.contributions.instant.0)));
        lines.extend(registration.map(|due| format!("Registration until: {}", local(&it.zone, due.0))));
    }
    format!("{}\n\n{pages}/meetings/{}\n\nFor your calendar:\n{pages}/calendar.ics\n", lines.join("\n"), it.id)
}

fn deliverable(it: &Deliverable, news: &News<'_>, zone: &str, pages: &str) -> String {
    let mut lines = vec![it.title.clone()];
    lines.extend(news.result.map(|result| format!("Outcome: {result}")));
    // By the time that a mail is written, another call may be open.
    let call = it.call.as_ref().filter(|call| news.topic == Topic::Objections || call.id == news.about);
    let open = call.filter(|call| call.standing == "open");
    lines.extend(open.map(|call| format!("The call ends: {}", local(zone, call.closes.0))));
    let undone = it.reopens.as_ref().filter(|_| it.standing == "stable");
    lines.extend(undone.map(|call| format!("What was determined in call {call} stands no more.")));
    format!("{}\n\nTo read it, and to answer:\n{pages}/deliverables/{}\n", lines.join("\n"), it.id)
}

#[cfg(test)]
mod tests {
    use plenary_procedure::values::Text;
    use plenary_rpc::view::View as _;
    use plenary_tests::tables::{cases::Case, rows::who};

    use super::*;
    use crate::mail::tests::office;

    /// What Anna is told of an event.
    fn told(case: &Case, event: &Event) -> Option<String> {
        let to = Requester::parse(&format!("fg-dlt/{}", who("anna"))).unwrap();
        Letter::of_event(&office(case), &to, event).unwrap().map(|(_, it)| it.text)
    }

    /// What she is told of the last record of a type.
    fn told_of(case: &Case, record_type: &str) -> Option<String> {
        told(case, &Event::Recorded(case.node.record_index(&case.last[record_type]).unwrap().unwrap()))
    }

    /// Holds the mail about the last of these rows to its first words, and to others.
    fn check(start: &Case, rows: &str, words: &[&str]) {
        let record_type = rows.lines().last().unwrap().split_whitespace().nth(1).unwrap();
        match (told_of(&start.then(rows), record_type), words) {
            (Some(text), [first, ..]) => {
                assert!(text.starts_with(first) && words.iter().all(|it| text.contains(it)), "{rows}: {text}");
            }
            (text, _) => assert!(text.is_none() && words.is_empty(), "{rows}: {text:?}"),
        }
    }

    #[test]
    fn who_was_asked_is_told_that_the_call_has_ended() {
        let open = Case::after("use suspensions");
        let changed = "2018-02-03 baseline.publish editor version=2 documents=docs:text-2";
        check(&open, changed, &["The call on D1.1 has ended, since the text was changed."]);
        // The same files under another number end nothing.
        check(&open, "2018-02-03 baseline.publish editor version=2", &[]);
        let outdated = "2018-02-27 ruleset tsag edition=2018 supersedes=id:ruleset\n2018-02-28 call.close tsb";
        check(&open, outdated, &["The call on D1.1 has ended, since the rules were changed."]);
        check(&open, "2018-03-02 call.close tsb", &[]);
    }

    #[test]
    fn the_end_of_a_later_call_is_not_told_as_that_of_an_earlier_one() {
        let case = Case::after("use suspensions\n2018-02-02 call.void chair+tsb\n2018-02-03 call.open chair");
        assert!(!told_of(&case, "call.void").unwrap().contains("The call ends"));
        assert!(told_of(&case, "call.open").unwrap().contains("The call ends"));
    }

    #[test]
    fn who_was_told_of_an_outcome_is_told_what_becomes_of_it() {
        let (agreed, undone) = (Case::after("use challenges"), "What was determined in call D1.1-C1 stands no more.");
        check(&agreed, "2018-04-04 deliverable.reopen chair", &["D1.1 is reopened.", undone]);
        let challenge = "2018-03-04 determination.challenge anna";
        check(&agreed, challenge, &["The challenge D1.1-CH-1 is raised."]);
        let sitting = agreed.then(challenge).then("2018-05-28 meeting.open chair meeting=2");
        let answer = "2018-05-28 challenge.answer chair";
        check(&sitting, &format!("{answer} result=upheld"), &["The challenge D1.1-CH-1 is upheld.", undone]);
        check(&sitting, answer, &["The challenge D1.1-CH-1 is not upheld."]);
        assert!(!told_of(&sitting.then(answer), "challenge.answer").unwrap().contains(undone));
    }

    #[test]
    fn a_notice_that_is_voided_is_taken_back() {
        let announced = Case::after("use founding\n2017-06-07 meeting.announce tsb");
        let void = "2017-06-08 record.void tsb record=id:meeting.announce subject=fg-dlt/meeting/1";
        check(&announced, void, &["Meeting 1 was announced in error.", "/records/sha256:"]);
        let registration = "2017-06-08 meeting.register anna
            2017-06-09 record.void anna+tsb record=id:meeting.register subject=fg-dlt/meeting/1/registration/who:anna";
        check(&announced, registration, &[]);
    }

    #[test]
    fn a_notice_names_the_day_for_registering_that_the_terms_set() {
        let case = Case::after("use founding\n2017-06-07 meeting.announce tsb -registration");
        let text = told_of(&case, "meeting.announce").unwrap();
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
