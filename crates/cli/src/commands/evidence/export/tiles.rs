//! `plenary export tiles`: the whole log as static files, which any web server can serve (C2SP `tlog-tiles`).
//!
//! The log is replayed first, so that nothing is exported that does not follow from its records.

use std::path::Path;

use plenary_core::{Tile, TreeNodes as _};
use serde_json::json;

use crate::{
    client::session::Session,
    commands::verify::ledger::{self, ReplayRequest},
    exit::Exit,
    files::write_into,
    problem::Problem,
    screen::Screen,
};

/// Writes the tiles of a node's log.
pub fn run(
    folder: &Path,
    request: ReplayRequest<'_>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let replayed = ledger::replayed(request, session, screen)?;
    let (size, memory) = (replayed.signed.checkpoint.head.size, &replayed.memory);
    let entry = |index| usize::try_from(index).ok().and_then(|index| memory.entries.get(index)).cloned();
    let mut files = 0_u64;
    for tile in Tile::all(size) {
        let content = tile.content::<!>(|level, index| memory.log_nodes.node(level, index), |at| Ok(entry(at)));
        let Ok(content) = content;
        write_into(folder, &tile.to_string(), &content.ok_or(Problem::Defect("the log is shorter than its head"))?)?;
        files = files.saturating_add(1);
    }
    // Last, so that a reader finds everything that it names.
    write_into(folder, "checkpoint", replayed.signed.checkpoint.to_string().as_bytes())?;
    screen.json(&json!({ "folder": folder.display().to_string(), "size": size, "tiles": files }))?;
    screen.show(&format!("written    {}: {size} entries in {files} tiles", folder.display()))?;
    screen.done("plenary checkpoint show")
}
