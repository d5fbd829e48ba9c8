//! Tiles: the whole log as static files, which any web server can serve (C2SP `tlog-tiles`).
//!
//! ```text
//! tile/0/000.p/23            hashes of the leaves, 256 to a full tile; this one holds 23
//! tile/1/000.p/1             hashes of the full tiles below
//! tile/entries/x001/067      the entries from number 256 * 1067 on, each behind its length as two bytes
//! ```
//!
//! What a tile of some width holds never changes, since the log only grows.

use std::{fmt, ops::Range};

use crate::hash::Digest;

/// Hashes of a full tile, and entries of a full bundle.
const WIDTH: u64 = 256;

/// Levels of the tree between two levels of tiles.
const HEIGHT: u8 = 8;

/// Levels of tiles of the largest log.
const LEVELS: u8 = 7;

/// What a row of tiles holds.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Row {
    /// Hashes: of the leaves at level 0, and of full tiles below at the others.
    Hashes(u8),
    /// The entries themselves.
    Entries,
}

/// The place of a tile.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Tile {
    row: Row,
    number: u64,
    width: u64,
}

impl Tile {
    /// The tiles of a log of `size` entries, each as wide as it can be.
    pub fn all(size: u64) -> impl Iterator<Item = Self> {
        let rows = (0..LEVELS).map(Row::Hashes).chain([Row::Entries]);
        rows.flat_map(move |row| Self::of_row(row, size))
    }

    /// Those of them that hold the entries, in the order of the log.
    pub fn entries(size: u64) -> impl Iterator<Item = Self> {
        Self::of_row(Row::Entries, size)
    }

    fn of_row(row: Row, size: u64) -> impl Iterator<Item = Self> {
        let count = match row {
            Row::Hashes(level) => size.checked_shr(u32::from(depth(level))).unwrap_or_default(),
            Row::Entries => size,
        };
        (0..count.div_ceil(WIDTH)).map(move |number| {
            let width = WIDTH.min(count.saturating_sub(number.saturating_mul(WIDTH)));
            Self { row, number, width }
        })
    }

    /// Reads a path in its one spelling.
    pub fn parse(path: &str) -> Option<Self> {
        let (row, place) = path.strip_prefix("tile/")?.split_once('/')?;
        let row = if row == "entries" { Row::Entries } else { Row::Hashes(row.parse().ok()?) };
        let (groups, width) = match place.split_once(".p/") {
            Some((groups, width)) => (groups, width.parse().ok()?),
            None => (place, WIDTH),
        };
        let digits: String = groups.chars().filter(char::is_ascii_digit).collect();
        let tile = Self { row, number: digits.parse().ok()?, width };
        let is_one = (1..=WIDTH).contains(&width) && !matches!(row, Row::Hashes(LEVELS..));
        (is_one && tile.to_string() == path).then_some(tile)
    }

    /// The bytes of the tile; none where the log ends before it does.
    ///
    /// `node` gives the hash of a complete subtree by level and index, `entry` an entry of the log.
    pub fn content<E>(
        &self,
        node: impl Fn(u8, u64) -> Result<Option<Digest>, E>,
        entry: impl Fn(u64) -> Result<Option<Vec<u8>>, E>,
    ) -> Result<Option<Vec<u8>>, E> {
        let mut bytes = Vec::new();
        for index in self.items() {
            match self.row {
                Row::Hashes(level) => {
                    let Some(hash) = node(depth(level), index)? else { return Ok(None) };
                    bytes.extend(hash.as_bytes());
                }
                Row::Entries => {
                    let entry = entry(index)?;
                    // No entry is longer than two bytes can say.
                    let length = entry.as_ref().and_then(|entry| u16::try_from(entry.len()).ok());
                    let Some((entry, length)) = entry.zip(length) else { return Ok(None) };
                    bytes.extend(length.to_be_bytes());
                    bytes.extend(entry);
                }
            }
        }
        Ok(Some(bytes))
    }

    /// The entries in the bytes of this tile, if it holds entries and these are as many as it is wide.
    pub fn split<'a>(&self, mut bytes: &'a [u8]) -> Option<Vec<&'a [u8]>> {
        let mut entries = Vec::new();
        while let Some((length, rest)) = bytes.split_first_chunk() {
            let (entry, rest) = rest.split_at_checked(usize::from(u16::from_be_bytes(*length)))?;
            entries.push(entry);
            bytes = rest;
        }
        let is_whole = bytes.is_empty() && u64::try_from(entries.len()) == Ok(self.width);
        (is_whole && self.row == Row::Entries).then_some(entries)
    }

    /// The numbers of what it holds, in its row.
    const fn items(&self) -> Range<u64> {
        let first = self.number.saturating_mul(WIDTH);
        first..first.saturating_add(self.width)
    }
}

/// The level of the tree that a level of tiles holds.
const fn depth(level: u8) -> u8 {
    level.saturating_mul(HEIGHT)
}

impl fmt::Display for Tile {
    /// The path: the number in groups of three digits, and the width if the tile is not full.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.row {
            Row::Hashes(level) => write!(f, "tile/{level}/")?,
            Row::Entries => f.write_str("tile/entries/")?,
        }
        let digits = self.number.to_string();
        let digits = format!("{digits:0>width$}", width = digits.len().next_multiple_of(3));
        let mut rest = digits.as_str();
        while let Some((group, more)) = rest.split_at_checked(3).filter(|(_, more)| !more.is_empty()) {
            write!(f, "x{group}/")?;
            rest = more;
        }
        f.write_str(rest)?;
        if self.width == WIDTH { Ok(()) } else { write!(f, ".p/{}", self.width) }
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn a_path_is_read_as_it_is_written() {
        //    path, row, number, width
        check("tile/0/000", Row::Hashes(0), 0, 256);
        check("tile/entries/999.p/7", Row::Entries, 999, 7);
        check("tile/6/x001/000.p/255", Row::Hashes(6), 1_000, 255);
        check("tile/entries/x001/x234/067", Row::Entries, 1_234_067, 256);
        fn check(path: &str, row: Row, number: u64, width: u64) {
            let tile = Tile { row, number, width };
            assert_eq!((tile.to_string().as_str(), Tile::parse(path)), (path, Some(tile)));
        }
    }

    #[test]
    fn another_spelling_is_no_path() {
        for path in [
            "",
            "tile/0/",
            "tile/0/0",
            "tile/00/000",
            "tile/7/000",
            "tile/+1/000",
            "tile/0/x000/001",
            "tile/0/001/000",
            "tile/0/000.p/0",
            "tile/0/000.p/256",
            "tile/0/000.p/257",
            "tile/0/000.p/08",
            "tile/entries/../000",
            "tile/0/x999/x999/x999/x999/x999/x999/x999/999",
        ] {
            assert_eq!(Tile::parse(path), None, "{path}");
        }
    }

    #[test]
    fn the_last_tile_of_a_row_may_be_narrower() {
        let paths = |size| Tile::all(size).map(|tile| tile.to_string()).collect::<Vec<_>>();
        assert_eq!(paths(0), [""; 0]);
        assert_eq!(paths(256), ["tile/0/000", "tile/1/000.p/1", "tile/entries/000"]);
        assert_eq!(
            paths(600),
            [
                "tile/0/000",
                "tile/0/001",
                "tile/0/002.p/88",
                "tile/1/000.p/2",
                "tile/entries/000",
                "tile/entries/001",
                "tile/entries/002.p/88"
            ]
        );
    }

    #[test]
    fn entries_are_read_as_they_were_written() {
        let entry = |index: u64| Ok::<_, !>((index < 300).then(|| vec![b'x'; usize::try_from(index).unwrap()]));
        let mut read = Vec::new();
        for tile in Tile::entries(300) {
            let bytes = tile.content(|_, _| Ok(None), entry).unwrap().unwrap();
            for wrong in
                [&bytes[..bytes.len() - 1], &[bytes.as_slice(), &[0]].concat(), &[bytes.as_slice(), &[0, 0]].concat()]
            {
                assert_eq!(tile.split(wrong), None);
            }
            read.extend(tile.split(&bytes).unwrap().into_iter().map(<[u8]>::len));
        }
        assert_eq!(read, (0..300).collect::<Vec<_>>());
    }

    #[test]
    fn a_tile_ends_where_the_log_does() {
        let content = |path: &str, size: u64| {
            let node = |level, index| Ok((level == 8 && index < size).then(|| Digest::of(&[level])));
            let entry = |index| Ok((index < size).then(|| vec![b'x'; 258]));
            Tile::parse(path).unwrap().content::<!>(node, entry).unwrap()
        };
        assert_eq!(content("tile/1/000.p/2", 2), Some(Digest::of(&[8]).as_bytes().repeat(2)));
        assert_eq!(content("tile/1/000.p/2", 1), None);
        let entry = [&[1, 2], [b'x'; 258].as_slice()].concat();
        assert_eq!(content("tile/entries/000.p/3", 3), Some(entry.repeat(3)));
        assert_eq!(content("tile/entries/000.p/4", 3), None);
    }
}
