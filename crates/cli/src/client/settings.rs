//! What a command works with: from the settings file, the environment and what was typed.
//!
//! Every setting exists in three forms by one rule, and the later wins:
//! `node` in `~/.config/plenary/config.toml`, `PLENARY_NODE`, `--node`.
//! The home of a node of this machine stands for the address of that node.

use std::{
    io,
    net::{IpAddr, Ipv4Addr, SocketAddr},
    path::{Path, PathBuf},
};

use plenary_core::Name;
use plenary_node::{
    config::{self, Outside},
    home::{BrokenLink, PACKAGED},
};
use plenary_procedure::record::Capacity;
use serde::Deserialize;

use crate::{
    args::{
        Options,
        values::{parse, parse_role},
    },
    client::{machine::Machine, remembered::Remembered, started},
    problem::Problem,
};

/// The default node.
pub const NODE: &str = "http://localhost:8645";

/// What a command works with.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The home of the node of this machine.
    pub home: PathBuf,
    /// The node's address.
    pub node: String,
    /// The key file, if one was named.
    pub key: Option<PathBuf>,
    /// The group, if one was named.
    pub group: Option<Name>,
    /// The role to sign in, if one was named.
    pub role: Option<Capacity>,
    /// The signer's id, if one was named.
    pub who: Option<Name>,
    /// Whether a record is only shown.
    pub is_dry_run: bool,
    /// Whether the person may be asked.
    pub may_ask: bool,
    /// How long to wait until a record is final, in seconds.
    pub wait_s: u64,
}

/// The settings file.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    node: Option<String>,
    key: Option<String>,
    group: Option<String>,
    r#as: Option<String>,
    who: Option<String>,
}

impl Settings {
    /// Puts the three forms together.
    pub fn gather(typed: &Options, machine: &Machine) -> Result<Self, Problem> {
        let file = read(machine)?;
        let of = |typed: &Option<String>, variable: &str, file: Option<String>| {
            typed.clone().or_else(|| machine.variable(variable).map(str::to_owned)).or(file)
        };
        let key = of(&typed.key, "PLENARY_KEY", file.key);
        let group = of(&typed.group, "PLENARY_GROUP", file.group);
        let role = of(&typed.role, "PLENARY_AS", file.r#as);
        let who = of(&typed.who, "PLENARY_WHO", file.who);
        let named = |home: Option<&str>| home.map(|home| answers(&machine.path(home)?, machine)).transpose();
        let node = match (&typed.node, machine.variable("PLENARY_NODE")) {
            (Some(node), _) => Some(node.clone()),
            (None, Some(node)) => named(typed.home.as_deref())?.or_else(|| Some(node.to_owned())),
            (None, None) => named(typed.home.as_deref().or_else(|| machine.variable("PLENARY_HOME")))?,
        };
        // Once all of a trial network has stopped, the usual address is that of the machine's own node again.
        let started = || {
            let node = started::node_of(&started::network(machine)?)?;
            started::process(&node).and_then(|_| Some(reached(config::Config::read(&node).ok()?.web.listen)))
        };
        let remembered = Remembered::read(typed, machine);
        let node =
            node.or(file.node).or_else(started).or_else(|| remembered.node.clone()).unwrap_or_else(|| NODE.to_owned());
        let usual = remembered.at(&node, group.as_deref());
        let (key, group) = (key.or(usual.key), group.or(usual.group));
        Ok(Self {
            home: home(typed.home.as_deref(), machine)?,
            node,
            key: key.map(|path| machine.path(&path)).transpose()?,
            group: group.map(|name| parse("the group", &name)).transpose()?,
            role: role.map(|word| parse_role("--as", &word)).transpose()?,
            who: who.map(|name| parse("--who", &name)).transpose()?,
            is_dry_run: typed.dry_run,
            may_ask: !typed.no_input,
            wait_s: typed.wait,
        })
    }
}

/// The home of the node of this machine: the one that was typed or set, or the package's.
pub fn home(typed: Option<&str>, machine: &Machine) -> Result<PathBuf, Problem> {
    let home = machine.path(typed.or_else(|| machine.variable("PLENARY_HOME")).unwrap_or(PACKAGED))?;
    Ok(started::node_of(&home).unwrap_or(home))
}

/// The address at which the node in `home`, or a node of the network there, answers members.
fn answers(home: &Path, machine: &Machine) -> Result<String, Problem> {
    let outside = Outside { variables: machine.variables.clone(), ..Outside::default() };
    let settings = config::Settings::gather(started::node_of(home).as_deref().unwrap_or(home), &outside)?;
    Ok(reached(settings.config.web.listen))
}

/// The address at which this machine reaches what listens on `address`.
pub fn reached(mut address: SocketAddr) -> String {
    if address.ip().is_unspecified() {
        address.set_ip(IpAddr::V4(Ipv4Addr::LOCALHOST));
    }
    format!("http://{address}")
}

fn read(machine: &Machine) -> Result<File, Problem> {
    let path = match machine.config() {
        Ok(folder) => folder.join("config.toml"),
        // Without a home there are no settings either; what needs a home says so.
        Err(Problem::NoHome) => return Ok(File::default()),
        Err(problem) => return Err(problem),
    };
    match config::read_text(&path) {
        Ok(text) => toml::from_str(&text).map_err(|error| Problem::Settings { path, why: error.to_string() }),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            BrokenLink::on_the_way_to(&path).map_or_else(|| Ok(File::default()), |it| Err(Problem::FileAway(it)))
        }
        Err(error) => Err(Problem::Settings { path, why: error.to_string() }),
    }
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeMap, fs};

    use plenary_core::Moment;

    use super::*;
    use crate::exit::Exit;

    fn gather(file: &str, variables: &[(&str, &str)], typed: Options) -> Result<Settings, Problem> {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("plenary")).unwrap();
        fs::write(folder.path().join("plenary/config.toml"), file).unwrap();
        let own = [("HOME", "/home/a"), ("XDG_CONFIG_HOME", folder.path().to_str().unwrap())];
        let all = own.iter().chain(variables).map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        let machine = Machine { variables: BTreeMap::from_iter(all), now: Moment::default };
        Settings::gather(&typed, &machine)
    }

    #[test]
    fn what_was_typed_wins_over_the_environment_and_the_file() {
        let node = |file: &str, variable: &str, typed: Option<&str>| {
            let typed = Options { node: typed.map(str::to_owned), ..Options::default() };
            gather(file, &[("PLENARY_NODE", variable)], typed).unwrap().node
        };
        assert_eq!(node("", "", None), NODE);
        assert_eq!(node("node = \"http://a:1\"", "", None), "http://a:1");
        assert_eq!(node("node = \"http://a:1\"", "http://b:1", None), "http://b:1");
        assert_eq!(node("node = \"http://a:1\"", "http://b:1", Some("http://c:1")), "http://c:1");
    }

    #[test]
    fn who_names_a_home_means_its_node() {
        let home = tempfile::tempdir().unwrap();
        let path = home.path().display().to_string();
        fs::write(home.path().join("node.toml"), "name = \"a\"\nweb.listen = \"0.0.0.0:1\"\n").unwrap();
        let node = |variables: &[(&str, &str)], home: Option<&str>, node: Option<&str>| {
            let typed = Options { home: home.map(str::to_owned), node: node.map(str::to_owned), ..Options::default() };
            gather("node = \"http://f:1\"", variables, typed).map(|settings| settings.node).ok()
        };
        let (set, own) = ([("PLENARY_HOME", path.as_str()), ("PLENARY_NODE", "http://v:1")], "http://127.0.0.1:1");
        //    variables, --home, --node, the node that is asked
        assert_eq!(node(&set, Some(&path), Some("http://t:1")).as_deref(), Some("http://t:1"));
        assert_eq!(node(&set, Some(&path), None).as_deref(), Some(own));
        assert_eq!(node(&set, None, None).as_deref(), Some("http://v:1"));
        assert_eq!(node(&set[..1], None, None).as_deref(), Some(own));
        assert_eq!(node(&[], None, None).as_deref(), Some("http://f:1"));
        assert_eq!(node(&[], Some("/nowhere"), None), None);
    }

    #[test]
    fn a_wrong_setting_is_named() {
        let problem = gather("nod = \"http://a:1\"", &[], Options::default()).unwrap_err();
        assert_eq!(problem.exit(), Exit::Configuration);
        assert!(
            problem.message().contains("config.toml") && problem.message().contains("nod"),
            "{}",
            problem.message()
        );
        let problem = gather("as = \"voter\"", &[], Options::default()).unwrap_err();
        assert_eq!(problem.exit(), Exit::Usage);
    }

    #[test]
    fn a_tilde_is_the_home_folder() {
        let settings = gather("key = \"~/.ssh/other\"", &[], Options::default()).unwrap();
        assert_eq!(settings.key, Some("/home/a/.ssh/other".into()));
    }
}
