//! A node that members alone read, behind a proxy, set up as `docs/operations.md` says.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Child, Command, Output, Stdio},
};

use plenary_cli::commands::testnet::{demo::history, network::Testnet};
use plenary_core::{hash::Digest, signature::MemberKey};
use plenary_tests::{documents, ports, skip::skip};

use crate::{Demo, plenary, signal, state, text};

const OPERATIONS: &str = include_str!("../../../../docs/operations.md");
const PART: &str = "## Letting members in";

/// The node that is set up anew.
const NODE: &str = "university-c";

/// How often it is asked until it answers; each time takes a process.
const PATIENCE: u32 = 1_000;

/// A process that ends with the test.
struct Process(Child);

impl Drop for Process {
    fn drop(&mut self) {
        signal(&self.0, "-TERM");
        self.0.wait().unwrap();
    }
}

/// What the part shows in this language, the `place`-th time.
fn block(language: &str, place: usize) -> &'static str {
    let (_, part) = OPERATIONS.split_once(PART).unwrap();
    let rest = part.split(&format!("```{language}\n")).nth(place).unwrap();
    rest.split_once("```").unwrap().0
}

pub(crate) fn check(demo: &Demo, home: &Path) {
    let url = demo.node(home, NODE);
    let network = Testnet::open(&state(home)).unwrap();
    let key = MemberKey::of(&network.person("delegate-a").unwrap());
    let (pid, file) = (history::who("delegate-a", &key).unwrap(), state(home).join("people/delegate-a"));
    let settings = |url: &str| {
        let text = block("toml", 2).replace("https://ledger.example.org", url).replace("PID", pid.as_str());
        let folder = home.join(".config/plenary");
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("config.toml"), text.replace("~/.ssh/plenary_ed25519", file.to_str().unwrap())).unwrap();
    };
    let ask = |line: &str| plenary(home).args(line.split(' ')).current_dir(home).output().unwrap();
    let must = |output: Output| {
        assert!(output.status.success(), "{}", text(&output));
        text(&output)
    };
    let restart = |settings: &str| {
        must(ask(&format!("testnet stop {NODE}")));
        fs::write(state(home).join("nodes").join(NODE).join("node.toml"), settings).unwrap();
        must(ask(&format!("testnet start {NODE}")));
    };
    let usual = fs::read_to_string(state(home).join("nodes").join(NODE).join("node.toml")).unwrap();
    let (mut closed, shown): (toml::Table, toml::Table) =
        (usual.parse().unwrap(), block("toml", 1).replace("ledger.example.org", "localhost").parse().unwrap());
    closed["web"].as_table_mut().unwrap().extend(shown["web"].as_table().unwrap().clone());
    restart(&closed.to_string());

    settings(&url);
    must(ask("status"));
    assert!(must(ask("contribution show DLT-I-035")).contains("met     R51"));
    must(ask("contribution get DLT-I-035 --out texts"));
    let paper = fs::read(state(home).join("documents/contribution-35.txt")).unwrap();
    must(ask(&format!("document get {} --out paper", Digest::of(&paper))));
    for copy in ["texts/DLT-I-035.txt", "paper"] {
        assert_eq!(fs::read(home.join(copy)).unwrap(), paper);
    }
    if let Some((proxy, url, certificate)) = stand_before(&url, home) {
        settings(&url);
        for documents::Line { command, code } in documents::lines(OPERATIONS, PART) {
            let typed = command.strip_prefix("plenary ").unwrap();
            let mut line = plenary(home);
            line.args(typed.split(' ')).env("SSL_CERT_FILE", &certificate);
            // The proxy has begun to listen when it answers for the first time.
            let is_done = (0..PATIENCE).any(|_| line.output().unwrap().status.code() == Some(code));
            assert!(is_done, "{command}: {}", text(&line.output().unwrap()));
        }
        let told = text(&ask("status"));
        assert!(told.contains("shows no certificate that this machine trusts"), "{told}");
        drop(proxy);
    }
    fs::remove_file(home.join(".config/plenary/config.toml")).unwrap();
    let stranger = ask(&format!("status --node {url}"));
    assert_eq!(stranger.status.code(), Some(4), "{}", text(&stranger));
    assert!(text(&stranger).contains("say who you are with --who"), "{}", text(&stranger));
    restart(&usual);
}

/// Starts nginx as the part shows it; its address and certificate, or none where there is no nginx.
fn stand_before(node: &str, home: &Path) -> Option<(Process, String, PathBuf)> {
    if let Err(error) = Command::new("nginx").arg("-v").stderr(Stdio::null()).status() {
        skip(&format!("there is no nginx to reach a node through: {error}"));
        return None;
    }
    let folder = home.join("nginx");
    fs::create_dir(&folder).unwrap();
    let path = |name: &str| folder.join(name).display().to_string();
    let (certificate, key) = (path("certificate"), path("key"));
    let names = ["-addext", "subjectAltName=DNS:localhost", "-addext", "basicConstraints=CA:FALSE"];
    let mut openssl = Command::new("openssl");
    openssl.args(["req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=localhost"]).args(names);
    let made = openssl.args(["-keyout", &key, "-out", &certificate]).output().unwrap();
    assert!(made.status.success(), "{}", text(&made));
    let port = ports::free().port();
    let site = block("nginx", 1)
        .replace("/etc/letsencrypt/live/ledger.example.org/fullchain.pem", &certificate)
        .replace("/etc/letsencrypt/live/ledger.example.org/privkey.pem", &key)
        .replace("ledger.example.org", "localhost")
        .replace("listen 443", &format!("listen 127.0.0.1:{port}"))
        .replace("http://127.0.0.1:8645", node);
    fs::write(path("site"), site).unwrap();
    let rooms = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let rooms: String = rooms.iter().map(|room| format!("{room}_temp_path {}; ", path(room))).collect();
    let main = format!(
        "daemon off; pid {}; error_log stderr; events {{}} http {{ access_log off; {rooms} include {}; }}",
        path("pid"),
        path("site")
    );
    fs::write(path("main"), main).unwrap();
    let log = fs::File::create(path("log")).unwrap();
    let nginx = Command::new("nginx").args(["-p", &path(""), "-c", &path("main")]).stderr(log).spawn().unwrap();
    Some((Process(nginx), format!("https://localhost:{port}"), certificate.into()))
}
