//! The rules that records are judged by.

use plenary_procedure::{
    rules::{RULES, citation::Citations, rule},
    state::Grant,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Number},
    methods::{Arguments, GROUP, Kind, Method, group::terms, methods, required, subjects},
    reason::Reason,
    view::View,
};

/// A rule.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Rule {
    /// Its id, as findings and refusals name it.
    pub id: String,
    /// What it says, in a sentence.
    pub says: String,
    /// The clause that it comes from, with its edition.
    pub clause: String,
    /// How that text bears on the group: `binding`, `analogy`, or `ledger` for the ledger's own.
    pub source: String,
    /// What happens where it is not met: `hard` refuses, `waivable` and `flag` say so in a finding.
    pub severity: String,
    /// Who may waive it.
    pub waived_by: String,
}

/// A rule that was waived.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct WaiverLine {
    /// The rule.
    pub rule: String,
    /// The days granted instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub days: Option<Number>,
    /// The record of the waiver.
    pub record: Hash,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// The rules that this node judges records by, each with its clause. Numbers such as days are in a group's rule
        /// set.
        "rule_list" [GROUP] [NO_SUCH_GROUP] => read list;
        /// A rule, by the id that findings and refusals name.
        "rule_get" [required("id", Kind::Id, "Its id, such as R31."), GROUP] [NO_SUCH_GROUP, NO_SUCH_RULE] => read get;
    }
}

fn list(view: &dyn View, arguments: &Arguments) -> Result<Vec<Rule>, Fault> {
    let citations = citations(view, arguments)?;
    Ok(RULES.iter().map(|rule| cited(rule, &citations)).collect())
}

fn get(view: &dyn View, arguments: &Arguments) -> Result<Rule, Fault> {
    let absent = || Fault::new(Reason::NO_SUCH_RULE, "there is no such rule");
    let rule = arguments.text("id").and_then(rule::Rule::find).ok_or_else(absent)?;
    Ok(cited(rule, &citations(view, arguments)?))
}

/// There are rules also where the ledger has no group, or several.
fn citations(view: &dyn View, arguments: &Arguments) -> Result<Citations, Fault> {
    let group = subjects::group(view, arguments).map(|(name, _)| name);
    let group = if arguments.text("group").is_some() { Some(group?) } else { group.ok() };
    terms::citations(view, group.as_ref())
}

fn cited(rule: &rule::Rule, citations: &Citations) -> Rule {
    let (clause, source) = citations.cite(rule);
    Rule { clause, source: source.as_str().to_owned(), ..Rule::from(rule) }
}

impl From<&rule::Rule> for Rule {
    fn from(rule: &rule::Rule) -> Self {
        Self {
            id: rule.id.to_owned(),
            says: rule.title.to_owned(),
            clause: rule.cite(),
            source: rule.source.as_str().to_owned(),
            severity: rule.severity.as_str().to_owned(),
            waived_by: rule.waiver.as_str().to_owned(),
        }
    }
}

impl From<&Grant> for WaiverLine {
    fn from(grant: &Grant) -> Self {
        Self {
            rule: grant.rule.clone(),
            days: grant.days.map(|days| Number(days.into())),
            record: Hash(grant.record.0),
        }
    }
}
