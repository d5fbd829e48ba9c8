//! The beginning of the history: the organisations, the edition of the rules, the terms and the group.

use plenary_procedure::{
    rules::{RULES, rule::Source},
    values::Edition,
};
use serde_json::{Map, Value, json};

use super::{People, Writer, object};
use crate::problem::Problem;

/// The organisations that are named in the sources, and the fictitious ones.
const ORGANIZATIONS: [(&str, &str, &str, &str); 7] = [
    ("swisscom", "Swisscom", "CH", "sector-member"),
    ("caict", "China Academy of Information and Communications Technology", "CN", "sector-member"),
    ("pboc-dci", "Digital Currency Institute, People's Bank of China", "CN", "member-state"),
    ("bank-of-russia", "Bank of Russia", "RU", "member-state"),
    ("operator-a", "Operator A (fictitious)", "KR", "sector-member"),
    ("regulator-b", "Regulator B (fictitious)", "BR", "member-state"),
    ("university-c", "University C (fictitious)", "ES", "academia"),
];

/// Those of them that run a quorum of the validators.
const OPERATORS: [&str; 3] = ["operator-a", "regulator-b", "university-c"];

impl Writer<'_> {
    /// Registers the organisations, whose operators put the newest edition of the rules in force.
    pub(super) fn activate(&mut self, people: &People<'_>) -> Result<(), Problem> {
        for (at, (id, title, country, category)) in (0..).zip(ORGANIZATIONS) {
            let mut body = object(json!({"id": id, "title": title, "country": country, "category": category}));
            if OPERATORS.contains(&id) {
                body.insert("key".to_owned(), (people.0)(id)?.to_string().into());
            }
            let at = format!("2017-05-01T09:00:{at:02}Z");
            self.record(&at, "organization.register", &[("secretariat", "tsb")], body.into())?;
        }
        let digest = Edition::NEWEST.digest().map(|digest| digest.to_string());
        let body = json!({"edition": Edition::NEWEST.number(), "digest": digest, "from": "2017-05-02T00:00:00Z"});
        self.record("2017-05-01T10:00:00Z", "rules.activate", &OPERATORS.map(|who| ("operator", who)), body)
    }

    pub(super) fn found(&mut self) -> Result<(), Problem> {
        let parameters = &self.facts.parameters;
        let parameters = json!({
            "contribution_days": parameters.contribution_days.value,
            "notice_days": parameters.notice_days.value,
            "registration_days": parameters.registration_days.value,
            "entry_days": 3,
            "lifetime_months": parameters.lifetime_months.value,
            "call_days": 28,
            "recall_days": 21,
            "transmission_days": parameters.transmission_days.value,
            "vice_chairs": "first-meeting",
            "language": parameters.language.value,
            "first_meeting_by": [parameters.first_meeting_by.value],
        });
        let terms = self.document("terms-of-reference", "Terms of reference of FG DLT, annexed to TSB Circular 33");
        let ruleset = json!({
            "title": "Terms of reference of FG DLT",
            "edition": "2017",
            "document": terms,
            "parameters": parameters,
        });
        self.record("2017-05-04T12:00:00Z", "ruleset", &[("parent", "tsag")], ruleset)?;
        self.label("terms");
        let decision = &self.facts.group.decision;
        let zone = self.zone(&self.facts.group.zone, "2017-05-01T00:00:00Z", "2020-02-01T00:00:00Z")?;
        let establish = json!({
            "title": self.facts.group.name,
            "prefix": "DLT",
            "secretariat": "tsb",
            "ruleset": "record terms",
            "zone": zone,
            "decision": {"meeting": decision.meeting, "from": decision.first_day, "to": decision.last_day},
        });
        self.record("2017-05-04T12:01:00Z", "group.establish", &[("parent", "tsag")], establish)
    }

    /// The clauses of the terms and the bodies that they name. Their tasks and the secretariat's holidays were not found.
    pub(super) fn annex(&mut self) -> Result<(), Problem> {
        let binding = RULES.iter().filter(|rule| rule.source == Source::Binding);
        let clauses: Map<String, Value> = binding.map(|rule| (rule.id.to_owned(), rule.clause.into())).collect();
        self.record("2017-05-04T12:01:30Z", "ruleset.annex", &[("parent", "tsag")], json!({"clauses": clauses}))?;
        for (at, relation) in (0..).zip(&self.facts.relations) {
            let body = json!({"bodies": relation.bodies, "kind": relation.kind});
            self.record(&format!("2017-05-04T12:02:{at:02}Z"), "relation.record", &[("parent", "tsag")], body)?;
        }
        // Whoever tries the demonstration adds records of today.
        for (at, years) in (0..).zip([[2019, 2025], [2025, 2031], [2031, 2037]]) {
            let [first, last] = years.map(|year| format!("{year}-12-01T00:00:00Z"));
            let body = json!({"zone": self.zone(&self.facts.group.zone, &first, &last)?});
            self.record(&format!("2019-10-19T09:00:{at:02}Z"), "zone.renew", &[("secretariat", "tsb")], body)?;
        }
        Ok(())
    }
}
