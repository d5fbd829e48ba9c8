//! `plenary vault`: what opens people's identity commitments, kept by the organisations entitled to it.
//!
//! Names never enter the ledger. The secretariat draws a salt for each field,
//! records the commitments, and keeps values and salts here.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    io::ErrorKind,
    path::{Path, PathBuf},
};

use plenary_core::{Digest, Disclosure, Name, commitment::DISCLOSURE_BYTES_MAX};
use plenary_procedure::{
    people::erasure::ErasureAcknowledge,
    record::{Capacity, RecordType},
    state::{Destroyed, IdentityField},
    values::{Pid, Text},
};
use plenary_rpc::answer::Participant;
use plenary_vault::{
    error::VaultError,
    vault::{Person, Vault, commit},
};
use serde_json::json;

use crate::{
    args::{VaultArgs, VaultVerb, values::parse},
    client::session::Session,
    exit::Exit,
    files::{self, write_own},
    problem::Problem,
    screen::Screen,
    submission::{Author, FollowUp},
    text::plain,
};

/// The longest file with a person's identity, in bytes.
const IDENTITY_BYTES_MAX: usize = 16_384;

/// Carries out a verb.
pub fn run(args: &VaultArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let folder = args.vault.as_deref();
    let vault = || folder.map_or_else(|| Ok(Vault::open(&own(session)?)?), existing);
    match &args.verb {
        VaultVerb::Commit { file, pid, out } => draw(file, pid.as_deref(), out, (session, screen)),
        VaultVerb::Import { files } => import(folder, files, (session, screen)),
        VaultVerb::Show { pid } => show(&vault()?, pid, (session, screen)),
        VaultVerb::Disclose { pid, field, out } => disclose(&vault()?, (pid, field, out), (session, screen)),
        VaultVerb::Check { file } => check(file, (session, screen)),
        VaultVerb::Erase { pid, node_name } => erase(&vault()?, (pid, node_name), (session, screen)),
    }
}

/// Where the person's own vault lies, or will lie.
fn own(session: &Session<'_>) -> Result<PathBuf, Problem> {
    let data = session.machine.data()?;
    fs::create_dir_all(&data).map_err(|error| Problem::file(&data, error))?;
    Ok(data.join("vault"))
}

/// The vault in a folder that was named: a new one at a mistyped path would say of everybody that nothing is held.
fn existing(folder: &Path) -> Result<Vault, Problem> {
    let is_other = match fs::read_dir(folder) {
        Ok(mut files) => files.next().is_some() && !Vault::lies_in(folder),
        Err(error) if [ErrorKind::NotFound, ErrorKind::NotADirectory].contains(&error.kind()) => true,
        Err(error) => return Err(Problem::file(folder, error)),
    };
    if is_other {
        let remedy =
            "correct --vault; a node keeps its own in the folder vault of its home, unless vault.folder says otherwise";
        return Err(Problem::not_found(format!("there is no vault in {}", folder.display()), remedy));
    }
    Ok(Vault::open(folder)?)
}

/// A participant's commitments, as the node tells them.
struct Commitments {
    group: Name,
    pid: Pid,
    commitments: BTreeMap<IdentityField, Text<Digest>>,
    erased: Option<BTreeSet<IdentityField>>,
    request: Option<Digest>,
}

impl Commitments {
    fn ask(pid: &str, session: &Session<'_>) -> Result<Self, Problem> {
        let (group, pid) = (session.group()?.clone(), parse::<Pid>("the participant", pid)?);
        let id = session.id(&pid.to_string())?;
        let Participant { commitments, erasure, .. } =
            session.remote.ask(async |client| client.noun::<Participant>(&id).await)?;
        let field = |word: &str| IdentityField::parse(word);
        let commitments =
            commitments.iter().filter_map(|(word, commitment)| Some((field(word)?, Text(commitment.0)))).collect();
        let request = erasure.as_ref().map(|erasure| erasure.request.0);
        let erased = erasure.map(|erasure| erasure.fields.iter().filter_map(|word| field(word)).collect());
        Ok(Self { group, pid, commitments, erased, request })
    }

    fn person(&self) -> Person<'_> {
        let Self { group, pid, commitments, erased, .. } = self;
        Person { group, pid, commitments, erased: erased.as_ref() }
    }
}

/// The names of these participants, as far as the vault in `folder`, or the person's own, holds them.
pub fn names(
    pids: &BTreeSet<String>,
    folder: Option<&Path>,
    session: &Session<'_>,
) -> Result<Vec<(Pid, String)>, Problem> {
    let own = session.machine.data().ok().map(|data| data.join("vault")).filter(|own| own.is_dir());
    let Some(folder) = folder.or(own.as_deref()) else { return Ok(Vec::new()) };
    let (vault, mut names) = (existing(folder)?, Vec::new());
    for pid in pids {
        let known = Commitments::ask(pid, session)?;
        // A name that is erased, or was never here, leaves its bearer unmatched, and that is said.
        let held = vault.disclose(&known.person(), &[IdentityField::Name]).unwrap_or_default();
        names.extend(held.iter().map(|name| (known.pid.clone(), name.value().to_owned())));
    }
    Ok(names)
}

/// Draws salts, writes what opens the commitments, and prints those for the form of `participant enroll`.
fn draw(
    file: &Path,
    pid: Option<&str>,
    out: &Path,
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let text = files::read_text(file, IDENTITY_BYTES_MAX)?;
    let mut identity: BTreeMap<String, String> = toml::from_str(&text).unwrap_or_default();
    identity.retain(|_, value| !value.trim().is_empty());
    let identity = Some(identity).filter(|identity| !identity.is_empty()).ok_or_else(|| {
        let shown = file.display();
        Problem::usage(
            format!("{shown} is no identity"),
            "write a line each of name, title, email and affiliation, as name = \"…\"; leave out what is not needed",
        )
    })?;
    let pid = match pid {
        Some(pid) => parse::<Pid>("--for-participant", pid)?,
        None => plenary_input::random::pid()?,
    };
    let (mut commitments, mut disclosures) = (serde_json::Map::new(), Vec::new());
    let mut shown = format!("pid = \"{pid}\"\n\n[commitments]\n");
    for (word, value) in identity {
        let field = IdentityField::parse(&word).ok_or_else(|| {
            Problem::usage(format!("{word} is no field of an identity"), "use name, title, email and affiliation")
        })?;
        let disclosure = commit(session.group()?, &pid, field, value)?;
        let commitment = disclosure.commitment().to_string();
        shown.push_str(&format!("{word} = \"{commitment}\"\n"));
        commitments.insert(word, commitment.into());
        disclosures.push(disclosure);
    }
    for path in write_disclosures(out, &disclosures)? {
        screen.say(&format!("written    {}", path.display()));
    }
    screen.show(&shown)?;
    screen.json(&json!({ "pid": pid.to_string(), "commitments": commitments }))?;
    screen.say("the files open the commitments: nobody but you can read them; keep it so, and import them");
    screen.done("put this into the form of plenary participant enroll, and plenary vault import FILES then")
}

/// Bytes from the system's source of randomness.
pub fn random<const N: usize>() -> Result<[u8; N], Problem> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(|error| Problem::from(VaultError::Randomness(error)))?;
    Ok(bytes)
}

/// Writes disclosures that only their owner can read; nothing is replaced.
fn write_disclosures(folder: &Path, disclosures: &[Disclosure]) -> Result<Vec<PathBuf>, Problem> {
    let mut files = Vec::new();
    for disclosure in disclosures {
        let path = folder.join(format!("{}.{}.disclosure", disclosure.pid(), disclosure.field()));
        files.push((path, disclosure.to_line().map_err(VaultError::Commitment)?));
    }
    files::make_folder(folder)?;
    write_own(&files)?;
    Ok(files.into_iter().map(|(path, _)| path).collect())
}

fn read_disclosure(path: &Path) -> Result<Disclosure, Problem> {
    Ok(Disclosure::read_line(files::read_text(path, DISCLOSURE_BYTES_MAX)?.as_bytes())
        .map_err(VaultError::Commitment)?)
}

fn import(
    folder: Option<&Path>,
    files: &[PathBuf],
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let mut people: BTreeMap<Name, Vec<Disclosure>> = BTreeMap::new();
    for file in files {
        let disclosure = read_disclosure(file)?;
        people.entry(disclosure.pid().clone()).or_default().push(disclosure);
    }
    let is_dry_run = session.settings.is_dry_run;
    let vault = if is_dry_run { None } else { Some(found_or_begun(folder, session, screen)?) };
    for (pid, disclosures) in &people {
        let known = Commitments::ask(pid.as_str(), session)?;
        let person = known.person();
        let word = if let Some(vault) = &vault {
            vault.import(&person, disclosures)?;
            "taken in"
        } else {
            disclosures.iter().try_for_each(|it| person.check(it).map(drop))?;
            "would open"
        };
        let fields: Vec<&str> = disclosures.iter().map(|disclosure| disclosure.field().as_str()).collect();
        screen.show(&format!("{word:<10} {} of {pid}\n", fields.join(", ")))?;
    }
    let participants: Vec<&str> = people.keys().map(Name::as_str).collect();
    screen.json(&json!({ "participants": participants, "dry_run": is_dry_run }))?;
    if is_dry_run {
        screen.say("nothing was taken in (dry run): keep the files");
        screen.done("the same without --dry-run")
    } else {
        screen.say("the files that were taken in can be deleted now");
        screen.done("plenary vault show PID")
    }
}

/// The vault that is to take something in. A new one is told of: what lies in a forgotten one escapes every erasure.
fn found_or_begun(folder: Option<&Path>, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Vault, Problem> {
    let folder = folder.map_or_else(|| own(session), |folder| Ok(folder.to_path_buf()))?;
    let is_new = !Vault::lies_in(&folder);
    let vault = Vault::open(&folder)?;
    if is_new {
        screen.say(&format!("begun      a new vault in {}", folder.display()));
    }
    Ok(vault)
}

/// The doubt whether the right vault was asked.
fn elsewhere(vault: &Vault) -> String {
    format!("the vault in {} holds nothing of this; --vault names another one", vault.folder().display())
}

/// Shows what the vault holds of a person.
fn show(vault: &Vault, pid: &str, (session, screen): (&Session<'_>, &mut Screen<'_>)) -> Result<Exit, Problem> {
    let known = Commitments::ask(pid, session)?;
    // What the ledger has erased is given out no longer, whether or not this vault has destroyed it yet.
    let left = vault.inspect(&known.person()).unwrap_or_default().idle;
    let mut held = serde_json::Map::new();
    for field in IdentityField::ALL {
        let word = field.as_str();
        match vault.disclose(&known.person(), &[field]) {
            Ok(disclosures) => {
                for disclosure in disclosures {
                    screen.show(&format!("{word:<12} {}\n", plain(disclosure.value())))?;
                    held.insert(word.to_owned(), disclosure.value().into());
                }
            }
            Err(VaultError::Erased { .. }) if left.contains(&field) => {
                screen.show(&format!("{word:<12} (still here: plenary vault erase destroys it)\n"))?;
            }
            Err(VaultError::Erased { .. }) => screen.show(&format!("{word:<12} (erased)\n"))?,
            Err(VaultError::Commitment(_)) => screen.show(&format!("{word:<12} (replaced)\n"))?,
            Err(VaultError::NotHeld { .. } | VaultError::NotCommitted { .. }) => {
                screen.show(&format!("{word:<12} (not held)\n"))?;
            }
            Err(error) => return Err(error.into()),
        }
    }
    if held.is_empty() && left.is_empty() {
        screen.say(&elsewhere(vault));
    }
    screen.json(&json!({ "participant": known.pid.to_string(), "held": held }))?;
    screen.done(&format!("plenary vault disclose {} --field name --out FOLDER", known.pid))
}

fn disclose(
    vault: &Vault,
    (pid, fields, out): (&str, &[String], &Path),
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let known = Commitments::ask(pid, session)?;
    let fields: Option<Vec<IdentityField>> = fields.iter().map(|word| IdentityField::parse(word)).collect();
    let fields =
        fields.ok_or_else(|| Problem::usage("--field names no field", "use name, title, email or affiliation"))?;
    let mut paths = Vec::new();
    for path in write_disclosures(out, &vault.disclose(&known.person(), &fields)?)? {
        screen.show(&format!("written    {}\n", path.display()))?;
        paths.push(path.display().to_string());
    }
    screen.json(&json!({ "files": paths }))?;
    screen.say("whoever gets such a file can pass it on, and no erasure reaches it");
    screen.done("plenary vault check FILE    (by who gets it)")
}

/// Whether a disclosure opens what stands on the ledger; this needs no vault.
fn check(file: &Path, (session, screen): (&Session<'_>, &mut Screen<'_>)) -> Result<Exit, Problem> {
    let disclosure = read_disclosure(file)?;
    let known = Commitments::ask(disclosure.pid().as_str(), session)?;
    let person = known.person();
    let field = person.check(&disclosure)?;
    screen.show(&format!(
        "OPENS      the {} of participant {}: {}\n",
        field.as_str(),
        known.pid,
        plain(disclosure.value())
    ))?;
    screen.json(&json!({ "opens": true, "participant": known.pid.to_string(), "field": field.as_str() }))?;
    screen.say("not checked: whether the value is true, which the secretariat attests");
    screen.done(&format!("plenary records list    (of participant {})", known.pid))
}

/// Destroys what a request on the ledger covers, then records that it is done.
fn erase(
    vault: &Vault,
    (pid, node): (&str, &str),
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let known = Commitments::ask(pid, session)?;
    let who = || known.pid.to_string();
    let request = known.request.ok_or_else(|| VaultError::NotRequested { who: who() })?;
    let node = parse::<Name>("--node-name", node)?;
    let author = Author::find(RecordType::ERASURE_ACKNOWLEDGE, &[Capacity::Secretariat], session)?;
    if session.settings.is_dry_run {
        return foresee(vault, &known, screen);
    }
    let destroyed: Vec<Destroyed> = vault.erase(&known.person())?.into_iter().collect();
    let words: Vec<String> = destroyed.iter().map(|part| part.as_str().to_owned()).collect();
    screen.say(&format!(
        "destroyed  {}",
        if words.is_empty() { "nothing: none was held".to_owned() } else { words.join(", ") }
    ));
    if destroyed.is_empty() {
        screen.ask_back(&[format!("the ledger will say for ever that this is done, but {}", elsewhere(vault))])?;
    }
    let body = ErasureAcknowledge {
        participant: Text(known.pid.clone()),
        request: Text(request),
        node: Text(node),
        destroyed,
    };
    let follow_up = FollowUp::then(format!("plenary vault show {}", known.pid));
    author.send(&body, &follow_up, (session, screen))
}

/// Says what would be destroyed; the record that acknowledges it can only be written afterwards.
fn foresee(vault: &Vault, known: &Commitments, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let held = vault.inspect(&known.person())?;
    let is_covered = |field: &&IdentityField| known.erased.as_ref().is_some_and(|fields| fields.contains(*field));
    let words: Vec<&str> = held.open.union(&held.idle).filter(is_covered).map(|field| field.as_str()).collect();
    let told = if words.is_empty() { "nothing: none is held".to_owned() } else { words.join(", ") };
    screen.show(&format!("would destroy  {told}\n"))?;
    screen.json(&json!({ "participant": known.pid.to_string(), "fields": words, "dry_run": true }))?;
    screen.say("nothing was destroyed (dry run)");
    screen.done("the same without --dry-run")
}
