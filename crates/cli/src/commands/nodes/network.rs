//! `plenary network`: several organisations found a ledger together, and others join it.
//!
//! No private key leaves a home. Each founder's `plenary init` writes a request
//! with public keys; the secretariat makes the genesis line out of them and of
//! the founding form, and sends everybody the same invitation:
//!
//! ```text
//! {"authorities":[…                               the genesis line
//! operator-a 12D3KooW… 192.0.2.1:26701            a node: its name, who it is on the network, and where
//! ```
//!
//! The invitation is not signed. A node that takes it up compares the ledger's
//! fingerprint with the one that was published, and the nodes prove their names to each other.

mod continuation;
mod edition;

use std::{
    collections::BTreeMap,
    net::SocketAddr,
    path::{Path, PathBuf},
};

use plenary_core::{Authority, Clock, Continuation, Demand, Digest, Genesis, ValidatorKey, policy::quorum_of};
use plenary_node::{
    config::{self, Config, FILE_NAME},
    home::{Home, journal::JournalFile},
    operations::backup::Backup,
    peer_name,
};
use plenary_procedure::execute::Ledger;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{
    args::{GenesisVerb, NetworkVerb, Options, values::parse},
    client::{
        anchors, keyfile,
        machine::Machine,
        session::Session,
        settings::{self, Settings},
    },
    commands::nodes::{
        backup, founders,
        founding::{self, Foundation, Request},
        listening::{ALONE, listening},
        rebuild, start,
        validators::{Register, bears},
    },
    exit::Exit,
    files::{named, read_file, read_text, replace},
    problem::Problem,
    screen::Screen,
    text::{plain, quoted, table},
};

/// The largest invitation or genesis file, in bytes.
const BYTES_MAX: usize = 131_072;

/// The largest request or founding form, in bytes.
const TOML_BYTES_MAX: usize = 16_384;

/// The invitation's name in a folder that also holds the log of a ledger which continues another.
const IN_FOLDER: &str = "invitation";

/// An example of the founding form.
const EXAMPLE: &str = r#"# What a new network is founded on. It becomes the ledger's first line, which everybody can read.
origin = "ledger.example.org/fg-dlt"    # the log's name: a host of the group's, and a path
notice = "An example, and no ledger."   # what everybody who looks at it is told; may be left out

# Who may sign before anything is recorded, with their public keys as files beside this one.
[parent]
who = "tsag"
key_of = "tsag.pub"

[secretariat]
who = "tsb"
key_of = "tsb.pub"
"#;

/// What of the example nobody may found a network with: it is a setting's name, its example, and what belongs there.
const PLACEHOLDERS: [(&str, &str, &str); 2] = [
    (
        "origin",
        "ledger.example.org/fg-dlt",
        "write the name that checkpoints carry for ever: a host of the group's and a path, such as ledger.HOST/GROUP",
    ),
    (
        "notice",
        "An example, and no ledger.",
        "write what everybody shall be told who looks at the ledger, or leave the line out",
    ),
];

/// The founding form.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FoundingForm {
    origin: String,
    notice: Option<String>,
    parent: Holder,
    secretariat: Holder,
}

/// The holder of a role, and their key.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Holder {
    who: String,
    key_of: String,
}

/// A node of a network.
#[derive(Clone, Debug, Eq, PartialEq)]
struct Node {
    name: String,
    /// Its name on the network, which follows from its key.
    peer: String,
    address: SocketAddr,
}

/// A genesis line, and where nodes are.
#[derive(Debug)]
struct Invitation {
    line: Vec<u8>,
    genesis: Genesis,
    /// What the ledger continues, if it is such a one.
    continues: Option<Continuation>,
    nodes: Vec<Node>,
}

/// Carries out a verb.
pub fn run(verb: &NetworkVerb, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let home = || settings::home(options.home.as_deref(), machine).map(Home::new);
    match verb {
        NetworkVerb::Create { form: Some(form), requests, out: Some(out), example: false } => {
            create(form, requests, out, (machine, screen))
        }
        NetworkVerb::Create { .. } => screen.file("terms", EXAMPLE).map(|()| Exit::Done),
        NetworkVerb::Continue { from, requests, origin, notice, out } => {
            let wishes = (origin.as_deref(), notice.as_deref());
            continuation::run((&Home::new(from), requests), wishes, out, (machine, screen))
        }
        NetworkVerb::Register { invitation, keys, out } => {
            founders::write(&read(invitation)?.genesis, keys, out, screen)
        }
        NetworkVerb::Edition { within, out } => {
            edition::write(*within, out, &Session::open(Settings::gather(options, machine)?, machine)?, screen)
        }
        NetworkVerb::Invite { address, out } => {
            let session = Session::open(Settings::gather(options, machine)?, machine)?;
            invite(&home()?, *address, out, (&session, screen))
        }
        NetworkVerb::Join { invitation, anchor } => join(&home()?, invitation, anchor.as_deref(), (options, screen)),
        NetworkVerb::Genesis(GenesisVerb::Show { file }) => {
            let invitation = read(&of_home(file.as_deref(), &home()?))?;
            show(&invitation, screen)?;
            screen.done(&format!("plenary network genesis verify {}", invitation.ledger()))
        }
        NetworkVerb::Genesis(GenesisVerb::Verify { anchor, file }) => {
            let home = home()?;
            let invitation = read(&of_home(file.as_deref(), &home))?;
            if !is_published(&invitation, anchor, screen)? {
                return Ok(Exit::ContentDiffers);
            }
            if home.path().join(FILE_NAME).exists() {
                screen.show(seat_words(is_seated(&home, &invitation.genesis)?))?;
            }
            Ok(Exit::Done)
        }
    }
}

fn of_home(file: Option<&Path>, home: &Home) -> PathBuf {
    file.map_or_else(|| home.genesis(), Path::to_path_buf)
}

impl Invitation {
    fn ledger(&self) -> Digest {
        Genesis::ledger(&self.line)
    }

    /// An invitation to the ledger of this line.
    fn of(line: Vec<u8>, nodes: Vec<Node>) -> Result<Self, Problem> {
        let unread = |_| Problem::Defect("the genesis line cannot be read");
        let (genesis, continues) = (Genesis::from_line(&line), Continuation::of_line(&line));
        Ok(Self { genesis: genesis.map_err(unread)?, continues: continues.map_err(unread)?, line, nodes })
    }

    /// Writes it, or puts it into a folder with the ledger's log.
    fn write(&self, path: &Path) -> Result<(), Problem> {
        if path.is_dir() { replace(&path.join(IN_FOLDER), &self.to_bytes()) } else { replace(path, &self.to_bytes()) }
    }

    /// The addresses at which the nodes will not be found.
    fn doubts(&self) -> Vec<String> {
        let (mut doubts, mut first) = (Vec::new(), BTreeMap::new());
        for Node { name, address, .. } in &self.nodes {
            if address.ip().is_unspecified() || address.port() == 0 {
                doubts.push(format!("nobody can call {name} at {address}: give the address at which others reach it"));
            } else if let Some(other) = first.insert(address, name) {
                doubts.push(format!("{other} and {name} are both at {address}: correct the address of one"));
            }
        }
        doubts
    }

    fn to_bytes(&self) -> Vec<u8> {
        let nodes = self.nodes.iter().map(|node| format!("{} {} {}\n", node.name, node.peer, node.address));
        [self.line.clone(), nodes.collect::<String>().into_bytes()].concat()
    }
}

/// Reads an invitation; a genesis file is one that names no nodes.
fn read(path: &Path) -> Result<Invitation, Problem> {
    let wrong = |what: &str| {
        Problem::usage(
            format!("{} is no invitation to a network: {what}", path.display()),
            "ask whoever sent it for another copy",
        )
    };
    let file = if path.is_dir() { path.join(IN_FOLDER) } else { path.to_path_buf() };
    let bytes = read_text(&file, BYTES_MAX)?.into_bytes();
    let end = bytes.iter().position(|byte| *byte == b'\n').ok_or_else(|| wrong("it has no whole line"))?;
    let (line, rest) = bytes.split_at_checked(end.saturating_add(1)).unwrap_or((&bytes, &[]));
    let ledger = Ledger::found(line).map_err(|error| wrong(&format!("its genesis line is malformed ({error})")))?;
    let node = |text: &str| {
        let mut words = text.split(' ');
        let (name, peer, address) = (words.next()?, words.next()?, words.next()?.parse().ok()?);
        words.next().is_none().then(|| Node { name: name.to_owned(), peer: peer.to_owned(), address })
    };
    let rest = str::from_utf8(rest).map_err(|_| wrong("it is not UTF-8 text"))?;
    let nodes = rest
        .lines()
        .filter(|text| !text.is_empty())
        .map(|text| node(text).ok_or_else(|| wrong("a node's line is malformed")));
    Invitation::of(ledger.line().to_vec(), nodes.collect::<Result<_, _>>()?)
}

fn from_toml<T: for<'de> Deserialize<'de>>(path: &Path, remedy: &str) -> Result<T, Problem> {
    let text = read_text(path, TOML_BYTES_MAX)?;
    toml::from_str(&text)
        .map_err(|error| Problem::usage(format!("{}: {}", path.display(), error.to_string().trim_end()), remedy))
}

fn create(
    form: &Path,
    requests: &[PathBuf],
    out: &Path,
    (machine, screen): (&Machine, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let file: FoundingForm = from_toml(form, "plenary network create --example prints such a file")?;
    check_edited(form, &file)?;
    let holder = |holder: Holder, role: &str| {
        Ok::<Authority, Problem>(Authority {
            who: parse(&format!("who of {role}"), &holder.who)?,
            role: parse("a role", role)?,
            key: keyfile::read_public(&named(&form.with_file_name(""), &holder.key_of))?,
        })
    };
    let authorities = vec![holder(file.parent, "parent")?, holder(file.secretariat, "secretariat")?];
    let (founders, nodes) = read_requests(requests)?;
    let time = machine.now();
    let foundation = Foundation {
        origin: file.origin,
        notice: file.notice,
        clock: Clock::Wall,
        continues: None,
        time,
        authorities,
        demand: Demand::default(),
    };
    let invitation = Invitation::of(founding::found(foundation, &founders)?, nodes)?;
    invitation.write(out)?;
    show(&invitation, screen)?;
    screen
        .say(&format!("wrote {}: send it to all founders, and publish the fingerprint by another way", out.display()));
    screen
        .say("once the ledger runs, register the founders with their keys: plenary network register writes the forms");
    screen.say("then they put the newest rules in force, for passkeys and invitations: plenary network edition");
    screen.done(&format!("plenary network join {} --anchor {}    (each founder)", quoted(out), invitation.ledger()))
}

/// Reads the requests of those who begin a ledger, and where their nodes are.
fn read_requests(requests: &[PathBuf]) -> Result<(Vec<Request>, Vec<Node>), Problem> {
    let (mut founders, mut nodes) = (Vec::new(), Vec::new());
    for path in requests {
        let request: Request = from_toml(path, "plenary init writes a node's request")?;
        if let Some(key) = request.unproven() {
            let what = format!("{}: nobody proves to hold its {key}", path.display());
            return Err(Problem::usage(what, "ask for the file anew: a part of it was changed"));
        }
        let address = request.address.ok_or_else(|| {
            let remedy = "write address = \"IP:PORT\" above its first line, where the others reach the node";
            Problem::usage(format!("{} has no address", path.display()), remedy)
        })?;
        let peer = peer_name(request.peer.0.as_bytes()).ok_or(Problem::Defect("a proven key is none"))?;
        nodes.push(Node { name: request.name.to_string(), peer, address });
        founders.push(request);
    }
    Ok((founders, nodes))
}

/// Refuses what still stands as in the example: it would stay in the ledger for ever.
fn check_edited(path: &Path, file: &FoundingForm) -> Result<(), Problem> {
    for (name, example, remedy) in PLACEHOLDERS {
        let found = if name == "origin" { Some(&file.origin) } else { file.notice.as_ref() };
        if found.is_some_and(|found| found == example) {
            let text = read_text(path, TOML_BYTES_MAX)?;
            let line = text.lines().position(|line| line.trim_start().starts_with(name)).unwrap_or_default();
            let place = format!("{}, line {}", path.display(), line.saturating_add(1));
            return Err(Problem::usage(format!("{place}: {name} is still that of the example"), remedy));
        }
    }
    Ok(())
}

/// Shows what a network is founded on.
fn show(invitation: &Invitation, screen: &mut Screen<'_>) -> Result<(), Problem> {
    show_terms(invitation, screen)?;
    screen.json(&terms_as_json(invitation))
}

/// Shows it to people alone.
fn show_terms(invitation: &Invitation, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let genesis = &invitation.genesis;
    screen.show(&format!("fingerprint  {}\norigin       {}", invitation.ledger(), plain(&genesis.origin)))?;
    if let Some(notice) = &genesis.notice {
        screen.show(&format!("notice       {}", plain(notice)))?;
    }
    screen.show(&format!("begins       {}", genesis.time))?;
    if let Some(before) = invitation.continues.as_ref().and_then(|continuation| continuation.ledgers.last()) {
        screen.show(&format!("continues    {} after block {}", before.ledger, before.height))?;
    }
    for authority in &genesis.authorities {
        screen.show(&format!("{:<12} {} {}", authority.role.to_string(), authority.who, authority.key))?;
    }
    let mut rows = Vec::new();
    for validator in &genesis.validators {
        rows.push(vec![validator.name.to_string(), validator.organization.to_string(), validator.key.to_hex()]);
    }
    screen.show(&table(&["validator", "organisation", "key"], rows))?;
    screen.warn(&invitation.doubts());
    screen.show(&bears(genesis.validators.len()))
}

/// The same as JSON.
fn terms_as_json(invitation: &Invitation) -> Value {
    let genesis = &invitation.genesis;
    json!({
        "fingerprint": invitation.ledger().to_string(),
        "origin": genesis.origin,
        "validators": genesis.validators.iter().map(|it| it.name.to_string()).collect::<Vec<_>>(),
        "quorum": quorum_of(genesis.validators.len()),
    })
}

/// Checks that a ledger has the published fingerprint, and shows the result.
fn is_published(invitation: &Invitation, anchor: &str, screen: &mut Screen<'_>) -> Result<bool, Problem> {
    let (found, anchor): (Digest, Digest) =
        (invitation.ledger(), anchors::spelled(anchor)?.map_or_else(|| parse("the fingerprint", anchor), Ok)?);
    let verdict = if found == anchor {
        "VERIFIED   this is the ledger that was published"
    } else {
        "NOT VERIFIED   this is another ledger"
    };
    screen.show(&format!("{verdict}\n  found      {found}\n  published  {anchor}"))?;
    screen
        .json(&json!({ "verified": found == anchor, "found": found.to_string(), "published": anchor.to_string() }))?;
    if found != anchor {
        screen.next("ask the secretariat for the invitation and the fingerprint once more");
    }
    Ok(found == anchor)
}

/// Whether the genesis line has a seat for the node in `home`; an error if that seat has other keys.
fn is_seated(home: &Home, genesis: &Genesis) -> Result<bool, Problem> {
    let config = Config::read(home.path())?;
    let keys = home.keys()?;
    let Some(seat) = genesis.validators.iter().find(|seat| seat.name.as_str() == config.name) else {
        return Ok(false);
    };
    let own = (ValidatorKey::of(&keys.validator), keys.peer.verifying_key().to_bytes());
    if (seat.key, seat.peer) == own {
        return Ok(true);
    }
    Err(Problem::usage(
        format!("the seat {} has other keys than {}", config.name, home.path().display()),
        "send the secretariat the request.toml of this home, or give the home whose request was used",
    ))
}

const fn seat_words(is_seated: bool) -> &'static str {
    if is_seated {
        "seat       this node is a founder, and its keys are those of its seat"
    } else {
        "seat       none: this node follows until the validators are changed"
    }
}

fn join(
    home: &Home,
    path: &Path,
    anchor: Option<&str>,
    (options, screen): (&Options, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let invitation = &read(path)?;
    if home.genesis().exists() {
        // A node that has lost a continued ledger gets it back so: no other node can send the block of the break.
        let is_same = read_file(&home.genesis(), BYTES_MAX)? == invitation.line;
        if is_same && invitation.continues.is_some() && !home.holds_ledger()? {
            bring_log(path, home, &invitation.ledger(), screen)?;
            return screen.done(&start::command(home));
        }
        let (which, remedy) = match is_same {
            true => ("this", start::command(home)),
            false => ("another", "a home is for one ledger: plenary init --home FOLDER makes one for this".to_owned()),
        };
        let what = format!("the node has joined {which} ledger already, as {} says", home.genesis().display());
        return Err(Problem::taken(what, remedy));
    }
    let is_founder = is_seated(home, &invitation.genesis)?;
    match anchor {
        Some(anchor) if is_published(invitation, anchor, screen)? => {}
        Some(_) => return Ok(Exit::ContentDiffers),
        None => {
            show(invitation, screen)?;
            let question = "is this the fingerprint that the secretariat has published?";
            screen.confirm(question, !options.no_input, "nothing was joined")?;
        }
    }
    screen.show(seat_words(is_founder))?;
    if invitation.continues.is_some() {
        bring_log(path, home, &invitation.ledger(), screen)?;
    }
    let keys = home.keys()?;
    let validator = ValidatorKey::of(&keys.validator);
    JournalFile::assign(&home.journal(), invitation.ledger(), validator)?;
    listen_for(home, invitation, screen)?;
    add_nodes(home, invitation, screen)?;
    // Written last: without it a node does not start.
    home.write(&home.genesis(), &invitation.line)?;
    screen.done(&start::first_command(home))
}

/// Has a node that listens for its own machine alone listen where the invitation says that others call it.
fn listen_for(home: &Home, invitation: &Invitation, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let own = peer_name(&home.keys()?.peer.verifying_key().to_bytes());
    let called = invitation.nodes.iter().find(|node| own.as_ref() == Some(&node.peer)).map(|node| node.address);
    let Some(called) = called.filter(|called| *called != ALONE) else { return Ok(()) };
    if Config::read(home.path())?.net.listen != ALONE {
        return Ok(());
    }
    let path = home.path().join(FILE_NAME);
    let text = config::read_text(&path).map_err(|error| Problem::file(&path, error))?;
    let listens = listening(called);
    screen.say(&format!("others call this node at {called}: it will listen on {listens}"));
    Ok(home.write(&path, text.replace(&ALONE.to_string(), &listens.to_string()).as_bytes())?)
}

/// Gives the home the log that a ledger goes on with which continues another.
fn bring_log(folder: &Path, home: &Home, ledger: &Digest, screen: &mut Screen<'_>) -> Result<(), Problem> {
    if !folder.is_dir() {
        return Err(Problem::usage(
            "this ledger continues another one, whose log must come with the invitation",
            "give the folder that holds both, which plenary network continue and plenary network invite write",
        ));
    }
    let contents = Backup::at(folder).bring(home, ledger, &mut |height| backup::tell(height, screen))?;
    screen.show(&format!("log        {} entries up to block {}, all verified", contents.log.size, contents.height))
}

/// Writes the addresses of the other nodes into `node.toml`, unless it has some already.
fn add_nodes(home: &Home, invitation: &Invitation, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let path = home.path().join(FILE_NAME);
    let known = Config::read(home.path())?;
    if !known.net.peers.is_empty() || !known.net.entries.is_empty() {
        screen.say(&format!("{} names other nodes already, and stays as it is", path.display()));
        return Ok(());
    }
    let own = home.keys()?.peer.verifying_key().to_bytes();
    let others = invitation.nodes.iter().filter(|node| peer_name(&own).as_ref() != Some(&node.peer));
    let founds = |node: &&Node| {
        let seats = &invitation.genesis.validators;
        seats.iter().any(|seat| seat.name.as_str() == node.name && peer_name(&seat.peer).as_ref() == Some(&node.peer))
    };
    let (founders, later): (Vec<&Node>, Vec<&Node>) = others.partition(founds);
    let mut text = config::read_text(&path).map_err(|error| Problem::file(&path, error))?;
    let by = |nodes: Vec<&Node>, name: fn(&Node) -> &String| -> BTreeMap<String, SocketAddr> {
        nodes.into_iter().map(|node| (name(node).clone(), node.address)).collect()
    };
    for (setting, nodes) in
        [("net.peers", by(founders, |node| &node.name)), ("net.entries", by(later, |node| &node.peer))]
    {
        if !nodes.is_empty() {
            text.push_str(&config::addresses(setting, &nodes));
        }
    }
    Ok(home.write(&path, text.as_bytes())?)
}

fn invite(
    home: &Home,
    address: Option<SocketAddr>,
    out: &Path,
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let config = Config::read(home.path())?;
    let is_called = |listen: &SocketAddr| !listen.ip().is_unspecified() && *listen != ALONE;
    let own = address.or_else(|| Some(config.net.listen).filter(is_called)).ok_or_else(|| {
        Problem::usage("this node's address is not known", "give it with --address, as other nodes reach it")
    })?;
    let register = Register::read(session)?;
    let line = session.genesis()?.line.clone().into_bytes();
    let mut nodes = Vec::new();
    for (name, peer) in register.peers() {
        let known = config.net.peers.get(name.as_str()).or_else(|| config.net.entries.get(&peer)).copied();
        let address = if name.as_str() == config.name { Some(own) } else { known };
        nodes.extend(address.map(|address| Node { name: name.to_string(), peer, address }));
    }
    let invitation = Invitation::of(line, nodes)?;
    if invitation.continues.is_some() {
        Backup::at(out).create(home, &mut |now| rebuild::tell(now, screen))?;
    }
    invitation.write(out)?;
    screen.warn(&invitation.doubts());
    screen.show(&format!("{}\nfingerprint  {}", out.display(), invitation.ledger()))?;
    screen.json(&json!({ "file": out.display().to_string(), "fingerprint": invitation.ledger().to_string() }))?;
    screen.next(&format!("plenary network join {}    (at the newcomer, who is then let in by a record)", quoted(out)));
    Ok(Exit::Done)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_is_a_founding_form() {
        let form: FoundingForm = toml::from_str(EXAMPLE).unwrap();
        assert_eq!((form.parent.who.as_str(), form.secretariat.who.as_str()), ("tsag", "tsb"));
        assert!(PLACEHOLDERS.iter().all(|(name, example, _)| EXAMPLE.contains(&format!("\n{name} = \"{example}\""))));
    }
}
