//! Forms: an example of a record's body as a person fills it in, made out of the schema of the body.
//!
//! What a value stands for in a form, such as `{ file = "notice.pdf" }` for a document's digest, size and media type,
//! is read in `plenary-cli`.

use serde_json::Value;

use crate::{
    record::RecordType,
    values::fields::{FORM, ORDER, USUAL},
};

/// The longest line of a form.
const WIDTH: usize = 120;

/// A file, and several of them.
const ONE_FILE: &str = "{ file = \"text.pdf\" }";
const FILES: &str = "[{ file = \"text.docx\" }, { file = \"data.csv\" }]";

/// The form of a type: each field with what it means, and those that may be left out as comments.
pub fn example(record_type: RecordType) -> String {
    let schema = record_type.schema();
    let mut form = Form { root: &schema, text: String::new() };
    form.explain(&format!("{record_type}: {}", lower_first(record_type.says())));
    form.explain(&format!("Signed by {}.", signers(record_type)));
    form.fields(&schema, &Place { path: String::new(), is_left_out: false, usual: None });
    form.text
}

/// The sets of signers of a type, in words.
pub fn signers(record_type: RecordType) -> String {
    let sets = record_type.signing().iter().map(|set| {
        let words: Vec<&str> = set.iter().map(|capacity| capacity.as_str()).collect();
        words.join(" and ")
    });
    let mut text = sets.collect::<Vec<_>>().join("; or ");
    if let Some(capacity) = record_type.about().several {
        text.push_str(&format!(", of whom several may sign as {capacity}"));
    }
    text
}

/// Where fields stand.
struct Place<'a> {
    /// The table, such as `decision`.
    path: String,
    /// Whether the whole table may be left out, so that its lines are comments.
    is_left_out: bool,
    /// The fields that are usually stated in this table of this type.
    usual: Option<&'a Value>,
}

impl Place<'_> {
    /// Whether the form states the field, rather than show it as a comment.
    fn states(&self, field: &Field<'_>) -> bool {
        let is_listed =
            || self.usual.and_then(Value::as_array).is_some_and(|list| list.iter().any(|one| one == field.name));
        !self.is_left_out && (field.is_required || field.schema.get(USUAL) == Some(&Value::Bool(true)) || is_listed())
    }
}

struct Form<'a> {
    root: &'a Value,
    text: String,
}

/// A field of a body, or of a table in it.
struct Field<'a> {
    name: &'a str,
    schema: &'a Value,
    is_required: bool,
}

impl<'a> Form<'a> {
    /// Single values first, since in TOML a table goes on until the next one begins.
    fn fields(&mut self, schema: &'a Value, place: &Place<'a>) {
        let fields = fields_of(schema);
        let (tables, values): (Vec<_>, Vec<_>) =
            fields.into_iter().partition(|field| self.table(field.schema).is_some());
        for (at, field) in values.iter().enumerate() {
            if place.path.is_empty() || 0 < at {
                self.text.push('\n');
            }
            self.describe(field);
            let line = format!("{} = {}", field.name, self.value(field.schema, field.name));
            self.line(&line, !place.states(field));
        }
        for field in tables {
            self.text.push('\n');
            self.describe(&field);
            let path =
                if place.path.is_empty() { field.name.to_owned() } else { format!("{}.{}", place.path, field.name) };
            let is_left_out = !place.states(&field);
            let Some((table, is_list)) = self.table(field.schema) else { continue };
            let header = if is_list { format!("[[{path}]]") } else { format!("[{path}]") };
            self.line(&header, is_left_out);
            self.fields(table, &Place { path, is_left_out, usual: field.schema.get(USUAL) });
        }
    }

    fn describe(&mut self, field: &Field<'a>) {
        let says = field.schema.get("description").and_then(Value::as_str).unwrap_or_default().replace('\n', " ");
        let mut says = if field.is_required { says } else { format!("Optional: {}", lower_first(&says)) };
        let words = self.words(field.schema);
        if !words.is_empty() {
            says.push_str(&format!(" Words: {}.", words.join(", ")));
        }
        self.explain(&says);
    }

    /// Writes a sentence as comments.
    fn explain(&mut self, says: &str) {
        let mut line = "#".to_owned();
        for word in says.split(' ').filter(|word| !word.is_empty()) {
            if WIDTH <= line.chars().count().saturating_add(word.chars().count()) {
                self.line(&line, false);
                "#".clone_into(&mut line);
            }
            line.push(' ');
            line.push_str(word);
        }
        self.line(&line, false);
    }

    fn line(&mut self, line: &str, is_comment: bool) {
        let sign = if is_comment { "# " } else { "" };
        self.text.extend([sign, line, "\n"]);
    }

    /// The schema that `schema` refers to, or itself; that of a value which may be left out is the value's.
    fn resolve(&self, schema: &'a Value) -> &'a Value {
        if let Some(name) = schema.get("$ref").and_then(Value::as_str) {
            let found = name.strip_prefix('#').and_then(|pointer| self.root.pointer(pointer));
            return found.map_or(schema, |found| self.resolve(found));
        }
        let either = schema.get("anyOf").and_then(Value::as_array).and_then(|either| either.first());
        either.map_or(schema, |first| self.resolve(first))
    }

    /// The fields of a value that a form writes as a table of its own, and whether it is a list of such tables.
    fn table(&self, schema: &'a Value) -> Option<(&'a Value, bool)> {
        if schema.get(FORM).is_some() || schema.get("examples").is_some() {
            return None;
        }
        let schema = self.resolve(schema);
        let is_table = |schema: &Value| schema.get("properties").is_some() && schema.get(FORM).is_none();
        match schema.get("items").map(|items| self.resolve(items)) {
            Some(items) => is_table(items).then_some((items, true)),
            None => is_table(schema).then_some((schema, false)),
        }
    }

    /// An example of a value.
    fn value(&self, schema: &'a Value, name: &str) -> String {
        if let Some(form) = schema.get(FORM).and_then(Value::as_str) {
            // A file is called after what it is.
            return form.replace("document.pdf", &format!("{}.pdf", name.replace('_', "-")));
        }
        if let Some(example) = schema.get("examples").and_then(|examples| examples.get(0)) {
            return written(example);
        }
        let resolved = self.resolve(schema);
        if resolved != schema {
            return self.value(resolved, name);
        }
        if let Some(items) = schema.get("items") {
            let item = self.value(items, "text");
            return if item == ONE_FILE { FILES.to_owned() } else { format!("[{item}]") };
        }
        match self.words(schema).first() {
            Some(word) => format!("\"{word}\""),
            None => "1".to_owned(),
        }
    }

    /// The words of a closed list.
    fn words(&self, schema: &'a Value) -> Vec<&'a str> {
        let schema = self.resolve(schema);
        if let Some(items) = schema.get("items") {
            return self.words(items);
        }
        let listed = |name| schema.get(name).and_then(Value::as_array).into_iter().flatten();
        let described = listed("oneOf").flat_map(|choice| {
            let alone = choice.get("const").into_iter();
            alone.chain(choice.get("enum").and_then(Value::as_array).into_iter().flatten())
        });
        listed("enum").chain(described).filter_map(Value::as_str).collect()
    }
}

/// The fields of a schema, as they are declared.
fn fields_of(schema: &Value) -> Vec<Field<'_>> {
    let names = schema.get(ORDER).and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str);
    let required = schema.get("required").and_then(Value::as_array);
    names
        .filter_map(|name| {
            let is_required = required.is_some_and(|required| required.iter().any(|one| one == name));
            Some(Field { name, schema: schema.get("properties")?.get(name)?, is_required })
        })
        .collect()
}

/// A value as TOML writes it; lists of texts and numbers are written alike in JSON.
fn written(value: &Value) -> String {
    match value {
        Value::Array(list) => format!("[{}]", list.iter().map(written).collect::<Vec<_>>().join(", ")),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Object(_) => value.to_string(),
    }
}

fn lower_first(says: &str) -> String {
    let mut letters = says.chars();
    let first = letters.next().map_or_default(|letter| letter.to_lowercase().to_string());
    first + letters.as_str()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Calls `check` with every field of the type's body, and of the tables in it.
    fn each_field(record_type: RecordType, check: &dyn Fn(&str, &Value)) {
        fn walk(value: &Value, check: &dyn Fn(&str, &Value)) {
            for field in fields_of(value) {
                check(field.name, field.schema);
            }
            let inner = value.as_object().into_iter().flat_map(|members| members.values());
            let inner = inner.chain(value.as_array().into_iter().flatten());
            inner.for_each(|value| walk(value, check));
        }
        walk(&record_type.schema(), check);
    }

    #[test]
    fn every_type_says_what_it_does_and_explains_each_field() {
        for record_type in RecordType::all() {
            assert!(
                record_type.says().ends_with('.') && 10 < record_type.says().len(),
                "{record_type} has no sentence"
            );
            assert!(!record_type.signing().is_empty(), "{record_type} could never be signed");
            let schema = record_type.schema();
            let properties = schema.get("properties").and_then(Value::as_object).unwrap();
            assert_eq!(properties.len(), fields_of(&schema).len(), "{record_type} has fields without an order");
            each_field(record_type, &|name, schema| {
                assert!(schema.get("description").is_some(), "{record_type}: nothing explains {name}");
            });
        }
    }

    #[test]
    fn a_form_shows_each_field_once_and_in_order() {
        for record_type in RecordType::all() {
            let form = example(record_type);
            let schema = record_type.schema();
            for field in fields_of(&schema) {
                let starts = [format!("{} = ", field.name), format!("[{}]", field.name), format!("[[{}]]", field.name)];
                let is_it = |line: &&str| {
                    let line = line.trim_start_matches("# ");
                    starts.iter().any(|start| line.starts_with(start.as_str()))
                };
                assert!(form.lines().any(|line| is_it(&line)), "{record_type}: the form lacks {}", field.name);
            }
            assert!(form.lines().all(|line| line.chars().count() <= WIDTH), "{record_type} has a long line");
        }
    }

    #[test]
    fn what_may_be_left_out_is_a_comment() {
        let form = example(RecordType::MEETING_ANNOUNCE);
        let expected = "\
# meeting.announce: announces a meeting.
# Signed by secretariat; or chair and secretariat.

# Its label, such as `1`.
meeting = \"1\"
";
        assert!(form.starts_with(expected), "{form}");
        assert!(
            form.contains("\n# Optional: the notice as it was sent.\n# notice = { file = \"notice.pdf\" }\n"),
            "{form}"
        );
        assert!(form.ends_with("# reason = \"importance\"\n"), "{form}");
    }
}
