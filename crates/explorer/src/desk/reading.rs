//! From what was typed to the values of a record.

use std::{collections::BTreeMap, path::Path};

use plenary_core::{Date, Digest, MemberKey, Moment, Name, Object};
use plenary_input::{error::InputError, media_type, timezone};
use plenary_procedure::values::{Country, Deadline, Label, Number, Pid, Spelled, Title, Words};
use serde_json::{Value, json};

use crate::{
    desk::{
        field::{self, Field, Shape, WORD},
        typed::Typed,
    },
    page::{Visitor, error::told},
};

pub(super) const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// What is wrong, by the names of the fields; what is wrong with the whole has no name.
pub(super) type Problems = BTreeMap<String, String>;

/// Reads a form.
pub(super) struct Reading<'a> {
    pub(super) typed: &'a Typed,
    pub(super) visitor: &'a Visitor,
    /// The zone of the times in it.
    pub(super) zone: &'a str,
    pub(super) problems: Problems,
}

fn missing() -> InputError {
    InputError::new("this is missing", "fill it in")
}

fn give(what: &str) -> InputError {
    InputError::new("this cannot be read", format!("give {what}"))
}

fn date(text: &str) -> Result<Date, InputError> {
    Date::parse(&timezone::dashed(text)).ok_or_else(|| give(Date::FORM))
}

/// A text in the one spelling of its form, where that is a known one.
fn line(form: &str, text: &str) -> Option<String> {
    fn spelled<T: Spelled>(text: &str) -> Option<String> {
        T::read(text).map(|value| value.to_string())
    }
    match form {
        Title::FORM => spelled::<Title>(text),
        Label::FORM => spelled::<Label>(text),
        Number::FORM => spelled::<Number>(text),
        Digest::FORM => spelled::<Digest>(text),
        Name::FORM => spelled::<Name>(&text.to_lowercase()),
        Pid::FORM => spelled::<Pid>(&text.to_lowercase()),
        Country::FORM => spelled::<Country>(&text.to_uppercase()),
        // A key's comment often names a person.
        MemberKey::FORM => spelled::<MemberKey>(&text.split_whitespace().take(2).collect::<Vec<_>>().join(" ")),
        _ => Some(text.to_owned()),
    }
}

impl Reading<'_> {
    /// The values of the fields whose names in the form begin with `prefix`.
    pub(super) fn table(&mut self, fields: &[Field], prefix: &str) -> Object {
        let mut values = Object::new();
        for field in fields {
            let name = format!("{prefix}{}", field.name);
            let may_be_empty = matches!(&field.shape, Shape::List(item) if !matches!(**item, Shape::Document));
            let value = match (self.typed.has(&name), field.is_required) {
                (false, false) => continue,
                (false, true) if !may_be_empty => Err(missing()),
                _ => self.value(&field.shape, &name, self.typed.one(&name)),
            };
            match value {
                Ok(value) => drop(values.insert(field.name.clone(), value)),
                Err(InputError { what, remedy }) => {
                    drop(self.problems.insert(name.clone(), format!("{}: {what}; {remedy}.", field::label(&name))))
                }
            }
        }
        values
    }

    fn value(&mut self, shape: &Shape, name: &str, text: &str) -> Result<Value, InputError> {
        Ok(match shape {
            Shape::Line(form) => line(form, text).ok_or_else(|| give(form))?.into(),
            Shape::Word(_) | Shape::Known(_) => text.into(),
            Shape::Number => text.parse::<u32>().map_err(|_| give("a whole number"))?.into(),
            Shape::Date => date(text)?.to_string().into(),
            Shape::Moment => timezone::instant(self.zone, text)?.to_string().into(),
            Shape::Start => {
                let instant = timezone::instant(self.zone, text)?;
                let date =
                    timezone::table(self.zone, instant, instant)?.date(instant).ok_or_else(|| give(Moment::FORM))?;
                json!({ "date": date.to_string(), "instant": instant.to_string() })
            }
            Shape::Deadline => {
                let day = date(text)?.begins(0).ok_or_else(|| give(Date::FORM))?;
                json!(Deadline::resolve(Words::By, date(text)?, &timezone::table(self.zone, day, day)?))
            }
            Shape::Zone => {
                // A meeting's table reaches to its end, and any other five years ahead.
                let (now, day) = (self.visitor.workplace.view.now(), |name| date(self.typed.one(name)).ok()?.begins(0));
                let last = day("ends").unwrap_or_else(|| now.plus_ms(5 * 365 * DAY_MS));
                json!(timezone::table(text, day("contributions").unwrap_or(now).min(now), last.max(now))?)
            }
            Shape::Document => self.document(name, text)?,
            Shape::Table(fields) => self.table(fields, &format!("{name}.")).into(),
            Shape::Either(fields) => self.either(fields, name)?,
            Shape::Map => {
                let pairs =
                    text.lines().map(|line| line.split_once('=').map(|(name, value)| (name.trim(), value.trim())));
                pairs.collect::<Option<Value>>().ok_or_else(|| give("name = value on each line"))?
            }
            Shape::List(item) => self.list(item, name)?,
        })
    }

    /// The one of the fields that is filled in; what is wrong in it is told there.
    fn either(&mut self, fields: &[Field], name: &str) -> Result<Value, InputError> {
        let mut one = self.table(fields, &format!("{name}."));
        let given = fields.iter().filter(|field| self.typed.has(&format!("{name}.{}", field.name)));
        let given: Vec<String> = given.map(|field| field::label(&field.name)).collect();
        match given.len() {
            0 => Err(missing()),
            1 => Ok(one.remove(WORD).unwrap_or_else(|| one.into())),
            _ => Err(InputError::new(format!("{} are filled in", given.join(" and ")), "keep one of them")),
        }
    }

    fn list(&mut self, item: &Shape, name: &str) -> Result<Value, InputError> {
        let typed = self.typed;
        if let Shape::Table(_) = item {
            let rows = (0..typed.rows(name)).map(|row| format!("{name}.{row}")).filter(|row| typed.has(row));
            return rows.map(|row| self.value(item, &row, "")).collect();
        }
        let lines =
            typed.all(name).iter().flat_map(|value| value.lines()).map(str::trim).filter(|line| !line.is_empty());
        lines.map(|line| self.value(item, name, line)).collect()
    }

    /// A file that was sent, as its digest and its name say, or a text that was typed in its place.
    fn document(&self, name: &str, sent: &str) -> Result<Value, InputError> {
        let (documents, member) = (&self.visitor.workplace.documents, self.visitor.member());
        let (digest, media_type) = match (self.typed.get(&format!("{name}.text")), sent.split_once(' ')) {
            (Some(text), None) => {
                (Some(documents.keep_for(member, format!("{text}\n").as_bytes()).map_err(told)?), "text/plain")
            }
            (None, Some((digest, file))) => (Digest::parse(digest), media_type::of(Path::new(file))),
            (Some(_), Some(_)) => return Err(InputError::new("there is a text and a file", "keep one of them")),
            (None, None) => return Err(give("either a text or a file")),
        };
        let found = digest.and_then(|digest| Some((digest, documents.size_for(member, &digest)?)));
        let (digest, bytes) =
            found.ok_or_else(|| InputError::new("the file is not here for you", "choose it again"))?;
        // A file's own name often is a person's.
        let called = name.replace("documents", "text").replace(['.', '_'], "-") + &media_type::ending(media_type);
        Ok(json!({ "digest": digest.to_string(), "bytes": bytes, "media_type": media_type, "name": called }))
    }
}
