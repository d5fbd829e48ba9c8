//! The requests of a browser without one, and a passkey in software: for many people, and for what no honest page sends.

use std::process::Command;

use base64::{Engine as _, prelude::BASE64_STANDARD};
use plenary_tests::passkey::Authenticator;

use crate::text;

pub(super) type Fields = Vec<(&'static str, String)>;

/// Somebody's requests.
#[derive(Clone)]
pub(super) struct Client {
    pub(super) site: String,
    pub(super) member: String,
    pub(super) passkey: Authenticator,
    pub(super) cookie: String,
    pub(super) token: String,
    pub(super) headers: Vec<String>,
}

pub(super) fn between<'a>(text: &'a str, before: &str, after: &str) -> &'a str {
    text.split_once(before).unwrap_or_else(|| panic!("{before}: {text}")).1.split(after).next().unwrap()
}

pub(super) fn line(page: &str) -> String {
    unescaped(between(page, "<pre id=\"line\">", "</pre>"))
}

pub(super) fn unescaped(text: &str) -> String {
    let entities = [("&#34;", "\""), ("&#60;", "<"), ("&#62;", ">"), ("&#39;", "'"), ("&#38;", "&")];
    entities.iter().fold(text.to_owned(), |text, (entity, sign)| text.replace(entity, sign))
}

#[track_caller]
pub(super) fn has_status(answer: &str, status: u16) {
    assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{answer}");
}

pub(super) fn signed(passkey: &Authenticator, text: &str) -> Fields {
    let made = passkey.assert(text.as_bytes());
    let parts =
        [("authenticator", made.authenticator_data), ("client", made.client_data), ("signature", made.signature)];
    parts.map(|(name, bytes)| (name, BASE64_STANDARD.encode(bytes))).into()
}

/// Asks until something has come about that other nodes bring about; each time takes a process.
#[track_caller]
pub(super) fn comes(mut has_come: impl FnMut() -> bool) {
    assert!((0..10_000).any(|_| has_come()), "it never came");
}

impl Client {
    /// Somebody who has not signed in, with a passkey that follows from a name.
    pub(super) fn at(site: &str, member: &str, name: &str) -> Self {
        let mut passkey = Authenticator::of(&format!("{name}@localhost"));
        site.clone_into(&mut passkey.origin);
        Self {
            headers: vec![format!("Origin: {site}")],
            site: site.to_owned(),
            member: member.to_owned(),
            passkey,
            cookie: String::new(),
            token: String::new(),
        }
    }

    /// What the page sends with which they sign in.
    pub(super) fn signing_in(&mut self, ledger: &str) -> Fields {
        let mut passkey = self.passkey.clone();
        (self.token, passkey.namespace) = (self.challenge(), "plenary-read");
        let text = format!(
            "plenary-read/v1\nledger {ledger}\nnode {}\nPOST /sign-in\nchallenge {}\n",
            &self.site[7..],
            self.token
        );
        [signed(&passkey, &text), vec![("handle", BASE64_STANDARD.encode(self.who()))]].concat()
    }

    /// Takes up the session that an answer begins.
    pub(super) fn enter(&mut self, answer: &str) {
        self.cookie = between(answer, "set-cookie: ", ";").to_owned();
        self.token = between(&self.get("me"), "name=\"token\" value=\"", "\"").to_owned();
    }

    pub(super) fn who(&self) -> &str {
        self.member.rsplit('/').next().unwrap()
    }

    pub(super) fn curl(&self, page: &str, more: &[String]) -> String {
        let group = if page.starts_with('/') { "" } else { "/groups/fg-demo/" };
        let mut curl = Command::new("curl");
        curl.args(["-sSi", "-H", &format!("Cookie: {}", self.cookie), &format!("{}{group}{page}", self.site)])
            .args(more);
        text(&curl.args(self.headers.iter().flat_map(|header| ["-H", header])).output().unwrap())
    }

    pub(super) fn get(&self, page: &str) -> String {
        self.curl(page, &[])
    }

    pub(super) fn post(&self, page: &str, fields: &[(&str, impl AsRef<str>)]) -> String {
        let fields = fields.iter().map(|(name, value)| (*name, value.as_ref())).chain([("token", self.token.as_str())]);
        self.curl(
            page,
            &fields
                .flat_map(|(name, value)| ["--data-urlencode".to_owned(), format!("{name}={value}")])
                .collect::<Vec<_>>(),
        )
    }

    pub(super) fn challenge(&self) -> String {
        self.get("/sign-in/challenge").lines().last().unwrap().to_owned()
    }

    pub(super) fn with(&self, headers: &[&str]) -> Self {
        Self { headers: headers.iter().map(ToString::to_string).collect(), ..self.clone() }
    }

    /// What the page of an act sends once it is signed.
    pub(super) fn prepared(&self, act: &str, fields: &[(&str, &str)]) -> Fields {
        let line = line(&self.post(&format!("acts/{act}"), fields));
        [vec![("record", line.clone())], signed(&self.passkey, &line)].concat()
    }

    pub(super) fn act(&self, act: &str, fields: &[(&str, &str)]) -> String {
        self.post("sign", &self.prepared(act, fields))
    }

    pub(super) fn is_registered(&self) -> bool {
        self.get("me").contains("you are registered")
    }
}
