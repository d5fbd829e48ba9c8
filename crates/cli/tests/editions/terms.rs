//! A group's work under the second edition, as whole nodes show it: lists, plans, files, and who keeps which.

use std::fs;

use plenary_core::{Clock, Digest, Moment};
use plenary_node::home::keyfile;
use plenary_procedure::values::Pid;
use plenary_rpc::answer::Deliverable;
use serde_json::json;

use crate::{
    NEWER, OPERATORS, activate, key,
    network::Network,
    offices::type_in,
    record,
    redaction::{establish, named},
};

const CHAIR: &str = "a0a1a2a3a4a5a6a7a8a9aaabacadaeaf";

/// A group with a chair, on a network in which the secretariat runs a validator of its own.
async fn group() -> Network {
    let (names, founded) = ([&OPERATORS[..], &["tsb"]].concat(), Moment::parse("2017-05-01T00:00:00Z").unwrap());
    let network = Network::start_with(Clock::Replay, founded, &names, |_| ()).await;
    activate(&network).await;
    establish(&network, &Pid::parse(CHAIR).unwrap()).await;
    keyfile::create(&network.path().join("people/chair"), &key("officer")).unwrap();
    let (at, parent) = ("2017-05-07T10:00:00Z", [("parent", "tsag", network.testnet().person("tsag").unwrap())]);
    let decision = json!({ "by": "parent", "basis": "consensus" });
    let chair = json!({ "role": "chair", "who": CHAIR, "membership": "member", "from": at, "decision": decision });
    record(&network, at, "role.appoint", &parent, chair).await;
    network
}

/// Types lines, which must say each of `words`; `form NOUN VERB KEY` signs the example of a type as it is.
#[track_caller]
fn says(network: &Network, time: &str, lines: &str, words: &[&str]) {
    let form = "form() { plenary $1 $2 --example > $2.toml; plenary $1 $2 $2.toml --key $3; }";
    let (code, said) = type_in(network, time, &format!("{form}; {lines}"));
    let said = said.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(code == Some(0) && words.iter().all(|words| said.contains(words)), "{lines}\n{words:?}\n{said}");
}

fn holds(network: &Network, node: &str, text: &[u8]) -> bool {
    network.home(node).documents().join(Digest::of(text).to_hex()).exists()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_group_works_by_its_own_terms() {
    let network = group().await;
    let notice = "plenary meeting announce --example | sed '/departures/,$d' > 1.toml; plenary meeting announce 1.toml --yes --key tsb";
    says(&network, "2017-06-07", notice, &["R30 Synthetic terms of reference (synthetic)"]);
    let plans = "form ruleset annex tsag; form relation record chair; form meeting plan chair; plenary group rules";
    says(&network, "2017-06-08", plans, &["R30 ToR 2.9 (synthetic)"]);
    let late = "echo late > late.txt; plenary contribution submit late.txt --meeting 1 --title Late --key chair";
    says(&network, "2017-10-12", late, &["broken R51"]);

    let (at, chair) = ("2017-10-17T08:00:00Z", [("chair", CHAIR, key("officer"))]);
    record(&network, at, "meeting.open", &chair, json!({ "meeting": "1" })).await;
    let editor = "b".repeat(32);
    let person = json!({ "pid": editor, "key": plenary_core::MemberKey::of(&key("editor")).to_string(), "country": "CH",
        "category": "non-member", "commitments": {}, "privacy_notice": Digest::ZERO.to_string() });
    let tsb = [("secretariat", "tsb", network.testnet().person("tsb").unwrap())];
    record(&network, at, "participant.enroll", &tsb, person).await;
    let item = json!({ "number": "D1.1", "title": "Terms", "kind": "other", "editors": [editor],
        "decision": { "by": "group", "basis": "consensus" } });
    record(&network, at, "workitem.adopt", &chair, item).await;
    let text = json!({ "deliverable": "D1.1", "version": 1, "documents": [named(b"text")], "stability": "stable" });
    record(&network, at, "baseline.publish", &[("editor", &editor, key("editor"))], text).await;
    let shown = "form workitem assign chair; plenary group plans; plenary group participation";
    let counts = format!("{CHAIR} 1 {editor} 0");
    says(&network, "2017-10-17 09:00", shown, &["A D1.1 Terms", "B none", "Second meeting", "SG17 close", &counts]);
    let pages = "curl -s $PLENARY_NODE/group $PLENARY_NODE/participants";
    says(&network, "2017-10-17", pages, &["A roadmap: no deliverable yet", "Plan of meetings", "Sent 1 contribution"]);

    let call =
        "plenary deliverable call D1.1 --meeting 1 --key chair; curl -s $PLENARY_NODE/ $PLENARY_NODE/deliverables";
    says(&network, "2017-10-17 10:00", call, &["at 23:59:59 UTC", "17 October 2017, 23:59:59 UTC"]);
    let (speaker, concern) = ([("participant", editor.as_str(), key("editor"))], named(b"concern\n"));
    for (at, position, reservations) in [
        ("2017-10-17T10:01:00Z", json!({ "call": "D1.1-C1", "value": "reservation", "text": concern }), vec![&editor]),
        ("2017-10-17T10:02:00Z", json!({ "call": "D1.1-C1", "value": "support" }), vec![]),
    ] {
        record(&network, at, "position", &speaker, position).await;
        let shown: Deliverable = network.client(NEWER).noun("D1.1").await.unwrap();
        assert_eq!(json!(shown.call.unwrap().reservations), json!(reservations));
    }
    let conclude = "for verb in patents close; do plenary deliverable $verb D1.1 --key chair; done
        echo agreed > statement.txt; echo concern > concern.txt
        plenary deliverable conclude D1.1 --statement statement.txt --reservations concern.txt --key chair";
    says(&network, "2017-10-17 10:10", conclude, &["enclosed"]);
    // One file is lost on the way to the secretariat, and the node has forgotten the other.
    fs::remove_file(network.home(NEWER).documents().join(Digest::of(b"agreed\n").to_hex())).unwrap();
    let send =
        "rm *.txt $(grep -l concern *.files/*); plenary record sign *.record --key tsb; plenary record submit *.record";
    says(&network, "2017-10-17 10:20", send, &["R115"]);
    let has_both = async || holds(&network, "tsb", b"agreed\n") && holds(&network, "tsb", b"concern\n");
    network.until("statement and reservations have reached another node", has_both).await;

    let next =
        "sed 's/2017-10/2018-02/; /^meeting/s/1/2/' 1.toml > 2.toml; plenary meeting announce 2.toml --yes --key tsb";
    says(&network, "2017-12-01", &format!("{next}; curl -s $PLENARY_NODE/meetings/2"), &["SYN-I-001"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_list_with_names_is_kept_by_the_secretariat_alone() {
    const LIST: &[u8] = b"name\nSYNTHETIC participant\n";
    let network = group().await;
    let counts = json!({ "total": 3, "by_mode": { "remote": 3 }, "by_category": { "academia": 3 },
        "by_country": { "CH": 3 }, "country_suppressed": 0, "by_organization": {}, "organization_suppressed": 3 });
    let report = json!({ "addressee": "tsag", "occasion": "final-report", "counts": counts,
        "root": Digest::ZERO.to_string(), "list": named(LIST) });
    let tsb = [("secretariat", "tsb", network.testnet().person("tsb").unwrap())];
    record(&network, "2017-06-01T10:00:00Z", "participant-list.report", &tsb, report).await;
    fs::write(network.path().join("people/list.txt"), LIST).unwrap();
    says(&network, "2017-06-02", "! plenary document put list.txt --key tsb", &["the node tsb takes it"]);

    // A node that has it all the same hands it to the secretariat's, and the others do not miss it.
    fs::write(network.home(NEWER).documents().join(Digest::of(LIST).to_hex()), LIST).unwrap();
    network.until("the secretariat's node has the list", async || holds(&network, "tsb", LIST)).await;
    says(&network, "2017-06-02", "printf 'synthetic terms of reference' > t.txt; plenary document put t.txt", &[]);
    for node in ["operator-a", "university-c"] {
        let counts = async || network.client(node).status().await.unwrap().documents;
        let is_whole = async || counts().await.is_some_and(|it| (it.held.0, it.missing.0) == (1, 0));
        network.until("the terms are here, and nothing is missed", is_whole).await;
        assert_eq!(counts().await.unwrap().named.0, 2);
        assert!(!holds(&network, node, LIST));
    }
}
