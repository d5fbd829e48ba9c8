//! Tables as files that a spreadsheet opens, and that `list` reads again.

use rust_xlsxwriter::{Format, Workbook, XlsxError};

use crate::error::InputError;

const DEFECT: &str = "the table cannot be written";

/// Rows as CSV, with the mark by which Excel knows UTF-8.
pub fn csv(rows: &[Vec<String>]) -> Result<Vec<u8>, InputError> {
    let mut writer = csv::Writer::from_writer(Vec::from("\u{feff}"));
    // Names and titles are other people's words, which a spreadsheet would run as formulas.
    let inert = |cell: &String| {
        if cell.starts_with(['=', '+', '-', '@', '\t', '\r']) { format!("'{cell}") } else { cell.clone() }
    };
    rows.iter()
        .try_for_each(|row| writer.write_record(row.iter().map(inert)))
        .map_err(|_| InputError::defect(DEFECT))?;
    writer.into_inner().map_err(|_| InputError::defect(DEFECT))
}

/// Rows as a workbook; the first holds the headings.
pub fn xlsx(rows: &[Vec<String>]) -> Result<Vec<u8>, InputError> {
    let write = || -> Result<_, XlsxError> {
        let mut book = Workbook::new();
        let sheet = book.add_worksheet().set_row_format(0, &Format::new().set_bold())?;
        sheet.write_row_matrix(0, 0, rows)?.set_freeze_panes(1, 0)?.autofit();
        book.save_to_buffer()
    };
    write().map_err(|_| InputError::defect(DEFECT))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_name_is_never_a_formula() {
        assert_eq!(super::csv(&[vec!["=1+1".into(), "a,b".into()]]), Ok("\u{feff}'=1+1,\"a,b\"\n".into()));
    }
}
