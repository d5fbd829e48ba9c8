//! Methods about deliverables, and how the group agreed on them.

use std::sync::Arc;

use plenary_procedure::{
    deliverable::{challenge, determination},
    record::Refusal,
    state::{
        self, Call, CallNotes, Challenge, ChallengeStanding, DeliverableStanding, Group, Interest, Meeting, Noun as _,
        ObjectionStanding, PositionState, Reserved, SubjectState,
    },
    values::Label,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Number, Time, count, hash, small_word, text, texts, word},
    limits,
    methods::{
        Arguments, CURSOR, Context, Folder, Found, Kind, LIMIT, Lookup, Method, MethodInfo, Page, Param, Reply, Shown,
        group::{disclosure::PatentLine, rule::WaiverLine, terms},
        ledger::{
            proof::{self, Dossier},
            record::{self, Choice, RecordLine},
        },
        methods, named, noun, required, subjects, wait,
    },
    reason::Reason,
    view::View,
};

pub mod acts;
pub mod proposal;
pub mod provenance;

/// A deliverable.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Deliverable {
    /// The group.
    pub group: String,
    /// Its number.
    pub id: String,
    /// Its title.
    pub title: String,
    /// Its kind.
    pub kind: String,
    /// The working group that does the work.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub working_group: Option<String>,
    /// The digest of the document that states its scope.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub scope: Option<Hash>,
    /// When it should be done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub target: Option<String>,
    /// Where it stands.
    pub standing: String,
    /// The current version; 0 before the first.
    pub version: Number,
    /// The digest over the documents of the current version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manifest: Option<Hash>,
    /// The latest call.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call: Option<CallLine>,
    /// Every objection ever raised, the oldest first.
    pub objections: Vec<ObjectionLine>,
    /// What stands in the way of its next step: of an approval while it is called, and then of sending it.
    #[serde(default)]
    pub in_the_way: Vec<Obstacle>,
    /// The rules that were waived for it.
    pub waivers: Vec<WaiverLine>,
    /// The determination by which the group agreed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub approval: Option<Hash>,
    /// The level of that agreement.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub level: Option<String>,
    /// The record by which it was sent to the parent group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub transmission: Option<Hash>,
    /// When the chair determined that the group agrees, by ledger time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub determined: Option<Time>,
    /// Every challenge of a determination, the oldest first.
    #[serde(default)]
    pub challenges: Vec<ChallengeLine>,
    /// The call whose determination stands no more, until the next call is opened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reopens: Option<String>,
    /// The digests of the information for which it was ever reopened.
    #[serde(default)]
    pub information: Vec<Hash>,
    /// How often an obvious error was corrected in the text that was agreed.
    #[serde(default)]
    pub fixes: Number,
    /// The record by which it was last published.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub publication: Option<Hash>,
    /// The day on which the parent group received it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub acknowledged: Option<String>,
    /// The interests that were declared in it.
    #[serde(default)]
    pub interests: Vec<InterestLine>,
    /// The patents that were disclosed about it, in any version.
    #[serde(default)]
    pub patents: Vec<PatentLine>,
}

named!(Deliverable, "deliverable_list", "deliverable_get");

impl Deliverable {
    /// Whether its call was opened under another rule set than the one in force, and can only be ended (R04).
    pub fn has_outdated_call(&self) -> bool {
        self.in_the_way.iter().any(|it| it.reason == "ruleset_changed")
    }
}

/// A call on a deliverable's text.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CallLine {
    /// Its number.
    pub id: String,
    /// The digest over the documents that it is on.
    pub manifest: Hash,
    /// In a meeting, or by electronic means.
    pub mode: String,
    /// The meeting in which it was put.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub meeting: Option<String>,
    /// Its last moment.
    pub closes: Time,
    /// Its calendar days.
    pub days: Number,
    /// The calendar days that the rule set asks for.
    pub days_needed: Number,
    /// Where it stands.
    pub standing: String,
    /// Who stated a reservation that stands; of more than 5,000 who ever did, the list of positions has all.
    pub reservations: Vec<String>,
    /// How often the patent question was asked in it.
    #[serde(default)]
    pub patent_calls: Number,
    /// Who was given more time.
    #[serde(default)]
    pub extensions: Vec<String>,
    /// Since when its time stands still.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub suspended: Option<Time>,
    /// The call whose determination it reopens.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reopens: Option<String>,
}

/// An objection.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ObjectionLine {
    /// Its number.
    pub id: String,
    /// The call in which it was raised.
    pub call: String,
    /// Who raised it: a participant or an organisation.
    pub by: String,
    /// What it is about.
    pub issue: String,
    /// How often it was answered.
    pub responses: Number,
    /// Raised, withdrawn or disposed.
    pub standing: String,
    /// How it was disposed of.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disposition: Option<String>,
    /// The record that disposed of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disposed_by: Option<Hash>,
    /// Until when the objector is asked to answer, and has not yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer_by: Option<Time>,
}

/// What the ledger would refuse a deliverable's next step for.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Obstacle {
    /// What is wrong, as a stable word: that of the refusal.
    pub reason: String,
    /// What is wrong, in a sentence.
    pub message: String,
    /// What to do.
    pub remedy: String,
    /// The rule's id.
    pub rule: String,
    /// The clause, with its edition.
    pub clause: String,
}

/// What somebody says of a call's text. Positions are never counted.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PositionLine {
    /// Who: a participant or an organisation.
    pub by: String,
    /// What is said.
    pub value: String,
    /// The digest of the document that explains it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<Hash>,
    /// How often it was stated; the last one stands.
    pub statements: Number,
    /// The organisation that the speaker belongs to, for information.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub organization: Option<String>,
}

/// A challenge of a determination.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ChallengeLine {
    /// Its number.
    pub id: String,
    /// The call whose determination is challenged.
    pub call: String,
    /// Who challenges it: a participant or an organisation.
    pub by: String,
    /// On what ground.
    pub ground: String,
    /// The challenge that goes on to the parent group with this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub appeals: Option<String>,
    /// What became of it: `confirmed` or `upheld`; absent while it is open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub result: Option<String>,
    /// When it was answered, by ledger time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answered: Option<Time>,
    /// The record of the answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer: Option<Hash>,
}

/// An interest that somebody declared.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct InterestLine {
    /// Who.
    pub who: String,
    /// The objection that it is about; absent where it is about the deliverable.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub objection: Option<String>,
    /// What kind of interest it is.
    pub nature: String,
    /// The record.
    pub record: Hash,
}

const ID: Param =
    required("id", Kind::Id, "The deliverable's number, with the group in front if the ledger has several.");

/// What is said of the method that gives dossiers.
pub(crate) const DOSSIER: MethodInfo = MethodInfo {
    name: "deliverable_getDossier",
    summary: "Everything that an auditor checks of a deliverable, as one file.",
    params: &[ID, proof::SINCE, proof::AT],
    errors: &[
        Reason::NO_SUCH_GROUP,
        Reason::NO_SUCH_DELIVERABLE,
        Reason::NO_APPROVAL,
        Reason::NOT_COSIGNED,
        Reason::HISTORY_NOT_HERE,
        Reason::DOSSIER_TOO_LARGE,
    ],
};

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    let mut methods = noun::methods::<state::Deliverable>();
    methods.extend(methods! {
        /// What participants said in the latest call on a deliverable. Positions are never counted.
        "deliverable_listPositions" [ID, LIMIT, CURSOR]
            [NO_SUCH_GROUP, NO_SUCH_DELIVERABLE, PAGE_TOO_LARGE, BAD_CURSOR] => read positions;
        /// Every record about a deliverable, the oldest first.
        "deliverable_getTimeline" [ID, LIMIT, CURSOR]
            [NO_SUCH_GROUP, NO_SUCH_DELIVERABLE, PAGE_TOO_LARGE, BAD_CURSOR] => read timeline;
    });
    methods.push(wait(DOSSIER, dossier));
    methods
}

fn positions(view: &dyn View, arguments: &Arguments) -> Result<Page<PositionLine>, Fault> {
    let Found { group, id, state, .. } = noun::find::<state::Deliverable>(view, arguments)?;
    // Before the first call there is nothing under the number that it will have.
    let call = state.call.map_or_else(|| format!("{id}-C1"), |call| call.number.to_string());
    let item = |by: &str, state: SubjectState| {
        Ok(PositionState::take(state).map(|position| PositionLine {
            by: by.to_owned(),
            value: word(&position.value),
            text: hash(position.text.as_ref()),
            statements: count(position.statements),
            organization: text(position.organization.as_ref()),
        }))
    };
    subjects::page(view, arguments, Folder::prefix(&format!("{group}/call/{call}/position/")), item)
}

/// Makes the dossier of a deliverable.
pub(crate) fn dossier(context: Context, arguments: Arguments) -> Reply<Dossier> {
    Box::pin(async move {
        let arguments = Arc::new(arguments);
        let named = Arc::clone(&arguments);
        let found = context.read(move |view| noun::find::<state::Deliverable>(view, &named)).await?;
        proof::dossier_of(&context, found.subject, arguments).await
    })
}

fn timeline(view: &dyn View, arguments: &Arguments) -> Result<Page<RecordLine>, Fault> {
    record::page(view, arguments, &Choice::About(noun::find::<state::Deliverable>(view, arguments)?.subject))
}

/// What the ledger would refuse the next step for.
fn in_the_way(deliverable: &state::Deliverable, lookup: &Lookup<'_>) -> Result<Vec<Obstacle>, Fault> {
    let refusals = match deliverable.standing {
        DeliverableStanding::Called => of_approval(deliverable, lookup)?,
        DeliverableStanding::Approved => challenge::check_none(deliverable).err().into_iter().collect(),
        DeliverableStanding::Adopted
        | DeliverableStanding::Drafting
        | DeliverableStanding::Stable
        | DeliverableStanding::Transmitted
        | DeliverableStanding::Disposed
        | DeliverableStanding::Returned
        | DeliverableStanding::Discontinued => Vec::new(),
    };
    let citations = terms::citations(lookup.view, (!refusals.is_empty()).then_some(lookup.group))?;
    Ok(refusals.into_iter().map(|refusal| refusal.cited(&citations).into()).collect())
}

fn of_approval(deliverable: &state::Deliverable, lookup: &Lookup<'_>) -> Result<Vec<Refusal>, Fault> {
    let (label, group) = (Label::parse(lookup.id), lookup.state::<Group>("group")?);
    let (Some(call), Some(label), Some(group)) = (&deliverable.call, label, group) else {
        return Ok(Vec::new());
    };
    let meeting = match &call.meeting {
        Some(meeting) => lookup.state::<Meeting>(&format!("meeting/{meeting}"))?,
        None => None,
    };
    Ok(determination::in_the_way(&label, deliverable, call, &group, meeting.as_ref()))
}

impl Shown for state::Deliverable {
    type Answer = Deliverable;
    const WORD: &'static str = "deliverable";
    const FOLDER: &'static str = "deliverable";
    const LIST: &'static str = "The deliverables of a group, by number.";
    const GET: &'static str =
        "A deliverable: its latest call, every objection and challenge, and whether the group agreed.";
    const ID: Param = ID;
    const ABSENT: Reason = Reason::NO_SUCH_DELIVERABLE;

    fn describe(self, lookup: &Lookup<'_>) -> Result<Deliverable, Fault> {
        Ok(Deliverable {
            group: lookup.group.to_string(),
            id: lookup.id.to_owned(),
            title: self.title.to_string(),
            kind: word(&self.kind),
            working_group: text(self.working_group.as_ref()),
            scope: hash(self.scope.as_ref()),
            target: text(self.target.as_ref()),
            standing: small_word(&self.standing),
            version: count(self.version),
            manifest: self.manifest().map(Hash),
            call: self.call.as_ref().map(|call| CallLine::of(call, lookup)).transpose()?,
            objections: self.objections.iter().map(ObjectionLine::from).collect(),
            in_the_way: in_the_way(&self, lookup)?,
            waivers: self.waivers.iter().map(WaiverLine::from).collect(),
            approval: self.approval.as_ref().map(|(record, _)| Hash(record.0)),
            level: self.approval.as_ref().map(|(_, level)| word(level)),
            transmission: hash(self.transmission.as_ref()),
            determined: self.determined.as_ref().map(|time| Time(time.0)),
            challenges: self.challenges.iter().map(ChallengeLine::from).collect(),
            reopens: text(self.reopens.as_ref()),
            information: self.information.iter().map(|digest| Hash(digest.0)).collect(),
            fixes: count(self.fixes),
            publication: hash(self.publication.as_ref()),
            acknowledged: text(self.acknowledged.as_ref()),
            interests: self.interests.iter().map(InterestLine::from).collect(),
            patents: self.patents.iter().map(PatentLine::from).collect(),
        })
    }
}

/// Who has a reservation in a call, by name.
fn reservations(call: &Call, lookup: &Lookup<'_>) -> Result<Vec<String>, Fault> {
    let mut names = texts(&call.reservations);
    if lookup.state::<CallNotes>(&CallNotes::path(call))?.is_some_and(|notes| 0 < notes.reservations) {
        let folder = format!("{}/{}", lookup.group, Reserved::folder(call));
        for found in subjects::children(lookup.view, &folder, None, limits::SCAN_MAX)?.0 {
            let who = found.subject.as_str().strip_prefix(&folder).map(str::to_owned);
            names.extend(who.filter(|_| Reserved::take(found.state).is_some_and(|reserved| reserved.stands)));
        }
        names.sort();
    }
    Ok(names)
}

impl CallLine {
    fn of(call: &Call, lookup: &Lookup<'_>) -> Result<Self, Fault> {
        Ok(Self {
            id: call.number.to_string(),
            manifest: Hash(call.manifest.0),
            mode: word(&call.mode),
            meeting: call.meeting.as_ref().map(ToString::to_string),
            closes: Time(call.closes.0),
            days: Number(call.days.into()),
            days_needed: Number(call.days_needed.into()),
            standing: small_word(&call.standing),
            reservations: reservations(call, lookup)?,
            patent_calls: count(call.patent_calls),
            extensions: texts(&call.extensions),
            suspended: call.suspended.as_ref().map(|since| Time(since.0)),
            reopens: text(call.reopens.as_ref()),
        })
    }
}

impl From<&state::Objection> for ObjectionLine {
    fn from(objection: &state::Objection) -> Self {
        let (standing, disposition) = match objection.standing {
            ObjectionStanding::Raised => ("raised", None),
            ObjectionStanding::Withdrawn => ("withdrawn", None),
            ObjectionStanding::Disposed(disposition) => ("disposed", Some(word(&disposition))),
        };
        Self {
            id: objection.number.to_string(),
            call: objection.call.to_string(),
            by: objection.by.to_string(),
            issue: word(&objection.issue),
            responses: Number(objection.responses.into()),
            standing: standing.to_owned(),
            disposition,
            disposed_by: objection.disposed_by.as_ref().map(|record| Hash(record.0)),
            answer_by: objection.answer_by.as_ref().map(|time| Time(time.0)),
        }
    }
}

impl From<Refusal> for Obstacle {
    fn from(refusal: Refusal) -> Self {
        Self {
            reason: refusal.reason().to_owned(),
            message: refusal.to_string(),
            remedy: refusal.remedy().to_owned(),
            rule: refusal.rule().id.to_owned(),
            clause: refusal.clause(),
        }
    }
}

impl From<&Challenge> for ChallengeLine {
    fn from(challenge: &Challenge) -> Self {
        let result = match challenge.standing {
            ChallengeStanding::Open => None,
            ChallengeStanding::Answered(result) => Some(word(&result)),
        };
        Self {
            id: challenge.number.to_string(),
            call: challenge.call.to_string(),
            by: challenge.by.to_string(),
            ground: word(&challenge.ground),
            appeals: text(challenge.appeals.as_ref()),
            result,
            answered: challenge.answer.as_ref().map(|(time, _)| Time(time.0)),
            answer: challenge.answer.as_ref().map(|(_, record)| Hash(record.0)),
        }
    }
}

impl From<&Interest> for InterestLine {
    fn from(interest: &Interest) -> Self {
        Self {
            who: interest.who.to_string(),
            objection: text(interest.objection.as_ref()),
            nature: word(&interest.nature),
            record: Hash(interest.record.0),
        }
    }
}
