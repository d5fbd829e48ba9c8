//! Every type of record: what a program needs in order to write one, and to find the rules that it follows.

use std::{collections::BTreeMap, sync::LazyLock};

use plenary_core::Object;
use serde_json::Value;

use crate::{
    act::definition::Definition,
    contribution, correction, deliverable, document, group, liaison, meeting, parent, patent, people,
    record::{RecordRefusal, RecordType, Refusal},
    validators,
};

/// The types, by the files that hold their rules, in the order in which a group meets them.
const DEFINED: &[&[Definition]] = &[
    group::ruleset::TYPES,
    group::TYPES,
    group::annex::TYPES,
    group::relation::TYPES,
    group::circular::TYPES,
    group::terms::TYPES,
    group::ending::TYPES,
    group::offsets::TYPES,
    correction::TYPES,
    correction::voiding::TYPES,
    correction::rescission::TYPES,
    correction::title::TYPES,
    people::organization::TYPES,
    people::participant::TYPES,
    people::admission::TYPES,
    people::affiliation::TYPES,
    people::leave::TYPES,
    people::erasure::TYPES,
    people::key::TYPES,
    people::device::TYPES,
    people::vouching::TYPES,
    people::role::TYPES,
    group::working_group::TYPES,
    meeting::plan::TYPES,
    meeting::TYPES,
    meeting::amendment::TYPES,
    meeting::cancellation::TYPES,
    meeting::registration::TYPES,
    meeting::agenda::TYPES,
    meeting::decision::TYPES,
    meeting::action::TYPES,
    meeting::report::TYPES,
    meeting::event::TYPES,
    meeting::attendance::TYPES,
    meeting::claim::TYPES,
    deliverable::call::TYPES,
    patent::disclosure::TYPES,
    patent::supersession::TYPES,
    correction::waiver::TYPES,
    contribution::reservation::TYPES,
    contribution::TYPES,
    contribution::revision::TYPES,
    contribution::confirmation::TYPES,
    contribution::treatment::TYPES,
    meeting::lateness::TYPES,
    document::paper::TYPES,
    document::disposal::TYPES,
    document::sharing::TYPES,
    document::redaction::TYPES,
    document::holding::TYPES,
    deliverable::proposal::TYPES,
    deliverable::TYPES,
    deliverable::scope::TYPES,
    deliverable::task::TYPES,
    deliverable::position::TYPES,
    deliverable::objection::TYPES,
    people::interest::TYPES,
    deliverable::extension::TYPES,
    deliverable::suspension::TYPES,
    deliverable::determination::TYPES,
    deliverable::challenge::TYPES,
    deliverable::reopening::TYPES,
    deliverable::publication::TYPES,
    liaison::TYPES,
    liaison::draft::TYPES,
    parent::report::TYPES,
    parent::transmission::TYPES,
    validators::preparation::TYPES,
    validators::succession::TYPES,
    validators::closing::TYPES,
    validators::activation::TYPES,
];

/// The definition of the type with this word.
pub(crate) fn find(word: &str) -> Option<&'static Definition> {
    static BY_WORD: LazyLock<BTreeMap<&str, &Definition>> =
        LazyLock::new(|| DEFINED.iter().copied().flatten().map(|it| (it.record_type.as_str(), it)).collect());
    BY_WORD.get(word).copied()
}

/// The type with this word.
pub(crate) fn type_of(word: &str) -> Option<RecordType> {
    find(word).map(|definition| definition.record_type)
}

impl RecordType {
    /// Every type, in the order in which a group meets them.
    pub fn all() -> impl Iterator<Item = Self> {
        DEFINED.iter().copied().flatten().map(|definition| definition.record_type)
    }

    /// Reads a record's `type`.
    pub fn parse(text: &str) -> Option<Self> {
        type_of(text)
    }

    /// Checks that `body` has the form of this type: a program that writes a record hears before anything is signed
    /// the very refusal that the ledger would give.
    pub fn check(self, body: &Object) -> Result<(), Refusal> {
        let definition = find(self.as_str()).ok_or_else(|| RecordRefusal::UnknownType(self.as_str().to_owned()))?;
        Ok((definition.check)(self, body)?)
    }

    /// The JSON schema of its bodies, with all that it refers to.
    pub fn schema(self) -> Value {
        find(self.as_str()).map_or_default(|definition| (definition.schema)().to_value())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::record::Capacity;

    #[test]
    fn words_are_read_as_they_are_written() {
        for record_type in RecordType::all() {
            assert_eq!(RecordType::parse(record_type.as_str()), Some(record_type));
        }
        for capacity in Capacity::ALL {
            assert_eq!(Capacity::parse(capacity.as_str()), Some(capacity));
        }
        assert_eq!(RecordType::parse("vote.cast"), None);
        assert_eq!(Capacity::parse("treasurer"), None);
    }

    #[test]
    fn each_type_has_a_word_of_its_own() {
        let words: BTreeSet<&str> = RecordType::all().map(RecordType::as_str).collect();
        assert_eq!(words.len(), RecordType::all().count());
    }
}
