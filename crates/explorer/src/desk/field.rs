//! The fields of a form, out of the schema of a record's body.

use plenary_core::{Date, Moment};
use plenary_procedure::{record::RecordType, values::Spelled as _};
use serde_json::Value;

use crate::page::format;

/// A field.
#[derive(Clone)]
pub(super) struct Field {
    pub(super) name: String,
    pub(super) says: String,
    pub(super) is_required: bool,
    /// Whether it is asked at first sight.
    pub(super) is_usual: bool,
    pub(super) shape: Shape,
}

/// What a field holds.
#[derive(Clone)]
pub(super) enum Shape {
    /// A short text, with the words that describe its form.
    Line(String),
    Date,
    Moment,
    Number,
    /// One of a closed list.
    Word(Vec<Choice>),
    /// One of what the ledger holds.
    Known(Vec<Choice>),
    Document,
    Deadline,
    Start,
    Zone,
    Table(Vec<Field>),
    /// One of these fields; a word alone stands in the field `WORD`.
    Either(Vec<Field>),
    List(Box<Self>),
    /// Texts by names.
    Map,
}

/// See `Shape::Either`.
pub(super) const WORD: &str = "choice";

/// Something that can be chosen.
#[derive(Clone)]
pub(super) struct Choice {
    pub(super) value: String,
    pub(super) label: String,
    pub(super) says: String,
}

impl Choice {
    pub(super) fn new(value: &str, label: String) -> Self {
        Self { value: value.to_owned(), label, says: String::new() }
    }
}

impl Field {
    /// One that may be left out.
    pub(super) fn optional(name: &str, says: &str, shape: Shape) -> Self {
        Self { name: name.to_owned(), says: says.to_owned(), is_required: false, is_usual: false, shape }
    }
}

/// What the field at a path is called; those that begin with `_` are about the record, and no part of its body.
pub(super) fn label(path: &str) -> String {
    format::title(path.rsplit('.').next().unwrap_or_default().trim_start_matches('_'))
}

/// The fields of a type's body.
pub(super) fn of(act: RecordType) -> Vec<Field> {
    let schema = act.schema();
    fields(&schema, &schema)
}

fn text<'a>(schema: &'a Value, name: &str) -> &'a str {
    schema.get(name).and_then(Value::as_str).unwrap_or_default()
}

fn list<'a>(schema: &'a Value, name: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    schema.get(name).and_then(Value::as_array).into_iter().flatten()
}

fn description(schema: &Value) -> String {
    text(schema, "description").replace('\n', " ").replace('`', "")
}

fn fields(root: &Value, schema: &Value) -> Vec<Field> {
    let field = |(name, own): (&String, &Value)| {
        let is_required = list(schema, "required").any(|it| it == name);
        Field {
            name: name.clone(),
            says: description(own),
            is_required,
            is_usual: is_required || own.get("x-usual").is_some(),
            shape: shape(root, own),
        }
    };
    let mut fields: Vec<Field> =
        schema.get("properties").and_then(Value::as_object).into_iter().flatten().map(field).collect();
    fields.sort_by_key(|field| list(schema, "x-order").position(|it| *it == field.name));
    fields
}

fn shape(root: &Value, schema: &Value) -> Shape {
    let reference = text(schema, "$ref");
    match reference.rsplit('/').next() {
        Some("Document") => return Shape::Document,
        Some("Deadline") => return Shape::Deadline,
        Some("Start") => return Shape::Start,
        Some("Zone") => return Shape::Zone,
        _ => {}
    }
    if let Some(meant) =
        reference.strip_prefix('#').and_then(|pointer| root.pointer(pointer)).or_else(|| list(schema, "anyOf").next())
    {
        return shape(root, meant);
    }
    if let Some(items) = schema.get("items") {
        return Shape::List(Box::new(shape(root, items)));
    }
    let kind = list(schema, "type").next().and_then(Value::as_str).unwrap_or_else(|| text(schema, "type"));
    match (kind, text(schema, "title")) {
        ("integer", _) => Shape::Number,
        ("object", _) if schema.get("properties").is_some() => Shape::Table(fields(root, schema)),
        ("object", _) => Shape::Map,
        (_, Date::FORM) => Shape::Date,
        (_, Moment::FORM) => Shape::Moment,
        (_, form) => alternatives(root, schema).unwrap_or_else(|| Shape::Line(form.to_owned())),
    }
}

fn alternatives(root: &Value, schema: &Value) -> Option<Shape> {
    let (mut words, mut tables) = (Vec::new(), Vec::new());
    for one in list(schema, "oneOf").chain([schema]) {
        let own = one.get("const").into_iter().chain(list(one, "enum")).filter_map(Value::as_str);
        words.extend(own.map(|word| Choice { says: description(one), ..Choice::new(word, format::title(word)) }));
        tables.extend(fields(root, one).into_iter().map(|it| Field::optional(&it.name, &description(one), it.shape)));
    }
    let words = (!words.is_empty()).then_some(Shape::Word(words));
    if tables.is_empty() {
        return words;
    }
    Some(Shape::Either(words.map(|words| Field::optional(WORD, "", words)).into_iter().chain(tables).collect()))
}
