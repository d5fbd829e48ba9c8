//! `plenary meeting`: announces meetings and shows their deadlines.

use std::path::Path;

use plenary_procedure::record::{Capacity, RecordType, Signing};
use plenary_rpc::{
    answer::{DeadlineLine, Meeting, RecordLine},
    json::Number,
};

use crate::{
    args::MeetingVerb,
    client::{lookup, session::Session},
    commands::{
        evidence::dossier,
        work::listing::{self, Noun},
    },
    exit::Exit,
    forms::notice,
    problem::Problem,
    screen::Screen,
    submission::{self, FollowUp, document, draft::Draft, signers},
    text::{Fact, facts, plain},
};

/// Carries out a verb.
pub fn run(verb: &MeetingVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        MeetingVerb::Announce { example: true, .. } | MeetingVerb::Announce { file: None, .. } => {
            screen.file("example", notice::EXAMPLE)?;
            screen.done("plenary meeting announce FILE    (the example with your dates)")
        }
        MeetingVerb::Announce { file: Some(file), yes, .. } => announce(file, *yes, session, screen),
        MeetingVerb::List => listing::list(|_: &Meeting| true, session, screen),
        MeetingVerb::Show { id } => listing::show::<Meeting>(id, session, screen),
        MeetingVerb::Dossier { id, args } => {
            dossier::get(&session.subject(&format!("meeting/{id}"))?, args, session, screen)
        }
    }
}

fn announce(file: &Path, is_agreed: bool, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let now = session.machine.now();
    let body = notice::read(file, now, |path| document::read(path, session, screen))?;
    let parameters = lookup::parameters(session)?;
    screen.say(&notice::calendar(&body, now, &parameters, &lookup::rules(session)));
    if notice::is_short(&body, now, &parameters) {
        screen.say("a deadline is shorter than the terms ask for: change it, or add [[departures]], and the chair signs as well");
    }
    let key = session.key()?;
    // Where the notice departs from a rule, the chair signs first.
    let usual: Signing =
        if body.departures.is_empty() { &[Capacity::Secretariat] } else { &[Capacity::Chair, Capacity::Secretariat] };
    let signers = signers::of_command(RecordType::MEETING_ANNOUNCE, usual, &key, session)?;
    let draft = Draft::new(RecordType::MEETING_ANNOUNCE, session.group()?, &body, signers)?;
    if !session.settings.is_dry_run && !is_agreed {
        screen.confirm("sign and send it?", session.settings.may_ask, "nothing was signed")?;
    }
    submission::send(session, screen, &key, &draft, &FollowUp::then(format!("plenary meeting show {}", body.meeting)))
}

fn due(deadline: &DeadlineLine) -> String {
    format!("{} {}", deadline.words, deadline.date)
}

impl Noun for Meeting {
    const HINT: &'static str = "meeting show MEETING";
    const HEADING: &'static [&'static str] =
        &["meeting", "title", "starts", "ends", "zone", "contributions", "registration"];
    const FOLDER: &'static str = "meeting";

    fn row(self) -> Vec<String> {
        let registration = self.registration.as_ref().map_or_else(|| "-".to_owned(), due);
        let starts = if self.cancelled.is_some() { "cancelled".to_owned() } else { self.starts };
        vec![self.id, self.title, starts, self.ends, self.zone, due(&self.contributions), registration]
    }

    fn describe(&self) -> String {
        let mut text = format!(
            "meeting {}   {}\n  {}, {} to {} ({})\n  opening        {}\n  contributions  {}, the last second is {}\n",
            plain(&self.id),
            plain(&self.title),
            plain(&self.kind),
            plain(&self.starts),
            plain(&self.ends),
            plain(&self.zone),
            self.starts_at,
            plain(&due(&self.contributions)),
            self.contributions.instant
        );
        if let Some(registration) = &self.registration {
            let (due, instant) = (plain(&due(registration)), registration.instant);
            text.push_str(&format!("  registration   {due}, the last second is {instant}\n"));
        }
        if let Some(closed) = self.closed {
            text.push_str(&format!("  closed         {closed}, as the chair says\n"));
        } else if let Some(opened) = self.opened {
            text.push_str(&format!("  opened         {opened}, as the chair says\n"));
        }
        text + &facts(&more(self))
    }

    fn next(&self, _: &[RecordLine]) -> Option<String> {
        Some(format!("plenary participants list {}", plain(&self.id)))
    }
}

/// What was recorded of a meeting beside its notice.
fn more(meeting: &Meeting) -> Vec<Fact> {
    let cancelled = meeting.cancelled.as_ref().map(|it| match &it.held_for {
        Some(next) => format!("its contributions are held for meeting {next}"),
        None => "its contributions are held for the next one".to_owned(),
    });
    let report = meeting.report.as_ref().map(|it| match it.approved {
        Some(time) => format!("revision {}, approved {time}", it.revision),
        None => format!("revision {}, not approved yet", it.revision),
    });
    let some = |count: Number| (count.0 > 0).then(|| count.to_string());
    vec![
        ("place", meeting.place.clone()),
        ("cancelled", cancelled),
        ("agenda", meeting.agenda.as_ref().map(|agenda| format!("revision {}", agenda.revision))),
        ("decisions", some(meeting.decisions)),
        ("actions", some(meeting.actions)),
        ("report", report),
    ]
}
