//! A secretariat runs a synthetic group from its pages. Its node and the parent group's have vaults and send mail.

use std::{fs, sync::MutexGuard};

use plenary_core::{Clock, Digest, MemberKey, Moment, Name, Record, Signer};
use plenary_node::{clock, home::keyfile};
use plenary_procedure::{
    record::{Reach, RecordType},
    values::{Edition, Text},
};
use plenary_rpc::answer::SubmissionState;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use self::{
    network::{Network, PATIENCE},
    post::Post,
};
use crate::{
    alone,
    pages::{client::Client, person::Person, work::file},
    plenary, text,
};

mod crowd;
mod first_meeting;
#[path = "../../hostile/network.rs"]
#[expect(dead_code, reason = "a part of it is shared")]
mod network;
mod news;
mod post;
mod terminal;
mod week;

const NODES: [&str; 4] = ["tsb", "tsag", "operator-a", "university-c"];

const NOTICE: &str = "SYNTHETIC. The secretariat and the parent group keep your name and address.";

struct Stage {
    network: Network,
    runtime: Runtime,
    post: Post,
    _alone: MutexGuard<'static, ()>,
}

fn site(network: &Network, node: &str) -> String {
    network.testnet().url(node).unwrap().replace("127.0.0.1", "localhost")
}

fn entrust(network: &Network, node: &str, post: &Post) {
    let (home, mut config) = (network.home(node), network.testnet().config(node).unwrap());
    let name = |text| Name::parse(text).map(Text);
    keyfile::create(&home.key("attest"), &network.testnet().person(&format!("{node}-node")).unwrap()).unwrap();
    (config.vault.organization, config.vault.shared_with) = (name(node), name("tsag").filter(|_| node == "tsb"));
    (config.mail.server, config.mail.from, config.mail.sender) =
        (Some(format!("smtp://{}", post.address)), Some(format!("node@{node}.example")), name("tsb"));
    config.mail.organizations.insert("tsb".into(), "office@tsb.example".into());
    config.web.sites.insert("operator-a".into(), site(network, "operator-a"));
    fs::write(home.path().join("node.toml"), config.to_toml()).unwrap();
}

impl Stage {
    /// A ledger without a group, whose operators have put the second edition of the rules in force.
    fn new() -> Self {
        let (_alone, runtime, post, long_ago) =
            (alone(), Runtime::new().unwrap(), Post::start(), clock::now().minus_ms(100 * 86_400_000));
        let prepare = |network: &Network| NODES[..2].iter().for_each(|node| entrust(network, node, &post));
        let network = runtime.block_on(Network::start_with(Clock::Replay, long_ago, &NODES, prepare));
        let stage = Self { network, runtime, post, _alone };
        let operator = json!({ "id": "operator-a", "title": "Operator A", "country": "CH", "category": "sector-member", "key": stage.key("operator-a") });
        stage.record_at(long_ago, "organization.register", &[("secretariat", "tsb")], operator);
        let edition = json!({ "edition": 2, "digest": Text(Edition::Two.digest().unwrap()), "from": Text(long_ago.plus_ms(10 * 86_400_000)) });
        stage.record_at(long_ago, "rules.activate", &NODES.map(|node| ("operator", node))[..3], edition);
        stage
    }

    fn site(&self, node: &str) -> String {
        site(&self.network, node)
    }

    fn key(&self, who: &str) -> String {
        MemberKey::of(&self.network.testnet().person(who).unwrap()).to_string()
    }

    fn path(&self, name: &str) -> String {
        self.network.path().join(name).display().to_string()
    }

    fn file(&self, name: &str, text: &str) -> String {
        file(&self.network.path(), name, text)
    }

    /// Records what is not the subject of the test.
    fn record_at(&self, at: Moment, record_type: &str, signers: &[(&str, &str)], body: Value) -> Digest {
        let keys: Vec<_> = signers.iter().map(|(_, who)| self.network.testnet().person(who).unwrap()).collect();
        let record = Record {
            at,
            body: body.as_object().unwrap().clone(),
            expires: at.plus_ms(86_400_000),
            group: Name::parse("fg-demo").filter(|_| RecordType::parse(record_type).unwrap().reach() != Reach::Ledger),
            ledger: self.network.ledger(),
            signed: at,
            signers: signers
                .iter()
                .map(|(role, who)| Signer { role: Name::parse(role).unwrap(), who: Name::parse(who).unwrap() })
                .collect(),
            record_type: record_type.to_owned(),
        };
        let file = record.sign(&keys).unwrap();
        let sent = self.runtime.block_on(self.network.client("tsb").submit(&file.to_string(), PATIENCE)).unwrap();
        assert_eq!(sent.state, SubmissionState::Final, "{record_type}: {sent:?}");
        file.id()
    }

    /// Types a command that must succeed.
    fn must(&self, words: &str) -> String {
        let mut command = plenary(&self.network.path());
        let done = command
            .args(words.split(' '))
            .env("PLENARY_NODE", self.site("tsb"))
            .current_dir(self.network.path())
            .output()
            .unwrap();
        assert!(done.status.success(), "{words}: {}", text(&done));
        text(&done)
    }

    /// An organisation at its own node; the key that the genesis line names signs for its first passkey.
    fn organization(&self, id: &str) -> Option<Person> {
        let mut it = Person::of_site(self.site(id), false)?;
        it.comes_anew();
        it.fill(&format!("member={id}"));
        it.follow("Make a passkey");
        it.sign("One more signature");
        self.file(&format!("{id}.record"), &it.text_of("half"));
        self.must(&format!("record sign {id}.record --key people/{id} --node {}", it.site));
        self.must(&format!("record submit {id}.record --node {}", it.site));
        it.follow("Sign in");
        it.follow("Sign in with your passkey");
        it.reads("You are signed in as");
        Some(it)
    }

    /// What anybody gets of a node.
    fn stranger(&self, node: &str) -> Client {
        Client::at(&self.site(node), "", "stranger")
    }

    /// Waits until all nodes have what any of them has now.
    fn catch_up(&self) {
        let height = |node: &&str| self.runtime.block_on(self.network.client(node).head()).unwrap().height.0;
        let last = NODES.iter().map(height).max();
        self.until("all have the last block", || last <= NODES.iter().map(height).min());
    }

    fn until(&self, what: &str, so: impl Fn() -> bool + Sync) {
        // On a thread of its own, since it may ask a node in turn.
        self.runtime
            .block_on(self.network.until(what, async || std::thread::scope(|scope| scope.spawn(&so).join().unwrap())));
    }

    /// How many files a part of a node's vault has.
    fn held(&self, node: &str, part: &str) -> usize {
        fs::read_dir(self.network.home(node).path().join("vault").join(part)).map_or(0, Iterator::count)
    }
}

/// Ticks those who wait for admission and have read out one of these codes, and admits them.
fn admit(office: &mut Person, codes: &[String]) {
    office.open("me");
    office.follow("Compare their codes");
    let ticked = format!(
        "[...document.getElementsByName('joinings')].filter((it) => (it.checked = {}.includes(it.labels[0].querySelector('code').innerText))).length",
        json!(codes)
    );
    assert_eq!(office.browser.evaluate(&ticked), codes.len());
    office.follow("Admit those who are ticked");
    office.reads(&codes[0]);
    office.sign("It is final since");
}
