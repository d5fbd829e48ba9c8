//! The log as static files: `/checkpoint` and `/tile/…`, for readers of C2SP `tlog-tiles`.

use std::{net::IpAddr, sync::Arc};

use axum::{
    Router,
    extract::{Request, State},
    http::{HeaderValue, StatusCode, header},
    response::{IntoResponse as _, Response},
    routing,
};
use plenary_core::Tile;
use tokio::time::timeout;

use crate::{
    fault::{self, Fault},
    limits::{self, client},
    methods::Context,
    server::{endpoint::Endpoint, response},
    view::View,
};

/// A tile of some width never changes.
const FOR_EVER: &str = "public, max-age=31536000, immutable";

/// Where the files come from, and what counts the requests.
#[derive(Clone)]
struct Tiles {
    context: Context,
    endpoint: Arc<Endpoint>,
}

/// The routes; each request counts as a call.
pub(crate) fn routes(context: Context, endpoint: Arc<Endpoint>) -> Router {
    Router::new()
        .route("/checkpoint", routing::get(checkpoint))
        .route("/tile/{*place}", routing::get(tile))
        .with_state(Tiles { context, endpoint })
}

async fn checkpoint(State(tiles): State<Tiles>, request: Request) -> Response {
    let text = |view: &dyn View| Ok(view.checkpoint()?.map(|checkpoint| checkpoint.text.into_bytes()));
    tiles.serve(client::address(request.extensions()), text, ("text/plain; charset=utf-8", "no-cache")).await
}

async fn tile(State(tiles): State<Tiles>, request: Request) -> Response {
    let Some(tile) = request.uri().path().strip_prefix('/').and_then(Tile::parse) else {
        return response::plain(StatusCode::NOT_FOUND, "this is no path of a tile\n".to_owned());
    };
    let read = move |view: &dyn View| Ok(view.tile(&tile)?);
    tiles.serve(client::address(request.extensions()), read, ("application/octet-stream", FOR_EVER)).await
}

impl Tiles {
    /// A file with its type and how long it may be kept; 404 if the log does not have it yet.
    async fn serve(
        &self,
        client: IpAddr,
        read: impl FnOnce(&dyn View) -> Result<Option<Vec<u8>>, Fault> + Send + 'static,
        (content_type, kept): (&'static str, &'static str),
    ) -> Response {
        let read = async {
            self.endpoint.count(client, 1)?;
            timeout(limits::REQUEST_TIMEOUT, self.context.read(read)).await.map_err(|_| fault::timed_out())?
        };
        match read.await {
            Ok(Some(bytes)) => {
                let mut response = bytes.into_response();
                response::harden(response.headers_mut());
                response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(content_type));
                response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static(kept));
                response
            }
            Ok(None) => response::plain(StatusCode::NOT_FOUND, "the log does not reach so far yet\n".to_owned()),
            Err(fault) => response::refuse(response::status_of(&fault), fault, None),
        }
    }
}
