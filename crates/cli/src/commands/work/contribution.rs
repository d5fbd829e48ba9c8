//! `plenary contribution`: submits contributions, and shows by which deadlines they were judged.

use std::path::PathBuf;

use plenary_input::timezone;
use plenary_procedure::{
    contribution::{
        ContributionSubmit, Copyright, Layout, Purpose, revision::ContributionRevise, treatment::ContributionWithdraw,
    },
    record::{Capacity, RecordType},
    state::Withdrawal,
    values::Text,
};
use plenary_rpc::answer::{Contribution, DisposalLine, RecordLine};

use crate::{
    args::{
        ContributionVerb, SubmitArgs,
        values::{parse, parse_word},
    },
    client::session::Session,
    commands::{
        evidence::dossier,
        work::{
            current_text, ipr,
            listing::{self, Noun},
        },
    },
    exit::Exit,
    problem::Problem,
    screen::Screen,
    submission::{Author, FollowUp, document, review},
    text::{Fact, facts, plain, quoted},
};

/// Carries out a verb.
pub fn run(verb: &ContributionVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        ContributionVerb::Submit(args) => submit(args, session, screen),
        ContributionVerb::Revise { id, files, received } => revise((id, files, received.as_deref()), session, screen),
        ContributionVerb::Withdraw { id, reason } => withdraw(id, reason, session, screen),
        ContributionVerb::List { meeting } => {
            listing::of_meeting(meeting.as_deref(), |it: &Contribution| Some(&it.meeting), session, screen)
        }
        ContributionVerb::Show { id } => listing::show::<Contribution>(id, session, screen),
        ContributionVerb::Get { id, out } => current_text::get::<Contribution>(id, out.as_deref(), session, screen),
        ContributionVerb::Dossier { id, args } => {
            dossier::get(&session.subject(&format!("contribution/{id}"))?, args, session, screen)
        }
    }
}

fn submit(args: &SubmitArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let author = Author::find(RecordType::CONTRIBUTION_SUBMIT, &[Capacity::Participant], session)?;
    let sources = args.source.iter().map(|source| parse("--source", source).map(Text));
    let participant = args.entered.participant.as_deref().map(|pid| parse("--for-participant", pid).map(Text));
    let received = args.entered.received.as_deref().map(|time| timezone::moment(time).map(Text));
    let body = ContributionSubmit {
        meeting: Text(parse("--meeting", &args.meeting)?),
        title: Text(parse("--title", &args.title)?),
        purpose: parse_word::<Purpose>("--purpose", &args.purpose)?,
        language: Text(parse("--language", &args.language)?),
        layout: if args.free_layout { Layout::Free } else { Layout::Template },
        documents: document::read_all(&args.files, session, screen)?,
        sources: sources.collect::<Result<_, _>>()?,
        copyright: if args.conditions { Copyright::Conditions } else { Copyright::Acknowledged },
        author: participant.transpose()?,
        received: received.transpose()?,
        reservation: None,
        mail: None,
        merges: Vec::new(),
        deliverable: None,
        visibility: None,
        restriction: None,
        content: None,
        software_copyright: None,
    };
    if !args.conditions && !args.acknowledge_copyright {
        let words = "it may be distributed and used without conditions";
        review::unsaid(words, "--acknowledge-copyright or --conditions", session, screen)?;
    }
    author.send(&body, &after(&args.files), (session, screen))
}

/// A receipt goes beside the first file; that is what the person checks next.
fn after(files: &[PathBuf]) -> FollowUp {
    let next = files.first().map_or_default(|file| format!("plenary verify {}", quoted(file)));
    FollowUp { document: files.first().cloned(), next }
}

fn revise(
    (id, files, received): (&str, &[PathBuf], Option<&str>),
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let author = Author::find(RecordType::CONTRIBUTION_REVISE, &[Capacity::Participant], session)?;
    let current = u32::try_from(fetch(id, session)?.revision.0).ok();
    let body = ContributionRevise {
        contribution: Text(parse("the contribution", id)?),
        revision: current
            .and_then(|current| current.checked_add(1))
            .ok_or(Problem::Defect("a contribution has too many revisions"))?,
        documents: document::read_all(files, session, screen)?,
        received: received.map(|time| timezone::moment(time).map(Text)).transpose()?,
        mail: None,
    };
    author.send(&body, &after(files), (session, screen))
}

fn withdraw(id: &str, reason: &str, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let author = Author::find(RecordType::CONTRIBUTION_WITHDRAW, &[Capacity::Participant], session)?;
    let body = ContributionWithdraw {
        contribution: Text(parse("the contribution", id)?),
        reason: parse_word::<Withdrawal>("--reason", reason)?,
    };
    let follow_up = FollowUp::then(format!("plenary contribution show {id}"));
    author.send(&body, &follow_up, (session, screen))
}

fn fetch(id: &str, session: &Session<'_>) -> Result<Contribution, Problem> {
    let id = session.id(id)?;
    session.remote.ask(async |client| client.noun(&id).await)
}

impl Noun for Contribution {
    const HINT: &'static str = "contribution show NUMBER";
    const HEADING: &'static [&'static str] = &["number", "meeting", "title", "revision", "received", "standing"];
    const FOLDER: &'static str = "contribution";

    fn row(self) -> Vec<String> {
        let standing = self.disposal.map_or(self.standing, |disposal| disposal.disposition);
        vec![self.id, self.meeting, self.title, self.revision.to_string(), self.received, standing]
    }

    fn describe(&self) -> String {
        let author = self.author.as_deref().unwrap_or("somebody who is not enrolled");
        let from: Vec<&str> = [author].into_iter().chain(self.sources.iter().map(String::as_str)).collect();
        format!(
            "{}   {}\n  for meeting {}, from {}\n  {}, judged by {}; revision {}, of which {} met the deadline\n  manifest {}\n{}",
            plain(&self.id),
            plain(&self.title),
            plain(&self.meeting),
            plain(&from.join(", ")),
            plain(&self.standing),
            plain(&self.received),
            self.revision,
            self.revision_on_time,
            self.manifest,
            facts(&more(self))
        )
    }

    fn next(&self, _: &[RecordLine]) -> Option<String> {
        Some(format!("plenary contribution get {}", plain(&self.id)))
    }
}

/// What came of a contribution after it was sent.
fn more(contribution: &Contribution) -> Vec<Fact> {
    let Contribution { allocation, disposal, parts, patents, .. } = contribution;
    let entered = match contribution.word.as_str() {
        "author" => None,
        "secretariat" => Some("by the secretariat, and the author has not confirmed it"),
        "confirmed" => Some("by the secretariat, and the author confirmed it"),
        _ => Some("by the secretariat, and the author disputes it"),
    };
    let placed = allocation.as_ref().map(|it| {
        let item = it.item.iter().map(|item| format!("item {item}"));
        item.chain(it.working_group.clone()).collect::<Vec<_>>().join(", ")
    });
    let mut facts = vec![
        ("entered", entered.map(str::to_owned)),
        ("carried from", contribution.carried_from.as_ref().map(|meeting| format!("meeting {meeting}"))),
        ("allocated to", placed),
        ("disposed of", disposal.as_ref().map(disposed)),
        ("merged into", contribution.merged_into.clone()),
        ("readers", contribution.visibility.clone()),
        ("redacted", Some(contribution.redactions.0).filter(|times| *times > 0).map(|times| format!("{times} times"))),
    ];
    facts.extend(parts.iter().map(|part| {
        let judged = if part.is_on_time { "on time" } else { "late" };
        ("text", Some(format!("{} of {}, {judged}", part.id, part.received)))
    }));
    facts.extend(patents.iter().map(|patent| ("patents", Some(ipr::declared(patent)))));
    facts
}

/// What a meeting did with a text, in words.
pub(super) fn disposed(disposal: &DisposalLine) -> String {
    match &disposal.into {
        Some(other) => format!("{}, {other}", disposal.disposition),
        None => disposal.disposition.clone(),
    }
}
