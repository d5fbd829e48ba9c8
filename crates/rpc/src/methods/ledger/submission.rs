//! The methods by which records are sent in, and by which it is asked what became of them.

use std::{pin::pin, time::Duration};

use futures_util::future::join_all;
use plenary_core::{Digest, UnreadRecord, VerifiedRecord};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, timeout_at};

use crate::{
    fault::{Fault, FaultData, timed_out},
    json::Hash,
    limits,
    methods::{Arguments, Context, Kind, Method, Reply, ledger::record::RecordLine, methods, optional, required},
    reason::Reason,
    view::{self, View, Waited},
};

pub(crate) use answer::Answer;

mod answer;

/// How far a record has come.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SubmissionState {
    /// This node does not know it. It may still become final until it expires.
    Unknown,
    /// It waits for a block.
    Pending,
    /// It is in the ledger.
    Final,
    /// It cannot be taken as things stand.
    Refused,
}

/// What became of a record.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Submission {
    /// The record's id.
    pub id: Hash,
    /// How far it has come.
    pub state: SubmissionState,
    /// Its entry, once final.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub record: Option<RecordLine>,
    /// Why it cannot be taken.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refusal: Option<RefusalLine>,
}

/// Why a record cannot be taken: what a submission would answer as its error.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RefusalLine {
    /// The error's code.
    pub code: i32,
    /// The error's data.
    #[serde(flatten)]
    pub data: FaultData,
}

type Look = (Digest, Option<u64>, Option<VerifiedRecord>);

/// A record's id, and how far it has come once the node has looked at it.
type Sent = (Digest, view::Submission);

/// The method whose calls are carried out together where a body has no others.
pub(crate) const SUBMIT: &str = "ledger_submitRecord";

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// Sends a signed record to the ledger. Sending it again answers what became of it.
        "ledger_submitRecord" [
            required("record", Kind::Record, "The text of the record file."),
            optional("wait_ms", Kind::Wait, "How long to wait for it to become final."),
        ] [MALFORMED_RECORD, BAD_SIGNATURE, WRONG_NAMESPACE, QUEUE_FULL, NO_QUORUM, NODE_SYNCING, NODE_STOPPED]
            => wait submit;
        /// What became of a record that was sent in.
        "ledger_getSubmission" [
            required("id", Kind::Digest, "The record's id."),
            optional("wait_ms", Kind::Wait, "How long to wait for it to become final."),
        ] [] => wait submission;
    }
}

pub(crate) fn submit(context: Context, arguments: Arguments) -> Reply<Answer> {
    Box::pin(async move { submit_all(&context, vec![arguments], None).await.pop().unwrap_or_else(lost) })
}

fn lost<T>() -> Result<T, Fault> {
    Err(Fault::new(Reason::INTERNAL, "the call was lost"))
}

/// Carries out calls of `ledger_submitRecord` in their order: all records are sent in before any is waited for.
///
/// Those that are not done by `limit` are given up.
pub(crate) async fn submit_all(
    context: &Context,
    calls: Vec<Arguments>,
    limit: Option<Instant>,
) -> Vec<Result<Answer, Fault>> {
    // Pins and boxes keep the future of such a call small, since it is copied several times.
    if let [call] = calls.as_slice()
        && let Some(deadline) = deadline(call)
    {
        return vec![within(limit, pin!(submit_and_wait(context, calls, deadline))).await];
    }
    Box::pin(submit_together(context, calls, limit)).await
}

async fn submit_together(
    context: &Context,
    calls: Vec<Arguments>,
    limit: Option<Instant>,
) -> Vec<Result<Answer, Fault>> {
    let deadlines: Vec<_> = calls.iter().map(deadline).collect();
    let (mut sent, mut calls) = (Vec::with_capacity(calls.len()), calls.into_iter());
    while 0 < calls.len() {
        let some: Vec<_> = calls.by_ref().take(limits::RECORDS_AT_ONCE).collect();
        let count = some.len();
        sent.extend(send_in(context, some, limit).await.unwrap_or_else(|fault| vec![Err(fault); count]));
    }
    let answer = |(sent, deadline): (Result<Sent, Fault>, _)| async move {
        within(limit, settle(context, sent?, deadline)).await
    };
    join_all(sent.into_iter().zip(deadlines).map(answer)).await
}

async fn within<T>(limit: Option<Instant>, work: impl Future<Output = Result<T, Fault>>) -> Result<T, Fault> {
    match limit {
        Some(limit) => timeout_at(limit, work).await.map_err(|_| timed_out())?,
        None => work.await,
    }
}

/// Carries out a lone call that waits, whose sender needs to hear of nothing but the end.
async fn submit_and_wait(context: &Context, call: Vec<Arguments>, deadline: Instant) -> Result<Answer, Fault> {
    match look_at_all(context, call).await?.pop().unwrap_or_else(lost)? {
        (id, Some(index), _) => Box::pin(settle(context, (id, view::Submission::Final { index }), None)).await,
        (id, None, Some(record)) => match context.view.submit_and_wait(record.clone(), deadline).await? {
            Waited::Entered { index, entry } => Answer::of_entry((id, record.raw().heading()), index, &entry),
            Waited::Known(state) => conclude(context, (id, state)),
        },
        (_, None, None) => lost(),
    }
}

/// Verifies records and hands them to the node together, since to wake a thread costs as much as to verify one.
async fn send_in(
    context: &Context,
    calls: Vec<Arguments>,
    limit: Option<Instant>,
) -> Result<Vec<Result<Sent, Fault>>, Fault> {
    let looks = within(limit, look_at_all(context, calls)).await?;
    let new: Vec<_> = looks.iter().flatten().filter_map(|(_, _, record)| record.clone()).collect();
    let count = new.len();
    let admit = async {
        let admitted = if new.is_empty() { Vec::new() } else { context.view.submit_all(new).await? };
        Ok(Vec::from_iter(admitted.into_iter().map(|admitted| admitted.map_err(Fault::from))))
    };
    let mut admitted = within(limit, admit).await.unwrap_or_else(|fault| vec![Err(fault); count]).into_iter();
    let sent = |look: Result<Look, Fault>| match look? {
        // An id is taken once, so a record that the ledger has needs no second look.
        (id, Some(index), _) => Ok((id, view::Submission::Final { index })),
        (id, None, _) => Ok((id, admitted.next().unwrap_or_else(lost)?)),
    };
    Ok(looks.into_iter().map(sent).collect())
}

/// The answer about a record that was sent in, once it has come to its end or the caller's wait has.
async fn settle(context: &Context, (id, state): Sent, deadline: Option<Instant>) -> Result<Answer, Fault> {
    let state = match (state, deadline) {
        (view::Submission::Pending | view::Submission::Unknown, Some(deadline)) => {
            context.view.settled(id, deadline).await?
        }
        (view::Submission::Pending | view::Submission::Unknown, None) => view::Submission::Pending,
        // Its entry may be old, and the disk slow.
        (state @ view::Submission::Final { .. }, _) => {
            return context.check_records(1, move |view| Answer::about(view, id, state)).await;
        }
        (refused @ view::Submission::Refused(_), _) => refused,
    };
    conclude(context, (id, state))
}

/// The answer about a record that the ledger did not have when it was sent in.
fn conclude(context: &Context, (id, state): Sent) -> Result<Answer, Fault> {
    match state {
        view::Submission::Refused(refusal) => Err(refusal.into()),
        // What has just become final is still in memory, and another thread would cost more than to read it here.
        state @ (view::Submission::Unknown | view::Submission::Pending | view::Submission::Final { .. }) => {
            Answer::about(context.view.as_ref(), id, state)
        }
    }
}

async fn look_at_all(context: &Context, calls: Vec<Arguments>) -> Result<Vec<Result<Look, Fault>>, Fault> {
    let records = calls.len();
    let look = move |view: &dyn View| {
        let texts = calls.iter().map(|call| call.text("record").unwrap_or_default());
        Ok(Vec::from_iter(UnreadRecord::all(texts.collect()).map(|file| look_at(view, &file))))
    };
    context.check_records(records, look).await
}

/// Reads and verifies a record that the ledger does not have yet.
fn look_at(view: &dyn View, file: &UnreadRecord<&str>) -> Result<Look, Fault> {
    let file = file.parse()?;
    let id = file.id();
    match view.record_index(&id)? {
        Some(index) => Ok((id, Some(index), None)),
        None => Ok((id, None, Some(file.verify()?))),
    }
}

pub(crate) fn submission(context: Context, arguments: Arguments) -> Reply<Answer> {
    Box::pin(async move {
        let absent = || Fault::new(Reason::MISSING_PARAM, "id is missing");
        let id = arguments.digest("id").ok_or_else(absent)?;
        let state = match context.look_up(move |view| Ok(view.record_index(&id)?)).await? {
            Some(index) => view::Submission::Final { index },
            None => match deadline(&arguments) {
                Some(deadline) => context.view.settled(id, deadline).await?,
                None => context.view.submission(id).await?,
            },
        };
        context.look_up(move |view| Answer::about(view, id, state)).await
    })
}

/// Until when the caller waits, if at all.
pub(crate) fn deadline(arguments: &Arguments) -> Option<Instant> {
    let ms = arguments.number("wait_ms").filter(|ms| *ms > 0)?;
    Instant::now().checked_add(Duration::from_millis(ms))
}
