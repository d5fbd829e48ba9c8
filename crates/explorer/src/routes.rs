//! Which pages there are, and how a request gets to its own.

use std::{
    sync::{Arc, Mutex},
    time::Duration,
};

use axum::{
    Router,
    extract::{Request, State},
    http::{HeaderMap, Method, StatusCode, header},
    response::{IntoResponse, Response},
    routing,
};
use plenary_core::Height;
use plenary_rpc::{
    answer::{Action, Decision, Document, Liaison, Proposal},
    openrpc,
    reader::{Context, Params, Reader},
    session::Session,
    view::View,
};
use serde_json::value::RawValue;
use tokio::time::timeout;

use self::{history::History, permits::Permits};
use crate::{
    about, api, asset,
    blocks::{self, block},
    contributions::{self, contribution},
    deliverables::{self, certificate, deliverable, dossier, provenance},
    desk, group, home, limits,
    meetings::{self, meeting},
    network, news,
    organizations::{self, organization},
    page::{Address, Form, OF_GROUP, PageError, PageRequest, Visitor, Workplace, request::params},
    participants::{self, participant},
    records::{self, receipt, record},
    registers,
    response::{refuse, send},
    rules::{self, rule},
    search::{self, texts::Texts},
    tally::Tally,
    verify::{self, evidence},
};

mod forms;
mod history;
mod permits;

/// How long a page may be waited for; people give up at about this time.
const PAGE_TIMEOUT: Duration = Duration::from_secs(10);

/// What the pages share between requests.
#[derive(Clone)]
pub struct Site {
    workplace: Option<Arc<Workplace>>,
    public_url: Option<Arc<str>>,
    context: Context,
    permits: Permits,
    view: Arc<dyn View>,
    tally: Arc<Mutex<Tally>>,
    history: Arc<History>,
    texts: Arc<Texts>,
}

/// The pages, to be merged with the routes of the interface: they answer to every address that no route has.
///
/// `public_url` is the address that people use, such as `https://ledger.example.org`, if it is not this machine's.
pub fn router(view: Arc<dyn View>, public_url: Option<&str>) -> Router {
    Site::new(view, public_url).pages()
}

/// How many calls a request for a path of the pages counts as, where calls are limited.
pub fn weight(path: &str) -> usize {
    if asset::find(path).is_some() { 1 } else { limits::PAGE_CALLS }
}

/// The page at an address: one line for each.
fn page(request: &PageRequest<'_>, texts: Option<&Arc<Texts>>) -> Result<String, PageError> {
    match request.address.parts().as_slice() {
        ["deliverables", id, "positions"] => {
            Err(PageError::Moved(format!("{}#positions", request.paths.to("deliverables", id))))
        }
        // The home page lists the groups.
        [first, ..] if request.group.is_none() && OF_GROUP.contains(first) => {
            Err(PageError::Moved(request.paths.page("")))
        }
        [] => home::page(request),
        ["group"] => group::page(request),
        ["rules"] => rules::page(request),
        ["rules", id] => rule::page(request, id),
        ["meetings"] => meetings::page(request),
        ["meetings", id] => meeting::page(request, id),
        ["meetings", id, "agenda"] => meetings::agenda::page(request, id),
        ["papers"] => registers::page::<Document>(request, &[]),
        ["papers", id] => registers::paper::page(request, id),
        ["decisions", rest @ ..] => registers::page::<Decision>(request, rest),
        ["actions", rest @ ..] => registers::page::<Action>(request, rest),
        ["liaisons", rest @ ..] => registers::page::<Liaison>(request, rest),
        ["proposals", rest @ ..] => registers::page::<Proposal>(request, rest),
        ["participants"] => participants::page(request),
        ["participants", id] => participant::page(request, id),
        ["organisations"] => organizations::page(request),
        ["organisations", id] => organization::page(request, id),
        ["contributions"] => contributions::page(request),
        ["contributions", id] => contribution::page(request, id),
        ["deliverables"] => deliverables::page(request),
        ["deliverables", id] => deliverable::page(request, id),
        ["deliverables", id, "provenance"] => provenance::page(request, id),
        ["deliverables", id, "certificate"] => certificate::page(request, id),
        ["search"] => search::page(request, texts),
        ["verify"] => verify::page(request),
        ["records"] => records::page(request),
        ["records", id] => record::page(request, id),
        ["blocks"] => blocks::page(request),
        ["blocks", height] => block::page(request, height),
        ["network"] => network::page(request),
        ["api"] => api::page(request),
        ["about"] => about::page(request),
        _ => Err(PageError::NoSuchPage),
    }
}

/// The answer that a page is made of, for programs: the method, and its parameter within the address.
fn source(request: &PageRequest<'_>) -> Result<Box<RawValue>, PageError> {
    if request.address.parts() == ["api"] {
        return Ok(RawValue::from_string(openrpc::document()).unwrap_or_default());
    }
    if let ["verify", digest] = request.address.parts().as_slice() {
        return evidence::answer(request, digest);
    }
    if let ["work", who] = request.address.parts().as_slice() {
        return desk::my_work::for_programs(request, who);
    }
    let (method, own) = match request.address.parts().as_slice() {
        [] => ("node_getStatus", Params::new()),
        ["group"] => ("group_get", request.of_group()),
        ["rules"] => ("rule_list", Params::new()),
        ["rules", id] => ("rule_get", params([("id", (*id).into())])),
        ["meetings"] => ("meeting_list", request.of_group()),
        ["meetings", id] | ["meetings", id, "agenda"] => ("meeting_get", request.of_id(id)),
        ["papers"] => ("document_list", request.of_group()),
        ["papers", id] => ("document_get", request.of_id(id)),
        ["decisions"] => ("decision_list", request.of_group()),
        ["decisions", id] => ("decision_get", request.of_id(id)),
        ["actions"] => ("action_list", request.of_group()),
        ["actions", id] => ("action_get", request.of_id(id)),
        ["liaisons"] => ("liaison_list", request.of_group()),
        ["liaisons", id] => ("liaison_get", request.of_id(id)),
        ["proposals"] => ("proposal_list", request.of_group()),
        ["proposals", id] => ("proposal_get", request.of_id(id)),
        ["participants"] => ("participant_list", request.of_group()),
        ["participants", id] => ("participant_get", request.of_id(id)),
        ["organisations"] => ("organization_list", Params::new()),
        ["organisations", id] => ("organization_get", params([("id", (*id).into())])),
        ["contributions"] => ("contribution_list", request.of_group()),
        ["contributions", id] => ("contribution_get", request.of_id(id)),
        ["deliverables"] => ("deliverable_list", request.of_group()),
        ["deliverables", id] | ["deliverables", id, "certificate"] => ("deliverable_get", request.of_id(id)),
        ["deliverables", id, "positions"] => ("deliverable_listPositions", request.of_id(id)),
        ["deliverables", id, "provenance"] => ("deliverable_getProvenance", request.of_id(id)),
        ["records"] => ("ledger_listLatestRecords", records::of_subject(request)),
        ["records", id] => ("ledger_getRecord", params([("id", record::reference(id))])),
        ["blocks"] => ("ledger_listBlocks", params([("order", "newest".into())])),
        ["blocks", height] => ("ledger_getBlock", params([("height", block::height(height)?.into())])),
        ["network"] => ("validator_list", Params::new()),
        ["about"] | ["verify"] => ("ledger_getGenesis", Params::new()),
        _ => return Err(PageError::NoSuchPage),
    };
    request.raw(method, own)
}

async fn answer(State(site): State<Site>, request: Request) -> Response {
    let address = site.address(&request);
    if let (Some(workplace), Some(address)) = (&site.workplace, address.as_ref().filter(|address| desk::has(address))) {
        return forms::answer(&site, workplace, address, request).await;
    }
    if ![Method::GET, Method::HEAD].contains(request.method()) {
        return (StatusCode::METHOD_NOT_ALLOWED, [(header::ALLOW, "GET, HEAD")]).into_response();
    }
    if let Some(asset) = asset::find(request.uri().path()) {
        return asset::send(asset, request.headers());
    }
    let Some(address) = address else {
        return refuse(None, &PageError::Address);
    };
    let sent = match address.parts().as_slice() {
        ["deliverables", id, "dossier.tar"] => {
            Some(timeout(PAGE_TIMEOUT, dossier::send(&site.context, &address, id)).await)
        }
        ["records", id, "receipt.tar"] => Some(timeout(PAGE_TIMEOUT, receipt::send(&site.context, id)).await),
        _ => None,
    };
    if let Some(sent) = sent {
        return sent.unwrap_or(Err(PageError::Busy)).unwrap_or_else(|error| refuse(Some(&address), &error));
    }
    let address = Arc::new(address);
    let writing = write(&site, Arc::clone(&address));
    let written = timeout(PAGE_TIMEOUT, writing).await.unwrap_or(Err(PageError::Busy));
    match written {
        Ok((text, form)) => send(StatusCode::OK, text, form),
        Err(error) => refuse(Some(address.as_ref()), &error),
    }
}

/// Renders a page on a thread that may block, once there is a permit.
async fn write(site: &Site, address: Arc<Address>) -> Result<(String, Form), PageError> {
    let permit = site.permits.take(address.parameters.as_of.is_some()).await.map_err(|_| PageError::Busy)?;
    let own = site.clone();
    let write = move |view: &dyn View| {
        // The thread holds the permit, so that a visitor who leaves does not free it too early.
        let _permit = permit;
        Ok(own.read(view, &address))
    };
    site.context.read(write).await?
}

impl Site {
    /// Pages that are only read.
    pub fn new(view: Arc<dyn View>, public_url: Option<&str>) -> Self {
        let context = Context::new(Arc::clone(&view));
        let public_url = public_url.map(|url| url.trim_end_matches('/').into());
        let (permits, tally, history) = (Permits::default(), Arc::default(), Arc::default());
        let texts = Arc::new(Texts::new(Arc::clone(&view), None));
        Self { workplace: None, texts, public_url, context, permits, view, tally, history }
    }

    /// The same, in which people sign in and work.
    pub fn with(self, workplace: Workplace) -> Self {
        let texts = Arc::new(Texts::new(Arc::clone(&workplace.view), Some(Arc::clone(&workplace.documents))));
        Self { texts, workplace: Some(Arc::new(workplace)), ..self }
    }

    /// All pages.
    pub fn pages(&self) -> Router {
        Router::new().fallback(answer).with_state(self.clone())
    }

    /// What is open to everybody also where the ledger is not: the ways in, and the files that they need.
    pub fn entrance(&self) -> Router {
        let paths = ["/sign-in", "/sign-in/{step}", "/join", "/private/{*rest}", "/assets/{name}"].into_iter();
        paths.fold(Router::new(), |router, path| router.route(path, routing::any(answer))).with_state(self.clone())
    }

    /// What is asked for, and by whom.
    fn address(&self, request: &Request) -> Option<Address> {
        let session = request.extensions().get::<Session>().cloned();
        Some(Address {
            origin: self.origin(request.headers()),
            visitor: session
                .zip(self.workplace.clone())
                .map(|(session, workplace)| Arc::new(Visitor::new(session, workplace))),
            entrance: self.workplace.as_ref().map(|it| it.guests.first().map(|guest| guest.title.clone())),
            ..Address::read(request.uri())?
        })
    }

    /// The address of this node for people: as configured, or else as this request named it.
    fn origin(&self, headers: &HeaderMap) -> Option<String> {
        let asked = || Some(format!("http://{}", headers.get(header::HOST)?.to_str().ok()?));
        self.public_url.as_deref().map(str::to_owned).or_else(asked)
    }

    /// Answers an address, from the latest state or an earlier one.
    fn read(&self, view: &dyn View, address: &Address) -> Result<(String, Form), PageError> {
        let present = view.head()?.height;
        let asked = address.parameters.as_of.map(|height| Height::new(height).ok_or(PageError::Future)).transpose()?;
        match asked.filter(|height| *height != present) {
            None => show(&PageRequest::begin(Reader::new(view), address, &self.tally)?, Some(&self.texts)),
            Some(height) => {
                let past = self.history.at(&self.view, height)?;
                // The count of the latest state does not apply to an earlier one.
                show(&PageRequest::begin(Reader::new(past.as_ref()), address, &Mutex::default())?, None)
            }
        }
    }
}

fn show(request: &PageRequest<'_>, texts: Option<&Arc<Texts>>) -> Result<(String, Form), PageError> {
    match (request.address.form, request.address.parts().as_slice()) {
        (Form::Json, _) => Ok((source(request)?.get().to_owned(), Form::Json)),
        (_, [name @ (news::CALENDAR | news::FEED)]) => news::file(request, name, None),
        _ => Ok((page(request, texts)?, Form::Page)),
    }
}
