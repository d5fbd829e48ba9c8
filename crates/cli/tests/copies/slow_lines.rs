//! What a node sends at once is no more than a slow line carries in the time that a request has.

use plenary_core::{block::Height, codec};
use plenary_net::{Event, Events, Handle, PeerName, RequestKind};
use plenary_rpc::answer::SubmissionState;
use tokio::{
    sync::mpsc,
    time::{sleep, timeout},
};

use crate::{
    FIRST, GROUP,
    author::Author,
    bytes,
    network::{LOOK_EVERY, Network, PATIENCE},
    put, record, seat,
};

/// A validator that asks the first node.
struct Asker {
    net: Handle,
    events: Events,
    documents: mpsc::Receiver<Event>,
    asked: PeerName,
}

impl Asker {
    fn begin(network: &Network) -> Self {
        let (net, mut events) = seat::take(network);
        let documents = events.documents().unwrap();
        Self { net, events, documents, asked: seat::peer_name(network, FIRST) }
    }

    /// The answer to a request, which is repeated until there is a connection.
    async fn ask(&mut self, kind: RequestKind, request: &[u8]) -> Vec<u8> {
        let asking = async {
            loop {
                self.net.request(self.asked, kind, request.to_vec()).unwrap();
                match self.answer().await {
                    Some(answer) => return answer,
                    None => sleep(LOOK_EVERY).await,
                }
            }
        };
        timeout(PATIENCE, asking).await.expect("the node answers")
    }

    async fn answer(&mut self) -> Option<Vec<u8>> {
        loop {
            let event = tokio::select! {
                event = self.documents.recv() => event.unwrap(),
                event = self.events.next() => event.unwrap(),
            };
            if let Event::Response { bytes, .. } = event {
                return Some(bytes);
            }
            if let Event::RequestFailed { .. } = event {
                return None;
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_document_begins_with_a_small_step() {
    let network = Network::start().await;
    let text = bytes(1, 3 << 20);
    let digest = record(&network, GROUP, &text).await;
    put(&network, FIRST, &text).await.unwrap();
    // The second kind of question about documents, and the first byte that is wanted.
    let read = codec::encode::<64, _>(&(1_u32, digest, 0_u64)).unwrap();
    let step = Asker::begin(&network).ask(RequestKind::Documents, &read).await;
    assert_eq!(step.len(), 32 << 10);
    assert!(text.starts_with(&step));
}

#[tokio::test(flavor = "multi_thread")]
async fn who_asks_again_for_the_same_blocks_gets_fewer() {
    let network = Network::start().await;
    let (author, client) = (Author::secretariat(&network), network.client(FIRST));
    let mut recorded = 0;
    for batch in 0..25 {
        let files = Vec::from_iter((0..100).map(|number| author.registers(&format!("member-{batch}-{number}"))));
        recorded += files.iter().map(String::len).sum::<usize>();
        client.submit_all(&Vec::from_iter(files.iter().map(String::as_str))).await.unwrap();
        assert_eq!(client.submit(&files[99], PATIENCE).await.unwrap().state, SubmissionState::Final);
    }
    let (mut asker, from) = (Asker::begin(&network), codec::encode::<64, _>(&Height::new(1).unwrap()).unwrap());
    // This may be a repetition already: an answer can get lost, and the node that had the seat may have asked too.
    asker.ask(RequestKind::Blocks, &from).await;
    let second = asker.ask(RequestKind::Blocks, &from).await.len();
    assert!((1..=1 << 20).contains(&second) && 1 << 20 < recorded, "{second} bytes of {recorded}");
}
