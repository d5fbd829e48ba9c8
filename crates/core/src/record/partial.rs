//! A record file that is passed from hand to hand until all its signers have signed.
//!
//! It is the record's line and the signatures of its first signers: what a
//! record file is, short of the signatures that are missing.

use std::fmt;

use thiserror::Error;

use super::{FILE_BYTES_MAX, NAMESPACE, Record, RecordError, RecordFile, Signer};
use crate::{
    hash::Digest,
    signature::{MemberKey, Signature, SignatureError},
};

/// Why a record cannot be signed, or is not complete.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum PartialError {
    /// It is malformed, or a signature is wrong.
    #[error(transparent)]
    Record(#[from] RecordError),
    /// One key signs for two signers.
    #[error("the key {} has signed this record already", .0.fingerprint())]
    SignedTwice(MemberKey),
    /// Somebody has yet to sign.
    #[error("the signature of the {} {} is missing", .0.role, .0.who)]
    Missing(Signer),
}

/// A record and the signatures that it has so far.
#[derive(Clone, Debug, PartialEq)]
pub struct PartialRecord {
    line: Vec<u8>,
    record: Record,
    armours: Vec<String>,
    keys: Vec<MemberKey>,
}

impl PartialRecord {
    /// A record that nobody has signed.
    pub fn unsigned(line: Vec<u8>) -> Result<Self, PartialError> {
        Ok(Self { record: Record::from_line(&line)?, line, armours: Vec::new(), keys: Vec::new() })
    }

    /// Reads a file and verifies the signatures that it has.
    pub fn parse(bytes: &[u8]) -> Result<Self, PartialError> {
        if FILE_BYTES_MAX < bytes.len() {
            return Err(RecordError::TooLong(bytes.len()).into());
        }
        let end = bytes.iter().position(|byte| *byte == b'\n').map_or(bytes.len(), |at| at.saturating_add(1));
        let (line, armour) = bytes.split_at_checked(end).unwrap_or((bytes, &[]));
        let mut partial = Self::unsigned(line.to_vec())?;
        let mut rest = str::from_utf8(armour).map_err(|_| RecordError::Trailing)?;
        while !rest.is_empty() {
            let (first, after) = Signature::split(rest).ok_or(RecordError::Trailing)?;
            partial.add(first.to_owned())?;
            rest = after;
        }
        Ok(partial)
    }

    /// Adds the next signer's signature, which must be right.
    pub fn add(&mut self, armour: String) -> Result<(), PartialError> {
        let number = self.armours.len().saturating_add(1);
        if self.next_signer().is_none() {
            return Err(RecordError::SignatureCount { found: number, expected: self.record.signers.len() }.into());
        }
        let wrong = |error: SignatureError| PartialError::Record(RecordError::Signature { number, error });
        let signature = Signature::parse(&armour, NAMESPACE).map_err(wrong)?;
        signature.verify(&self.line, NAMESPACE).map_err(wrong)?;
        if self.keys.contains(signature.key()) {
            return Err(PartialError::SignedTwice(signature.key().clone()));
        }
        self.keys.push(signature.key().clone());
        self.armours.push(armour);
        Ok(())
    }

    /// The next signer; none once all have signed.
    pub fn next_signer(&self) -> Option<&Signer> {
        self.record.signers.get(self.armours.len())
    }

    /// The keys that have signed, in the order of the signers.
    pub fn keys(&self) -> &[MemberKey] {
        &self.keys
    }

    /// What the record says.
    pub const fn record(&self) -> &Record {
        &self.record
    }

    /// The line that is signed.
    pub fn line(&self) -> &[u8] {
        &self.line
    }

    /// The record's id.
    pub fn id(&self) -> Digest {
        Digest::of(&self.line)
    }

    /// The file as it stands.
    pub fn bytes(&self) -> Vec<u8> {
        [self.line.as_slice(), self.armours.concat().as_bytes()].concat()
    }

    /// The record file, once all have signed.
    pub fn complete(&self) -> Result<RecordFile, PartialError> {
        match self.next_signer() {
            Some(next) => Err(PartialError::Missing(next.clone())),
            None => Ok(RecordFile::assemble(&self.line, &self.armours)?),
        }
    }
}

/// The file's text, as it stands.
impl fmt::Display for PartialRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(str::from_utf8(&self.bytes()).map_err(|_| fmt::Error)?)
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use ed25519_dalek::SigningKey;

    use super::*;
    use crate::{Moment, Name, Object, signature::sign};

    fn line() -> Vec<u8> {
        let name = |text: &str| Name::parse(text).unwrap();
        let moment = |text: &str| Moment::parse(text).unwrap();
        let record = Record {
            at: moment("2019-08-01T10:00:00Z"),
            body: Object::new(),
            expires: moment("2019-08-30T10:00:00Z"),
            group: Some(name("fg-dlt")),
            ledger: Digest::of(b"ledger"),
            signed: moment("2019-08-01T10:00:00Z"),
            signers: vec![
                Signer { role: name("chair"), who: name("0f") },
                Signer { role: name("secretariat"), who: name("tsb") },
            ],
            record_type: "determine".to_owned(),
        };
        record.to_line().unwrap()
    }

    fn signature(seed: u8) -> String {
        sign(&SigningKey::from_bytes(&[seed; 32]), &line(), NAMESPACE).unwrap()
    }

    #[test]
    fn two_sign_in_their_order() {
        let mut partial = PartialRecord::unsigned(line()).unwrap();
        assert_eq!(partial.next_signer().unwrap().role.as_str(), "chair");
        partial.add(signature(1)).unwrap();
        let mut partial = PartialRecord::parse(&partial.bytes()).unwrap();
        let problem = partial.complete().unwrap_err();
        assert!(problem.to_string().contains("the signature of the secretariat tsb is missing"), "{problem}");
        partial.add(signature(2)).unwrap();
        let file = partial.complete().unwrap();
        assert_eq!((file.bytes(), file.id()), (partial.bytes().as_slice(), partial.id()));
        assert!(file.verify().is_ok());
        assert_matches!(partial.add(signature(3)), Err(PartialError::Record(RecordError::SignatureCount { .. })));
    }

    #[test]
    fn nobody_signs_twice_and_nothing_wrong_is_added() {
        let mut partial = PartialRecord::unsigned(line()).unwrap();
        partial.add(signature(1)).unwrap();
        assert_matches!(partial.add(signature(1)), Err(PartialError::SignedTwice(_)));
        let other = sign(&SigningKey::from_bytes(&[2; 32]), b"other\n", NAMESPACE).unwrap();
        assert_matches!(partial.add(other), Err(PartialError::Record(RecordError::Signature { number: 2, .. })));
        let mut bytes = partial.bytes();
        bytes.extend_from_slice(b"more");
        assert_matches!(PartialRecord::parse(&bytes), Err(PartialError::Record(RecordError::Trailing)));
    }
}
