//! Pending records over HTTP: `GET` and `PUT` of `/pending`, and `DELETE` of `/pending/sha256:…`.

use std::{io, sync::Arc};

use axum::{
    Json, Router,
    body::Body,
    extract::{Path, State},
    http::{StatusCode, request::Parts},
    response::{IntoResponse as _, Response},
    routing,
};
use plenary_core::{Digest, record::FILE_BYTES_MAX};

use crate::{
    challenge::Challenges,
    fault::Fault,
    methods::Context,
    pending::PendingRecords,
    reason::Reason,
    server::{
        body, members,
        response::{self, refusal},
    },
    view::View,
};

struct Routes {
    context: Context,
    challenges: Challenges,
    records: Arc<PendingRecords>,
}

/// The routes, to be merged with the others of a node.
pub fn router(view: Arc<dyn View>, records: Arc<PendingRecords>) -> io::Result<Router> {
    let routes = Routes { challenges: Challenges::new(view.ledger().id())?, context: Context::new(view), records };
    let router = Router::new().route("/pending", routing::get(list).put(deposit));
    Ok(router.route("/pending/{id}", routing::delete(recall)).with_state(Arc::new(routes)))
}

async fn list(State(routes): State<Arc<Routes>>, parts: Parts) -> Response {
    let own = Arc::clone(&routes);
    let listing = routes.context.check(move |view| {
        Ok(match members::requester(&own.challenges, &parts, view, refusal) {
            Ok(reader) => {
                Json(own.records.of(&reader, view)?.iter().map(ToString::to_string).collect::<Vec<_>>()).into_response()
            }
            Err(refusal) => *refusal,
        })
    });
    answer(listing.await)
}

async fn deposit(State(routes): State<Arc<Routes>>, body: Body) -> Response {
    answer(change(&routes, body, PendingRecords::deposit).await)
}

async fn recall(State(routes): State<Arc<Routes>>, Path(id): Path<String>, body: Body) -> Response {
    let id = Digest::parse(&id).unwrap_or_default();
    answer(change(&routes, body, move |records, armour, view| records.recall(id, armour, view)).await)
}

async fn change(
    routes: &Routes,
    body: Body,
    change: impl FnOnce(&PendingRecords, &str, &dyn View) -> Result<(), Fault> + Send + 'static,
) -> Result<Response, Fault> {
    let unread = |message: String| Fault::new(Reason::MALFORMED_RECORD, message);
    let bytes = body::read(body, FILE_BYTES_MAX).await.map_err(|error| unread(error.to_string()))?;
    let text = String::from_utf8(bytes.into()).map_err(|error| unread(error.to_string()))?;
    let records = Arc::clone(&routes.records);
    routes.context.check(move |view| change(&records, &text, view)).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

fn answer(result: Result<Response, Fault>) -> Response {
    let mut answer = result.unwrap_or_else(|fault| *refusal(response::status_of(&fault), fault));
    response::harden(answer.headers_mut());
    answer
}
