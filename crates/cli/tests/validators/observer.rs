//! Records that are given to a node without a seat, which proposes no block and so never finds one refused there.

use std::fs;

use plenary_rpc::{answer::SubmissionState, client::Client};

use crate::{
    alone,
    ledger::{Ledger, PATIENCE, written},
};

const OBSERVER: &str = "newcomer-d";

/// The file of a registration that excludes every other one of these.
fn rival(ledger: &Ledger, country: &str) -> String {
    let form = format!("id = \"rival\"\ntitle = \"Example\"\ncountry = \"{country}\"\ncategory = \"sector-member\"\n");
    fs::write(ledger.path(&format!("{country}.toml")), form).unwrap();
    let (key, url) = (ledger.network().join("people/tsb"), ledger.url(OBSERVER));
    let made = ledger.must(&format!("organization register {country}.toml --unsigned --who tsb --node {url}"));
    ledger.must(&format!("record sign {} --key {} --node {url}", written(&made), key.display()));
    fs::read_to_string(ledger.path(written(&made))).unwrap()
}

#[test]
fn of_two_rivals_one_becomes_final_and_the_other_is_refused() {
    let _alone = alone();
    let mut ledger = Ledger::begin();
    ledger.join(OBSERVER, "operator-a");
    let (url, files) = (ledger.url(OBSERVER), ["CH", "FR"].map(|country| rival(&ledger, country)));
    ledger.until("a quorum", |ledger| ledger.type_in(&format!("status --node {url}")).data.starts_with("READY"));

    let client = Client::new(&url).unwrap();
    let ends = tokio::runtime::Runtime::new().unwrap().block_on(async {
        let mut ends = Vec::new();
        // The records of one call are tried on the same ledger, so both are taken in.
        for sent in client.submit_all(&files.each_ref().map(String::as_str)).await.unwrap() {
            let mut sent = sent.unwrap();
            let following = async {
                while sent.state == SubmissionState::Pending {
                    sent = client.submission(sent.id.0, PATIENCE).await.unwrap();
                }
            };
            tokio::time::timeout(PATIENCE, following).await.expect("a record is still pending");
            ends.push((sent.state, sent.refusal.map(|refusal| refusal.data.reason)));
        }
        ends
    });
    assert_eq!(ends, [(SubmissionState::Final, None), (SubmissionState::Refused, Some("already_recorded".to_owned()))]);
}
