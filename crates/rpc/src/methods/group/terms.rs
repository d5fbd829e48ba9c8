//! A group's terms of reference, as the rules read them.

use plenary_core::Name;
use plenary_procedure::{
    group::{annex, ruleset::RulesetBind},
    rules::citation::Citations,
    state::{Annex, Ruleset},
    values::Edition,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::{
    fault::Fault,
    json::{Hash, Number, hash, text},
    methods::{Arguments, GROUP, Lookup, Method, ledger::record::read_entry, methods, subjects},
    reason::Reason,
    view::View,
};

/// Terms of reference. `rule_list` has the rules, each with its clause.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TermsOfReference {
    /// The group.
    pub group: String,
    /// Their title.
    pub title: String,
    /// Their edition.
    pub edition: String,
    /// The digest of the document.
    pub document: Hash,
    /// Its media type.
    pub media_type: String,
    /// Its size, in bytes.
    pub bytes: Number,
    /// The numbers and words that the rules take from them, by name.
    pub parameters: Map<String, Value>,
    /// The record that holds them.
    pub record: Hash,
    /// The day, in the group's zone, from which records are judged by them; absent for those of the establishment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The record of the terms before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Hash>,
    /// The record that says by which decision of the parent group they were amended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amendment: Option<Hash>,
}

/// The method.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// The terms of reference in force: the document, and the numbers that the rules take from it.
        "group_getTermsOfReference" [GROUP] [NO_SUCH_GROUP] => read get;
    }
}

/// What the next record of a group would cite, or one that is of none.
pub(crate) fn citations(view: &dyn View, group: Option<&Name>) -> Result<Citations, Fault> {
    if !subjects::since(view, Edition::Two)? {
        return Ok(Citations::First);
    }
    let Some(group) = group else { return Ok(Citations::Ledger) };
    let (ruleset, bound) = in_force(view, group)?;
    let annex = Lookup { view, group, id: group.as_str() }.state(Annex::PATH)?.unwrap_or_default();
    Ok(annex::citations(ruleset.record, bound, annex))
}

/// The rule set of a group, and the body of its record.
fn in_force(view: &dyn View, name: &Name) -> Result<(Ruleset, RulesetBind), Fault> {
    let unsound = || Fault::new(Reason::INTERNAL, "the record of a rule set cannot be found");
    let ruleset = Lookup { view, group: name, id: name.as_str() }.state::<Ruleset>("ruleset")?.ok_or_else(unsound)?;
    let index = view.record_index(&ruleset.record.0)?.ok_or_else(unsound)?;
    let entry = view.entry(index)?.ok_or_else(unsound)?;
    let body = read_entry(&entry).map(|(file, _)| Value::Object(file.record().body.clone()));
    Ok((ruleset, body.and_then(|body| serde_json::from_value(body).ok()).ok_or_else(unsound)?))
}

fn get(view: &dyn View, arguments: &Arguments) -> Result<TermsOfReference, Fault> {
    let (name, _) = subjects::group(view, arguments)?;
    let (ruleset, bound) = in_force(view, &name)?;
    let parameters = serde_json::to_value(&ruleset.parameters).ok();
    Ok(TermsOfReference {
        group: name.to_string(),
        title: bound.title.to_string(),
        edition: bound.edition.to_string(),
        document: Hash(bound.document.digest.0),
        media_type: bound.document.media_type.to_string(),
        bytes: Number(bound.document.bytes),
        parameters: parameters.and_then(|parameters| parameters.as_object().cloned()).unwrap_or_default(),
        record: Hash(ruleset.record.0),
        since: text(ruleset.since.as_ref()),
        before: hash(ruleset.before.as_ref()),
        amendment: hash(ruleset.amendment.as_ref()),
    })
}
