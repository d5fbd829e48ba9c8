//! What a program says of itself to the other nodes: when they connect, and from its loop every second.

use plenary_core::{Digest, Height, Moment};
use plenary_procedure::values::{Edition, Text};
use serde::{Deserialize, Serialize};

/// What a program says of itself. Fields that a newer one adds are passed over.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct Statement {
    /// Its version.
    pub(crate) program: String,
    /// The editions of the rules that it has beside the first.
    pub(crate) editions: Vec<StatedEdition>,
    /// How the node is, if its loop says this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) heartbeat: Option<Heartbeat>,
}

/// What a node's loop says of itself. While no record waits, this stands in for its votes.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct Heartbeat {
    /// Whether it would vote on the next block.
    pub(crate) votes: bool,
    /// Whether it would not, even if it had all blocks; then it proposes none either that could be taken.
    #[serde(default)]
    pub(crate) abstains: bool,
    /// What its clock says.
    pub(crate) clock: Text<Moment>,
    /// The height of its last block; older programs do not say it.
    #[serde(default)]
    pub(crate) decided: Height,
    /// How often since its start a document has come to it, or it has read blocks that may name some.
    #[serde(default)]
    pub(crate) document_changes: u64,
    /// The digest of its list of pending records, if it has any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) pending: Option<Text<Digest>>,
}

/// An edition that a program has.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct StatedEdition {
    /// Its number.
    pub(crate) number: u64,
    /// The digest of its vectors.
    pub(crate) digest: Text<Digest>,
}

impl Statement {
    /// What this program says, with the editions up to `newest`.
    pub(crate) fn own(newest: Edition) -> Self {
        let had = Edition::ALL.into_iter().filter(|edition| *edition <= newest);
        let stated =
            |edition: Edition| Some(StatedEdition { number: edition.number(), digest: Text(edition.digest()?) });
        Self {
            program: env!("CARGO_PKG_VERSION").to_owned(),
            editions: had.filter_map(stated).collect(),
            heartbeat: None,
        }
    }

    /// The statement as it is sent.
    pub(crate) fn encode(&self) -> Vec<u8> {
        serde_json::to_vec(self).unwrap_or_default()
    }

    /// Reads one; none if it is no statement.
    pub(crate) fn decode(bytes: &[u8]) -> Option<Self> {
        let found: Self = serde_json::from_slice(bytes).ok()?;
        found.program.bytes().all(|byte| byte.is_ascii_graphic()).then_some(found)
    }

    /// Whether the program has this edition.
    pub(crate) fn has(&self, number: u64, digest: &Digest) -> bool {
        self.editions.iter().any(|edition| edition.number == number && edition.digest.0 == *digest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_is_read_with_what_newer_programs_add() {
        let own = Statement::own(Edition::Two);
        assert_eq!(Statement::decode(&own.encode()), Some(own.clone()));
        assert!(
            own.has(2, &Edition::Two.digest().unwrap())
                && !own.has(2, &Edition::OPEN)
                && !own.has(3, &Edition::Two.digest().unwrap())
        );
        assert_eq!(Statement::own(Edition::One).editions, []);
        let newer = br#"{"program":"9.1","editions":[],"speaks":["quic"]}"#;
        assert_eq!(Statement::decode(newer).map(|statement| statement.program).as_deref(), Some("9.1"));
        for wrong in [&b""[..], b"{}", br#"{"program":"\u001b[2J","editions":[]}"#] {
            assert_eq!(Statement::decode(wrong), None);
        }
    }
}
