//! The cases of the tables, played on a node: what the rules allow, however unusual, for all who show a ledger.

use std::{collections::BTreeMap, sync::Arc};

use plenary_core::{genesis::Genesis, hash::Digest, record::NAMESPACE, signature::sign};
use plenary_procedure::values::Edition;

use super::{blocks, read, rows};
use crate::{
    ledger::Validators,
    node::{Node, Profile},
};

const VALIDATORS: Validators =
    Validators { origin: "ledger.example", folder: "/", names: &["one", "two", "three"], at: "2021-01-01T00:00:00Z" };

const PROFILE: Profile = Profile {
    name: "one",
    unreachable: &[],
    log: "one/log",
    holders: &[],
    held: 0,
    missing: 0,
    shows_change: false,
    offers_documents: true,
    tells_of_dossiers: false,
};

/// Puts edition 2 in force before the tables' group does anything; a ledger of four days needs four days' notice.
const ACTIVATION: &str =
    "2017-05-05 rules.activate swisscom/operator+tsb/operator+tsag/operator from=2017-05-10T12:00:00Z";

/// A ledger after the rows of a block.
#[derive(Debug)]
pub struct Case {
    /// The table, the edition and the rows, for a failure to show.
    pub name: String,
    /// The node that holds it.
    pub node: Arc<Node>,
    /// The ids of the block's own records.
    pub records: Vec<Digest>,
    last: BTreeMap<String, Digest>,
    edition: Edition,
}

impl Case {
    /// Gives the node a row; says whether the rules took it.
    pub fn play(&mut self, row: &str) -> bool {
        let (file, _) = rows::compose(row, &self.last, &|key, line| sign(&rows::secret(key), line, NAMESPACE).unwrap());
        let (id, record_type) = (file.id(), file.record().record_type.clone());
        if !file.verify().is_ok_and(|record| self.node.append(&record).is_ok()) {
            return false;
        }
        self.records.push(id);
        self.last.insert(record_type, id);
        if self.edition == Edition::Two && !self.last.contains_key("rules.activate") && row != ACTIVATION {
            self.play(ACTIVATION);
        }
        true
    }

    fn branch(&self, name: String) -> Self {
        Self { name, node: self.node.branch(), records: Vec::new(), last: self.last.clone(), edition: self.edition }
    }
}

/// The cases of a table that leave a record behind; with `Edition::Two`, that edition is put in force at the start.
pub fn cases(table: &str, edition: Edition) -> impl Iterator<Item = Case> {
    let node = Node::new(&Genesis { policy: VALIDATORS.policy().to_string(), ..rows::genesis() }, VALIDATORS, PROFILE);
    let last = BTreeMap::from([("genesis".to_owned(), node.id())]);
    let mut trunk = Case { name: String::new(), node, records: Vec::new(), last, edition };
    blocks(&read(table)).into_iter().filter_map(move |block| {
        let mut case = trunk.branch(format!("{table}.txt, edition {}:\n{}", edition.number(), block.head));
        // A later row may name the record that the other edition, or a real block's time, has refused.
        block.rows().iter().filter(|row| !row.starts_with("show ")).all(|row| case.play(row));
        if block.expected.is_none() {
            trunk = case.branch(String::new());
        }
        (!case.records.is_empty()).then_some(case)
    })
}
