//! Contributions: what they are, who sent them for which meeting, and where they stand.

use std::collections::BTreeSet;

use plenary_core::{Digest, Finding, Moment, Name, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{
        Act, Stop,
        clock::{self, Arrival},
        definition::record_types,
        package,
    },
    meeting::{basis::Decision, cancellation, lateness},
    people::participant,
    record::{Capacity, MeetingRefusal, RecordRefusal, Refusal, misstated},
    rules,
    state::{Contribution, ContributionRegister, Deliverable, Reports, Standing, Visibility, Word},
    values::{Document, Edition, Label, Number, Pid, Text, Title},
};

pub mod confirmation;
pub mod merger;
pub mod part;
pub mod reservation;
pub mod revision;
pub mod treatment;
pub mod visibility;

record_types! {
    /// Submits a contribution.
    CONTRIBUTION_SUBMIT "contribution.submit" Group [[Participant] [Secretariat] [Editor]] ContributionSubmit => submit { is_work: true, text: Some(PublishedText { number: None, files: "documents" }) };
}

/// The path of the register of contributions.
const REGISTER: &str = "contributions";

/// Body of `contribution.submit`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ContributionSubmit {
    /// The meeting that it is for.
    pub meeting: Text<Label>,
    /// Its title, which names no person.
    pub title: Text<Title>,
    /// What it is for.
    #[schemars(example = &"proposal")]
    pub purpose: Purpose,
    /// Its language, such as `en`.
    #[schemars(example = &"en")]
    pub language: Text<Title>,
    /// Whether it uses the template (circular 8).
    pub layout: Layout,
    /// The contribution, in one file or several.
    pub documents: Vec<Document>,
    /// The organisations that it comes from; none for a person's own.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(extend("x-usual" = true))]
    pub sources: Vec<Text<Name>>,
    /// That it may be distributed and used (A.1 3.1.6).
    pub copyright: Copyright,
    /// Who sent it; stated where the secretariat enters it and the sender is enrolled.
    pub author: Option<Text<Pid>>,
    /// When the secretariat received it; stated where the secretariat enters it.
    pub received: Option<Text<Moment>>,
    /// The number that its author has reserved for it.
    #[schemars(example = &"DLT-I-002")]
    pub reservation: Option<Text<Number>>,
    /// Commitment to the e-mail that it came by; stated where the secretariat enters it.
    pub mail: Option<Text<Digest>>,
    /// The contributions that it merges: one of their sources submits it, or an editor.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(example = vec!["DLT-I-002", "DLT-I-003"])]
    pub merges: Vec<Text<Number>>,
    /// The deliverable that it is for; stated where its editor submits it.
    #[schemars(example = &"D1.1")]
    pub deliverable: Option<Text<Label>>,
    /// Who may read it; none where the group's usual arrangement holds.
    pub visibility: Option<Visibility>,
    /// The group's decision to restrict it (A.1 1.7.6).
    pub restriction: Option<Decision>,
    /// What it contains, where that is not text alone.
    pub content: Option<Content>,
    /// The software copyright statement (A.1 3.1.7).
    pub software_copyright: Option<Document>,
}

/// What a contribution is for (the template's list).
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    /// To be discussed.
    Discussion,
    /// To inform.
    Information,
    /// To propose a text or a step.
    Proposal,
    /// About the meeting itself.
    Administrative,
    /// Another purpose.
    Other,
}

/// Whether a contribution uses the template.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Layout {
    /// It does.
    Template,
    /// It does not.
    Free,
}

/// The acknowledgement that a contribution may be distributed and used.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Copyright {
    /// It may (A.1 3.1.6).
    Acknowledged,
    /// Under conditions that the contribution states.
    Conditions,
}

/// What a contribution contains beside its text.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Content {
    /// Software.
    Software,
}

/// Rules R31, R38, R51 to R54.
pub(crate) fn submit(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ContributionSubmit = act.common_body()?;
    let manifest = package(&body.documents)?;
    let received = body.received.map(|received| received.0);
    let arrival = Arrival::of(act, received)?;
    check_mail(act, body.mail.as_ref())?;
    let author = author(act, body.author.clone())?;
    check_sources(act, &body.sources)?;
    if let Some(deliverable) = &body.deliverable {
        let subject = act.deliverable_subject(&deliverable.0)?;
        act.about::<Deliverable>(subject)?;
    }
    act.join(act.meeting_subject(&body.meeting.0)?)?;
    let meeting = cancellation::not_cancelled(act, &body.meeting.0)?;
    if meeting.closed.is_some() {
        return Err(MeetingRefusal::MeetingStep { meeting: body.meeting.0, needed: "not yet closed" }.into());
    }
    if let Some(received) = received {
        clock::find_entry(act, &meeting.zone, received)?;
    }
    let (date, is_on_time) = lateness::find_deadlines(act, &arrival, &meeting, &[])?;
    find_form(act, &body)?;
    let merged = merger::check(act, &body.merges, author.as_ref())?;
    let (registered, mut register) = register(act)?;
    let number = match &body.reservation {
        Some(number) => {
            reservation::take_up(act, &number.0, author.as_ref(), &body.meeting)?;
            reservation::find_lapse(act, &number.0, &meeting, &arrival, is_on_time)?;
            number.0.clone()
        }
        None => give_number(act, &mut register)?,
    };
    merger::put(act, &body.merges, merged, &number)?;
    count(act, &mut register, &body.sources);
    act.put(registered, register);
    let subject = act.contribution_subject(&number)?;
    let word = Word::of(act);
    act.put(
        subject,
        Contribution {
            meeting: body.meeting,
            title: body.title,
            author,
            sources: body.sources,
            revision: 1,
            revision_on_time: u32::from(is_on_time),
            manifest: Text(manifest),
            received: Text(date),
            revised: Text(date),
            standing: if is_on_time { Standing::OnTime } else { Standing::Late },
            waivers: Vec::new(),
            parts: Vec::new(),
            allocation: None,
            disposal: None,
            carried_from: None,
            patents: Vec::new(),
            taken_into: BTreeSet::new(),
            merged_into: None,
            visibility: body.visibility,
            word,
            redactions: 0,
        },
    );
    Ok(())
}

fn author(act: &Act<'_>, author: Option<Text<Pid>>) -> Result<Option<Text<Pid>>, Stop> {
    match act.signed_as(Capacity::Participant).or_else(|| act.signed_as(Capacity::Editor)) {
        Some(_) if author.is_some() => Err(misstated("author", "is you, who sign; leave it out")),
        Some(signatory) => Ok(Pid::parse(signatory.who.as_str()).map(Text)),
        None => Ok(author),
    }
}

/// Only the secretariat enters what came by e-mail.
pub(crate) fn check_mail(act: &Act<'_>, mail: Option<&Text<Digest>>) -> Result<(), Refusal> {
    if mail.is_some() && act.signed_as(Capacity::Secretariat).is_none() {
        return Err(misstated("mail", "is for the secretariat to state"));
    }
    Ok(())
}

fn check_sources(act: &mut Act<'_>, sources: &[Text<Name>]) -> Result<(), Stop> {
    let is_twice = act.since(Edition::Two) && BTreeSet::from_iter(sources).len() < sources.len();
    if is_twice || Contribution::SOURCES_MAX < sources.len() {
        return Err(RecordRefusal::List { field: "sources" }.into());
    }
    for source in sources {
        act.insist::<crate::state::people::Organization>(&act.organization_subject(&source.0)?)?;
    }
    Ok(())
}

/// Rules R52, R53, R67 and R68.
fn find_form(act: &mut Act<'_>, body: &ContributionSubmit) -> Result<(), Stop> {
    find_language(act, &body.language)?;
    let (result, layout) = match body.layout {
        Layout::Template => (Finding::Met, "template"),
        Layout::Free => (Finding::Broken, "free"),
    };
    act.find(&rules::R53, result, [("layout", layout.into())]);
    match (body.content, &body.software_copyright) {
        (Some(Content::Software), statement) => {
            let (result, word) =
                if statement.is_some() { (Finding::Met, "there") } else { (Finding::Broken, "missing") };
            act.find(&rules::R67, result, [("statement", word.into())]);
        }
        (None, Some(_)) => {
            return Err(misstated("software_copyright", "belongs to a contribution whose content is software"));
        }
        (None, None) => {}
    }
    visibility::find(act, body.visibility, body.restriction.as_ref())
}

/// Rule R52.
pub(crate) fn find_language(act: &mut Act<'_>, language: &Text<Title>) -> Result<(), Stop> {
    let working_language = act.parameters()?.language.clone();
    // `en-GB` is English too.
    fn primary(tag: &Text<Title>) -> &str {
        tag.0.as_str().split(['-', '_']).next().unwrap_or_default()
    }
    let is_alike = act.since(Edition::Two) && primary(&working_language).eq_ignore_ascii_case(primary(language));
    let result = if is_alike || working_language == *language { Finding::Met } else { Finding::Broken };
    act.find(
        &rules::R52,
        result,
        [("language", language.0.as_str().into()), ("working_language", working_language.0.as_str().into())],
    );
    Ok(())
}

fn register(act: &mut Act<'_>) -> Result<(Subject, ContributionRegister), Stop> {
    let subject = act.subject(REGISTER)?;
    let register = act.load(&subject)?.unwrap_or_default();
    Ok((subject, register))
}

/// The next number, for one that is reserved.
pub(crate) fn next_number(act: &mut Act<'_>) -> Result<Number, Stop> {
    let (subject, mut register) = register(act)?;
    let number = give_number(act, &mut register)?;
    act.put(subject, register);
    Ok(number)
}

/// Rule R54.
fn give_number(act: &mut Act<'_>, register: &mut ContributionRegister) -> Result<Number, Stop> {
    let (given, prefix) = (register.given.checked_add(1), &act.group()?.prefix);
    let number = given.and_then(|given| Number::spell(format_args!("{prefix}-I-{given:03}")));
    let Some((given, number)) = given.zip(number) else {
        return Err(RecordRefusal::Full(act.subject(REGISTER)?).into());
    };
    register.given = given;
    act.find(&rules::R54, Finding::Met, [("number", number.as_str().into())]);
    act.give_number(number.as_str());
    Ok(number)
}

/// Counts a contribution of each of its sources.
fn count(act: &Act<'_>, register: &mut ContributionRegister, sources: &[Text<Name>]) {
    for source in sources {
        let count = register.sources.entry(source.clone()).or_default();
        *count = count.saturating_add(1);
    }
    // No source is ever taken off, so one that a report does not show now is shown by none to come.
    while act.since(Edition::Two) && Reports::SHOWN_MAX < register.sources.len() {
        register.sources.pop_last();
    }
}

/// Rule R55: the author or the secretariat, nobody else.
pub(crate) fn check_source(act: &mut Act<'_>, number: &Number, contribution: &Contribution) -> Result<(), Stop> {
    let Some(who) = act.signed_as(Capacity::Participant).map(|signatory| signatory.who.clone()) else {
        return Ok(());
    };
    if let Some(author) = &contribution.author
        && participant::is_same(act, &who, author.0.as_name())?
    {
        return Ok(());
    }
    Err(MeetingRefusal::OtherSource { number: number.clone(), who }.into())
}
