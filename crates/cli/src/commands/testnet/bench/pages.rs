//! The pages of a node that has just started: how large they are, how soon they come, and what they leave in its memory.

use std::{slice, time::Duration};

use plenary_core::{Genesis, Height};
use plenary_node::{clock, config};
use plenary_procedure::record::RecordType;
use plenary_rpc::client::Client;
use tokio::time::{Instant, sleep};

use super::{
    figures::{Pages, ms},
    load::Load,
    nodes::{self, Nodes},
    sitting,
    visitor::{ORIGIN, Visitor},
    workload::Member,
};
use crate::problem::Problem;

/// The pages that anybody can read of the benchmark's group.
const PAGES: [&str; 49] = [
    "/",
    "/group",
    "/rules",
    "/rules/R51",
    "/meetings",
    "/meetings/1",
    "/meetings/1/agenda",
    "/meetings/SITTING",
    "/contributions",
    "/contributions/BEN-I-001",
    "/contributions?find=nowhere",
    "/contributions?subject=fg-bench/meeting/1",
    "/participants",
    "/participants/PID",
    "/organisations",
    "/organisations/SOURCE",
    "/deliverables",
    "/deliverables/CALLED",
    "/deliverables/CALLED/provenance",
    "/deliverables/CALLED/certificate",
    "/deliverables/CALLED/positions.json",
    "/deliverables/AGREED",
    "/deliverables/AGREED/provenance",
    "/deliverables/AGREED/certificate",
    "/papers",
    "/papers/PAPER",
    "/decisions",
    "/decisions/DECISION",
    "/actions",
    "/actions/ACTION",
    "/liaisons",
    "/liaisons/LIAISON",
    "/proposals",
    "/proposals/PROPOSAL",
    "/records",
    "/records?subject=fg-bench/meeting/1",
    "/records/ENTRY",
    "/blocks",
    "/blocks/HEIGHT",
    "/network",
    "/verify",
    "/api",
    "/about",
    "/sign-in",
    "/join",
    "/work/PID.json",
    "/work/tsb.json",
    "/calendar.ics",
    "/feed.atom",
];

/// What the chair and the secretariat each see once they have signed in, beside a form for each type of record.
const OWN_PAGES: [&str; 14] = [
    "/",
    "/me",
    "/keys",
    "/acts",
    "/signed",
    "/news",
    "/participants",
    "/meetings/1",
    "/deliverables/CALLED",
    "/records/ENTRY",
    "/lists/participants",
    "/lists/registrations/SITTING",
    "/lists/organisations",
    "/lists/contributions",
];

/// These come last, since a node reads on after the first.
const SEARCHES: [&str; 3] = ["/search?find=synthetic", "/search?find=BEN-I-001", "/search?find=nowhere"];

/// How often it is asked whether it has.
const LOOK_EVERY: Duration = Duration::from_millis(200);

/// What the page of a search says while the node reads the ledger for it.
const READS_ON: &str = "has yet to read";

/// How many of them are called for, for each second of a measurement and at most.
const CALLS: (usize, usize) = (70, 1_000);

/// Among how many blocks the largest is looked for.
const BLOCKS_COMPARED: u64 = 50;

/// How long a node may read the ledger for its search.
const READ_WITHIN: Duration = Duration::from_secs(600);

/// A page, and the session in which it is called for.
struct Visit {
    path: String,
    /// Who has signed in, and their cookie.
    session: Option<(&'static str, String)>,
}

impl Visit {
    fn public(path: String) -> Self {
        Self { path, session: None }
    }

    async fn make(&self, client: &Client) -> Result<Vec<u8>, Problem> {
        let page = match &self.session {
            Some((_, cookie)) => client.get_in_session(&self.path, cookie).await?,
            None => client.get(&self.path).await?,
        };
        if page.status == 200 {
            return Ok(page.bytes.into());
        }
        Err(Problem::not_found(format!("{} is answered with {}", self.name(), page.status), "look at the nodes' logs"))
    }

    fn name(&self) -> String {
        self.session.as_ref().map_or_else(|| self.path.clone(), |(who, _)| format!("{} ({who})", self.path))
    }
}

/// What stands for the words in the addresses of pages: the largest of the last blocks, its first record, and so on.
async fn words(load: &Load<'_>, called: &str) -> Result<Vec<(&'static str, String)>, Problem> {
    let client = load.nodes()?.client()?;
    let (last, mut largest) = (client.head().await?.height.0, (0, 0, 0));
    for height in (last.saturating_sub(BLOCKS_COMPARED)..=last).filter_map(Height::new) {
        let block = client.block(height).await?;
        largest = largest.max((block.records.len(), block.height.0, block.first.0));
    }
    let (_, height, entry) = largest;
    let source = if load.args.organisations == 0 { "tsb" } else { "org-0" };
    let pid = load.workload.chair()?.who.to_string();
    Ok(vec![
        ("PID", pid),
        ("SOURCE", source.into()),
        ("CALLED", called.into()),
        ("ENTRY", entry.to_string()),
        ("HEIGHT", height.to_string()),
    ])
}

/// Starts the node `name` again, and calls for its pages; `called` is the group's deliverable.
pub async fn measure(load: &Load<'_>, name: &String, called: &str) -> Result<Pages, Problem> {
    let (network, names, mut words) = (load.network, slice::from_ref(name), words(load, called).await?);
    words.extend(sitting::hold(load, clock::now()).await?);
    let filled = |page: &str| words.iter().fold(page.to_owned(), |page, (word, value)| page.replace(word, value));
    let (ledger, tsb, all) = (Genesis::ledger(&network.genesis()?), Member::of(network, "tsb")?, load.nodes()?);
    let chair = Visitor::of(load.workload.chair()?, "participant")?;
    let visitors = [("chair", chair), ("secretariat", Visitor::of(&tsb, "organization")?)];
    for (_, visitor) in &visitors {
        visitor.add_passkey(&all.client()?, (ledger, clock::now())).await?;
    }
    let (_, height) = all.committed().await?;
    network.stop(names).await?;
    let (home, mut settings) = (network.node(name), network.config(name)?);
    settings.web.public_url = Some(ORIGIN.to_owned());
    home.write(&home.path().join(config::FILE_NAME), settings.to_toml().as_bytes())?;
    let start_ms = nodes::start(network, name, height).await?;

    let (client, node) = (Client::new(&network.url(name)?)?, Nodes::of(network, names)?);
    let (started_mib, mut visits) = (node.memory_mib()?, Vec::from(PAGES.map(filled).map(Visit::public)));
    for (who, visitor) in visitors {
        let session = Some((who, visitor.sign_in(&client, &ledger).await?));
        let paths = OWN_PAGES.map(filled).into_iter().chain(RecordType::all().map(|it| format!("/acts/{it}")));
        visits.extend(paths.map(|path| Visit { path, session: session.clone() }));
    }
    visits.extend(SEARCHES.map(str::to_owned).map(Visit::public));
    let mut first = Vec::new();
    for visit in &visits {
        let begun = Instant::now();
        first.push((visit.name(), visit.make(&client).await?.len(), ms(begun.elapsed())));
    }
    let (searchable_ms, before) = (await_search(&client).await?, node.memory_mib()?);
    let (calls, mut slowest_ms) = (CALLS.0.saturating_mul(load.args.seconds.into()).min(CALLS.1), 0);
    for visit in visits.iter().cycle().take(calls) {
        let begun = Instant::now();
        visit.make(&client).await?;
        slowest_ms = slowest_ms.max(ms(begun.elapsed()));
    }
    let memory_mib = (before, node.memory_mib()?);
    Ok(Pages { start_ms, started_mib, first, searchable_ms, calls, slowest_ms, memory_mib })
}

/// Waits until the node has read the ledger for its search; for how many milliseconds.
async fn await_search(client: &Client) -> Result<u64, Problem> {
    let (begun, search) = (Instant::now(), Visit::public("/search?find=nowhere".to_owned()));
    while String::from_utf8_lossy(&search.make(client).await?).contains(READS_ON) {
        if READ_WITHIN < begun.elapsed() {
            return Err(Problem::not_found("the node's search does not come to the ledger's end", "look at its log"));
        }
        sleep(LOOK_EVERY).await;
    }
    Ok(ms(begun.elapsed()))
}
