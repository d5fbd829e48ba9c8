//! Records that are left with the nodes until their next signer comes, who finds them in the pages as well.

use std::path::Path;

use plenary_core::PartialRecord;
use plenary_rpc::pending::{RECALL_NAMESPACE, recall_text};
use serde_json::json;

use crate::{
    client::session::Session,
    exit::Exit,
    files,
    problem::Problem,
    screen::Screen,
    submission::{self, enclosures, transfer},
    text::{plain, quoted},
};

pub(super) fn deposit(
    file: &Path,
    partial: &PartialRecord,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let (next, record) = (partial.next_signer().ok_or_else(submission::all_signed)?, partial.record());
    enclosures::find(file, &record.body, session)?;
    transfer::put_waiting(&record.body, session, screen)?;
    session.remote.ask(async |client| client.deposit(partial).await)?;
    screen.show(&format!("kept       for the {} {}, until {}", next.role, next.who, record.expires))?;
    screen.json(&json!({ "id": partial.id().to_string(), "expires": record.expires.to_string() }))?;
    screen.done(&format!("plenary record collect    (by the {}; or My work, in the pages)", next.role))
}

pub(super) fn collect(out: &Path, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let (mut found, mut step) = (Vec::new(), "plenary status".to_owned());
    for partial in transfer::ask(session, async |client| client.pending().await)? {
        let (Some(next), record) = (partial.next_signer(), partial.record()) else { continue };
        let path = out.join(format!("{:.16}.record", partial.id().to_hex()));
        files::make_folder(out)?;
        // A signature that was added here since stays.
        if !std::fs::read(&path).is_ok_and(|held| held.starts_with(&partial.bytes())) {
            files::replace(&path, &partial.bytes())?;
        }
        let (shown, word) = (path.display().to_string(), plain(&record.record_type));
        screen.show(&format!("{shown}: {word} waits for the {} {}, until {}", next.role, next.who, record.expires))?;
        enclosures::fetch(&path, &record.body, session, screen)?;
        found.push(json!({ "id": partial.id().to_string(), "file": shown, "expires": record.expires.to_string(),
            "missing": { "as": next.role.as_str(), "who": next.who.as_str() } }));
        step = format!("plenary record sign {}    (by the {})", quoted(&path), next.role);
    }
    if found.is_empty() {
        screen.show("no record waits that names you among its signers")?;
    }
    screen.json(&found)?;
    screen.done(&step)
}

pub(super) fn recall(partial: &PartialRecord, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let id = partial.id();
    let armour = session.key()?.sign_for(RECALL_NAMESPACE, recall_text(&id).as_bytes(), session.settings.may_ask)?;
    session.remote.ask(async |client| client.recall(id, &armour).await)?;
    screen.show(&format!("deleted    {id}; whoever has a copy can use it until {}", partial.record().expires))?;
    screen.json(&json!({ "id": id.to_string() }))?;
    screen.done("plenary record collect")
}
