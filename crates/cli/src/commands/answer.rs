//! Answers that need no code of their own: a table for each says which of its members are shown.

use std::time::Duration;

use plenary_core::Object;
use plenary_rpc::client::Client;
use serde_json::Value;

use crate::{
    client::session::Session,
    exit::Exit,
    problem::Problem,
    screen::Screen,
    text::{facts, table},
};

/// An answer, and how it is shown.
pub struct Answer {
    /// The method that gives it.
    pub method: &'static str,
    /// The parts that are shown, from top to bottom.
    pub parts: &'static [Part],
    /// What can be typed next.
    pub next: &'static str,
}

/// A part of an answer: a list is written as a table, anything else as lines.
pub struct Part {
    /// Where it stands in the answer, as a JSON pointer.
    pub at: &'static str,
    /// The members that are shown: a label, and a JSON pointer into the part or into each of its items.
    pub members: &'static [(&'static str, &'static str)],
}

/// Asks for an answer, and shows it.
pub fn show(
    answer: &Answer,
    params: impl IntoIterator<Item = (&'static str, Value)>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let params: Object = params.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
    let params = Value::Object(params);
    let call = async |client: &Client| client.call(answer.method, params.clone(), Duration::ZERO).await;
    let found = session.remote.ask(call)?;
    screen.json(&found)?;
    let parts: Vec<String> = answer.parts.iter().map(|part| part.write(&found)).collect();
    screen.show(&parts.join("\n"))?;
    session.show_notice(screen)?;
    if let Some(cursor) = found.get("next_cursor").and_then(Value::as_str) {
        screen.say(&format!("there are more: --cursor {cursor}"));
    }
    if found.get("is_cut") == Some(&Value::Bool(true)) {
        screen.say("this is only its beginning: there is more than a node tells at once");
    }
    screen.done(answer.next)
}

impl Part {
    fn write(&self, answer: &Value) -> String {
        let row = |item: &Value| self.members.iter().map(|(_, at)| text(item.pointer(at))).collect();
        match answer.pointer(self.at) {
            Some(Value::Array(items)) => {
                let heading: Vec<&str> = self.members.iter().map(|(name, _)| *name).collect();
                table(&heading, items.iter().map(row))
            }
            found => {
                let found = found.unwrap_or(&Value::Null);
                facts(
                    &self
                        .members
                        .iter()
                        .map(|(name, at)| (*name, found.pointer(at).map(|it| text(Some(it)))))
                        .collect::<Vec<_>>(),
                )
            }
        }
    }
}

/// A member as text.
fn text(member: Option<&Value>) -> String {
    match member {
        None | Some(Value::Null) => "-".to_owned(),
        Some(Value::String(text)) => text.clone(),
        Some(Value::Array(items)) if items.is_empty() => "none".to_owned(),
        Some(Value::Array(items)) => items.iter().map(|item| text(Some(item))).collect::<Vec<_>>().join(", "),
        Some(other) => other.to_string(),
    }
}
