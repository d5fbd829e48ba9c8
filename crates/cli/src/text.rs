//! Text as a terminal shows it: columns and facts, and no character that moves the cursor or turns the direction of
//! writing.

pub use plenary_node::shell::quoted;
use plenary_verifier::report::is_unsafe;
use serde_json::Value;

/// The text with unsafe characters written as `\u{…}`.
pub fn plain(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for character in text.chars() {
        if is_unsafe(character) {
            safe.extend(character.escape_unicode());
        } else {
            safe.push(character);
        }
    }
    safe
}

/// JSON with unsafe characters in its texts written as JSON escapes them; it means the same.
pub fn plain_json(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for character in text.chars() {
        if is_unsafe(character) && character != '\n' {
            for unit in character.encode_utf16(&mut [0; 2]) {
                safe.push_str(&format!("\\u{unit:04x}"));
            }
        } else {
            safe.push(character);
        }
    }
    safe
}

/// Rows of cells as columns below their headings.
pub fn table(heading: &[&str], rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let heading = heading.iter().map(|cell| (*cell).to_owned()).collect();
    let rows: Vec<Vec<String>> = [heading].into_iter().chain(rows).collect();
    let columns = rows.iter().map(Vec::len).max().unwrap_or_default();
    let width = |column: usize| rows.iter().filter_map(|row| row.get(column)).map(|cell| width_of(cell)).max();
    let widths: Vec<usize> = (0..columns).map(|column| width(column).unwrap_or_default()).collect();
    let mut text = String::new();
    for row in &rows {
        let mut line = String::from(" ");
        for (cell, width) in row.iter().zip(&widths) {
            let gap = width.saturating_sub(width_of(cell));
            line.push_str(&format!(" {}{} ", plain(cell), " ".repeat(gap)));
        }
        text.push_str(line.trim_end());
        text.push('\n');
    }
    text
}

fn width_of(cell: &str) -> usize {
    plain(cell).chars().count()
}

/// One fact in words: `days_needed` and 12 become `days needed 12`.
pub fn fact(name: &str, value: &Value) -> String {
    let value = value.as_str().map_or_else(|| plain(&value.to_string()), plain);
    format!("{} {value}", plain(name).replace('_', " "))
}

/// Something that may be known of a noun: what it is called, and what is known.
pub type Fact = (&'static str, Option<String>);

/// Facts as lines, those that are known.
pub fn facts(facts: &[Fact]) -> String {
    let known = facts.iter().filter_map(|(name, fact)| Some((name, fact.as_ref()?)));
    known.map(|(name, fact)| format!("  {name:<13}  {}\n", plain(fact))).collect()
}

/// An id and a title as a heading, and the facts below.
pub fn headed(id: &str, title: &str, below: &[Fact]) -> String {
    format!("{}   {}\n{}", plain(id), plain(title), facts(below))
}

/// A cell for what may be absent.
pub fn or_dash(cell: Option<String>) -> String {
    cell.unwrap_or_else(|| "-".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_moves_a_terminal_is_written_out() {
        //    text, as written
        check("Grüße, 合意", "Grüße, 合意");
        check("\u{1b}[2Jgone", "\\u{1b}[2Jgone");
        check("a\rb", "a\\u{d}b");
        check("\u{9b}31m", "\\u{9b}31m");
        check("pdf.\u{202e}exe", "pdf.\\u{202e}exe");
        check("zero\u{200b}width", "zero\\u{200b}width");
        fn check(text: &str, written: &str) {
            assert_eq!(plain(text), written);
        }
    }

    #[test]
    fn json_means_the_same_when_escaped() {
        let value = serde_json::json!({ "a": "\u{202e}\u{9b}x\u{e0001}\n" });
        let text = plain_json(&serde_json::to_string_pretty(&value).unwrap());
        assert!(text.is_ascii(), "{text}");
        assert_eq!(serde_json::from_str::<Value>(&text).unwrap(), value);
    }

    #[test]
    fn columns_are_as_wide_as_their_widest_cell() {
        let row = ["a", "connected"].map(str::to_owned).to_vec();
        assert_eq!(table(&["name", "state"], [row]), "  name  state\n  a     connected\n");
    }
}
