//! Situations: rows whose results are read from the texts (model-labelled), and which both editions of the rules judge.
//!
//! ```text
//! # Somebody from Antarctica (circular 5)
//! 2017-06-01 participant.enroll tsb country=AQ
//! ----
//! refused R21
//! edition 1: R21 met
//! ```
//!
//! Each line under the dashes has words that one line of the outcome holds; after `without`, words that none holds.
//! Where edition 1 judges otherwise, the row must say how. `UPDATE=1` writes nothing here.

use plenary_procedure::values::Edition;
use plenary_tests::tables::{Block, rows::words};

use crate::bench::Bench;

/// What the names of such tables begin with.
pub(crate) const PREFIX: &str = "situations-";

fn holds(expected: &[&str], outcome: &str) -> bool {
    let has = |wanted: &str| outcome.lines().map(words).any(|line| words(wanted).iter().all(|it| line.contains(it)));
    expected.iter().all(|line| line.strip_prefix("without ").map_or_else(|| has(line), |absent| !has(absent)))
}

/// What is wrong with a row, given its outcome by the newest edition and the ledger before it.
pub(crate) fn check(block: &Block, newest: &str, mut bench: Bench) -> Option<String> {
    let name = block.head.lines().next().unwrap();
    assert!(name.starts_with("# ") && name.ends_with(')'), "a situation has a name and a clause: {name}");
    bench.edition = Some(Edition::One);
    let mut first = String::new();
    for line in block.rows() {
        if !first.starts_with("refused") {
            first = bench.run(&line);
        }
    }
    let lines = || block.expected.iter().flat_map(|expected| expected.lines());
    let of_first: Vec<&str> = lines().filter_map(|line| line.strip_prefix("edition 1: ")).collect();
    let right: Vec<&str> = lines().filter(|line| !line.starts_with("edition 1: ")).collect();
    let is_told = holds(&of_first, &first) && holds(&right, &first) == of_first.is_empty();
    let is_right = !right.is_empty() && holds(&right, newest);
    (!is_right || !is_told).then(|| format!("{name}\n---- is\n{newest}\n---- by edition 1\n{first}"))
}
