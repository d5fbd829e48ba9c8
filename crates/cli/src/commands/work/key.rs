//! `plenary key`: makes keys and shows their public halves; never a private one.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::{Value, json};

use crate::{
    args::KeyVerb,
    client::{keyfile::KeyFile, session::Session},
    exit::Exit,
    files::entries,
    problem::{KeyProblem, Problem},
    screen::Screen,
    text::table,
};

/// Carries out a verb.
pub fn run(verb: &KeyVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        KeyVerb::New { file, no_passphrase } => {
            let path = match file {
                Some(file) => session.machine.path(file)?,
                None => usual_path(session)?,
            };
            new(session, screen, path, *no_passphrase)
        }
        KeyVerb::List => list(session, screen),
        KeyVerb::Show => {
            let key = session.key()?;
            show(screen, &key)?;
            screen.done("send the public key, the line above, to the secretariat")
        }
    }
}

fn usual_path(session: &Session<'_>) -> Result<PathBuf, Problem> {
    let folder = session.machine.home()?.join(".ssh");
    Ok(match &session.settings.group {
        Some(group) => folder.join(format!("plenary_{group}_ed25519")),
        None => folder.join("plenary_ed25519"),
    })
}

fn new(session: &Session<'_>, screen: &mut Screen<'_>, path: PathBuf, is_open: bool) -> Result<Exit, Problem> {
    if path.extension().is_some_and(|extension| extension == "pub") {
        return Err(KeyProblem::NamedAsPublic { path }.into());
    }
    if session.settings.is_dry_run {
        if path.exists() {
            screen.warn(&[format!("{} is there already, so this would be refused", path.display())]);
        }
        screen.say(&format!("a key would be written to {} (dry run)", path.display()));
        screen.json(&json!({ "file": path.display().to_string() }))?;
        return screen.done("the same without --dry-run");
    }
    if !is_open && !session.settings.may_ask {
        return Err(Problem::usage(
            "a passphrase is needed, and --no-input forbids to ask for it",
            "leave --no-input out, or give --no-passphrase",
        ));
    }
    if path.exists() {
        return Err(KeyProblem::Exists { path }.into());
    }
    set_aside(&path.with_added_extension("pub"), screen)?;
    let key = if is_open { KeyFile::create(&path)? } else { KeyFile::create_protected(&path)? };
    show(screen, &key)?;
    screen.done("plenary key show    (its line is what the secretariat enrols)")
}

/// Keeps a public key whose private half is not beside it: for a key in an agent or in hardware it is the only file.
fn set_aside(public: &Path, screen: &mut Screen<'_>) -> Result<(), Problem> {
    if !public.exists() {
        return Ok(());
    }
    let mut names = (1..=u16::MAX).map(|number| public.with_extension(format!("{number}.pub")));
    let aside = names.find(|name| !name.exists()).ok_or_else(|| KeyProblem::Exists { path: public.to_owned() })?;
    fs::rename(public, &aside).map_err(|error| Problem::file(public, error))?;
    screen.warn(&[format!("{} was there already, and is now {}", public.display(), aside.display())]);
    Ok(())
}

fn show(screen: &mut Screen<'_>, key: &KeyFile) -> Result<(), Problem> {
    screen.json(&describe(key))?;
    screen.say(&format!(
        "file         {}\nfingerprint  {}\nprivate half {}",
        key.path().display(),
        key.public().fingerprint(),
        key.hold()
    ));
    screen.show(&key.public().to_string())
}

fn describe(key: &KeyFile) -> Value {
    json!({
        "file": key.path().display().to_string(),
        "fingerprint": key.public().fingerprint(),
        "key": key.public().to_string(),
        "private_half": key.hold(),
    })
}

fn list(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let folder = session.machine.home()?.join(".ssh");
    let mut paths = entries(&folder)?;
    paths.retain(|path| is_candidate(path));
    let mut rows = Vec::new();
    let mut keys = Vec::new();
    for path in paths {
        let file = path.display().to_string();
        match KeyFile::open(&path) {
            Ok(key) => {
                rows.push(vec![file, key.public().fingerprint(), key.hold().to_owned()]);
                keys.push(describe(&key));
            }
            Err(Problem::Key(KeyProblem::Readable { mode, .. })) => {
                rows.push(vec![file, format!("mode {mode:04o}"), "refused: others can read it".to_owned()]);
            }
            Err(Problem::Key(KeyProblem::Away(link))) => {
                rows.push(vec![file, "unknown".to_owned(), format!("out of reach at {}", link.target.display())]);
            }
            Err(Problem::File { error, .. }) => {
                rows.push(vec![file, "unknown".to_owned(), format!("cannot be read: {error}")]);
            }
            // Keys of other kinds cannot sign records.
            Err(_) => {}
        }
    }
    if rows.is_empty() {
        screen.say(&format!("{} holds no key that can sign records", folder.display()));
        screen.json(&keys)?;
        return screen.done("plenary key new");
    }
    screen.show(&table(&["file", "fingerprint", "private half"], rows))?;
    screen.json(&keys)?;
    screen.done("plenary key show --key FILE")
}

/// Whether a file could be a private key: OpenSSH's own names, and ours.
fn is_candidate(path: &Path) -> bool {
    let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
    let is_key = name.starts_with("id_ed25519") || name.starts_with("plenary");
    is_key && !name.ends_with(".pub") && !path.is_dir()
}
