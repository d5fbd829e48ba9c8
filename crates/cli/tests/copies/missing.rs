//! A document that a record names, and that nobody has.

use std::time::SystemTime;

use plenary_core::{Digest, Moment};
use plenary_net::{Event, Handle, PeerName};
use serde_json::json;
use tokio::{sync::mpsc, task::JoinSet, time::timeout};

use crate::{
    FIRST, GROUP, LAST, bytes,
    network::{Network, PATIENCE},
    place, put, record, seat,
};

/// A validator without documents, and the questions that it gets.
struct Empty {
    handle: Handle,
    changes: u64,
    questions: mpsc::Receiver<(PeerName, Vec<u8>)>,
    _tasks: JoinSet<()>,
}

impl Empty {
    fn begin(network: &Network) -> Self {
        let (handle, mut events) = seat::take(network);
        let (mut documents, answering) = (events.documents().unwrap(), handle.clone());
        let ((asked, questions), mut tasks) = (mpsc::channel(1_024), JoinSet::new());
        tasks.spawn(async move { while events.next().await.is_some() {} });
        tasks.spawn(async move {
            while let Some(Event::Request { peer, id, bytes }) = documents.recv().await {
                // A question has 32 bytes for each document.
                drop(answering.respond(id, vec![0; bytes.len() / 32]));
                drop(asked.send((peer, bytes)).await);
            }
        });
        Self { handle, changes: 0, questions, _tasks: tasks }
    }

    /// Sends a heartbeat, and gives the next question of `node` that is about `document`.
    async fn question(&mut self, node: PeerName, document: &Digest) -> Vec<u8> {
        let ms = SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis();
        let clock = Moment::from_ms(ms.try_into().unwrap()).unwrap().to_string();
        let heartbeat = json!({ "votes": false, "abstains": true, "clock": clock, "document_changes": self.changes });
        let statement = json!({ "program": "test", "editions": [], "heartbeat": heartbeat });
        self.handle.state(None, statement.to_string().into_bytes()).unwrap();
        let waiting = async {
            loop {
                let (peer, question) = self.questions.recv().await.unwrap();
                if peer == node && is_about(&question, document) {
                    return question;
                }
            }
        };
        timeout(PATIENCE, waiting).await.expect("the document is not asked for")
    }
}

fn is_about(question: &[u8], document: &Digest) -> bool {
    question.windows(32).any(|bytes| bytes == document.as_bytes())
}

#[tokio::test(flavor = "multi_thread")]
async fn it_is_asked_for_again_only_where_something_has_changed() {
    let network = Network::start().await;
    let (mut empty, asking) = (Empty::begin(&network), seat::peer_name(&network, LAST));
    let text = bytes(0, 100);
    let missing = record(&network, GROUP, &text).await;
    // That it is left out shows in a question about a newer one.
    for number in 1.. {
        let newer = record(&network, &format!("fg-further-{number}"), &bytes(number, 100)).await;
        if !is_about(&empty.question(asking, &newer).await, &missing) {
            break;
        }
        assert!(number < 15, "it is asked for again and again");
    }
    // With each of these the others are asked too, until their answers are of the last block.
    for _ in 0..4 {
        empty.changes += 1;
        empty.question(asking, &missing).await;
    }
    put(&network, FIRST, &text).await.unwrap();
    network.until("what has come late is copied", async || place(&network, LAST, &missing).exists()).await;
}
