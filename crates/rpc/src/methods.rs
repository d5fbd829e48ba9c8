//! The methods of the interface, each with its answer, and the table of all.

use plenary_procedure::state::{
    Action, Disclosure, Event, Liaison, MeetingReport, Paper, Participant, Proposal, RecordedDecision, WorkingGroup,
};

use crate::methods::{
    deliverable::provenance,
    events::subscription,
    group::{activity, calendar, organization, role, rule, terms},
    ledger::{completeness, preview, proof, record, record_type, sequel, submission},
    meeting::contribution,
    node::{contradiction, validator},
};

pub mod deliverable;
pub mod events;
pub(crate) mod group;
pub(crate) mod ledger;
pub(crate) mod meeting;
pub(crate) mod method;
pub(crate) mod node;
pub(crate) mod noun;
pub(crate) mod page;
pub(crate) mod params;
pub(crate) mod subjects;
mod workers;

pub(crate) use self::{
    method::{Caller, Context, Handler, Json, Method, MethodInfo, Reply, methods, read, wait},
    noun::{Found, Lookup, Shown, named},
    page::{Cursor, Page},
    params::{Arguments, CURSOR, EntryAt, Kind, LIMIT, Order, Param, optional, required},
    subjects::{Folder, GROUP},
};

/// Every method, by namespace.
pub(crate) fn all() -> Vec<Method> {
    let mut methods = node::methods();
    methods.extend(contradiction::methods());
    methods.extend(validator::methods());
    methods.extend(ledger::methods());
    methods.extend(record::methods());
    methods.extend(sequel::methods());
    methods.extend(record_type::methods());
    methods.extend(submission::methods());
    methods.extend(preview::methods());
    methods.extend(group::methods());
    methods.extend(role::methods());
    methods.extend(rule::methods());
    methods.extend(organization::methods());
    methods.extend(terms::methods());
    methods.extend(calendar::methods());
    methods.extend(group::plans::methods());
    methods.extend(noun::methods::<Participant>());
    methods.extend(activity::methods());
    methods.extend(noun::methods::<WorkingGroup>());
    methods.extend(meeting::methods());
    methods.extend(noun::methods::<RecordedDecision>());
    methods.extend(noun::methods::<Action>());
    methods.extend(noun::methods::<MeetingReport>());
    methods.extend(noun::methods::<Event>());
    methods.extend(contribution::methods());
    methods.extend(noun::methods::<Paper>());
    methods.extend(noun::methods::<Proposal>());
    methods.extend(deliverable::methods());
    methods.extend(provenance::methods());
    methods.extend(noun::methods::<Disclosure>());
    methods.extend(noun::methods::<Liaison>());
    methods.extend(proof::methods());
    methods.extend(completeness::methods());
    methods.extend(events::methods());
    methods.extend(subscription::methods());
    methods
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn names_are_a_namespace_and_a_verb_with_a_noun() {
        let methods = all();
        let names: BTreeSet<&str> = methods.iter().map(|method| method.info.name).collect();
        assert_eq!(names.len(), methods.len());
        for name in names {
            let (namespace, verb) = name.split_once('_').unwrap();
            assert!(namespace.bytes().all(|byte| byte.is_ascii_lowercase()), "{name}");
            assert!(verb.bytes().all(|byte| byte.is_ascii_alphabetic()), "{name}");
        }
    }

    #[test]
    fn four_parameters_at_most_and_the_needed_ones_first() {
        for method in all() {
            let params = method.info.params;
            assert!(params.len() <= 4, "{}", method.info.name);
            assert!(params.is_sorted_by_key(|param| !param.required), "{}", method.info.name);
        }
    }
}
