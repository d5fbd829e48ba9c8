//! A chair in a hurry and a contributor who is late, before nodes that replay FG DLT's history.

use std::{
    collections::BTreeMap,
    fs,
    path::PathBuf,
    process::{Command, Stdio},
};

use plenary_cli::commands::testnet::demo::{
    self,
    facts::Facts,
    history::{self, People, PlannedDocument, PlannedRecord},
};
use plenary_core::{signature::MemberKey, time::Moment};
use plenary_node::config;
use plenary_rpc::{answer::SubmissionState, client::ClientError};

use crate::network::{Network, PATIENCE};

/// The node that is asked.
const NODE: &str = "secretariat";

/// A network on which FG DLT's history is played, and the records of that history.
pub(crate) struct Group {
    pub(crate) network: Network,
    records: Vec<PlannedRecord>,
    documents: Vec<PlannedDocument>,
}

impl Group {
    pub(crate) async fn gather() -> Self {
        Self::gather_prepared(|_| ()).await
    }

    /// The same with homes that `prepare` changes before their nodes start.
    async fn gather_prepared(prepare: impl FnOnce(&Network)) -> Self {
        let network = Network::start_replay(prepare).await;
        let member = |who: &str| Ok(MemberKey::of(&network.testnet().person(who).unwrap()));
        let history = history::write(&Facts::read().unwrap(), &People(&member)).unwrap();
        Self { network, records: history.records, documents: history.documents }
    }

    /// The file of a record that names no other, signed by all who must.
    fn file(&self, record: &PlannedRecord) -> String {
        demo::signed(self.network.testnet(), self.network.ledger(), record, &BTreeMap::new()).unwrap().to_string()
    }

    /// Plays the records for which `is_played` says so, as far as `until`.
    pub(crate) async fn play(
        &self,
        is_played: impl Fn(&PlannedRecord) -> bool,
        until: impl Fn(&PlannedRecord) -> bool,
    ) {
        let mut ids = BTreeMap::new();
        for record in self.records.iter().take_while(|record| !until(record)).filter(|record| is_played(record)) {
            let file = demo::signed(self.network.testnet(), self.network.ledger(), record, &ids).unwrap();
            self.must(&file.to_string()).await;
            ids.extend(record.label.clone().map(|label| (label, file.id())));
        }
    }

    /// Sends a record that must be taken.
    async fn must(&self, file: &str) {
        let sent = self.network.client(NODE).submit(file, PATIENCE).await;
        let sent = sent.unwrap_or_else(|error| panic!("{error}: {file}"));
        assert_eq!(sent.state, SubmissionState::Final, "{file}");
    }

    fn record(&self, record_type: &str, about: &str) -> &PlannedRecord {
        let is_it =
            |record: &&PlannedRecord| record.record_type == record_type && record.body.to_string().contains(about);
        self.records.iter().find(is_it).unwrap()
    }

    /// Types a command; its exit code and all that it says.
    fn type_in(&self, words: &[&str]) -> (Option<i32>, String) {
        let home = self.network.path();
        let mut command = Command::new(env!("CARGO_BIN_EXE_plenary"));
        command.env("HOME", &home).env_remove("XDG_DATA_HOME").env_remove("XDG_CONFIG_HOME");
        command.env("PLENARY_NODE", self.network.testnet().url(NODE).unwrap()).stdin(Stdio::null());
        let output = command.args(words).output().unwrap();
        let said = [output.stdout, output.stderr].concat();
        (output.status.code(), String::from_utf8(said).unwrap())
    }

    /// Sends a document of the history to a node.
    fn put(&self, document: &str, node: &str) -> (Option<i32>, String) {
        let path = self.network.path().join(document);
        fs::write(&path, &self.documents.iter().find(|known| known.name == document).unwrap().text).unwrap();
        self.type_in(&["document", "put", path.to_str().unwrap(), "--node", &self.network.testnet().url(node).unwrap()])
    }

    /// What the node tells whoever watches it.
    fn figures(&self) -> String {
        let url = format!("http://{}/metrics", self.network.testnet().config(NODE).unwrap().ops.listen);
        let output = Command::new("curl").args(["--silent", "--fail", &url]).output().unwrap();
        String::from_utf8(output.stdout).unwrap()
    }

    fn key(&self, who: &str) -> String {
        let path: PathBuf = self.network.path().join("people").join(who);
        path.display().to_string()
    }
}

/// While an objection is undisposed a deliverable is not concluded, neither
/// through the command, which says why and what to do, nor past it.
#[tokio::test(flavor = "multi_thread")]
async fn no_conclusion_while_an_objection_is_open() {
    let group = Group::gather().await;
    let determine = group.record("determine", "D3.3-C1");
    let is_played =
        |record: &PlannedRecord| !["objection.withdraw", "lifetime.extend"].contains(&record.record_type.as_str());
    group.play(is_played, |record| record.record_type == "determine").await;

    // Whoever watches the node sees what is open, and that the group's time was over in April.
    let figures = group.figures();
    for wanted in ["open_objections 1", "open_calls 0", "deadlines_missed{kind=\"conclusion\"} 1"] {
        assert!(figures.contains(&format!("\nplenary_{wanted}\n")), "{wanted}: {figures}");
    }

    let statement = group.network.path().join("statement.txt");
    fs::write(&statement, "Synthetic determination.").unwrap();
    let key = group.key("vice-caict");
    let words = ["deliverable", "conclude", "D3.3", "--statement", statement.to_str().unwrap(), "--key", &key];
    let (code, said) = group.type_in(&words);
    assert_eq!(code, Some(6), "{said}");
    for words in ["D3.3 cannot be concluded", "D3.3-OBJ-1", "do: plenary deliverable show", "rule: Plenary (2026)"] {
        assert!(said.contains(words), "{words}: {said}");
    }

    let file = group.file(determine);
    let Err(ClientError::Refused { code, data }) = group.network.client(NODE).submit(&file, PATIENCE).await else {
        panic!("a determination over an open objection is taken");
    };
    assert_eq!((code, data.reason.as_str()), (1_003, "objection_open"));
    assert!(data.message.contains("D3.3-OBJ-1") && data.docs.ends_with("R103"), "{data:?}");
    assert!(!data.remedy.is_empty());

    // With the objection withdrawn the same signatures are enough.
    group.must(&group.file(group.record("objection.withdraw", "D3.3-OBJ-1"))).await;
    group.must(&file).await;
    let (_, said) = group.type_in(&["deliverable", "show", "D3.3"]);
    assert!(said.contains("D3.3-OBJ-1") && said.contains("withdrawn") && said.contains("approved"), "{said}");
}

/// One second after the deadline in Geneva is late, and everybody is shown so.
#[tokio::test(flavor = "multi_thread")]
async fn a_late_contribution_is_shown_as_late() {
    let group = Group::gather().await;
    let late = Moment::parse("2017-10-10T22:00:00Z").unwrap();
    group.play(|_| true, |record| late <= record.at).await;
    let last = group.record("contribution.submit", "SYNTHETIC contribution 35");
    assert_eq!(last.at.to_string(), "2017-10-10T21:59:59Z");
    let file = group.file(&PlannedRecord { at: late, ..last.clone() });
    group.must(&file).await;
    let (code, said) = group.type_in(&["contribution", "show", "DLT-I-035"]);
    assert!(code == Some(0) && said.contains("on-time") && said.contains("met     R51"), "{said}");
    let (code, said) = group.type_in(&["contribution", "show", "DLT-I-036"]);
    assert!(code == Some(0) && said.contains("late, judged by 2017-10-11"), "{said}");
    for words in ["broken  R51", "deadline by 2017-10-10", "received 2017-10-11"] {
        assert!(said.contains(words), "{words}: {said}");
    }
}

/// The documents of one organisation's members have their share of a node's room, and those of the group have all.
#[tokio::test(flavor = "multi_thread")]
async fn a_member_cannot_fill_a_node_with_documents() {
    let group = Group::gather_prepared(|network| {
        let (home, mut config) = (network.home(NODE), network.testnet().config(NODE).unwrap());
        config.documents.share_percent = 0;
        home.write(&home.path().join(config::FILE_NAME), config.to_toml().as_bytes()).unwrap();
    })
    .await;
    group.play(|_| true, |record| record.record_type == "meeting.open").await;
    let (code, said) = group.put("contribution-02.txt", NODE);
    assert!(code != Some(0) && said.contains("use up their share of the room"), "{code:?} {said}");
    group.network.until_level("operator-a", NODE).await;
    for (document, node) in [("circular-33.txt", NODE), ("contribution-02.txt", "operator-a")] {
        let (code, said) = group.put(document, node);
        assert_eq!(code, Some(0), "{document} at {node}: {said}");
    }
}
