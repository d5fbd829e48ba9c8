//! The settings that there are, and how each is written in a file, as a variable and as a flag.

use std::{
    fmt,
    net::{IpAddr, SocketAddr},
    path::PathBuf,
};

use plenary_core::Name;
use plenary_office::mail::relay::{Server, is_mailbox};
use plenary_rpc::server::host::public_host;
use toml::{Table, Value};

/// A setting of a node.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Setting {
    /// Its name in the file, such as `web.listen`: a table and a key, or a key alone.
    pub name: &'static str,
    /// What its value is.
    pub kind: Kind,
    /// Its default.
    pub default_value: DefaultValue,
    /// What it is for, for operators: one line.
    pub says: &'static str,
}

/// Writes the table of settings, a row each: what it is for, its name, what its value is, and its default or, where it
/// has none, what a value looks like.
macro_rules! settings {
    ($(#[doc = $says:literal] $name:literal $kind:ident $(= $default:literal)? $(like $example:literal)?;)+) => {
        /// Every setting, in the order of the file: a table's own keys before the tables in it.
        pub static SETTINGS: [Setting; [$($name),+].len()] = [$(Setting {
            name: $name,
            kind: Kind::$kind,
            default_value: $(DefaultValue::Is($default))? $(DefaultValue::Nothing { example: $example })?,
            says: $says.trim_ascii(),
        }),+];
    };
}

settings! {
    /// The validator's name on the ledger; an observer has a name of its own.
    "name" Text like "operator-a";
    /// Free space in MiB below which the node does not take part; its database needs some to work.
    "disk_reserve_mib" Number = "512";
    /// How the log is written: text for people, json for programs.
    "log_format" LogForm = "text";
    /// Where members reach the node.
    "web.listen" Address = "127.0.0.1:8645";
    /// The address that people use, if it is not this machine's; requests for other hosts are refused.
    "web.public_url" Site like "https://ledger.example.org";
    /// The reverse proxy that is believed, by the last address in X-Forwarded-For, for whom it calls.
    "web.proxy" Machine like "127.0.0.1";
    /// Calls per second that one client address may make; a page counts as ten, and so may a call that takes long.
    "web.calls_per_second" Number = "200";
    /// Who may read the ledger here: public, or members, who sign each request or sign in.
    "web.readers" Readers = "public";
    /// The group that is meant where the ledger has several and none is named.
    "web.group" Name like "fg-dlt";
    /// Where people reach the nodes of other organisations, by their ids: invitations and mail lead there.
    "web.sites" Sites = "";
    /// Where this node listens for the others.
    "net.listen" Address = "0.0.0.0:26701";
    /// Where this node reaches the others, by their names on the ledger.
    "net.peers" Addresses = "";
    /// Where it reaches nodes that its ledger may not know yet, by the names that validators show prints.
    "net.entries" Addresses = "";
    /// The size in MiB of the largest document that the node keeps.
    "documents.largest_mib" Number = "64";
    /// The room in MiB for all documents together.
    "documents.quota_mib" Number = "20480";
    /// How much of that room the documents of one organisation may take, in percent.
    "documents.share_percent" Percent = "10";
    /// Who may read documents of which no record says it: public, or members of the group.
    "documents.readers" Readers = "members";
    /// Where machines ask for /livez, /readyz and /metrics.
    "ops.listen" Address = "127.0.0.1:9645";
    /// Whose vault this node is entrusted with; most nodes have none.
    "vault.organization" Name like "tsb";
    /// The vault's folder.
    "vault.folder" Path = "vault";
    /// To whom pages show its names, as the privacy notice says: restricted to secretariat and parent group, or members.
    "vault.readers" Entitled = "restricted";
    /// The parent group, if its validators may copy this vault; they then tell people what was signed in these pages.
    "vault.shared_with" Name like "tsag";
    /// The server that takes the mail of a node with a vault; TLS is demanded unless it is on this machine.
    "mail.server" MailServer like "smtp://mail.example.org:587";
    /// Whom mail comes from.
    "mail.from" Mailbox like "Secretariat <office@example.org>";
    /// A file with the user and the password for that server, a line each.
    "mail.credentials" Path like "keys/mail";
    /// The one node that sends notices and reminders, by its name.
    "mail.sender" Name like "secretariat";
    /// The addresses at which organisations are told what their passkeys have signed, by their ids.
    "mail.organizations" Mailboxes = "";
}

/// The default of a setting.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum DefaultValue {
    /// This value, as a variable would give it.
    Is(&'static str),
    /// Nothing; a value looks like this.
    Nothing {
        /// An example.
        example: &'static str,
    },
}

/// What the value of a setting is.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Kind {
    /// Any text.
    Text,
    /// The address of a site.
    Site,
    /// A name as records have it.
    Name,
    /// A whole number.
    Number,
    /// An IP address and a port.
    Address,
    /// An IP address.
    Machine,
    /// Addresses by names: a table of its own in the file.
    Addresses,
    /// A file or folder; from a file, relative to that file's folder.
    Path,
    /// How a log is written.
    LogForm,
    /// Who may read something.
    Readers,
    /// Who may read what is never public.
    Entitled,
    /// A part of something, in percent.
    Percent,
    /// Sites by names: a table of its own in the file.
    Sites,
    /// The address of a mail server.
    MailServer,
    /// An e-mail address.
    Mailbox,
    /// E-mail addresses by names: a table of its own in the file.
    Mailboxes,
}

/// Where a value stands.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum ValueSource {
    /// In the program.
    Default,
    /// In a file.
    File {
        /// The file.
        path: PathBuf,
        /// The line, counted from one.
        line: usize,
    },
    /// In a variable of the environment.
    Variable(String),
    /// In a flag, given without its hyphens.
    Flag(String),
}

impl fmt::Display for ValueSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Default => f.write_str("the default"),
            Self::File { path, line } => write!(f, "{} line {line}", path.display()),
            Self::Variable(name) => f.write_str(name),
            Self::Flag(name) => write!(f, "--{name}"),
        }
    }
}

impl Setting {
    /// Its variable in the environment, such as `PLENARY_WEB__LISTEN`.
    pub fn variable(&self) -> String {
        format!("PLENARY_{}", self.name.replace('.', "__").to_uppercase())
    }

    /// Its flag without the hyphens before it, such as `web.public-url`.
    pub fn flag(&self) -> String {
        self.name.replace('_', "-")
    }

    /// The value that holds where nothing else is set.
    pub fn default(&self) -> Option<Value> {
        match self.default_value {
            DefaultValue::Is(text) => self.kind.read(text),
            DefaultValue::Nothing { .. } => None,
        }
    }
}

impl Kind {
    /// What its values are, for people.
    pub const fn form(self) -> &'static str {
        match self {
            Self::Text => "a text",
            Self::Site => "http:// or https:// and a host name, perhaps with a port",
            Self::Name => "a name of lower-case letters, digits and hyphens",
            Self::Number => "a whole number",
            Self::Address => "an IP address and a port, such as 127.0.0.1:8645",
            Self::Machine => "an IP address, such as 192.0.2.1",
            Self::Addresses => "names and addresses, such as operator-a=192.0.2.1:26701, with commas between",
            Self::Path => "a path",
            Self::Sites => "names and sites, such as operator-a=https://ledger.example.org, with commas between",
            Self::MailServer => {
                "smtp:// or smtps:// and a host name, perhaps with a port; a password goes into mail.credentials"
            }
            Self::Mailbox => "an e-mail address",
            Self::Mailboxes => "names and e-mail addresses, such as tsb=office@example.org, with commas between",
            Self::LogForm => "text or json",
            Self::Readers => "public or members",
            Self::Entitled => "restricted or members",
            Self::Percent => "a whole number from 0 to 100",
        }
    }

    /// The value that a variable or a flag means.
    pub fn read(self, text: &str) -> Option<Value> {
        let value = match self {
            Self::Text
            | Self::Site
            | Self::Name
            | Self::Address
            | Self::Machine
            | Self::Path
            | Self::LogForm
            | Self::Entitled
            | Self::MailServer
            | Self::Mailbox
            | Self::Readers => Value::String(text.to_owned()),
            Self::Number | Self::Percent => Value::Integer(text.parse().ok()?),
            Self::Addresses | Self::Sites | Self::Mailboxes => {
                let pairs = text.split(',').map(str::trim).filter(|pair| !pair.is_empty());
                let rows = pairs.map(|pair| {
                    let (name, address) = pair.split_once('=')?;
                    Some((name.trim().to_owned(), Value::String(address.trim().to_owned())))
                });
                Value::Table(rows.collect::<Option<Table>>()?)
            }
        };
        self.admits(&value).then_some(value)
    }

    /// Whether `value` is one of its values.
    pub fn admits(self, value: &Value) -> bool {
        let is_address = |value: &Value| value.as_str().is_some_and(|text| text.parse::<SocketAddr>().is_ok());
        match self {
            Self::Text | Self::Path => value.as_str().is_some_and(|text| !text.is_empty()),
            Self::Site => value.as_str().is_some_and(|text| public_host(text).is_ok()),
            Self::LogForm => value.as_str().is_some_and(|text| ["text", "json"].contains(&text)),
            Self::Readers => value.as_str().is_some_and(|text| ["public", "members"].contains(&text)),
            Self::Entitled => value.as_str().is_some_and(|text| ["restricted", "members"].contains(&text)),
            Self::Percent => value.as_integer().is_some_and(|number| (0..=100).contains(&number)),
            Self::Name => value.as_str().is_some_and(|text| Name::parse(text).is_some()),
            Self::Number => value.as_integer().is_some_and(|number| u32::try_from(number).is_ok()),
            Self::Address => is_address(value),
            Self::MailServer => value.as_str().and_then(Server::parse).is_some(),
            Self::Mailbox => value.as_str().is_some_and(is_mailbox),
            Self::Sites => value.as_table().is_some_and(|table| table.values().all(|it| Self::Site.admits(it))),
            Self::Mailboxes => value.as_table().is_some_and(|table| table.values().all(|it| Self::Mailbox.admits(it))),
            Self::Machine => value.as_str().is_some_and(|text| text.parse::<IpAddr>().is_ok()),
            Self::Addresses => value.as_table().is_some_and(|table| table.values().all(is_address)),
        }
    }

    /// A value as people read it, and as a variable or a flag would give it.
    pub fn write(value: &Value) -> String {
        match value {
            Value::String(text) => text.clone(),
            Value::Table(table) => {
                let rows = table.iter().map(|(name, address)| format!("{name}={}", Self::write(address)));
                rows.collect::<Vec<_>>().join(",")
            }
            Value::Integer(_) | Value::Float(_) | Value::Boolean(_) | Value::Datetime(_) | Value::Array(_) => {
                value.to_string()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_rule_gives_the_variable_and_the_flag() {
        let default_value = DefaultValue::Nothing { example: "" };
        let setting = Setting { name: "web.public_url", kind: Kind::Text, default_value, says: "" };
        assert_eq!((setting.variable(), setting.flag()), ("PLENARY_WEB__PUBLIC_URL".into(), "web.public-url".into()));
    }

    #[test]
    fn a_value_is_what_it_should_be() {
        //    kind, text, is a value
        check(Kind::Text, "a b", true);
        check(Kind::Text, "", false);
        check(Kind::Site, "https://ledger.example.org", true);
        check(Kind::Site, "ledger.example.org", false);
        check(Kind::Name, "tsb", true);
        check(Kind::Name, "T S B", false);
        check(Kind::Number, "512", true);
        check(Kind::Number, "-1", false);
        check(Kind::Number, "4294967296", false);
        check(Kind::Address, "[::1]:8645", true);
        check(Kind::Address, "8645", false);
        check(Kind::Addresses, "", true);
        check(Kind::Addresses, "a=127.0.0.1:1,b=127.0.0.1:2", true);
        check(Kind::Addresses, "a=127.0.0.1", false);
        check(Kind::Addresses, "127.0.0.1:1", false);
        check(Kind::Path, "vault", true);
        check(Kind::Readers, "members", true);
        check(Kind::Readers, "restricted", false);
        check(Kind::Percent, "0", true);
        check(Kind::Percent, "100", true);
        check(Kind::Percent, "900", false);
        fn check(kind: Kind, text: &str, is_value: bool) {
            let read = kind.read(text);
            assert_eq!(read.is_some(), is_value, "{kind:?} {text:?}");
            assert!(read.is_none_or(|value| Kind::write(&value) == text), "{kind:?} {text:?}");
        }
    }
}
