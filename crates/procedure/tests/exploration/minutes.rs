//! What the accepted records say, noted beside the library's states, and what must be true by these notes.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{
    hash::Digest,
    json::Object,
    record::{Record, RecordFile},
    signature::MemberKey,
    time::Moment,
};
use plenary_procedure::{
    act::context::{Applied, Context},
    state::{Deliverable, DeliverableStanding, ObjectionStanding, SubjectState},
    values::{Document, Edition, document::manifest},
};
use plenary_tests::keys::secret;
use serde_json::Value;

use crate::{receipts, rows::who, violation::Violation, voices::Voices, world::World};

/// A call, as the records that opened and changed it say.
#[derive(Clone, Debug)]
pub(crate) struct CallNote {
    pub(crate) deliverable: String,
    pub(crate) manifest: String,
    pub(crate) opened: Moment,
    pub(crate) closes: Moment,
    /// The days that it needs.
    days_needed: u32,
    /// The meeting in which it was put.
    meeting: Option<String>,
}

impl CallNote {
    /// Whether it has run for fewer days than it needs, whatever the hour at which they begin, in summer or winter.
    fn is_short(&self) -> bool {
        const HOUR_MS: u64 = 3_600_000;
        let fewest = u64::from(self.days_needed).saturating_sub(1) * 24 * HOUR_MS;
        self.closes.plus_ms(HOUR_MS) < self.opened.plus_ms(fewest)
    }
}

/// An objection, as the records that raised it and disposed of it say.
#[derive(Clone, Debug)]
pub(crate) struct ObjectionNote {
    pub(crate) deliverable: String,
    /// Who signed it.
    pub(crate) by: String,
    /// The manifest of the text that it is against.
    against: String,
    /// `open`, `withdrawn`, or the disposition.
    pub(crate) standing: String,
}

/// A challenge, as the records that raised and answered it say.
#[derive(Clone, Debug)]
pub(crate) struct ChallengeNote {
    raised: Moment,
    /// Whether it awaits its answer.
    pub(crate) is_open: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Minutes {
    /// Every number that was given.
    numbers: BTreeSet<String>,
    /// The version and the manifest of the current text of each deliverable.
    pub(crate) texts: BTreeMap<String, (u64, String)>,
    pub(crate) calls: BTreeMap<String, CallNote>,
    /// The latest call of each deliverable.
    pub(crate) latest: BTreeMap<String, String>,
    pub(crate) objections: BTreeMap<String, ObjectionNote>,
    /// The calls and meetings in which the patent question was asked.
    asked: BTreeSet<String>,
    /// The manifest of each deliverable that was approved.
    approvals: BTreeMap<String, String>,
    /// The deliverables on which it was last determined that there is no agreement: their next call is a shorter one.
    refused: BTreeSet<String>,
    /// The deliverables for whose call somebody waived the length.
    shortened: BTreeSet<String>,
    /// The challenges by their numbers.
    pub(crate) challenges: BTreeMap<String, ChallengeNote>,
    /// Who declared an interest, in which deliverable or objection.
    interests: BTreeSet<(String, String)>,
    /// The keys in force.
    keys: BTreeMap<String, BTreeSet<String>>,
    /// Who has added a key.
    pub(crate) devices: BTreeSet<String>,
    pub(crate) voices: Voices,
    /// How often somebody's key was replaced.
    pub(crate) renewals: BTreeMap<String, usize>,
    /// The meetings that were announced.
    pub(crate) meetings: Vec<String>,
    /// The numbers of contributions.
    pub(crate) contributions: Vec<String>,
    /// The numbers of other documents.
    pub(crate) papers: Vec<String>,
    /// The numbers of the group's own liaison statements.
    pub(crate) statements: Vec<String>,
    /// The numbers of those that were received.
    pub(crate) received: Vec<String>,
    /// The statements that were approved.
    approved: BTreeSet<String>,
    /// The disclosures with their deliverables and the options in force; none of a third party's.
    pub(crate) patents: BTreeMap<String, (String, Option<u64>)>,
    /// The disclosures for which the chair waived that a licence is refused.
    waived: BTreeSet<String>,
    /// The subjects that were voided, but for registrations, which may be made again.
    voided: BTreeSet<String>,
}

/// A field of a body, if it is text.
pub(crate) fn text<'a>(body: &'a Object, field: &str) -> Option<&'a str> {
    body.get(field).and_then(Value::as_str)
}

/// The deliverable in the number of a call or an objection.
fn deliverable_of(number: &str) -> &str {
    number.split('-').next().unwrap()
}

/// Who leads the group, or gets the key of who does, does so by the word of the parent group or the chair.
fn usurpation(record: &Record, time: Moment, before: &World) -> Option<Violation> {
    let leading = ["chair", "acting-chair", "vice-chair"];
    let named = |field: &str| text(&record.body, field).unwrap_or_default();
    let is_to_lead = match record.record_type.as_str() {
        "role.appoint" => leading.contains(&named("role")),
        "key.recover" => leading.iter().any(|role| before.serves(named("who"), role, time)),
        _ => false,
    };
    let is_sound =
        record.signers.iter().any(|signer| ["parent", "chair", "acting-chair"].contains(&signer.role.as_str()));
    (is_to_lead && !is_sound).then_some(Violation::Usurped)
}

fn moment(body: &Object, field: &str) -> Option<Moment> {
    text(body, field).and_then(Moment::parse)
}

impl Minutes {
    /// The notes at genesis: the authorities' keys.
    pub(crate) fn new() -> Self {
        let key = |name: &str| (name.to_owned(), BTreeSet::from([MemberKey::of(&secret(name)).to_string()]));
        Self { keys: ["tsag", "sg17", "tsb", "itu"].map(key).into(), ..Self::default() }
    }

    /// Notes what an accepted record says, and what must not have been accepted or stored so.
    pub(crate) fn note(
        &mut self,
        file: &RecordFile,
        context: &Context,
        applied: &Applied,
        worlds: (&World, &World),
    ) -> Vec<Violation> {
        let (before, after) = worlds;
        let record = file.record();
        let mut violations = self.signers(file, context, before);
        violations.extend(self.number(record, applied));
        violations.extend(self.decision(record, context, before));
        violations.extend(usurpation(record, context.time, before));
        violations.extend(receipts::check(record, context, applied, worlds));
        violations.extend(self.amendment(record, applied, worlds));
        violations.extend(self.voices.note(record, context, applied, &self.calls));
        violations.extend(self.closing(record, context, applied));
        self.keep_texts(record, applied, context.time, before);
        self.keep_papers(record, applied);
        self.keep_people(file, context.edition);
        for (subject, _) in &applied.changes {
            // As it is stored, which a planted fault may have changed.
            if let Some(SubjectState::Deliverable(deliverable)) = after.state(&subject.to_string()) {
                let label = subject.to_string().rsplit('/').next().unwrap().to_owned();
                violations.extend(self.deliverable(&label, deliverable));
            }
        }
        violations
    }

    /// Every signer held the role and the key when the record was taken.
    fn signers(&self, file: &RecordFile, context: &Context, before: &World) -> Vec<Violation> {
        let mut violations = Vec::new();
        let body = &file.record().body;
        for (signer, signature) in file.record().signers.iter().zip(file.signatures()) {
            let (signed_by, role) = (signer.who.as_str(), signer.role.as_str());
            let in_force = self.keys.get(signed_by).is_some_and(|keys| keys.contains(&signature.key().to_string()));
            if !in_force && role != "new-key" {
                violations.push(Violation::KeyNotInForce);
            }
            let named = ["deliverable", "call", "objection"].iter().find_map(|field| text(body, field));
            let path = match role {
                "chair" | "acting-chair" | "vice-chair" | "privacy-officer" => role.to_owned(),
                "editor" if named.is_some() => format!("editor/{}", deliverable_of(named.unwrap())),
                "parent" if signed_by != "tsag" => "nobody".to_owned(),
                "secretariat" if signed_by != "tsb" => "nobody".to_owned(),
                _ => continue,
            };
            if !before.serves(signed_by, &path, context.time) {
                violations.push(Violation::RoleNotHeld);
            }
        }
        violations
    }

    fn number(&mut self, record: &Record, applied: &Applied) -> Option<Violation> {
        let is_new =
            applied.findings.iter().any(|finding| finding.rule == "R54") || record.record_type == "baseline.publish";
        let number = applied.number.as_ref().filter(|_| is_new)?;
        (!self.numbers.insert(number.clone())).then_some(Violation::NumberReused)
    }

    /// What a determination or a disposition must not have been taken with.
    fn decision(&self, record: &Record, context: &Context, before: &World) -> Vec<Violation> {
        let body = &record.body;
        let mut violations = Vec::new();
        let sent = body.get("deliverables").and_then(Value::as_array).filter(|_| record.record_type == "transmit");
        for label in sent.into_iter().flatten().filter_map(Value::as_str) {
            if self.challenges.iter().any(|(number, note)| note.is_open && deliverable_of(number) == label) {
                violations.push(Violation::Challenged);
            }
        }
        let about = match record.record_type.as_str() {
            "determine" => text(body, "call").unwrap(),
            "liaison.approve" => text(body, "liaison").unwrap(),
            "liaison.send" if !self.approved.contains(text(body, "liaison").unwrap()) => {
                violations.push(Violation::Unapproved);
                return violations;
            }
            "objection.dispose" => text(body, "objection").unwrap(),
            "challenge.answer" => {
                let number = text(body, "challenge").unwrap();
                let meeting = body["decision"].get("meeting").and_then(Value::as_str);
                let raised = self.challenges[number].raised;
                if meeting.is_some_and(|meeting| before.is_over(meeting, raised)) {
                    violations.push(Violation::Prejudged);
                }
                number
            }
            "deadline.waive" | "deliverable.reopen" if body.contains_key("deliverable") => {
                text(body, "deliverable").unwrap()
            }
            _ => return violations,
        };
        for signer in &record.signers {
            let decides = ["chair", "acting-chair", "vice-chair"].contains(&signer.role.as_str());
            if decides && self.is_interested(signer.who.as_str(), about, before, context.time) {
                violations.push(Violation::Interested);
            }
        }
        if record.record_type == "determine" && text(body, "result") == Some("approved") {
            violations.extend(self.approval(body, context.time));
        }
        violations
    }

    fn is_interested(&self, somebody: &str, about: &str, before: &World, time: Moment) -> bool {
        let label = deliverable_of(about);
        let declared = self.interests.iter().any(|(who, what)| {
            let is_whole = about == label || about.contains("-C");
            let is_about = what == label || what == about || (is_whole && deliverable_of(what) == label);
            who == somebody && is_about
        });
        let objects = self.objections.values().any(|note| note.deliverable == label && note.by == somebody);
        declared || objects || before.serves(somebody, &format!("editor/{label}"), time)
    }

    /// What a correction or voiding must not leave out or change, and what was voided stays so.
    fn amendment(&self, record: &Record, applied: &Applied, (before, after): (&World, &World)) -> Vec<Violation> {
        let mut violations = Vec::new();
        let named = text(&record.body, "record");
        let about = before.kept().values().find(|kept| Some(kept.file.id().to_string().as_str()) == named);
        let is_correction = record.record_type == "record.correct";
        if let Some(about) = about.filter(|_| is_correction || record.record_type == "record.void")
            && !about.subjects.iter().all(|subject| applied.subjects.contains(subject))
        {
            violations.push(Violation::LeftOut);
        }
        for (subject, state) in &applied.changes {
            let subject = subject.to_string();
            if is_correction && !subject.ends_with("/corrections") && before.state(&subject) != Some(state) {
                violations.push(Violation::Rewritten);
            }
            if self.voided.contains(&subject) && !matches!(after.state(&subject), Some(SubjectState::Voided(_))) {
                violations.push(Violation::Revived);
            }
        }
        violations
    }

    /// From edition 2 on the chair may close a call in the room, which is then its time.
    fn closing(&mut self, record: &Record, context: &Context, applied: &Applied) -> Option<Violation> {
        let is_aborted = applied.findings.iter().any(|finding| finding.facts.contains_key("call_aborted"));
        let number = text(&record.body, "call").filter(|_| record.record_type == "call.close" && !is_aborted)?;
        let call = self.calls.get_mut(number).filter(|call| context.time <= call.closes)?;
        call.closes = context.time.minus_ms(1);
        let is_chair = record.signers[0].role.as_str() == "chair";
        (!is_chair || context.edition < Edition::Two || 0 < call.days_needed).then_some(Violation::CutShort)
    }

    fn approval(&self, body: &Object, time: Moment) -> Vec<Violation> {
        let number = text(body, "call").unwrap();
        let call = &self.calls[number];
        let open = |note: &&ObjectionNote| {
            note.deliverable == call.deliverable && ["open", "upheld"].contains(&note.standing.as_str())
        };
        let current = &self.texts[&call.deliverable].1;
        let is_asked = |place: &String| self.asked.contains(place);
        [
            self.objections.values().find(open).map(|_| Violation::PassedOver),
            (text(body, "manifest") != Some(&call.manifest) || *current != call.manifest)
                .then_some(Violation::OtherText),
            (time <= call.closes).then_some(Violation::Unfounded),
            (call.is_short() && !self.shortened.contains(&call.deliverable)).then_some(Violation::Hurried),
            self.is_unlicensed(&call.deliverable).then_some(Violation::Unlicensed),
            (!is_asked(&number.to_owned()) && !call.meeting.as_ref().is_some_and(is_asked))
                .then_some(Violation::PatentsUnasked),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    /// What a change had resolved is open again once `text`, against which it was raised, is back.
    fn reopen(&mut self, deliverable: &str, text: &str) {
        for note in self.objections.values_mut().filter(|note| note.deliverable == deliverable) {
            if note.against == text && note.standing == "resolved-by-change" {
                note.standing = "open".to_owned();
            }
        }
    }

    fn keep_texts(&mut self, record: &Record, applied: &Applied, time: Moment, before: &World) {
        let body = &record.body;
        let number = applied.number.clone().unwrap_or_default();
        let named = |field: &str| text(body, field).unwrap_or_default().to_owned();
        match record.record_type.as_str() {
            "baseline.publish" => {
                let documents: Vec<Document> = serde_json::from_value(body["documents"].clone()).unwrap();
                let text = manifest(&documents).to_string();
                self.reopen(&named("deliverable"), &text);
                self.texts.insert(named("deliverable"), (body["version"].as_u64().unwrap(), text));
            }
            "call.open" => {
                let (deliverable, manifest) = (named("deliverable"), named("manifest"));
                let meeting = text(body, "meeting").map(|meeting| format!("meeting/{meeting}"));
                self.latest.insert(deliverable.clone(), number.clone());
                let closes = moment(body, "closes").unwrap();
                let days_needed = before.call_days(text(body, "meeting"), self.refused.contains(&deliverable), time);
                let note = CallNote { deliverable, manifest, opened: time, closes, days_needed, meeting };
                self.calls.insert(number, note);
            }
            "call.extend" | "call.resume" => {
                self.calls.get_mut(&named("call")).unwrap().closes = moment(body, "closes").unwrap();
            }
            "ipr.call" => {
                let meeting = text(body, "meeting").map(|meeting| format!("meeting/{meeting}"));
                self.asked.insert(meeting.unwrap_or_else(|| named("call")));
            }
            "objection.raise" if !number.is_empty() => {
                let (deliverable, by) = (deliverable_of(&named("call")).to_owned(), record.signers[0].who.to_string());
                let against = self.calls[&named("call")].manifest.clone();
                self.objections.insert(number, ObjectionNote { deliverable, by, against, standing: "open".to_owned() });
            }
            "objection.withdraw" => {
                self.objections.get_mut(&named("objection")).unwrap().standing = "withdrawn".to_owned()
            }
            "objection.dispose" => {
                self.objections.get_mut(&named("objection")).unwrap().standing = named("disposition")
            }
            "coi.declare" => {
                let fields = ["deliverable", "objection", "liaison"];
                let what = fields.map(named).into_iter().find(|what| !what.is_empty()).unwrap();
                self.interests.insert((record.signers[0].who.to_string(), what));
            }
            "deadline.waive" if named("rule") == "R100" => drop(self.shortened.insert(named("deliverable"))),
            "determine" => {
                let label = deliverable_of(&named("call")).to_owned();
                self.shortened.remove(&label);
                if named("result") == "approved" {
                    self.refused.remove(&label);
                    self.approvals.insert(label, named("manifest"));
                } else {
                    self.refused.insert(label);
                }
            }
            "determination.challenge" => {
                self.challenges.insert(number, ChallengeNote { raised: time, is_open: true });
            }
            "challenge.answer" => {
                let number = named("challenge");
                if named("result") == "upheld" {
                    self.approvals.remove(deliverable_of(&number));
                }
                self.challenges.get_mut(&number).unwrap().is_open = false;
            }
            "deliverable.reopen" => drop(self.approvals.remove(&named("deliverable"))),
            "meeting.announce" => self.meetings.push(named("meeting")),
            "contribution.submit" if !number.is_empty() => self.contributions.push(number),
            _ => {}
        }
    }

    fn is_unlicensed(&self, label: &str) -> bool {
        let stands = |(number, (about, option)): (&String, &(String, Option<u64>))| {
            about == label && *option == Some(3) && !self.waived.contains(number)
        };
        self.patents.iter().any(stands)
    }

    fn keep_papers(&mut self, record: &Record, applied: &Applied) {
        let body = &record.body;
        let number = applied.number.clone().unwrap_or_default();
        let named = |field: &str| text(body, field).unwrap_or_default().to_owned();
        let option = || body.get("licence").and_then(|licence| licence["option"].as_u64());
        match record.record_type.as_str() {
            "document.submit" => self.papers.push(number),
            "liaison.draft" => self.statements.push(number),
            "liaison.record" => self.received.push(number),
            "liaison.approve" => drop(self.approved.insert(named("liaison"))),
            "ipr.disclose" => {
                let label = body["object"]["deliverable"]["number"].as_str().unwrap_or_default().to_owned();
                self.patents.insert(number, (label, option()));
            }
            "ipr.supersede" => {
                if let Some((_, stands)) = self.patents.get_mut(&named("disclosure")) {
                    *stands = option();
                }
            }
            "deadline.waive" if named("rule") == "R71" => {
                let label = named("deliverable");
                let about = self.patents.iter().filter(|(_, (about, _))| *about == label);
                self.waived.extend(about.map(|(number, _)| number.clone()));
            }
            "record.void" if !named("subject").contains("/registration/") => drop(self.voided.insert(named("subject"))),
            _ => {}
        }
    }

    fn keep_people(&mut self, file: &RecordFile, edition: Edition) {
        let record = file.record();
        let body = &record.body;
        let named = |field: &str| text(body, field).unwrap_or_default().to_owned();
        match record.record_type.as_str() {
            "organization.register" => drop(self.keys.insert(named("id"), BTreeSet::from([named("key")]))),
            "participant.enroll" => drop(self.keys.insert(named("pid"), BTreeSet::from([named("key")]))),
            "participant.merge" => drop(self.keys.remove(&named("supersedes"))),
            "key.revoke" => drop(self.keys.entry(named("who")).or_default().remove(&named("key"))),
            "key.add" => {
                self.devices.insert(named("who"));
                self.keys.entry(named("who")).or_default().insert(named("key"));
            }
            "key.rotate" | "key.recover" => {
                *self.renewals.entry(named("who")).or_default() += 1;
                // From edition 2 on a key replaces itself alone.
                let keeps_others = record.record_type == "key.rotate" && Edition::Two <= edition;
                let keys = self.keys.entry(named("who")).or_default();
                keys.retain(|key| keeps_others && file.signatures().iter().all(|it| it.key().to_string() != *key));
                keys.insert(named("key"));
            }
            _ => {}
        }
    }

    /// What a deliverable's state must be by the records.
    fn deliverable(&self, label: &str, state: &Deliverable) -> Vec<Violation> {
        let mut violations = Vec::new();
        for (number, note) in self.objections.iter().filter(|(_, note)| note.deliverable == label) {
            let known = state.objections.iter().find(|objection| objection.number.to_string() == *number);
            let standing = known.map(|objection| match objection.standing {
                ObjectionStanding::Raised => "open",
                ObjectionStanding::Withdrawn => "withdrawn",
                ObjectionStanding::Disposed(disposition) => disposition.as_str(),
            });
            if standing != Some(&note.standing) {
                violations.push(Violation::Forgotten);
            }
        }
        let is_approved = matches!(
            state.standing,
            DeliverableStanding::Approved | DeliverableStanding::Transmitted | DeliverableStanding::Disposed
        );
        let text = state.manifest().as_ref().map(Digest::to_string);
        let is_founded = !is_approved || self.approvals.get(label) == text.as_ref();
        if !is_founded || is_approved != state.approval.is_some() {
            violations.push(Violation::Unfounded);
        }
        violations
    }

    /// The name of the key that somebody has now.
    pub(crate) fn key_name(&self, name: &str) -> String {
        match self.renewals.get(&who(name)) {
            None => name.to_owned(),
            Some(count) => format!("{name}{}", count + 1),
        }
    }

    /// The name of a key that somebody has not had yet.
    pub(crate) fn next_key(&self, name: &str) -> String {
        format!("{name}{}", self.renewals.get(&who(name)).map_or(2, |count| count + 2))
    }

    /// Whether no key of somebody's is in force.
    pub(crate) fn is_keyless(&self, who: &str) -> bool {
        self.keys.get(who).is_none_or(BTreeSet::is_empty)
    }
}
