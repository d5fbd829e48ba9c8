//! Subjects: what records are about, and the chain and slot that each one has.

use std::{
    fmt::{self, Write as _},
    sync::Arc,
};

use arrayvec::ArrayString;

use crate::{hash::Digest, json::INTEGER_END, note};

/// The name of a subject, such as `fg-dlt/meeting/1` or `organization/tsb`.
///
/// One to six parts of letters, digits, `.` and `-`, separated by `/`, in 128
/// bytes at most.
#[derive(Clone, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Subject(Arc<str>);

impl Subject {
    /// The longest name, in bytes.
    pub const BYTES_MAX: usize = 128;

    const PARTS_MAX: usize = 6;

    /// Reads a subject's name.
    pub fn parse(text: &str) -> Option<Self> {
        // Without a branch for each byte: every record makes a dozen subjects.
        let bytes = text.as_bytes();
        let is_allowed = |byte: u8| (byte | 0x20).is_ascii_lowercase() | matches!(byte, b'-'..=b'9');
        let are_allowed = bytes.iter().fold(true, |all, byte| all & is_allowed(*byte));
        let slashes = bytes.iter().fold(0_u8, |count, byte| count.wrapping_add(u8::from(*byte == b'/')));
        let pairs = bytes.iter().zip(bytes.iter().skip(1));
        let has_empty_part = pairs.fold(false, |any, (one, next)| any | ((*one == b'/') & (*next == b'/')))
            || matches!(bytes, [] | [b'/', ..] | [.., b'/']);
        let is_subject =
            text.len() <= Self::BYTES_MAX && are_allowed && !has_empty_part && usize::from(slashes) < Self::PARTS_MAX;
        is_subject.then(|| Self(text.into()))
    }

    /// Reads the name that these texts make, one after the other.
    pub fn concat<'a>(texts: impl IntoIterator<Item = &'a str>) -> Option<Self> {
        let mut name = ArrayString::<{ Self::BYTES_MAX }>::new();
        texts.into_iter().try_for_each(|text| name.try_push_str(text)).ok()?;
        Self::parse(&name)
    }

    /// The name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A subject as the key of a map that is only looked into: it is ordered by a sum of its name first.
///
/// Names begin alike and many end alike, and to compare two of them whole costs a visit to each.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct SubjectKey(u64, Subject);

impl SubjectKey {
    /// The key of `subject`.
    #[inline]
    pub fn of(subject: &Subject) -> Self {
        let name = subject.0.as_bytes();
        let words = name.as_chunks().0.iter().chain(name.last_chunk());
        let sum = words.fold(0_u64, |sum, word| sum.rotate_left(5).wrapping_add(u64::from_be_bytes(*word)));
        Self(sum, subject.clone())
    }

    /// The subject.
    pub fn into_subject(self) -> Subject {
        self.1
    }
}

/// All entries about one subject, hashed in order, so that none can be left out.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Chain {
    /// How many entries there are.
    pub count: u64,
    /// The hash over them; zero bytes for none.
    pub head: Digest,
}

impl Chain {
    const DOMAIN: &'static [u8] = b"plenary/head/v1\n";

    /// A name, a count and a head, each with its line feed.
    const LEAF_BYTES_MAX: usize = Subject::BYTES_MAX + 20 + 64 + 3;

    /// The chain with one more entry, or `None` at the end of the number range.
    pub fn with(self, leaf_hash: &Digest) -> Option<Self> {
        let count = self.count.checked_add(1).filter(|count| *count < INTEGER_END)?;
        let head = Digest::of_parts(&[Self::DOMAIN, self.head.as_bytes(), leaf_hash.as_bytes()]);
        Some(Self { count, head })
    }

    /// The bytes of the subject's leaf in the tree of slots: name, count and
    /// head in hexadecimal digits, a line each.
    pub fn slot_leaf(&self, subject: &Subject) -> Vec<u8> {
        let mut leaf = String::with_capacity(Self::LEAF_BYTES_MAX);
        // A string takes whatever is written to it.
        self.head.with_hex(|head| writeln!(leaf, "{subject}\n{}\n{head}", self.count)).ok();
        leaf.into_bytes()
    }

    /// Reads the one spelling of a slot's leaf.
    pub fn read_slot_leaf(leaf: &[u8]) -> Option<(Subject, Self)> {
        let lines = note::read_lines(str::from_utf8(leaf).ok()?)?;
        let [subject, count, head] = lines.as_slice() else { return None };
        let chain = Self { count: note::read_number(count)?, head: Digest::from_hex(head)? };
        Some((Subject::parse(subject)?, chain))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_made_of_plain_parts() {
        //    text, is a subject
        check("fg-dlt/meeting/1", true);
        check("fg-dlt/deliverable/D1.1", true);
        check("validators", true);
        check("", false);
        check("/a", false);
        check("a//b", false);
        check("a/", false);
        check("a/b c", false);
        check("a/b\n", false);
        check("a/b/c/d/e/f", true);
        check("a/b/c/d/e/f/g", false);
        check(&"a".repeat(128), true);
        check(&"a".repeat(129), false);
        check(&format!("{}a", "a/".repeat(256)), false);
        for sign in '\0'..'\u{200}' {
            check(&format!("a{sign}b"), sign.is_ascii_alphanumeric() || ".-/".contains(sign));
        }
        fn check(text: &str, is_subject: bool) {
            assert_eq!(Subject::parse(text).is_some(), is_subject, "{text}");
            assert_eq!(Subject::concat(text.split_inclusive('/')), Subject::parse(text), "{text}");
        }
    }

    #[test]
    fn order_and_number_of_entries_decide_the_head() {
        let [one, two] = [Digest::of(b"1"), Digest::of(b"2")];
        let chain = |leaves: &[Digest]| leaves.iter().fold(Chain::default(), |chain, leaf| chain.with(leaf).unwrap());
        assert_ne!(chain(&[one, two]).head, chain(&[two, one]).head);
        assert_ne!(chain(&[one]).head, chain(&[one, one]).head);
        let subject = Subject::parse("fg-dlt/meeting/1").unwrap();
        assert_eq!(
            String::from_utf8(chain(&[one]).slot_leaf(&subject)).unwrap(),
            "fg-dlt/meeting/1\n1\n7a99c66ea1db8b58c5fd244c821d6f197b71dfb438b24e9afdc2b17dd8e17a70\n"
        );
        let leaf = chain(&[one]).slot_leaf(&subject);
        assert_eq!(Chain::read_slot_leaf(&leaf), Some((subject, chain(&[one]))));
        assert_eq!(Chain::read_slot_leaf(&leaf.to_ascii_uppercase()), None);
    }
}
