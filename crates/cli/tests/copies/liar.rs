//! A validator that was taken over: it has every document, and gives out other bytes.

use std::sync::{
    Arc,
    atomic::{AtomicU64, Ordering},
};

use plenary_net::Event;
use tokio::task::JoinHandle;

use crate::{network::Network, seat};

/// The liar at work, until it is dropped.
pub(crate) struct Liar {
    lies: Arc<AtomicU64>,
    task: JoinHandle<()>,
}

impl Liar {
    pub(crate) fn begin(network: &Network) -> Self {
        let (handle, mut events) = seat::take(network);
        let lies = Arc::new(AtomicU64::new(0));
        let count = Arc::clone(&lies);
        let mut documents = events.documents().unwrap();
        let task = tokio::spawn(async move {
            loop {
                tokio::select! {
                    event = documents.recv() => match event {
                        Some(Event::Request { id, bytes, .. }) => {
                            // A question which documents there are has 32 bytes for each of them.
                            let is_list = bytes.first() == Some(&0);
                            let answer = if is_list { vec![1; bytes.len() / 32] } else { vec![7; 1 << 20] };
                            count.fetch_add(u64::from(!is_list), Ordering::Relaxed);
                            drop(handle.respond(id, answer));
                        }
                        Some(_) => {}
                        None => return,
                    },
                    event = events.next() => if event.is_none() { return },
                }
            }
        });
        Self { lies, task }
    }

    /// How often it has lied.
    pub(crate) fn lies(&self) -> u64 {
        self.lies.load(Ordering::Relaxed)
    }
}

impl Drop for Liar {
    fn drop(&mut self) {
        self.task.abort();
    }
}
