//! `plenary participants`: the list of participants, of the group and of a meeting, and its report.
//!
//! Names are not on the ledger: participants appear by pid, and those who came to a meeting as counts.

use plenary_procedure::{
    meeting::attendance::{AttendanceSeal, ParticipantListReport},
    state::Counts,
};
use plenary_rpc::{
    answer::{Page, Participant, Record, Registrant},
    json::word,
};
use serde::Serialize;
use serde_json::Value;

use crate::{
    args::ParticipantsVerb,
    client::{lookup, session::Session},
    commands::{
        evidence::dossier,
        work::{
            attendance::{self, reported, sealed},
            listing::{self, Noun, in_force},
        },
    },
    exit::Exit,
    problem::Problem,
    screen::{Screen, findings},
    text::{headed, plain, table},
};

/// Carries out a verb.
pub fn run(verb: &ParticipantsVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        ParticipantsVerb::List { meeting: Some(meeting) } => of_meeting(meeting, session, screen),
        ParticipantsVerb::List { meeting: None } => {
            screen.say("names are not on the ledger: the secretariat keeps them");
            listing::list(|_: &Participant| true, session, screen)
        }
        ParticipantsVerb::Show { id } => listing::show::<Participant>(id, session, screen),
        ParticipantsVerb::Report => report(session, screen),
        ParticipantsVerb::Count { file, meeting, vault, out } => {
            attendance::count(file, (meeting.as_deref(), vault.as_deref(), out), session, screen)
        }
        ParticipantsVerb::Check { file, meeting, root } => {
            attendance::check(file, (meeting.as_deref(), root.as_deref()), session, screen)
        }
        ParticipantsVerb::Dossier(args) => dossier::get(&session.subject("roster")?, args, session, screen),
    }
}

impl Noun for Participant {
    const HINT: &'static str = "participants report";
    const HEADING: &'static [&'static str] = &["pid", "country", "category", "organisation", "since", "key"];
    const FOLDER: &'static str = "participant";

    fn row(self) -> Vec<String> {
        let key = self.keys.iter().find(|line| line.until.is_none());
        vec![
            self.id,
            self.country,
            self.category,
            self.organization.unwrap_or_else(|| "-".to_owned()),
            self.keys.first().map_or_else(|| "-".to_owned(), |line| line.since.to_string()),
            key.map_or("none in force", |_| "in force").to_owned(),
        ]
    }

    fn describe(&self) -> String {
        let erasure = self.erasure.as_ref();
        let waiting = erasure.filter(|erasure| !erasure.waiting.is_empty());
        let mut more = vec![
            ("country", Some(self.country.clone())),
            ("organisation", self.organization.clone()),
            (
                "committed to",
                Some(self.commitments.keys().cloned().collect::<Vec<_>>().join(", "))
                    .filter(|fields| !fields.is_empty()),
            ),
            ("merged into", self.merged_into.clone()),
            ("erased", erasure.map(|erasure| erasure.fields.join(", "))),
            ("still held by", waiting.map(|erasure| erasure.waiting.join(", "))),
        ];
        more.extend(self.keys.iter().map(|line| ("key", Some(in_force(line)))));
        headed(&self.id, &self.category, &more)
    }
}

/// The registrations for a meeting and, once the attendance was sealed, the counts.
#[derive(Serialize)]
struct OfMeeting {
    #[serde(flatten)]
    registered: Page<Registrant>,
    #[serde(skip_serializing_if = "Option::is_none")]
    attendance: Option<Record>,
}

fn of_meeting(meeting: &str, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let id = session.id(meeting)?;
    let registered = session.remote.all(async |client, part| client.meeting_participants(&id, part).await)?;
    let rows = registered.items.iter().map(|one| vec![one.participant.clone(), one.mode.clone()]);
    screen.show(&table(&["registered", "mode"], rows))?;
    let attendance = sealed(meeting, session)?;
    if let Some(record) = &attendance {
        let body: AttendanceSeal = lookup::body(record)?;
        let head = format!("who came, as the secretariat sealed it; {} had not registered", body.walk_ins);
        screen.show(&format!("\n{head}\n{}", counted(&body.counts, &body.root.to_string(), record)))?;
    }
    let next = match &attendance {
        Some(record) => format!("plenary receipt get {}", record.line.id),
        None => format!("plenary meeting show {}", plain(meeting)),
    };
    screen.json(&OfMeeting { registered, attendance })?;
    session.show_notice(screen)?;
    screen.done(&next)
}

fn report(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let record = reported(session)?;
    let body: ParticipantListReport = lookup::body(&record)?;
    let occasion = record.body.get("occasion").and_then(Value::as_str).unwrap_or_default();
    let head = format!("reported to {} with a {}", body.addressee, plain(occasion));
    screen.show(&format!("{head}\n{}", counted(&body.counts, &body.root.to_string(), &record)))?;
    screen.json(&record)?;
    session.show_notice(screen)?;
    screen.done(&format!("plenary receipt get {}", record.line.id))
}

fn counted(counts: &Counts, root: &str, record: &Record) -> String {
    let rows = parts(counts).into_iter().map(|(by, part)| vec![format!("  {by}"), part.to_string()]);
    format!(
        "{}  the list     {root}, the root over its salted entries\n  record       {} in block {}\n{}",
        table(&["in all", &counts.total.to_string()], rows),
        record.line.id,
        record.line.height,
        findings::describe(&record.line.findings)
    )
}

/// The parts that add up to the total, each with what it counts.
fn parts(counts: &Counts) -> Vec<(String, u32)> {
    let Counts { by_mode, by_category, by_country, by_organization, .. } = counts;
    let mut parts: Vec<(String, u32)> = Vec::new();
    parts.extend(by_mode.iter().map(|(mode, count)| (word(mode), *count)));
    parts.extend(by_category.iter().map(|(category, count)| (word(category), *count)));
    parts.push(("of categories that are not stated".to_owned(), counts.category_suppressed));
    parts.extend(by_country.iter().map(|(country, count)| (format!("from {country}"), *count)));
    parts.push(("from countries that are not stated".to_owned(), counts.country_suppressed));
    parts.extend(by_organization.iter().map(|(organization, count)| (format!("of {organization}"), *count)));
    parts.push(("of organisations that are not stated".to_owned(), counts.organization_suppressed));
    parts
}
