//! `plenary deliverable call`, `support`, `object`, `conclude` and so on: the way of a deliverable to its approval.

use std::path::Path;

use plenary_core::Moment;
use plenary_input::timezone;
use plenary_procedure::{
    deliverable::{
        call::{CallClose, CallOpen, IprCall},
        determination::{DeterminationResult, Determine},
        objection::{ObjectionDispose, ObjectionRaise, ObjectionRespond, ObjectionWithdraw, Remedy},
        position::Position,
    },
    group::GroupEstablish,
    parent::transmission::Transmit,
    record::{Capacity, RecordType, Signing},
    state::{Basis, CallMode, Issue, PositionValue, deliverable::Disposition},
    values::{Label, Number, Text, text::deliverable_of},
};
use plenary_rpc::answer::Deliverable;
use serde::Serialize;

use crate::{
    args::{
        CallArgs, ConcludeArgs, ObjectArgs, ObjectionVerb, TransmitArgs,
        values::{parse, parse_word},
    },
    client::{lookup, session::Session},
    exit::Exit,
    problem::Problem,
    screen::Screen,
    submission::{Author, FollowUp, document, review},
};

const PARTICIPANT: Signing = &[Capacity::Participant];
const CHAIR: Signing = &[Capacity::Chair];
const CHAIR_AND_SECRETARIAT: Signing = &[Capacity::Chair, Capacity::Secretariat];

/// A deliverable as it stands.
pub fn fetch(id: &str, session: &Session<'_>) -> Result<Deliverable, Problem> {
    let named = session.id(id)?;
    match session.remote.ask(async |client| client.noun(&named).await) {
        Err(problem) if problem.is_refusal("no_such_deliverable") => {
            Err(lookup::absent(session, "deliverable", &format!("deliverable {id}"))?)
        }
        answer => answer,
    }
}

/// Opens a consensus call on the current text.
pub fn open_call(args: &CallArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let manifest = fetch(&args.id, session)?.manifest.ok_or_else(|| {
        Problem::not_found(format!("{} has no text yet", args.id), "an editor publishes a stable version first")
    })?;
    let days = match (&args.meeting, args.days) {
        (Some(_), _) => 0,
        (None, Some(days)) => days,
        (None, None) => lookup::parameters(session)?.call_days,
    };
    let body = CallOpen {
        deliverable: Text(parse("the deliverable", &args.id)?),
        manifest: Text(manifest.0),
        level: parse_word::<Basis>("--level", &args.level)?,
        mode: if args.meeting.is_some() { CallMode::Meeting } else { CallMode::Electronic },
        meeting: args.meeting.as_deref().map(|label| parse("--meeting", label).map(Text)).transpose()?,
        closes: Text(end_of_day(session, days)?),
        question: document::read_optional(args.question.as_deref(), session, screen)?,
    };
    screen.say(&format!("the call runs until {}", body.closes));
    send(RecordType::CALL_OPEN, CHAIR, (&args.id, &body), (session, screen))
}

/// Raises an objection, with its reasons.
pub fn object(args: &ObjectArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let change = document::read_optional(args.change.as_deref(), session, screen)?;
    let body = ObjectionRaise {
        call: called(&args.id, session)?,
        issue: parse_word::<Issue>("--issue", &args.issue)?,
        clause: Some(Text(parse("--clause", &args.clause)?)),
        reasons: Some(document::read(&args.reasons, session, screen)?),
        remedy: Some(if change.is_some() { Remedy::Change } else { Remedy::NonePossible }),
        change,
    };
    if args.change.is_none() && !args.no_remedy {
        review::unsaid("no change would resolve the objection", "--no-remedy or --change FILE", session, screen)?;
    }
    screen.say(&format!("{} cannot be concluded while the objection is open", args.id));
    let next = FollowUp::then("plenary deliverable withdraw {number}    (yours alone, when you are satisfied)");
    Author::find(RecordType::OBJECTION_RAISE, PARTICIPANT, session)?.send(&body, &next, (session, screen))
}

/// Withdraws, answers or disposes of an objection.
pub fn on_objection(verb: &ObjectionVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let number = |text: &str| parse::<Number>("the objection", text).map(Text);
    match verb {
        ObjectionVerb::Withdraw { objection, satisfied_by } => {
            let body = ObjectionWithdraw { objection: number(objection)?, satisfied_by: *satisfied_by };
            send(RecordType::OBJECTION_WITHDRAW, PARTICIPANT, (deliverable_of(objection), &body), (session, screen))
        }
        ObjectionVerb::Reply { objection, file, change, answer_by } => {
            let time = |time: &String| parse("--answer-by", time).map(Text);
            let body = ObjectionRespond {
                objection: number(objection)?,
                response: document::read(file, session, screen)?,
                change: document::read_optional(change.as_deref(), session, screen)?,
                answer_by: answer_by.as_ref().map(time).transpose()?,
            };
            // Only the chair asks for an answer.
            let usual = if answer_by.is_some() { CHAIR } else { PARTICIPANT };
            send(RecordType::OBJECTION_RESPOND, usual, (deliverable_of(objection), &body), (session, screen))
        }
        ObjectionVerb::Dispose { objection, disposition, reason } => {
            let body = ObjectionDispose {
                objection: number(objection)?,
                disposition: parse_word::<Disposition>("--as-being", disposition)?,
                reason: document::read(reason, session, screen)?,
            };
            send(RecordType::OBJECTION_DISPOSE, CHAIR, (deliverable_of(objection), &body), (session, screen))
        }
    }
}

/// Determines as the chair whether the group agrees.
pub fn conclude(args: &ConcludeArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let Deliverable { standing, call, in_the_way: obstacles, .. } = fetch(&args.id, session)?;
    let in_the_way = |obstacles| Problem::InTheWay { deliverable: args.id.clone(), obstacles };
    let call = call.filter(|_| standing == "called").ok_or_else(|| in_the_way(Vec::new()))?;
    if !args.not_approved && !obstacles.is_empty() {
        return Err(in_the_way(obstacles));
    }
    let result = if args.not_approved { DeterminationResult::NotApproved } else { DeterminationResult::Approved };
    let body = Determine {
        call: Text(parse("the call", &call.id)?),
        manifest: Text(call.manifest.0),
        result,
        level: parse_word::<Basis>("--level", &args.level)?,
        statement: document::read(&args.statement, session, screen)?,
        reservations: document::read_optional(args.reservations.as_deref(), session, screen)?,
    };
    send(RecordType::DETERMINE, CHAIR_AND_SECRETARIAT, (&args.id, &body), (session, screen))
}

/// Supports the text that is called, perhaps with a reservation.
pub fn support(
    id: &str,
    reservation: Option<&Path>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let text = document::read_optional(reservation, session, screen)?;
    let value = if text.is_some() { PositionValue::Reservation } else { PositionValue::Support };
    let body = Position { call: called(id, session)?, value, text };
    send(RecordType::POSITION, PARTICIPANT, (id, &body), (session, screen))
}

/// Takes no side in the call.
pub fn abstain(id: &str, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let body = Position { call: called(id, session)?, value: PositionValue::Abstain, text: None };
    send(RecordType::POSITION, PARTICIPANT, (id, &body), (session, screen))
}

/// Records as the chair that the patent question was asked in the call.
pub fn ask_patents(
    id: &str,
    affirmative: u32,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let call = Some(called(id, session)?);
    let body = IprCall { meeting: None, call, affirmative, answers: Vec::new() };
    send(RecordType::IPR_CALL, CHAIR, (id, &body), (session, screen))
}

/// Closes a call whose time is over, or as the chair one that was put in the room.
pub fn close_call(id: &str, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let body = CallClose { call: called(id, session)? };
    let is_in_the_room =
        fetch(id, session)?.call.is_some_and(|call| call.mode == "meeting" && session.machine.now() <= call.closes.0);
    let usual = if is_in_the_room { CHAIR } else { PARTICIPANT };
    send(RecordType::CALL_CLOSE, usual, (id, &body), (session, screen))
}

/// Sends approved deliverables to the parent group.
pub fn transmit(args: &TransmitArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let labels = args.ids.iter().map(|id| parse::<Label>("the deliverable", id).map(Text));
    let body = Transmit {
        deliverables: labels.collect::<Result<_, _>>()?,
        parent_meeting: Text(parse("--to", &args.to)?),
        parent_starts: Text(parse("--starts", &args.starts)?),
        document: args.document.as_deref().map(|name| parse("--document", name).map(Text)).transpose()?,
    };
    let first = args.ids.first().map_or_default(String::as_str);
    send(RecordType::TRANSMIT, CHAIR_AND_SECRETARIAT, (first, &body), (session, screen))
}

/// The number of the latest call on a deliverable.
fn called(id: &str, session: &Session<'_>) -> Result<Text<Number>, Problem> {
    let call = fetch(id, session)?.call.ok_or_else(|| {
        Problem::not_found(
            format!("no call was opened on {id}"),
            format!("the chair opens one: plenary deliverable call {id}"),
        )
    })?;
    Ok(Text(parse("the call", &call.id)?))
}

/// The last second of the day that is `days` from now, in the group's zone.
fn end_of_day(session: &Session<'_>, days: u32) -> Result<Moment, Problem> {
    let lines = lookup::chain_of(session, "group", "record of its establishment")?;
    let established = lines.iter().find(|line| line.record_type == RecordType::GROUP_ESTABLISH.as_str());
    let established = established.ok_or(Problem::Defect("a group's chain does not begin with its establishment"))?;
    let body: GroupEstablish = lookup::body(&lookup::record(session, established.id.0)?)?;
    // The table of the establishment may have run out.
    let now = session.machine.now();
    let zone =
        timezone::table(&body.zone.name.to_string(), now, now.plus_ms(u64::from(days).saturating_mul(86_400_000)));
    let zone = zone.ok().filter(|_| body.zone.runs_out().is_some()).unwrap_or(body.zone);
    let today = zone.date(now);
    let end = today.and_then(|today| today.plus_days(days)).and_then(|day| zone.ends(day));
    end.ok_or_else(|| Problem::usage("the day lies too far in the future", "give fewer days"))
}

/// Sends a record about a deliverable, which `usual` sign as a rule.
fn send<T: Serialize>(
    record_type: RecordType,
    usual: Signing,
    (id, body): (&str, &T),
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let next = FollowUp::then(format!("plenary deliverable show {id}"));
    Author::find(record_type, usual, session)?.send(body, &next, (session, screen))
}
