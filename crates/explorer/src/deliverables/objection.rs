//! An objection: its author, its subject, and its outcome.

use plenary_core::Moment;
use plenary_rpc::answer::{Deliverable, ObjectionLine, Record};

use crate::{
    deliverables::{
        lifecycle::{Event, Lifecycle, text},
        speaker::Speaker,
    },
    limits,
    page::{PageError, PageRequest, format, portion},
};

/// An objection.
pub(crate) struct Objection {
    /// Its number.
    pub(crate) id: String,
    /// Its author.
    pub(crate) by: Speaker,
    /// What it is about, such as `technical, against 6.2`.
    pub(crate) summary: String,
    /// When it was raised.
    pub(crate) raised: Option<Event>,
    /// How often it was answered, in words.
    pub(crate) answered: String,
    /// How it ended, or that it is open.
    pub(crate) ending: &'static str,
    /// What that means for the text.
    pub(crate) tone: &'static str,
    /// When it ended.
    pub(crate) ended: Option<Event>,
}

/// Whether an objection waits for its end.
pub(crate) fn is_open(objection: &ObjectionLine) -> bool {
    objection.standing == "raised"
}

/// Whether it was found to stand against the text.
pub(crate) fn is_upheld(objection: &ObjectionLine) -> bool {
    objection.disposition.as_deref() == Some("upheld")
}

/// Whether the text went on although the objector had not given up: the opposite of a text without opposition.
pub(crate) fn is_overruled(objection: &ObjectionLine) -> bool {
    matches!(objection.disposition.as_deref(), Some("rejected" | "outweighed"))
}

/// How an objection ended, in words, and what that means for the text.
pub(crate) fn ending(objection: &ObjectionLine) -> (&'static str, &'static str) {
    match (objection.standing.as_str(), objection.disposition.as_deref()) {
        ("withdrawn", _) => ("withdrawn by the objector", "good"),
        (_, Some("resolved-by-change")) => ("resolved by a change of the text", "good"),
        (_, Some("invalid")) => ("found to be no objection to this text", "quiet"),
        (_, Some("rejected")) => ("considered and not followed", "care"),
        (_, Some("outweighed")) => ("considered, and outweighed by other interests", "care"),
        (_, Some("upheld")) => ("upheld: it stands against the text", "bad"),
        _ => ("open", "care"),
    }
}

/// The part of a text that an objection names; a number alone is that of a clause.
fn part(clause: &str) -> String {
    if clause.starts_with(|letter: char| letter.is_ascii_digit()) {
        return format!("clause {clause}");
    }
    clause.to_owned()
}

/// How often it was answered, in words.
pub(crate) fn answered(answers: u64) -> String {
    match answers {
        0 => "not answered yet".to_owned(),
        1 => "answered once".to_owned(),
        times => format!("answered {times} times"),
    }
}

/// Those that a deliverable's page shows, the oldest first. Of too many, it has the ones that stand against the text,
/// the visitor's before others, and then the overruled ones.
pub(crate) fn shown<'a>(deliverable: &'a Deliverable, request: &PageRequest<'_>) -> Vec<&'a ObjectionLine> {
    portion::foremost(&deliverable.objections, limits::CAVEATS_SHOWN, |it| {
        let stands = is_open(it) || is_upheld(it);
        (stands, stands && request.offices.speaks_for(&it.by), is_overruled(it))
    })
}

/// The same with all that is said of each.
pub(crate) fn told(lifecycle: &Lifecycle, request: &PageRequest<'_>) -> Result<Vec<Objection>, PageError> {
    shown(&lifecycle.deliverable, request).into_iter().map(|line| read(line, lifecycle, request)).collect()
}

/// Who has raised it, with their organisation of that time.
pub(crate) fn author(
    line: &ObjectionLine,
    lifecycle: &Lifecycle,
    request: &PageRequest<'_>,
) -> Result<Speaker, PageError> {
    Speaker::at(&line.by, raising(line, lifecycle).map_or(Moment::LAST, |record| record.line.time.0), request)
}

fn raising<'a>(line: &ObjectionLine, lifecycle: &'a Lifecycle) -> Option<&'a Record> {
    lifecycle.of_type("objection.raise").find(|record| record.line.number.as_ref() == Some(&line.id))
}

fn read(line: &ObjectionLine, lifecycle: &Lifecycle, request: &PageRequest<'_>) -> Result<Objection, PageError> {
    let is_it = |record: &&Record| text(record, "objection") == line.id;
    let raised = raising(line, lifecycle);
    let withdrawn = lifecycle.of_type("objection.withdraw").rfind(is_it);
    let disposed = lifecycle.of_type("objection.dispose").rfind(is_it);
    let clause = raised.map(|record| text(record, "clause")).filter(|clause| !clause.is_empty());
    let issue = format::plain(&line.issue);
    let (ending, tone) = ending(line);
    let ended = match line.standing.as_str() {
        "withdrawn" => withdrawn,
        // What a change had resolved is open again once the old text is back.
        _ => disposed.filter(|_| !is_open(line)),
    };
    Ok(Objection {
        id: line.id.clone(),
        by: author(line, lifecycle, request)?,
        summary: clause.map_or_else(|| issue.clone(), |clause| format!("{issue}, against {}", part(clause))),
        raised: raised.map(Event::of),
        answered: answered(line.responses.0),
        ending,
        tone,
        ended: ended.map(Event::of),
    })
}
