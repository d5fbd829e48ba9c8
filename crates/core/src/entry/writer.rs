//! Outcome lines in the making. Every validator writes one for every record, so no tree is built for it, and what is
//! compared most often is spelled only here.

use std::fmt::{self, Write as _};

use arrayvec::ArrayString;
use serde_json::Value;

use super::Finding;
use crate::{
    block::Height,
    hash::Digest,
    json::{self, JsonError},
    subject::Subject,
    time::{Date, Moment},
};

/// Something that a rule has compared.
#[derive(Clone, Debug, PartialEq)]
pub enum Fact {
    /// A short text.
    Word(ArrayString<32>),
    /// A day.
    Date(Date),
    /// A record or a document.
    Digest(Digest),
    /// Anything else.
    Json(Value),
}

impl Fact {
    /// The text that `value` is shown as.
    pub fn shown(value: impl fmt::Display) -> Self {
        let mut word = ArrayString::new();
        write!(word, "{value}").map_or_else(|_| value.to_string().into(), |()| Self::Word(word))
    }

    /// The fact as it is read from an outcome.
    pub fn into_value(self) -> Value {
        match self {
            Self::Word(word) => word.as_str().into(),
            Self::Date(date) => date.to_string().into(),
            Self::Digest(digest) => digest.to_string().into(),
            Self::Json(value) => value,
        }
    }

    fn write(&self, line: &mut String) -> Result<(), JsonError> {
        match self {
            Self::Word(word) => json::write_text(word, line),
            Self::Date(date) => write_spelled(date, line),
            Self::Digest(digest) => write_spelled(digest, line),
            Self::Json(value) => json::write_value(value, json::DEPTH_MAX - 4, line),
        }
    }
}

impl From<&str> for Fact {
    fn from(text: &str) -> Self {
        ArrayString::from(text).map_or_else(|_| Self::Json(text.into()), Self::Word)
    }
}

macro_rules! facts_of {
    ($($variant:ident: $($source:ty),+;)+) => {$($(
        impl From<$source> for Fact {
            fn from(value: $source) -> Self {
                Self::$variant(value.into())
            }
        }
    )+)+};
}

facts_of! {
    Date: Date;
    Digest: Digest;
    Json: String, bool, u8, u32, u64, usize;
}

/// An outcome line, whose fields stand here in canonical order.
pub struct OutcomeWriter(String);

impl Default for OutcomeWriter {
    fn default() -> Self {
        let mut line = String::with_capacity(json::USUAL_BYTES);
        line.push_str(r#"{"findings":["#);
        Self(line)
    }
}

impl OutcomeWriter {
    /// Writes the next finding. Its clause comes in pieces; its facts come in the order of their names, each once.
    pub fn finding(
        &mut self,
        (rule, clause): (&str, &[&str]),
        result: Finding,
        facts: &[(&str, Fact)],
    ) -> Result<(), JsonError> {
        let Self(line) = self;
        line.push_str(if line.ends_with('[') { r#"{"clause":"# } else { r#",{"clause":"# });
        json::write_pieces(clause, line)?;
        line.push_str(r#","facts":"#);
        json::write_members(facts.iter().map(|(name, fact)| (*name, fact)), Fact::write, line)?;
        line.push_str(r#","result":""#);
        line.push_str(result.as_str());
        line.push_str(r#"","rule":"#);
        json::write_text(rule, line)?;
        line.push('}');
        Ok(())
    }

    /// Writes the rest; the line, with its line feed.
    pub fn finish(
        self,
        (height, time): (Height, Moment),
        number: Option<&str>,
        subjects: &[Subject],
    ) -> Result<Vec<u8>, JsonError> {
        let Self(mut line) = self;
        line.push_str(r#"],"height":"#);
        json::write_value(&height.as_u64().into(), 0, &mut line)?;
        line.push_str(r#","kind":"outcome""#);
        if let Some(number) = number {
            line.push_str(r#","number":"#);
            json::write_text(number, &mut line)?;
        }
        line.push_str(r#","subjects":["#);
        for (index, subject) in subjects.iter().enumerate() {
            line.push_str(if index == 0 { "" } else { "," });
            json::write_text(subject.as_str(), &mut line)?;
        }
        line.push_str(r#"],"time":"#);
        write_spelled(time, &mut line)?;
        line.push_str(",\"v\":1}\n");
        Ok(line.into_bytes())
    }
}

/// Writes as a text what is spelled in ASCII that needs no escape.
fn write_spelled(value: impl fmt::Display, line: &mut String) -> Result<(), JsonError> {
    write!(line, "\"{value}\"").map_err(|error| JsonError::Syntax(error.to_string()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::entry::Outcome;

    #[test]
    fn facts_and_clauses_are_read_as_they_were_given() {
        let (date, digest, long) = (Date::parse("2019-04-01").unwrap(), Digest::of(b""), "é\"".repeat(11));
        let facts = [
            ("a", date.into()),
            ("b", digest.into()),
            ("c", "so \"short\"".into()),
            ("d", long.as_str().into()),
            ("e", Fact::shown(format_args!("by {date}"))),
            ("f", Fact::shown(digest)),
            ("g", 7_u32.into()),
        ];
        let mut writer = OutcomeWriter::default();
        writer.finding(("R1", &["ToR", " (", "\"é\"", ")"]), Finding::Met, &facts).unwrap();
        writer.finding(("R2", &["ToR", "", " 2"]), Finding::Met, &[]).unwrap();
        let line = writer.finish((Height::GENESIS, Moment::default()), None, &[]).unwrap();
        let found = Outcome::from_line(&line).unwrap().findings;
        assert_eq!((&*found[0].clause, &*found[1].clause), ("ToR (\"é\")", "ToR 2"));
        let digest = digest.to_string();
        let expected = json!({"a": "2019-04-01", "b": digest, "c": "so \"short\"", "d": long, "e": "by 2019-04-01", "f": digest, "g": 7});
        assert_eq!(Value::Object(found[0].facts.clone()), expected);
        assert_eq!(Value::from_iter(facts.map(|(name, fact)| (name, fact.into_value()))), expected);
    }

    #[test]
    fn pieces_that_are_normalized_alone_may_not_be_so_together() {
        let written = OutcomeWriter::default().finding(("R1", &["e", "\u{301}"]), Finding::Met, &[]);
        assert_eq!(written, Err(JsonError::NotNormalized));
    }
}
