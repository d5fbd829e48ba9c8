//! The one place that names bincode: what nodes store and exchange.
//!
//! Integers have a fixed width and are little endian, so a value has one
//! encoding. Every message type brings its limit, because a nine-byte input
//! may claim a vector of 2^40 bytes. Input must be consumed exactly.

use bincode::{
    config::{Configuration, Fixint, Limit, LittleEndian},
    error::DecodeError,
};
use serde::{Serialize, de::DeserializeOwned};
use thiserror::Error;

/// Why bytes are not the encoding of a value.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum CodecError {
    /// More bytes than the message type allows.
    #[error("{found} bytes exceed the limit of {limit} bytes")]
    TooLong {
        /// Bytes received.
        found: usize,
        /// Bytes allowed.
        limit: usize,
    },
    /// The bytes end early, claim too much, or name an unknown variant.
    #[error("the bytes are not a valid encoding")]
    Malformed,
    /// Bytes are left after the value.
    #[error("{0} bytes follow the value")]
    Trailing(usize),
    /// The value has another, canonical encoding.
    #[error("the encoding is not the canonical one")]
    NotCanonical,
}

/// What most values fit into.
const USUAL_BYTES: usize = 512;

type Settings<const LIMIT: usize> = Configuration<LittleEndian, Fixint, Limit<LIMIT>>;

const fn config<const LIMIT: usize>() -> Settings<LIMIT> {
    bincode::config::standard().with_little_endian().with_fixed_int_encoding().with_limit::<LIMIT>()
}

/// Encodes `value`, or fails if the encoding exceeds `LIMIT` bytes.
pub fn encode<const LIMIT: usize, T: Serialize>(value: &T) -> Result<Vec<u8>, CodecError> {
    let mut bytes = Vec::with_capacity(LIMIT.min(USUAL_BYTES));
    append::<LIMIT, T>(value, &mut bytes).map(|()| bytes)
}

/// The same behind what `bytes` hold already.
pub fn append<const LIMIT: usize, T: Serialize>(value: &T, bytes: &mut Vec<u8>) -> Result<(), CodecError> {
    let found =
        bincode::serde::encode_into_std_write(value, bytes, config::<LIMIT>()).map_err(|_| CodecError::Malformed)?;
    if LIMIT < found { Err(CodecError::TooLong { found, limit: LIMIT }) } else { Ok(()) }
}

/// Whether `decode` takes the encoding of `value`.
pub fn reads_back<const LIMIT: usize, T: Serialize + DeserializeOwned + PartialEq>(value: &T) -> bool {
    let Ok(bytes) = encode::<LIMIT, T>(value) else { return false };
    // The same value need not be encoded again to know that it gives the same bytes.
    let read = bincode::serde::decode_from_slice::<T, _>(&bytes, config::<LIMIT>());
    read.is_ok_and(|(read, length)| length == bytes.len() && read == *value) || decode::<LIMIT, T>(&bytes).is_ok()
}

/// Decodes a value from exactly `bytes`, of which there may be `LIMIT` at most.
///
/// The value is encoded again and compared, so that what is hashed or signed
/// has one spelling only.
pub fn decode<const LIMIT: usize, T: Serialize + DeserializeOwned>(bytes: &[u8]) -> Result<T, CodecError> {
    let value = read_whole::<LIMIT, T>(bytes, bincode::serde::decode_from_slice)?;
    let mut again = Vec::with_capacity(bytes.len());
    append::<LIMIT, T>(&value, &mut again)?;
    if again != bytes {
        return Err(CodecError::NotCanonical);
    }
    Ok(value)
}

/// Finds the strings in a list of byte strings, where they are. Such a list has one encoding.
pub fn split<const LIMIT: usize>(bytes: &[u8]) -> Result<Vec<&[u8]>, CodecError> {
    read_whole::<LIMIT, _>(bytes, bincode::serde::borrow_decode_from_slice)
}

/// The same for a list of pairs.
pub fn split_pairs<const LIMIT: usize>(bytes: &[u8]) -> Result<Vec<[&[u8]; 2]>, CodecError> {
    read_whole::<LIMIT, _>(bytes, bincode::serde::borrow_decode_from_slice)
}

/// What `read` makes of `bytes`, if there are not too many and it takes them all.
fn read_whole<'a, const LIMIT: usize, T>(
    bytes: &'a [u8],
    read: impl FnOnce(&'a [u8], Settings<LIMIT>) -> Result<(T, usize), DecodeError>,
) -> Result<T, CodecError> {
    if bytes.len() > LIMIT {
        return Err(CodecError::TooLong { found: bytes.len(), limit: LIMIT });
    }
    let (value, read) = read(bytes, config()).map_err(|_| CodecError::Malformed)?;
    if read == bytes.len() { Ok(value) } else { Err(CodecError::Trailing(bytes.len().saturating_sub(read))) }
}

/// Lists of byte strings, for `#[serde(with = "codec::byte_strings")]`.
///
/// The encoding is that of a list of lists of numbers; but a string is written and
/// read at once, and not byte by byte.
pub mod byte_strings {
    use std::fmt;

    use serde::{
        Deserialize, Deserializer, Serialize, Serializer,
        de::{Error, Visitor},
        ser::SerializeSeq as _,
    };

    struct Written<'a>(&'a [u8]);

    /// One byte string, for where it stands in no such list.
    #[derive(Debug)]
    pub struct ByteString(pub Vec<u8>);

    struct Bytes;

    /// Writes the list.
    pub fn serialize<S: Serializer>(list: &[Vec<u8>], serializer: S) -> Result<S::Ok, S::Error> {
        let mut sequence = serializer.serialize_seq(Some(list.len()))?;
        for bytes in list {
            sequence.serialize_element(&Written(bytes))?;
        }
        sequence.end()
    }

    /// Reads the list.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Vec<u8>>, D::Error> {
        let list = Vec::<ByteString>::deserialize(deserializer)?;
        Ok(list.into_iter().map(|ByteString(bytes)| bytes).collect())
    }

    impl Serialize for Written<'_> {
        fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            serializer.serialize_bytes(self.0)
        }
    }

    impl Serialize for ByteString {
        fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            serializer.serialize_bytes(&self.0)
        }
    }

    impl<'de> Deserialize<'de> for ByteString {
        fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
            deserializer.deserialize_byte_buf(Bytes).map(Self)
        }
    }

    impl Visitor<'_> for Bytes {
        type Value = Vec<u8>;

        fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
            formatter.write_str("bytes")
        }

        fn visit_bytes<E: Error>(self, bytes: &[u8]) -> Result<Vec<u8>, E> {
            Ok(bytes.to_vec())
        }

        fn visit_byte_buf<E: Error>(self, bytes: Vec<u8>) -> Result<Vec<u8>, E> {
            Ok(bytes)
        }
    }
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Strings(#[serde(with = "byte_strings")] Vec<Vec<u8>>);

    #[test]
    fn byte_strings_are_lists_of_numbers() {
        let list = vec![vec![1, 2, 0xff], vec![], vec![7; 300]];
        let bytes = encode::<1024, Vec<Vec<u8>>>(&list).unwrap();
        assert_eq!(encode::<1024, Strings>(&Strings(list.clone())).unwrap(), bytes);
        assert_eq!(decode::<1024, Strings>(&bytes), Ok(Strings(list)));
        let mut bomb = 1_u64.to_le_bytes().to_vec();
        bomb.extend((1_u64 << 40).to_le_bytes());
        assert_eq!(decode::<1024, Strings>(&bomb), Err(CodecError::Malformed));
    }

    #[test]
    fn strings_are_found_where_they_would_be_decoded() {
        let bytes = encode::<64, Strings>(&Strings(vec![vec![1, 2, 0xff], vec![], vec![7; 20]])).unwrap();
        let changed = |(at, byte): (usize, u8)| [&bytes[..at], &[byte], &bytes[at..][1..]].concat();
        let places = (0..bytes.len()).flat_map(|at| [0, 1, 2, 4, 0xff].map(|byte| (at, byte)));
        let cut = (0..=bytes.len()).map(|length| bytes[..length].to_vec());
        for bytes in places.map(changed).chain(cut).chain([bytes.repeat(2)]) {
            let found = split::<64>(&bytes).map(|list| Strings(list.into_iter().map(<[u8]>::to_vec).collect()));
            assert_eq!(found, decode::<64, Strings>(&bytes), "{bytes:?}");
        }
        let pairs = encode::<64, Vec<(Vec<u8>, Vec<u8>)>>(&vec![(vec![1, 2], vec![3])]).unwrap();
        assert_eq!(split_pairs::<64>(&pairs), Ok(vec![[&[1, 2][..], &[3]]]));
    }

    #[test]
    fn a_length_bomb_is_refused() {
        let mut bomb = vec![0; 8];
        bomb.splice(0..8, (1_u64 << 40).to_le_bytes());
        bomb.push(0);
        assert_eq!(decode::<1024, Vec<u8>>(&bomb), Err(CodecError::Malformed));
    }

    #[test]
    fn input_is_consumed_exactly() {
        let bytes = encode::<64, (u64, u16)>(&(7, 9)).unwrap();
        assert_eq!(bytes.len(), 10);
        assert_eq!(decode::<64, (u64, u16)>(&bytes), Ok((7, 9)));
        assert_eq!(decode::<64, (u64, u16)>(&bytes[..9]), Err(CodecError::Malformed));
        let longer = [bytes.as_slice(), &[0]].concat();
        assert_eq!(decode::<64, (u64, u16)>(&longer), Err(CodecError::Trailing(1)));
        assert_eq!(decode::<8, (u64, u16)>(&bytes), Err(CodecError::TooLong { found: 10, limit: 8 }));
    }

    #[test]
    fn a_second_spelling_is_refused() {
        use std::collections::BTreeMap;
        let sorted = encode::<64, Vec<(u8, u8)>>(&vec![(1, 1), (2, 2)]).unwrap();
        let swapped = encode::<64, Vec<(u8, u8)>>(&vec![(2, 2), (1, 1)]).unwrap();
        assert!(decode::<64, BTreeMap<u8, u8>>(&sorted).is_ok());
        assert_eq!(decode::<64, BTreeMap<u8, u8>>(&swapped), Err(CodecError::NotCanonical));
    }
}
