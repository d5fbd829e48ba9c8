//! Values as they are typed, read as what they mean or refused with the form that they should have.

use plenary_input::saved;
use plenary_procedure::{
    record::{Capacity, RecordType},
    values::Spelled,
};
use serde::de::DeserializeOwned;

use crate::problem::Problem;

/// Reads a value that has one spelling, without the blanks that were pasted with it; `what` names it in the error.
pub fn parse<T: Spelled>(what: &str, text: &str) -> Result<T, Problem> {
    T::read(saved::composed(text).trim())
        .ok_or_else(|| Problem::usage(format!("{what} is {text:?}"), format!("give {}", T::FORM)))
}

/// Reads a role; `what` names it in the error.
pub fn parse_role(what: &str, word: &str) -> Result<Capacity, Problem> {
    Capacity::parse(word).ok_or_else(|| {
        let words: Vec<&str> = Capacity::ALL.iter().map(|capacity| capacity.as_str()).collect();
        Problem::usage(format!("{what} is {word:?}, which is no role"), format!("give one of {}", words.join(", ")))
    })
}

/// Reads a word of the procedure, as records write it.
pub fn parse_word<T: DeserializeOwned>(what: &str, text: &str) -> Result<T, Problem> {
    serde_json::from_value(text.into())
        .map_err(|_| Problem::usage(format!("{what} is {text:?}"), "give one of the words that --help lists"))
}

/// Reads a type's word; `what` names it in the error.
pub fn parse_record_type(what: &str, word: &str) -> Result<RecordType, Problem> {
    RecordType::parse(word).ok_or_else(|| {
        let words: Vec<&str> = RecordType::all().map(RecordType::as_str).collect();
        Problem::usage(format!("{what} is {word:?}, which is no type"), format!("give one of {}", words.join(", ")))
    })
}
