//! Starts a node: from its home to the loop, the servers and the tasks beside it.

mod rebuilding;
mod routes;

use std::{collections::BTreeMap, mem, net::SocketAddr, pin::Pin, sync::Arc, thread};

use plenary_consensus::Replica;
use plenary_core::ValidatorKey;
use plenary_net::{Config as NetConfig, Event as NetEvent, Events, Handle, Identity, Network, PeerName};
use plenary_rpc::{
    pending::PendingRecords,
    server::{self, host::Hosts},
};
use plenary_shelf::Shelf;
use plenary_store::Store;
use tokio::{
    net::TcpListener,
    runtime,
    sync::{mpsc, oneshot, watch},
    task::JoinSet,
};
use tracing::{info, warn};

use crate::{
    attestor::Attestor,
    checkpoints::witnesses::Witnesses,
    clock,
    config::{Config, Settings},
    documents::{
        Documents, attestations::Attestations, exchange::DocumentExchange, maintenance::DocumentMaintenance,
        pending::PendingSync,
    },
    dossiers::archive::{ApprovalArchiver, DossierArchive},
    error::NodeError,
    home::{Home, HomeError, Keys, keyfile},
    node::{
        Node, Sources,
        beginning::{replica_config, replica_start},
        rejoining::Rejoining,
    },
    office::{self, OtherOffices},
    opening::{Mode, OpenedHome, OpenedJournal},
    operations::{admin, backup, monitoring, publication::KeyPublication, supervisor::Supervisor},
    process,
    shared::{Shared, intake::Submitted, statement::Statement, status::Trouble},
    signer::{Signer, SigningKeys},
    validators::Schedule,
    vault::{EntrustedVault, VaultMaintenance},
    view::NodeView,
};

/// Where a node that has started is reached.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Started {
    /// The address for members.
    pub web: SocketAddr,
    /// The address where it is watched.
    pub ops: SocketAddr,
}

/// Runs the node in `home` with these settings until `asked` becomes true, or its operator orders it to stop.
///
/// `started` is called once members can be served. Boxed, so that the node is compiled with this crate.
pub fn run<'a>(
    home: &'a Home,
    settings: Settings,
    mode: Mode,
    asked: watch::Receiver<bool>,
    started: Box<dyn FnOnce(Started) + 'a>,
) -> Pin<Box<dyn Future<Output = Result<(), NodeError>> + 'a>> {
    Box::pin(work(home, settings, mode, asked, started))
}

async fn work(
    home: &Home,
    settings: Settings,
    mode: Mode,
    asked: watch::Receiver<bool>,
    started: Box<dyn FnOnce(Started) + '_>,
) -> Result<(), NodeError> {
    let lock = home.lock()?;
    process::warn_of_few_open_files();
    let (order, stop) = watch::channel(false);
    let mut asking = JoinSet::new();
    let ordered = order.clone();
    asking.spawn(async move {
        stopped(asked).await;
        ordered.send_replace(true);
    });
    let public_url = settings.place("web.public_url").to_string();
    let newest = settings.newest;
    let opened = OpenedHome::read(home, settings.config, mode)?;
    let vault = EntrustedVault::open(home, &opened.config)?;
    let store = rebuilding::open_store(opened, &public_url, &order).await?;
    let Some((opened, store)) = store else { return Ok(()) };
    let store = store.judged_up_to(newest);
    let schedule = Schedule::read(&store.view()?)?;
    let journal = opened.open_journal(&store, &schedule)?;
    opened.check_keys(&schedule, &journal)?;
    let entries = opened.check_peers(&schedule, &journal)?;
    let config = &opened.config;
    let (listener, web) = listen(config.web.listen, "web.listen").await?;
    let (watched, ops) = listen(config.ops.listen, "ops.listen").await?;
    let (hosts, ops_hosts) = hosts(config, &public_url, (web, ops))?;
    let orders = admin::open(home).map_err(|error| HomeError::Io { path: home.admin(), error })?;
    let entrusted = Entrusted { vault, attestor: attestor(home, &opened, &schedule)? };
    let (node, submit) = share(&opened, store, (schedule, entries), journal.trouble.clone())?;
    let shared = Arc::clone(&node.shared);
    let (office, mailer) = office::open(node.clone(), home, config, web.port())?;
    let (_thread, net, mut events) = start_network(&opened, &shared)?;
    let requests = events.documents();
    let exchange =
        Arc::new(DocumentExchange::new(net.clone(), Arc::clone(&node.documents), node.clone(), Arc::clone(&office)));
    let others = Arc::new(OtherOffices::new(Arc::clone(&shared), Arc::clone(&exchange)));
    let router = routes::all(&node, home, config, (Arc::clone(&office), others.clone()))?;
    let (witnesses, replies) = Witnesses::new(Arc::clone(&shared), runtime::Handle::current());
    let sources = Sources { net: events, submit, witnesses: replies, stop: stop.clone() };
    let signing = (home.clone(), opened.keys, journal);
    let ended = start_loop(&shared, (net, witnesses), signing, sources)?;
    let mut tasks = start_tasks(&node, (exchange, requests), entrusted, &stop);
    office::start(&mut tasks, node.clone(), (office, mailer), others);
    tasks.spawn(KeyPublication::new(home.clone(), Arc::clone(&shared), node.clone()).run(stop.clone()));
    tasks.spawn(server::serve(watched, monitoring::router(Arc::clone(&node)), ops_hosts, stopped(stop.clone())));
    let serving = admin::serve(orders, order, backup::ledger_writer(Arc::clone(&shared), stop.clone()));
    // The system closes the stream with the process: the operator who ordered the end then finds nothing of the node.
    tasks.spawn(async { mem::forget(serving.await) });
    info!(node = %shared.name, %web, %ops, height = %shared.store.head().height, "started");
    started(Started { web, ops });
    let serving = server::serve(listener, router, hosts, stopped(stop));
    tokio::pin!(ended);
    let result = tokio::select! {
        result = &mut ended => result,
        // The store is closed once the loop has let go of it.
        () = serving => ended.await,
    };
    // The tasks are cut off; what they have not finished, they begin again at the next start.
    tasks.shutdown().await;
    drop(lock);
    result.map_err(|_| NodeError::Ended)?
}

/// Puts together what the loop shares with the tasks beside it; `trouble` keeps the node from signing.
fn share(
    opened: &OpenedHome,
    store: Store,
    schedule: (Schedule, BTreeMap<PeerName, SocketAddr>),
    trouble: Option<Trouble>,
) -> Result<(Arc<NodeView>, Submitted), NodeError> {
    let config = &opened.config;
    let shelf = Shelf::open(&opened.home.documents(), config.documents.limits(config.disk_reserve()))?;
    let signs = trouble.is_none().then(|| opened.validator());
    let (shared, submit) = Shared::new(config, store, schedule, signs);
    if let Some(trouble) = trouble {
        warn!("this node follows the others and signs nothing");
        shared.status.update(|status| status.trouble = Some((trouble, clock::now())));
    }
    let pending = PendingRecords::open(&opened.home.pending());
    let documents = Arc::new(Documents::start(Arc::clone(&shared), shelf, pending, &config.documents)?);
    let dossiers = DossierArchive::of(opened.home.clone());
    let usual_group = config.web.group.clone().map(|group| group.0);
    Ok((Arc::new(NodeView { shared, documents, dossiers, usual_group }), submit))
}

/// The names that the node answers to: for members, and for those who watch it.
fn hosts(config: &Config, public_url: &str, (web, ops): (SocketAddr, SocketAddr)) -> Result<(Hosts, Hosts), NodeError> {
    let names =
        |at: SocketAddr| Hosts::new(at.port(), config.web.public_url.as_deref(), public_url).map(|it| it.at(at));
    Ok((names(web)?.behind(config.web.proxy), names(ops)?.and_addresses()))
}

/// Listens on the address that `setting` names.
async fn listen(address: SocketAddr, setting: &'static str) -> Result<(TcpListener, SocketAddr), NodeError> {
    let refused = |error| NodeError::Listen { setting, address, error };
    let listener = TcpListener::bind(address).await.map_err(refused)?;
    let bound = listener.local_addr().map_err(refused)?;
    Ok((listener, bound))
}

async fn stopped(mut stop: watch::Receiver<bool>) {
    // An error means that nobody can say "stop" any more, which is as good.
    drop(stop.wait_for(|stop| *stop).await);
}

/// What an organisation has entrusted the node with.
struct Entrusted {
    vault: Option<EntrustedVault>,
    /// The key with which the node attests documents.
    attestor: Option<Attestor>,
}

/// What the node attests documents with, if its organisation has a seat and may have entrusted it with a key.
fn attestor(home: &Home, opened: &OpenedHome, schedule: &Schedule) -> Result<Option<Attestor>, NodeError> {
    let (path, key) = (home.key("attest"), opened.validator());
    let seat = schedule.known.iter().find(|seat| seat.validator.key == key).filter(|_| path.exists());
    let Some(seat) = seat else { return Ok(None) };
    let key = keyfile::read(&path).map_err(HomeError::from)?;
    Ok(Some(Attestor { organization: seat.validator.organization.clone(), key }))
}

/// Starts what works beside the loop until the node stops; `requests` are those of other nodes for documents.
fn start_tasks(
    node: &Arc<NodeView>,
    (exchange, requests): (Arc<DocumentExchange>, Option<mpsc::Receiver<NetEvent>>),
    entrusted: Entrusted,
    stop: &watch::Receiver<bool>,
) -> JoinSet<()> {
    let (documents, shared) = (&node.documents, &node.shared);
    let attestations =
        entrusted.attestor.map(|attestor| Attestations::new(attestor, Arc::clone(documents), node.clone()));
    let mut tasks = JoinSet::new();
    tasks.spawn(learn_keys(Arc::clone(shared)));
    let maintenance = DocumentMaintenance::new(Arc::clone(documents), node.clone(), attestations);
    tasks.spawn(maintenance.run(Arc::clone(&exchange), stop.clone()));
    tasks.spawn(PendingSync::new(Arc::clone(documents), Arc::clone(&exchange), node.clone()).run());
    if let Some(requests) = requests {
        tasks.spawn(exchange.run(requests));
    }
    tasks.spawn(ApprovalArchiver::new(Arc::clone(shared), node.dossiers.clone()).run(stop.clone()));
    if let Some(vault) = entrusted.vault {
        tasks.spawn(VaultMaintenance::new(vault, Arc::clone(shared), node.clone()).run(stop.clone()));
    }
    if let Some(supervisor) = Supervisor::of_process() {
        tasks.spawn(supervisor.accompany(Arc::clone(shared), stop.clone()));
    }
    tasks
}

/// Has the store read which records and subjects there are, until it is done or this is dropped.
async fn learn_keys(shared: Arc<Shared>) {
    let (wanted, _waiting) = oneshot::channel::<()>();
    let learning = tokio::task::spawn_blocking(move || shared.store.learn_keys(|| !wanted.is_closed()));
    if let Ok(Err(error)) = learning.await {
        warn!(%error, "the store cannot be read through: check it with plenary verify home");
    }
}

/// The network's own thread, so that no vote waits for a member's request, and its tasks wake no other thread.
struct NetworkThread(Option<runtime::Runtime>);

impl Drop for NetworkThread {
    fn drop(&mut self) {
        // This is dropped in another runtime, where nothing may be waited for.
        self.0.take().into_iter().for_each(runtime::Runtime::shutdown_background);
    }
}

fn start_network(opened: &OpenedHome, shared: &Shared) -> Result<(NetworkThread, Handle, Events), NodeError> {
    let identity = Identity::from_secret(opened.keys.peer.to_bytes())?;
    let config = NetConfig {
        ledger: opened.ledger.id(),
        listen: opened.config.net.listen,
        peers: shared.peers(),
        statement: Statement::own(shared.store.ledger().newest()).encode(),
    };
    let runtime = runtime::Builder::new_multi_thread().worker_threads(1).thread_name("network").enable_all().build();
    let thread = NetworkThread(Some(runtime.map_err(|_| NodeError::Ended)?));
    let entered = thread.0.as_ref().map(runtime::Runtime::enter);
    let (net, events) = Network::start(&identity, config)?;
    drop(entered);
    Ok((thread, net, events))
}

/// Starts the thread that owns the replica; what it ends with can be waited for.
fn start_loop(
    shared: &Arc<Shared>,
    (net, witnesses): (Handle, Witnesses),
    (home, keys, OpenedJournal { journal, trouble, lead }): (Home, Keys, OpenedJournal),
    sources: Sources,
) -> Result<oneshot::Receiver<Result<(), NodeError>>, NodeError> {
    let (ended, result) = oneshot::channel();
    let (file, entries) = journal.map(|opened| (opened.file, opened.entries)).unzip();
    let (config, start) = (replica_config(shared.store.ledger()), replica_start(shared, entries.unwrap_or_default())?);
    let (validator, signs) = (ValidatorKey::of(&keys.validator), shared.signs());
    let secret = signs.then(|| keys.validator.clone());
    let keys = SigningKeys { validator: keys.validator, log: keys.log };
    let (keys, later) = if signs { (Some(keys), None) } else { (None, Some(keys)) };
    let later = later.filter(|_| !matches!(trouble, Some(Trouble::Observes)));
    let rejoining = lead.map(|lead| Rejoining { home: home.clone(), validator, keys: later, lead });
    let mut signer = Signer::new(Arc::clone(shared), home, validator);
    signer.resume(file, keys);
    let (shared, beside) = (Arc::clone(shared), runtime::Handle::current());
    let runtime = runtime::Builder::new_current_thread().enable_time().build().map_err(|_| NodeError::Ended)?;
    let work = move || {
        let (replica, effects) = Replica::start(config, secret, start, clock::now());
        let node = Node::new(shared, (net, sources, beside), (replica, signer, rejoining), witnesses);
        let result = node.and_then(|node| runtime.block_on(node.run(effects)));
        // There is no listener any more if the node is being stopped from outside.
        drop(ended.send(result));
    };
    thread::Builder::new().name("replica".into()).spawn(work).map_err(|_| NodeError::Ended)?;
    Ok(result)
}
