//! Values as they are stored: the bytes and their checksum.
//!
//! The checksum has eight bytes and covers the column, the key and the value, so
//! that a flipped bit and a value under another key are both seen; with the four
//! of a CRC-32C one damage in 2^32 would pass. It is XXH3. The beginning of a SHA-256
//! is written in `Meta`, which every version must be able to read, and is taken in
//! all columns that are read of an earlier layout.
//! Neither is a defence against a person who can write to the disk: the trees are.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, PoisonError},
};

use plenary_core::{BlockId, Chain, Digest, Header, Height, Moment, Subject, TreeHead, codec};
use plenary_procedure::{
    execute::{Head, Slot},
    state::SubjectState,
};
use twox_hash::XxHash3_64;

use crate::{
    error::{Error, Fault},
    page::{Fate, Mention},
    schema::{Column, Key},
};

const DOMAIN: &[u8] = b"plenary/store/v1";

const CHECKSUM_BYTES: usize = 8;

/// Makes `bytes` what is stored under `key`: the value and its checksum.
pub(crate) fn with_checksum(key: &Key, value: &[u8], bytes: &mut Vec<u8>) {
    bytes.clear();
    bytes.extend_from_slice(value);
    bytes.extend(if key.column() == Column::Meta { sha256(key, value) } else { xxh3(key, value) });
}

/// The value that was stored under `key`, if it still is what it was.
pub(crate) fn checked<'a>(key: &Key, stored: &'a [u8]) -> Result<&'a [u8], Error> {
    match stored.split_last_chunk::<CHECKSUM_BYTES>() {
        Some((value, found)) if *found == xxh3(key, value) => Ok(value),
        Some((value, found)) if Column::LASTING.contains(&key.column()) && *found == sha256(key, value) => Ok(value),
        Some(_) | None => Err(Error::corrupt(key, Fault::Checksum)),
    }
}

fn xxh3(key: &Key, value: &[u8]) -> [u8; CHECKSUM_BYTES] {
    // The sum of each part is the seed of the next.
    let parts = [key.column().name().as_bytes(), key.bytes(), value];
    parts.into_iter().fold(0, XxHash3_64::oneshot_with_seed).to_be_bytes()
}

fn sha256(key: &Key, value: &[u8]) -> [u8; CHECKSUM_BYTES] {
    // Names end with a zero byte and keys come with their length, so that no
    // two places have the same input.
    let name = key.column().name().as_bytes();
    let length = u64::try_from(key.bytes().len()).unwrap_or(u64::MAX).to_be_bytes();
    let digest = Digest::of_parts(&[DOMAIN, name, &[0], &length, key.bytes(), value]);
    let (first, _) = digest.as_bytes().split_first_chunk().unwrap_or((&[0; CHECKSUM_BYTES], &[]));
    *first
}

pub(crate) fn read_number(value: &[u8]) -> Option<u64> {
    value.try_into().ok().map(u64::from_be_bytes)
}

pub(crate) fn read_subject(value: &[u8]) -> Option<Subject> {
    str::from_utf8(value).ok().and_then(Subject::parse)
}

pub(crate) fn write_mention(mention: &Mention) -> Vec<u8> {
    let flag = [u8::from(mention.may_name_people)];
    match mention.fate {
        Fate::Named { bytes } => [flag.as_slice(), &bytes.to_be_bytes()].concat(),
        Fate::Erased => flag.to_vec(),
    }
}

pub(crate) fn read_mention((digest, index): (Digest, u64), value: &[u8]) -> Option<Mention> {
    let (flag, size) = value.split_first()?;
    let fate = if size.is_empty() { Fate::Erased } else { Fate::Named { bytes: read_number(size)? } };
    Some(Mention { digest, may_name_people: *flag != 0, index, fate })
}

/// What is kept of a subject. Every record that changes the one part changes the other, so they share a key.
#[derive(Clone)]
pub(crate) struct StoredSubject {
    pub(crate) slot: Slot,
    pub(crate) state: Arc<SubjectState>,
}

impl StoredSubject {
    pub(crate) fn write(slot: &Slot, state: &SubjectState) -> Option<Vec<u8>> {
        let (index, count) = (slot.index.to_be_bytes(), slot.chain.count.to_be_bytes());
        Some([index.as_slice(), &count, slot.chain.head.as_bytes(), &state.encode().ok()?].concat())
    }

    pub(crate) fn read(value: &[u8]) -> Option<Self> {
        let (slot, state) = Self::split(value)?;
        Some(Self { slot, state: Arc::new(SubjectState::decode(state).ok()?) })
    }

    /// The slot, and the state as it is encoded.
    pub(crate) fn split(value: &[u8]) -> Option<(Slot, &[u8])> {
        let (index, rest) = value.split_first_chunk()?;
        let (count, rest) = rest.split_first_chunk()?;
        let (head, state) = rest.split_first_chunk()?;
        let chain = Chain { count: u64::from_be_bytes(*count), head: Digest::from_bytes(*head) };
        Some((Slot { index: u64::from_be_bytes(*index), chain }, state))
    }
}

/// The tiles that a reader has read last: a path takes up to four nodes from each, and paths meet near the root.
#[derive(Default)]
pub(crate) struct RecentTiles(Mutex<VecDeque<(Key, Vec<Digest>)>>);

impl RecentTiles {
    const MAX: usize = 16;

    /// What `take` finds in the tile under `key`, which `read` gets unless it is here.
    pub(crate) fn with<T>(
        &self,
        key: Key,
        read: impl FnOnce(&Key) -> Result<Vec<Digest>, Error>,
        take: impl FnOnce(&[Digest]) -> T,
    ) -> Result<T, Error> {
        let mut tiles = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let known = tiles.iter().position(|(other, _)| *other == key).and_then(|at| tiles.remove(at));
        let tile = known.map_or_else(|| read(&key), |(_, tile)| Ok(tile))?;
        let taken = take(&tile);
        tiles.truncate(Self::MAX - 1);
        tiles.push_front((key, tile));
        Ok(taken)
    }
}

/// A header and the index of its block's first entry.
pub(crate) struct StoredHeader {
    pub(crate) first: u64,
    pub(crate) header: Header,
}

const HEADER_BYTES_MAX: usize = 1_024;

impl StoredHeader {
    pub(crate) fn write(&self) -> Option<Vec<u8>> {
        let header = codec::encode::<HEADER_BYTES_MAX, Header>(&self.header).ok()?;
        Some([self.first.to_be_bytes().as_slice(), &header].concat())
    }

    pub(crate) fn read(value: &[u8]) -> Option<Self> {
        let (first, header) = value.split_first_chunk::<8>()?;
        let header = codec::decode::<HEADER_BYTES_MAX, Header>(header).ok()?;
        (header.version == Header::VERSION).then_some(Self { first: u64::from_be_bytes(*first), header })
    }
}

type HeadFields = (Height, Moment, BlockId, u64, Digest, TreeHead, TreeHead, Digest);

const HEAD_BYTES_MAX: usize = 512;

pub(crate) fn write_head(head: &Head) -> Option<Vec<u8>> {
    let Head { height, time, block, epoch, policy, log, slots, seal } = *head;
    codec::encode::<HEAD_BYTES_MAX, HeadFields>(&(height, time, block, epoch, policy, log, slots, seal)).ok()
}

pub(crate) fn read_head(value: &[u8]) -> Option<Head> {
    let fields: HeadFields = codec::decode::<HEAD_BYTES_MAX, HeadFields>(value).ok()?;
    let (height, time, block, epoch, policy, log, slots, seal) = fields;
    Some(Head { height, time, block, epoch, policy, log, slots, seal })
}

#[cfg(test)]
mod tests {
    use plenary_procedure::state::ContributionRegister;

    use super::*;

    fn with_checksum(key: &Key, value: &[u8]) -> Vec<u8> {
        let mut stored = b"of the value before".to_vec();
        super::with_checksum(key, value, &mut stored);
        stored
    }

    #[test]
    fn a_flipped_bit_is_seen() {
        // XXH3 takes another way for each of these lengths.
        for value in [0, 3, 8, 16, 128, 240, 1_100].map(|length| vec![b'v'; length]) {
            for column in [Column::Meta, Column::Entries, Column::Blocks] {
                let key = Key::found(column, &7_u64.to_be_bytes());
                let stored = with_checksum(&key, &value);
                assert_eq!(checked(&key, &stored), Ok(value.as_slice()));
                let fault = Err(Error::corrupt(&key, Fault::Checksum));
                for bit in 0..stored.len() * 8 {
                    let mut altered = stored.clone();
                    altered[bit / 8] ^= 1 << (bit % 8);
                    assert_eq!(checked(&key, &altered), fault, "bit {bit}");
                }
                assert_eq!(checked(&key, &stored[..7]), fault);
                assert_eq!(checked(&key, &[]), fault);
            }
        }
    }

    #[test]
    fn a_value_belongs_to_its_key_and_column() {
        let keys = Column::ALL.map(|column| [b"7", b"8"].map(|key| Key::found(column, key)));
        for key in keys.as_flattened() {
            let stored = with_checksum(key, b"value");
            assert_eq!(Vec::from_iter(keys.as_flattened().iter().filter(|it| checked(it, &stored).is_ok())), [key]);
        }
    }

    /// As Python's `hashlib` and `xxhash` compute them. With others, no stored ledger would open.
    #[test]
    fn checksums_are_those_of_the_layout() {
        let (value, key) = ([b'v'; 300].as_slice(), |column| Key::found(column, b"key"));
        let stored = |sum: u64| [value, &sum.to_be_bytes()].concat();
        assert_eq!(with_checksum(&key(Column::Meta), value), stored(0x5975_1775_7520_b1a6));
        assert_eq!(with_checksum(&key(Column::Entries), value), stored(0x0e6a_305a_5c30_5ca7));
        let of_an_earlier_layout = stored(0x96d7_ca9f_91a7_6d91);
        assert_eq!(checked(&key(Column::Entries), &of_an_earlier_layout), Ok(value));
    }

    #[test]
    fn a_head_and_a_slot_are_read_as_they_were_written() {
        let head = Head {
            height: Height::new(7).unwrap(),
            time: Moment::from_ms(8).unwrap(),
            block: BlockId::from_digest(Digest::of(b"block")),
            epoch: 9,
            policy: Digest::of(b"policy"),
            log: TreeHead { size: 10, root: Digest::of(b"log") },
            slots: TreeHead { size: 11, root: Digest::of(b"slots") },
            seal: Digest::of(b"seal"),
        };
        assert_eq!(write_head(&head).as_deref().and_then(read_head), Some(head));
        let slot = Slot { index: 1, chain: Chain { count: 2, head: Digest::of(b"3") } };
        let state = SubjectState::Contributions(ContributionRegister::default());
        let value = StoredSubject::write(&slot, &state).unwrap();
        let read = StoredSubject::read(&value).unwrap();
        assert_eq!((read.slot, &*read.state), (slot, &state));
        assert!(StoredSubject::read(&value[..value.len() - 1]).is_none());
    }
}
