//! Entries of a list of participants, and what proves that one is in it.
//!
//! Records about attendance hold counts and a root, and never who came. Each
//! entry of the list is a text with the pid, the mode of taking part and a salt,
//!
//! ```text
//! ["plenary/participant/v1","a0a1…af","on-site","0001…1f"]
//! ```
//!
//! and the entries are the leaves of a tree like the log's. The salt, 32 fresh
//! random bytes, keeps everybody from trying out who is in the list. Who is given
//! an entry and its place computes the root again, and compares it with the one
//! on the ledger.

use plenary_core::{
    Digest, InclusionProof, JsonError, Nodes, Object, ProofError, Salt, Tree, TreeError, TreeHead, json, merkle,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use thiserror::Error;

use crate::{
    state::Mode,
    values::{Pid, Text, fields::in_order},
};

/// The first item of an entry.
pub const DOMAIN: &str = "plenary/participant/v1";

/// The longest file that proves an entry, in bytes.
pub const LISTED_BYTES_MAX: usize = 8_192;

/// Why something proves no entry of a list.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum ListedError {
    /// The file is not one line of canonical JSON.
    #[error("the file: {0}")]
    Line(JsonError),
    /// A field is missing, surplus or of the wrong form; its value is not repeated.
    #[error("the file is no entry of a list of participants")]
    Form,
    /// The entry and its place lead to another root.
    #[error("the entry is not in the list: {0}")]
    Proof(ProofError),
}

/// Somebody who took part.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Attendee {
    /// The pseudonym.
    pub pid: Pid,
    /// How.
    pub mode: Mode,
    /// Fresh for each entry of each list.
    pub salt: Salt,
}

/// An entry, and where in its list it stands.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Listed {
    /// The entry.
    pub attendee: Attendee,
    /// How many entries the list has.
    pub size: u64,
    /// Its place among them.
    pub place: InclusionProof,
}

/// The file: one line of canonical JSON.
#[derive(Deserialize, JsonSchema, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
struct Line {
    index: u64,
    kind: String,
    mode: Mode,
    path: Vec<Text<Digest>>,
    pid: Text<Pid>,
    salt: String,
    size: u64,
    v: u64,
}

impl Attendee {
    /// The text that is hashed.
    pub fn entry(&self) -> String {
        let Self { pid, mode, salt } = self;
        format!("[\"{DOMAIN}\",\"{pid}\",\"{}\",\"{}\"]", mode.as_str(), salt.to_hex())
    }
}

/// The root of a list, and what proves each of its entries.
pub fn prove(attendees: &[Attendee]) -> Result<(Digest, Vec<Listed>), TreeError<!>> {
    let mut tree = Tree::open(Nodes::new(), 0);
    for attendee in attendees {
        tree.append(merkle::leaf_hash(attendee.entry().as_bytes()))?;
    }
    let TreeHead { size, root } = tree.head()?;
    let listed = (0..).zip(attendees).map(|(index, attendee)| {
        let place = InclusionProof { index, path: merkle::inclusion_path(&tree, index, size)? };
        Ok(Listed { attendee: attendee.clone(), size, place })
    });
    Ok((root, listed.collect::<Result<_, _>>()?))
}

impl Listed {
    const KIND: &'static str = "attendee";

    /// Checks that the entry is in the list with this root.
    pub fn check(&self, root: Digest) -> Result<(), ListedError> {
        let head = TreeHead { size: self.size, root };
        self.place.verify(self.attendee.entry().as_bytes(), &head).map_err(ListedError::Proof)
    }

    /// The file, with its line feed.
    pub fn to_line(&self) -> Result<Vec<u8>, ListedError> {
        let Self { attendee: Attendee { pid, mode, salt }, size, place } = self;
        let line = Line {
            index: place.index,
            kind: Self::KIND.to_owned(),
            mode: *mode,
            path: place.path.iter().copied().map(Text).collect(),
            pid: Text(pid.clone()),
            salt: salt.to_hex(),
            size: *size,
            v: 1,
        };
        let object: Option<Object> = serde_json::to_value(line).ok().and_then(|line| line.as_object().cloned());
        json::write_line(&object.ok_or(ListedError::Form)?).map_err(ListedError::Line)
    }

    /// Reads the file in its one spelling; proves nothing.
    pub fn read_line(bytes: &[u8]) -> Result<Self, ListedError> {
        let object = json::read_line(bytes, LISTED_BYTES_MAX).map_err(ListedError::Line)?;
        let line: Line = serde_json::from_value(Value::Object(object)).map_err(|_| ListedError::Form)?;
        let salt = Salt::from_hex(&line.salt).filter(|_| line.kind == Self::KIND && line.v == 1);
        let attendee = Attendee { pid: line.pid.0, mode: line.mode, salt: salt.ok_or(ListedError::Form)? };
        let path = line.path.into_iter().map(|hash| hash.0).collect();
        Ok(Self { attendee, size: line.size, place: InclusionProof { index: line.index, path } })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A list of three, its root, and what proves the second entry, as Python computed them; see the file.
    const VECTOR: &str = include_str!("../../../../tests/vectors/participants/list.txt");
    const LINE: &[u8] = include_bytes!("../../../../tests/vectors/participants/attendee.txt");

    fn attendee(number: u8) -> Attendee {
        let pid = Pid::parse(&format!("{number:032x}")).unwrap();
        let mode = if number.is_multiple_of(3) { Mode::Remote } else { Mode::OnSite };
        Attendee { pid, mode, salt: Salt::from_bytes([number; 32]) }
    }

    #[test]
    fn a_list_has_the_root_that_python_computed() {
        let rows: Vec<&str> = VECTOR.lines().filter(|line| !line.starts_with('#')).collect();
        let (root, entries) = rows.split_last().unwrap();
        let attendees: Vec<Attendee> = (1..=3).map(attendee).collect();
        assert_eq!(attendees.iter().map(Attendee::entry).collect::<Vec<_>>(), entries);
        let (found, listed) = prove(&attendees).unwrap();
        assert_eq!(found.to_string(), *root);
        assert_eq!(listed[1].to_line().unwrap(), LINE);
        assert!(include_str!("../../../../docs/protocol.md").contains(std::str::from_utf8(LINE).unwrap()));
    }

    /// Whatever the length of a list: each entry proves its place, and no other entry does.
    #[test]
    fn each_entry_is_proved_and_nothing_else() {
        for size in 0..=33 {
            let attendees: Vec<Attendee> = (0..size).map(attendee).collect();
            let (root, all) = prove(&attendees).unwrap();
            assert_eq!(all.len(), attendees.len());
            for listed in &all {
                assert_eq!(Listed::read_line(&listed.to_line().unwrap()).as_ref(), Ok(listed));
                assert_eq!(listed.check(root), Ok(()));
                for other in (0..=size).map(attendee).filter(|other| *other != listed.attendee) {
                    let forged = Listed { attendee: other, ..listed.clone() };
                    assert_eq!(forged.check(root), Err(ListedError::Proof(ProofError::Root)), "{size}");
                }
                let mut others = vec![listed.attendee.clone(); 3];
                others[0].pid = Pid::parse(&"f".repeat(32)).unwrap();
                others[1].mode = if listed.attendee.mode == Mode::Remote { Mode::OnSite } else { Mode::Remote };
                others[2].salt = Salt::from_bytes([0xff; 32]);
                for attendee in others {
                    assert!(Listed { attendee, ..listed.clone() }.check(root).is_err(), "{size}");
                }
                assert!(listed.check(Digest::ZERO).is_err(), "{size}");
            }
        }
    }

    #[test]
    fn another_spelling_is_refused() {
        let line = String::from_utf8(LINE.to_vec()).unwrap();
        assert!(Listed::read_line(line.as_bytes()).is_ok());
        let check = |from: &str, to: &str| {
            let changed = line.replacen(from, to, 1);
            assert_ne!(changed, line, "{from}");
            let error = Listed::read_line(changed.as_bytes()).unwrap_err().to_string();
            assert!(!error.contains("0202"), "{error}");
        };
        check("attendee", "disclosure");
        check("\"v\":1", "\"v\":2");
        check("on-site", "abroad");
        check("0202", "02");
        check("\"size\"", "\"sizes\"");
        check(":3", ": 3");
        check("}\n", "}");
    }
}
