//! A group that is at work today, after FG DLT on the same ledger, so that whoever tries the pages has something to do.
//!
//! All of it is synthetic. Its days are counted from the one on which the demonstration first ran.

use std::{collections::BTreeMap, fs};

use plenary_core::{Date, Digest, Disclosure, MemberKey, Moment, Name, Salt};
use plenary_input::timezone;
use plenary_node::config;
use plenary_procedure::{
    state::{IdentityField, Visibility},
    values::{Deadline, Pid, Text, Words},
};
use plenary_vault::{
    error::VaultError,
    vault::{Person, Vault},
};
use serde_json::{Value, json};

use super::history::{self, History, PlannedDocument, PlannedRecord};
use crate::{
    commands::testnet::network::{Testnet, VALIDATORS},
    problem::Problem,
};

/// Its id.
pub const GROUP: &str = "fg-demo";

const ZONE: &str = "Europe/Zurich";
const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
const DEFECT: Problem = Problem::Defect("the living group of the demonstration is malformed");

/// How many days ago it began.
const AGE: u64 = 70;

/// Its people: the name of the key, what a guest is called, the name in the vault, the organisation.
const PEOPLE: [(&str, &str, &str, &str); 3] = [
    ("today-delegate", "a delegate", "Dana Synthetic", "operator-a"),
    ("today-editor", "the editor", "Emil Synthetic", "university-c"),
    ("today-chair", "the chair", "Chiara Synthetic", "regulator-b"),
];

const DRAFT: &str = "Keeping the records of a standards group (SYNTHETIC)

1 Scope
This report says how long a group keeps its records, and who may check them.

2 Retention
Records are kept for one year, and deleted then.

3 Checking
Only the secretariat may check a record.
";

/// A person's name, under a salt that is drawn from their key so that a second run finds the same.
fn identity(network: &Testnet, key: &str, name: &str) -> Result<(MemberKey, Disclosure), Problem> {
    let secret = network.person(key)?;
    let (public, salt) = (MemberKey::of(&secret), Salt::from_bytes(*Digest::of(secret.as_bytes()).as_bytes()));
    let (group, pid) = Name::parse(GROUP).zip(history::who(key, &public)).ok_or(DEFECT)?;
    Ok((public, Disclosure::new(group, pid, "name", name.to_owned(), salt).map_err(VaultError::Commitment)?))
}

/// Gives a new network's nodes their guests, and the secretariat's their names.
pub fn prepare(network: &Testnet, now: Moment) -> Result<(), Problem> {
    let office = network.node(VALIDATORS[0]);
    let (vault, mut guests) = (Vault::open(&office.path().join("vault"))?, String::new());
    for (key, title, name, _) in PEOPLE {
        let (_, name) = identity(network, key, name)?;
        let (group, pid) = (name.group(), &Pid::parse(name.pid().as_str()).ok_or(DEFECT)?);
        let commitments = &BTreeMap::from([(IdentityField::Name, Text(name.commitment()))]);
        vault.import(&Person { group, pid, commitments, erased: None }, std::slice::from_ref(&name))?;
        guests.push_str(&format!("../../people/{key} {GROUP} {GROUP}/{pid} {title}\n"));
    }
    guests.push_str(&format!("../../people/tsb {GROUP} tsb the secretariat\n"));
    plenary_node::home::keyfile::create(&office.key("attest"), &network.person("vault")?)?;
    for name in network.names() {
        let (node, mut config) = (network.node(name), network.config(name)?);
        config.web.group = Name::parse(history::GROUP).map(Text);
        if name == VALIDATORS[0] {
            (config.vault.organization, config.vault.readers) = (Name::parse("tsb").map(Text), Visibility::Members);
        }
        node.write(&node.path().join(config::FILE_NAME), config.to_toml().as_bytes())?;
        node.write(&node.guests(), guests.as_bytes())?;
    }
    Ok(office.write(&network.home().join("today"), now.to_string().as_bytes())?)
}

/// Adds its records to the history, in a network that was prepared for it.
pub fn add(network: &Testnet, history: &mut History) -> Result<(), Problem> {
    let today = fs::read_to_string(network.home().join("today")).ok().and_then(|text| Moment::parse(&text));
    let Some(today) = today else { return Ok(()) };
    let mut writer = Writer { begun: today.minus_ms(AGE * DAY_MS), history };
    let editor = writer.found(network)?;
    writer.work(&editor)
}

struct Writer<'a> {
    begun: Moment,
    history: &'a mut History,
}

impl Writer<'_> {
    fn moment(&self, day: u64) -> Moment {
        self.begun.plus_ms(day.saturating_mul(DAY_MS))
    }

    fn date(&self, day: u64) -> Result<Date, Problem> {
        timezone::table(ZONE, self.moment(day), self.moment(day))?.date(self.moment(day)).ok_or(DEFECT)
    }

    fn record(&mut self, day: u64, record_type: &str, signers: &[(&str, &str)], body: Value) {
        let signers = signers.iter().map(|(role, who)| ((*role).to_owned(), (*who).to_owned())).collect();
        let (at, label) = (self.moment(day), Some(format!("{GROUP}/{record_type}")));
        self.history.records.push(PlannedRecord {
            at,
            group: GROUP,
            record_type: record_type.to_owned(),
            signers,
            label,
            body,
        });
    }

    fn document(&mut self, name: &str, text: &str) -> Value {
        self.history.documents.push(PlannedDocument { name: name.to_owned(), text: text.to_owned() });
        json!({"digest": Digest::of(text.as_bytes()).to_string(), "bytes": text.len(), "media_type": "text/plain", "name": name})
    }

    /// Terms, group and people; gives the editor's pid.
    fn found(&mut self, network: &Testnet) -> Result<String, Problem> {
        let (parent, secretariat) = (("parent", "tsag"), ("secretariat", "tsb"));
        let node =
            json!({"who": "tsb", "node": VALIDATORS[0], "key": MemberKey::of(&network.person("vault")?).to_string()});
        self.record(0, "key.entrust", &[secretariat, ("new-key", "tsb~vault")], node);
        let parameters = json!({
            "contribution_days": 12, "notice_days": 28, "registration_days": 7, "entry_days": 3, "lifetime_months": 24,
            "call_days": 28, "recall_days": 21, "transmission_days": 28, "vice_chairs": "first-meeting", "language": "en",
        });
        let terms = self.document("demo-terms.txt", "SYNTHETIC terms of reference of a group that never was.\n");
        self.record(
            0,
            "ruleset",
            &[parent],
            json!({"title": "SYNTHETIC terms", "edition": "1", "document": terms, "parameters": parameters}),
        );
        let (day, zone) = (Text(self.date(0)?), timezone::table(ZONE, self.begun, self.moment(1_500))?);
        let group = json!({
            "title": "Focus Group on Trying Things Out (SYNTHETIC)", "prefix": "DEMO", "secretariat": "tsb", "zone": zone,
            "ruleset": format!("record {GROUP}/ruleset"), "decision": {"meeting": "SYNTHETIC", "from": day, "to": day},
        });
        self.record(0, "group.establish", &[parent], group);
        let mut pids = Vec::new();
        for (key, _, name, organization) in PEOPLE {
            let (key, name) = identity(network, key, name)?;
            let body = json!({
                "pid": name.pid().as_str(), "key": Text(key), "country": "CH", "category": "sector-member",
                "organization": organization, "commitments": {"name": Text(name.commitment())},
                "privacy_notice": Text(Digest::of(b"privacy notice of the demonstration")),
            });
            self.record(1, "participant.enroll", &[secretariat], body);
            pids.push(name.pid().to_string());
        }
        let chair = json!({
            "role": "chair", "who": pids.pop(), "membership": "member",
            "decision": {"by": "parent", "basis": "consensus"}, "from": Text(self.moment(1)),
        });
        self.record(1, "role.appoint", &[parent], chair);
        pids.pop().ok_or(DEFECT)
    }

    /// Announces a meeting of five days.
    fn announce(&mut self, (meeting, title): (&str, &str), first: u64) -> Result<(), Problem> {
        let (zone, date) = (timezone::table(ZONE, self.begun, self.moment(first))?, self.date(first)?);
        let due = |days| Deadline::resolve(Words::By, date.minus_days(days)?, &zone);
        let body = json!({
            "meeting": meeting, "kind": "face-to-face", "title": title, "place": "Geneva", "participation": "both",
            "starts": {"date": Text(date), "instant": Text(timezone::instant(ZONE, &format!("{date} 09:30"))?)},
            "ends": date.plus_days(4).map(Text), "contributions": due(12), "registration": due(7), "zone": zone,
        });
        self.record(2, "meeting.announce", &[("secretariat", "tsb")], body);
        Ok(())
    }

    /// One meeting is under way and another ahead, and the group is asked about a text to which one can well object.
    fn work(&mut self, editor: &str) -> Result<(), Problem> {
        let (chair, day) = ([("chair", "today-chair")], AGE - 1);
        self.announce(("1", "First meeting (SYNTHETIC)"), AGE - 2)?;
        self.announce(("2", "Second meeting (SYNTHETIC)"), AGE + 100)?;
        self.record(day, "meeting.open", &chair, json!({"meeting": "1"}));
        self.record(day, "ipr.call", &chair, json!({"meeting": "1", "affirmative": 0}));
        let item = json!({
            "number": "D1", "title": DRAFT.lines().next(), "kind": "technical-report", "editors": [editor],
            "decision": {"by": "group", "basis": "consensus", "meeting": "1"},
        });
        self.record(day, "workitem.adopt", &chair, item);
        let documents = [self.document("demo-D1.txt", DRAFT)];
        let draft = json!({"deliverable": "D1", "version": 1, "documents": documents, "stability": "stable"});
        self.record(day, "baseline.publish", &[("editor", "today-editor")], draft);
        let closes = timezone::instant(ZONE, &format!("{} 23:59:59", self.date(AGE + 90)?))?;
        let call = json!({
            "deliverable": "D1", "manifest": history::text_of(&documents)?, "level": "consensus", "mode": "electronic",
            "closes": Text(closes),
        });
        self.record(day, "call.open", &chair, call);
        Ok(())
    }
}
