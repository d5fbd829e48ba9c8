//! What this is, what its words mean, and which ledger one looks at.

use askama::Template;
use plenary_rpc::{answer::Genesis, reader::Params};

use crate::page::{Layout, PageError, PageRequest, filters};

/// The project's own list of words, in a table of Markdown.
const GLOSSARY: &str = include_str!("../../../docs/glossary.md");

#[derive(Template)]
#[template(path = "about.html")]
struct About {
    layout: Layout,
    genesis: Genesis,
    words: Vec<(&'static str, String)>,
}

/// The page about the ledger.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let genesis = request.ask("ledger_getGenesis", &Params::new())?;
    Ok(About { layout: request.layout("About"), genesis, words: glossary() }.render()?)
}

/// The words and what they mean: the rows of the table, without its head.
fn glossary() -> Vec<(&'static str, String)> {
    let rows = GLOSSARY.lines().filter_map(|line| line.strip_circumfix("| ", " |")?.split_once(" | "));
    rows.skip(2).map(|(word, meaning)| (word, meaning.replace('`', ""))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_glossary_is_read_without_its_head() {
        let words = glossary();
        assert!(words.len() > 15);
        assert_eq!(words[0].0, "anchor");
        assert!(words.iter().all(|(word, meaning)| !word.contains("---") && !meaning.is_empty()));
    }

    #[test]
    fn the_glossary_is_in_alphabetical_order() {
        let words: Vec<String> = glossary().into_iter().map(|(word, _)| word.to_lowercase()).collect();
        assert!(words.is_sorted_by(|before, after| before < after), "{words:?}");
    }
}
