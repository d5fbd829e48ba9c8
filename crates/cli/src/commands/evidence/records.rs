//! `plenary records`: what was recorded, in the order of the log.

use plenary_core::Subject;
use plenary_rpc::{
    answer::{Page, Record, RecordLine, Sequel},
    client::Part,
};
use serde::Serialize;

use crate::{
    args::{RecordsVerb, values::parse_record_type},
    client::{lookup, session::Session},
    commands::evidence::tail,
    exit::Exit,
    problem::Problem,
    screen::{Screen, record},
};

/// Carries out a verb.
pub fn run(verb: &RecordsVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        RecordsVerb::List { record_type: Some(word), meeting, .. } => {
            let record_type = parse_record_type("--type", word)?;
            let mut page = all(session, about(meeting.as_deref(), session)?.as_ref())?;
            page.items.retain(|line| line.record_type == record_type.as_str());
            list(session, screen, &page)
        }
        RecordsVerb::List { record_type: None, meeting, cursor, limit } => {
            let subject = about(meeting.as_deref(), session)?;
            let part = Part { limit: *limit, cursor: cursor.clone() };
            let page = session.remote.ask(async |client| client.records(subject.as_ref(), &part).await)?;
            list(session, screen, &page)
        }
        RecordsVerb::Tail(args) => tail::run(args, session, screen),
        RecordsVerb::Show { id } => show(session, screen, id),
    }
}

fn about(meeting: Option<&str>, session: &Session<'_>) -> Result<Option<Subject>, Problem> {
    meeting.map(|label| session.subject(&format!("meeting/{label}"))).transpose()
}

fn all(session: &Session<'_>, subject: Option<&Subject>) -> Result<Page<RecordLine>, Problem> {
    session.remote.all(async |client, part| client.records(subject, part).await)
}

fn list(session: &Session<'_>, screen: &mut Screen<'_>, page: &Page<RecordLine>) -> Result<Exit, Problem> {
    screen.json(page)?;
    screen.show(&record::table(&page.items))?;
    session.show_notice(screen)?;
    match &page.next_cursor {
        Some(cursor) => {
            screen.say("there are more records");
            screen.done(&format!("plenary records list --cursor {cursor}"))
        }
        None => screen.done("plenary records show ID"),
    }
}

/// A record, with what later ones say of it.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    record: &'a Record,
    #[serde(skip_serializing_if = "Option::is_none")]
    sequel: Option<Sequel>,
}

fn show(session: &Session<'_>, screen: &mut Screen<'_>, id: &str) -> Result<Exit, Problem> {
    let record = lookup::find(session, id)?;
    let sequel = match session.remote.ask(async |client| client.sequel(record.line.id.0).await) {
        // A node with an earlier program does not tell.
        Err(problem) if problem.is_refusal("unknown_method") => None,
        told => Some(told?),
    };
    screen.show(&(record::describe(&record) + &sequel.as_ref().map_or_default(record::sequel)))?;
    screen.json(&Shown { record: &record, sequel })?;
    session.show_notice(screen)?;
    screen.done(&format!("plenary receipt get {}", record.line.id))
}
