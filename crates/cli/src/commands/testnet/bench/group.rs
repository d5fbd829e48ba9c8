//! Brings the synthetic group onto a network that runs: its rules, its members, and a call that they answer.

use std::{collections::BTreeSet, time::Duration};

use plenary_core::RecordFile;
use plenary_rpc::{
    answer::{Deliverable, Named, Organization, Participant},
    client::Part,
    limits::PAGE_MAX,
};
use serde::de::DeserializeOwned;

use super::{figures::Settled, load::Load, setup};
use crate::{client::machine::Machine, commands::testnet::edition, problem::Problem};

/// How long one record of the founding may take.
const PATIENCE: Duration = Duration::from_secs(9);

/// In how many parts the positions are sent and measured.
const PARTS: u64 = 5;

/// Puts the newest edition of the rules in force on a new ledger, and founds the group under it.
pub async fn found(load: &Load<'_>, machine: &Machine) -> Result<(), Problem> {
    edition::activate(load.network).await?;
    record(load, &setup::founding(load.network, machine.now())?).await.map(drop)
}

/// Lets the group have so many members; what it cost to enrol those that it lacked.
pub async fn widen(load: &mut Load<'_>, participants: u16, organisations: u16) -> Result<Option<Settled>, Problem> {
    load.workload.widen(participants, organisations)?;
    let known = ids(load, |it: Organization| it.id).await?;
    load.deliver(load.workload.registrations(&known)?).await?;
    let known = ids(load, |it: Participant| it.id).await?;
    load.deliver(load.workload.enrolments(&known)?).await
}

/// Opens a call on a new deliverable, and gives that one's number: only who is there by then has a say in it.
pub async fn ask(load: &Load<'_>, machine: &Machine) -> Result<String, Problem> {
    let (chair, earlier) = (load.workload.chair()?, ids(load, |it: Deliverable| it.id).await?.len());
    if earlier == 0 {
        record(load, &[setup::appointment(load.network, chair, machine.now())?]).await?;
    }
    let deliverable = format!("D{}", earlier.saturating_add(1));
    record(load, &setup::call(load.network, [chair, load.workload.editor()?], (&deliverable, None), machine.now())?)
        .await?;
    Ok(deliverable)
}

/// Sends so many positions in the call on a deliverable; what each part of them cost.
pub async fn answer(load: &Load<'_>, deliverable: &str, positions: u64) -> Result<Vec<Settled>, Problem> {
    let (share, mut parts) = (positions.div_ceil(PARTS), Vec::new());
    for first in (0..PARTS).map(|part| part.saturating_mul(share)) {
        let numbers = first..positions.min(first.saturating_add(share));
        parts.extend(load.deliver(load.workload.positions(&format!("{deliverable}-C1"), numbers)?).await?);
    }
    Ok(parts)
}

/// Sends records that build on each other, one after the other, and waits until all nodes have them.
///
/// Gives the number that each has got, or an empty text.
pub async fn record(load: &Load<'_>, files: &[RecordFile]) -> Result<Vec<String>, Problem> {
    let nodes = load.nodes()?;
    let (client, mut numbers) = (nodes.client()?, Vec::new());
    for file in files {
        let Some(line) = client.submit(&file.to_string(), PATIENCE).await?.record else {
            return Err(Problem::Pending { id: file.id(), later: "look at the nodes' logs".to_owned() });
        };
        numbers.push(line.number.unwrap_or_default());
    }
    nodes.await_receipts().await?;
    Ok(numbers)
}

/// The ids of all that there are of a kind.
pub async fn ids<T: Named + DeserializeOwned>(
    load: &Load<'_>,
    id: fn(T) -> String,
) -> Result<BTreeSet<String>, Problem> {
    let (client, mut ids, mut cursor) = (load.nodes()?.client()?, BTreeSet::new(), None);
    loop {
        let page = client.nouns(None, &Part { limit: Some(PAGE_MAX), cursor }).await?;
        ids.extend(page.items.into_iter().map(id));
        cursor = page.next_cursor;
        if cursor.is_none() {
            return Ok(ids);
        }
    }
}
