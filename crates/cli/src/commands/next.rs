//! `plenary next`: what waits for the holder of the key, as the page *My work* lists it, each with its command.

use std::collections::BTreeMap;

use plenary_procedure::{form::example, record::RecordType, values::text::deliverable_of};
use serde::{Deserialize, Serialize};

use crate::{
    client::session::Session,
    exit::Exit,
    forms::{commands, record::fill},
    problem::Problem,
    screen::Screen,
    submission::transfer,
    text::quoted,
};

#[derive(Deserialize, Serialize)]
struct Task {
    what: String,
    summary: String,
    until: Option<String>,
    #[serde(skip_serializing)]
    acts: Vec<Act>,
    /// Written here, and never by the node: people paste them into a shell.
    #[serde(skip_deserializing)]
    commands: Vec<String>,
}

#[derive(Deserialize)]
struct Act {
    r#type: String,
    fields: BTreeMap<String, String>,
}

/// Lists it.
pub fn run(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let reader = transfer::reader(session)?;
    let who = reader.rsplit('/').next().unwrap_or_default();
    let path = format!("/groups/{}/work/{who}.json", session.group()?);
    let served = session.remote.ask(async |client| client.get(&path).await)?;
    let mut tasks: Vec<Task> = serde_json::from_slice(&served.bytes).map_err(|_| {
        Problem::not_found(
            "this node does not tell what waits in that group",
            "check --group, or ask a node with a newer program",
        )
    })?;
    for task in &mut tasks {
        task.commands = task.acts.iter().filter_map(Act::commands).flatten().collect();
    }
    for partial in transfer::ask(session, async |client| client.pending().await)? {
        let (record, file) = (partial.record(), format!("{:.16}.record", partial.id().to_hex()));
        tasks.extend(partial.next_signer().filter(|next| next.who.as_str() == who).map(|_| Task {
            what: "Signature".into(),
            summary: format!("{} waits for yours", record.record_type),
            until: Some(record.expires.to_string()),
            acts: Vec::new(),
            commands:
                ["collect --out .".into(), format!("sign {file}")].map(|rest| format!("plenary record {rest}")).into(),
        }));
    }
    tasks.sort_by_key(|task| (task.until.is_none(), task.until.clone()));
    for Task { what, summary, until, commands, .. } in &tasks {
        let until = until.as_ref().map_or_default(|until| format!(", until {until}"));
        screen.show(&format!("{what}: {summary}{until}").replace('\n', " "))?;
        commands.iter().try_for_each(|command| screen.show(&format!("  {command}")))?;
    }
    if tasks.is_empty() {
        screen.show("nothing waits for you")?;
    }
    screen.json(&tasks)?;
    screen.done(if tasks.is_empty() {
        "plenary meeting list"
    } else {
        "one of these; words in capitals are yours to fill in"
    })
}

impl Act {
    fn commands(&self) -> Option<Vec<String>> {
        let field = |name: &str| self.fields.get(name).map(quoted);
        let called = || Some(quoted(deliverable_of(self.fields.get("call")?)));
        let verb = match self.r#type.as_str() {
            "meeting.register" => {
                return ["onsite", "remote"]
                    .iter()
                    .map(|mode| Some(format!("plenary register {} --mode {mode}", field("meeting")?)))
                    .collect();
            }
            "position" => format!("{} {}", field("value")?, called()?),
            "objection.raise" => format!("object {} --clause CLAUSE --reasons FILE", called()?),
            "objection.respond" => format!("reply {} FILE", field("objection")?),
            "objection.withdraw" => format!("withdraw {}", field("objection")?),
            "objection.dispose" => format!("dispose {} --as-being OUTCOME --reason FILE", field("objection")?),
            "call.close" => format!("close {}", called()?),
            "determine" => format!("conclude {} --statement FILE", called()?),
            "transmit" => format!("transmit {} --to MEETING --starts DATE", field("deliverables")?),
            word => return Some(self.by_form(RecordType::parse(word)?)),
        };
        Some(vec![format!("plenary deliverable {verb}")])
    }

    fn by_form(&self, record_type: RecordType) -> Vec<String> {
        let (command, form) = (commands::line(record_type), example(record_type));
        let values = self
            .fields
            .iter()
            .map(|(name, value)| format!("{name}={value}"))
            .filter(|value| fill(&form, value).is_ok());
        let values: String = values.map(|value| format!(" --set {}", quoted(value))).collect();
        vec![
            format!("{command} --example{values} > {record_type}.toml"),
            format!("{command} {record_type}.toml    # once you have completed it"),
        ]
    }
}
