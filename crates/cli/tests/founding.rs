//! Organisations found a ledger, and one joins it: by typing what `docs/operations.md` says, and nothing else.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::expect_used,
    clippy::panic,
    reason = "a failing test may panic"
)]

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
};

use plenary_node::config::setting::{Kind, SETTINGS};
use plenary_tests::{documents, ports};
use tempfile::TempDir;

mod typed;

use self::typed::Done;

const OPERATIONS: &str = include_str!("../../../docs/operations.md");

/// How often a node is asked for what must come; each time takes a process.
const PATIENCE: u32 = 2_000;

/// An organisation with a machine of its own: a folder, and the variables of its shell.
struct Organization {
    folder: PathBuf,
    variables: BTreeMap<String, String>,
    node: Option<Child>,
}

impl Drop for Organization {
    fn drop(&mut self) {
        self.stop();
    }
}

impl Organization {
    /// Its node can be reached on ports that are free.
    fn new(room: &Path, name: &str) -> Self {
        let folder = room.join(name);
        fs::create_dir(&folder).unwrap();
        let addresses = SETTINGS.iter().filter(|setting| setting.kind == Kind::Address);
        let free = addresses.map(|setting| (setting.variable(), ports::free().to_string()));
        let mut variables: BTreeMap<String, String> = free.collect();
        let more = [
            ("NAME", name.to_owned()),
            ("URL", format!("http://{}", variables["PLENARY_WEB__LISTEN"])),
            ("PLENARY_NODE", format!("http://{}", variables["PLENARY_WEB__LISTEN"])),
            ("ADDRESS", variables.remove("PLENARY_NET__LISTEN").unwrap()),
            ("PLENARY_DISK_RESERVE_MIB", "1".to_owned()),
        ];
        variables.extend(more.map(|(name, value)| (name.to_owned(), value)));
        Self { folder, variables, node: None }
    }

    fn set(&mut self, variable: &str, value: &str) {
        self.variables.insert(variable.to_owned(), value.to_owned());
    }

    fn shell(&self, line: &str) -> Command {
        let program = Path::new(env!("CARGO_BIN_EXE_plenary")).parent().unwrap();
        let path = format!("{}:{}", program.display(), std::env::var("PATH").unwrap());
        let mut command = Command::new("bash");
        // The shell gives way to the program, so that stopping it stops the node.
        let line = if line.starts_with("plenary start") { format!("exec {line}") } else { line.to_owned() };
        command.args(["-c", &line]).current_dir(&self.folder).env_clear().stdin(Stdio::null());
        command.env("PATH", path).env("HOME", &self.folder).envs(&self.variables);
        command
    }

    fn type_in(&self, line: &str) -> Done {
        Done::of(&mut self.shell(line))
    }

    /// Types a line that must be done; a node is started beside.
    fn must(&mut self, line: &str) -> String {
        if line.starts_with("plenary start") {
            let log = fs::File::create(self.folder.join("log")).unwrap();
            self.node = Some(self.shell(line).stdout(Stdio::null()).stderr(log).spawn().unwrap());
            return String::new();
        }
        let done = self.type_in(line);
        assert_eq!(done.code, Some(0), "{line}\n{}", done.said());
        done.data
    }

    fn stop(&mut self) {
        if let Some(mut node) = self.node.take() {
            node.kill().unwrap();
            node.wait().unwrap();
        }
    }

    /// Asks the node until its status begins so.
    fn until(&self, words: &str) {
        let mut said = String::new();
        for _ in 0..PATIENCE {
            let done = self.type_in("plenary status --home node");
            // NOT READY has the word in it as well.
            let is_ready = done.data.starts_with(words) || !words.starts_with("READY");
            if is_ready && done.data.contains(words) {
                return;
            }
            said = done.said();
        }
        // The cause is often with another organisation.
        let folders = fs::read_dir(self.folder.parent().unwrap()).unwrap().map(|entry| entry.unwrap().path());
        let logs: Vec<String> = folders.filter_map(|folder| fs::read_to_string(folder.join("log")).ok()).collect();
        panic!("{words:?} does not come: {said}\n{}", logs.join("\n"));
    }

    fn give(&self, file: &str, other: &Self, name: &str) {
        let to = other.folder.join(name);
        fs::create_dir_all(to.parent().unwrap()).unwrap();
        fs::copy(self.folder.join(file), to).unwrap();
    }
}

/// What a part of the page shows, with the folder `node` as the home.
fn typed(part: &str) -> Vec<String> {
    let lines = documents::lines(OPERATIONS, part);
    assert!(lines.iter().all(|line| line.code == 0), "{part}");
    lines.iter().map(|line| line.with_home("node")).collect()
}

/// A step of the edition's record, which goes from one operator to the next; the first takes those without a key.
fn activate(founders: &mut [Organization], command: &str) {
    let signs = |founder: &Organization| command.contains(&format!("--key {}", founder.variables["NAME"]));
    let at = founders.iter().position(signs).unwrap_or_default();
    if command.contains("network edition") {
        founders[at].until("edition: edition 1 of the rules is in force");
    }
    founders[at].must(command);
    let names = fs::read_dir(&founders[at].folder).unwrap().map(|entry| entry.unwrap().file_name());
    for name in names.map(|name| name.into_string().unwrap()).filter(|name| name.ends_with(".record")) {
        let record = fs::read(founders[at].folder.join(&name)).unwrap();
        for path in founders.iter().map(|founder| founder.folder.join(&name)) {
            if command.contains("record submit") { fs::remove_file(path) } else { fs::write(path, &record) }.unwrap();
        }
    }
}

/// A ledger that these organisations found.
fn found(room: &TempDir, names: &[&str]) -> (Vec<Organization>, Organization) {
    let mut founders: Vec<Organization> = names.iter().map(|name| Organization::new(room.path(), name)).collect();
    let mut secretariat = Organization::new(room.path(), "tsb-office");
    for name in ["tsag", "tsb"] {
        secretariat.must(&format!("plenary key new --file {name} --no-passphrase"));
    }
    for command in typed("## Founding a network") {
        if command.starts_with("plenary status") {
            let all = format!("{0} of {0} validators reachable", names.len());
            founders.iter().for_each(|founder| founder.until(&all));
        }
        let is_secretariat_s = ["founding.toml", "network register", "organization register"];
        if command.contains("organization register") {
            secretariat.set("URL", &founders[0].variables["URL"].clone());
            let done = secretariat.type_in(&command);
            assert!(
                done.code != Some(0) && done.said().contains("field category"),
                "empty forms are refused: {}",
                done.said()
            );
            founders[0].until("operators: urgent");
            let filled = "s/^title = \"\"/title = \"Example\"/; s/^country = \"\"/country = \"CH\"/; \
                          s/^category = \"\"/category = \"sector-member\"/";
            secretariat.must(&format!("sed -i '{filled}' founders/*.toml"));
        }
        if ["network edition", "edition.toml", "rules.activate"].iter().any(|own| command.contains(own)) {
            activate(&mut founders, &command);
        } else if !is_secretariat_s.iter().any(|own| command.contains(own)) {
            let command = command.replace("plenary key new", "plenary key new --no-passphrase");
            founders.iter_mut().for_each(|founder| drop(founder.must(&command)));
        } else {
            let data = secretariat.must(&command);
            if let Some(fingerprint) = data.lines().find_map(|line| line.strip_prefix("fingerprint  ")) {
                for founder in &mut founders {
                    founder.set("FINGERPRINT", fingerprint);
                    secretariat.give("fg-dlt.invitation", founder, "fg-dlt.invitation");
                }
                secretariat.set("FINGERPRINT", fingerprint);
            }
        }
        if command.starts_with("plenary key new") {
            for founder in &founders {
                for kind in ["toml", "pub"] {
                    let file = format!("{}.{kind}", founder.variables["NAME"]);
                    founder.give(&file, &secretariat, &format!("requests/{file}"));
                }
            }
        }
    }
    (founders, secretariat)
}

#[test]
fn four_organizations_found_a_ledger_and_a_fifth_joins() {
    let room = TempDir::new().unwrap();
    let (mut founders, mut secretariat) = found(&room, &["operator-a", "regulator-b", "secretariat", "university-c"]);
    let said = founders[0].must("plenary status --home node");
    assert!(!said.contains("operators: urgent") && said.contains("next-keys: "), "{said}");
    let checks = founders[0].must("plenary status --ready --home node");
    assert!(checks.contains("edition 2 of the rules begins at") && !said.contains("edition: "), "{checks}");
    let again = founders[0].type_in("plenary network edition --out again.toml").said();
    assert!(again.contains("already: this form moves its beginning"), "{again}");

    for part in ["## Settings", "## When something does not work"] {
        for command in typed(part) {
            founders[0].must(&command);
        }
    }

    // One may be away, and not two.
    founders.last_mut().unwrap().stop();
    founders[0].until("READY   operator-a");
    founders[0].until("missing: university-c");
    founders[1].stop();
    founders[0].until("NOT READY");
    founders[1].must("plenary start --home node");
    founders[0].until("READY   operator-a");

    let mut newcomer = Organization::new(room.path(), "newcomer-d");
    let url = founders[0].variables["URL"].clone();
    newcomer.set("FINGERPRINT", &secretariat.variables["FINGERPRINT"]);
    newcomer.set("SPONSOR", "operator-a");
    for person in [&mut newcomer, &mut secretariat] {
        person.set("URL", &url);
    }
    newcomer.must("plenary key new --file $NAME --no-passphrase");
    newcomer.give("newcomer-d.pub", &secretariat, "newcomer-d.pub");
    for command in typed("## Joining a network") {
        if command.contains("$NAME.toml") {
            secretariat.set("NAME", "newcomer-d");
            secretariat.must(&command);
        } else if command.starts_with("plenary network invite") {
            founders[0].must(&command);
            founders[0].give("late.invitation", &newcomer, "late.invitation");
        } else if command.starts_with("plenary record sign") || command.starts_with("plenary record submit") {
            founders[0].must(&command);
        } else {
            newcomer.must(&command);
            for entry in fs::read_dir(&newcomer.folder).unwrap().map(|entry| entry.unwrap().file_name()) {
                let name = entry.to_str().unwrap();
                if name.ends_with(".record") {
                    newcomer.give(name, &founders[0], name);
                }
            }
        }
    }
    newcomer.until("READY   newcomer-d (observer");

    for command in typed("## Attesting documents") {
        founders[0].must(&command);
    }
    let listed = founders[0].must("plenary records list --type key.entrust --node $URL");
    assert!(listed.contains("key.entrust"), "{listed}");
}

/// Goes on with a ledger as the page says; the first of these has the home that is continued.
fn go_on(people: &mut [Organization]) {
    let has = |person: &Organization, folder: &str| person.folder.join(folder).exists();
    for command in typed("## Continuing a ledger") {
        let done = people.iter_mut().enumerate().map(|(at, person)| {
            let is_concerned = match command.split_whitespace().next() {
                Some("mv") => has(person, "node"),
                Some("cp") => has(person, "node.before"),
                _ => at == 0 || !command.starts_with("plenary network continue"),
            };
            if command.starts_with("mv ") {
                // As removing the package does.
                person.stop();
            }
            if is_concerned { person.must(&command) } else { String::new() }
        });
        let said: String = done.collect();
        let (first, others) = people.split_first_mut().unwrap();
        if let Some(fingerprint) = said.lines().find_map(|line| line.strip_prefix("fingerprint  ")) {
            first.set("FINGERPRINT", fingerprint);
            for other in others {
                other.set("FINGERPRINT", fingerprint);
                for file in ["genesis", "invitation", "ledger"] {
                    first.give(&format!("continued/{file}"), other, &format!("continued/{file}"));
                }
            }
        } else if command.starts_with("cat node/request.toml") {
            let request = |person: &Organization| format!("{}.toml", person.variables["NAME"]);
            others.iter().for_each(|other| other.give(&request(other), first, &format!("requests/{}", request(other))));
            first.give(&request(first), first, &format!("requests/{}", request(first)));
        }
    }
    let all = format!("{0} of {0} validators reachable", people.len());
    people.iter().for_each(|person| person.until(&all));
}

/// Two of four lose all that they have, and later one of three does: each time those who are left go on.
#[test]
fn a_ledger_goes_on_after_more_are_lost_than_may_be_away() {
    let room = TempDir::new().unwrap();
    let (mut people, mut secretariat) = found(&room, &["operator-a", "regulator-b", "secretariat", "university-c"]);
    secretariat.set("URL", &people[0].variables["URL"]);
    let mut anchors = vec![secretariat.variables["FINGERPRINT"].clone()];
    let register = |secretariat: &mut Organization, id: &str| {
        secretariat.must(&format!("plenary organization register --example | sed 's/university-a/{id}/' > form.toml"));
        secretariat.must("plenary organization register form.toml --key tsb --node $URL");
    };
    let get = |secretariat: &mut Organization, entry: u32, folder: &str| {
        secretariat.must(&format!("plenary receipt get {entry} --out {folder} --node $URL"));
    };
    register(&mut secretariat, "org-a");
    get(&mut secretariat, 2, "first");

    // What is deleted here is gone for good.
    for lost in people.drain(2..) {
        let folder = lost.folder.clone();
        drop(lost);
        fs::remove_dir_all(folder).unwrap();
    }
    people[0].until("NOT READY");
    people.push(Organization::new(room.path(), "newcomer-d"));
    go_on(&mut people);
    anchors.push(people[0].variables["FINGERPRINT"].clone());
    register(&mut secretariat, "org-b");
    get(&mut secretariat, 2, "second");

    // A node whose copy is damaged afterwards gets the log as it did at first, and keeps its seat.
    people[1].stop();
    people[1].must("plenary node refetch --home node");
    let said = people[1].type_in("plenary start --home node").said();
    assert!(said.contains("plenary network join FOLDER"), "{said}");
    people[1].must("plenary network join continued --home node");
    people[1].must("plenary start --home node");
    people[1].until("READY   regulator-b (validator");

    drop(people.pop());
    for person in &people {
        for (from, to) in [("node.before", "node.first"), ("continued", "continued.first"), ("requests", "old")] {
            drop(fs::rename(person.folder.join(from), person.folder.join(to)));
        }
    }
    people[0].until("NOT READY");
    go_on(&mut people);
    anchors.push(people[0].variables["FINGERPRINT"].clone());
    register(&mut secretariat, "org-c");
    get(&mut secretariat, 2, "third");

    for (folder, anchor) in ["first", "second", "third"].iter().zip(&anchors) {
        let said = secretariat.must(&format!("plenary verify receipt {folder} --anchor {anchor}"));
        assert!(said.starts_with("VERIFIED") && said.contains("organization.register"), "{said}");
        assert_eq!(said.contains("; continues sha256:"), *folder != "first", "{said}");
    }
    let done = secretariat.type_in(&format!("plenary verify receipt third --anchor {}", anchors[0]));
    assert_eq!(done.code, Some(15), "{}", done.said());
    let said = secretariat.must(&format!("plenary verify ledger --anchor {} --node $URL", anchors[2]));
    assert!(said.starts_with("VERIFIED"), "{said}");
    let listed = secretariat.must("plenary records list --type organization.register --node $URL");
    // The four founders, and one more before and after each break.
    assert_eq!(listed.matches("organization.register").count(), 7, "{listed}");
}

#[test]
fn three_organizations_need_each_other() {
    let room = TempDir::new().unwrap();
    let (mut founders, secretariat) = found(&room, &["operator-a", "regulator-b", "university-c"]);
    let shown = secretariat.type_in("plenary network genesis show fg-dlt.invitation").data;
    assert!(shown.contains("all 3 validators must run"), "{shown}");
    founders[2].stop();
    founders[0].until("NOT READY");
    founders[2].must("plenary start --home node");
    founders[0].until("READY   operator-a");
}

#[test]
fn an_invitation_is_compared_and_taken_up_once() {
    let room = TempDir::new().unwrap();
    let mut alone = Organization::new(room.path(), "operator-a");
    for name in ["tsag", "tsb"] {
        alone.must(&format!("plenary key new --file {name} --no-passphrase"));
    }
    alone.must("plenary network create --example > founding.toml");
    alone.must("plenary init --home node --name $NAME --org $NAME --address $ADDRESS");
    let create = "plenary network create founding.toml node/request.toml --out invitation";
    for (line, edit) in [
        ("founding.toml, line 2: origin is still that of the example", "s/ledger.example.org/ledger.fg-dlt.example/"),
        ("founding.toml, line 3: notice is still that of the example", "/^notice/d"),
    ] {
        let done = alone.type_in(create);
        assert!(done.code == Some(2) && done.said().contains(line), "{}", done.said());
        alone.must(&format!("sed -i '{edit}' founding.toml"));
    }
    alone.must(create);

    //    line, exit code, what is said
    let fails = |line: &str, code: i32, words: &str| {
        let done = alone.type_in(line);
        let said = done.said();
        assert!(done.code == Some(code) && said.contains(words), "{line}: {:?} {said}", done.code);
    };
    let other = format!("sha256:{}", "0".repeat(64));
    fails(&format!("plenary network join invitation --home node --anchor {other}"), 10, "NOT VERIFIED");
    fails("plenary network join invitation --home node", 2, "nobody can be asked");
    fails("plenary network join founding.toml --home node", 2, "founding.toml is no invitation");
    fails("plenary init --home other --name $NAME --org $NAME", 0, "listen for other nodes on 127.0.0.1:26701");
    fails("plenary network join invitation --home other", 2, "has other keys than other");
    fails("sed -i s/operator-a/operator-b/ other/request.toml", 0, "");
    fails("plenary network create founding.toml other/request.toml --out x", 2, "nobody proves to hold its key");
    fails(
        "cp node/request.toml r; sed -i /address/d r; plenary network create founding.toml r --out x",
        2,
        "no address",
    );
    let with_other = "plenary network create founding.toml node/request.toml twin/request.toml --out x";
    fails("plenary init --home twin --name twin --org twin --address $ADDRESS", 0, "");
    fails(with_other, 0, "operator-a and twin are both at");
    fails(&format!("sed -i \"s/$ADDRESS/0.0.0.0:26701/\" twin/request.toml; {with_other}"), 0, "nobody can call twin");
    fails("plenary network create founding.toml node/request.toml --out tsb", 7, "tsb is a private key");
    let init = "plenary init --home twin --name twin --org twin";
    fails(init, 7, "twin/node.toml is there already: this is a node's home");
    fails(&format!("rm twin/node.toml; {init}"), 7, "twin/keys/validator is there already");

    let fingerprint = "$(plenary network genesis show invitation | sed -n 's/^fingerprint  //p')";
    let join = format!("plenary network join invitation --home node --anchor {fingerprint}");
    // An address that was written into the request by hand is listened on as well.
    fails("sed -i \"s/$ADDRESS/127.0.0.1:26701/\" node/node.toml; grep -c 26701 node/node.toml", 0, "1");
    fails(&join, 0, "next: plenary start --home node");
    fails("grep \"listen = .$ADDRESS\" node/node.toml", 0, "listen");
    fails(&join, 7, "has joined this ledger already, as node/genesis says");
    let another = "sed s/fg-dlt.example/fg-x.example/ founding.toml > x.toml; \
                   plenary network create x.toml node/request.toml --out x; plenary network join x --home node";
    fails(another, 7, "has joined another ledger already");
    // Whoever has lost the journal does not get a new one for the old key.
    fails(&format!("rm node/genesis node/journal; {join}"), 4, "it is missing");
}
