//! Calls on their way to their methods: jsonrpsee's registry, filled from the
//! table, and what every call goes through on either transport.

use std::{collections::BTreeMap, future::ready, net::IpAddr, sync::Arc};

use futures_util::{Stream, StreamExt as _, stream};
use jsonrpsee::{
    BatchResponseBuilder, MethodResponse, RpcModule,
    core::middleware::{Batch, BatchEntry, BatchEntryErr, Notification},
    server::middleware::rpc::RpcServiceT,
    types::{ErrorObjectOwned, Id, Request},
};
use tokio::time::{Instant, timeout_at};

use crate::{
    fault::{Fault, timed_out},
    limits::{self, quota::Permit},
    methods::{Arguments, Context, Json, Method, Param},
    reason::Reason,
    server::send_quota::SendQuota,
    view::Answered,
};

/// The method that answers the OpenRPC document. It is not in the document's
/// own list, since client generators make no sense of the dot.
pub(crate) const DISCOVER: &str = "rpc.discover";

/// Registers every method of the table.
pub(crate) fn registry(context: Context, methods: Vec<Method>, document: Json) -> RpcModule<Context> {
    let mut module = RpcModule::new(context);
    for Method { info, handler, .. } in methods {
        let registered = module.register_async_method(info.name, move |params, context, mut extensions| {
            let handler = handler.clone();
            async move {
                let arguments = Arguments::read(info.params, params.as_str())?;
                context.of(extensions.remove()).call(&handler, arguments).await.map_err(ErrorObjectOwned::from)
            }
        });
        debug_assert!(registered.is_ok(), "names are unique");
    }
    let registered = module.register_async_method(DISCOVER, move |params, _, _| {
        let document = document.clone();
        async move {
            Arguments::read(&[], params.as_str())?;
            Ok::<_, ErrorObjectOwned>(document)
        }
    });
    debug_assert!(registered.is_ok(), "names are unique");
    module
}

/// What every call goes through before its method: its name is looked up, and
/// the time that it takes is bounded.
#[derive(Clone)]
pub(crate) struct CallService<S> {
    /// jsonrpsee's own dispatch.
    pub(crate) inner: S,
    /// The methods that there are.
    pub(crate) table: Arc<Table>,
}

/// The methods by their names, and where they are carried out.
pub(crate) struct Table {
    pub(super) params: BTreeMap<&'static str, &'static [Param]>,
    pub(super) context: Context,
}

impl Table {
    pub(crate) fn new(context: Context, methods: &[Method]) -> Self {
        let params = methods.iter().map(|method| (method.info.name, method.info.params));
        Self { params: params.chain([(DISCOVER, [].as_slice())]).collect(), context }
    }

    fn answered(&self, method: &'static str, begun: Instant, response: &MethodResponse) {
        self.context.view.answered(&Answered { method, code: response.as_error_code(), took: begun.elapsed() });
    }
}

/// An answer in a batch, with a permit for as long as it waits for the others.
type Kept = (MethodResponse, Option<Permit<IpAddr>>);

fn keep(id: Id<'_>, quota: Option<&SendQuota>, response: MethodResponse) -> Kept {
    match quota.map(|quota| quota.try_acquire(response.as_json().get().len())).transpose() {
        Ok(permit) => (response, permit.flatten()),
        Err(fault) => (MethodResponse::error(id, fault), None),
    }
}

/// Makes one answer of those of a batch.
async fn gather(answers: impl Stream<Item = Kept>) -> MethodResponse {
    let mut answers = std::pin::pin!(answers);
    let (mut responses, mut permits) = (BatchResponseBuilder::new_with_limit(answer_bytes_max()), Vec::new());
    while let Some((answer, permit)) = answers.next().await {
        permits.extend(permit);
        if let Err(too_large) = responses.append(answer) {
            return too_large;
        }
    }
    if responses.is_empty() {
        return MethodResponse::notification();
    }
    MethodResponse::from_batch(responses.finish())
}

fn answer_bytes_max() -> usize {
    usize::try_from(limits::ANSWER_BYTES_MAX).unwrap_or(usize::MAX)
}

/// A fault for a text that is nested too deeply.
pub(crate) fn too_deep() -> Fault {
    Fault::new(Reason::TOO_DEEP, format!("arrays and objects are nested more than {} deep", limits::DEPTH_MAX))
}

/// A fault for a batch that is empty or too long.
pub(crate) fn check_batch(calls: usize) -> Result<(), Fault> {
    match calls {
        0 => Err(Fault::new(Reason::EMPTY_BATCH, "the batch holds no call")),
        calls if limits::BATCH_MAX < calls => {
            let message = format!("the batch holds {calls} calls; {} are allowed", limits::BATCH_MAX);
            Err(Fault::new(Reason::BATCH_TOO_LARGE, message))
        }
        _ => Ok(()),
    }
}

impl<S> CallService<S>
where
    S: RpcServiceT<
            MethodResponse = MethodResponse,
            BatchResponse = MethodResponse,
            NotificationResponse = MethodResponse,
        > + Clone
        + Send
        + Sync
        + 'static,
{
    /// Carries out one call that has been admitted, and takes note of it.
    async fn carry_out(&self, request: Request<'_>, deadline: Option<Instant>) -> MethodResponse {
        let begun = Instant::now();
        let known = self.table.params.get_key_value(request.method_name()).map(|(name, _)| *name);
        let response = match known {
            Some(_) => self.run(request, deadline).await,
            None => {
                let fault = Fault::new(Reason::UNKNOWN_METHOD, "there is no method of this name");
                MethodResponse::error(request.id, fault)
            }
        };
        self.table.answered(known.unwrap_or("unknown"), begun, &response);
        response
    }

    async fn run(&self, request: Request<'_>, deadline: Option<Instant>) -> MethodResponse {
        let id = request.id.clone().into_owned();
        let answer = self.inner.call(request);
        match deadline {
            Some(deadline) => match timeout_at(deadline, answer).await {
                Ok(response) => response,
                Err(_) => MethodResponse::error(id, timed_out()),
            },
            None => answer.await,
        }
    }

    /// Answers one element of a batch; a notification has no answer.
    async fn answer(
        &self,
        entry: Result<BatchEntry<'_>, BatchEntryErr<'_>>,
        deadline: Option<Instant>,
    ) -> Option<Kept> {
        match entry {
            Ok(BatchEntry::Call(request)) => {
                let (id, quota) = (request.id.clone().into_owned(), request.extensions().get::<SendQuota>().cloned());
                Some(keep(id, quota.as_ref(), self.carry_out(request, deadline).await))
            }
            Ok(BatchEntry::Notification(_)) => None,
            Err(error) => {
                let (_, id) = error.into_parts();
                Some((MethodResponse::error(id, invalid_request()), None))
            }
        }
    }

    async fn carry_out_batch(&self, batch: Batch<'_>) -> MethodResponse {
        let deadline = deadline();
        let answers: Vec<_> = batch.into_iter().map(|entry| self.answer(entry, deadline)).collect();
        gather(stream::iter(answers).buffered(limits::BATCH_PARALLEL).filter_map(ready)).await
    }
}

pub(super) fn deadline() -> Option<Instant> {
    Instant::now().checked_add(limits::REQUEST_TIMEOUT)
}

/// A fault for JSON that is no call.
pub(crate) fn invalid_request() -> Fault {
    Fault::new(Reason::INVALID_REQUEST, "this is not a JSON-RPC 2.0 call")
}

impl<S> RpcServiceT for CallService<S>
where
    S: RpcServiceT<
            MethodResponse = MethodResponse,
            BatchResponse = MethodResponse,
            NotificationResponse = MethodResponse,
        > + Clone
        + Send
        + Sync
        + 'static,
{
    type MethodResponse = MethodResponse;
    type BatchResponse = MethodResponse;
    type NotificationResponse = MethodResponse;

    fn call<'a>(&self, request: Request<'a>) -> impl Future<Output = MethodResponse> + Send + 'a {
        let service = self.clone();
        async move { service.carry_out(request, deadline()).await }
    }

    fn batch<'a>(&self, batch: Batch<'a>) -> impl Future<Output = MethodResponse> + Send + 'a {
        let service = self.clone();
        async move { service.carry_out_batch(batch).await }
    }

    // No method is of use to a caller who does not wait for its answer.
    fn notification<'a>(&self, notification: Notification<'a>) -> impl Future<Output = MethodResponse> + Send + 'a {
        ready(MethodResponse::notification().with_extensions(notification.extensions))
    }
}
