//! Bodies that send in records and do nothing else. They are read in one pass, where jsonrpsee would make four, and
//! their calls are carried out together.
//!
//! A body with anything else in it, or anything wrong, goes the way of all calls, which says what is wrong.

use axum::http::Extensions;
use futures_util::stream;
use jsonrpsee::{
    MethodResponse, ResponsePayload,
    types::{Id, TwoPointZero},
};
use serde::Deserialize;
use tokio::time::Instant;

use crate::{
    fault::Fault,
    methods::{
        Arguments,
        ledger::submission::{self, Answer, SUBMIT},
        params::Given,
    },
    server::dispatch::{self, Table},
};

/// A call, with the members that jsonrpsee reads.
#[derive(Deserialize)]
struct Call<'a> {
    #[serde(rename = "jsonrpc")]
    _version: TwoPointZero,
    #[serde(borrow)]
    id: Id<'a>,
    method: &'a str,
    params: Given,
}

/// The calls of such a body.
pub(super) struct Submissions<'a> {
    ids: Vec<Id<'a>>,
    arguments: Vec<Arguments>,
    is_batch: bool,
}

impl<'a> Submissions<'a> {
    /// Reads a body, if it is one of these.
    pub(super) fn read(body: &'a [u8], table: &Table) -> Option<Self> {
        memchr::memmem::find(body, SUBMIT.as_bytes())?;
        let (text, params) = (str::from_utf8(body).ok()?, table.params.get(SUBMIT)?);
        let is_batch = text.trim_ascii_start().starts_with('[');
        let calls = if is_batch { serde_json::from_str(text).ok()? } else { vec![serde_json::from_str(text).ok()?] };
        dispatch::check_batch(calls.len()).ok()?;
        let read = |call: Call<'a>| {
            Some((call.id, Arguments::of(params, call.params).ok()?)).filter(|_| call.method == SUBMIT)
        };
        let (ids, arguments) = calls.into_iter().map(read).collect::<Option<_>>()?;
        Some(Self { ids, arguments, is_batch })
    }

    /// How many calls there are.
    pub(super) const fn count(&self) -> usize {
        self.ids.len()
    }

    /// Carries them out for the client that `extensions` tell of.
    pub(super) async fn answer(self, table: &Table, extensions: Extensions) -> MethodResponse {
        let (begun, mut context) = (Instant::now(), table.context.clone());
        context.extensions = extensions;
        let results = submission::submit_all(&context, self.arguments, dispatch::deadline()).await;
        let respond = |(id, result): (&Id<'_>, Result<Answer, Fault>)| {
            let response = match result.map(ResponsePayload::success) {
                Ok(result) => MethodResponse::response(id.clone(), result, dispatch::answer_bytes_max()),
                Err(fault) => MethodResponse::error(id.clone(), fault),
            };
            table.answered(SUBMIT, begun, &response);
            response
        };
        let mut responses: Vec<_> = self.ids.iter().zip(results).map(respond).collect();
        if let Some(only) = responses.pop_if(|_| !self.is_batch) {
            return only;
        }
        let keep = |(id, response)| dispatch::keep(id, context.extensions.get(), response);
        dispatch::gather(stream::iter(Vec::from_iter(self.ids.into_iter().zip(responses).map(keep)))).await
    }
}
