//! What members and browsers reach of a node, open to those readers whom the settings name.

use std::{fs, sync::Arc};

use axum::Router;
use plenary_core::{Clock, Name};
use plenary_explorer::{Guest, Site, Workplace};
use plenary_office::{Office, peers::Peers};
use plenary_procedure::state::Visibility;
use plenary_rpc::{
    challenge::Requester,
    documents::Documents,
    server::{self, Limit, members::members_only},
    session::{Sessions, with_sessions},
};

use crate::{
    config::Config,
    error::NodeError,
    home::{Home, keyfile},
    view::NodeView,
};

/// All routes.
pub(super) fn all(
    node: &Arc<NodeView>,
    home: &Home,
    config: &Config,
    (office, peers): (Arc<Office>, Arc<dyn Peers>),
) -> Result<Router, NodeError> {
    let (limit, public_url) = (Limit::from(config.web.rate()), config.web.public_url.as_deref());
    let (shelf, pending) = (Arc::clone(&node.documents.shelf), &node.documents.pending);
    let documents = Documents::new(node.clone(), shelf, node.documents.default_readers, limit.clone());
    let documents = Arc::new(documents.map_err(NodeError::Random)?.with_pending(Arc::clone(pending)));
    let sessions = Arc::new(Sessions::new(node.clone(), &config.name, public_url).map_err(NodeError::Random)?);
    let is_demonstration = node.shared.store.ledger().genesis().clock == Clock::Replay && public_url.is_none();
    let site = Site::new(node.clone(), public_url).with(Workplace {
        view: node.clone(),
        sessions: Arc::clone(&sessions),
        documents: Arc::clone(&documents),
        pending: Arc::clone(pending),
        office,
        peers,
        readers_of_names: config.vault.readers,
        guests: if is_demonstration { guests(home) } else { Vec::new() },
    });
    let limited = |router| server::limited(router, limit.clone(), plenary_explorer::weight);
    let pending = server::pending::router(node.clone(), Arc::clone(pending)).map_err(NodeError::Random)?;
    let (interface, entrance) = (server::router(node.clone(), limit.clone()), limited(site.entrance()));
    let pages = limited(site.pages().merge(pending)).merge(documents.router());
    Ok(match config.web.readers {
        // The interface is the same for all there, and need not look for a session.
        Visibility::Public => interface.merge(with_sessions(pages.merge(entrance), sessions)),
        Visibility::Members | Visibility::Restricted => {
            let guarded = members_only(interface.merge(pages), node.clone(), limit.clone());
            with_sessions(guarded.map_err(NodeError::Random)?.merge(entrance), sessions)
        }
    })
}

/// The guests that a demonstration has left in the home, a line each: the key's file, the group, who it is, and a title.
fn guests(home: &Home) -> Vec<Guest> {
    let guest = |line: &str| {
        let mut words = line.splitn(4, ' ');
        Some(Guest {
            key: keyfile::read(&home.path().join(words.next()?)).ok()?,
            group: Name::parse(words.next()?)?,
            member: Requester::parse(words.next()?)?,
            title: words.next()?.to_owned(),
        })
    };
    fs::read_to_string(home.guests()).unwrap_or_default().lines().filter_map(guest).collect()
}
