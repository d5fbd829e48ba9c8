//! Bodies that send in records and do nothing else. They are read in one pass, where jsonrpsee would make four, their
//! calls are carried out together, and their answers are written once, where it would read each again.
//!
//! A body with anything else in it, or anything wrong, goes the way of all calls, which says what is wrong.

use std::{mem, sync::LazyLock};

use jsonrpsee::types::{ErrorObjectOwned, TwoPointZero};
use memchr::memmem::Finder;
use serde::{Deserialize, de::IgnoredAny};
use serde_json::value::RawValue;
use tokio::time::Instant;

use crate::{
    fault::Fault,
    methods::{
        Arguments, Caller,
        ledger::submission::{self, Answer, SUBMIT},
        params::Given,
    },
    server::dispatch::{self, Table},
    view::{Answered, ViewError},
};

/// A call, with the members that jsonrpsee reads.
#[derive(Deserialize)]
struct Call<'a, P> {
    #[serde(rename = "jsonrpc")]
    _version: TwoPointZero,
    id: &'a RawValue,
    method: &'a str,
    params: P,
}

/// The room that the answer to a call takes beside its result, unless its id is long.
const FRAME_BYTES: usize = 80;

/// The calls of such a body.
pub(super) struct Submissions<'a> {
    ids: Vec<&'a RawValue>,
    /// None if all are turned away, and their records were not even read.
    arguments: Option<Vec<Arguments>>,
    is_batch: bool,
}

impl<'a> Submissions<'a> {
    /// Reads a body, if it is one of these.
    pub(super) fn read(body: &'a [u8], table: &Table) -> Option<Self> {
        static METHOD: LazyLock<Finder<'static>> = LazyLock::new(|| Finder::new(SUBMIT));
        METHOD.find(body)?;
        let (text, params) = (str::from_utf8(body).ok()?, table.params.get(SUBMIT)?);
        let is_batch = text.trim_ascii_start().starts_with('[');
        if is_batch && table.context.view.is_overloaded() {
            let (ids, _) = calls::<IgnoredAny>(text, is_batch)?;
            // A lone record is somebody's own act, and goes before the many of a program.
            if 1 < ids.len() {
                return Some(Self { ids, arguments: None, is_batch });
            }
        }
        let (ids, given) = calls::<Given>(text, is_batch)?;
        let arguments = given.into_iter().map(|given| Arguments::of(params, given).ok()).collect::<Option<_>>()?;
        Some(Self { ids, arguments: Some(arguments), is_batch })
    }

    /// How many calls there are.
    pub(super) const fn count(&self) -> usize {
        self.ids.len()
    }

    /// Carries them out for `caller`; the body of the answer.
    pub(super) async fn answer(self, table: &Table, caller: Caller) -> serde_json::Result<Vec<u8>> {
        let (begun, context) = (Instant::now(), table.context.of(Some(caller)));
        let results = match self.arguments {
            Some(arguments) => submission::submit_all(&context, arguments, dispatch::deadline()).await,
            // One error serves all.
            None => vec![Err(Fault::from(ViewError::Full))],
        };
        let results = Vec::from_iter(results.into_iter().map(|result| result.map_err(ErrorObjectOwned::from)));
        let (took, results) = (begun.elapsed(), results.iter().cycle().take(self.ids.len()));
        let bytes = results.clone().flatten().map(|answer| answer.as_str().len().saturating_add(FRAME_BYTES)).sum();
        let (mut body, mut comma) = (Vec::with_capacity(bytes), "");
        body.extend(self.is_batch.then_some(b'['));
        for (id, result) in self.ids.into_iter().zip(results) {
            let code = result.as_ref().err().map(ErrorObjectOwned::code);
            context.view.answered(&Answered { method: SUBMIT, code, took });
            body.extend_from_slice(mem::replace(&mut comma, ",").as_bytes());
            write_reply(id, result, &mut body)?;
        }
        body.extend(self.is_batch.then_some(b']'));
        Ok(body)
    }
}

/// Writes the answer to a call, with its members in jsonrpsee's order. `serde_json` takes no text as JSON unread.
fn write_reply(id: &RawValue, result: &Result<Answer, ErrorObjectOwned>, body: &mut Vec<u8>) -> serde_json::Result<()> {
    let mut write = |parts: &[&str]| parts.iter().for_each(|part| body.extend_from_slice(part.as_bytes()));
    write(&[r#"{"jsonrpc":"2.0","id":"#, id.get()]);
    match result {
        Ok(answer) => write(&[r#","result":"#, answer.as_str(), "}"]),
        Err(error) => write(&[r#","error":"#, &serde_json::to_string(error)?, "}"]),
    }
    Ok(())
}

/// The ids and parameters of the calls in `text`, if each sends in a record and has a text or a number as its id.
fn calls<'a, P: Deserialize<'a>>(text: &'a str, is_batch: bool) -> Option<(Vec<&'a RawValue>, Vec<P>)> {
    let calls = if is_batch { serde_json::from_str(text).ok()? } else { vec![serde_json::from_str(text).ok()?] };
    dispatch::check_batch(calls.len()).ok()?;
    let read = |Call { id, method, params, .. }: Call<'a, P>| {
        let is_id = id.get().parse::<u64>().is_ok() || serde_json::from_str::<String>(id.get()).is_ok();
        (method == SUBMIT && is_id).then_some((id, params))
    };
    calls.into_iter().map(read).collect()
}
