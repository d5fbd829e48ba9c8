//! A ledger that an earlier version has stored, made anew as this version stores it.
//!
//! The earlier one is only read. Whatever ends the process, the next one goes on:
//! the new one is a ledger after each block, and takes the other's place only once
//! it is whole, on the disk, and has come to the same seal and the same signed heads.

use std::{fmt, fs, io, ops::ControlFlow, path::Path};

use plenary_consensus::CommitCertificate;
use plenary_core::block::Height;
use plenary_store::{EarlierLedger, Store};
use tracing::{info, warn};

use crate::{
    documents::mentions::Reading,
    error::NodeError,
    home::{Home, HomeError, free_bytes, hand_over_all},
    opening::replay::{self, Replay, ReplayError},
};

/// How many lines the log has on a whole ledger.
const LINES: u64 = 20;

/// A mebibyte, in bytes.
const MIB: u64 = 1 << 20;

/// How far a ledger is that is made anew.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Progress {
    /// The last block that is made.
    pub height: Height,
    /// The last block that there is.
    pub last: Height,
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "it takes over the ledger of an earlier version, at block {} of {}", self.height, self.last)
    }
}

/// Who hears of each block, and may break off; the next one to open the home goes on.
pub type Listener<'a> = &'a mut dyn FnMut(Progress) -> ControlFlow<()>;

/// Hears of nothing.
pub const fn quietly(_: Progress) -> ControlFlow<()> {
    ControlFlow::Continue(())
}

/// Sees to it that the ledger in a home is in the present layout, if there is one; this process must have locked the home.
pub(crate) fn rebuild(home: &Home, told: Listener<'_>) -> Result<(), NodeError> {
    home.finish_adoption()?;
    if !home.holds_ledger()? {
        return Ok(());
    }
    if let Some(earlier) = EarlierLedger::find(&home.data())? {
        check_room(home)?;
        make(home, &earlier, told)?;
        drop(earlier);
        home.adopt_ledger()?;
        info!("the ledger was made anew");
    }
    Ok(())
}

/// Makes the whole ledger, and leaves it closed and on the disk.
fn make(home: &Home, earlier: &EarlierLedger, told: Listener<'_>) -> Result<(), NodeError> {
    let (data, last) = (home.data(), earlier.height());
    let mut replay = Replay::of(resume(home, earlier)?);
    let mut height = replay.store.head().height;
    info!(layout = earlier.layout(), from = %height, %last, "an earlier version has stored this ledger; it is made anew");
    let step = last.as_u64().div_ceil(LINES).max(1);
    loop {
        if height.as_u64().is_multiple_of(step) {
            info!(block = %height, %last, "the ledger is being made anew");
        }
        if told(Progress { height, last }).is_break() {
            return Err(NodeError::Interrupted);
        }
        // The last one may be missing if the process ended after its block.
        earlier.copy_checkpoint(&replay.store)?;
        let next = earlier.block_after(&replay.store.view()?)?;
        let Some((block, certificate)) = next else { break };
        let differs = |why: String| NodeError::Differs { path: data.clone(), why };
        let certificate = CommitCertificate::decode(&certificate)
            .map_err(|error| differs(format!("the certificate of block {height}: {error}")))?;
        replay.append(&block, &certificate).map_err(|error| match error {
            ReplayError::Node(error) => error,
            ReplayError::Block { .. } | ReplayError::Head(_) => differs(error.to_string()),
        })?;
        height = block.header.height;
    }
    earlier.copy_evidence(&replay.store)?;
    while let Some(reading) = Reading::next(&replay.store)? {
        reading.keep(&replay.store)?;
    }
    if !earlier.has(&replay.store.head())? {
        return Err(NodeError::Differs { path: data, why: "it ends with another seal".to_owned() });
    }
    Ok(replay.store.sync()?)
}

/// The ledger as far as an earlier attempt has made it, or a new one if that is of no use.
fn resume(home: &Home, earlier: &EarlierLedger) -> Result<Store, NodeError> {
    let rebuilt = home.new_ledger();
    if rebuilt.exists() {
        match Store::open(&rebuilt) {
            Ok(store) if earlier.has(&store.head())? => return Ok(store),
            Ok(_) => warn!(path = %rebuilt.display(), "another ledger was being made there; it is begun again"),
            Err(error) => warn!(path = %rebuilt.display(), %error, "what was made there cannot be used"),
        }
    }
    let store = replay::found(&home.begin_ledger()?, earlier.ledger())?;
    // An administrator may break off what the node's own user goes on with.
    hand_over_all(&rebuilt).map_err(|error| HomeError::Io { path: rebuilt, error })?;
    Ok(store)
}

/// Refuses to begin what would fill the disk: the ledger is there twice for a while.
fn check_room(home: &Home) -> Result<(), NodeError> {
    let (data, rebuilt) = (&home.data(), &home.new_ledger());
    let size = |folder: &Path| -> io::Result<u64> {
        let files = fs::read_dir(folder)?.map(|file| Ok(file?.metadata()?.len()));
        files.sum()
    };
    let io = |error| HomeError::Io { path: data.clone(), error };
    let made = if rebuilt.exists() { size(rebuilt).map_err(io)? } else { 0 };
    let (needed, free) = (size(data).map_err(io)?.saturating_sub(made), free_bytes(data)?);
    if free < needed {
        return Err(NodeError::NoRoom { path: data.clone(), needed: needed.div_ceil(MIB), free: free / MIB });
    }
    Ok(())
}
