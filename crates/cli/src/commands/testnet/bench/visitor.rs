//! A synthetic member in the pages: a passkey in software, and the requests that a browser would send.

use std::time::Duration;

use base64::{
    Engine as _,
    prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD},
};
use p256::ecdsa::{self, SigningKey, signature::Signer as _};
use plenary_core::{
    Digest, MemberKey, Moment, Name, Passkey, Record, RecordFile, Signature, Signer, record,
    signature::{self, passkey::Assertion},
};
use plenary_rpc::{
    challenge::{self, RequestLine},
    client::{Client, ClientError},
    session::SIGN_IN,
};
use serde_json::json;
use ssh_key::{HashAlg, SshSig};

use super::workload::{GROUP, Member};
use crate::problem::Problem;

/// The address that the node has for people; a ledger that follows the clock takes no passkey of `localhost`.
pub const ORIGIN: &str = "https://bench.example";
const HOST: &str = "bench.example";

/// The flags of a person who is present and verified, and a counter that does not count.
const TRAILER: [u8; 5] = [0x05, 0, 0, 0, 0];

/// How long the record that adds the passkey is valid, and is waited for.
const VALIDITY_MS: u64 = 60_000;
const PATIENCE: Duration = Duration::from_secs(9);

/// A member and their passkey, which follows from their key.
pub struct Visitor<'a> {
    member: &'a Member,
    /// `participant` or `organization`.
    role: &'static str,
    secret: SigningKey,
    key: MemberKey,
}

const UNSIGNED: Problem = Problem::Defect("a passkey of the benchmark does not sign");

impl<'a> Visitor<'a> {
    /// `member`, who signs for themselves in `role`.
    pub fn of(member: &'a Member, role: &'static str) -> Result<Self, Problem> {
        let secret = Digest::of_parts(&[b"passkey", member.key.as_bytes()]);
        let secret = SigningKey::from_slice(secret.as_bytes()).map_err(|_| UNSIGNED)?;
        let key = Passkey::new(secret.verifying_key().to_sec1_point(false).as_bytes(), HOST);
        Ok(Self { member, role, secret, key: key.ok_or(UNSIGNED)?.into() })
    }

    /// Puts the passkey in force.
    pub async fn add_passkey(&self, client: &Client, (ledger, now): (Digest, Moment)) -> Result<(), Problem> {
        let file = self.addition(ledger, now).ok_or(UNSIGNED)?;
        match client.submit(&file.to_string(), PATIENCE).await {
            // A kept network has it already; else signing in fails.
            Ok(_) | Err(ClientError::Refused { .. }) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    fn addition(&self, ledger: Digest, now: Moment) -> Option<RecordFile> {
        let who = &self.member.who;
        let signer = |role| Some(Signer { role: Name::parse(role)?, who: who.clone() });
        let record = Record {
            at: now,
            body: json!({ "who": who.as_str(), "key": self.key.to_string() }).as_object()?.clone(),
            expires: now.plus_ms(VALIDITY_MS),
            group: Name::parse(GROUP).filter(|_| self.role == "participant"),
            ledger,
            signed: now,
            signers: vec![signer(self.role)?, signer("new-key")?],
            record_type: "key.add".to_owned(),
        };
        let line = record.to_line().ok()?;
        let assertion = self.assert(&line, record::NAMESPACE)?;
        let keys = std::slice::from_ref(&self.key);
        let (_, new) = Signature::of_assertion((&assertion, ORIGIN), keys, &line, record::NAMESPACE)?;
        RecordFile::assemble(&line, &[signature::sign(&self.member.key, &line, record::NAMESPACE).ok()?, new]).ok()
    }

    /// Signs in; the cookie of the session.
    pub async fn sign_in(&self, client: &Client, ledger: &Digest) -> Result<String, Problem> {
        let token = client.get("/sign-in/challenge").await?.bytes;
        let token = String::from_utf8_lossy(&token);
        let request = RequestLine { node: HOST, method: "POST", target: SIGN_IN };
        let text = Digest::from_hex(&token).map(|challenge| challenge::text_of(ledger, &request, &challenge));
        let made = text.and_then(|text| self.assert(text.as_bytes(), challenge::NAMESPACE));
        let Assertion { authenticator_data, client_data, signature } = made.ok_or(UNSIGNED)?;
        let handle = self.member.who.to_string().into_bytes();
        let fields = [("authenticator", authenticator_data), ("client", client_data), ("signature", signature)];
        let fields =
            fields.into_iter().chain([("handle", handle)]).map(|(name, it)| (name, BASE64_STANDARD.encode(it)));
        let form =
            form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).append_pair("token", &token).finish();
        let cookie = client.sign_in(ORIGIN, form).await?;
        cookie.ok_or_else(|| Problem::not_found("the benchmark cannot sign in", "look at the nodes' logs"))
    }

    /// What a browser answers when it is to sign `message`.
    fn assert(&self, message: &[u8], namespace: &str) -> Option<Assertion> {
        let challenge = BASE64_URL_SAFE_NO_PAD.encode(SshSig::signed_data(namespace, HashAlg::Sha512, message).ok()?);
        let client_data = format!(r#"{{"type":"webauthn.get","challenge":"{challenge}","origin":"{ORIGIN}"}}"#);
        let authenticator_data = [Digest::of(HOST.as_bytes()).as_bytes().as_slice(), &TRAILER].concat();
        let signed = [&authenticator_data, Digest::of(client_data.as_bytes()).as_bytes().as_slice()].concat();
        let signature: ecdsa::Signature = self.secret.sign(&signed);
        let signature = signature.to_der().as_bytes().to_vec();
        Some(Assertion { authenticator_data, client_data: client_data.into_bytes(), signature })
    }
}
