//! A node's settings: one table, from which file, variables, flags and the reference follow.
//!
//! What stands in `node.toml` as `public_url` in `[web]` is `PLENARY_WEB__PUBLIC_URL`
//! in the environment and `--web.public-url` as a flag. The later wins; what is
//! unknown is refused. A new setting is a row in `SETTINGS` and a field of `Config`.

pub(crate) mod environment;
pub mod setting;

use std::{
    collections::BTreeMap,
    fs, io,
    net::{IpAddr, SocketAddr},
    path::{Path, PathBuf},
};

use plenary_core::Name;
use plenary_input::saved::{self, SavedError};
use plenary_procedure::{
    state::Visibility,
    values::{Edition, Text},
};
use plenary_rpc::server::Rate;
use plenary_shelf::Limits;
use serde::{Deserialize, Serialize};
use thiserror::Error;
use toml::{Table, Value, de::DeTable};

use crate::{
    config::setting::{DefaultValue, Kind, SETTINGS, Setting, ValueSource},
    log,
    shell::quoted,
};

/// The file's name in a node's home.
pub const FILE_NAME: &str = "node.toml";

/// Settings that are nothing without another one.
const NEEDS: [(&str, &str); 5] = [
    ("vault.folder", "vault.organization"),
    ("vault.shared_with", "vault.organization"),
    ("mail.server", "vault.organization"),
    ("mail.server", "mail.from"),
    ("mail.server", "mail.sender"),
];

/// What a node takes from its settings.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    /// The validator's name on the ledger; an observer has a name of its own.
    pub name: String,
    /// Free space on the disk, in MiB, below which the node does not take part.
    pub disk_reserve_mib: u32,
    /// How the log is written.
    pub log_format: log::Form,
    /// How the node talks to members.
    pub web: WebConfig,
    /// How the node talks to other nodes.
    pub net: NetConfig,
    /// The documents that the node keeps.
    pub documents: DocumentsConfig,
    /// How the node is watched.
    pub ops: OpsConfig,
    /// The vault that the node is entrusted with, if any.
    pub vault: VaultConfig,
    /// The mail that it sends, if any.
    pub mail: MailConfig,
}

/// How the node talks to members.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct WebConfig {
    /// Address and port of JSON-RPC.
    pub listen: SocketAddr,
    /// The address that people use, if it is not this machine's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub public_url: Option<String>,
    /// The reverse proxy that is believed about the clients for which it calls.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxy: Option<IpAddr>,
    /// Calls per second that one client address may make.
    pub calls_per_second: u32,
    /// Who may read the ledger here.
    pub readers: Visibility,
    /// The group that is meant where the ledger has several and none is named.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<Text<Name>>,
    /// Where people reach the nodes of other organisations.
    pub sites: BTreeMap<String, String>,
}

/// How the node talks to other nodes.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct NetConfig {
    /// Address and port where other nodes reach this one.
    pub listen: SocketAddr,
    /// Where this node reaches the others, by their names.
    pub peers: BTreeMap<String, SocketAddr>,
    /// Where this node reaches nodes that the ledger in its store may not know
    /// yet: a node that joins late begins with the validators of the genesis line.
    pub entries: BTreeMap<String, SocketAddr>,
}

/// The documents that a node keeps.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct DocumentsConfig {
    /// The size of the largest one, in MiB.
    pub largest_mib: u32,
    /// The room for all of them together, in MiB.
    pub quota_mib: u32,
    /// How much of that room the documents of one organisation may take, in percent.
    pub share_percent: u32,
    /// Who may read those of which no record says it.
    pub readers: Visibility,
}

/// How the node is watched by its operator's machines.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct OpsConfig {
    /// Address and port of `/livez`, `/readyz` and `/metrics`.
    pub listen: SocketAddr,
}

/// The vault that a node is entrusted with: `keys/attest` signs that it erased.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct VaultConfig {
    /// The organisation that is entitled to the vault and answers for it; without one there is no vault.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub organization: Option<Text<Name>>,
    /// The vault's folder, under the node's home unless it begins with a slash.
    pub folder: PathBuf,
    /// To whom pages show its names.
    pub readers: Visibility,
    /// The parent group, if its validators may copy the vault.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shared_with: Option<Text<Name>>,
}

/// The mail that a node with a vault sends.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct MailConfig {
    /// The server that takes it; without one there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub server: Option<String>,
    /// Whom it comes from.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The file with the user and the password.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credentials: Option<PathBuf>,
    /// The one node that sends notices and reminders.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sender: Option<Text<Name>>,
    /// The addresses of organisations.
    pub organizations: BTreeMap<String, String>,
}

/// What is said of settings outside of the file.
#[derive(Clone, Debug, Default)]
pub struct Outside {
    /// The environment's variables, by name.
    pub variables: BTreeMap<String, String>,
    /// The flags that were typed, by the names of their settings.
    pub flags: BTreeMap<&'static str, String>,
}

/// A node's settings, and where the value of each stands.
#[derive(Clone, Debug)]
pub struct Settings {
    /// What the node takes from them.
    pub config: Config,
    values: BTreeMap<&'static str, (Value, ValueSource)>,
    /// The newest edition of the rules that the node judges by.
    pub(crate) newest: Edition,
}

/// Why settings cannot be used.
#[derive(Debug, Error)]
pub enum ConfigError {
    /// There is no such file.
    #[error("{path} is missing\n  do: plenary init --home {home}", path = path.display(), home = quoted(home))]
    Missing {
        /// The file.
        path: PathBuf,
        /// The folder it belongs into.
        home: PathBuf,
    },
    /// The file cannot be read.
    #[error("{path} cannot be read: {error}\n  do: check that it is a text, and its permissions", path = path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// The file is no TOML.
    #[error("{path}: {message}\n  do: correct the file", path = path.display())]
    Content {
        /// The file.
        path: PathBuf,
        /// What is wrong, and on which line.
        message: String,
    },
    /// There is no such setting.
    #[error("unknown setting {name:?} in {place}\n  {}\n  do: plenary config reference lists all settings", meant(near.as_deref()))]
    Unknown {
        /// What was written.
        name: String,
        /// Where.
        place: ValueSource,
        /// What may be meant.
        near: Option<String>,
    },
    /// A setting has no such value.
    #[error("{name} is {found:?} in {place}\n  do: give {form}", form = form.form())]
    Value {
        /// The setting.
        name: &'static str,
        /// What was written.
        found: String,
        /// Where.
        place: ValueSource,
        /// What belongs there.
        form: Kind,
    },
    /// Two servers would listen on one port.
    #[error("{name} and {other} have the same port, {port}, in {place}\n  do: give one of them another port")]
    Twice {
        /// A setting.
        name: &'static str,
        /// One before it.
        other: &'static str,
        /// The port.
        port: u16,
        /// Where the value of the first stands.
        place: ValueSource,
    },
    /// A setting is missing that the node cannot do without.
    #[error("{name} is not set\n  do: write it into {path}; plenary config reference says what it is for", path = path.display())]
    Unset {
        /// The setting.
        name: &'static str,
        /// The file.
        path: PathBuf,
    },
}

fn meant(near: Option<&str>) -> String {
    near.map_or_else(|| "there is nothing like it".to_owned(), |near| format!("do you mean {near}?"))
}

impl WebConfig {
    /// How often one client address may call.
    pub fn rate(&self) -> Rate {
        Rate { per_second: self.calls_per_second, burst: self.calls_per_second.max(Rate::default().burst) }
    }
}

impl DocumentsConfig {
    /// How much is kept, where the node itself needs `reserve` bytes: documents stop
    /// long before it has to.
    pub fn limits(&self, reserve: u64) -> Limits {
        let bytes = |mib: u32| u64::from(mib).saturating_mul(1_048_576);
        let (document, quota) = (bytes(self.largest_mib), bytes(self.quota_mib));
        Limits { document, quota, reserve: reserve.saturating_mul(2) }
    }

    /// The most bytes for the documents of one organisation.
    pub fn share(&self) -> u64 {
        (u64::from(self.quota_mib).saturating_mul(1_048_576) / 100).saturating_mul(self.share_percent.into())
    }
}

impl Settings {
    /// Puts together the defaults, the file in a node's home, variables and flags; the later wins.
    pub fn gather(home: &Path, outside: &Outside) -> Result<Self, ConfigError> {
        let path = home.join(FILE_NAME);
        let text = read_text(&path).map_err(|error| {
            if error.kind() == io::ErrorKind::NotFound {
                ConfigError::Missing { path: path.clone(), home: home.to_path_buf() }
            } else {
                ConfigError::Io { path: path.clone(), error }
            }
        })?;
        Self::of(&path, &text, outside)
    }

    fn of(path: &Path, text: &str, outside: &Outside) -> Result<Self, ConfigError> {
        let defaults =
            SETTINGS.iter().filter_map(|setting| Some((setting.name, (setting.default()?, ValueSource::Default))));
        let mut values: BTreeMap<&'static str, (Value, ValueSource)> = defaults.collect();
        for (name, value, line) in written(path, text)? {
            let place = ValueSource::File { path: path.to_path_buf(), line };
            let setting = find(&name, |setting| setting.name.to_owned(), &place)?;
            if !setting.kind.admits(&value) {
                return Err(wrong(setting, Kind::write(&value), place));
            }
            values.insert(setting.name, (value, place));
        }
        for (setting, text, place) in environment::said(&outside.variables)? {
            values.insert(setting.name, (outer(setting, text, &place)?, place));
        }
        for (name, text) in &outside.flags {
            let place = ValueSource::Flag(name.replace('_', "-"));
            let setting = find(name, |setting| setting.name.to_owned(), &place)?;
            values.insert(setting.name, (outer(setting, text, &place)?, place));
        }
        let unset = |name| Err(ConfigError::Unset { name, path: path.to_path_buf() });
        let is_said = |name: &str| values.get(name).is_some_and(|(_, place)| *place != ValueSource::Default);
        if !is_said("name") {
            return unset("name");
        }
        if let Some((_, needed)) = NEEDS.into_iter().find(|(name, needed)| is_said(name) && !is_said(needed)) {
            return unset(needed);
        }
        check_ports(&values)?;
        let config = nested(&values).try_into().map_err(|error: toml::de::Error| ConfigError::Content {
            path: path.to_path_buf(),
            message: error.to_string().trim_end().to_owned(),
        })?;
        Ok(Self { config, values, newest: Edition::NEWEST })
    }

    /// The settings of a program that has the editions of the rules up to `newest` alone, as one before this had.
    #[must_use]
    pub fn judging_up_to(self, newest: Edition) -> Self {
        Self { newest, ..self }
    }

    /// The settings that have a value, each with it and where it stands, in the order of the table.
    pub fn each(&self) -> impl Iterator<Item = (&'static Setting, &Value, &ValueSource)> {
        SETTINGS.iter().filter_map(|setting| {
            let (value, place) = self.values.get(setting.name)?;
            Some((setting, value, place))
        })
    }

    /// Where the value of a setting stands.
    pub fn place(&self, name: &str) -> &ValueSource {
        self.values.get(name).map_or(&ValueSource::Default, |(_, place)| place)
    }
}

impl Config {
    /// Reads the configuration in a node's home as its file has it.
    pub fn read(home: &Path) -> Result<Self, ConfigError> {
        Settings::gather(home, &Outside::default()).map(|settings| settings.config)
    }

    /// What holds where only flags say anything.
    pub fn typed(home: &Path, flags: &BTreeMap<&'static str, String>) -> Result<Self, ConfigError> {
        let outside = Outside { variables: BTreeMap::new(), flags: flags.clone() };
        Settings::of(&home.join(FILE_NAME), "", &outside).map(|settings| settings.config)
    }

    /// Free bytes on the disk below which the node does not take part.
    pub fn disk_reserve(&self) -> u64 {
        u64::from(self.disk_reserve_mib).saturating_mul(1_048_576)
    }

    /// The text of a file with what differs from the defaults.
    pub fn to_toml(&self) -> String {
        let table = Table::try_from(self).unwrap_or_default();
        let value = |setting: &Setting| match setting.name.split_once('.') {
            Some((outer, key)) => table.get(outer)?.get(key).cloned(),
            None => table.get(setting.name).cloned(),
        };
        let said = SETTINGS.iter().filter_map(|setting| Some((setting, value(setting)?)));
        let differing = said.filter(|(setting, value)| setting.default().as_ref() != Some(value));
        write(differing.map(|(setting, value)| (setting, setting.says.to_owned(), Some(value))))
    }
}

/// Refuses two servers on one port, of which the second could not start.
fn check_ports(values: &BTreeMap<&'static str, (Value, ValueSource)>) -> Result<(), ConfigError> {
    let mut taken: Vec<(&'static str, SocketAddr)> = Vec::new();
    let overlap = |one: &SocketAddr, other: &SocketAddr| {
        let is_any = one.ip().is_unspecified() || other.ip().is_unspecified();
        // The system chooses a free port for 0.
        one.port() == other.port() && one.port() != 0 && (is_any || one.ip() == other.ip())
    };
    for setting in SETTINGS.iter().filter(|setting| setting.kind == Kind::Address) {
        let Some((value, place)) = values.get(setting.name) else { continue };
        let Ok(address) = Kind::write(value).parse() else { continue };
        if let Some((other, _)) = taken.iter().find(|(_, other)| overlap(other, &address)) {
            return Err(ConfigError::Twice { name: setting.name, other, port: address.port(), place: place.clone() });
        }
        taken.push((setting.name, address));
    }
    Ok(())
}

/// Reads a file of settings, however an editor has saved it.
pub fn read_text(path: &Path) -> io::Result<String> {
    let unread = |error| io::Error::new(io::ErrorKind::InvalidData, format!("{error}; {}", SavedError::REMEDY));
    saved::decode(&fs::read(path)?).map_err(unread)
}

/// What an installed package has put into a home's file, if that says nothing of a node yet; none if it does.
pub fn vacant(home: &Path) -> Option<String> {
    let text = match read_text(&home.join(FILE_NAME)) {
        Ok(text) => text,
        Err(error) if error.kind() == io::ErrorKind::NotFound => String::new(),
        Err(_) => return None,
    };
    text.parse::<Table>().is_ok_and(|table| table.is_empty()).then_some(text)
}

/// A file with every setting: what it is for, its other forms, and its default.
pub fn reference() -> String {
    write(SETTINGS.iter().map(|setting| {
        let says = format!("{}\n# {}, --{}", setting.says, setting.variable(), setting.flag());
        (setting, says, setting.default())
    }))
}

/// The lines that add addresses to a file which does not have the setting yet.
pub fn addresses(name: &str, addresses: &BTreeMap<String, SocketAddr>) -> String {
    let rows = toml::to_string(addresses).unwrap_or_default();
    let says = SETTINGS.iter().find(|setting| setting.name == name).map_or("", |setting| setting.says);
    format!("\n# {says}\n[{name}]\n{rows}")
}

/// Writes settings with a comment each; one without a value is shown by its example.
fn write<'a>(settings: impl Iterator<Item = (&'a Setting, String, Option<Value>)>) -> String {
    let mut text = String::new();
    let mut within = "";
    for (setting, says, value) in settings {
        let (table, key) = setting.name.split_once('.').unwrap_or(("", setting.name));
        if let Some(Value::Table(rows)) = &value {
            let rows = toml::to_string(rows).unwrap_or_default();
            text.push_str(&format!("\n# {says}\n[{}]\n{rows}", setting.name));
            within = setting.name;
            continue;
        }
        if within != table {
            text.push_str(&format!("\n[{table}]\n"));
            within = table;
        }
        let line = match (value, setting.default_value) {
            (Some(value), _) => format!("{key} = {value}"),
            (None, DefaultValue::Nothing { example } | DefaultValue::Is(example)) => format!("# {key} = {example:?}"),
        };
        text.push_str(&format!("# {says}\n{line}\n"));
    }
    text.trim_start().to_owned()
}

/// What stands in a file: names, values and lines.
fn written(path: &Path, text: &str) -> Result<Vec<(String, Value, usize)>, ConfigError> {
    let content = |error: toml::de::Error| ConfigError::Content {
        path: path.to_path_buf(),
        message: error.to_string().trim_end().to_owned(),
    };
    let (values, spans) = (text.parse::<Table>().map_err(content)?, DeTable::parse(text).map_err(content)?);
    let line = |at: usize| text.as_bytes().iter().take(at).filter(|byte| **byte == b'\n').count().saturating_add(1);
    let mut found = Vec::new();
    for (key, span) in spans.get_ref() {
        let (name, at): (&str, usize) = (key.get_ref(), line(key.span().start));
        let is_table = SETTINGS.iter().any(|setting| setting.name.starts_with(&format!("{name}.")));
        match (values.get(name), span.get_ref().as_table()) {
            (Some(Value::Table(table)), Some(spans)) if is_table => {
                let lines: BTreeMap<&str, usize> =
                    spans.keys().map(|key| (&**key.get_ref(), line(key.span().start))).collect();
                found.extend(table.iter().map(|(key, value)| {
                    (format!("{name}.{key}"), value.clone(), lines.get(key.as_str()).copied().unwrap_or(at))
                }));
            }
            (Some(value), _) => found.push((name.to_owned(), value.clone(), at)),
            (None, _) => {}
        }
    }
    Ok(found)
}

/// The setting that is written so, or what may be meant.
pub(crate) fn find(
    name: &str,
    spelling: impl Fn(&Setting) -> String,
    place: &ValueSource,
) -> Result<&'static Setting, ConfigError> {
    if let Some(setting) = SETTINGS.iter().find(|setting| spelling(setting) == name) {
        return Ok(setting);
    }
    let others = environment::OTHERS.iter().filter(|_| matches!(place, ValueSource::Variable(_)));
    let others = others.map(|other| (*other).to_owned());
    // All variables begin alike.
    let own = |name: &str| name.trim_start_matches(environment::PREFIX).to_owned();
    let likeness = |known: &String| strsim::jaro(&own(name), &own(known));
    let near =
        SETTINGS.iter().map(&spelling).chain(others).max_by(|one, other| likeness(one).total_cmp(&likeness(other)));
    let near = near.filter(|known| likeness(known) > 0.75);
    Err(ConfigError::Unknown { name: name.to_owned(), place: place.clone(), near })
}

/// The value that a variable or a flag gives; its paths are relative to where the program was started.
fn outer(setting: &Setting, text: &str, place: &ValueSource) -> Result<Value, ConfigError> {
    let value = setting.kind.read(text).ok_or_else(|| wrong(setting, text.to_owned(), place.clone()))?;
    match (setting.kind, std::path::absolute(text)) {
        (Kind::Path, Ok(path)) => Ok(Value::String(path.display().to_string())),
        (_, _) => Ok(value),
    }
}

fn wrong(setting: &Setting, found: String, place: ValueSource) -> ConfigError {
    // It may have a password in it.
    let found = if setting.kind == Kind::MailServer {
        found.rsplit_once('@').map_or_else(|| found.clone(), |(_, host)| format!("…@{host}"))
    } else {
        found
    };
    ConfigError::Value { name: setting.name, found, place, form: setting.kind }
}

/// The values as the tables of a file.
fn nested(values: &BTreeMap<&'static str, (Value, ValueSource)>) -> Table {
    let mut all = Table::new();
    for (name, (value, _)) in values {
        let (table, key) = name.split_once('.').unwrap_or(("", name));
        let empty = || Value::Table(Table::new());
        let into =
            if table.is_empty() { Some(&mut all) } else { all.entry(table).or_insert_with(empty).as_table_mut() };
        if let Some(into) = into {
            into.insert(key.to_owned(), value.clone());
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# The validator's name on the ledger; an observer has a name of its own.\n\
                        name = \"operator-a\"\n\n\
                        [web]\n\
                        # Where members reach the node.\n\
                        listen = \"127.0.0.1:8646\"\n\n\
                        # Where this node reaches the others, by their names on the ledger.\n\
                        [net.peers]\n\
                        secretariat = \"127.0.0.1:26700\"\n";

    fn read(text: &str) -> Result<Config, ConfigError> {
        let home = tempfile::tempdir().unwrap();
        fs::write(home.path().join(FILE_NAME), text).unwrap();
        Config::read(home.path())
    }

    fn gather(variables: &[(&str, &str)], flags: &[(&'static str, &str)]) -> Result<Settings, ConfigError> {
        let own = |text: &&str| (*text).to_owned();
        let variables = variables.iter().map(|(name, value)| (own(name), own(value))).collect();
        let flags = flags.iter().map(|(name, value)| (*name, own(value))).collect();
        Settings::of(Path::new("/etc/node.toml"), TEXT, &Outside { variables, flags })
    }

    #[test]
    fn a_file_holds_what_differs_and_is_read_as_it_was_written() {
        let config = read(TEXT).unwrap();
        assert_eq!(config.to_toml(), TEXT);
        assert_eq!(config.net.peers.len(), 1);
    }

    #[test]
    fn the_table_and_the_fields_are_the_same() {
        let full = [
            "name",
            "public_url",
            "proxy",
            "group",
            "organization",
            "shared_with",
            "server",
            "from",
            "credentials",
            "sender",
        ]
        .iter()
        .fold(reference(), |text, key| text.replace(&format!("\n# {key} = "), &format!("\n{key} = ")));
        let config = read(&full).unwrap();
        let table = Table::try_from(&config).unwrap();
        let inner = |(name, value): (&String, &Value)| match value.as_table() {
            Some(table) => table.keys().map(|key| format!("{name}.{key}")).collect(),
            None => vec![name.clone()],
        };
        let mut fields: Vec<String> = table.iter().flat_map(inner).collect();
        let mut names: Vec<String> = SETTINGS.iter().map(|setting| setting.name.to_owned()).collect();
        fields.sort();
        names.sort();
        assert_eq!(fields, names);
        assert_eq!(config.web.rate(), Rate::default());
    }

    #[test]
    fn the_later_wins_and_says_where_it_stands() {
        //    variable, flag, value, place
        check(None, None, "127.0.0.1:8646", "/etc/node.toml line 6");
        check(Some("127.0.0.1:2"), None, "127.0.0.1:2", "PLENARY_WEB__LISTEN");
        check(Some("127.0.0.1:2"), Some("127.0.0.1:3"), "127.0.0.1:3", "--web.listen");
        fn check(variable: Option<&str>, flag: Option<&str>, value: &str, place: &str) {
            let variables: Vec<_> = variable.iter().map(|text| ("PLENARY_WEB__LISTEN", *text)).collect();
            let flags: Vec<_> = flag.iter().map(|text| ("web.listen", *text)).collect();
            let settings = gather(&variables, &flags).unwrap();
            assert_eq!(settings.config.web.listen.to_string(), value);
            assert_eq!(settings.place("web.listen").to_string(), place);
            assert_eq!(settings.place("net.listen").to_string(), "the default");
        }
    }

    #[test]
    fn what_is_unknown_is_refused_with_what_may_be_meant() {
        let error = read(&TEXT.replace("[web]", "[web]\npubic_url = \"x\"")).unwrap_err().to_string();
        assert!(error.contains("unknown setting \"web.pubic_url\"") && error.contains("line 5"), "{error}");
        assert!(error.contains("do you mean web.public_url?"), "{error}");
        let error = read(&format!("nmae = \"x\"\n{TEXT}")).unwrap_err().to_string();
        assert!(error.contains("\"nmae\"") && error.contains("line 1") && error.contains("mean name?"), "{error}");
        //    variable, what may be meant
        for (name, meant) in [
            ("PLENARY_WEB__LISTN", "do you mean PLENARY_WEB__LISTEN?"),
            ("PLENARY_DISK_RESERV_MIB", "do you mean PLENARY_DISK_RESERVE_MIB?"),
            ("PLENARY_GROPU", "do you mean PLENARY_GROUP?"),
            ("PLENARY_XYZ", "there is nothing like it"),
        ] {
            let error = gather(&[(name, "2048")], &[]).unwrap_err().to_string();
            assert!(error.contains(name) && error.contains(meant), "{error}");
        }
        for other in ["PLENARY_NODE", "PLENARY_SEED", "PLENARY_SERVICE_HOST", "PATH"] {
            assert!(gather(&[(other, "x")], &[]).is_ok(), "{other}");
        }
    }

    #[test]
    fn a_wrong_value_is_named_with_its_place() {
        let error = read(&TEXT.replace("127.0.0.1:8646", "8646")).unwrap_err().to_string();
        assert!(error.contains("web.listen is \"8646\"") && error.contains("line 6"), "{error}");
        let error = gather(&[], &[("disk_reserve_mib", "much")]).unwrap_err().to_string();
        assert!(error.contains("--disk-reserve-mib") && error.contains("a whole number"), "{error}");
        let error = gather(&[("PLENARY_OPS__LISTEN", "0.0.0.0:8646")], &[]).unwrap_err().to_string();
        assert!(error.contains("ops.listen and web.listen") && error.contains("PLENARY_OPS__LISTEN"), "{error}");
        assert!(gather(&[("PLENARY_OPS__LISTEN", "127.0.0.2:8646")], &[]).is_ok());
        assert!(read("[web]\n").unwrap_err().to_string().contains("name is not set"));
        let vault = format!("{TEXT}\n[vault]\nfolder = \"v\"\n");
        assert!(read(&vault).unwrap_err().to_string().contains("vault.organization is not set"));
        assert!(read("name = \"").unwrap_err().to_string().contains("line 1"));
    }

    #[test]
    fn a_path_is_relative_to_who_names_it() {
        let folder = |settings: Settings| settings.config.vault.folder;
        let organization = ("vault.organization", "tsb");
        assert_eq!(folder(gather(&[], &[organization]).unwrap()), Path::new("vault"));
        let typed = folder(gather(&[], &[organization, ("vault.folder", "v")]).unwrap());
        assert_eq!(typed, std::env::current_dir().unwrap().join("v"));
    }

    #[test]
    fn a_file_of_comments_is_nobodys() {
        let home = tempfile::tempdir().unwrap();
        assert_eq!(vacant(home.path()).as_deref(), Some(""));
        for (text, is_vacant) in [("# Settings\n", true), ("# Settings\nname = \"a\"\n", false), ("[web", false)] {
            fs::write(home.path().join(FILE_NAME), text).unwrap();
            assert_eq!(vacant(home.path()).is_some(), is_vacant, "{text}");
        }
    }

    #[test]
    fn a_missing_file_has_a_remedy() {
        let home = tempfile::tempdir().unwrap();
        let error = Config::read(home.path()).unwrap_err().to_string();
        assert!(error.contains("node.toml") && error.contains("do: plenary init"), "{error}");
    }
}
