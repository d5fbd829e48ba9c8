//! The methods by which records are sent in, and by which it is asked what became of them.

use std::time::Duration;

use plenary_core::{Digest, RawRecord, VerifiedRecord};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::{
    fault::{Fault, FaultData},
    json::Hash,
    methods::{
        Arguments, Context, Kind, Method, Reply,
        ledger::record::{RecordLine, line_at},
        methods, optional, required,
    },
    reason::Reason,
    view::{self, View},
};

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

pub(crate) type Look = (Digest, Option<u64>, Option<VerifiedRecord>);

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

pub(crate) fn submit(context: Context, arguments: Arguments) -> Reply<Submission> {
    Box::pin(async move {
        let deadline = deadline(&arguments);
        let text = arguments.text("record").unwrap_or_default().to_owned();
        // An id is taken once, so a record that the ledger has needs no second look.
        let (id, known, record) = context.check(move |view| look_at(view, &text)).await?;
        let state = match (known, record) {
            (Some(index), _) => view::Submission::Final { index },
            (None, Some(record)) => match context.view.submit(record).await? {
                view::Submission::Pending | view::Submission::Unknown => match deadline {
                    Some(deadline) => context.view.settled(id, deadline).await?,
                    None => view::Submission::Pending,
                },
                settled @ (view::Submission::Final { .. } | view::Submission::Refused(_)) => settled,
            },
            (None, None) => view::Submission::Unknown,
        };
        match state {
            view::Submission::Refused(refusal) => Err(refusal.into()),
            // Nothing is to be read for an answer that only says how far it has come.
            state @ (view::Submission::Unknown | view::Submission::Pending) => {
                submission_answer(context.view.as_ref(), Hash(id), state)
            }
            // A block ends the wait of many at once, and a thread for each would cost more than their answers.
            state @ view::Submission::Final { .. } => {
                context.check(move |view| submission_answer(view, Hash(id), state)).await
            }
        }
    })
}

/// Reads and verifies a record that the ledger does not have yet.
pub(crate) fn look_at(view: &dyn View, text: &str) -> Result<Look, Fault> {
    let file = RawRecord::parse(text.as_bytes())?;
    let id = file.id();
    match view.record_index(&id)? {
        Some(index) => Ok((id, Some(index), None)),
        None => Ok((id, None, Some(file.verify()?))),
    }
}

pub(crate) fn submission(context: Context, arguments: Arguments) -> Reply<Submission> {
    Box::pin(async move {
        let absent = || Fault::new(Reason::MISSING_PARAM, "id is missing");
        let id = arguments.digest("id").ok_or_else(absent)?;
        let state = match context.read(move |view| Ok(view.record_index(&id)?)).await? {
            Some(index) => view::Submission::Final { index },
            None => match deadline(&arguments) {
                Some(deadline) => context.view.settled(id, deadline).await?,
                None => context.view.submission(id).await?,
            },
        };
        context.read(move |view| submission_answer(view, Hash(id), state)).await
    })
}

/// Until when the caller waits, if at all.
pub(crate) fn deadline(arguments: &Arguments) -> Option<Instant> {
    let ms = arguments.number("wait_ms").filter(|ms| *ms > 0)?;
    Instant::now().checked_add(Duration::from_millis(ms))
}

pub(crate) fn submission_answer(view: &dyn View, id: Hash, state: view::Submission) -> Result<Submission, Fault> {
    let answer = |state| Submission { id, state, record: None, refusal: None };
    Ok(match state {
        view::Submission::Unknown => answer(SubmissionState::Unknown),
        view::Submission::Pending => answer(SubmissionState::Pending),
        view::Submission::Final { index } => {
            Submission { record: line_at(view, index)?, ..answer(SubmissionState::Final) }
        }
        view::Submission::Refused(refusal) => {
            let Fault { code, data } = refusal.into();
            Submission { refusal: Some(RefusalLine { code, data: *data }), ..answer(SubmissionState::Refused) }
        }
    })
}
