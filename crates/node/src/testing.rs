//! What the tests of several files share.

use std::{collections::BTreeMap, fs, path::Path, sync::Arc};

use ed25519_dalek::SigningKey;
use plenary_consensus::{Proposal, ProposalHead, Round, Signature};
use plenary_core::{
    Authority, Block, BlockId, Clock, Digest, Genesis, GenesisValidator, Header, Height, MemberKey, Moment, Name,
    Object, Record, Signer, TreeHead, ValidatorKey, VerifiedRecord,
};
use plenary_net::PeerName;
use plenary_procedure::execute::{self, Ledger};
use plenary_rpc::pending::PendingRecords;
use plenary_shelf::Shelf;
use plenary_store::Store;
use plenary_tests::ledger::Validators;

use crate::{
    config::{Config, FILE_NAME},
    documents::Documents,
    dossiers::archive::DossierArchive,
    home::Home,
    shared::Shared,
    validators::Schedule,
    view::NodeView,
};

/// The `number`-th record of the signer `who`, which no rule would take.
pub(crate) fn record(who: &str, number: u64) -> VerifiedRecord {
    let record = Record {
        at: moment("2017-06-07T00:00:00Z"),
        body: Object::from_iter([("number".to_owned(), number.into())]),
        expires: moment("2017-06-08T00:00:00Z"),
        group: None,
        ledger: Digest::ZERO,
        signed: moment("2017-06-07T00:00:00Z"),
        signers: vec![Signer { role: name("participant"), who: name(who) }],
        record_type: "test".into(),
    };
    record.sign([&secret(1)]).unwrap().verify().unwrap()
}

/// The height and the time of each `proposal`.
pub(crate) const HEIGHT: Height = Height::new(5).unwrap();
pub(crate) const NOW: Moment = Moment::from_ms(1_000).unwrap();

/// A proposal of these records, which nobody has signed.
pub(crate) fn proposal(records: &[VerifiedRecord]) -> Proposal {
    let records: Vec<_> = records.iter().map(|record| record.file().bytes().to_vec()).collect();
    let (author, tree) = (ValidatorKey::of(&secret(1)), TreeHead { size: 0, root: Digest::ZERO });
    let header = Header {
        version: Header::VERSION,
        ledger: Digest::ZERO,
        height: HEIGHT,
        time: NOW,
        proposer: author,
        parent: BlockId::from_digest(Digest::ZERO),
        epoch: 0,
        policy: Digest::ZERO,
        log: tree,
        slots: tree,
        records: Block::digest_of(&records),
    };
    let (block, signature) = (header.id(), Signature::from_bytes([0; 64]));
    let head = ProposalHead { height: HEIGHT, round: Round::FIRST, valid_round: None, block, author, signature };
    Proposal { head, block: Arc::new(Block { header, records }) }
}

pub(crate) fn peer(seed: u8) -> PeerName {
    PeerName::of_key(&secret(seed).verifying_key().to_bytes()).unwrap()
}

pub(crate) fn secret(seed: u8) -> SigningKey {
    SigningKey::from_bytes(&[seed; 32])
}

fn name(text: &str) -> Name {
    Name::parse(text).unwrap()
}

pub(crate) fn moment(text: &str) -> Moment {
    Moment::parse(text).unwrap()
}

pub(crate) fn ledger() -> Ledger {
    let validator = |seed: u8| GenesisValidator {
        name: name(&format!("validator-{seed}")),
        organization: name("example"),
        key: ValidatorKey::of(&secret(seed)),
        peer: secret(seed).verifying_key().to_bytes(),
    };
    let genesis = Genesis {
        authorities: vec![Authority {
            who: name("example"),
            role: name("secretariat"),
            key: MemberKey::of(&secret(9)),
        }],
        clock: Clock::Wall,
        grace_s: 600,
        heartbeat_s: 600,
        notice: None,
        origin: "ledger.example".into(),
        policy: Validators::of_vectors(&["validator-1", "validator-2", "validator-3", "validator-4"])
            .policy()
            .to_string(),
        time: moment("2017-05-01T00:00:00Z"),
        validators: (1..=4).map(validator).collect(),
    };
    Ledger::found(&genesis.to_line().unwrap()).unwrap()
}

/// A node of that ledger at its beginning, without a loop or a network.
pub(crate) fn node(folder: &Path) -> NodeView {
    fs::write(folder.join(FILE_NAME), "name = \"validator-1\"").unwrap();
    let (config, home, ledger) = (Config::read(folder).unwrap(), Home::new(folder), ledger());
    let store = Store::create(&folder.join("data"), &ledger, &execute::genesis(&ledger).unwrap()).unwrap();
    let schedule = Schedule::read(&store.view().unwrap()).unwrap();
    let (shared, _) = Shared::new(&config, store, (schedule, BTreeMap::new()), None);
    let shelf = Shelf::open(&home.documents(), config.documents.limits(0)).unwrap();
    let pending = PendingRecords::open(&home.pending());
    let documents = Arc::new(Documents::start(Arc::clone(&shared), shelf, pending, &config.documents).unwrap());
    NodeView { shared, documents, dossiers: DossierArchive::of(home), usual_group: None }
}

/// Commits a block that registers an organisation, on 7 June 2017.
pub(crate) fn register(store: &Store, id: &str) {
    let (ledger, proposer, now) = (store.ledger(), ValidatorKey::of(&secret(1)), moment("2017-06-07T00:00:00Z"));
    let proposal = execute::propose(ledger, &store.view().unwrap(), proposer, now, &[&registration(ledger, id)]);
    let (block, delta) = proposal.unwrap().block.unwrap();
    store.commit(&block, b"certificate", &delta).unwrap();
}

/// The registration of an organisation, which needs nothing before it.
pub(crate) fn registration(ledger: &Ledger, id: &str) -> VerifiedRecord {
    registration_of(ledger, id, "Example")
}

pub(crate) fn registration_of(ledger: &Ledger, id: &str, title: &str) -> VerifiedRecord {
    let signed = moment("2017-06-07T00:00:00Z");
    let body = [("id", id), ("title", title), ("country", "CH"), ("category", "sector-member")];
    let mut body: Object = body.into_iter().map(|(key, value)| (key.to_owned(), value.into())).collect();
    body.insert("related".to_owned(), Vec::<String>::new().into());
    let record = Record {
        at: signed,
        body,
        expires: moment("2017-06-08T00:00:00Z"),
        group: None,
        ledger: ledger.id(),
        signed,
        signers: vec![Signer { role: name("secretariat"), who: name("example") }],
        record_type: "organization.register".into(),
    };
    record.sign([&secret(9)]).unwrap().verify().unwrap()
}
