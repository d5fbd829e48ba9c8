//! `plenary records tail`: records as they become final.

use std::time::Duration;

use plenary_core::Object;
use plenary_rpc::{answer::LedgerEvent, client::Part, limits};

use crate::{
    args::TailArgs,
    client::session::Session,
    exit::Exit,
    problem::Problem,
    screen::{Screen, record},
    text::plain,
};

/// The pause before a node that stopped answering is asked again.
const PAUSE: Duration = Duration::from_secs(1);

/// Writes a line for each record, until there are enough or nobody reads any more.
pub fn run(args: &TailArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let filter = filter(args, session)?;
    let wait = Duration::from_millis(limits::WAIT_MS_MAX);
    let groups = Part { limit: Some(2), cursor: None };
    let has_several_groups = session.remote.ask(async |client| client.groups(&groups).await)?.items.len() > 1;
    let mut after = args.since.clone();
    let mut left = args.limit.unwrap_or(usize::MAX);
    // The first call does not wait, so that a wrong filter is refused at once.
    let mut patience = Duration::ZERO;
    while left > 0 {
        let asked = session.remote.ask(async |client| client.events(after.as_deref(), &filter, patience).await);
        let page = match asked {
            Err(Problem::Node(error)) if error.is_passing() && patience == wait => {
                screen.say("the node does not answer; it is asked again from the same place");
                session.remote.pause(PAUSE);
                continue;
            }
            asked => asked?,
        };
        after = Some(page.cursor);
        patience = wait;
        for event in page.events.into_iter().take(left) {
            if !screen.follow(&line(&event, has_several_groups), &event)? {
                return Ok(Exit::Done);
            }
            left = left.saturating_sub(1);
            after = Some(event.cursor);
        }
    }
    screen.done(&format!("plenary records tail --since {}", after.unwrap_or_default()))
}

fn filter(args: &TailArgs, session: &Session<'_>) -> Result<Object, Problem> {
    let of_group = |id: &Option<String>| id.as_deref().map(|id| session.id(id)).transpose();
    let members = [
        ("meeting", of_group(&args.meeting)?),
        ("deliverable", of_group(&args.deliverable)?),
        ("organization", args.organization.clone()),
        ("type", args.record_type.clone()),
    ];
    Ok(members.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?.into()))).collect())
}

fn line(event: &LedgerEvent, has_several_groups: bool) -> String {
    let record = &event.record;
    let number = record::number(record, has_several_groups);
    let number = number.map_or_default(|number| format!(" {}", plain(&number)));
    format!("{}  {}  {}{number} by {}", event.cursor, record.time, plain(&record.record_type), record::signers(record))
}
