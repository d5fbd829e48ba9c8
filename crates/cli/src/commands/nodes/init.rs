//! `plenary init`: makes the home of a node, with its keys and settings.

use std::{path::Path, slice};

use plenary_core::{Name, ValidatorKey};
use plenary_node::{
    config::{self, Config},
    home::{Home, HomeError, journal::JournalFile, make_folder},
};

use crate::{
    args::{InitArgs, Options, values::parse},
    client::{machine::Machine, settings},
    commands::nodes::{founding::Request, keys, listening},
    exit::Exit,
    problem::Problem,
    screen::Screen,
    text::quoted,
};

/// Makes the home, and writes the request that goes to the secretariat.
pub fn run(args: &InitArgs, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let home = Home::new(settings::home(options.home.as_deref(), machine)?);
    let path = home.path().join(config::FILE_NAME);
    let taken = || {
        let remedy = "name another folder with --home for a new node; the settings of this one are in its node.toml";
        Problem::taken(format!("{} is there already: this is a node's home", path.display()), remedy)
    };
    let before = config::vacant(home.path()).ok_or_else(taken)?;
    if home.key("validator").exists() {
        return Err(without_settings(&home, &path)?);
    }
    let mut typed = args.settings.0.clone();
    let name = typed.get("name").ok_or_else(|| Problem::usage("the node has no name", "give it one with --name"))?;
    let (name, org): (Name, Name) = (parse("--name", name)?, parse("--org", &args.org)?);
    // What was typed is also where the others call, unless another address is.
    let called = args.address.or_else(|| typed.get("net.listen").and_then(|listen| listen.parse().ok()));
    typed
        .entry("net.listen")
        .or_insert_with(|| args.address.map_or(listening::ALONE, listening::listening).to_string());
    let config = Config::typed(home.path(), &typed)?;
    let keys = keys::new_keys()?;
    let called = called.filter(|called| !called.ip().is_unspecified());
    let request = Request::of(name.clone(), org.clone(), called, &keys)?;
    let request_path = home.path().join("request.toml");
    let text = toml::to_string(&request).map_err(|_| Problem::Defect("a request cannot be written"))?;
    make_folder(home.path()).map_err(|error| HomeError::Io { path: home.path().to_path_buf(), error })?;
    let entrusted = home.make_node(slice::from_ref(&request_path), || {
        home.create_keys(&keys)?;
        JournalFile::begin(&home.journal(), ValidatorKey::of(&keys.validator))?;
        let entrusted = keys::entrust(&home, &name, &org)?;
        home.write(&request_path, text.as_bytes())?;
        home.write(&path, [before, config.to_toml()].concat().as_bytes())?;
        Ok::<_, Problem>(entrusted)
    })?;
    screen.say(&format!("created {} and the keys of {}, which never leave this folder", path.display(), name));
    screen.say(&format!("it will listen for other nodes on {}; net.listen in that file says so", config.net.listen));
    screen.show(&request_path.display().to_string())?;
    screen.json(&request)?;
    screen.say("send this file to the secretariat; it holds public keys, and comes back as an invitation");
    screen.say(&format!("later, plenary key entrust {} lets the node attest documents", quoted(&entrusted)));
    screen.done(&format!("plenary network join INVITATION --home {}", quoted(home.path())))
}

/// The problem of a home that has keys and no `settings`; a node that does not start for that sends its operator here.
fn without_settings(home: &Home, settings: &Path) -> Result<Problem, HomeError> {
    let (key, settings) = (home.key("validator"), settings.display());
    let restore = format!("put {settings} back, or write it anew by plenary config reference");
    // A key that knows a ledger may have a seat.
    let remedy = if home.genesis().exists() || home.holds_ledger()? {
        format!("keep the keys and the journal; {restore}")
    } else {
        let folder = home.path().display();
        format!("if init was interrupted, move keys and journal out of {folder} and type this again; if not, {restore}")
    };
    Ok(Problem::taken(format!("{} is there already, and the node has no settings", key.display()), remedy))
}
