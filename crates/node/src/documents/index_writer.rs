//! The thread that writes the index of documents.
//!
//! The store takes one write at a time, so a block may have to wait for this one. The threads that read the log give way
//! on busy cores: one that lost its core in the middle of the write would hold the block up for tens of milliseconds.

use std::{
    sync::{Arc, mpsc},
    thread,
};

use plenary_store::Error as StoreError;

use crate::{
    documents::mentions::Reading,
    error::NodeError,
    shared::{Shared, stages::Stage},
};

/// The way to that thread, which ends when this is dropped.
pub(super) struct IndexWriter {
    readings: mpsc::Sender<(Arc<Shared>, Arc<Reading>)>,
    results: mpsc::Receiver<Result<(), StoreError>>,
}

impl IndexWriter {
    /// The thread has the caller's priority.
    pub(super) fn start() -> Result<Self, NodeError> {
        let ((readings, waiting), (done, results)) = (mpsc::channel(), mpsc::channel());
        // It has let go of the store before it answers, so it never keeps that open.
        let next = |(shared, reading): (Arc<Shared>, Arc<Reading>)| write(&shared, &reading);
        let work = move || waiting.into_iter().map(next).try_for_each(|result| done.send(result));
        thread::Builder::new().name("index".into()).spawn(work).map_err(|_| NodeError::Ended)?;
        Ok(Self { readings, results })
    }

    /// Has a reading added to the index, and waits for that. Should the thread be gone, the caller writes it.
    pub(super) fn keep(&self, shared: &Arc<Shared>, reading: &Arc<Reading>) -> Result<(), StoreError> {
        let sent = self.readings.send((Arc::clone(shared), Arc::clone(reading)));
        sent.ok().and_then(|()| self.results.recv().ok()).unwrap_or_else(|| write(shared, reading))
    }
}

/// Once the index has a document, it is awaited no more. The loop needs that list too, for each member's record.
fn write(shared: &Shared, reading: &Reading) -> Result<(), StoreError> {
    let _stage = shared.stages.enter(Stage::Documents);
    reading.keep(&shared.store)?;
    for mention in &reading.found {
        shared.awaited().remove(&mention.digest);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::node;

    #[test]
    fn the_index_is_written_although_its_thread_is_gone() {
        let home = tempfile::tempdir().unwrap();
        let shared = node(home.path()).shared;
        let unread = || Reading::next(&shared.store).unwrap().map(Arc::new);
        let gone = IndexWriter { readings: mpsc::channel().0, results: mpsc::channel().1 };
        gone.keep(&shared, &unread().unwrap()).unwrap();
        assert!(unread().is_none());
    }
}
