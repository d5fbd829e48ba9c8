//! The OpenRPC document, written from the table of methods.
//!
//! It is written for those who generate clients from it: by what names the
//! types go, and what a generator makes of a schema, is tried in
//! `crates/cli/tests/clients`.

use plenary_procedure::record::Category;
use schemars::{Schema, SchemaGenerator, generate::SchemaSettings};
use serde_json::{Map, Value, json};

use crate::{
    answer::EventsNotification,
    fault::FaultData,
    methods::{self, Method, Param},
    reason::Reason,
};

/// One example for each method, as a test ledger answers it.
const EXAMPLES: &str = include_str!("examples.json");

/// What can go wrong with any method.
const ALWAYS: [Reason; 4] = [Reason::RATE_LIMITED, Reason::TIMED_OUT, Reason::INTERNAL, Reason::UNKNOWN_PARAM];

/// The codes with which the rules refuse a record, each with one of its many reasons.
const REFUSALS: [(Category, &str); 5] = [
    (Category::Signature, "unknown_key"),
    (Category::Role, "role_not_held"),
    (Category::Rule, "not_recorded"),
    (Category::Conflict, "already_recorded"),
    (Category::Document, "reservations_missing"),
];

/// The document's text, with a line feed at its end.
pub fn document() -> String {
    let document = value(&methods::all());
    let mut text = serde_json::to_string_pretty(&document).unwrap_or_default();
    text.push('\n');
    text
}

fn value(methods: &[Method]) -> Value {
    let examples: Map<String, Value> = serde_json::from_str(EXAMPLES).unwrap_or_default();
    let mut settings = SchemaSettings::draft07();
    settings.definitions_path = "/components/schemas".into();
    let mut generator = settings.into_generator();
    generator.subschema_for::<FaultData>();
    generator.subschema_for::<EventsNotification>();
    let methods: Vec<Value> =
        methods.iter().map(|method| describe(method, examples.get(method.info.name), &mut generator)).collect();
    let errors: Map<String, Value> =
        Reason::ALL.iter().map(|reason| (reason.as_str().to_owned(), error(*reason))).collect();
    json!({
        "openrpc": "1.3.2",
        "info": {
            "title": "Plenary",
            "description": "A permissioned ledger for the records of a standards focus group. \
                Final means that the validators agreed on the order of records, and says nothing about what the group agreed on.",
            "license": { "name": "Apache-2.0" },
            "version": env!("CARGO_PKG_VERSION"),
        },
        "servers": [{ "name": "a node of this machine", "url": "http://localhost:8645/rpc" }],
        "methods": methods,
        "components": { "errors": errors, "schemas": schemas(generator) },
    })
}

/// The types of the answers, each with its name as its title.
fn schemas(mut generator: SchemaGenerator) -> Map<String, Value> {
    let mut schemas = generator.take_definitions(true);
    for (name, schema) in schemas.iter_mut().filter_map(|(name, schema)| Some((name, schema.as_object_mut()?))) {
        schema.insert("title".into(), name.as_str().into());
        if let Some(words) = words(schema) {
            schema.remove("oneOf");
            schema.insert("type".into(), "string".into());
            schema.insert("enum".into(), words);
        }
        let required = schema.get("required").and_then(Value::as_array).cloned().unwrap_or_default();
        let properties = schema.get_mut("properties").and_then(Value::as_object_mut);
        for (name, property) in properties.into_iter().flatten() {
            // What may be left out says so, lest a client insists on it.
            if let Some(property) = property.as_object_mut().filter(|_| !required.contains(&name.as_str().into())) {
                let nothing = match property.get("type").and_then(Value::as_str) {
                    Some("array") => json!([]),
                    Some("object") => json!({}),
                    Some("boolean") => json!(false),
                    Some(_) | None => Value::Null,
                };
                property.entry("default").or_insert(nothing);
            }
        }
    }
    schemas
}

/// The words of a closed list, which is described as a choice of constants.
fn words(schema: &Map<String, Value>) -> Option<Value> {
    schema
        .get("oneOf")?
        .as_array()?
        .iter()
        .map(|choice| choice.get("const").cloned())
        .collect::<Option<_>>()
        .map(Value::Array)
}

fn describe(method: &Method, example: Option<&Value>, generator: &mut SchemaGenerator) -> Value {
    let info = method.info;
    let params: Vec<Value> = info.params.iter().map(describe_param).collect();
    let refusals = REFUSALS.iter().filter(|_| info.name == "ledger_submitRecord");
    let errors: Vec<Value> = info
        .errors
        .iter()
        .chain(&ALWAYS)
        .map(|reason| json!({ "code": reason.code(), "message": reason.as_str() }))
        .chain(refusals.map(|(category, reason)| json!({ "code": category.code(), "message": reason })))
        .collect();
    let mut description = json!({
        "name": info.name,
        "summary": info.summary,
        "paramStructure": "either",
        "params": params,
        "result": { "name": "result", "schema": result(method, generator) },
        "errors": errors,
    });
    if let (Some(example), Some(members)) = (example, description.as_object_mut()) {
        members.insert("examples".into(), json!([describe_example(info.params, example)]));
    }
    description
}

fn result(method: &Method, generator: &mut SchemaGenerator) -> Schema {
    let mut schema = (method.result)(generator);
    // A type of its own has a name; a list is called after the method.
    if schema.get("$ref").is_none() {
        schema.insert("title".into(), format!("{}_answer", method.info.name).into());
    }
    schema
}

fn describe_param(param: &Param) -> Value {
    let mut schema = param.kind.schema();
    if let Some(schema) = schema.as_object_mut() {
        schema.insert("title".into(), format!("{:?}Param", param.kind).into());
    }
    json!({
        "name": param.name,
        "description": param.description,
        "required": param.required,
        "schema": schema,
    })
}

fn describe_example(params: &[Param], example: &Value) -> Value {
    let given = params.iter().filter_map(|param| {
        let value = example.get("params")?.get(param.name)?;
        Some(json!({ "name": param.name, "value": value }))
    });
    json!({
        "name": "example",
        "params": given.collect::<Vec<_>>(),
        "result": { "name": "result", "value": example.get("result") },
    })
}

fn error(reason: Reason) -> Value {
    json!({
        "code": reason.code(),
        "message": reason.as_str(),
        "data": { "reason": reason.as_str(), "rule": reason.rule(), "remedy": reason.remedy() },
    })
}
