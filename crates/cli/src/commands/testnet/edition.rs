//! The first records of a network on this machine: its operators put the newest edition of the rules in force.

use std::time::Duration;

use plenary_core::{Genesis, MemberKey, Moment, Name, Record, Signer, policy::quorum_of};
use plenary_node::clock;
use plenary_procedure::{
    record::RecordType,
    state::rules::Activations,
    validators::activation::earliest,
    values::{Edition, Text},
};
use plenary_rpc::{
    answer::SubmissionState,
    client::{Client, ClientError, Part},
};
use serde_json::{Value, json};
use tokio::time::{sleep, timeout};

use crate::{
    commands::testnet::{ASK_EVERY, SETTLED_WITHIN, folder, network::Testnet},
    files::replace,
    problem::Problem,
};

/// How long one record may take.
const PATIENCE: Duration = Duration::from_secs(9);

/// How long a signature is good, in milliseconds.
const VALIDITY_MS: u64 = 60 * 60 * 1_000;

/// How long the activation is thought to take until it is final, in milliseconds, try after try.
const ALLOWED_MS: [u64; 4] = [500, 2_000, 8_000, 32_000];

/// Notes in the network's folder that its operators are to put the newest edition in force.
pub fn intend(network: &Testnet) -> Result<(), Problem> {
    replace(&network.home().join(folder::ACTIVATING), b"")
}

/// Whether they were to, and have not; the note is taken away once they have, by hand as well.
pub async fn is_cut_short(network: &Testnet) -> Result<bool, Problem> {
    let note = network.home().join(folder::ACTIVATING);
    if !note.exists() {
        return Ok(false);
    }
    let all = Part { limit: None, cursor: None };
    let chain = match client(network)?.records(Activations::subject().as_ref(), &all).await {
        Ok(chain) => chain.items,
        Err(ClientError::Refused { data, .. }) if data.reason == "no_such_subject" => Vec::new(),
        // A node that answers members alone does not tell.
        Err(_) => return Ok(false),
    };
    let is_done = chain.iter().any(|line| line.record_type == RecordType::RULES_ACTIVATE.as_str());
    if is_done { folder::remove(&note).map(|()| false) } else { Ok(true) }
}

fn client(network: &Testnet) -> Result<Client, Problem> {
    let first = network.names().first().ok_or(Problem::Defect("a network has no nodes"))?;
    Ok(Client::new(&network.url(first)?)?)
}

/// Registers the operators of a network that runs and has no records, and returns once the newest edition judges.
///
/// The notice is as long as the ledger is old, so this takes as long as the time since the founding, and some seconds.
pub async fn activate(network: &Testnet) -> Result<(), Problem> {
    let client = client(network)?;
    let register = async |id: &str, key: Option<MemberKey>| {
        let title = format!("{id} (fictitious)");
        let mut body = json!({"id": id, "title": title, "country": "CH", "category": "non-member"});
        if let (Some(body), Some(key)) = (body.as_object_mut(), key) {
            body.insert("key".to_owned(), key.to_string().into());
        }
        send(network, &client, RecordType::ORGANIZATION_REGISTER, &[("secretariat", "tsb")], &body).await
    };
    for name in network.names() {
        register(name, Some(MemberKey::of(&network.person(name)?))).await?;
    }
    let from = announce(network, &client).await?;
    sleep(Duration::from_millis(from.plus_ms(1).ms_since(clock::now()))).await;
    // Nodes go by the time of their last block, and an idle ledger closes its next one in ten minutes.
    register("tsb", None).await?;
    // Each validator now publishes its next keys by itself; after those the ledger is at rest.
    let rests = async {
        while client.health().await?.checks.iter().any(|check| check.name == "next-keys") {
            sleep(ASK_EVERY).await;
        }
        Ok(())
    };
    timeout(SETTLED_WITHIN, rests).await.unwrap_or(Ok(()))
}

/// Records the activation, and gives the edition's first moment.
async fn announce(network: &Testnet, client: &Client) -> Result<Moment, Problem> {
    let genesis = Genesis::from_line(&network.genesis()?).map_err(|_| Problem::Defect("a genesis line is none"))?;
    let quorum = network.names().iter().take(quorum_of(network.names().len()));
    let operators: Vec<(&str, &str)> = quorum.map(|name| ("operator", name.as_str())).collect();
    let (edition, digest) = (Edition::NEWEST.number(), Edition::NEWEST.digest().map(Text));
    let mut result = Err(Problem::Defect("no activation was tried"));
    for allowed in ALLOWED_MS {
        let from = earliest(genesis.time, clock::now().plus_ms(allowed));
        let body = json!({"edition": edition, "digest": digest, "from": Text(from)});
        result = send(network, client, RecordType::RULES_ACTIVATE, &operators, &body).await.map(|()| from);
        if result.is_ok() {
            break;
        }
        // It came too late, or a node has yet to hear which programs the others run.
        sleep(ASK_EVERY.saturating_mul(10)).await;
    }
    result
}

/// Signs a record that belongs to no group with the keys of these, by role and name, and waits until it is final.
async fn send(
    network: &Testnet,
    client: &Client,
    record_type: RecordType,
    signers: &[(&str, &str)],
    body: &Value,
) -> Result<(), Problem> {
    let malformed = || Problem::Defect("a record of the founding is malformed");
    let signer = |(role, who): &(&str, &str)| Some(Signer { role: Name::parse(role)?, who: Name::parse(who)? });
    let keys = signers.iter().map(|(_, who)| network.person(who)).collect::<Result<Vec<_>, _>>()?;
    let now = clock::now();
    let record = Record {
        at: now,
        body: body.as_object().cloned().ok_or_else(malformed)?,
        expires: now.plus_ms(VALIDITY_MS),
        group: None,
        ledger: Genesis::ledger(&network.genesis()?),
        signed: now,
        signers: signers.iter().map(signer).collect::<Option<_>>().ok_or_else(malformed)?,
        record_type: record_type.as_str().to_owned(),
    };
    let file = record.sign(&keys).map_err(|_| malformed())?;
    if client.submit(&file.to_string(), PATIENCE).await?.state == SubmissionState::Final {
        return Ok(());
    }
    Err(Problem::Pending { id: file.id(), later: "plenary status".to_owned() })
}
