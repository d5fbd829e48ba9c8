//! The tables of `tests/rules`, as blocks of rows.
//!
//! `crates/procedure/tests/rules.rs` says how one is written, and holds the rules to them. `rows` makes the record
//! file that a row means, from the body in `samples`, and `cases` gives the node that a block leaves behind.

use std::{fs, path::PathBuf};

pub mod cases;
pub mod rows;
mod samples;
mod validators;

/// Where the tables stand.
pub fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("rules")
}

/// The names of all tables, in order.
pub fn names() -> Vec<String> {
    let entries = fs::read_dir(folder()).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<String> = names.filter_map(|name| name.strip_suffix(".txt").map(str::to_owned)).collect();
    names.sort();
    names
}

/// The text of a table.
pub fn read(name: &str) -> String {
    let path = folder().join(format!("{name}.txt"));
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// One block of a table.
#[derive(Debug)]
pub struct Block {
    /// Its lines as they stand before the dashes.
    pub head: String,
    /// What stands under the dashes; none for a prelude.
    pub expected: Option<String>,
}

impl Block {
    /// Its rows, with those that `use` and `times` stand for.
    pub fn rows(&self) -> Vec<String> {
        let lines = self.head.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
        lines.flat_map(meant).collect()
    }
}

fn meant(line: &str) -> Vec<String> {
    if let Some(name) = line.strip_prefix("use ") {
        return blocks(&read(name)).iter().filter(|block| block.expected.is_none()).flat_map(Block::rows).collect();
    }
    let Some((count, line)) = line.split_once(" times ") else { return vec![line.to_owned()] };
    let numbered = |at: usize| line.replace('%', &at.to_string()).replace('^', &(at - 1).to_string());
    (1..=count.parse().unwrap()).map(numbered).collect()
}

/// The blocks in the text of a table.
pub fn blocks(text: &str) -> Vec<Block> {
    let parts = text.split("\n\n").map(str::trim).filter(|part| !part.is_empty());
    parts
        .map(|part| match part.split_once("\n----\n") {
            Some((head, expected)) => Block { head: head.to_owned(), expected: Some(expected.to_owned()) },
            None => match part.strip_suffix("\n----") {
                Some(head) => Block { head: head.to_owned(), expected: Some(String::new()) },
                None => Block { head: part.to_owned(), expected: None },
            },
        })
        .collect()
}
