//! The request with which a log asks a witness to cosign: a signed head, and the proof that the log only grew
//! (`add-checkpoint` in C2SP tlog-witness v1.0.0).
//!
//! ```text
//! old 4                                            1  the size that the witness cosigned last, 0 if none
//! +lse5xGY+kkPkq85n90Bc31tj1A+T/t8a1QwFa9jUIE=     2  and on: the consistency path from there
//! …
//!
//! plenary.example/ledger                              the checkpoint, to the end
//! …
//! ```

use std::fmt;

use thiserror::Error;

use crate::{
    checkpoint::{CHECKPOINT_BYTES_MAX, Checkpoint, CheckpointError, Cosignature, LogSignature},
    hash::Digest,
    merkle::PATH_LENGTH_MAX,
    note::{self, KeyName},
};

/// The longest such text, in bytes: a checkpoint, and a path through the highest tree.
pub const ADD_CHECKPOINT_BYTES_MAX: usize = CHECKPOINT_BYTES_MAX + 4_096;

/// How many signature lines of a request are looked at, and how many of them in the log's own name.
const SIGNATURES_MAX: usize = 100;
const LOG_LINES_MAX: usize = 16;

/// Why a text is no such request.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
pub enum AddCheckpointError {
    /// The text has more bytes than there can be.
    #[error("{found} bytes exceed the limit of {ADD_CHECKPOINT_BYTES_MAX} bytes")]
    TooLong {
        /// Bytes of the text.
        found: usize,
    },
    /// There is no empty line.
    #[error("no empty line stands above the checkpoint")]
    Missing,
    /// Not the size that was cosigned last.
    #[error("line 1 is not `old` and a decimal number below 2^53 without leading zeros")]
    Old,
    /// Not a path.
    #[error("line {line} is not the base64 of 32 bytes, or one too many")]
    Path {
        /// The line, counted from one.
        line: usize,
    },
    /// The checkpoint cannot be read.
    #[error("the checkpoint's {0}")]
    Checkpoint(#[source] CheckpointError),
}

/// A head, and what leads to it from the one that a witness cosigned last.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct AddCheckpoint {
    /// The size that the witness cosigned last; 0 if it has cosigned nothing.
    pub old: u64,
    /// The consistency path from there.
    pub path: Vec<Digest>,
    /// The head as its validators have signed it.
    pub checkpoint: Checkpoint,
}

impl AddCheckpoint {
    /// Reads the one spelling that `Display` writes; proves nothing.
    pub fn parse(text: &str) -> Result<Self, AddCheckpointError> {
        if ADD_CHECKPOINT_BYTES_MAX < text.len() {
            return Err(AddCheckpointError::TooLong { found: text.len() });
        }
        let (above, checkpoint) = text.split_once("\n\n").ok_or(AddCheckpointError::Missing)?;
        let mut lines = (1..).zip(above.split('\n'));
        let old = lines.next().and_then(|(_, line)| line.strip_prefix("old ").and_then(note::read_number));
        let old = old.ok_or(AddCheckpointError::Old)?;
        let mut path = Vec::new();
        for (line, text) in lines {
            let hash = note::read_base64(text).filter(|_| path.len() < PATH_LENGTH_MAX);
            path.push(hash.map(Digest::from_bytes).ok_or(AddCheckpointError::Path { line })?);
        }
        let checkpoint = Checkpoint::parse(checkpoint).map_err(AddCheckpointError::Checkpoint)?;
        Ok(Self { old, path, checkpoint })
    }

    /// Reads whatever version 1.0.0 of the specification lets a client send: signatures in any order, by any keys.
    ///
    /// It gives one reading for each line that may be the log's, with all lines that may be cosignatures. Where there is
    /// none, or the head has extension lines, which no validator signs, the one reading has a signature that is nobody's.
    pub fn readings(text: &str) -> Result<Vec<Self>, AddCheckpointError> {
        let (above, note) = text.split_once("\n\n").ok_or(AddCheckpointError::Missing)?;
        let split = note.split_once("\n\n").filter(|(_, lines)| lines.ends_with('\n'));
        let origin = note.lines().next().and_then(KeyName::parse);
        let Some(((body, lines), origin)) = split.zip(origin) else { return Self::parse(text).map(|one| vec![one]) };
        let head: String = body.split('\n').take(3).flat_map(|line| [line, "\n"]).collect();
        let unsigned = Self::parse(&format!("{above}\n\n{head}\n\u{2014} {origin} {}\n", note::write_bytes(&[0; 68])))?;
        let lines = || lines.lines().take(SIGNATURES_MAX).filter(|_| body.len() < head.len());
        let cosignatures: Vec<Cosignature> = lines().filter_map(|line| Cosignature::parse(line).ok()).collect();
        let logs = lines().filter_map(|line| LogSignature::parse(line).ok()).filter(|log| log.name == origin);
        let reading = |log| {
            let checkpoint = Checkpoint { log, cosignatures: cosignatures.clone(), ..unsigned.checkpoint.clone() };
            Self { checkpoint, ..unsigned.clone() }
        };
        let readings: Vec<Self> = logs.take(LOG_LINES_MAX).map(reading).collect();
        Ok(if readings.is_empty() { vec![unsigned] } else { readings })
    }
}

impl fmt::Display for AddCheckpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "old {}", self.old)?;
        self.path.iter().try_for_each(|hash| writeln!(f, "{}", note::write_base64(hash)))?;
        write!(f, "\n{}", self.checkpoint)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        checkpoint::fixture::{checkpoint, tree},
        merkle::consistency_path,
    };

    fn request() -> AddCheckpoint {
        AddCheckpoint { old: 4, path: consistency_path(&tree(), 4, 7).unwrap(), checkpoint: checkpoint() }
    }

    #[test]
    fn it_is_read_as_it_was_written() {
        let text = request().to_string();
        assert!(text.starts_with("old 4\n"), "{text}");
        assert_eq!(AddCheckpoint::parse(&text), Ok(request()));
        let first = AddCheckpoint { old: 0, path: Vec::new(), ..request() };
        assert!(first.to_string().starts_with("old 0\n\nplenary.example/ledger\n7\n"));
        assert_eq!(AddCheckpoint::parse(&first.to_string()), Ok(first));
    }

    #[test]
    fn the_protocol_shows_it() {
        let text = request().to_string();
        assert!(include_str!("../../../docs/protocol.md").contains(&format!("```text\n{text}```\n")), "{text}");
    }

    #[test]
    fn another_spelling_is_refused() {
        let text = request().to_string();
        let check = |from: &str, to: &str, error| {
            assert!(text.contains(from), "{from}");
            assert_eq!(AddCheckpoint::parse(&text.replacen(from, to, 1)), Err(error), "{from} -> {to}");
        };
        check("old 4", "old 04", AddCheckpointError::Old);
        check("old 4", "new 4", AddCheckpointError::Old);
        check("old 4\n", "old 4\nx\n", AddCheckpointError::Path { line: 2 });
        check("old 4\n", "old 4\n\n", AddCheckpointError::Checkpoint(crate::checkpoint::CheckpointFault::Size.at(2)));
        let line = text.lines().nth(1).unwrap();
        let many = format!("{line}\n").repeat(PATH_LENGTH_MAX + 1);
        check(&text[6..text.find("\n\n").unwrap() + 1], &many, AddCheckpointError::Path { line: PATH_LENGTH_MAX + 2 });
        assert_eq!(AddCheckpoint::parse("old 4\n"), Err(AddCheckpointError::Missing));
        let found = ADD_CHECKPOINT_BYTES_MAX + 1;
        assert_eq!(AddCheckpoint::parse(&"\n".repeat(found)), Err(AddCheckpointError::TooLong { found }));
    }
}
