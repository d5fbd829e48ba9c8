//! A table as a spreadsheet saves it: CSV with any usual separator, or XLSX.
//!
//! Its headings are found by one that it must have, so that a title above them does no harm.

use std::{
    collections::BTreeMap,
    io::{self, Cursor, Read as _},
    path::Path,
};

use calamine::{Data, Reader as _, SheetVisible, Xlsx, XlsxError};
use serde::{Deserialize, Serialize};
use zip::ZipArchive;

use crate::{
    error::InputError,
    saved::{self, SavedError},
};

/// What a workbook may inflate to, in bytes.
const INFLATED_MAX: u64 = 64 << 20;

/// What may stand between the cells of a line.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// The cells of a row that hold something, by their columns.
pub type Cells = BTreeMap<u32, String>;

/// The rows that hold something, by their numbers as the spreadsheet shows them.
type Rows = BTreeMap<u64, Cells>;

/// A table.
#[derive(Debug, Deserialize, Serialize)]
pub struct Sheet {
    /// The headings of its columns.
    pub headings: Cells,
    /// What stands below them.
    pub rows: Rows,
}

impl Sheet {
    /// Reads the table with the heading `needed` from the bytes of the file at `path`.
    pub fn read(path: &Path, bytes: &[u8], needed: &str) -> Result<Self, InputError> {
        let wrong = |what: &str, remedy: &str| InputError::new(format!("{} {what}", path.display()), remedy);
        let mut tables = Self::find(path, bytes, &|headings| headings.values().any(|cell| word(cell) == needed))?;
        if 1 < tables.len() {
            return Err(wrong("has such a table on several sheets", "save the one that is meant by itself"));
        }
        tables
            .pop()
            .ok_or_else(|| wrong(&format!("has no column {needed}"), &format!("write {needed} above that column")))
    }

    /// The table of each sheet that has a row which `are_headings` takes.
    pub(crate) fn find(
        path: &Path,
        bytes: &[u8],
        are_headings: &dyn Fn(&Cells) -> bool,
    ) -> Result<Vec<Self>, InputError> {
        let wrong = |what: &str, remedy: &str| InputError::new(format!("{} {what}", path.display()), remedy);
        let again = "save it as XLSX without a password, or as CSV UTF-8";
        if bytes.starts_with(b"PK\x03\x04") {
            let sheets = workbook(bytes).map_err(|_| wrong("is no XLSX workbook that can be read", again))?;
            return Ok(sheets.into_iter().filter_map(|rows| Self::below(rows, are_headings)).collect());
        }
        if bytes.starts_with(b"\xd0\xcf\x11\xe0") {
            return Err(wrong("is a workbook of Excel 97, or has a password", again));
        }
        let text =
            saved::decode(bytes).map_err(|error| wrong(&format!("cannot be read: {error}"), SavedError::REMEDY))?;
        let found = SEPARATORS.into_iter().find_map(|separator| Self::below(lines(&text, separator)?, are_headings));
        // A quotation mark that nothing closes would make one cell of all rows below it.
        if found.is_some() && !text.matches('"').count().is_multiple_of(2) {
            return Err(wrong("has a quotation mark that is not closed", "close it, or take it out"));
        }
        Ok(found.into_iter().collect())
    }

    fn below(mut rows: Rows, are_headings: &dyn Fn(&Cells) -> bool) -> Option<Self> {
        while let Some((_, headings)) = rows.pop_first() {
            if are_headings(&headings) {
                // A printed table repeats them on each page.
                rows.retain(|_, cells| *cells != headings);
                return Some(Self { headings, rows });
            }
        }
        None
    }
}

/// The letters and digits of a cell, in lower case: what is left of `On-site` and `on site` alike.
pub fn word(cell: &str) -> String {
    cell.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

fn put(rows: &mut Rows, (row, column): (u64, u32), cell: &str) {
    let cell = cell.trim_matches(|letter: char| letter.is_whitespace() || ['\u{200b}', '\u{feff}'].contains(&letter));
    if !cell.is_empty() {
        rows.entry(row).or_default().insert(column, saved::composed(cell));
    }
}

fn lines(text: &str, separator: u8) -> Option<Rows> {
    let mut reader = csv::ReaderBuilder::new();
    reader.has_headers(false).flexible(true).delimiter(separator);
    let mut rows = Rows::new();
    for record in reader.from_reader(text.as_bytes()).records() {
        let record = record.ok()?;
        let row = record.position()?.line();
        (0..).zip(&record).for_each(|(column, cell)| put(&mut rows, (row, column), cell));
    }
    Some(rows)
}

/// A cell as text; a workbook keeps a date as a number of days.
fn written(cell: &Data) -> String {
    let Data::DateTime(time) = cell else { return cell.to_string() };
    let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
    format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}").trim_end_matches(" 00:00:00").to_owned()
}

/// The sheets that a workbook shows, cell by cell: one cell far out must not cost the memory of all between.
fn workbook(bytes: &[u8]) -> Result<Vec<Rows>, XlsxError> {
    let too_large = || io::Error::from(io::ErrorKind::FileTooLarge);
    let (mut archive, mut left) = (ZipArchive::new(Cursor::new(bytes))?, INFLATED_MAX);
    for index in 0..archive.len() {
        let inflated = io::copy(&mut archive.by_index(index)?.take(left.saturating_add(1)), &mut io::sink())?;
        left = left.checked_sub(inflated).ok_or_else(too_large)?;
    }
    let (mut book, mut sheets) = (Xlsx::new(Cursor::new(bytes))?, Vec::new());
    let shown = book.sheets_metadata().iter().filter(|sheet| sheet.visible == SheetVisible::Visible);
    for name in shown.map(|sheet| sheet.name.clone()).collect::<Vec<_>>() {
        let mut cells = match book.worksheet_cells_reader(&name) {
            Err(XlsxError::NotAWorksheet(_)) => continue,
            cells => cells?,
        };
        let mut rows = Rows::new();
        while let Some(cell) = cells.next_cell()? {
            let ((row, column), text) = (cell.get_position(), written(&cell.get_value().clone().into()));
            // Many cells may name one long text.
            left = left.checked_sub(u64::try_from(text.len()).unwrap_or(u64::MAX)).ok_or_else(too_large)?;
            put(&mut rows, (u64::from(row).saturating_add(1), column), &text);
        }
        sheets.push(rows);
    }
    Ok(sheets)
}
