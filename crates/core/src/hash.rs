//! SHA-256 digests, always with the domain that they belong to.

#[cfg(feature = "lanes")]
mod lanes;
mod sha256;

use std::{
    cmp::Ordering,
    fmt,
    hash::{Hash, Hasher},
};

use serde::{Deserialize, Serialize};

pub use self::sha256::Sha256;

const PREFIX: &str = "sha256:";

/// A SHA-256 digest, written `sha256:` and 64 lower-case hexadecimal digits.
#[derive(Clone, Copy, Default, Eq, PartialEq, Serialize, Deserialize)]
pub struct Digest([u8; 32]);

impl Digest {
    /// Thirty-two zero bytes: what stands before the first link of a chain.
    pub const ZERO: Self = Self([0; 32]);

    /// Takes over the bytes of a digest that was computed elsewhere.
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// The digest of `bytes` with no prefix, as `sha256sum` computes it.
    pub fn of(bytes: &[u8]) -> Self {
        Self::of_parts(&[bytes])
    }

    /// The digest of the concatenated `parts`.
    pub fn of_parts(parts: &[&[u8]]) -> Self {
        let mut hasher = Sha256::default();
        for part in parts {
            hasher.update(part);
        }
        Self(hasher.finish())
    }

    /// The digest of each message behind `prefix`. Many are hashed side by side, where that is faster.
    pub(crate) fn of_each<'a>(prefix: &[u8], messages: impl IntoIterator<Item = &'a [u8]>) -> Vec<Self> {
        let messages = Vec::from_iter(messages);
        #[cfg(feature = "lanes")]
        if let Some(digests) = lanes::digests(prefix, &messages) {
            return digests.into_iter().map(Self).collect();
        }
        messages.into_iter().map(|message| Self::of_parts(&[prefix, message])).collect()
    }

    /// The SHA-256 of the first `length` of `bytes` and that of all of them, in one pass.
    pub(crate) fn of_beginning_and_whole(bytes: &[u8], length: usize) -> (Self, Self) {
        let (beginning, rest) = bytes.split_at_checked(length).unwrap_or((bytes, &[]));
        let mut hasher = Sha256::default();
        hasher.update(beginning);
        let of_beginning = Self(hasher.clone().finish());
        hasher.update(rest);
        (of_beginning, Self(hasher.finish()))
    }

    /// The 32 bytes.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// The 64 lower-case hexadecimal digits without the prefix.
    pub fn to_hex(&self) -> String {
        self.with_hex(str::to_owned)
    }

    /// What `take` makes of them.
    pub(crate) fn with_hex<T>(&self, take: impl FnOnce(&str) -> T) -> T {
        self.spelled(|text| take(text.get(PREFIX.len()..).unwrap_or_default()))
    }

    /// What `take` makes of the prefix and the digits.
    fn spelled<T>(&self, take: impl FnOnce(&str) -> T) -> T {
        let mut text = [0; PREFIX.len() + 64];
        let (prefix, digits) = text.split_at_mut(PREFIX.len());
        prefix.copy_from_slice(PREFIX.as_bytes());
        // Without a table or a branch, so that many are made at once.
        let digit = |value: u8| value.wrapping_add(if value < 10 { b'0' } else { b'a' - 10 });
        for (pair, byte) in digits.as_chunks_mut().0.iter_mut().zip(self.0) {
            *pair = [digit(byte >> 4), digit(byte & 0xf)];
        }
        take(str::from_utf8(&text).unwrap_or_default())
    }

    /// Reads 64 lower-case hexadecimal digits.
    pub fn from_hex(text: &str) -> Option<Self> {
        let digits: &[u8; 64] = text.as_bytes().try_into().ok()?;
        // Without a branch for each digit: they are random, so the processor would guess every third one wrong.
        let is_hex =
            digits.iter().fold(true, |all, digit| all & (digit.is_ascii_digit() | matches!(digit, b'a'..=b'f')));
        let value = |digit: u8| (digit & 0xf).wrapping_add((digit >> 6).wrapping_mul(9));
        let mut bytes = [0; 32];
        for (byte, [high, low]) in bytes.iter_mut().zip(digits.as_chunks().0) {
            *byte = value(*high) << 4 | value(*low);
        }
        is_hex.then_some(Self(bytes))
    }

    /// Reads `sha256:` followed by 64 lower-case hexadecimal digits.
    pub fn parse(text: &str) -> Option<Self> {
        Self::from_hex(text.strip_prefix(PREFIX)?)
    }
}

/// The order of the bytes. Their first eight nearly always decide, without a call.
impl Ord for Digest {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        let first = |digest: &Self| digest.0.first_chunk().copied().map(u64::from_be_bytes);
        first(self).cmp(&first(other)).then_with(|| self.0.cmp(&other.0))
    }
}

/// Sixteen bytes tell digests apart in a table, whoever has chosen what they are of.
impl Hash for Digest {
    #[inline]
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write(self.0.split_at(16).0);
    }
}

impl PartialOrd for Digest {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.spelled(|text| f.write_str(text))
    }
}

impl fmt::Debug for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_messages_have_the_digests_that_each_has_alone() {
        let bytes = Vec::from_iter((0..2_200_u16).flat_map(|number| Digest::of(&number.to_be_bytes()).0));
        // Lengths that are equal, that differ a little, and that differ by many blocks.
        for (least, spread) in [(0, 1), (55, 1), (64, 1), (1_000, 1), (0, 200), (900, 70), (0, 66_000)] {
            let message = |number: usize| &bytes[number..][..least + number * number * 131 % spread];
            for prefix in [[].as_slice(), &[0]] {
                let alone = Vec::from_iter((0..70).map(|number| Digest::of_parts(&[prefix, message(number)])));
                for count in 0..=alone.len() {
                    let together = Digest::of_each(prefix, (0..count).map(message));
                    assert_eq!(together, alone[..count], "{count} from {least} bytes on");
                }
            }
        }
    }

    #[test]
    fn text_is_the_inverse_of_parsing() {
        let digest = Digest::of(b"abc");
        assert_eq!(digest.to_string(), "sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
        assert_eq!(Digest::parse(&digest.to_string()), Some(digest));
        assert_eq!(Digest::of_parts(&[b"a", b"bc"]), digest);
    }

    #[test]
    fn only_one_spelling_is_read() {
        let upper = Digest::of(b"abc").to_hex().to_uppercase();
        assert_eq!(Digest::from_hex(&upper), None);
        assert_eq!(Digest::from_hex("ba78"), None);
        assert_eq!(Digest::parse(&Digest::ZERO.to_hex()), None);
    }
}
