//! Documents over HTTP: sent, gone on with, read by those who may, and refused to others.

use std::{
    assert_matches,
    io::Write as _,
    sync::Arc,
    time::{Duration, SystemTime},
};

use axum::{
    Router,
    body::Body,
    http::{HeaderMap, Request},
};
use ed25519_dalek::SigningKey;
use http_body_util::BodyExt as _;
use plenary_core::{
    hash::Digest,
    signature::{self, MemberKey},
};
use plenary_procedure::state::Visibility;
use plenary_rpc::{
    challenge::{self, Requester},
    client::{Client, ClientError, transfer::Outgoing},
    documents::Documents,
    limits,
    server::members::members_only,
    view::View as _,
};
use plenary_shelf::{Limits, Shelf};
use plenary_tests::{keys::secret, node, records::any_record};
use serde_json::{Value, json};
use tempfile::TempDir;
use tower::ServiceExt as _;

use crate::{generous, members::signed as asked, transport::start_with};

const MEMBER: &str = "fg-dlt/00000000000000000000000000000001";

/// A node with documents.
pub(crate) struct Node {
    view: Arc<node::Node>,
    documents: Arc<Documents>,
    pub(crate) router: Router,
    _folder: TempDir,
}

struct Reply {
    status: u16,
    headers: HeaderMap,
    body: Vec<u8>,
}

impl Reply {
    fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or_default(|value| value.to_str().unwrap())
    }

    fn reason(&self) -> String {
        let told: Value = serde_json::from_slice(&self.body).unwrap_or_default();
        told["reason"].as_str().unwrap_or_default().to_owned()
    }
}

impl Node {
    pub(crate) fn open(usual: Visibility) -> Self {
        let (view, folder) = (node::Node::with(0), TempDir::new().unwrap());
        let limits = Limits { document: 1_000_000, quota: 2_000_000, reserve: 0 };
        let shelf = Arc::new(Shelf::open(folder.path(), limits).unwrap());
        let documents = Arc::new(Documents::new(view.clone(), shelf, usual, generous().into()).unwrap());
        Self { view, router: Arc::clone(&documents).router(), documents, _folder: folder }
    }

    /// Records a document of an organisation that the secretariat registers, as if the type had one.
    pub(crate) fn name(&self, text: &[u8], record_type: &str, signer: (&str, &str)) -> Digest {
        self.name_about(&[], text, record_type, signer)
    }

    fn name_about(&self, subjects: &[&str], text: &[u8], record_type: &str, signer: (&str, &str)) -> Digest {
        let digest = Digest::of(text);
        let document = json!({
            "digest": digest.to_string(), "bytes": text.len(), "media_type": "text/html", "name": "a \"text\".html",
        });
        let body = json!({ "documents": [document] });
        self.view.put(subjects, &any_record(self.view.id(), record_type, signer, body), Vec::new());
        digest
    }

    async fn ask(&self, method: &str, target: &str, headers: &[(&str, &str)], body: &[u8]) -> Reply {
        let mut request = Request::builder().method(method).uri(target).header("host", "localhost:8645");
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let response = self.router.clone().oneshot(request.body(Body::from(body.to_vec())).unwrap()).await.unwrap();
        let (status, headers) = (response.status().as_u16(), response.headers().clone());
        Reply { status, headers, body: response.into_body().collect().await.unwrap().to_bytes().to_vec() }
    }

    async fn put(&self, digest: &Digest, body: &[u8]) -> Reply {
        self.ask("PUT", &format!("/documents/{digest}"), &[], body).await
    }

    /// Asks, signs what is to be signed, and asks again.
    async fn ask_as(&self, method: &str, digest: &Digest, who: (&str, &SigningKey), body: &[u8]) -> Reply {
        let target = format!("/documents/{digest}?as={}", who.0);
        let reply = self.ask(method, &target, &[], body).await;
        if reply.status != 401 {
            return reply;
        }
        let header = signed(&reply.body, who.1);
        self.ask(method, &target, &[("authorization", &header)], body).await
    }
}

fn signed(text: &[u8], key: &SigningKey) -> String {
    let armour = signature::sign(key, text, challenge::NAMESPACE).unwrap();
    challenge::authorization(str::from_utf8(text).unwrap(), &armour)
}

#[tokio::test]
async fn a_named_document_is_taken_from_anybody_and_handed_out_as_a_file() {
    let node = Node::open(Visibility::Public);
    let text = b"<script>alert(1)</script>";
    let digest = node.name(text, "circular.publish", ("secretariat", "tsb"));
    let target = format!("/documents/{digest}");
    let missing = node.ask("GET", &target, &[], b"").await;
    assert_eq!((missing.status, missing.reason().as_str()), (404, "document_missing"));
    assert_eq!(node.put(&digest, text).await.status, 201);
    assert_eq!(node.put(&digest, text).await.status, 200, "once more is as good as once");
    let got = node.ask("GET", &target, &[], b"").await;
    assert_eq!((got.status, got.body.as_slice()), (200, text.as_slice()));
    for (header, value) in [
        ("content-type", "text/html"),
        ("content-disposition", "attachment; filename*=UTF-8''a%20%22text%22.html"),
        ("content-security-policy", "default-src 'none'; sandbox"),
        ("x-content-type-options", "nosniff"),
        ("cache-control", "no-store"),
        ("content-length", "25"),
    ] {
        assert_eq!(got.header(header), value, "{header}");
    }
    let part = node.ask("GET", &target, &[("range", "bytes=8-")], b"").await;
    assert_eq!((part.status, part.body.as_slice()), (206, &text[8..]));
    assert_eq!(part.header("content-range"), "bytes 8-24/25");
    assert_eq!(node.ask("GET", &target, &[("range", "bytes=25-")], b"").await.status, 416);
    let (tag, weak) = (got.header("etag"), format!("\"other\", W/{}", got.header("etag")));
    for (condition, value, status) in [
        ("if-none-match", weak.as_str(), 304),
        ("if-none-match", "*", 304),
        ("if-none-match", "\"other\"", 206),
        ("if-match", &weak, 412),
        ("if-match", tag, 206),
        ("if-range", tag, 206),
        ("if-range", "\"other\"", 200),
    ] {
        let answer = node.ask("GET", &target, &[(condition, value), ("range", "bytes=8-")], b"").await;
        assert_eq!(answer.status, status, "{condition}: {value}");
    }
    let head = node.ask("HEAD", &target, &[], b"").await;
    assert_eq!((head.status, head.header("content-length")), (200, "25"));
}

#[tokio::test]
async fn an_upload_is_gone_on_with_where_it_stopped() {
    let node = Node::open(Visibility::Public);
    let digest = node.name(b"one two", "circular.publish", ("secretariat", "tsb"));
    let target = format!("/documents/{digest}");
    // The connection breaks after four bytes.
    let body = futures_util::stream::iter([Ok(b"one ".to_vec()), Err(std::io::Error::other("cut off"))]);
    let request = Request::put(&target).header("host", "localhost").body(Body::from_stream(body)).unwrap();
    assert_eq!(node.router.clone().oneshot(request).await.unwrap().status(), 400);
    let head = node.ask("HEAD", &target, &[], b"").await;
    assert_eq!((head.status, head.header("upload-offset")), (404, "4"));
    let gap = node.ask("PUT", &target, &[("content-range", "bytes 5-6/7")], b"wo").await;
    assert_eq!((gap.status, gap.reason().as_str(), gap.header("upload-offset")), (409, "upload_gap", "4"));
    let malformed = node.ask("PUT", &target, &[("content-range", "bytes 4-5/7")], b"two").await;
    assert_eq!((malformed.status, malformed.reason().as_str()), (400, "bad_param"));
    assert_eq!(node.ask("PUT", &target, &[("content-range", "bytes 4-6/7")], b"two").await.status, 201);
    assert_eq!(node.ask("GET", &target, &[], b"").await.body, b"one two");
}

#[tokio::test]
async fn what_does_not_fit_is_refused_by_name() {
    let node = Node::open(Visibility::Public);
    let digest = node.name(b"right", "circular.publish", ("secretariat", "tsb"));
    let check = async |digest: &Digest, body: &[u8], status: u16, reason: &str| {
        let reply = node.put(digest, body).await;
        assert_eq!((reply.status, reply.reason().as_str()), (status, reason));
    };
    check(&digest, b"wrong", 422, "hash_mismatch").await;
    check(&digest, b"longer than recorded", 422, "hash_mismatch").await;
    check(&Digest::of(b"of nobody"), b"of nobody", 401, "not_signed").await;
    let large = vec![7; 1_000_001];
    let digest = node.name(&large, "circular.publish", ("secretariat", "tsb"));
    check(&digest, &large, 413, "document_too_large").await;
    for byte in [1, 2] {
        let text = vec![byte; 999_999];
        let digest = node.name(&text, "circular.publish", ("secretariat", "tsb"));
        assert_eq!(node.put(&digest, &text).await.status, 201);
    }
    let digest = node.name(b"one too many", "circular.publish", ("secretariat", "tsb"));
    check(&digest, b"one too many", 507, "no_room").await;
    let malformed = node.ask("GET", "/documents/sha256:7", &[], b"").await;
    assert_eq!((malformed.status, malformed.reason().as_str()), (400, "bad_param"));
}

#[tokio::test]
async fn what_no_record_names_is_kept_for_members_alone() {
    let node = Node::open(Visibility::Public);
    let digest = Digest::of(b"a draft");
    let stranger = SigningKey::from_bytes(&[7; 32]);
    let refused = node.ask_as("PUT", &digest, (MEMBER, &stranger), b"a draft").await;
    assert_eq!(refused.status, 401);
    assert!(refused.header("www-authenticate").contains("read_stranger"));
    assert_eq!(node.ask_as("PUT", &digest, (MEMBER, &secret("member")), b"a draft").await.status, 201);
    let unnamed = node.ask("GET", &format!("/documents/{digest}"), &[], b"").await;
    assert_eq!((unnamed.status, unnamed.reason().as_str()), (404, "no_such_file"));
    node.name(b"a draft", "circular.publish", ("secretariat", "tsb"));
    assert_eq!(node.ask("GET", &format!("/documents/{digest}"), &[], b"").await.body, b"a draft");
}

#[tokio::test]
async fn members_read_what_is_theirs_with_a_signature_that_is_good_once() {
    let (node, other) = (Node::open(Visibility::Members), Node::open(Visibility::Members));
    let digest = node.name(b"for members", "circular.publish", ("secretariat", "tsb"));
    other.name(b"for members", "circular.publish", ("secretariat", "tsb"));
    for node in [&node, &other] {
        assert_eq!(node.put(&digest, b"for members").await.status, 201);
    }
    let target = format!("/documents/{digest}?as={MEMBER}");
    assert_eq!(node.ask("GET", &format!("/documents/{digest}"), &[], b"").await.reason(), "not_signed");
    let text = node.ask("GET", &target, &[], b"").await.body;
    let header = signed(&text, &secret("member"));
    let why = |reply: &Reply| reply.header("www-authenticate").split('"').nth(1).unwrap_or_default().to_owned();
    let elsewhere = other.ask("GET", &target, &[("authorization", &header)], b"").await;
    assert_eq!((elsewhere.status, why(&elsewhere).as_str()), (401, "read_foreign_challenge"));
    let got = node.ask("GET", &target, &[("authorization", &header)], b"").await;
    assert_eq!((got.status, got.body.as_slice()), (200, b"for members".as_slice()));
    let again = node.ask("GET", &target, &[("authorization", &header)], b"").await;
    assert_eq!((again.status, why(&again).as_str()), (401, "read_repeated"));
    assert_eq!(node.ask_as("GET", &digest, ("tsb", &secret("tsb")), b"").await.body, b"for members");
}

#[tokio::test]
async fn a_restricted_document_is_for_those_who_signed_and_for_the_secretariat() {
    let node = Node::open(Visibility::Public);
    let own = "00000000000000000000000000000002";
    let digest = node.name(b"a list of people", "attendance.seal", ("participant", own));
    assert_eq!(node.put(&digest, b"a list of people").await.status, 201);
    // Whoever knows the digest can name it, which opens it to nobody.
    node.name(b"a list of people", "circular.publish", ("participant", "00000000000000000000000000000003"));
    let refused = node.ask_as("GET", &digest, (MEMBER, &secret("member")), b"").await;
    assert_eq!((refused.status, refused.reason().as_str()), (403, "not_a_reader"));
    // Somebody else has the same pid in another group.
    node.view.enrol(&format!("fg-ai/{own}"), &MemberKey::of(&secret("mallory")).to_string());
    let other = node.ask_as("GET", &digest, (&format!("fg-ai/{own}"), &secret("mallory")), b"").await;
    assert_eq!((other.status, other.reason().as_str()), (403, "not_a_reader"));
    // An editor may not read it, and so opens it to nobody either.
    node.name(b"a list of people", "circular.publish", ("editor", "00000000000000000000000000000003"));
    let refused = node.ask_as("GET", &digest, (MEMBER, &secret("member")), b"").await;
    assert_eq!((refused.status, refused.reason().as_str()), (403, "not_a_reader"));
    let own = format!("fg-dlt/{own}");
    assert_eq!(node.ask_as("GET", &digest, (&own, &secret("member")), b"").await.status, 200);
    assert_eq!(node.ask_as("GET", &digest, ("tsb", &secret("tsb")), b"").await.status, 200);
    // An office of the group may publish it.
    node.name(b"a list of people", "circular.publish", ("secretariat", "tsb"));
    assert_eq!(node.ask("GET", &format!("/documents/{digest}"), &[], b"").await.status, 200);
}

#[tokio::test]
async fn what_stands_in_for_a_list_of_people_is_restricted_as_well() {
    let node = Node::open(Visibility::Public);
    let subject = "fg-dlt/redaction/0000";
    let by = Digest::of(b"a redaction").to_string();
    node.view.plant(subject, "RedactedFile", json!({ "by": by, "visibility": "restricted" }));
    let digest = node.name_about(&[subject], b"a shorter list", "document.redact", ("secretariat", "tsb"));
    assert_eq!(node.put(&digest, b"a shorter list").await.status, 201);
    let refused = node.ask_as("GET", &digest, (MEMBER, &secret("member")), b"").await;
    assert_eq!((refused.status, refused.reason().as_str()), (403, "not_a_reader"));
    assert_eq!(node.ask_as("GET", &digest, ("tsb", &secret("tsb")), b"").await.status, 200);
}

#[tokio::test]
async fn what_was_restricted_stays_so_once_it_is_void() {
    let node = Node::open(Visibility::Public);
    let (subject, by) = ("fg-dlt/redaction/0001", Digest::of(b"a mistake").to_string());
    let was = json!({ "RedactedFile": { "by": by, "visibility": "restricted" } });
    node.view.plant(subject, "Voided", json!({ "record": by, "by": by, "was": was }));
    let digest = node.name_about(&[subject], b"sent by mistake", "document.redact", ("secretariat", "tsb"));
    assert_eq!(node.put(&digest, b"sent by mistake").await.status, 201);
    assert_eq!(node.ask_as("GET", &digest, (MEMBER, &secret("member")), b"").await.status, 403);
}

/// A node for members alone tells strangers nothing of documents, also not whether it knows them.
#[tokio::test]
async fn strangers_learn_nothing_of_documents_from_a_node_for_members() {
    let node = Node::open(Visibility::Public);
    let digest = node.name(b"for everybody", "circular.publish", ("secretariat", "tsb"));
    let mut file = tempfile::tempfile().unwrap();
    file.write_all(b"for everybody").unwrap();
    let router = members_only(node.router.clone(), node.view.clone(), generous()).unwrap();
    let running = start_with(router).await;
    let client = Client::new(&running.url()).unwrap();
    for digest in [digest, Digest::of(b"unknown")] {
        let stranger = client.document_standing(&digest).await;
        assert_matches!(&stranger, Err(ClientError::Refused { data, .. }) if data.reason == "not_signed");
    }
    client.pass().name("tsb");
    let outgoing = Outgoing { digest: &digest, file: &file, size: 13, from: 0 };
    asked(&client, async |client| client.put_document(&outgoing, &mut |_| {}).await).await.unwrap();
    let standing = asked(&client, async |client| client.document_standing(&digest).await).await.unwrap();
    assert_eq!(standing.size, Some(13));
    let mut got: Vec<u8> = Vec::new();
    let mut keep = |bytes: &[u8]| {
        got.extend(bytes);
        Ok(())
    };
    let Err(ClientError::Unsigned { text, .. }) = client.get_document(&digest, 0..99, &mut keep).await else {
        panic!("it was not signed")
    };
    client.pass().sign(&signed(text.as_bytes(), &secret("tsb")));
    client.get_document(&digest, 0..99, &mut keep).await.unwrap();
    assert_eq!(got, b"for everybody");
}

#[tokio::test]
async fn what_was_erased_does_not_come_back() {
    let node = Node::open(Visibility::Public);
    let digest = node.name(b"personal", "circular.publish", ("secretariat", "tsb"));
    assert_eq!(node.put(&digest, b"personal").await.status, 201);
    let redaction = Digest::of(b"redaction");
    node.view.erase(digest, redaction);
    for method in ["GET", "PUT"] {
        let gone = node.ask(method, &format!("/documents/{digest}"), &[], b"personal").await;
        assert_eq!((gone.status, gone.reason().as_str()), (410, "document_erased"), "{method}");
        let said = String::from_utf8_lossy(&gone.body);
        assert!(said.contains(&format!("\"record\":\"{redaction}\"")), "{method}: {said}");
    }
}

#[tokio::test]
async fn strangers_are_told_the_length_of_what_is_not_theirs_and_no_name() {
    let node = Node::open(Visibility::Members);
    let digest = node.name(b"for members", "circular.publish", ("secretariat", "tsb"));
    assert_eq!(node.put(&digest, b"for members").await.status, 201);
    let head = node.ask("HEAD", &format!("/documents/{digest}"), &[], b"").await;
    assert_eq!((head.status, head.header("content-length")), (200, "11"));
    assert_eq!((head.header("content-disposition"), head.header("content-type")), ("", ""));
}

#[tokio::test]
async fn what_is_sent_again_has_its_day_anew_as_far_as_the_allowance_goes() {
    let (node, text) = (Node::open(Visibility::Public), vec![b'a'; 1_000_000]);
    let (shelf, digest, who) = (node.documents.shelf(), Digest::of(&text), (MEMBER, &secret("member")));
    let (member, now) = (Requester::parse(MEMBER).unwrap(), Duration::from_millis(node.view.now().as_ms()));
    let age = |age: Duration| assert!(shelf.renew(&digest, SystemTime::UNIX_EPOCH + now - age).unwrap());
    let is_renewed = || shelf.stored(&digest).unwrap().since == SystemTime::UNIX_EPOCH + now;
    assert_eq!(node.ask_as("PUT", &digest, who, &text).await.status, 201);

    age(limits::RENEWED_AFTER / 2);
    assert_eq!((node.ask_as("PUT", &digest, who, &text).await.status, is_renewed()), (200, false));
    age(limits::RENEWED_AFTER);
    assert_eq!((node.put(&digest, &text).await.status, is_renewed()), (401, false));
    assert_eq!((node.ask_as("PUT", &digest, who, &text).await.status, is_renewed()), (200, true));
    // Pages keep what is typed under the same allowance, of which two texts are used.
    let left = limits::UNNAMED_BYTES_MAX / 1_000_000 - 2;
    for time in 0..=left {
        age(limits::RENEWED_AFTER);
        assert_eq!((node.documents.keep_for(&member, &text).unwrap(), is_renewed()), (digest, time < left));
    }
}

#[tokio::test]
async fn a_member_pays_for_what_comes_in_alone() {
    let node = Node::open(Visibility::Public);
    let who = (MEMBER, &secret("member"));
    let told = limits::UNNAMED_BYTES_MAX.to_string();
    // Each claims the whole day's allowance and is too large for the node.
    for _ in 0..2 {
        let digest = Digest::of(b"a draft");
        let target = format!("/documents/{digest}?as={MEMBER}");
        let range = format!("bytes 0-{}/{told}", limits::UNNAMED_BYTES_MAX - 1);
        let text = node.ask("PUT", &target, &[], b"").await.body;
        let header = signed(&text, who.1);
        let body = Body::from_stream(futures_util::stream::iter([Ok::<_, std::io::Error>(b"a draft".to_vec())]));
        let request = Request::put(&target).header("host", "localhost:8645").header("authorization", header);
        let request = request.header("content-range", range).body(body).unwrap();
        assert_eq!(node.router.clone().oneshot(request).await.unwrap().status(), 413);
    }
    assert_eq!(node.ask_as("PUT", &Digest::of(b"a draft"), who, b"a draft").await.status, 201);
}

/// Who sends a document that is not there, and never ends, keeps out other strangers at most.
#[tokio::test]
async fn strangers_cannot_send_one_document_as_often_as_they_like() {
    let node = Node::open(Visibility::Public);
    let digest = node.name(b"missing", "circular.publish", ("secretariat", "tsb"));
    let mut sending = tokio::task::JoinSet::new();
    for _ in 0..limits::ARRIVALS_MAX {
        let (begun, is_begun) = tokio::sync::oneshot::channel();
        let endless = async move {
            begun.send(()).unwrap();
            std::future::pending::<std::io::Result<Vec<u8>>>().await
        };
        let body = Body::from_stream(futures_util::stream::once(endless));
        let request = Request::put(format!("/documents/{digest}")).header("host", "localhost").body(body).unwrap();
        sending.spawn(node.router.clone().oneshot(request));
        is_begun.await.unwrap();
    }
    let refused = node.put(&digest, b"missing").await;
    assert_eq!((refused.status, refused.reason().as_str()), (401, "not_signed"));
    assert_eq!(node.ask_as("PUT", &digest, (MEMBER, &secret("member")), b"missing").await.status, 201);
}

/// With `ssh-keygen` and the commands that the module shows.
#[tokio::test]
async fn openssh_signs_what_a_node_asks_for() {
    let node = Node::open(Visibility::Members);
    let digest = node.name(b"for members", "circular.publish", ("secretariat", "tsb"));
    node.put(&digest, b"for members").await;
    let folder = TempDir::new().unwrap();
    let path = |name: &str| folder.path().join(name).display().to_string();
    let made = std::process::Command::new("ssh-keygen")
        .args(["-q", "-t", "ed25519", "-N", "", "-C", "", "-f", &path("key")])
        .status()
        .unwrap();
    assert!(made.success());
    let public = std::fs::read_to_string(path("key.pub")).unwrap();
    node.view.enrol("fg-dlt/00000000000000000000000000000009", public.trim());
    let target = format!("/documents/{digest}?as=fg-dlt/00000000000000000000000000000009");
    std::fs::write(path("ask"), node.ask("GET", &target, &[], b"").await.body).unwrap();
    let script = "ssh-keygen -q -Y sign -n plenary-read -f key ask && cat ask ask.sig | base64 -w 0";
    let output = std::process::Command::new("sh").args(["-c", script]).current_dir(folder.path()).output().unwrap();
    let header = format!("Plenary-Read {}", String::from_utf8(output.stdout).unwrap());
    let got = node.ask("GET", &target, &[("authorization", &header)], b"").await;
    assert_eq!((got.status, got.body.as_slice()), (200, b"for members".as_slice()));
}
