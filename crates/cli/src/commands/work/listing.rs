//! How nouns are listed and shown: all of one kind as a table, and one with the records about it.

use plenary_core::Subject;
use plenary_rpc::answer::{KeyLine, Meeting, Named, RecordLine};
use serde::{Serialize, de::DeserializeOwned};

use crate::{
    args::{NounVerb, OfMeetingVerb},
    client::{lookup, session::Session},
    exit::Exit,
    problem::Problem,
    screen::{Screen, record},
    text::table,
};

/// A noun as the node answers it.
pub trait Noun: Named + DeserializeOwned + Serialize {
    /// Whether each belongs to a group; otherwise they are the ledger's.
    const IS_OF_GROUP: bool = true;

    /// What can be typed after a list, such as `liaison show NUMBER`.
    const HINT: &'static str;

    /// The columns of the list.
    const HEADING: &'static [&'static str];

    /// What each stands under within the group or the ledger, such as `liaison`.
    const FOLDER: &'static str;

    /// Where the one with an id stands, such as `liaison/DLT-LS-001`.
    fn path(id: &str) -> String {
        format!("{}/{id}", Self::FOLDER)
    }

    /// Its row in the list.
    fn row(self) -> Vec<String>;

    /// What is said of it before its records.
    fn describe(&self) -> String;

    /// What can be typed after it was shown.
    fn next(&self, records: &[RecordLine]) -> Option<String> {
        records.last().map(|line| format!("plenary receipt get {}", line.id))
    }
}

/// Lists the nouns of a kind that are asked for.
pub fn list<T: Noun>(
    is_asked: impl Fn(&T) -> bool,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let group = if T::IS_OF_GROUP { Some(session.group()?) } else { None };
    let mut page = session.remote.all(async |client, part| client.nouns::<T>(group, part).await)?;
    page.items.retain(is_asked);
    screen.json(&page)?;
    screen.show(&rows(page.items))?;
    session.show_notice(screen)?;
    screen.done(&format!("plenary {}", T::HINT))
}

/// Lists those of the meeting with this label, or all.
pub fn of_meeting<T: Noun>(
    label: Option<&str>,
    meeting: impl Fn(&T) -> Option<&str>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let Some(label) = label else { return list(|_: &T| true, session, screen) };
    // An empty list would say that the meeting had none. Programs rely on getting one all the same.
    let group = session.group()?;
    let meetings = session.remote.all(async |client, part| client.nouns::<Meeting>(Some(group), part).await)?;
    if !meetings.items.iter().any(|it| it.id == label) {
        screen.warn(&[format!("{group} has no meeting {label:?}; plenary meeting list shows those that there are")]);
    }
    list(|noun: &T| meeting(noun) == Some(label), session, screen)
}

/// Nouns as a table.
pub fn rows<T: Noun>(nouns: Vec<T>) -> String {
    table(T::HEADING, nouns.into_iter().map(T::row))
}

/// A noun with its records and what the rules found in them.
#[derive(Serialize)]
struct Shown<T> {
    #[serde(flatten)]
    noun: T,
    records: Vec<RecordLine>,
}

/// Shows one noun.
pub fn show<T: Noun>(id: &str, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let named = if T::IS_OF_GROUP { session.id(id)? } else { id.to_owned() };
    let noun: T = session.remote.ask(async |client| client.noun(&named).await)?;
    let subject = match T::IS_OF_GROUP {
        true => session.subject(&T::path(id))?,
        false => Subject::parse(&T::path(id)).ok_or(Problem::Defect("what was shown has no subject"))?,
    };
    let records = lookup::chain(session, &subject)?;
    screen.show(&format!("{}{}", noun.describe(), record::chain(&records)))?;
    let next = noun.next(&records);
    screen.json(&Shown { noun, records })?;
    session.show_notice(screen)?;
    if let Some(next) = next {
        screen.next(&next);
    }
    Ok(Exit::Done)
}

/// Carries out a verb of a noun.
pub fn run<T: Noun>(verb: &NounVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        NounVerb::List => list(|_: &T| true, session, screen),
        NounVerb::Show { id } => show::<T>(id, session, screen),
    }
}

/// Carries out a verb of a noun that belongs to meetings.
pub fn run_of_meeting<T: Noun>(
    verb: &OfMeetingVerb,
    meeting: impl Fn(&T) -> Option<&str>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    match verb {
        OfMeetingVerb::List { meeting: label } => of_meeting(label.as_deref(), meeting, session, screen),
        OfMeetingVerb::Show { id } => show::<T>(id, session, screen),
    }
}

/// A key, and when it was in force.
pub fn in_force(line: &KeyLine) -> String {
    let until = line.until.map_or_else(|| "in force".to_owned(), |until| format!("until {until}"));
    format!("{} from {}, {until}", line.key, line.since)
}
