//! `plenary validators`: publishes a validator's keys, and writes the record that changes the validators.
//!
//! What is to be signed is written as a form, so that it can be read before
//! anybody signs: `plenary record make` signs it, and `record sign` passes it on.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

use plenary_core::{
    Continuation, Cosignature, Demand, Genesis, Name, Policy, Receipt, Seat as PolicySeat, Subject, ValidatorKey,
    Witness, policy::quorum_of,
};
use plenary_node::{
    home::{Home, journal::JournalFile},
    peer_name,
};
use plenary_procedure::{
    record::RecordType,
    state::{Seat, Validators},
    validators::{
        continuation::LedgerContinue,
        preparation::ValidatorsPrepare,
        succession::{Presence, ValidatorsChange},
    },
    values::{PublicKey, Text, body},
};
use plenary_rpc::{
    answer::RecordLine,
    json::{Hash, Number, Time},
};
use serde::Serialize;
use serde_json::json;

use crate::{
    args::{ValidatorsVerb, values::parse},
    client::{lookup, session::Session},
    commands::nodes::{demand, keys},
    exit::Exit,
    files::{read_file, replace},
    problem::Problem,
    screen::Screen,
    text::{quoted, table},
};

/// The largest file that `attend` writes, in bytes.
const PRESENCE_BYTES_MAX: usize = 65_536;

/// Carries out a verb.
pub fn run(verb: &ValidatorsVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        ValidatorsVerb::Show => show(session, screen),
        ValidatorsVerb::History => tell(session, screen),
        ValidatorsVerb::Prepare { org, new_key, out } => {
            prepare(&Home::new(&session.settings.home), (org.as_deref(), *new_key), out, (session, screen))
        }
        ValidatorsVerb::Attend { out } => attend(&Home::new(&session.settings.home), out, (session, screen)),
        ValidatorsVerb::Change { names, presences, demand, no_witnesses, out } => {
            let demand = if *no_witnesses { Some(Demand::default()) } else { demand::read(demand)? };
            change(names, (presences, demand), out, (session, screen))
        }
    }
}

/// The validators as the ledger's records tell them.
pub struct Register {
    genesis: Genesis,
    ledger: plenary_core::hash::Digest,
    epoch: u64,
    policy: String,
    seats: Vec<Seat>,
    prepared: BTreeMap<Text<Name>, ValidatorsPrepare>,
    /// Every key that ever had a seat.
    seated: BTreeSet<Text<PublicKey>>,
}

impl Register {
    /// Who runs each of the present validators.
    pub fn operators(&self) -> impl ExactSizeIterator<Item = &Name> {
        self.seats.iter().map(|seat| &seat.organization.0)
    }

    /// The present validators: their names in the ledger and on the network.
    pub fn peers(&self) -> impl Iterator<Item = (&Name, String)> {
        self.seats.iter().filter_map(|seat| Some((&seat.name.0, peer_name(seat.peer.0.as_bytes())?)))
    }

    /// Asks a node for the records about validators.
    pub fn read(session: &Session<'_>) -> Result<Self, Problem> {
        let line = session.genesis()?.line.clone();
        let unreadable = |_| Problem::Defect("the genesis line cannot be read");
        let genesis = Genesis::from_line(line.as_bytes()).map_err(unreadable)?;
        let present = Validators::founded(&genesis).present;
        let mut register = Self {
            ledger: Genesis::ledger(line.as_bytes()),
            genesis,
            epoch: 0,
            policy: present.policy,
            seated: present.seats.iter().map(|seat| seat.key).collect(),
            seats: present.seats,
            prepared: BTreeMap::new(),
        };
        let subject = Subject::parse("validators").ok_or(Problem::Defect("the validators have no subject"))?;
        for record in lookup::records(session, &lookup::chain(session, &subject)?)? {
            if record.line.record_type == RecordType::LEDGER_CONTINUE.as_str() {
                // Another ledger begins: no keys of the one before serve it, and the last one is this.
                let present = Validators::founded(&register.genesis).present;
                (register.epoch, register.policy, register.seats) = (0, present.policy, present.seats);
                register.prepared.clear();
                continue;
            }
            match RecordType::parse(&record.line.record_type) {
                Some(RecordType::VALIDATORS_PREPARE) => {
                    let body: ValidatorsPrepare = lookup::body(&record)?;
                    register.prepared.insert(body.validator.clone(), body);
                }
                Some(RecordType::VALIDATORS_CHANGE) => register.turn(lookup::body(&record)?),
                Some(_) | None => {}
            }
        }
        Ok(register)
    }

    fn turn(&mut self, change: ValidatorsChange) {
        self.seated.extend(change.validators.iter().map(|seat| seat.key));
        for seat in &change.validators {
            self.prepared.remove(&seat.name);
        }
        (self.epoch, self.policy, self.seats) = (change.epoch, change.policy, change.validators);
    }

    fn policy(&self) -> Result<Policy, Problem> {
        Policy::parse(&self.policy).map_err(|_| Problem::Defect("the policy in force cannot be read"))
    }
}

fn show(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let register = Register::read(session)?;
    let peer = |seat: &Seat| peer_name(seat.peer.0.as_bytes()).unwrap_or_default();
    let line =
        |seat: &Seat| format!("{:<16} {:<16} {}\n", seat.name.to_string(), seat.organization.to_string(), peer(seat));
    let seats: String = register.seats.iter().map(line).collect();
    let prepared: String = register
        .prepared
        .values()
        .map(|it| {
            format!("{:<16} {:<16} {}\n", it.validator.to_string(), it.organization.to_string(), it.cosigner.0.name())
        })
        .collect();
    screen.show(&format!("epoch {}\n{seats}", register.epoch))?;
    let policy = register.policy()?;
    let Demand { needed, witnesses } = policy.demand();
    if !witnesses.is_empty() {
        let line = |it: &Witness| format!("{:<16} {:<33} {}\n", it.name, it.cosigner.name().to_string(), it.url);
        let lines: String = witnesses.iter().map(line).collect();
        screen.show(&format!("witnesses, of whom {needed} must cosign as well\n{lines}"))?;
    }
    if !prepared.is_empty() {
        screen.show(&format!("keys published for later\n{prepared}"))?;
    }
    let seat = |seat: &Seat| json!({ "name": seat.name, "organization": seat.organization, "key": seat.key, "peer": peer(seat) });
    screen.json(&json!({
        "epoch": register.epoch,
        "validators": register.seats.iter().map(seat).collect::<Vec<_>>(),
        "witnesses": witnesses.iter().map(|it| it.cosigner.to_string()).collect::<Vec<_>>(),
        "prepared": register.prepared.values().map(|it| it.validator.to_string()).collect::<Vec<_>>(),
    }))?;
    screen.done("plenary validators prepare --home FOLDER --out FORM.toml    (at each operator)")
}

/// The validators of an epoch, and the record that put them in office.
#[derive(Serialize)]
struct Epoch {
    epoch: u64,
    recorded: Time,
    validators: Vec<String>,
    /// Absent for the first validators, which the genesis line names.
    #[serde(skip_serializing_if = "Option::is_none")]
    record: Option<Hash>,
}

/// Lists the validators of all epochs.
fn tell(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let founded = session.genesis()?;
    let genesis = Genesis::from_line(founded.line.as_bytes());
    let genesis = genesis.map_err(|_| Problem::Defect("the genesis line cannot be read"))?;
    let names = |genesis: &Genesis| genesis.validators.iter().map(|it| it.name.to_string()).collect();
    let continuation = Continuation::of_line(founded.line.as_bytes()).ok().flatten();
    let founding = continuation.as_ref().map_or(&genesis, |continuation| &continuation.founding);
    let (first, recorded) = (names(founding), Time(founding.time));
    let mut epochs = vec![Epoch { epoch: 0, recorded, validators: first, record: None }];
    let subject = Subject::parse("validators").ok_or(Problem::Defect("the validators have no subject"))?;
    let is_one_of = |line: &RecordLine, of: RecordType| line.record_type == of.as_str();
    for line in lookup::chain(session, &subject)? {
        if is_one_of(&line, RecordType::LEDGER_CONTINUE) {
            let begun: LedgerContinue = lookup::body(&lookup::record(session, line.id.0)?)?;
            let genesis = Genesis::from_line(begun.genesis.as_bytes());
            let genesis = genesis.map_err(|_| Problem::Defect("an earlier genesis line cannot be read"))?;
            epochs.push(Epoch { epoch: 0, recorded: line.time, validators: names(&genesis), record: Some(line.id) });
        }
        if !is_one_of(&line, RecordType::VALIDATORS_CHANGE) {
            continue;
        }
        let change: ValidatorsChange = lookup::body(&lookup::record(session, line.id.0)?)?;
        let validators = change.validators.iter().map(|seat| seat.name.to_string()).collect();
        epochs.push(Epoch { epoch: change.epoch, recorded: line.time, validators, record: Some(line.id) });
    }
    let rows = epochs.iter().map(|it| {
        let record = it.record.map_or_else(|| "genesis".to_owned(), |record| record.to_string());
        vec![it.epoch.to_string(), it.recorded.to_string(), it.validators.join(", "), record]
    });
    screen.show(&table(&["epoch", "recorded", "validators", "record"], rows))?;
    screen.json(&epochs)?;
    screen.done("plenary validators show")
}

/// Makes a validator's next keys in its home, and the form that publishes them.
fn prepare(
    home: &Home,
    (org, is_new): (Option<&str>, bool),
    out: &Path,
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let register = Register::read(session)?;
    let config = plenary_node::config::Config::read(home.path())?;
    let name: Name = parse("the node's name", &config.name)?;
    let organization = match org {
        Some(org) => parse("--org", org)?,
        None => owner(&register, &name)?,
    };
    if is_new && let Some(old) = home.replace_validator(&keys::new_key()?)? {
        screen.say(&format!("the earlier key for blocks is kept as {}", old.display()));
    }
    make_journal(home, &register, ValidatorKey::of(&home.keys()?.validator))?;
    let about = (&register.ledger, register.genesis.origin.as_str());
    let (path, body) = plenary_node::prepare(home, about, (name, organization))?;
    screen.say(&format!("made the key {}, which never leaves this folder", path.display()));
    write_form(RecordType::VALIDATORS_PREPARE, &body, out, screen)
}

/// The organisation that runs a validator, as the ledger has it.
fn owner(register: &Register, name: &Name) -> Result<Name, Problem> {
    let seat = register.seats.iter().find(|seat| seat.name.0 == *name).map(|seat| &seat.organization);
    let prepared = || register.prepared.values().find(|it| it.validator.0 == *name).map(|it| &it.organization);
    seat.or_else(prepared)
        .map(|organization| organization.0.clone())
        .ok_or_else(|| Problem::usage(format!("the ledger knows no validator {name}"), "name who runs it with --org"))
}

/// Makes a journal if there is none. Only a key that never had a seat may begin with an empty one: it has signed
/// nothing.
fn make_journal(home: &Home, register: &Register, key: ValidatorKey) -> Result<(), Problem> {
    if home.journal().exists() {
        return Ok(JournalFile::assign(&home.journal(), register.ledger, key)?);
    }
    if register.seated.contains(&Text(PublicKey::from_bytes(*key.as_bytes()))) {
        return Err(Problem::usage(
            format!("the journal {} is lost, and the key has had a seat", home.journal().display()),
            "make a new key with --new-key: nobody can know what this one has signed",
        ));
    }
    let made = JournalFile::create(&home.journal(), register.ledger, key);
    Ok(made?)
}

/// Cosigns the log's head with a newcomer's published key.
fn attend(home: &Home, out: &Path, (session, screen): (&Session<'_>, &mut Screen<'_>)) -> Result<Exit, Problem> {
    let register = Register::read(session)?;
    let config = plenary_node::config::Config::read(home.path())?;
    let name: Name = parse("the node's name", &config.name)?;
    let unpublished = || {
        Problem::not_found(
            format!("{name} has published no keys that are in this home"),
            format!("plenary validators prepare --home {} makes them", quoted(home.path())),
        )
    };
    let published = register.prepared.get(&Text(name.clone())).ok_or_else(unpublished)?;
    let secrets = home.cosigners()?;
    let is_it = |public: &[u8; 32]| public == published.cosigner.0.public();
    let secret = secrets.iter().find(|(_, secret)| is_it(secret.verifying_key().as_bytes())).ok_or_else(unpublished)?;
    let Number(size) = session.remote.ask(async |client| client.checkpoint().await)?.size;
    let receipt = session.remote.ask(async |client| client.receipt_at(size.saturating_sub(1)).await)?;
    let proof = Receipt::parse(&receipt.proof).map_err(|_| Problem::Defect("the node's proof cannot be read"))?;
    let now = (session.machine.now)();
    let line = Cosignature::sign(published.cosigner.0.name(), &secret.1, now, &proof.checkpoint.body());
    let presence = Presence {
        validator: Text(name),
        checkpoint: proof.checkpoint.to_string(),
        seal: receipt.seal,
        path: receipt.seal_path,
        cosignature: line.to_string(),
    };
    let text = serde_json::to_string(&presence).map_err(|_| Problem::Defect("a presence cannot be written"))?;
    replace(out, text.as_bytes())?;
    screen.show(&out.display().to_string())?;
    screen.json(&json!({ "file": out.display().to_string(), "size": proof.checkpoint.head.size }))?;
    screen.done(&format!("plenary validators change NAME… --presence {} --out FORM.toml", quoted(out)))
}

/// Writes the form that puts these validators in office.
fn change(
    names: &[String],
    (presences, demand): (&[std::path::PathBuf], Option<Demand>),
    out: &Path,
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let register = Register::read(session)?;
    let before = register.policy()?;
    let mut seats = Vec::new();
    let mut validators = Vec::new();
    for name in names {
        let name: Text<Name> = Text(parse("a validator", name)?);
        let published = register.prepared.get(&name).ok_or_else(|| {
            Problem::not_found(
                format!("{name} has published no keys for the next epoch"),
                "let its operator publish them: plenary validators prepare",
            )
        })?;
        let url = before.seats().iter().find(|seat| seat.name == name.0.as_str()).and_then(|seat| seat.url.clone());
        let (log, cosigner) = (published.log.0.clone(), published.cosigner.0.clone());
        seats.push(PolicySeat { name: name.to_string(), log, cosigner, url });
        let organization = published.organization.clone();
        validators.push(Seat { name, organization, key: published.key, peer: published.peer });
    }
    let demand = demand.unwrap_or_else(|| before.demand().clone());
    let policy = Policy::new(seats).and_then(|policy| policy.demanding(demand)).map_err(|error| {
        let remedy = "name 1 to 21 validators, each once, and fewer witnesses where they are too many";
        Problem::usage(format!("these validators make no policy: {error}"), remedy)
    })?;
    let read = |path: &std::path::PathBuf| {
        let wrong =
            |_| Problem::usage(format!("{} is no presence", path.display()), "plenary validators attend writes one");
        serde_json::from_slice(&read_file(path, PRESENCE_BYTES_MAX)?).map_err(wrong)
    };
    let mut presences: Vec<Presence> = presences.iter().map(read).collect::<Result<_, _>>()?;
    let place = |name: &Text<Name>| validators.iter().position(|seat| seat.name == *name);
    presences.sort_by_key(|presence| place(&presence.validator));
    let epoch = register.epoch.saturating_add(1);
    tell_difference(&register.seats, &validators, screen);
    if let Demand { needed: needed @ 1.., witnesses } = policy.demand()
        && *needed == witnesses.len()
    {
        screen
            .warn(&["every witness is needed: once one is lost for good, no receipt is complete any more".to_owned()]);
    }
    let body = ValidatorsChange { epoch, policy: policy.to_string(), validators, presences };
    write_form(RecordType::VALIDATORS_CHANGE, &body, out, screen)
}

/// A form names who validates afterwards, and so does not show whom it leaves out.
fn tell_difference(before: &[Seat], after: &[Seat], screen: &mut Screen<'_>) {
    for (words, these, those) in [("joins", after, before), ("leaves", before, after)] {
        for seat in these.iter().filter(|seat| those.iter().all(|other| other.name != seat.name)) {
            screen.say(&format!("{words:<10} {}", seat.name));
        }
    }
    screen.say(&format!("afterwards {}", bears(after.len())));
}

/// How many validators must run, and how many may be away.
pub(super) fn bears(validators: usize) -> String {
    let needed = quorum_of(validators);
    match validators.saturating_sub(needed) {
        0 => format!("all {validators} validators must run: one that is away stops the ledger; of 4 one may be away"),
        spare => format!("{needed} of {validators} validators must run: {spare} may be away"),
    }
}

/// Writes a body as a form.
fn write_form<T: Serialize>(
    record_type: RecordType,
    body: &T,
    out: &Path,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let defect = || Problem::Defect("a body cannot be written as a form");
    let body = body::to_object(body).ok_or_else(defect)?;
    let form = toml::to_string(&body).map_err(|_| defect())?;
    replace(out, form.as_bytes())?;
    screen.show(&out.display().to_string())?;
    screen.json(&json!({ "form": out.display().to_string(), "body": body }))?;
    screen.done(&format!("plenary record make {record_type} {}", quoted(out)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_may_be_away_is_said() {
        //    validators, words
        check(1, "all 1 validators must run");
        check(3, "all 3 validators must run");
        check(4, "3 of 4 validators must run: 1 may be away");
        check(7, "5 of 7 validators must run: 2 may be away");
        fn check(validators: usize, words: &str) {
            assert!(bears(validators).starts_with(words), "{}", bears(validators));
        }
    }
}
