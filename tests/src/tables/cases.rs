//! The cases of the tables, played on a node: what the rules allow, however unusual, for all who show a ledger.

use std::{collections::BTreeMap, sync::Arc};

use plenary_core::{genesis::Genesis, hash::Digest, record::NAMESPACE, signature::sign};
use plenary_procedure::values::Edition;

use super::{Block, blocks, names, read, rows};
use crate::{
    keys::secret,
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

/// A ledger after some rows.
#[derive(Debug)]
pub struct Case {
    /// The edition and the last block of rows, for a failure to show.
    pub name: String,
    /// The node that holds it.
    pub node: Arc<Node>,
    /// The id of the last record of each type.
    pub last: BTreeMap<String, Digest>,
    /// The id of the last record of all.
    pub record: Digest,
    edition: Edition,
}

impl Case {
    /// The ledger after these rows, one a line, which the rules must take. Edition 2 is put in force unless they do so.
    pub fn after(rows: &str) -> Self {
        let block = Block { head: rows.to_owned(), expected: None };
        let activates = block.rows().iter().any(|row| row.contains(" rules.activate "));
        Self::found(if activates { Edition::One } else { Edition::Two }).then(rows)
    }

    /// Another ledger, with these rows besides.
    pub fn then(&self, rows: &str) -> Self {
        let block = Block { head: rows.to_owned(), expected: None };
        let mut case = self.branch(&block);
        for row in block.rows() {
            assert!(case.play(&row), "{row} is refused");
        }
        case
    }

    fn found(edition: Edition) -> Self {
        let genesis = Genesis { policy: VALIDATORS.policy().to_string(), ..rows::genesis() };
        let node = Node::new(&genesis, VALIDATORS, PROFILE);
        let last = BTreeMap::from([("genesis".to_owned(), node.id())]);
        Self { name: String::new(), node, last, record: Digest::ZERO, edition }
    }

    fn branch(&self, block: &Block) -> Self {
        let name = format!("edition {}, after\n{}", self.edition.number(), block.head);
        Self { name, node: self.node.branch(), last: self.last.clone(), ..*self }
    }

    /// Gives the node a row; says whether the rules took it.
    fn play(&mut self, row: &str) -> bool {
        let (file, _) = rows::compose(row, &self.last, &|key, line| sign(&secret(key), line, NAMESPACE).unwrap());
        let (id, record_type) = (file.id(), file.record().record_type.clone());
        if !file.verify().is_ok_and(|record| self.node.append(&record).is_ok()) {
            return false;
        }
        self.last.insert(record_type, id);
        // It is refused until the organisations that sign it are there.
        if self.edition == Edition::Two && !self.last.contains_key("rules.activate") {
            self.play(ACTIVATION);
        }
        self.record = id;
        true
    }
}

/// The blocks of all tables whose rows a node takes; with `Edition::Two`, that edition is put in force at the start.
///
/// Rows about validators are not among them, since their proofs are made for no ledger that was really founded.
pub fn all(edition: Edition) -> impl Iterator<Item = Case> {
    names().into_iter().flat_map(move |table| {
        let mut trunk = Case::found(edition);
        blocks(&read(&table)).into_iter().filter_map(move |block| {
            let mut case = trunk.branch(&block);
            let rows: Vec<String> = block.rows().into_iter().filter(|row| !row.starts_with("show ")).collect();
            if block.expected.is_none() {
                // A table's own activation is refused where edition 2 is in force already.
                rows.iter().for_each(|row| _ = case.play(row));
                trunk = case.branch(&block);
            } else if !rows.iter().all(|row| case.play(row)) {
                return None;
            }
            (case.record != Digest::ZERO && !rows.is_empty()).then_some(case)
        })
    })
}
