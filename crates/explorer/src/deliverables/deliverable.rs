//! One deliverable: its status, objections, positions and files.

use askama::Template;
use plenary_rpc::{
    answer::{Deliverable, Obstacle, Page, Record, RecordLine},
    json::Time,
};

use crate::{
    deliverables::{
        self,
        caveat::Caveats,
        lifecycle::{self, Lifecycle, Step, text},
        next,
        objection::{self, Objection},
        position::Positions,
        speaker::Speaker,
    },
    limits,
    page::{Layout, PageError, PageRequest, RecordRow, Version, Versions, filters, format, portion},
};

#[derive(Template)]
#[template(path = "deliverable.html")]
struct DeliverablePage {
    layout: Layout,
    deliverable: Deliverable,
    state: State,
    summary: String,
    editors: Vec<Speaker>,
    steps: Vec<Step>,
    obstacles: Vec<Obstacle>,
    positions: Option<Positions>,
    objections: Vec<Objection>,
    challenges: Caveats,
    patents: Caveats,
    interests: Caveats,
    versions: Versions,
    timeline: Vec<RecordRow>,
    next: Option<String>,
    is_truncated: bool,
}

impl DeliverablePage {
    /// The address of a page below this one.
    fn below(&self, page: &str) -> String {
        self.layout.to("deliverables", format!("{}/{page}", self.deliverable.id))
    }
}

/// The status of a deliverable in a word, and since when.
struct State {
    word: String,
    tone: &'static str,
    since: Option<(Time, String)>,
}

/// The page of a deliverable.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let lifecycle = Lifecycle::read(request, id)?;
    let timeline: Page<RecordLine> = request.part("deliverable_getTimeline", request.of_id(id))?;
    let objections = objection::told(&lifecycle, request)?;
    let call = lifecycle.deliverable.call.as_ref();
    let positions = call.map(|call| Positions::read(request, &lifecycle, call)).transpose()?;
    let page = DeliverablePage {
        layout: request.layout(id).offering(next::all(request, &lifecycle.deliverable)),
        state: state(&lifecycle, &request.today()),
        summary: summary(&lifecycle),
        editors: editors(request, id)?,
        steps: lifecycle.steps(),
        is_truncated: lifecycle.is_truncated,
        obstacles: obstacles(&lifecycle.deliverable.in_the_way),
        positions,
        objections,
        challenges: Caveats::of_challenges(&lifecycle.deliverable.challenges, request),
        patents: Caveats::of_patents(&lifecycle.deliverable.patents, "version", request),
        interests: Caveats::of_interests(&lifecycle.deliverable.interests, request),
        versions: Versions::latest(
            published(&lifecycle, request)?.into_iter().chain(lifecycle.versions(request)?).collect(),
        ),
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        deliverable: lifecycle.deliverable,
    };
    Ok(page.render()?)
}

/// Each open objection is one, so there may be too many; no rule goes unnamed for that.
fn obstacles(all: &[Obstacle]) -> Vec<Obstacle> {
    let is_first_of_rule = |it: &Obstacle| all.iter().find(|first| first.rule == it.rule) == Some(it);
    portion::foremost(all, limits::CAVEATS_SHOWN, is_first_of_rule).into_iter().cloned().collect()
}

/// The files in which the text that is agreed now was last published.
fn published(lifecycle: &Lifecycle, request: &PageRequest<'_>) -> Result<Option<Version>, PageError> {
    let record =
        lifecycle.after_determination("deliverable.publish").filter(|_| lifecycle.deliverable.approval.is_some());
    record.map(|record| Version::of("Published".to_owned(), record, request)).transpose()
}

/// The present editors of its text.
fn editors(request: &PageRequest<'_>, id: &str) -> Result<Vec<Speaker>, PageError> {
    let name = format!("editor/{id}");
    let roles = request.officers(None)?;
    let holders = roles.iter().filter(|role| role.role == name).flat_map(|role| &role.holders);
    let holders = holders.filter(|holder| holder.is_in_office(request.node.head.time));
    Ok(holders.map(|holder| Speaker::of(&holder.participant, request)).collect())
}

fn state(lifecycle: &Lifecycle, today: &str) -> State {
    let deliverable = &lifecycle.deliverable;
    let call = deliverable.call.as_ref().map_or("", |call| call.standing.as_str());
    let (word, tone) = match deliverable.standing.as_str() {
        "adopted" => ("Planned", "quiet"),
        "drafting" => ("Draft", "quiet"),
        "stable" => ("Stable text", "quiet"),
        "called" if call == "open" => ("Call open", "care"),
        "called" if call == "suspended" => ("Call suspended", "care"),
        "called" => ("Call closed", "care"),
        "approved" => ("Agreed by the group", "good"),
        "transmitted" => ("With the parent group", "good"),
        "disposed" => ("Taken up by the parent group", "good"),
        "returned" => ("Returned by the parent group", "care"),
        _ => ("No longer worked on", "quiet"),
    };
    let since = lifecycle.since().map(|since| (since, lifecycle::lasting(since, today)));
    match deliverables::remark(deliverable) {
        Some(remark) => State { word: format!("{word}, {remark}"), tone: "care", since },
        None => State { word: word.to_owned(), tone, since },
    }
}

/// Its outcome so far, or the next step, in sentences.
fn summary(lifecycle: &Lifecycle) -> String {
    let deliverable = &lifecycle.deliverable;
    match deliverable.standing.as_str() {
        "adopted" => "The group plans it. There is no text yet.".to_owned(),
        "drafting" => "Its text is a draft. The chair opens a call once a version is stable.".to_owned(),
        "stable" => {
            let undone = |call| format!("What was determined in call {call} stands no more. ");
            deliverable.reopens.as_ref().map_or_default(undone)
                + "Its text is stable, so that the chair can open a call on it."
        }
        "called" => asked(deliverable),
        "discontinued" => "The group has ended this work item.".to_owned(),
        _ => [agreed(deliverable), sent(lifecycle), outcome(lifecycle)]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" "),
    }
}

/// The question of the chair, and until when answers are taken.
fn asked(deliverable: &Deliverable) -> String {
    let question = "The chair has asked whether the group agrees to this text";
    match deliverable.call.as_ref().filter(|call| call.standing == "open") {
        Some(call) => format!("{question}, for answers until {}.", format::second(&call.closes.to_string())),
        None => format!("{question}."),
    }
}

/// That the group agreed, when, and on what basis.
pub(crate) fn agreed(deliverable: &Deliverable) -> Option<String> {
    let day = format::day(&deliverable.determined?.to_string());
    let basis = match deliverable.level.as_deref()? {
        "unanimity" => "with everybody for it",
        "unopposed" => "with nobody against it",
        "consensus" => "by consensus",
        _ => "as the chair determined",
    };
    Some(format!("The group agreed to this text on {day}, {basis}."))
}

fn sent(lifecycle: &Lifecycle) -> Option<String> {
    let record = lifecycle.after_determination("transmit")?;
    let (day, to) = (format::day(&record.line.at.to_string()), text(record, "parent_meeting"));
    Some(format!("It was sent to {to} on {day}."))
}

fn outcome(lifecycle: &Lifecycle) -> Option<String> {
    let record = lifecycle.after_determination("parent.dispose")?;
    let day = format::day(&record.line.at.to_string());
    let did = match text(record, "outcome") {
        "transferred" => format!("passed it on{}", named(record, "destination", " to ")),
        "returned" => "returned it".to_owned(),
        "noted" => "noted it".to_owned(),
        _ => "received it".to_owned(),
    };
    let became = named(record, "became", "; it became ");
    Some(format!("The parent group {did} on {day}{became}."))
}

fn named(record: &Record, name: &str, words: &str) -> String {
    match text(record, name) {
        "" => String::new(),
        value => format!("{words}{value}"),
    }
}
