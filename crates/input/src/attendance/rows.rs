//! The rows of a list of participants, out of the table that the secretariat keeps.
//!
//! What is wrong is told by row and column, never by what stands there: that may be a name.

use std::{collections::BTreeMap, path::Path};

use plenary_core::Name;
use plenary_procedure::{
    state::{Category, Mode},
    values::{Country, Pid, Spelled, Text},
};
use serde::Serialize;

use crate::{
    cell,
    error::InputError,
    sheet::{Cells, Sheet, word},
    words::of_name,
};

/// The heading by which the table is found.
pub const HEADING: &str = "mode";

/// The columns that are read; a list needs no more of anybody.
const COLUMNS: [&str; 8] = ["pid", "name", "affiliation", "mode", "category", "country", "organization", "salt"];

/// A row of the list.
#[derive(Clone, Debug, Eq, PartialEq, Serialize)]
pub struct Row {
    /// The pseudonym; drawn if there is none.
    pub pid: Option<Text<Pid>>,
    /// For the parent group alone, as is the affiliation.
    pub name: Option<String>,
    /// Where they belong, in their words.
    pub affiliation: Option<String>,
    /// How they took part.
    pub mode: Mode,
    /// What they are to ITU.
    pub category: Option<Category>,
    /// Their country.
    pub country: Option<Text<Country>>,
    /// The id of their organisation.
    pub organization: Option<Text<Name>>,
    /// The salt of the entry; drawn if there is none.
    pub salt: Option<String>,
}

/// Reads the bytes of the file at `path`; gives its rows, and the headings of the columns that are not used.
pub fn read(path: &Path, bytes: &[u8]) -> Result<(Vec<Row>, Vec<String>), InputError> {
    of(path, &Sheet::read(path, bytes, HEADING)?)
}

/// The same of a table that was read.
pub fn of(path: &Path, sheet: &Sheet) -> Result<(Vec<Row>, Vec<String>), InputError> {
    let wrong = |what: String, remedy: &str| InputError::new(format!("{}: {what}", path.display()), remedy);
    let (mut columns, mut unused) = (BTreeMap::new(), Vec::new());
    for (at, heading) in &sheet.headings {
        match COLUMNS.into_iter().find(|known| *known == word(heading).replace("organisation", "organization")) {
            Some(known) if columns.insert(known, *at).is_some() => {
                return Err(wrong(format!("two columns are called {known}"), "leave one of them"));
            }
            Some(_) => {}
            None => unused.push(heading.clone()),
        }
    }
    let (mut rows, mut people) = (Vec::new(), BTreeMap::new());
    for (number, cells) in &sheet.rows {
        if sheet.headings.keys().next_back() < cells.keys().next_back() {
            let remedy = "give each column a heading, and put a cell with a comma between quotation marks";
            return Err(wrong(format!("row {number} has more cells than there are headings"), remedy));
        }
        let row = row(&columns, cells).map_err(|(column, form)| {
            wrong(
                format!("row {number} has no {column} that can be read"),
                &format!("write {form} there, or delete the row"),
            )
        })?;
        if let Some(name) = &row.name {
            let person = (of_name(name), row.affiliation.as_deref().map(word));
            let before = people.insert(person, (number, row.pid.is_some()));
            // Two pids are two people, whatever they are called.
            if let Some((first, _)) = before.filter(|(_, has_pid)| !has_pid || row.pid.is_none()) {
                let remedy = "leave one row for each person; two people of one name differ in affiliation or pid";
                return Err(wrong(format!("rows {first} and {number} are of the same person"), remedy));
            }
        }
        rows.push(row);
    }
    if rows.is_empty() {
        return Err(wrong("nobody stands below the headings".to_owned(), "export the list again, with its rows"));
    }
    Ok((rows, unused))
}

/// Gives rows the pids that belong to their names; whether that leaves no doubt.
pub fn match_names(rows: &mut [Row], names: &[(Pid, String)]) -> bool {
    let listed: Vec<_> = rows.iter().map(|row| row.name.as_deref().map(of_name)).collect();
    let known: Vec<_> = names.iter().map(|(_, name)| Some(of_name(name))).collect();
    let mut is_sure = listed.iter().all(Option::is_some);
    for (row, name) in rows.iter_mut().zip(&listed) {
        let Some((_, (pid, _))) = known.iter().zip(names).find(|(known, _)| *known == name) else { continue };
        if listed.iter().chain(&known).filter(|other| *other == name).count() == 2 {
            row.pid = Some(Text(pid.clone()));
        } else {
            is_sure = false;
        }
    }
    is_sure
}

/// A column that cannot be read, and the form that it should have.
type Unread = (&'static str, &'static str);

fn row(columns: &BTreeMap<&str, u32>, cells: &Cells) -> Result<Row, Unread> {
    let cell = |column: &str| cells.get(columns.get(column)?).map(String::as_str);
    let filled = |column: &str| cell(column).filter(|cell| !["-", "n/a"].contains(&cell.to_lowercase().as_str()));
    let mode = cell("mode").and_then(cell::mode).ok_or(("mode", cell::MODES))?;
    let category = filled("category").map(|text| cell::category(text).ok_or(("category", cell::CATEGORIES)));
    let country = filled("country").map(|text| cell::country(text).map(Text).ok_or(("country", Country::FORM)));
    Ok(Row {
        pid: spelled("pid", filled("pid").map(str::to_lowercase))?,
        name: filled("name").map(str::to_owned),
        affiliation: filled("affiliation").map(str::to_owned),
        mode,
        category: category.transpose()?,
        country: country.transpose()?,
        organization: spelled("organization", filled("organization").map(str::to_lowercase))?,
        salt: filled("salt").map(str::to_lowercase),
    })
}

fn spelled<T: Spelled>(column: &'static str, cell: Option<String>) -> Result<Option<Text<T>>, Unread> {
    cell.map(|cell| T::read(&cell).map(Text).ok_or((column, T::FORM))).transpose()
}

#[cfg(test)]
mod tests {
    use plenary_tests::mutation::mutations;

    use super::{super::List, *};

    const PLAIN: &str = "name,mode,country,category\n\"Exemple, Zoé\",on-site,FR,member-state\nAl Synthetic,remote,,\n";

    /// The same table below a title, beside a sheet of notes, written by PyPI's `openpyxl`.
    const WORKBOOK: &[u8] = include_bytes!("../../../../tests/vectors/saved/list.xlsx");

    fn rows(table: &[u8]) -> Result<Vec<Row>, InputError> {
        read(Path::new("list"), table).map(|(rows, _)| rows)
    }

    #[test]
    fn a_list_is_the_same_however_it_was_saved() {
        for saved in [
            &b"sep=;\r\nName;Mode ;Country;Category\r\nExemple, Zo\xe9;Onsite;fr;Member State\r\nAl Synthetic;Remote;n/a\r\n;;;\r\n"[..],
            "\u{feff}Meeting 1; Geneva\n\n\tname\tmode\tcountry\tcategory\n\tExemple, Zoe\u{301}\tin person\tFR\tmember-state\n\tAl Synthetic\tonline".as_bytes(),
            WORKBOOK,
        ] {
            assert_eq!(rows(saved).unwrap(), rows(PLAIN.as_bytes()).unwrap());
        }
        let (rows, unused) = read(Path::new("list"), b"mode,Passport\non-site,X1234567\n").unwrap();
        assert_eq!(unused, ["Passport"]);
        assert!(!List::of(rows).unwrap().to_csv().unwrap().contains('X'), "a list needs no passports");
    }

    #[test]
    fn what_is_no_list_is_refused_without_a_name() {
        let pid = "0".repeat(32);
        for (table, words) in [
            ("mode\nSynthetic\n", "row 2 has no mode"),
            ("name\nSynthetic\n", "has no column mode"),
            ("name,mode\n,\n", "nobody stands below"),
            ("mode,Mode\nremote,remote\n", "two columns"),
            ("mode,name\nremote,Synthetic, Al\n", "row 2 has more cells"),
            ("mode,name\nremote,\"Al\nremote,Bo\n", "not closed"),
            ("name,mode\nAl Synthetic,remote\nSYNTHETIC Al,on-site\n", "rows 2 and 3 are of the same person"),
            ("mode,salt\nremote,01\n", "64 hexadecimal digits"),
            (&format!("mode,pid\nremote,{pid}\nremote,{pid}\n"), "twice"),
        ] {
            let told = rows(table.as_bytes()).and_then(List::of).err().unwrap().to_string();
            assert!(told.contains(words) && !told.contains("Synthetic"), "{told}");
        }
    }

    #[test]
    fn names_are_matched_where_one_person_has_them() {
        let named = |digit: &str, name: &str| (Pid::parse(&digit.repeat(32)).unwrap(), name.to_owned());
        let mut found = rows(PLAIN.as_bytes()).unwrap();
        assert!(!match_names(&mut found, &[named("1", "Al Synthetic"), named("2", "Al Synthetic")]));
        assert!(match_names(&mut found, &[named("3", "Zoé EXEMPLE")]));
        assert_eq!([&found[0].pid, &found[1].pid], [&Some(Text(named("3", "").0)), &None]);
    }

    #[test]
    fn whatever_is_read_gives_the_same_root_once_it_is_written() {
        let tables = mutations(PLAIN.as_bytes(), 1_000).chain(mutations(WORKBOOK, 200));
        let lists: Vec<List> = tables.filter_map(|table| rows(&table).and_then(List::of).ok()).collect();
        assert!(50 < lists.len());
        for list in lists {
            let again = List::of(rows(list.to_csv().unwrap().as_bytes()).unwrap()).unwrap();
            assert_eq!((again.prove().unwrap(), again.counts(1)), (list.prove().unwrap(), list.counts(1)));
        }
    }
}
