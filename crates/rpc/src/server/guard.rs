//! What stands before all routes: requests for a name that is not this node's are refused, as a page of another site
//! would make them by having its own name point here.

use std::sync::Arc;

use axum::{
    Router,
    extract::Request,
    http::{StatusCode, header},
    response::Response,
};
use tower::ServiceExt as _;

use crate::{
    fault::Fault,
    limits::client::{self, Client},
    reason::Reason,
    server::{host::Hosts, response},
};

/// Routes that are open only to requests for the names that the node answers to; each counts for whom it is made.
///
/// It is no layer of the router, since those are copied for each request.
#[derive(Clone, Debug)]
pub struct Guard {
    router: Router,
    hosts: Arc<Hosts>,
}

impl Guard {
    /// The guard of `router`.
    pub fn new(router: Router, hosts: Hosts) -> Self {
        Self { router, hosts: Arc::new(hosts) }
    }

    /// Answers a request, or refuses it.
    pub async fn answer(self, mut request: Request) -> Response {
        let Self { router, hosts } = self;
        if let Some(visitor) = hosts.visitor(client::address(request.extensions()), request.headers()) {
            request.extensions_mut().insert(Client(visitor));
        }
        let mut named = request.headers().get_all(header::HOST).iter().map(|host| host.to_str().ok());
        let host = named.next().flatten();
        let is_single = named.next().is_none();
        let target = request.uri().authority().map(|authority| authority.as_str());
        let is_own = host.is_some_and(|host| hosts.admits(host)) && target.is_none_or(|target| hosts.admits(target));
        if is_own && is_single {
            let Ok(response) = router.oneshot(request).await;
            return response;
        }
        let fault = Fault::new(Reason::UNKNOWN_HOST, hosts.refusal(host));
        response::refuse_at(request.uri().path(), StatusCode::MISDIRECTED_REQUEST, fault)
    }
}
