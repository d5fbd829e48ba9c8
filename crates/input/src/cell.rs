//! What stands in one cell of a spreadsheet, in the ways in which people write it.

use isocountry::CountryCode;
use plenary_core::Name;
use plenary_procedure::{
    state::{Category, Mode},
    values::{Country, Spelled as _},
};

use crate::{sheet::word, words};

/// What a category can be.
pub const CATEGORIES: &str = "member-state, sector-member, associate, academia, non-member, standards-body or itu";

/// What a mode can be.
pub const MODES: &str = "on-site or remote";

/// Names in common use, or at ITU, that ISO 3166 does not have.
const COUNTRIES: [(&str, &str); 9] = [
    ("czechrepublic", "CZ"),
    ("korearepof", "KR"),
    ("republicofkorea", "KR"),
    ("russia", "RU"),
    ("southkorea", "KR"),
    ("turkiye", "TR"),
    ("uk", "GB"),
    ("unitedkingdom", "GB"),
    ("unitedstates", "US"),
];

/// How somebody takes part.
pub fn mode(cell: &str) -> Option<Mode> {
    match word(cell).as_str() {
        "onsite" | "inperson" | "physical" => Some(Mode::OnSite),
        "remote" | "online" => Some(Mode::Remote),
        _ => None,
    }
}

/// What somebody is to ITU.
pub fn category(cell: &str) -> Option<Category> {
    serde_json::from_value(words::of(cell).join("-").into()).ok()
}

/// A country by its code, or by its name in English where that is one country's alone.
pub fn country(cell: &str) -> Option<Country> {
    let plain = |text: &str| word(&words::folded(text));
    let meant = plain(cell);
    if let Some((_, code)) = COUNTRIES.iter().find(|(name, _)| *name == meant) {
        return Country::read(code);
    }
    let is_meant = |it: &&CountryCode| {
        let short = it.name().split(['(', ',']).next().unwrap_or_default();
        [it.alpha3(), it.name(), short].into_iter().any(|name| plain(name) == meant)
    };
    match CountryCode::iter().filter(is_meant).collect::<Vec<_>>().as_slice() {
        [only] => Country::read(only.alpha2()),
        _ => Country::read(&cell.to_uppercase()),
    }
}

/// One e-mail address, also out of `Name <address>` or a link.
pub fn email(cell: &str) -> Option<String> {
    let within = cell.split_once('<').and_then(|(_, rest)| rest.strip_suffix('>'));
    let address = within.unwrap_or(cell).trim().trim_start_matches("mailto:");
    let (own, host) = address.split_once('@')?;
    let is_dotted = |text: &str, signs: &str| {
        text.split('.')
            .all(|part| !part.is_empty() && part.chars().all(|it| it.is_alphanumeric() || signs.contains(it)))
    };
    let is_one = own.len() <= 64 && is_dotted(own, "!#$%&'*+-/=?^_`{|}~") && is_dotted(host, "-") && host.contains('.');
    is_one.then(|| format!("{own}@{}", host.to_lowercase()))
}

/// The id that follows from an organisation's name: as many of its words as fit.
pub fn id(name: &str) -> Option<Name> {
    let folded = words::folded(name);
    let words: Vec<&str> = folded.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let kept = (1..=words.len().min(Name::BYTES_MAX))
        .rev()
        .filter_map(|count| Some(words.get(..count)?.join("-")))
        .find(|id| id.len() <= Name::BYTES_MAX);
    Name::parse(&kept?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_country_is_read_unless_two_are_called_so() {
        for (cell, code) in [
            ("ch", "CH"),
            ("CHE", "CH"),
            ("Cote d’Ivoire", "CI"),
            ("Iran", "IR"),
            ("Korea (Rep. of)", "KR"),
            ("Korea", ""),
            ("Congo", ""),
            ("Atlantis", ""),
        ] {
            assert_eq!(country(cell).map_or_default(|it| it.to_string()), code, "{cell}");
        }
    }

    #[test]
    fn a_cell_holds_one_address() {
        for cell in ["a.b@x.example", "mailto:a.b@X.example", "B, A <a.b@x.example>"] {
            assert_eq!(email(cell).as_deref(), Some("a.b@x.example"));
        }
        for cell in ["a@x", "a@x.example; b@x.example", "a@x.example\r\nBcc: b", "a b@x.example", "a..b@x.example"] {
            assert_eq!(email(cell), None, "{cell}");
        }
    }
}
