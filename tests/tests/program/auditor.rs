//! An auditor's program: it founds a ledger and checks its receipt, reads a dossier step by step, and asks a node.
//!
//! It is written against commit 9daedbe, and never changed: what it uses goes on as it is.

use std::{assert_matches, collections::BTreeMap, time::Duration};

use ed25519_dalek::SigningKey;
use plenary_core::{
    archive,
    block::{Block, Header, Height, TreeHead},
    checkpoint::{self, Checkpoint, Cosignature, LogSignature},
    codec,
    commitment::{Disclosure, Salt},
    dossier::Dossier,
    entry::{Finding, FindingLine, Outcome, RecordEntry, Seal},
    genesis::{Authority, Clock, Genesis, GenesisValidator},
    growth::Growth,
    hash::Digest,
    json::{self, Object},
    keys::{self, ValidatorKey},
    merkle::{self, Nodes, Tree, TreeNodes as _},
    note::{CosignerKey, KeyName, LogKey},
    place::Place,
    policy::{Demand, Policy, Seat, Witness, quorum_of},
    receipt::Receipt,
    record::{NAMESPACE, Name, Record, RecordFile, Signer, id_of, line_of, type_of},
    seat::{SeatKeys, SeatSecrets},
    signature::{MemberKey, Signature, sign},
    subject::{Chain, Subject},
    tile::Tile,
    time::{Date, Moment},
    tip::{self, Quoted},
};
use plenary_rpc::{
    action::Action,
    answer::{NodeStatus, Page, RecordLine, SubmissionState},
    client::{Client, ClientError, Part, ProtocolProblem},
    decision::Decision,
    deliverable_answer::Deliverable,
    disclosure::Disclosure as PatentDisclosure,
    document::Document,
    event::Event,
    group_answer::{Contribution, Meeting, Participant},
    liaison::Liaison,
    organization::Organization,
    proposal::Proposal,
    report::MeetingReport,
    working_group::WorkingGroup,
};
use plenary_verifier::{
    checks,
    dossier::{DossierBundle, check_dossier},
    epochs::{self, TipFiles},
    page, questions,
    receipt::{FileIdentity, ReceiptBundle, check_receipt},
    report::is_unsafe,
    verdict::{Failure, Gap, Verdict},
};

const VALIDATORS: [&str; 4] = ["aurora", "borealis", "cirrus", "dune"];
const FILE: &[u8] = b"Draft agenda\n";

fn secret(seed: &str) -> SigningKey {
    SigningKey::from_bytes(Digest::of(seed.as_bytes()).as_bytes())
}

fn name(text: &str) -> Name {
    Name::parse(text).unwrap()
}

fn key_name(text: &str) -> KeyName {
    KeyName::parse(text).unwrap()
}

fn noon() -> Moment {
    Moment::parse("2017-06-07T12:00:00Z").unwrap()
}

/// A ledger of one record, and what proves it.
struct Own {
    policy: Policy,
    genesis: Vec<u8>,
    file: RecordFile,
    entry: Vec<u8>,
    seal: Vec<u8>,
    tree: Tree<Nodes>,
}

fn origin() -> KeyName {
    key_name("ledger.example/audit")
}

fn cosigner(validator: &str) -> KeyName {
    key_name(&format!("{}/{validator}", origin()))
}

fn policy() -> Policy {
    let seat = |validator: &str| Seat {
        name: validator.to_owned(),
        log: LogKey::of(origin(), &secret(&format!("{validator}/log"))),
        cosigner: CosignerKey::of(cosigner(validator), &secret(validator)),
        url: None,
    };
    let policy = Policy::new(VALIDATORS.map(seat).to_vec()).unwrap();
    assert_eq!((policy.quorum(), quorum_of(7), policy.seats().len()), (3, 5, 4));
    assert_eq!(Policy::parse(&policy.to_string()).unwrap().digest(), policy.digest());
    policy
}

fn genesis(policy: &Policy) -> Vec<u8> {
    let validator = |validator: &str| GenesisValidator {
        name: name(validator),
        organization: name("tsb"),
        key: ValidatorKey::of(&secret(validator)),
        peer: secret(validator).verifying_key().to_bytes(),
    };
    let genesis = Genesis {
        authorities: vec![Authority {
            who: name("tsb"),
            role: name("secretariat"),
            key: MemberKey::of(&secret("tsb")),
        }],
        clock: Clock::Wall,
        grace_s: 600,
        heartbeat_s: 600,
        notice: None,
        origin: origin().to_string(),
        policy: policy.to_string(),
        time: noon(),
        validators: VALIDATORS.map(validator).to_vec(),
    };
    genesis.to_line().unwrap()
}

/// A record file that names a document.
fn record(ledger: Digest) -> RecordFile {
    let document = format!("{{\"document\":{{\"bytes\":{},\"digest\":\"{}\"}}}}\n", FILE.len(), Digest::of(FILE));
    let record = Record {
        at: noon(),
        body: json::read_line(document.as_bytes(), 1_000).unwrap(),
        expires: noon().plus_ms(60_000),
        group: Some(name("fg-dlt")),
        ledger,
        signed: noon(),
        signers: vec![Signer { role: name("secretariat"), who: name("tsb") }],
        record_type: "meeting.announce".into(),
    };
    let file = record.sign([&secret("tsb")]).unwrap();
    let signatures = str::from_utf8(&file.bytes()[file.line().len()..]).unwrap();
    assert_eq!(Signature::split(signatures), Some((signatures, "")));
    assert_eq!(sign(&secret("tsb"), line_of(file.bytes()), NAMESPACE).unwrap(), signatures);
    assert_eq!((id_of(file.bytes()), type_of(file.bytes())), (file.id(), Some("meeting.announce")));
    assert_eq!(file.clone().verify().unwrap().file().record(), &record);
    file
}

/// Founds the ledger, takes the record, and closes the block.
fn found() -> Own {
    let policy = policy();
    let genesis = genesis(&policy);
    let file = record(Genesis::ledger(&genesis));
    let subject = Subject::parse("fg-dlt/meeting/1").unwrap();
    let finding = FindingLine { rule: "R51".into(), clause: "2.10".into(), result: Finding::Met, facts: Object::new() };
    let height = Height::GENESIS.next().unwrap();
    let outcome =
        Outcome { height, time: noon(), number: None, subjects: vec![subject.clone()], findings: vec![finding] };
    let entry = RecordEntry { file: file.bytes(), outcome: &outcome.to_line().unwrap() }.join().unwrap();
    let mut slots = Tree::open(Nodes::new(), 0);
    let chain = Chain::default().with(&merkle::leaf_hash(&entry)).unwrap();
    slots.append(merkle::leaf_hash(&chain.slot_leaf(&subject))).unwrap();
    let seal = Seal {
        height,
        time: noon(),
        proposer: Some(name("aurora")),
        epoch: 0,
        policy: policy.digest(),
        first: 1,
        count: 1,
        prev: Digest::ZERO,
        slots: slots.head().unwrap(),
    };
    let seal = seal.to_line().unwrap();
    let mut tree = Tree::open(Nodes::new(), 0);
    for entry in [&genesis, &entry, &seal] {
        tree.append(merkle::leaf_hash(entry)).unwrap();
    }
    Own { policy, genesis, file, entry, seal, tree }
}

/// Has three validators sign a head.
fn sign_head(head: TreeHead) -> Checkpoint {
    let text = checkpoint::body(&origin(), &head);
    let cosign = |validator: &&str| Cosignature::sign(&cosigner(validator), &secret(validator), noon(), &text);
    Checkpoint {
        log: LogSignature::sign(&origin(), &secret("aurora/log"), &text),
        cosignatures: VALIDATORS[..3].iter().map(cosign).collect(),
        origin: origin(),
        head,
    }
}

/// Founds a ledger of one record and checks all that proves it.
pub(crate) fn check_own_ledger() {
    let Own { policy, genesis, file, entry, seal, tree } = found();
    let (ledger, head) = (Genesis::ledger(&genesis), tree.head().unwrap());
    let checkpoint = sign_head(head);
    checkpoint.verify(&policy).unwrap();
    let place = |index| Place { index, path: merkle::inclusion_path(&tree, index, head.size).unwrap() };
    let receipt = Receipt { index: 1, path: place(1).path, checkpoint: checkpoint.clone() };
    assert_eq!(receipt.verify(&entry, &policy).unwrap(), head);

    let (proof, path) = (receipt.to_string(), place(2).to_string());
    let bundle = ReceiptBundle {
        genesis: &genesis,
        entry: &entry,
        proof: proof.as_bytes(),
        file: Some(FileIdentity::of(FILE)),
        epochs: &[],
        tip: Some(TipFiles { seal: &seal, path: path.as_bytes() }),
    };
    let report = check_receipt(&bundle, Some(ledger));
    assert_eq!((report.verdict.exit_code(), report.steps.len()), (0, 6), "{report}");
    assert_eq!(check_receipt(&bundle, None).verdict, Verdict::CannotTell(Gap::NoAnchor));
    let other = ReceiptBundle { file: Some(FileIdentity::of(b"")), ..bundle };
    assert_matches!(check_receipt(&other, Some(ledger)).verdict, Verdict::NotVerified(Failure::File { .. }));
    let trusted = checks::genesis_is_trusted(&genesis, Some(ledger)).unwrap();
    assert_eq!(epochs::walk(&trusted, &[]).unwrap().epoch, 0);

    let height = Height::new(1).unwrap();
    let quoted = Quoted { checkpoint: &checkpoint.to_string(), seal: str::from_utf8(&seal).unwrap(), place: &path };
    assert_eq!(quoted.verify(0, &policy, &policy.digest()).unwrap().1.height, height);
    tip::check_epoch(&tip::read_tip(&head, &seal, &place(2)).unwrap(), 0, &policy.digest()).unwrap();
    let growth = Growth { old: 1, path: merkle::consistency_path(&tree, 1, 3).unwrap(), checkpoint };
    assert_eq!(Growth::parse(&growth.to_string()).unwrap(), growth);
    let tile = Tile::entries(head.size).next().unwrap();
    let entries = BTreeMap::from([(0, genesis), (1, entry), (2, seal)]);
    let bytes = tile.content(|level, index| tree.node(level, index), |index| Ok(entries.get(&index).cloned()));
    assert_eq!(tile.split(&bytes.unwrap().unwrap()).unwrap().len(), 3);
    check_block(&file, (ledger, height, &policy, head));
}

/// What nodes exchange, and what validators and members sign beside records.
fn check_block(file: &RecordFile, (ledger, height, policy, head): (Digest, Height, &Policy, TreeHead)) {
    let records = vec![file.bytes().to_vec()];
    let header = Header {
        version: Header::VERSION,
        ledger,
        height,
        time: noon(),
        proposer: ValidatorKey::of(&secret("aurora")),
        parent: plenary_core::block::BlockId::from_digest(ledger),
        epoch: 0,
        policy: policy.digest(),
        log: head,
        slots: head,
        records: Block::digest_of(&records),
    };
    let block = Block { header, records };
    assert_eq!(Block::decode(&block.encode().unwrap()).unwrap().id(), block.id());
    assert_eq!(codec::decode::<8, u64>(&codec::encode::<8, _>(&7_u64).unwrap()).unwrap(), 7);

    let witness = CosignerKey::of(key_name("tsag.example"), &secret("tsag"));
    let witness = Witness { name: "tsag".into(), cosigner: witness, url: "http://tsag.example/".into() };
    let demanding = policy.clone().demanding(Demand { needed: 1, witnesses: vec![witness] }).unwrap();
    assert_eq!(demanding.demand().needed, 1);
    let key = secret("next");
    let seat = SeatKeys {
        name: name("aurora"),
        organization: name("tsb"),
        key: ValidatorKey::of(&key),
        peer: key.verifying_key().to_bytes(),
        log: LogKey::of(policy.origin().clone(), &key),
        cosigner: CosignerKey::of(policy.origin().clone(), &key),
    };
    let proofs = seat.prove(&ledger, SeatSecrets { validator: &key, peer: &key, log: &key, cosigner: &key });
    assert_eq!(seat.unproven(&ledger, &proofs), None);
    assert!(keys::verify_strict(key.verifying_key().as_bytes(), b"text", &keys::sign(&key, b"text")));

    let pid = name("0123456789abcdef0123456789abcdef");
    let opened = Disclosure::new(name("fg-dlt"), pid, "name", "Anna".into(), Salt::from_bytes([7; 32])).unwrap();
    assert_eq!(Disclosure::read_line(&opened.to_line().unwrap()).unwrap().commitment(), opened.commitment());
    let [first, last] = ["2017-10-05", "2017-10-17"].map(|day| Date::parse(day).unwrap());
    assert_eq!(last.days_since(first), 12);
    assert!(is_unsafe('\u{202e}') && page::page().contains("<script") && page::module("page.js").is_some());
}

/// Checks a dossier as a whole, and then question by question.
pub(crate) fn check_dossier_of(bytes: &[u8], anchor: &str) {
    let anchor = Digest::parse(anchor);
    let report = check_dossier(&DossierBundle { dossier: bytes, files: &[], since: None }, anchor);
    assert_eq!((report.report.verdict.as_str(), report.report.steps.len()), ("VERIFIED", 12), "{report}");
    assert!(report.account.unwrap().facts.iter().any(|fact| fact.about == "determination"));

    let dossier: Dossier<'_> = questions::container_is_whole(bytes).unwrap();
    assert_eq!(archive::read(bytes).unwrap().len(), archive::read(&dossier.write().unwrap()).unwrap().len());
    let trusted = questions::genesis_is_trusted(&dossier, anchor).unwrap();
    let term = questions::epochs_follow(&trusted, &dossier.epochs).unwrap();
    let checkpoint = questions::validators_signed(&dossier, &term.policy).unwrap();
    questions::entries_are_in_log(&dossier, &checkpoint.head).unwrap();
    let seal = questions::seal_is_of(&dossier, &checkpoint.head, &term).unwrap();
    let records = questions::records_are_signed(&dossier, trusted.ledger, checkpoint.head.size).unwrap();
    questions::chains_are_complete(&dossier, &trusted, &records, &seal.slots).unwrap();
    let replayed = questions::rules_give(&dossier, &records).unwrap();
    assert!(replayed.states.contains_key(&dossier.about.subject));
    assert_eq!(questions::documents_are_recorded(&dossier, &records, &[]).unwrap().given, []);
    assert_eq!(questions::disclosures_open(&dossier, &replayed).unwrap().len(), dossier.disclosures.len());
    assert_eq!(questions::log_has_grown(&dossier, &checkpoint, &term, None).unwrap(), None);
}

/// Asks a node whose ledger has a group `fg-dlt` for everything, and has it take a record.
pub(crate) async fn ask(url: &str, record: &str) -> Result<(), ClientError> {
    let (client, part) = (Client::new(url)?, Part { limit: Some(5), cursor: None });
    let status: NodeStatus = client.status().await?;
    assert!(client.health().await?.ready && !client.version().await?.version.is_empty());
    client.peers().await?;
    client.contradictions(&part).await?;
    assert_eq!(client.validators().await?.validators.len(), 4);
    let head = client.head().await?;
    assert_eq!(head.log, status.head.log);
    assert_eq!(client.block(Height::new(head.height.0).unwrap()).await?.id, head.block);
    assert_eq!(client.blocks(&part).await?.items[0].height.0, 0);
    let page: Page<RecordLine> = client.records(None, &part).await?;
    let first = client.record_at(page.items[0].index.0).await?;
    assert_eq!(client.record(first.line.id.0).await?, first);
    client.naming(&Digest::of(FILE), &part).await?;
    let events = client.events(None, &Object::new(), Duration::ZERO).await?;
    assert!(!events.cursor.is_empty());
    let genesis = client.genesis().await?;
    assert_eq!(Genesis::ledger(genesis.line.as_bytes()), genesis.ledger.0);
    assert_eq!(client.checkpoint().await?.size, head.log.size);
    let receipt = client.receipt_at(first.line.index.0).await?;
    assert_eq!(client.receipt(first.line.id.0).await?.entry, receipt.entry);
    client.changes().await?;
    assert_eq!(client.consistency(1, head.log.size.0).await?.old.0, 1);
    let tile = Tile::entries(head.log.size.0).next().unwrap();
    assert!(tile.split(&client.tile(&tile).await?).is_some());

    ask_for_group(&client, &part).await?;
    send(&client, record).await
}

async fn ask_for_group(client: &Client, part: &Part) -> Result<(), ClientError> {
    let group = name("fg-dlt");
    assert_eq!(client.group(Some(&group)).await?.id, client.groups(part).await?.items[0].id);
    client.reports(&group).await?;
    client.roles(&group, part).await?;
    client.nouns::<Action>(Some(&group), part).await?;
    client.nouns::<Decision>(Some(&group), part).await?;
    client.nouns::<Document>(Some(&group), part).await?;
    client.nouns::<Event>(Some(&group), part).await?;
    client.nouns::<Liaison>(Some(&group), part).await?;
    client.nouns::<MeetingReport>(Some(&group), part).await?;
    client.nouns::<Organization>(None, part).await?;
    client.nouns::<Participant>(Some(&group), part).await?;
    client.nouns::<PatentDisclosure>(Some(&group), part).await?;
    client.nouns::<Proposal>(Some(&group), part).await?;
    client.nouns::<WorkingGroup>(Some(&group), part).await?;
    let meeting = client.nouns::<Meeting>(Some(&group), part).await?.items.remove(0);
    client.meeting_participants(&meeting.id, part).await?;
    client.meeting_documents(&meeting.id, part).await?;
    let contribution = client.nouns::<Contribution>(Some(&group), part).await?.items.remove(0);
    client.revisions(&contribution.id, part).await?;
    let deliverable = client.nouns::<Deliverable>(Some(&group), part).await?.items.remove(0);
    assert_eq!(client.noun::<Deliverable>(&deliverable.id).await?, deliverable);
    client.positions(&deliverable.id, part).await?;
    client.timeline(&deliverable.id, part).await?;
    let subject = Subject::parse(&format!("fg-dlt/deliverable/{}", deliverable.id)).unwrap();
    assert_eq!(client.dossier(&subject, None).await?.subject, subject.as_str());
    client.approval_dossier(&subject).await?;

    Ok(())
}

/// Has the node take a record, and refuse what is not there.
async fn send(client: &Client, record: &str) -> Result<(), ClientError> {
    let sent = client.submit(record, Duration::from_secs(1)).await?;
    assert_eq!((sent.state, sent.id.0), (SubmissionState::Final, id_of(record.as_bytes())));
    client.submission(sent.id.0, Duration::ZERO).await?;
    assert_eq!(client.submit_all(&[record]).await?.len(), 1);
    assert!(client.discover().await?.is_object());
    client.readiness().await?;
    assert_eq!(client.get("/openrpc.json").await?.status, 200);
    client.document_standing(&Digest::of(FILE)).await?;
    let refused = client.noun::<Meeting>("none").await.unwrap_err();
    assert_matches!(&refused, ClientError::Refused { data, .. } if data.reason == "no_such_meeting", "{refused}");
    assert!(!refused.is_passing() && !refused.wants_member());
    let broken = ClientError::Protocol { url: client.url(), problem: ProtocolProblem::Broken };
    assert!(broken.is_passing());
    Ok(())
}
