//! Challenges: members sign their requests, so that a node knows who asks.
//!
//! A request for what is not for everybody is answered with a text first:
//!
//! ```text
//! plenary-read/v1
//! ledger sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
//! node localhost:8645
//! GET /documents/sha256:2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae?as=tsb
//! challenge 00000000000493e00000000000000007c0ffee00c0ffee00c0ffee00c0ffee00
//! ```
//!
//! and is answered for good once the same request brings that text and a
//! signature, for which OpenSSH does:
//!
//! ```sh
//! curl -s "$URL" > ask
//! ssh-keygen -Y sign -n plenary-read -f key ask
//! curl -H "Authorization: Plenary-Read $(cat ask ask.sig | base64 -w 0)" "$URL"
//! ```
//!
//! A signature is good for one request, for a short time, and at one node: the
//! text names the node as the client did, so that nobody can have a text of
//! another node signed, and no other node made the challenge.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt, io,
    sync::{
        Mutex, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use axum::http::{header, request::Parts};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use plenary_core::{Digest, MemberKey, Name, Signature, Signer, Subject};
use plenary_procedure::{state::SubjectState, values::Pid};
use thiserror::Error;
use tokio::time::Instant;

use crate::{
    limits,
    view::{View, ViewError},
};

/// What the signatures are made for.
pub const NAMESPACE: &str = "plenary-read";

/// The word before a text and its signature in the header `Authorization`.
pub const SCHEME: &str = "Plenary-Read";

/// The word of a query that says who asks.
pub(crate) const REQUESTER: &str = "as";

const VERSION: &str = "plenary-read/v1";

const ARMOUR_BEGIN: &str = "-----BEGIN SSH SIGNATURE-----\n";

/// Why a request does not count as a member's.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum AuthenticationError {
    /// It does not say who asks.
    #[error("the request does not say who asks: add ?as=GROUP/PID, or ?as=ORGANIZATION")]
    Unnamed,
    /// It brings no signature.
    #[error("this is for members alone: sign this text, and send it with the request")]
    Unsigned,
    /// The header is no text with a signature.
    #[error("the header Authorization holds no text with a signature of ssh-keygen -Y sign -n plenary-read")]
    Form,
    /// The text that was signed is of another request, node or ledger.
    #[error("what was signed is another request, or one to another node")]
    Other,
    /// The challenge was not made by this node since it started.
    #[error("the challenge is not one of this node's")]
    Foreign,
    /// The challenge is too old.
    #[error("the challenge has expired")]
    Expired,
    /// The challenge was used before.
    #[error("the challenge was used already")]
    Repeated,
    /// Too many challenges were used in a short time, by this key or by too many keys.
    #[error("this key has signed too many requests in a short time")]
    TooMany {
        /// How long until the first of them may be forgotten, in milliseconds.
        wait_ms: u64,
    },
    /// The signature does not fit the text.
    #[error("the signature does not verify")]
    Signature,
    /// The ledger knows nobody of this name with this key in force.
    #[error("the ledger knows nobody of that name who signs with this key")]
    Stranger,
    /// The ledger cannot be asked.
    #[error(transparent)]
    View(#[from] ViewError),
}

impl AuthenticationError {
    /// The word for it, for programs.
    pub const fn reason(&self) -> &'static str {
        match self {
            Self::Unnamed => "read_unnamed",
            Self::Unsigned => "read_unsigned",
            Self::Form => "read_malformed",
            Self::Other => "read_other_request",
            Self::Foreign => "read_foreign_challenge",
            Self::Expired => "read_expired",
            Self::Repeated => "read_repeated",
            Self::TooMany { .. } => "read_too_many",
            Self::Signature => "read_bad_signature",
            Self::Stranger => "read_stranger",
            Self::View(_) => "read_unknown",
        }
    }
}

/// A request, as the text to sign names it.
#[derive(Clone, Copy, Debug)]
pub struct RequestLine<'a> {
    /// The node, as the client names it: the header `Host`.
    pub node: &'a str,
    /// The method, such as `GET`.
    pub method: &'a str,
    /// The path and the query.
    pub target: &'a str,
}

impl<'a> RequestLine<'a> {
    /// What a request asks for; none if it names no host.
    pub fn of(parts: &'a Parts) -> Option<Self> {
        let node = parts.headers.get(header::HOST)?.to_str().ok()?;
        let target = parts.uri.path_and_query().map_or("/", |target| target.as_str());
        Some(Self { node, method: parts.method.as_str(), target })
    }

    /// The requester, from `as` in the query.
    fn requester(&self) -> Result<Requester, AuthenticationError> {
        let query = self.target.split_once('?').map_or("", |(_, query)| query);
        let mut parts = query.split('&').filter_map(|part| part.split_once('='));
        let named = parts.find(|(word, _)| *word == REQUESTER);
        named.and_then(|(_, who)| Requester::parse(who)).ok_or(AuthenticationError::Unnamed)
    }
}

/// The one who asks, as the request says: a participant of a group, or an organisation.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct Requester {
    /// The participant's group.
    pub group: Option<Name>,
    /// The pid, or the organisation's id.
    pub who: Name,
}

impl Requester {
    /// Reads `GROUP/PID`, or the id of an organisation.
    pub fn parse(text: &str) -> Option<Self> {
        match text.split_once('/') {
            Some((group, pid)) => {
                Pid::parse(pid)?;
                Some(Self { group: Some(Name::parse(group)?), who: Name::parse(pid)? })
            }
            None => Some(Self { group: None, who: Name::parse(text)? }),
        }
    }

    fn subject(&self) -> Option<Subject> {
        Subject::parse(&match &self.group {
            Some(group) => format!("{group}/participant/{}", self.who),
            None => format!("organization/{}", self.who),
        })
    }

    /// Whom a signer of a record of `group` stands for.
    pub fn of(signer: &Signer, group: Option<&Name>) -> Self {
        let is_person = Pid::parse(signer.who.as_str()).is_some();
        Self { group: group.filter(|_| is_person).cloned(), who: signer.who.clone() }
    }

    /// The requester's keys in force; a node's key is none of them.
    pub fn keys(&self, view: &dyn View) -> Result<Vec<MemberKey>, ViewError> {
        let Some(subject) = self.subject() else { return Ok(Vec::new()) };
        let keys = match view.subject(&subject)?.map(|found| found.state) {
            Some(SubjectState::Participant(participant)) if participant.merged_into.is_none() => participant.keys,
            Some(SubjectState::Organization(organization)) => organization.keys,
            Some(_) | None => return Ok(Vec::new()),
        };
        Ok(keys.in_force(view.head()?.time).filter_map(|period| MemberKey::parse(&period.key).ok()).collect())
    }

    /// Whether the ledger has `key` in force for the requester.
    pub(crate) fn has(&self, key: &MemberKey, view: &dyn View) -> Result<bool, ViewError> {
        Ok(self.keys(view)?.contains(key))
    }
}

impl fmt::Display for Requester {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.group.iter().try_for_each(|group| write!(f, "{group}/"))?;
        self.who.fmt(f)
    }
}

/// A request that somebody has signed, whether or not the ledger knows them.
#[derive(Debug)]
struct Signed {
    requester: Requester,
    key: MemberKey,
    challenge: Challenge,
}

/// When a challenge ends, which one it is, and what shows that this node made it.
type Challenge = [u8; 32];

/// The challenges of one node, since it started.
#[derive(Debug)]
pub struct Challenges {
    ledger: Digest,
    secret: Digest,
    started: Instant,
    made: AtomicU64,
    /// Those that were used and have not expired, by key: the first to expire first.
    used: Mutex<BTreeMap<MemberKey, BTreeSet<Challenge>>>,
}

impl Challenges {
    /// The challenges of a node of `ledger`.
    pub fn new(ledger: Digest) -> io::Result<Self> {
        let mut secret = [0; 32];
        getrandom::fill(&mut secret).map_err(|error| io::Error::other(error.to_string()))?;
        Ok(Self {
            ledger,
            secret: Digest::from_bytes(secret),
            started: Instant::now(),
            made: AtomicU64::new(0),
            used: Mutex::default(),
        })
    }

    /// A text to sign for a request, with a challenge of its own.
    pub fn text(&self, request: &RequestLine<'_>) -> String {
        self.text_with(request, self.fresh().as_bytes())
    }

    /// A challenge that nobody has had.
    pub(crate) fn fresh(&self) -> Digest {
        let ends = self.at(Instant::now()).saturating_add(ms(limits::READ_CHALLENGE_TIME));
        let number = self.made.fetch_add(1, Ordering::Relaxed);
        Digest::from_bytes(self.challenge(ends, number))
    }

    /// Whether this node has made a challenge, and not long ago.
    pub(crate) fn is_fresh(&self, challenge: &Digest) -> bool {
        self.check(challenge.as_bytes()).is_ok_and(|ends| self.at(Instant::now()) < ends)
    }

    /// Uses up a challenge that a member's key has signed.
    pub(crate) fn redeem(
        &self,
        challenge: &Digest,
        requester: Requester,
        key: MemberKey,
    ) -> Result<Requester, AuthenticationError> {
        self.check(challenge.as_bytes())?;
        self.note(Signed { requester, key, challenge: *challenge.as_bytes() })
    }

    /// The member who has signed a request, by its header `Authorization`.
    ///
    /// What is right is right once: the same header is refused from then on.
    /// This reads the ledger, and so may block.
    pub fn requester(
        &self,
        request: &RequestLine<'_>,
        authorization: Option<&str>,
        view: &dyn View,
    ) -> Result<Requester, AuthenticationError> {
        let signed = self.judge(request, authorization)?;
        // Only members' challenges are remembered, so that strangers cannot fill the memory.
        if !signed.requester.has(&signed.key, view)? {
            return Err(AuthenticationError::Stranger);
        }
        self.note(signed)
    }

    /// The requester who has signed a request, if the signature is good for it, here and now.
    fn judge(&self, request: &RequestLine<'_>, authorization: Option<&str>) -> Result<Signed, AuthenticationError> {
        let requester = request.requester()?;
        let authorization = authorization.ok_or(AuthenticationError::Unsigned)?;
        let (text, armour) = split(authorization).ok_or(AuthenticationError::Form)?;
        let challenge = text.lines().last().and_then(|line| line.strip_prefix("challenge ")).and_then(Digest::from_hex);
        let challenge = *challenge.ok_or(AuthenticationError::Form)?.as_bytes();
        if text != self.text_with(request, &challenge) {
            return Err(AuthenticationError::Other);
        }
        let ends = self.check(&challenge)?;
        let signature = Signature::parse(&armour, NAMESPACE).map_err(|_| AuthenticationError::Form)?;
        signature.verify(text.as_bytes(), NAMESPACE).map_err(|_| AuthenticationError::Signature)?;
        if ends <= self.at(Instant::now()) {
            return Err(AuthenticationError::Expired);
        }
        Ok(Signed { requester, key: signature.key().clone(), challenge })
    }

    pub(crate) fn text_with(&self, request: &RequestLine<'_>, challenge: &Challenge) -> String {
        text_of(&self.ledger, request, &Digest::from_bytes(*challenge))
    }

    /// Only this node can make one. All that is hashed has a fixed length, and
    /// half of the digest is shown, so that nothing can be appended.
    fn challenge(&self, ends: u64, number: u64) -> Challenge {
        let plain = [ends.to_be_bytes(), number.to_be_bytes()].concat();
        let digest = Digest::of_parts(&[VERSION.as_bytes(), self.secret.as_bytes(), &plain]);
        let mut challenge = [0; 32];
        for (byte, value) in challenge.iter_mut().zip(plain.iter().chain(digest.as_bytes())) {
            *byte = *value;
        }
        challenge
    }

    /// When a challenge ends, if it is one of this node's.
    fn check(&self, challenge: &Challenge) -> Result<u64, AuthenticationError> {
        let number = challenge.get(8..).and_then(|bytes| bytes.first_chunk()).copied().unwrap_or_default();
        let ends = end_of(challenge);
        let made = self.challenge(ends, u64::from_be_bytes(number));
        // Takes as long wherever the two differ.
        let difference = made.iter().zip(challenge).fold(0, |all, (one, other)| all | (one ^ other));
        if difference == 0 { Ok(ends) } else { Err(AuthenticationError::Foreign) }
    }

    /// Takes note that a challenge was used, unless it was before.
    fn note(&self, Signed { requester, key, challenge }: Signed) -> Result<Requester, AuthenticationError> {
        let mut used = self.used.lock().unwrap_or_else(PoisonError::into_inner);
        let now = self.at(Instant::now());
        let oldest = self.challenge(now.saturating_add(1), 0);
        used.retain(|_, challenges| {
            *challenges = challenges.split_off(&oldest);
            !challenges.is_empty()
        });
        // What has ended since it was judged may be forgotten already.
        if challenge < oldest {
            return Err(AuthenticationError::Expired);
        }
        let until = |first: Option<&Challenge>| AuthenticationError::TooMany {
            wait_ms: first.map_or_default(end_of).saturating_sub(now),
        };
        if limits::READERS_MAX <= used.len() && !used.contains_key(&key) {
            return Err(until(used.values().filter_map(BTreeSet::first).min()));
        }
        let of_key = used.entry(key).or_default();
        if of_key.contains(&challenge) {
            return Err(AuthenticationError::Repeated);
        }
        if limits::READS_PER_KEY_MAX <= of_key.len() {
            return Err(until(of_key.first()));
        }
        of_key.insert(challenge);
        Ok(requester)
    }

    /// Milliseconds since the node started.
    fn at(&self, now: Instant) -> u64 {
        ms(now.saturating_duration_since(self.started))
    }
}

/// When a challenge ends, in milliseconds since the node started.
fn end_of(challenge: &Challenge) -> u64 {
    challenge.first_chunk().copied().map_or(0, u64::from_be_bytes)
}

fn ms(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}

/// Whether `text` is what a node gives to sign for a request, and nothing else.
pub(crate) fn is_text_of(text: &str, request: &RequestLine<'_>) -> bool {
    let part = |name: &str| text.lines().find_map(|line| line.strip_prefix(name));
    let (ledger, challenge) = (part("ledger ").and_then(Digest::parse), part("challenge ").and_then(Digest::from_hex));
    let Some((ledger, challenge)) = ledger.zip(challenge) else { return false };
    text == text_of(&ledger, request, &challenge)
}

/// The text that is signed for a request.
pub fn text_of(ledger: &Digest, RequestLine { node, method, target }: &RequestLine<'_>, challenge: &Digest) -> String {
    format!("{VERSION}\nledger {ledger}\nnode {node}\n{method} {target}\nchallenge {}\n", challenge.to_hex())
}

/// The text and the signature in a header.
fn split(authorization: &str) -> Option<(String, String)> {
    let (scheme, token) = authorization.split_once(' ')?;
    if !scheme.eq_ignore_ascii_case(SCHEME) {
        return None;
    }
    let both = String::from_utf8(BASE64_STANDARD.decode(token.trim()).ok()?).ok()?;
    let (text, armour) = both.split_at_checked(both.find(ARMOUR_BEGIN)?)?;
    Some((text.to_owned(), armour.to_owned()))
}

/// The header `Authorization` of a request whose text was signed with `armour`.
pub fn authorization(text: &str, armour: &str) -> String {
    format!("{SCHEME} {}", BASE64_STANDARD.encode([text, armour].concat()))
}

/// Where the text to sign is, in base64, in an answer that has no body.
pub(crate) const TEXT: &str = "plenary-read-text";

#[cfg(test)]
mod tests {
    use ed25519_dalek::SigningKey;
    use plenary_core::signature::sign;

    use super::*;

    const REQUEST: RequestLine<'_> =
        RequestLine { node: "localhost:8645", method: "GET", target: "/documents/x?as=tsb" };

    fn secret(seed: u8) -> SigningKey {
        SigningKey::from_bytes(&[seed; 32])
    }

    fn node() -> Challenges {
        Challenges::new(Digest::of(b"ledger")).unwrap()
    }

    /// What a node does with a request of a member.
    fn read(
        node: &Challenges,
        request: &RequestLine<'_>,
        header: Option<&str>,
    ) -> Result<Requester, AuthenticationError> {
        node.judge(request, header).and_then(|signed| node.note(signed))
    }

    fn signed(text: &str, seed: u8) -> String {
        authorization(text, &sign(&secret(seed), text.as_bytes(), NAMESPACE).unwrap())
    }

    #[tokio::test(start_paused = true)]
    async fn a_signature_is_good_once_and_for_a_short_time() {
        let node = node();
        let header = signed(&node.text(&REQUEST), 1);
        assert_eq!(read(&node, &REQUEST, Some(&header)), Ok(Requester::parse("tsb").unwrap()));
        assert_eq!(read(&node, &REQUEST, Some(&header)), Err(AuthenticationError::Repeated));
        let late = signed(&node.text(&REQUEST), 1);
        let slow = node.judge(&REQUEST, Some(&signed(&node.text(&REQUEST), 1))).unwrap();
        tokio::time::advance(limits::READ_CHALLENGE_TIME).await;
        assert_eq!(read(&node, &REQUEST, Some(&late)), Err(AuthenticationError::Expired));
        assert_eq!(node.note(slow), Err(AuthenticationError::Expired));
        // What has expired need not be remembered, and stays refused.
        assert!(read(&node, &REQUEST, Some(&signed(&node.text(&REQUEST), 2))).is_ok());
        assert_eq!(node.used.lock().unwrap().len(), 1);
        assert_eq!(read(&node, &REQUEST, Some(&header)), Err(AuthenticationError::Expired));
    }

    #[tokio::test]
    async fn a_signature_is_worth_nothing_elsewhere() {
        let (node, other) = (node(), node());
        let text = node.text(&REQUEST);
        assert!(is_text_of(&text, &REQUEST) && !is_text_of(&format!("{text}more\n"), &REQUEST));
        let header = signed(&text, 1);
        assert_eq!(read(&other, &REQUEST, Some(&header)), Err(AuthenticationError::Foreign));
        for request in [
            RequestLine { node: "localhost:8646", ..REQUEST },
            RequestLine { method: "PUT", ..REQUEST },
            RequestLine { target: "/documents/y?as=tsb", ..REQUEST },
            RequestLine { target: "/documents/x?as=tsag", ..REQUEST },
        ] {
            assert_eq!(read(&node, &request, Some(&header)), Err(AuthenticationError::Other), "{request:?}");
            assert!(!is_text_of(&text, &request), "{request:?}");
        }
        assert!(read(&node, &REQUEST, Some(&header)).is_ok(), "refusals cost nothing");
    }

    #[tokio::test]
    async fn what_is_malformed_is_refused_by_name() {
        let node = node();
        let text = node.text(&REQUEST);
        let record = sign(&secret(1), text.as_bytes(), "plenary-record").unwrap();
        let altered = text.replace("challenge 0", "challenge 1");
        let another = sign(&secret(1), b"another text", NAMESPACE).unwrap();
        for (header, refusal) in [
            (None, AuthenticationError::Unsigned),
            (Some("Basic YTpi".to_owned()), AuthenticationError::Form),
            (Some(format!("{SCHEME} ?")), AuthenticationError::Form),
            (Some(authorization(&text, "")), AuthenticationError::Form),
            (Some(authorization(&text, &record)), AuthenticationError::Form),
            (Some(authorization(&text, &another)), AuthenticationError::Signature),
            (Some(signed(&altered, 1)), AuthenticationError::Foreign),
            (Some(signed("", 1)), AuthenticationError::Form),
        ] {
            assert_eq!(read(&node, &REQUEST, header.as_deref()), Err(refusal), "{header:?}");
        }
        let nobody = RequestLine { target: "/documents/x", ..REQUEST };
        assert_eq!(read(&node, &nobody, Some(&signed(&text, 1))), Err(AuthenticationError::Unnamed));
    }

    #[tokio::test(start_paused = true)]
    async fn one_key_cannot_fill_the_memory() {
        let node = node();
        for _ in 0..limits::READS_PER_KEY_MAX {
            read(&node, &REQUEST, Some(&signed(&node.text(&REQUEST), 1))).unwrap();
        }
        let refused = read(&node, &REQUEST, Some(&signed(&node.text(&REQUEST), 1)));
        assert_eq!(refused, Err(AuthenticationError::TooMany { wait_ms: ms(limits::READ_CHALLENGE_TIME) }));
        assert!(read(&node, &REQUEST, Some(&signed(&node.text(&REQUEST), 2))).is_ok());
    }

    #[test]
    fn who_asks_is_a_participant_of_a_group_or_an_organisation() {
        let pid = "00000000000000000000000000000001";
        assert_eq!(
            Requester::parse(&format!("fg-dlt/{pid}")).unwrap().subject().unwrap().as_str(),
            format!("fg-dlt/participant/{pid}")
        );
        assert_eq!(Requester::parse("tsb").unwrap().subject().unwrap().as_str(), "organization/tsb");
        for text in ["", "fg-dlt/tsb", "fg-dlt/", "/x", "T S B", "a/b/c"] {
            assert_eq!(Requester::parse(text), None, "{text}");
        }
    }
}
