//! `plenary witness`: an outside witness cosigns heads of the log, each only if the log has merely grown.
//!
//! It asks a node for its newest head, or waits for the heads that nodes send
//! (C2SP tlog-witness), which they do where the ledger's policy demands its lines.

use std::net::SocketAddr;

use plenary_core::KeyName;
use plenary_node::{error::NodeError, home::Home};
use plenary_rpc::{
    server::{self, Rate, host::Hosts},
    witness,
};
use serde_json::json;
use tokio::{net::TcpListener, runtime::Builder, sync::mpsc};

use crate::{
    args::{WitnessHome, WitnessVerb},
    client::session::Session,
    commands::{
        evidence::witness::{judge::Judge, state::WitnessState},
        nodes::start,
        verify::{epochs::Epochs, node},
    },
    exit::Exit,
    problem::Problem,
    screen::Screen,
    text::quoted,
};

pub mod judge;
pub mod state;

/// What a cosignature does not say.
const NOT_CHECKED: [&str; 2] = [
    "what the log holds: plenary verify ledger replays it",
    "that the validators' keys belong to the organisations named",
];

/// How many messages can wait to be shown; further ones are dropped.
const SAID_QUEUE: usize = 64;

/// Carries out a verb.
pub fn run(verb: &WitnessVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        WitnessVerb::Init { home, name } => init(&Home::new(session.machine.path(home)?), name, screen),
        WitnessVerb::Cosign(witness) => cosign(witness, session, screen),
        WitnessVerb::Serve { witness, listen, public_url } => {
            serve(witness, (*listen, public_url.as_deref()), session, screen)
        }
    }
}

fn init(home: &Home, name: &str, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let name = KeyName::parse(name).ok_or_else(|| {
        let remedy =
            "give 1 to 255 printable ASCII characters without space and plus sign, as observer.example/witness";
        Problem::usage(format!("{name:?} is no name of a key"), remedy)
    })?;
    let key = WitnessState::create(home, name)?;
    screen.show(&format!("witness    {key}\n"))?;
    screen.json(&json!({ "witness": key.to_string() }))?;
    screen.say("publish this line: with it others check what this witness cosigns, and a ledger can demand it");
    screen.done(&format!("plenary witness cosign --home {}", quoted(home.path())))
}

fn open(witness: &WitnessHome, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<WitnessState, Problem> {
    let home = Home::new(session.machine.path(&witness.home)?);
    let opened = WitnessState::open(home, witness.anchor.as_deref(), session);
    opened.or_else(|unverified| unverified.tell(None, &NOT_CHECKED, None, screen))
}

fn cosign(witness: &WitnessHome, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let mut state = open(witness, session, screen)?;
    let fetched = Epochs::fetch(&session.remote, &state.trusted).and_then(|(head, epochs)| {
        let before = state.last.clone().map(|last| (last, None));
        let heads = node::one_history(before.into_iter().chain([(head, Some(&session.remote))]).collect())?;
        let newest = heads.into_iter().next_back().ok_or(Problem::Defect("two heads became none"))?;
        Ok((newest.checkpoint, epochs))
    });
    let (anchor, evidence) = (Some(state.trusted.ledger), Some(state.evidence()));
    let (mut head, epochs) = fetched.or_else(|unverified| unverified.tell(anchor, &NOT_CHECKED, evidence, screen))?;
    head.cosignatures.retain(|line| line.name != *state.key.name());
    let cosignature = state.cosign(&head, Some(epochs), session.machine.now())?;
    screen.file("checkpoint", &format!("{head}{cosignature}\n"))?;
    screen.say(&format!("cosigned   the head of {} entries; the last line is this witness's", head.head.size));
    screen.done(&format!("plenary witness cosign --home {}    (again, when the log has grown)", quoted(&witness.home)))
}

fn serve(
    witness: &WitnessHome,
    (address, public_url): (SocketAddr, Option<&str>),
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let state = open(witness, session, screen)?;
    let (say, mut said) = mpsc::channel(SAID_QUEUE);
    let judge = Judge::new(state, session.remote.another(&session.settings.node)?, session.machine.now, say);
    let router = witness::router(judge::door(judge), Rate::default());
    let runtime = Builder::new_multi_thread().enable_all().build();
    let runtime = runtime.map_err(|_| Problem::Defect("no runtime could be started"))?;
    runtime.block_on(async {
        let listen = |error| Problem::from(NodeError::Listen { setting: "--listen", address, error });
        let listener = TcpListener::bind(address).await.map_err(listen)?;
        let address = listener.local_addr().map_err(listen)?;
        let hosts = Hosts::new(address.port(), public_url, "--public-url").map_err(|_| {
            let remedy = "give http:// or https:// and a host name, perhaps with a port";
            Problem::usage("--public-url is no address", remedy)
        })?;
        let url = format!("http://{address}");
        screen.json(&json!({ "url": url }))?;
        screen.say(&format!("waiting    for the heads of the log at {url}/add-checkpoint"));
        let serving = server::serve(listener, router, hosts, start::stop_signal()?);
        tokio::pin!(serving);
        loop {
            tokio::select! {
                () = &mut serving => return Ok(Exit::Done),
                Some(line) = said.recv() => screen.say(&line),
            }
        }
    })
}
