//! The nodes of both trees, sixteen in a value.
//!
//! Only every fourth level is kept. A node of the three levels between is folded from the kept ones below it, which
//! stand in one tile: a few hashes for who reads it, and a fifteenth of the keys for who writes.

use std::collections::BTreeMap;

use plenary_core::{Digest, Nodes, TreeNodes, merkle::node_hash};

use crate::{
    database::{Change, Reader},
    error::{Error, Fault},
    schema::{Column, Key},
};

/// The levels that a tile stands for.
const LEVELS: u8 = 4;

/// The nodes of a full tile.
const WIDTH: u64 = 1 << LEVELS;

/// The stored nodes of one tree.
pub(crate) struct StoredTree<'a> {
    reader: &'a Reader<'a>,
    pub(crate) column: Column,
}

impl<'a> StoredTree<'a> {
    /// The tree of the log.
    pub(crate) const fn log(reader: &'a Reader<'a>) -> Self {
        Self { reader, column: Column::LogNodes }
    }

    /// The tree of slots.
    pub(crate) const fn slots(reader: &'a Reader<'a>) -> Self {
        Self { reader, column: Column::SlotNodes }
    }

    /// The key of the tile that a node is read from.
    pub(crate) fn key(&self, level: u8, index: u64) -> Key {
        let above = level % LEVELS;
        Key::tile(self.column, level.saturating_sub(above), index >> LEVELS.saturating_sub(above))
    }

    /// The tiles that change with `nodes`.
    pub(crate) fn changes(&self, nodes: &Nodes) -> Result<Vec<Change<'static>>, Error> {
        let mut tiles: BTreeMap<(u8, u64), Vec<(usize, &Digest)>> = BTreeMap::new();
        for (id, hash) in nodes.iter().filter(|(id, _)| id.level.is_multiple_of(LEVELS)) {
            tiles.entry((id.level, id.index / WIDTH)).or_default().push((place(id.index), hash));
        }
        let change = |((level, tile), new): ((u8, u64), Vec<(usize, &Digest)>)| {
            let key = Key::tile(self.column, level, tile);
            let is_whole = u64::try_from(new.len()) == Ok(WIDTH);
            let mut hashes = if is_whole { Vec::new() } else { self.tile(key.clone(), <[Digest]>::to_vec)? };
            for (at, hash) in new {
                match (at == hashes.len(), hashes.get_mut(at)) {
                    (_, Some(old)) => *old = *hash,
                    (true, None) => hashes.push(*hash),
                    (false, None) => return Err(Error::corrupt(&key, Fault::Missing)),
                }
            }
            Ok(Change::new(key, hashes.iter().map(|hash| *hash.as_bytes()).collect::<Vec<_>>().into_flattened()))
        };
        tiles.into_iter().map(change).collect()
    }

    /// What `take` finds in a tile; one that is not there is empty.
    fn tile<T>(&self, key: Key, take: impl FnOnce(&[Digest]) -> T) -> Result<T, Error> {
        self.reader.check_usable()?;
        self.reader.tiles.with(key, |key| Ok(self.reader.get(key, read)?.unwrap_or_default()), take)
    }
}

impl TreeNodes for StoredTree<'_> {
    type Error = Error;

    fn node(&self, level: u8, index: u64) -> Result<Option<Digest>, Error> {
        let above = level % LEVELS;
        self.tile(self.key(level, index), |tile| fold(tile.get(place(index << above)..)?.get(..1 << above)?))
    }
}

/// How many tiles a tree of `size` leaves has.
pub(crate) fn tiles(size: u64) -> u64 {
    let widths = std::iter::successors(Some(size), |nodes| Some(nodes / WIDTH)).take_while(|nodes| 0 < *nodes);
    widths.map(|nodes| nodes.div_ceil(WIDTH)).sum()
}

/// Where a node of a level that is kept stands in its tile.
fn place(index: u64) -> usize {
    usize::try_from(index % WIDTH).unwrap_or_default()
}

fn read(value: &[u8]) -> Option<Vec<Digest>> {
    let (hashes, rest) = value.as_chunks();
    rest.is_empty().then(|| hashes.iter().copied().map(Digest::from_bytes).collect())
}

/// The root of a complete subtree.
fn fold(hashes: &[Digest]) -> Option<Digest> {
    match hashes {
        [] | [_] => hashes.first().copied(),
        _ => {
            let (left, right) = hashes.split_at(hashes.len() / 2);
            Some(node_hash(&fold(left)?, &fold(right)?))
        }
    }
}
