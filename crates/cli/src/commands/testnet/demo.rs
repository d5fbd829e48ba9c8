//! `plenary demo`: four validators on this machine, and FG DLT's records played to them.

use std::{collections::BTreeMap, fs, future, io, path::Path, time::Duration};

use plenary_core::{Clock, Demand, Digest, Genesis, MemberKey, Moment, Name, Record, RecordFile, Signer, Subject};
use plenary_node::config;
use plenary_procedure::{
    record::{Reach, RecordType},
    state::Visibility,
};
use plenary_rpc::{
    answer::SubmissionState,
    client::{Client, ClientError, Part, transfer::Outgoing},
};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

pub mod facts;
pub mod history;
pub mod living;
pub mod synthetic;

use self::{
    facts::Facts,
    history::{History, People, PlannedRecord},
};
use crate::{
    args::{DemoArgs, Options},
    client::machine::Machine,
    commands::{
        nodes::start,
        testnet::{
            self,
            network::{Founding, Testnet, VALIDATORS},
        },
    },
    exit::Exit,
    files::replace,
    problem::{Problem, TestnetProblem},
    screen::Screen,
    text::quoted,
};

/// What every page and verdict of the demonstration says: what is known, that all else is invented, and that
/// silence accuses nobody. A page's head and a certificate show the first sentence alone.
const NOTICE: &str = "SYNTHETIC in part: FG DLT's public history, replayed with invented people, positions and \
                      texts. From public sources are its founding and terms, working groups, chairs' \
                      organisations, days of meetings, deliverables, their adoption and what two of them became, \
                      its conclusion, the number of contributions to meeting 1, and one title. All else is \
                      synthetic, beside real names too: notices, other days, the extension of the lifetime, the \
                      chair's succession, patents, why D3.2 ended. What is missing was not found and may have \
                      existed. Demo keys; its times prove nothing.";

/// The file in the network's folder with the digest of its history.
const DIGEST: &str = "history";

/// How long a record's signatures last.
const VALIDITY_MS: u64 = 7 * 24 * 60 * 60 * 1_000;

/// How long the demonstration waits for one record to become final.
const PATIENCE: Duration = Duration::from_secs(9);

/// How often it asks again for a record that took longer.
const TRIES: u32 = 20;

/// Runs the demonstration until it is interrupted.
pub fn run(args: &DemoArgs, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let home = testnet::home_of(options, machine)?;
    screen.say(&format!(
        "plenary {} - demo network. Demo keys, public records, nothing leaves this machine.\n  home        {}",
        env!("CARGO_PKG_VERSION"),
        home.display()
    ));
    let network = if home.join("genesis").exists() { Testnet::open(&home)? } else { found(&home, machine, screen)? };
    let _lock = network.lock()?;
    testnet::note_start(&network, machine, screen);
    let mut history = history_of(&network)?;
    let history = if is_played_in(&home, &history)? {
        living::add(&network, &mut history)?;
        history
    } else {
        screen.say("  history     as another version played it; after plenary testnet reset this one plays its own");
        History::default()
    };
    keep_documents(&home.join("documents"), &history)?;
    testnet::runtime()?.block_on(play_and_wait(args, &network, &history, screen))
}

async fn play_and_wait(
    args: &DemoArgs,
    network: &Testnet,
    history: &History,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    // Signals are caught before any node is started, so that none is left running.
    let stop = start::stop_signal()?;
    let played = async {
        testnet::start_all(network, screen).await?;
        screen.say(&format!("  validators  {}   {} up", network.names().join("  "), network.names().len()));
        play(network, history, screen).await?;
        send_documents(network, history).await?;
        tell(network, screen).await?;
        if args.exit { Ok(()) } else { future::pending().await }
    };
    let result = tokio::select! {
        result = played => result,
        () = stop => Ok(()),
    };
    network.stop(network.names()).await?;
    screen.say("all validators have stopped; plenary demo goes on where it was");
    result.map(|()| Exit::Done)
}

/// Shows the addresses and folders, and commands to try.
async fn tell(network: &Testnet, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let url = network.url(VALIDATORS[0])?;
    let client = client(&url)?;
    let (status, height) = (client.status().await?, client.head().await?.height);
    let ledger = Genesis::ledger(&network.genesis()?);
    let documents = network.home().join("documents");
    let (all, reachable) = (status.validators, status.reachable);
    screen.say(&format!("  final       block {height}, all records; {reachable} of {all} validators reachable"));
    screen.say(&format!("  ledger      {ledger}"));
    // Browsers make no passkeys for a bare address.
    screen.say(&format!("  pages       {}/", url.replace("127.0.0.1", "localhost")));
    screen.say(&format!("  JSON-RPC    {url}/rpc         document: {url}/openrpc.json"));
    screen.say(&format!("  documents   {}", documents.display()));
    screen.say(&format!("\n{NOTICE}\n\nin another terminal, with plenary for target/release/plenary:"));
    let file = documents.join("contribution-20.txt");
    let at = testnet::at(&url);
    for (who, command) in [
        ("the secretariat", format!("plenary participants list 1{at}")),
        ("", format!("plenary participants report{at}")),
        ("a delegate", format!("plenary contribution show DLT-I-020{at}")),
        ("", format!("plenary deliverable show D3.3{at}")),
        ("an auditor", format!("plenary receipt get {}{at}", quoted(&file))),
        ("", format!("plenary verify {} --anchor {ledger}", quoted(&file))),
    ] {
        screen.say(&format!("  {who:<16}  {command}"));
    }
    screen.say("(press Ctrl-C to stop; everything is kept; plenary testnet reset deletes it)");
    screen.next(&format!("plenary status{at}"));
    screen.json(&json!({ "ledger": ledger.to_string(), "url": url, "documents": documents.display().to_string() }))
}

fn found(home: &Path, machine: &Machine, screen: &mut Screen<'_>) -> Result<Testnet, Problem> {
    screen.say("  founding    keys for 4 validators, and for the people who sign");
    let founding = Founding {
        origin: "plenary.example/fg-dlt-demo",
        notice: NOTICE,
        clock: Clock::Replay,
        time: Moment::parse("2017-05-01T00:00:00Z").unwrap_or_default(),
        validators: &VALIDATORS.map(str::to_owned),
        demand: Demand::default(),
    };
    Testnet::found_with(home, &founding, |network| {
        // Its documents are synthetic, so that everybody may read them.
        for name in network.names() {
            let mut config = network.config(name)?;
            config.documents.readers = Visibility::Public;
            let node = network.node(name);
            node.write(&node.path().join(config::FILE_NAME), config.to_toml().as_bytes())?;
        }
        living::prepare(network, machine.now())?;
        replace(&home.join(DIGEST), digest_of(&history_of(network)?).as_bytes())
    })
}

/// FG DLT's history, as this network's people sign it.
fn history_of(network: &Testnet) -> Result<History, Problem> {
    let member = |name: &str| network.person(name).map(|key| MemberKey::of(&key));
    history::write(&Facts::read()?, &People(&member))
}

/// Plays the history; what is in the ledger already stays as it is.
async fn play(network: &Testnet, history: &History, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let ledger = Genesis::ledger(&network.genesis()?);
    let client = client(&network.url(VALIDATORS[0])?)?;
    let total = history.records.len();
    let (is_new, begun) = (client.head().await?.height.0 == 0, Instant::now());
    let mut ids = BTreeMap::new();
    for (done, planned) in (1..).zip(&history.records) {
        let file = signed(network, ledger, planned, &ids)?;
        submit(&client, &file).await?;
        if planned.record_type == RecordType::RULESET.as_str() {
            await_next_keys(&client).await?;
        }
        ids.extend(planned.label.clone().map(|label| (label, file.id())));
        if done % 25 == 0 || done == total {
            screen.say(&format!("  replaying   records {done}/{total}"));
        }
    }
    if is_new {
        screen.say(&format!("  played      {total} records in {:.1} s", begun.elapsed().as_secs_f64()));
    }
    Ok(())
}

/// Lets the validators publish their next keys, as they do once edition 2 judges: the history would outrun those records.
async fn await_next_keys(client: &Client) -> Result<(), Problem> {
    let (subject, begun) = (Subject::parse("validators"), Instant::now());
    while begun.elapsed() < PATIENCE {
        let records = client.records(subject.as_ref(), &Part { limit: None, cursor: None }).await?.items;
        let published = records.iter().filter(|line| line.record_type == RecordType::VALIDATORS_PREPARE.as_str());
        if VALIDATORS.len() <= published.count() {
            break;
        }
        sleep(Duration::from_millis(100)).await;
    }
    Ok(())
}

/// Sends the documents to one node, from which the others copy them.
async fn send_documents(network: &Testnet, history: &History) -> Result<(), Problem> {
    let client = client(&network.url(VALIDATORS[0])?)?;
    for document in &history.documents {
        let digest = Digest::of(document.text.as_bytes());
        if client.document_standing(&digest).await?.size.is_some() {
            continue;
        }
        let path = network.home().join("documents").join(&document.name);
        let file = fs::File::open(&path).map_err(|error| Problem::file(&path, error))?;
        let size = file.metadata().map_err(|error| Problem::file(&path, error))?.len();
        let outgoing = Outgoing { digest: &digest, file: &file, size, from: 0 };
        match client.put_document(&outgoing, &mut |_| {}).await {
            Ok(()) => {}
            // Somebody has tried out `plenary document erase`.
            Err(ClientError::Refused { data, .. }) if data.reason == "document_erased" => {}
            Err(error) => return Err(error.into()),
        }
    }
    Ok(())
}

/// Sends a record and waits until it is final.
async fn submit(client: &Client, file: &RecordFile) -> Result<(), Problem> {
    let id = file.id();
    let mut submission = client.submit(&file.to_string(), PATIENCE).await?;
    for _ in 0..TRIES {
        if submission.state == SubmissionState::Final {
            return Ok(());
        }
        submission = client.submission(id, PATIENCE).await?;
    }
    Err(Problem::Pending { id, later: format!("plenary records show {id}") })
}

/// Writes a record's line and signs it with the demo keys; `ids` are those of the records that others name.
pub fn signed(
    network: &Testnet,
    ledger: Digest,
    planned: &PlannedRecord,
    ids: &BTreeMap<String, Digest>,
) -> Result<RecordFile, Problem> {
    let mut signers = Vec::new();
    let mut keys = Vec::new();
    for (role, name) in &planned.signers {
        let (name, key) = name.split_once('~').unwrap_or((name, name));
        let key = network.person(key)?;
        let who = history::who(name, &MemberKey::of(&key)).ok_or(Problem::Defect("a signer has no name"))?;
        let role = Name::parse(role).ok_or(Problem::Defect("a role has no name"))?;
        signers.push(Signer { role, who });
        keys.push(key);
    }
    let named = synthetic::fill_in(planned.body.clone(), &mut |value| {
        let Some(label) = value.as_str().and_then(|text| text.strip_prefix("record ")) else { return Ok(value) };
        let id = ids.get(label).ok_or(Problem::Defect("an act of the demonstration names a later one"))?;
        Ok(id.to_string().into())
    });
    let Value::Object(body) = named? else {
        return Err(Problem::Defect("a body of the demonstration is no object"));
    };
    let record_type =
        RecordType::parse(&planned.record_type).ok_or(Problem::Defect("a type of the demonstration is unknown"))?;
    let record = Record {
        at: planned.at,
        body,
        expires: planned.at.plus_ms(VALIDITY_MS),
        group: if record_type.reach() == Reach::Ledger { None } else { Name::parse(planned.group) },
        ledger,
        signed: planned.at,
        signers,
        record_type: planned.record_type.clone(),
    };
    record.sign(&keys).map_err(|_| Problem::Defect("a record of the demonstration is malformed"))
}

/// The line that tells a history from another version's.
fn digest_of(history: &History) -> String {
    let mut text = String::new();
    for PlannedRecord { at, record_type, signers, body, .. } in &history.records {
        text.push_str(&format!("{at} {record_type} {signers:?} {body}\n"));
    }
    format!("{}\n", Digest::of(text.as_bytes()))
}

/// Whether the network in `home` was founded for this history, and not for another version's.
fn is_played_in(home: &Path, history: &History) -> Result<bool, Problem> {
    let path = home.join(DIGEST);
    match fs::read_to_string(&path) {
        Ok(kept) if Digest::parse(kept.trim_end()).is_some() => Ok(kept == digest_of(history)),
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(Problem::file(&path, error)),
        Ok(_) | Err(_) => Err(TestnetProblem::OtherHistory { home: home.to_owned() }.into()),
    }
}

fn keep_documents(folder: &Path, history: &History) -> Result<(), Problem> {
    fs::create_dir_all(folder).map_err(|error| Problem::file(folder, error))?;
    for document in &history.documents {
        let path = folder.join(&document.name);
        fs::write(&path, &document.text).map_err(|error| Problem::file(&path, error))?;
    }
    Ok(())
}

fn client(url: &str) -> Result<Client, Problem> {
    Client::new(url).map_err(|error: ClientError| Problem::from(error))
}
