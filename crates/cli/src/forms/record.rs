//! Records that are written by their forms, whatever their type.

use plenary_core::{Name, Object, PartialRecord};
use plenary_input::timezone;
use plenary_procedure::{
    form::example,
    record::{Reach, RecordType},
    values::Pid,
};
use serde_json::Value;

use crate::{
    args::forms::FormArgs,
    client::session::Session,
    exit::Exit,
    forms::{commands, form},
    problem::Problem,
    screen::{Screen, record},
    submission::{self, FollowUp, document, draft::Draft, signers},
    text::{plain, quoted},
};

/// Writes a record of a type, or prints its form.
pub fn run(
    record_type: RecordType,
    args: &FormArgs,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let Some(path) = args.form.as_ref().filter(|_| !args.example) else {
        screen
            .file("example", &args.values.iter().try_fold(example(record_type), |form, value| fill(&form, value))?)?;
        return screen.done(&format!("{} FORM.toml    (the example with your content)", commands::line(record_type)));
    };
    let body = form::read(record_type, path, &mut |path| document::read(path, session, screen))?;
    write((record_type, body), args, session, screen)
}

/// A form with `FIELD=VALUE` in place of what it has in that field.
pub fn fill(form: &str, typed: &str) -> Result<String, Problem> {
    let (field, value) = typed.split_once('=').unwrap_or((typed, ""));
    let (start, mut lines) =
        (format!("{field} = "), form.lines().take_while(|line| !line.trim_start_matches("# ").starts_with('[')));
    let Some((line, example)) =
        lines.find_map(|line| Some((line, line.trim_start_matches("# ").strip_prefix(&start)?)))
    else {
        return Err(Problem::usage(format!("the form has no field {field:?}"), "look at it with --example alone"));
    };
    let value = match (example.chars().next(), toml::Value::from(value)) {
        (Some('"'), text) => text.to_string(),
        (Some('['), text) => format!("[{text}]"),
        _ => value.to_owned(),
    };
    Ok(form.replacen(&format!("\n{line}\n"), &format!("\n{start}{value}\n"), 1))
}

/// Signs and sends a record with this body, or passes it on.
pub fn write(
    (record_type, body): (RecordType, Object),
    args: &FormArgs,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let at = args.at.as_deref().map(timezone::moment).transpose()?;
    let key = if args.unsigned { None } else { Some(session.key()?) };
    let group = group(record_type, &body, session)?;
    let asked = signers::SigningRequest {
        record_type,
        group: group.as_ref(),
        body: &body,
        others: signers::others(&args.others)?,
    };
    let signers = signers::signers(&asked, key.as_ref(), session)?;
    screen.say(&describe(record_type, &body));
    let draft = Draft { record_type, group, at, body, signers };
    let follow_up = match &args.form {
        Some(path) => {
            let next = format!("plenary verify receipt {}.receipt", quoted(path));
            FollowUp { document: Some(path.clone()), next }
        }
        None => FollowUp::then("plenary records list"),
    };
    match key {
        Some(key) => submission::send(session, screen, &key, &draft, &follow_up),
        None => {
            let partial = PartialRecord::unsigned(draft.line(session.ledger()?, session.machine.now())?)?;
            if session.settings.is_dry_run {
                return submission::show_dry_run(session, screen, &partial, "nothing was written (dry run)");
            }
            submission::enclosures::enclose(&submission::path(&partial), &draft.body, session, screen)?;
            submission::pass_on(screen, &partial, &submission::path(&partial))
        }
    }
}

/// The group that a record names.
fn group(record_type: RecordType, body: &Object, session: &Session<'_>) -> Result<Option<Name>, Problem> {
    let is_group_s = match record_type.reach() {
        Reach::Group | Reach::Founding => true,
        Reach::Ledger => false,
        // About a participant or a subject of a group it names the group, about an organisation none.
        Reach::Either => match body.get("subject").and_then(Value::as_str) {
            Some(subject) => !subject.starts_with("organization/"),
            None => body.get("who").and_then(Value::as_str).and_then(Pid::parse).is_some(),
        },
    };
    if is_group_s { Ok(Some(session.group()?.clone())) } else { Ok(None) }
}

/// What is about to be signed, with every field.
fn describe(record_type: RecordType, body: &Object) -> String {
    format!("type       {record_type}: {}\n{}", plain(record_type.says()), record::body(body))
}
