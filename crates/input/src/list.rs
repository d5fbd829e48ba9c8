//! The lists that a secretariat keeps: what each sheet of a file is about, by its headings, and its rows by their columns.

use std::{collections::BTreeMap, path::Path};

use serde::{Deserialize, Serialize};

use crate::{
    error::InputError,
    sheet::{Cells, Sheet, word},
};

/// The most rows of all sheets of a file.
pub const ROWS_MAX: usize = 1_000;

/// The longest cell that is read, in bytes.
const CELL_BYTES_MAX: usize = 1_000;

/// Each column, and what else stands above it.
const COLUMNS: [(&str, &[&str]); 20] = [
    ("name", &["fullname", "participant", "author"]),
    ("first", &["firstname", "givenname", "forename"]),
    ("last", &["lastname", "surname", "familyname"]),
    ("email", &["emailaddress", "mail"]),
    ("pid", &["pseudonym"]),
    ("organization", &["organizationname", "company", "entity", "institution"]),
    ("affiliation", &[]),
    ("id", &["shortname", "abbreviation", "acronym"]),
    ("country", &["countrycode"]),
    ("category", &["membership", "membershipcategory"]),
    ("mode", &["participation", "attendance"]),
    ("meeting", &[]),
    ("received", &["date", "receivedon", "datereceived", "registered"]),
    ("title", &[]),
    ("source", &["sources", "from"]),
    ("file", &["files", "filename", "attachment"]),
    ("purpose", &[]),
    ("language", &[]),
    ("layout", &["template"]),
    ("copyright", &[]),
];

/// What a list is about, in the order in which one needs the other.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
pub enum Kind {
    /// Organisations.
    Organisations,
    /// People who are to be invited.
    People,
    /// Registrations for a meeting.
    Registrations,
    /// Contributions that came by mail.
    Contributions,
}

/// One sheet.
#[derive(Debug, Deserialize, Serialize)]
pub struct List {
    /// What it is about.
    pub kind: Kind,
    /// Its rows.
    pub rows: Vec<Row>,
    /// The headings of the columns that are not read.
    pub unused: Vec<String>,
}

/// A row.
#[derive(Debug, Deserialize, Serialize)]
pub struct Row {
    /// Its number, as the spreadsheet shows it.
    pub number: u64,
    cells: BTreeMap<String, String>,
    /// Whether it has more cells than there are headings, so that they may stand in the wrong columns.
    pub overflows: bool,
}

impl Row {
    /// What stands in a column.
    pub fn cell(&self, column: &str) -> Option<&str> {
        self.cells.get(column).map(String::as_str)
    }

    /// The person's name, from one column or from two.
    pub fn name(&self) -> Option<String> {
        // Beside a first name, the column `name` holds the last one.
        let parts = [self.cell("first"), self.cell("last").or_else(|| self.cell("name"))];
        Some(parts.into_iter().flatten().collect::<Vec<_>>().join(" ")).filter(|name| !name.is_empty())
    }

    /// What `parse` makes of a cell; `form` says what belongs there.
    pub fn read<T>(
        &self,
        column: &str,
        parse: impl Fn(&str) -> Option<T>,
        form: &str,
    ) -> Result<Option<T>, InputError> {
        let wrong = || InputError::new(format!("its {column} cannot be read"), format!("write {form} there"));
        self.cell(column).map(|cell| parse(cell).ok_or_else(wrong)).transpose()
    }
}

fn column(heading: &str) -> Option<&'static str> {
    let word = word(heading).replace("organisation", "organization");
    COLUMNS.iter().find(|(name, others)| *name == word || others.contains(&word.as_str())).map(|(name, _)| *name)
}

/// A sheet with a column of names is never taken for organisations, whose names stay in the ledger for ever.
fn kind(headings: &Cells) -> Option<Kind> {
    let columns: Vec<&str> = headings.values().filter_map(|heading| column(heading)).collect();
    let has = |any: &[&str]| any.iter().any(|name| columns.contains(name));
    let kinds = [
        (Kind::Contributions, has(&["title"]) && has(&["source", "file"])),
        (Kind::Registrations, has(&["mode"]) && has(&["name", "last", "email", "pid"])),
        (Kind::People, has(&["name", "last"])),
        (Kind::Organisations, has(&["organization"])),
    ];
    kinds.into_iter().find(|(_, is_it)| *is_it && 1 < columns.len()).map(|(kind, _)| kind)
}

/// The lists in the bytes of the file at `path`.
pub fn read(path: &Path, bytes: &[u8]) -> Result<Vec<List>, InputError> {
    let wrong = |what: &str, remedy: &str| InputError::new(format!("{} {what}", path.display()), remedy);
    let mut lists = Vec::new();
    for sheet in Sheet::find(path, bytes, &|headings| kind(headings).is_some())? {
        let (mut columns, mut unused) = (BTreeMap::new(), Vec::new());
        for (at, heading) in &sheet.headings {
            match column(heading) {
                Some(name) if columns.insert(name, at).is_some() => {
                    return Err(wrong(&format!("has two columns for {name}"), "give one of them another heading"));
                }
                Some(_) => {}
                None => unused.push(format!("{heading:.40}")),
            }
        }
        let row = |(number, cells): (&u64, &Cells)| Row {
            number: *number,
            cells: columns.iter().filter_map(|(name, at)| Some(((*name).to_owned(), tidy(cells.get(at)?)?))).collect(),
            overflows: sheet.headings.keys().next_back() < cells.keys().next_back(),
        };
        let rows: Vec<Row> = sheet.rows.iter().map(row).filter(|row| !row.cells.is_empty()).collect();
        if let Some(long) = rows.iter().find(|row| row.cells.values().any(|cell| CELL_BYTES_MAX < cell.len())) {
            return Err(wrong(
                &format!("has a cell of more than {CELL_BYTES_MAX} bytes in row {}", long.number),
                "shorten it",
            ));
        }
        lists.extend(kind(&sheet.headings).map(|kind| List { kind, rows, unused }));
    }
    lists.sort_by_key(|list| list.kind);
    match lists.iter().map(|list| list.rows.len()).sum() {
        0 => Err(wrong(
            "has no rows below headings that are known",
            "write headings above them, such as Name and E-mail",
        )),
        1..=ROWS_MAX => Ok(lists),
        _ => Err(wrong(&format!("has more than {ROWS_MAX} rows"), "bring it in in parts")),
    }
}

/// A cell on one line, unless it says that nothing stands there.
fn tidy(cell: &str) -> Option<String> {
    let line = cell.split_whitespace().collect::<Vec<_>>().join(" ");
    (!["-", "–", "n/a"].contains(&line.to_lowercase().as_str())).then_some(line)
}
