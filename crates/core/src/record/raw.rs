//! Record files as nodes hold them until their block: read in one pass, with the body left as its text.
//!
//! What is made of a body would have left the processor's caches when the block comes. It is cheaper to make it then.

use std::ops::Range;

use super::{
    FILE_BYTES_MAX, NAMESPACE, Name, Record, RecordError, SIGNERS_MAX, Signer, VerifiedRecord, ids_of,
    is_valid_between, line_of,
};
use crate::{
    hash::Digest,
    json::{self, Object, scanner::Scanner},
    signature::Signature,
    time::Moment,
};

/// What stands between a line's first moment and its body.
const BEFORE_BODY: &str = r#","body":"#;

/// What the line of a record says beside its body; `Record` explains the fields.
#[derive(Clone, Debug, Eq, PartialEq)]
#[allow(missing_docs, reason = "they are those of `Record`")]
pub struct Heading {
    pub at: Moment,
    pub expires: Moment,
    pub group: Option<Name>,
    pub ledger: Digest,
    pub signed: Moment,
    pub signers: Vec<Signer>,
    pub record_type: String,
}

impl Heading {
    /// That of `record`.
    pub fn of(record: &Record) -> Self {
        let Record { at, expires, ledger, signed, .. } = *record;
        let (group, signers) = (record.group.clone(), record.signers.clone());
        Self { at, expires, group, ledger, signed, signers, record_type: record.record_type.clone() }
    }

    /// That of a record's line, for who needs neither its id nor its signatures.
    pub fn of_line(line: &[u8]) -> Result<Self, RecordError> {
        let scanned = str::from_utf8(line).ok().and_then(Self::scan);
        Ok(scanned.map_or_else(|| Self::read(line), Ok)?.0)
    }

    /// Reads a usual line, and finds its body. Only what `Record::from_line` would read is read here.
    fn scan(line: &str) -> Option<(Self, Range<usize>)> {
        let mut scanner = Scanner::new(line);
        let place = |scanner: &Scanner<'_>| line.len().saturating_sub(scanner.rest().len());
        let at = Moment::parse(scanner.plain_after(r#"{"at":""#)?)?;
        scanner.pass(BEFORE_BODY)?;
        let begins = place(&scanner);
        scanner.object(json::DEPTH_MAX - 1)?;
        let body = begins..place(&scanner);
        let expires = Moment::parse(scanner.plain_after(r#","expires":""#)?)?;
        let group = match scanner.pass(r#","group":"#) {
            Some(()) => Some(Name::parse(scanner.plain_after("\"")?)?),
            None => None,
        };
        let ledger = Digest::parse(scanner.plain_after(r#","kind":"record","ledger":""#)?)?;
        let signed = Moment::parse(scanner.plain_after(r#","signed":""#)?)?;
        let mut signers = Vec::with_capacity(1);
        scanner.list((r#","signers":["#, "]"), |scanner| {
            let role = Name::parse(scanner.plain_after(r#"{"as":""#)?)?;
            let signer = Signer { role, who: Name::parse(scanner.plain_after(r#","who":""#)?)? };
            (signers.len() < SIGNERS_MAX && !signers.contains(&signer)).then(|| signers.push(signer))?;
            scanner.pass("}")
        })?;
        let record_type = scanner.plain_after(r#","type":""#)?.to_owned();
        let is_sound = scanner.rest() == ",\"v\":1}\n" && !signers.is_empty() && is_valid_between(signed, expires);
        is_sound.then_some((Self { at, expires, group, ledger, signed, signers, record_type }, body))
    }

    /// Reads any line, or says what is wrong with it.
    fn read(line: &[u8]) -> Result<(Self, Range<usize>), RecordError> {
        let record = Record::from_line(line)?;
        let begins = format!(r#"{{"at":"{}"{BEFORE_BODY}"#, record.at).len();
        let length = json::write_line(&record.body)?.len().saturating_sub(1);
        Ok((Self::of(&record), begins..begins.saturating_add(length)))
    }
}

/// Bytes that are said to be a record file: hashed together with others, and not read yet.
#[derive(Debug)]
pub struct UnreadRecord<B> {
    bytes: B,
    id: Digest,
    digest: Digest,
}

impl<B: AsRef<[u8]>> UnreadRecord<B> {
    /// One for each of `files`, in their order.
    pub fn all(files: Vec<B>) -> impl Iterator<Item = Self> {
        let digests = ids_of(&files).into_iter().zip(Digest::of_each(&[], files.iter().map(B::as_ref)));
        files.into_iter().zip(digests).map(|(bytes, (id, digest))| Self { bytes, id, digest })
    }

    /// The id of the record, if it is one.
    pub const fn id(&self) -> Digest {
        self.id
    }

    /// The SHA-256 of the whole file.
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// Reads the file, as `RawRecord::parse` does.
    pub fn parse(&self) -> Result<RawRecord, RecordError> {
        RawRecord::read(self.bytes.as_ref(), |_| (self.id, self.digest))
    }
}

/// A record file whose form has been read; its signatures may still be wrong.
#[derive(Clone, Debug, PartialEq)]
pub struct RawRecord {
    id: Digest,
    digest: Digest,
    heading: Heading,
    text: Box<str>,
    line_bytes: usize,
    body: Range<usize>,
    signatures: Vec<Signature>,
}

impl RawRecord {
    /// Reads a file, which must be exactly a line and its signatures.
    pub fn parse(bytes: &[u8]) -> Result<Self, RecordError> {
        Self::read(bytes, |line| Digest::of_beginning_and_whole(bytes, line.len()))
    }

    /// The same; `digests` is shown the line of a sound file, and gives the SHA-256 of both.
    fn read(bytes: &[u8], digests: impl FnOnce(&[u8]) -> (Digest, Digest)) -> Result<Self, RecordError> {
        if bytes.len() > FILE_BYTES_MAX {
            return Err(RecordError::TooLong(bytes.len()));
        }
        let (line, text) = (line_of(bytes), str::from_utf8(bytes).ok());
        let scanned = text.and_then(|text| Heading::scan(text.get(..line.len())?));
        let (heading, body) = scanned.map_or_else(|| Heading::read(line), Ok)?;
        let text = text.ok_or(RecordError::Trailing)?;
        let signatures = signatures(text.get(line.len()..).unwrap_or_default(), heading.signers.len())?;
        let (id, digest) = digests(line);
        Ok(Self { id, digest, heading, text: text.into(), line_bytes: line.len(), body, signatures })
    }

    /// Checks every signature against the key that it names.
    ///
    /// Whether that key is the signer's at the time is for the ledger's state to say.
    pub fn verify(self) -> Result<VerifiedRecord, RecordError> {
        for (number, signature) in (1..).zip(&self.signatures) {
            signature.verify(self.line(), NAMESPACE).map_err(|error| RecordError::Signature { number, error })?;
        }
        Ok(VerifiedRecord::new(self))
    }

    /// The record's id: SHA-256 of its line.
    pub const fn id(&self) -> Digest {
        self.id
    }

    /// The SHA-256 of the whole file, by which a block's header names it.
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// What the line says beside the body.
    pub const fn heading(&self) -> &Heading {
        &self.heading
    }

    /// The body, read anew.
    pub fn body(&self) -> Object {
        // `parse` has found a canonical object there.
        serde_json::from_str(self.body_text()).unwrap_or_default()
    }

    /// The body as it stands in the line: a canonical object.
    pub fn body_text(&self) -> &str {
        self.text.get(self.body.clone()).unwrap_or_default()
    }

    /// The signed line, with its line feed.
    pub fn line(&self) -> &[u8] {
        self.bytes().get(..self.line_bytes).unwrap_or_default()
    }

    /// The whole file.
    pub fn bytes(&self) -> &[u8] {
        self.text.as_bytes()
    }

    /// The signatures, in the order of the signers.
    pub fn signatures(&self) -> &[Signature] {
        &self.signatures
    }

    /// All that the line says.
    pub(super) fn to_record(&self) -> Record {
        let Heading { at, expires, group, ledger, signed, signers, record_type } = self.heading.clone();
        Record { at, body: self.body(), expires, group, ledger, signed, signers, record_type }
    }
}

/// Reads what stands under a line with `expected` signers.
fn signatures(mut rest: &str, expected: usize) -> Result<Vec<Signature>, RecordError> {
    let mut signatures = Vec::with_capacity(expected);
    while !rest.is_empty() {
        let number = signatures.len().saturating_add(1);
        if number > SIGNERS_MAX {
            return Err(RecordError::SignatureCount { found: number, expected });
        }
        let (first, after) = Signature::split(rest).ok_or(RecordError::Trailing)?;
        signatures.push(Signature::parse(first, NAMESPACE).map_err(|error| RecordError::Signature { number, error })?);
        rest = after;
    }
    if signatures.len() != expected {
        return Err(RecordError::SignatureCount { found: signatures.len(), expected });
    }
    Ok(signatures)
}

#[cfg(test)]
mod tests {
    use super::*;

    const BODY: &str = r#"{"a":[0,9007199254740991,true,false,{},[]],"ab":"é\n\"\\ x","b":{"c":"text","d":10}}"#;

    fn line(body: &str, signers: usize) -> String {
        let signers: Vec<String> = (0..signers).map(|at| format!(r#"{{"as":"chair","who":"a{at}"}}"#)).collect();
        let (signers, ledger) = (signers.join(","), Digest::of(b"ledger"));
        format!(
            r#"{{"at":"2017-06-07T00:00:00Z","body":{body},"expires":"2017-07-07T09:30:00Z","group":"g","kind":"record","ledger":"{ledger}","signed":"2017-06-07T09:30:00.001Z","signers":[{signers}],"type":"a.b","v":1}}"#
        ) + "\n"
    }

    /// Whether the short way reads `line`; it must then find what the long one does.
    fn is_scanned(line: &str) -> bool {
        let (scanned, long) = (Heading::scan(line), Heading::read(line.as_bytes()));
        assert_eq!(Heading::of_line(line.as_bytes()).as_ref(), long.as_ref().map(|(heading, _)| heading), "{line}");
        scanned.inspect(|short| assert_eq!(Ok(short), long.as_ref(), "{line}")).is_some()
    }

    #[test]
    fn the_short_way_reads_nothing_otherwise_than_the_long_one() {
        let sound = line(BODY, 2);
        assert!(is_scanned(&sound) && is_scanned(&sound.replace(r#","group":"g""#, "")));
        let pieces = ["", "\u{301}", "\u{378}", "\u{85}", "\\u0041", "\\/", "null", ".0", "e1", "[]", ",1", ",\"b\":1"];
        let pieces: Vec<String> = ('\0'..='\x7f').map(String::from).chain(pieces.map(String::from)).collect();
        for (at, character) in sound.char_indices() {
            let (before, after) = sound.split_at(at);
            for piece in &pieces {
                is_scanned(&[before, piece, after].concat());
                is_scanned(&[before, piece, &after[character.len_utf8()..]].concat());
            }
        }
    }

    #[test]
    fn the_short_way_has_the_same_bounds() {
        let nested = |depth: usize| format!(r#"{{"a":{}{}}}"#, "[".repeat(depth), "]".repeat(depth));
        assert!(is_scanned(&line(&nested(json::DEPTH_MAX - 2), SIGNERS_MAX)));
        assert!(!is_scanned(&line(&nested(json::DEPTH_MAX - 1), 1)));
        assert!(!is_scanned(&line(BODY, SIGNERS_MAX + 1)) && !is_scanned(&line(BODY, 0)));
    }

    #[test]
    fn files_that_are_hashed_together_are_read_as_each_is_alone() {
        let key = ed25519_dalek::SigningKey::from_bytes(&[1; 32]);
        let file = |number: usize| {
            let line = line(&format!(r#"{{"a":"{}"}}"#, "x".repeat(number * 9)), 1);
            Record::from_line(line.as_bytes()).unwrap().sign([&key]).unwrap().bytes().to_vec()
        };
        let unsound = [Vec::new(), b"no record\n".to_vec(), vec![b'{'; FILE_BYTES_MAX + 1]];
        let files = Vec::from_iter(unsound.into_iter().chain((1..20).map(file)));
        let together = UnreadRecord::all(files.clone()).map(|file| (file.id(), file.parse()));
        let alone = files.iter().map(|file| (Digest::of(line_of(file)), RawRecord::parse(file)));
        assert_eq!(Vec::from_iter(together), Vec::from_iter(alone));
    }

    #[test]
    fn an_unusual_key_takes_the_long_way() {
        let line = line(r#"{"a/b":1}"#, 1);
        assert!(!is_scanned(&line));
        assert_eq!(&line[Heading::read(line.as_bytes()).unwrap().1], r#"{"a/b":1}"#);
        // The library reads this one as the JSON in its text.
        assert!(!is_scanned(&line.replace(r#""a/b":1"#, r#""$serde_json::private::RawValue":"{}""#)));
    }
}
