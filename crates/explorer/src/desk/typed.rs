//! What stands in the fields of a form, by their names: `decision.basis`, `items.0.title`.

use std::collections::BTreeMap;

use plenary_input::{error::InputError, saved};

/// The most values of one form.
const VALUES_MAX: usize = 2_000;

/// The most rows of a list.
const ROWS_MAX: usize = 200;

/// The field in which lists that are being brought in go along with an act, from its form to its signature.
pub(crate) const LISTS: &str = "_lists";

/// The values of a form; a field that is left empty has none.
#[derive(Default)]
pub(crate) struct Typed(BTreeMap<String, Vec<String>>);

impl Typed {
    pub(crate) fn read(encoded: &[u8]) -> Result<Self, InputError> {
        let mut typed = Self::default();
        for (at, (name, value)) in form_urlencoded::parse(encoded).enumerate() {
            if VALUES_MAX <= at || value.contains(char::REPLACEMENT_CHARACTER) {
                return Err(InputError::new(
                    "the form is too long, or has a damaged character",
                    "go back, and correct it",
                ));
            }
            typed.add(&name, saved::composed(&value.replace("\r\n", "\n")).trim());
        }
        Ok(typed)
    }

    pub(crate) fn all(&self, name: &str) -> &[String] {
        self.0.get(name).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.all(name).first().map(String::as_str)
    }

    pub(crate) fn one(&self, name: &str) -> &str {
        self.get(name).unwrap_or_default()
    }

    /// Whether anything stands in a field, or in one within it.
    pub(crate) fn has(&self, name: &str) -> bool {
        let within = format!("{name}.");
        self.0.contains_key(name)
            || self.0.range(within.clone()..).next().is_some_and(|(it, _)| it.starts_with(&within))
    }

    /// How many rows a list has, up to the last that is filled in.
    pub(crate) fn rows(&self, name: &str) -> usize {
        (0..ROWS_MAX).rfind(|row| self.has(&format!("{name}.{row}"))).map_or(0, |row| row.saturating_add(1))
    }

    pub(crate) fn add(&mut self, name: &str, value: &str) {
        if !value.is_empty() {
            self.0.entry(name.to_owned()).or_default().push(value.to_owned());
        }
    }

    /// Fills in a field, unless something stands there.
    pub(crate) fn suggest(&mut self, name: &str, value: &str) {
        if !self.has(name) {
            self.add(name, value);
        }
    }

    pub(crate) fn clear(&mut self, name: &str) {
        self.0.retain(|it, _| it.split('.').next() != Some(name));
    }

    pub(crate) fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().flat_map(|(name, values)| values.iter().map(|value| (name.as_str(), value.as_str())))
    }
}
