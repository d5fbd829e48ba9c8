//! A list of participants: a file that the ledger names by its digest, with people's names in it.

use std::fs;

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_core::hash::Digest;
use serde_json::json;

use crate::{
    author::now,
    office::{ASKED, Office, Person},
    search::{self, Canary},
};

/// Who stands in the list; nobody has this name.
const LISTED: &str = "Canary Listed-Person";

/// A list that was reported to the parent group.
pub(crate) struct List {
    text: String,
    digest: Digest,
    /// The record that names it.
    record: Digest,
    officer: Person,
}

impl List {
    /// Reports a list, of which every node then has a copy.
    pub(crate) async fn report(office: &Office) -> Self {
        let officer = office.enrol(&[("name", "Officer Synthetic")]).await;
        officer.delete_files();
        let role = json!({
            "role": "privacy-officer", "who": officer.pid, "membership": "member", "from": now().to_string(),
            "decision": { "by": "parent", "basis": "consensus" },
        });
        office.record(&office.secretariat(), "role.appoint", role).await;
        let text = format!("1. {LISTED}\n");
        let digest = Digest::of(text.as_bytes());
        let body = json!({
            "addressee": "tsag", "occasion": "progress-report", "root": Digest::of(b"root").to_string(),
            "counts": {
                "total": 1, "by_mode": { "remote": 1 }, "by_category": {}, "category_suppressed": 1,
                "by_country": {}, "country_suppressed": 1, "by_organization": {}, "organization_suppressed": 1,
            },
            "list": { "digest": digest.to_string(), "bytes": text.len(), "media_type": "text/plain" },
        });
        let record = office.record(&office.secretariat(), "participant-list.report", body).await;
        let list = Self { text, digest, record, officer };
        list.with_file(office, |file| office.must(ASKED, &["document", "put", file]));
        for node in VALIDATORS {
            let held = office.network.home(node).documents().join(digest.to_hex());
            office.network.until(&format!("{node} holds the list"), async || held.exists()).await;
        }
        assert_eq!(search::files(&[&office.network.path()], &[Self::canary()]).len(), VALIDATORS.len());
        list
    }

    /// What nobody is answered once the list is erased.
    pub(crate) fn canary() -> Canary {
        Canary::text("the list", LISTED)
    }

    /// The secretariat and the privacy officer have it erased; a notice stands in for it.
    pub(crate) fn erase(&self, office: &Office) {
        let key = office.network.path().join("people/tsb");
        let (digest, record) = (self.digest.to_string(), self.record.to_string());
        let words = ["document", "erase", &digest, "--named-by", &record, "--ground", "personal-data", "--key"];
        let done = office.must(ASKED, &[&words[..], &[key.to_str().unwrap()]].concat());
        let written = done.data.lines().find_map(|line| line.strip_prefix("written    ")).unwrap();
        let path = office.desk().join(written);
        let signed = fs::read_to_string(&path).unwrap();
        let line = signed.split_inclusive('\n').next().unwrap();
        let officer = office.author(&self.officer.pid, "privacy-officer", self.officer.secret());
        let signature = officer.sign(line.as_bytes()).split_off(line.len());
        fs::write(&path, signed + &signature).unwrap();
        office.must(ASKED, &["record", "submit", written]);
    }

    /// No node hands it out, or takes it again; `editions` shows that it is destroyed 14 days later.
    pub(crate) fn check_erased(&self, office: &Office) {
        for node in VALIDATORS {
            let told = office.fails(node, &["document", "get", &self.digest.to_string()], 6);
            assert!(told.contains("the document was erased by a record"), "{node}: {told}");
            let id = told.lines().find_map(|line| line.trim().strip_prefix("record ")).unwrap();
            let redaction = office.must(node, &["records", "show", id]);
            assert!(redaction.said().contains("document.redact"), "{node}: {}", redaction.said());
            let told = self.with_file(office, |file| office.fails(node, &["document", "put", file], 6));
            assert!(told.contains("the document was erased by a record"), "{node}: {told}");
        }
        assert_eq!(search::files(&[office.desk()], &[Self::canary()]), []);
    }

    /// Has the list on the desk for as long as it is used.
    fn with_file<T>(&self, office: &Office, used: impl FnOnce(&str) -> T) -> T {
        let file = office.desk().join("list.txt");
        fs::write(&file, &self.text).unwrap();
        let done = used(file.to_str().unwrap());
        fs::remove_file(file).unwrap();
        done
    }
}
