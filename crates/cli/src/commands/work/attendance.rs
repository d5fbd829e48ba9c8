//! The list of participants as the secretariat keeps it: a table of a spreadsheet.
//!
//! The ledger gets counts and a root, and each person on the list gets a proof of
//! their entry ([`plenary_procedure::meeting::attendee`]).

use std::{collections::BTreeSet, fs, path::Path};

use plenary_core::Digest;
use plenary_input::attendance::{
    List,
    rows::{self, Row},
};
use plenary_procedure::{
    meeting::{
        attendance::{AttendanceSeal, ParticipantListReport},
        attendee::{Attendee, LISTED_BYTES_MAX, Listed},
    },
    record::RecordType,
    state::Counts,
};
use plenary_rpc::answer::Record;
use serde_json::json;
use toml::Table;

use crate::{
    args::values::parse,
    client::{lookup, session::Session},
    commands::work::vault,
    exit::Exit,
    files::{self, write_own},
    forms::commands,
    problem::Problem,
    screen::Screen,
    text::{plain, quoted},
};

/// The name of the list among the files that are written.
const LIST: &str = "participants.csv";

/// The longest list that is read, in bytes.
const BYTES_MAX: usize = 8 << 20;

/// Counts a list, and writes the form, the list with its salts, and what proves each entry.
pub fn count(
    file: &Path,
    (meeting, vault, out): (Option<&str>, Option<&Path>, &Path),
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let (mut rows, unused) = rows::read(file, &files::read_file(file, BYTES_MAX)?)?;
    if !unused.is_empty() {
        screen.say(&format!("not used   these columns, which go nowhere: {}", unused.join(", ")));
    }
    let walk_ins = meeting.map(|meeting| walk_ins(meeting, &mut rows, vault, session)).transpose()?.flatten();
    let list = List::of(rows)?;
    let counts = list.counts(lookup::parameters(session)?.smallest_cell);
    let (root, listed) = list.prove()?;
    let (record_type, mut form) = match meeting {
        Some(meeting) => (RecordType::ATTENDANCE_SEAL, Table::from_iter([("meeting".to_owned(), meeting.into())])),
        None => (RecordType::PARTICIPANT_LIST_REPORT, of_report(session)?),
    };
    form.insert("root".to_owned(), root.to_string().into());
    form.insert("list".to_owned(), Table::from_iter([("file".to_owned(), LIST.into())]).into());
    let defect = |_| Problem::Defect("a form cannot be written");
    form.insert("counts".to_owned(), toml::Value::try_from(&counts).map_err(defect)?);
    form.extend(walk_ins.map(|count| ("walk_ins".to_owned(), count.into())));
    let mut form = toml::to_string(&form).map_err(defect)?;
    if meeting.is_some() && walk_ins.is_none() {
        form.insert_str(0, "# How many had not registered cannot be told from this list: state it.\n# walk_ins = 0\n");
        screen.say(
            "warn       it cannot be told who had registered: the list has no pids, and no vault has all their names; \
             add the column pid, give --vault, or state walk_ins in the form",
        );
    }

    fs::create_dir_all(out).map_err(|error| Problem::file(out, error))?;
    let path = out.join(format!("{record_type}.toml"));
    let mut files = vec![(out.join(LIST), list.to_csv()?.into_bytes())];
    for one in &listed {
        files.push((out.join(format!("{}.attendee", one.attendee.pid)), one.to_line()?));
    }
    // The last one: a form without the list that it seals could never be proven.
    files.push((path.clone(), form.clone().into_bytes()));
    write_own(&files)?;
    screen.show(&form)?;
    screen.json(&json!({ "form": path.display().to_string(), "root": root.to_string(), "counts": counts }))?;
    screen.say(
        "keep the list: it holds the salts. Each participant may have the file PID.attendee, which proves the entry",
    );
    screen.done(&format!("{} {}", commands::line(record_type), quoted(&path)))
}

/// How many of the list had not registered for the meeting, if that can be told.
///
/// Where the secretariat has given pids, a row without one is of somebody whom the ledger does not know. A list without
/// any gets those of the registered from the vault, by their names.
fn walk_ins(
    meeting: &str,
    rows: &mut [Row],
    vault: Option<&Path>,
    session: &Session<'_>,
) -> Result<Option<u32>, Problem> {
    let id = session.id(meeting)?;
    let registered = session.remote.all(async |client, part| client.meeting_participants(&id, part).await)?;
    let registered: BTreeSet<String> = registered.items.into_iter().map(|one| one.participant).collect();
    if !registered.is_empty() && rows.iter().all(|row| row.pid.is_none()) {
        let names = vault::names(&registered, vault, session)?;
        if !rows::match_names(rows, &names) || names.len() < registered.len() {
            return Ok(None);
        }
    }
    let is_registered = |row: &&Row| row.pid.as_ref().is_some_and(|pid| registered.contains(&pid.to_string()));
    Ok(u32::try_from(rows.iter().filter(|row| !is_registered(row)).count()).ok())
}

fn of_report(session: &Session<'_>) -> Result<Table, Problem> {
    let group = session.group()?;
    let parent = session.remote.ask(async |client| client.group(Some(group)).await)?.parent;
    Ok(Table::from_iter([("addressee".to_owned(), parent.into()), ("occasion".to_owned(), "progress-report".into())]))
}

/// Checks that somebody is on the list of a meeting, on the one last reported, or on the one with a root.
pub fn check(
    file: &Path,
    (meeting, root): (Option<&str>, Option<&str>),
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let mut listed = Listed::read_line(files::read_text(file, LISTED_BYTES_MAX)?.as_bytes())?;
    let (root, next) = match root {
        Some(root) => (parse("--root", root)?, "plenary participants check FILE MEETING".to_owned()),
        None => {
            let (root, counts, record) = recorded(meeting, session)?;
            // The size of the list is what the record counts, whatever the file says.
            listed.size = counts.total.into();
            (root, format!("plenary receipt get {record}"))
        }
    };
    listed.check(root)?;
    let Listed { attendee: Attendee { pid, mode, .. }, size, place } = &listed;
    let number = place.index.saturating_add(1);
    screen
        .show(&format!("LISTED     participant {pid}, {}: entry {number} of {size} under {root}\n", mode.as_str()))?;
    screen.json(&json!({ "listed": true, "participant": pid.to_string(), "mode": mode, "root": root.to_string() }))?;
    screen.say("not checked: whether the list is true, which the secretariat attests");
    screen.done(&next)
}

/// The root and the counts of a list on the ledger, and the record that holds them.
fn recorded(meeting: Option<&str>, session: &Session<'_>) -> Result<(Digest, Counts, Digest), Problem> {
    let Some(meeting) = meeting else {
        let record = reported(session)?;
        let body: ParticipantListReport = lookup::body(&record)?;
        return Ok((body.root.0, body.counts, record.line.id.0));
    };
    let record = sealed(meeting, session)?.ok_or_else(|| {
        Problem::not_found(
            format!("the attendance of meeting {} was not sealed yet", plain(meeting)),
            "plenary participants list shows who registered",
        )
    })?;
    let body: AttendanceSeal = lookup::body(&record)?;
    Ok((body.root.0, body.counts, record.line.id.0))
}

/// The record that sealed a meeting's attendance, if it was.
pub fn sealed(meeting: &str, session: &Session<'_>) -> Result<Option<Record>, Problem> {
    last(&format!("meeting/{meeting}/attendance"), RecordType::ATTENDANCE_SEAL, session)
}

/// The last report of the list to the parent group.
pub fn reported(session: &Session<'_>) -> Result<Record, Problem> {
    last("roster", RecordType::PARTICIPANT_LIST_REPORT, session)?.ok_or_else(|| {
        Problem::not_found(
            "the list of participants was not reported to the parent group yet",
            "plenary participants list shows it as it stands",
        )
    })
}

/// The last record of a type about a subject.
fn last(path: &str, record_type: RecordType, session: &Session<'_>) -> Result<Option<Record>, Problem> {
    let chain = lookup::chain(session, &session.subject(path)?)?;
    let line = chain.iter().rfind(|line| line.record_type == record_type.as_str());
    line.map(|line| lookup::record(session, line.id.0)).transpose()
}
