//! The metrics of a node, as Prometheus reads them: what `counters` counted, and what is looked up now.

use std::{fmt, fs, path::Path, sync::atomic::AtomicU64};

use plenary_core::Moment;
use prometheus_client::{
    encoding::text::encode,
    metrics::{family::Family, gauge::Gauge, info::Info},
    registry::Registry,
};

use crate::{
    attestor,
    documents::Documents,
    operations::deadlines::{Due, OpenWork},
    shared::{Shared, status::Status},
    view::{NodeView, PROTOCOL},
};

/// A number that is now so, as opposed to one that was counted.
type Now = Gauge<u64, AtomicU64>;

/// The commit that this program was built from, which `run.sh package` tells the compiler.
const COMMIT: &str = match option_env!("PLENARY_COMMIT") {
    Some(commit) => commit,
    None => "unknown",
};

/// The text in the format of OpenMetrics; it may wait for the disk.
pub(crate) fn text(node: &NodeView) -> Result<String, fmt::Error> {
    let (shared, documents) = (&*node.shared, &*node.documents);
    let status = shared.status.get();
    let mut registry = Registry::with_prefix("plenary");
    let version = [
        ("version", env!("CARGO_PKG_VERSION").to_owned()),
        ("commit", COMMIT.to_owned()),
        ("protocol", PROTOCOL.to_string()),
    ];
    registry.register("build", "The software of this node", Info::new(version));
    shared.counters.register(&mut registry);
    shared.stages.register(&mut registry);
    show_ledger(shared, &status, &mut registry);
    show_validators(shared, &status, &mut registry);
    show_disk(shared, &mut registry);
    show_documents(documents, &mut registry);
    // A ledger that cannot be read is told of by the checks.
    if let Ok(work) = OpenWork::read(node, attestor::now(shared)) {
        show_work(&work, &mut registry);
    }
    let mut text = String::new();
    encode(&mut text, &registry)?;
    Ok(text)
}

fn show_ledger(shared: &Shared, status: &Status, registry: &mut Registry) {
    let height = shared.store.head().height.as_u64();
    let behind = status.behind.map_or(0, |(target, _)| target.as_u64().saturating_sub(height));
    let connected = status.peers.values().filter(|seen| seen.since.is_some()).count();
    show(registry, "start_timestamp_seconds", "When this node started", shared.started.as_seconds());
    show(registry, "ledger_height", "The last block that this node has", height);
    show(registry, "ledger_blocks_behind", "Blocks that others have and this node has not", behind);
    show(registry, "records_waiting", "Records that wait here for a block", count(status.waiting));
    show(registry, "peers_connected", "Nodes that are connected to this one", count(connected));
    let subscribers = count(shared.growth.receiver_count());
    show(registry, "events_subscribers", "Streams and websockets that wait for the next record", subscribers);
    let checks = shared.checks().into_iter().map(|check| (check.name.to_owned(), u64::from(check.holds)));
    show_each(registry, "check", "Whether what /readyz checks holds", "check", checks);
}

fn show_validators(shared: &Shared, status: &Status, registry: &mut Registry) {
    let schedule = shared.schedule();
    let seats = &schedule.current.seats;
    let reached = seats.iter().filter(|seat| shared.is_reachable(seat, status)).count();
    show(registry, "seat", "Whether this node has a seat and takes part", shared.seat().is_some().into());
    show(registry, "validators", "Validators of this epoch", count(seats.len()));
    show(registry, "validators_reachable", "Validators that this node reaches, itself among them", count(reached));
    let needed = count(schedule.current.policy.quorum());
    show(registry, "validators_needed", "Validators that it takes for a record to become final", needed);
    let named = || seats.iter().map(|seat| (seat.validator.name.to_string(), seat));
    let reach = named().map(|(name, seat)| (name, u64::from(shared.is_reachable(seat, status))));
    show_each(registry, "validator_connected", "Whether this node reaches the validator", "validator", reach);
    shared.counters.know(seats.iter().map(|seat| seat.validator.name.as_str()));
    let voting: Vec<_> = named().map(|(name, seat)| (name, u64::from(shared.is_voting(seat, status)))).collect();
    show(
        registry,
        "validators_voting",
        "Validators that would vote on the next block",
        voting.iter().map(|it| it.1).sum(),
    );
    show_each(
        registry,
        "validator_voting",
        "Whether the validator would vote on the next block",
        "validator",
        voting.into_iter(),
    );
    let vote = named().filter_map(|(name, seat)| {
        let is_own = shared.is_own(seat);
        let voted = if is_own { status.voted } else { status.peers.get(&seat.peer).and_then(|seen| seen.voted) };
        Some((name, voted.map(Moment::as_seconds)?))
    });
    let help = "When this node last heard the validator vote";
    show_each(registry, "validator_last_vote_timestamp_seconds", help, "validator", vote);
}

fn show_disk(shared: &Shared, registry: &mut Registry) {
    let free = shared.store.free_bytes().unwrap_or_default();
    show(registry, "store_bytes", "What the ledger takes on the disk", size_of(shared.store.path()));
    show(registry, "store_free_bytes", "What is free on that disk", free);
    show(registry, "store_reserve_bytes", "What must be free for this node to take part", shared.disk_reserve);
}

fn show_documents(documents: &Documents, registry: &mut Registry) {
    let (shelf, counts) = (&documents.shelf, documents.counts().unwrap_or_default());
    show(registry, "documents_held", "Documents that the ledger names and this node has", counts.held);
    show(registry, "documents_missing", "Documents that the ledger names and this node has not", counts.missing);
    show(registry, "documents_erased", "Documents that the ledger had erased", counts.erased);
    show(registry, "documents_bytes", "What documents take on the disk", shelf.bytes());
    show(registry, "documents_quota_bytes", "What documents may take on the disk", shelf.limits().quota);
}

fn show_work(work: &OpenWork, registry: &mut Registry) {
    show(registry, "open_calls", "Calls on a deliverable that are open", work.calls);
    show(registry, "open_objections", "Objections that are neither withdrawn nor disposed of", work.objections);
    let next = |due: &Due| due.next.map_or(0, Moment::as_seconds);
    let next = work.due.iter().map(|(kind, due)| ((*kind).to_owned(), next(due)));
    let help = "When something is due next in a group's work; 0 if nothing lies ahead";
    show_each(registry, "deadline_next_timestamp_seconds", help, "kind", next);
    let missed = work.due.iter().map(|(kind, due)| ((*kind).to_owned(), due.missed));
    show_each(registry, "deadlines_missed", "What was due in a group's work and is not done", "kind", missed);
}

fn show(registry: &mut Registry, name: &str, help: &str, value: u64) {
    let gauge = Now::default();
    gauge.set(value);
    registry.register(name, help, gauge);
}

/// Shows a number for each of several things, which `label` tells apart.
fn show_each(
    registry: &mut Registry,
    name: &str,
    help: &str,
    label: &'static str,
    values: impl Iterator<Item = (String, u64)>,
) {
    let family = Family::<[(&'static str, String); 1], Now>::default();
    for (of, value) in values {
        family.get_or_create(&[(label, of)]).set(value);
    }
    registry.register(name, help, family);
}

fn count(number: usize) -> u64 {
    u64::try_from(number).unwrap_or(u64::MAX)
}

/// The bytes of the files in a folder; one that goes meanwhile counts for nothing.
fn size_of(folder: &Path) -> u64 {
    let files = fs::read_dir(folder).into_iter().flatten().flatten();
    files.filter_map(|file| file.metadata().ok()).fold(0, |all, file| all.saturating_add(file.len()))
}
