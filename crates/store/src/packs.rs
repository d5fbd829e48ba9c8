//! The log's entries as they are kept: sixteen in one compressed value where a block brings so many, the others alone.
//!
//! Entries of one block are much alike. Packed, they are a fraction of the bytes that RocksDB copies, sums and writes,
//! twice, and the buffers last longer for the other columns.
//!
//! A pack begins at an index that sixteen divides and has the key of its last entry, so an entry stands under one of
//! two keys.

use std::ops::Range;

use lz4_flex::block as lz4;
use plenary_core::entry::ENTRY_BYTES_MAX;

use crate::{
    database::{Change, Reader},
    error::{Error, Fault},
    schema::Key,
    unpacked::{MARK, Unpacked, WIDTH},
};

/// The bits of an index that tell its place in a pack.
const PLACE: u64 = 0xf;

/// Entries that lie no further apart are neighbours: a block of a file holds some four packs, and is read whole.
const NEAR: u64 = 64;

/// What puts `entries` at the indexes from `first` on.
pub(crate) fn append(first: u64, entries: &[Vec<u8>]) -> Vec<Change<'_>> {
    let (mut changes, mut rest, mut index) = (Vec::new(), entries, first);
    let mut packer = Packer::default();
    while let Some((entry, others)) = rest.split_first() {
        let whole = rest.split_first_chunk().filter(|_| index & PLACE == 0);
        match whole.and_then(|(some, others)| Some((packer.pack(some)?, others))) {
            Some((value, others)) => {
                (index, rest) = (index | PLACE, others);
                changes.push(Change::new(Key::entry(index), value));
            }
            None => {
                rest = others;
                changes.push(Change::new(Key::entry(index), entry.as_slice()));
            }
        }
        index = index.saturating_add(1);
    }
    changes
}

/// Room that serves one pack after the other.
#[derive(Default)]
struct Packer {
    plain: Vec<u8>,
    packed: Vec<u8>,
}

impl Packer {
    /// One value for these entries, unless it could not be read again.
    fn pack(&mut self, entries: &[Vec<u8>; WIDTH]) -> Option<Vec<u8>> {
        let mut head = vec![MARK];
        self.plain.clear();
        for entry in entries {
            head.extend(u32::try_from(entry.len()).ok().filter(|_| entry.len() <= ENTRY_BYTES_MAX)?.to_be_bytes());
            self.plain.extend_from_slice(entry);
        }
        self.packed.resize(lz4::get_maximum_output_size(self.plain.len()), 0);
        let length = lz4::compress_into(&self.plain, &mut self.packed).ok()?;
        Some([&head, self.packed.get(..length)?].concat())
    }
}

/// The entry at `index`, if there is one.
pub(crate) fn find(reader: &Reader<'_>, index: u64) -> Result<Option<Vec<u8>>, Error> {
    reader.check_usable()?;
    let last = index | PLACE;
    if let Some(pack) = reader.packs().get(last) {
        return Ok(pack.get(last, index).map(<[u8]>::to_vec));
    }
    let alone = if index == last { None } else { reader.get(&Key::entry(index), |entry| Some(entry.to_vec()))? };
    if alone.is_some() {
        return Ok(alone);
    }
    let Some(value) = reader.get(&Key::entry(last), Unpacked::read)? else { return Ok(None) };
    let entry = value.get(last, index).map(<[u8]>::to_vec);
    reader.packs().keep(last, value);
    Ok(entry)
}

/// The same where there must be one.
pub(crate) fn need(reader: &Reader<'_>, index: u64) -> Result<Vec<u8>, Error> {
    find(reader, index)?.ok_or_else(|| Error::corrupt(&Key::entry(index), Fault::Missing))
}

/// Shows `visit` the entries of `range`, all of which must be there, for as long as it asks for more.
pub(crate) fn walk(
    reader: &Reader<'_>,
    range: Range<u64>,
    mut visit: impl FnMut(u64, &[u8]) -> Result<bool, Error>,
) -> Result<(), Error> {
    let (from, mut next) = (Key::entry(range.start), range.start);
    let mut values = reader.walk(&from)?;
    while next < range.end {
        let missing = |index| Error::corrupt(&Key::entry(index), Fault::Missing);
        let (key, value) = values.next().ok_or_else(|| missing(next))??;
        let read = key.number().filter(|last| next <= *last).zip(Unpacked::read(&value));
        let (last, value) = read.ok_or_else(|| Error::corrupt(&key, Fault::Malformed))?;
        for index in (next..=last).take_while(|index| *index < range.end) {
            if !visit(index, value.get(last, index).ok_or_else(|| missing(index))?)? {
                return Ok(());
            }
        }
        next = last.saturating_add(1);
    }
    Ok(())
}

/// Shows `visit` the entries at `indexes`, which rise.
///
/// Neighbours are walked, since RocksDB then reads ahead; asked for one by one, each block would wait for the disk.
pub(crate) fn pick(reader: &Reader<'_>, indexes: &[u64], visit: &mut dyn FnMut(u64, &[u8])) -> Result<(), Error> {
    for near in indexes.chunk_by(|one, next| one < next && next.abs_diff(*one) <= NEAR) {
        match near {
            [first, .., last] if NEAR < last.abs_diff(*first) => {
                let mut wanted = near.iter().peekable();
                walk(reader, *first..last.saturating_add(1), |index, entry| {
                    if wanted.next_if_eq(&&index).is_some() {
                        visit(index, entry);
                    }
                    Ok(true)
                })?;
            }
            few => few.iter().try_for_each(|index| need(reader, *index).map(|entry| visit(*index, &entry)))?,
        }
    }
    Ok(())
}

/// How many entries a value has.
pub(crate) const fn length(value: &[u8]) -> u64 {
    if matches!(value, [MARK, ..]) { PLACE + 1 } else { 1 }
}
