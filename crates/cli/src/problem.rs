//! Why a command could not be carried out.
//!
//! Each problem says what happened, why with the thing named, what to do about
//! it, and by which rule; and each has one exit code.

use std::{
    collections::BTreeSet,
    io,
    path::{Path, PathBuf},
};

use plenary_core::{Digest, Object, PartialError, RecordError};
use plenary_input::error::InputError;
use plenary_node::{
    config::ConfigError,
    error::NodeError,
    home::{BrokenLink, HomeError, journal::JournalFileError, keyfile::KeyFileError},
    operations::backup::BackupError,
};
use plenary_procedure::meeting::attendee::ListedError;
use plenary_rpc::{answer::Obstacle, client::ClientError, fault::FaultData};
use plenary_vault::error::VaultError;
use thiserror::Error;

pub use self::{evidence::EvidenceProblem, key::KeyProblem, testnet::TestnetProblem};
use crate::{exit::Exit, text};

mod evidence;
mod exits;
mod key;
mod testnet;

/// Why a command could not be carried out.
#[derive(Debug, Error)]
pub enum Problem {
    /// What was typed is not of the form that it should have.
    #[error("{what}")]
    Usage {
        /// What is wrong.
        what: String,
        /// What to do.
        remedy: String,
    },
    /// A settings file is wrong.
    #[error("the settings cannot be used")]
    Settings {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        why: String,
    },
    /// There is no home folder.
    #[error("no home folder is known")]
    NoHome,
    /// A key cannot be used.
    #[error(transparent)]
    Key(#[from] KeyProblem),
    /// A file is not there.
    #[error("there is no such file")]
    FileMissing {
        /// The file.
        path: PathBuf,
    },
    /// A file may well exist, and is out of reach.
    #[error("there is no such file")]
    FileAway(BrokenLink),
    /// A file cannot be read or written.
    #[error("the file cannot be used")]
    File {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// A file is there already.
    #[error("there is such a file already")]
    FileExists {
        /// The file.
        path: PathBuf,
    },
    /// A verified head cannot be kept for the next time.
    #[error("the verified head cannot be kept, by which a rewritten ledger is found the next time")]
    HeadNotKept(Box<Self>),
    /// Something is in the way that must not be moved away or replaced.
    #[error("{what}")]
    Taken {
        /// What is there.
        what: String,
        /// What to do.
        remedy: String,
    },
    /// The ledger holds no such thing.
    #[error("{what}")]
    NotFound {
        /// What is not there.
        what: String,
        /// What to do.
        remedy: String,
    },
    /// The record cannot be written, or is too large.
    #[error("the record cannot be sent")]
    Record(#[from] RecordError),
    /// The record file is not what it should be at this step.
    #[error("{what}")]
    RecordStep {
        /// What is wrong.
        what: String,
        /// What to do.
        remedy: String,
    },
    /// The chair cannot determine yet.
    #[error("{deliverable} cannot be concluded")]
    InTheWay {
        /// The deliverable.
        deliverable: String,
        /// What stands in the way; nothing where there is no call to conclude.
        obstacles: Vec<Obstacle>,
    },
    /// A node gave no answer, or refused.
    #[error("{}", message_of_node(.0))]
    Node(#[from] ClientError),
    /// A record would be for another ledger than the person trusts.
    #[error("this is not the ledger that you trust")]
    OtherLedger {
        /// The ledger that the record would be for.
        found: Digest,
        /// One that is trusted.
        trusted: Digest,
    },
    /// A file is not the document that was asked for.
    #[error("what came is another document")]
    OtherContent {
        /// The digest that was asked for.
        expected: Digest,
        /// That of the file.
        found: Digest,
    },
    /// A node's receipt or dossier is not what it should be.
    #[error(transparent)]
    Evidence(#[from] EvidenceProblem),
    /// No node takes orders there, or none from this person.
    #[error("no node takes orders there")]
    Orders {
        /// The socket.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// The record is on its way and not final yet.
    #[error("the record was sent and is not final yet")]
    Pending {
        /// The record.
        id: Digest,
        /// What to ask later.
        later: String,
    },
    /// The node went silent while it may have had the record.
    #[error("it is not known whether the record was recorded")]
    Unsettled {
        /// How the node failed.
        error: ClientError,
        /// The file with the record as it was sent.
        record: PathBuf,
    },
    /// The receipt is not there yet.
    #[error("no quorum of validators has signed this part of the log yet")]
    NotCosigned {
        /// What to ask later.
        later: String,
    },
    /// The person said no.
    #[error("{0}")]
    Declined(&'static str),
    /// A verdict that says what is wrong was written already.
    #[error("not verified")]
    Told(Exit),
    /// Output could not be written.
    #[error("the output could not be written")]
    Output(io::Error),
    /// A network on this machine cannot be used.
    #[error(transparent)]
    Testnet(#[from] TestnetProblem),
    /// A node of this machine does not start, or stopped, or one of its files cannot be used.
    #[error(transparent)]
    LocalNode(Box<NodeError>),
    /// A backup cannot be made, checked or restored.
    #[error(transparent)]
    Backup(#[from] BackupError),
    /// The vault does not do what it was asked.
    #[error(transparent)]
    Vault(#[from] VaultError),
    /// A file does not prove that somebody is on a list of participants.
    #[error("{0}")]
    Unlisted(#[from] ListedError),
    /// Something that should not happen.
    #[error("something went wrong that should not")]
    Defect(&'static str),
}

/// The beginning of the line that says what to do.
const DO: &str = "do: ";

/// The reason, the remedy and the rule, which stand below the headline.
#[derive(Debug, Default)]
struct Explanation {
    why: Option<String>,
    remedy: Option<String>,
    rule: Option<String>,
}

impl Explanation {
    fn new(why: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { why: Some(why.into()), remedy: Some(remedy.into()), rule: None }
    }

    fn remedy(remedy: &str) -> Self {
        Self { remedy: Some(remedy.to_owned()), ..Self::default() }
    }
}

impl From<NodeError> for Problem {
    fn from(error: NodeError) -> Self {
        Self::LocalNode(Box::new(error))
    }
}

impl From<ConfigError> for Problem {
    fn from(error: ConfigError) -> Self {
        NodeError::from(error).into()
    }
}

impl From<HomeError> for Problem {
    fn from(error: HomeError) -> Self {
        NodeError::from(error).into()
    }
}

impl From<KeyFileError> for Problem {
    fn from(error: KeyFileError) -> Self {
        HomeError::from(error).into()
    }
}

impl From<JournalFileError> for Problem {
    fn from(error: JournalFileError) -> Self {
        NodeError::from(error).into()
    }
}

impl From<PartialError> for Problem {
    fn from(error: PartialError) -> Self {
        let remedy = match error {
            PartialError::Record(error) => return Self::Record(error),
            PartialError::SignedTwice(_) => "let the next signer sign with another key",
            PartialError::Missing(_) => "pass the file on; they sign it with plenary record sign FILE",
        };
        Self::RecordStep { what: error.to_string(), remedy: remedy.to_owned() }
    }
}

impl From<InputError> for Problem {
    fn from(InputError { what, remedy }: InputError) -> Self {
        Self::usage(what, remedy)
    }
}

impl Problem {
    /// A usage problem.
    pub fn usage(what: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self::Usage { what: what.into(), remedy: remedy.into() }
    }

    /// Something that is not there.
    pub fn not_found(what: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self::NotFound { what: what.into(), remedy: remedy.into() }
    }

    /// Something that is there, and is to stay.
    pub fn taken(what: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self::Taken { what: what.into(), remedy: remedy.into() }
    }

    /// A file that could not be read or written.
    pub fn file(path: impl Into<PathBuf>, error: io::Error) -> Self {
        let path = path.into();
        let kind = error.kind();
        if kind == io::ErrorKind::NotFound {
            BrokenLink::on_the_way_to(&path).map_or(Self::FileMissing { path }, Self::FileAway)
        } else if kind == io::ErrorKind::AlreadyExists {
            Self::FileExists { path }
        } else {
            Self::File { path, error }
        }
    }

    /// Whether a node refused the call for this reason.
    pub fn is_refusal(&self, reason: &str) -> bool {
        matches!(self, Self::Node(ClientError::Refused { data, .. }) if data.reason == reason)
    }

    /// The exit code.
    pub fn exit(&self) -> Exit {
        match self {
            Self::Usage { .. } | Self::Record(_) | Self::RecordStep { .. } => Exit::Usage,
            Self::Settings { .. } | Self::NoHome | Self::OtherLedger { .. } => Exit::Configuration,
            Self::Testnet(error) => error.exit(),
            Self::HeadNotKept(problem) => problem.exit(),
            Self::LocalNode(error) => exits::of_node(error),
            Self::Key(KeyProblem::Exists { .. }) | Self::FileExists { .. } | Self::Taken { .. } => Exit::Conflict,
            Self::Key(_) | Self::File { .. } => Exit::Key,
            Self::FileMissing { .. } | Self::FileAway(_) | Self::NotFound { .. } => Exit::NotFound,
            Self::Node(ClientError::Address(_)) => Exit::Configuration,
            Self::Node(ClientError::Unsigned { .. }) => Exit::Key,
            Self::Node(ClientError::Refused { code, data }) => Exit::of_fault(*code, data),
            Self::Node(
                ClientError::Unreachable(_)
                | ClientError::Untrusted { .. }
                | ClientError::TimedOut { .. }
                | ClientError::Protocol { .. },
            ) => Exit::Unreachable,
            Self::Orders { error, .. } if error.kind() == io::ErrorKind::PermissionDenied => Exit::Key,
            Self::Orders { .. } | Self::Unsettled { .. } => Exit::Unreachable,
            Self::Backup(error) => exits::of_backup(error),
            Self::Vault(error) => exits::of_vault(error),
            Self::InTheWay { .. } => Exit::Refused,
            Self::OtherContent { .. } | Self::Unlisted(ListedError::Proof(_)) => Exit::ContentDiffers,
            Self::Evidence(problem) => problem.exit(),
            Self::Unlisted(ListedError::Line(_) | ListedError::Form) => Exit::Usage,
            Self::Pending { .. } => Exit::Pending,
            Self::NotCosigned { .. } => Exit::NotReady,
            Self::Declined(_) => Exit::Interrupted,
            Self::Told(exit) => *exit,
            Self::Output(_) | Self::Defect(_) => Exit::Unexpected,
        }
    }

    /// What happened, in one line.
    fn headline(&self) -> String {
        let said = self.to_string();
        let has_explanation = matches!(self, Self::Testnet(_) | Self::LocalNode(_) | Self::Backup(_) | Self::Vault(_));
        if has_explanation { said.lines().next().unwrap_or_default().to_owned() } else { said }
    }

    /// What is behind it, for the message of something that has failed with it.
    pub fn cause(&self) -> String {
        match self.explanation().why {
            Some(why) => format!("{}: {why}", self.headline()),
            None => self.headline(),
        }
    }

    /// The whole message, as people read it.
    pub fn message(&self) -> String {
        let explanation = self.explanation();
        let mut text = format!("error: {}\n", self.headline());
        for (label, part) in [("", explanation.why), (DO, explanation.remedy), ("rule: ", explanation.rule)] {
            for line in part.iter().flat_map(|part| part.lines()) {
                text.push_str(&format!("  {label}{line}\n"));
            }
        }
        text
    }

    /// The message for programs.
    pub fn to_json(&self) -> Object {
        let explanation = self.explanation();
        let mut error = Object::from_iter([
            ("exit_code".to_owned(), self.exit().code().into()),
            ("message".to_owned(), self.headline().into()),
        ]);
        if let Self::Node(ClientError::Refused { code, data }) = self {
            error.insert("code".to_owned(), (*code).into());
            error.insert("reason".to_owned(), data.reason.as_str().into());
        }
        let parts = [("why", explanation.why), ("remedy", explanation.remedy), ("rule", explanation.rule)];
        error.extend(parts.into_iter().filter_map(|(name, part)| Some((name.to_owned(), part?.into()))));
        Object::from_iter([("error".to_owned(), error.into())])
    }

    fn explanation(&self) -> Explanation {
        match self {
            Self::Usage { remedy, .. }
            | Self::NotFound { remedy, .. }
            | Self::Taken { remedy, .. }
            | Self::RecordStep { remedy, .. } => Explanation::remedy(remedy),
            Self::InTheWay { deliverable, obstacles } => explanation_of_obstacles(deliverable, obstacles),
            Self::Settings { path, why } => Explanation::new(
                format!("{}: {}", path.display(), why.trim_end()),
                "correct the file; its settings are node, key, group, as and who",
            ),
            Self::NoHome => Explanation::remedy("set HOME, or XDG_CONFIG_HOME and XDG_DATA_HOME"),
            Self::Node(error) => explanation_of_node(error),
            Self::Orders { path, error } => explanation_of_orders(path, error),
            Self::Record(error) => Explanation::new(error.to_string(), "correct what is named and try again"),
            Self::File { path, error } => {
                Explanation::new(format!("{}: {error}", path.display()), remedy_of_file(error.kind()))
            }
            Self::HeadNotKept(problem) => {
                Explanation::new(problem.cause(), "set XDG_DATA_HOME to a lasting folder that you can write to")
            }
            Self::FileMissing { path } => Explanation::new(path.display().to_string(), "check the path"),
            Self::FileAway(broken) => Explanation::new(broken.to_string(), BrokenLink::REMEDY),
            Self::FileExists { path } => {
                Explanation::new(path.display().to_string(), "give another path, or move that file away")
            }
            Self::Pending { id, later } => Explanation::new(
                format!("record {id} may still become final until it expires; it must not be signed again"),
                later,
            ),
            Self::Unsettled { error, record } => Explanation::new(
                format!("{error}\nsigned anew, it could be recorded twice"),
                format!(
                    "plenary record submit {}    (to any node: it is taken once, and gives the receipt)",
                    text::quoted(record)
                ),
            ),
            Self::OtherLedger { found, trusted } => Explanation::new(
                format!("the record would be for {found}\nyou trust {trusted}"),
                "ask a node of your ledger with --node; if a printed circular names the other one, plenary anchor add it",
            ),
            Self::OtherContent { expected, found } => Explanation::new(
                format!("{expected} was asked for, and {found} came"),
                "ask again, or another node; what came was deleted",
            ),
            Self::Evidence(problem) => problem.explanation(),
            Self::NotCosigned { later } => Explanation::remedy(later),
            Self::Unlisted(_) => {
                Explanation::remedy("check the list's meeting, or ask the secretariat for the entry again")
            }
            Self::Testnet(_) | Self::LocalNode(_) | Self::Backup(_) | Self::Vault(_) => {
                explanation_of_lines(&self.to_string())
            }
            Self::Declined(_) => Explanation::remedy("type it again, and answer y to go on"),
            Self::Told(_) => Explanation::default(),
            Self::Output(error) => Explanation { why: Some(error.to_string()), ..Explanation::default() },
            Self::Defect(what) => Explanation::new(*what, "tell the makers of this program, with what you typed"),
            Self::Key(problem) => problem.explanation(),
        }
    }
}

fn explanation_of_obstacles(deliverable: &str, obstacles: &[Obstacle]) -> Explanation {
    if obstacles.is_empty() {
        let remedy = format!("plenary deliverable show {deliverable} tells where it stands");
        return Explanation::new("no call on it awaits its outcome", remedy);
    }
    let messages: Vec<&str> = obstacles.iter().map(|obstacle| obstacle.message.as_str()).collect();
    let clauses: BTreeSet<&str> = obstacles.iter().map(|obstacle| obstacle.clause.as_str()).collect();
    Explanation {
        why: Some(messages.join("\n")),
        remedy: Some(format!("plenary deliverable show {deliverable} --objections")),
        rule: Some(Vec::from_iter(clauses).join("\n")),
    }
}

fn explanation_of_orders(path: &Path, error: &io::Error) -> Explanation {
    let remedy = if error.kind() == io::ErrorKind::PermissionDenied {
        "type it with sudo, or join the group of the node's user"
    } else {
        "start the node, or give its folder with --home"
    };
    Explanation::new(format!("{}: {error}", path.display()), remedy)
}

/// Takes an error of the node crate apart: below its headline stand reasons, and remedies that are marked.
fn explanation_of_lines(said: &str) -> Explanation {
    let lines = || said.lines().skip(1).map(str::trim_start);
    let joined = |lines: Vec<&str>| (!lines.is_empty()).then(|| lines.join("\n"));
    Explanation {
        why: joined(lines().filter(|line| !line.starts_with(DO)).collect()),
        remedy: joined(lines().filter_map(|line| line.strip_prefix(DO)).collect()),
        rule: None,
    }
}

fn message_of_node(error: &ClientError) -> String {
    match error {
        ClientError::Refused { code, data } if *code < 0 => format!("the node refused: {}", data.message),
        ClientError::Refused { data, .. } => data.message.clone(),
        ClientError::Unsigned { why, .. } => format!("the node refused: {why}"),
        ClientError::Address(_)
        | ClientError::Unreachable(_)
        | ClientError::Untrusted { .. }
        | ClientError::TimedOut { .. }
        | ClientError::Protocol { .. } => error.to_string(),
    }
}

/// How the address of a node begins that whoever asks can start.
const OWN_MACHINE: [&str; 3] = ["http://localhost:", "http://127.0.0.1:", "http://[::1]:"];

fn explanation_of_node(error: &ClientError) -> Explanation {
    match error {
        ClientError::Address(_) => {
            Explanation::remedy("give the node with --node https://HOST, --node http://HOST:PORT or PLENARY_NODE")
        }
        ClientError::Unreachable(url) if OWN_MACHINE.iter().any(|own| url.starts_with(own)) => {
            Explanation::remedy("start the node, or give another with --node http://HOST:PORT or PLENARY_NODE")
        }
        ClientError::Unreachable(_) => Explanation::remedy(
            "check the address and this machine's connection, or ask who runs the node; --node or PLENARY_NODE gives another",
        ),
        ClientError::Untrusted { .. } => Explanation::remedy(
            "check the address; SSL_CERT_FILE can name a certificate that your organisation made itself",
        ),
        ClientError::TimedOut { .. } => Explanation::remedy("try again, or ask another node with --node"),
        ClientError::Unsigned { .. } => Explanation::remedy("sign as who you are: --key, --who and --group say it"),
        ClientError::Protocol { .. } => {
            Explanation::remedy("check the address, and that node and program have one version")
        }
        ClientError::Refused { data, .. } => Explanation {
            why: facts(data),
            remedy: typed_instead(&data.reason)
                .map(str::to_owned)
                .or_else(|| Some(data.remedy.clone()).filter(|remedy| !remedy.is_empty())),
            rule: Some(data.rule.clone()).filter(|rule| !rule.is_empty()),
        },
    }
}

/// What helps if a file cannot be used.
fn remedy_of_file(kind: io::ErrorKind) -> &'static str {
    if matches!(kind, io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded) {
        "make room on that disk, or write to another"
    } else if kind == io::ErrorKind::FileTooLarge {
        "check that it is the file that you mean"
    } else {
        "check the path and its permissions"
    }
}

/// The command to type, where the node's own remedy names methods for programs.
fn typed_instead(reason: &str) -> Option<&'static str> {
    match reason {
        "no_such_block" => Some("plenary blocks list shows those that there are"),
        "no_such_organization" => Some("plenary organization list shows those that there are"),
        "no_such_record" => Some("plenary records list shows those that there are"),
        "no_such_subject" => Some(
            "a subject has a kind and a name, such as deliverable/D1.1; plenary records show tells those of a record",
        ),
        "no_such_group" => Some("give the group with --group NAME"),
        "no_such_meeting" => Some("plenary meeting list shows those that there are"),
        "no_such_participant" => Some("plenary participants list shows those that there are"),
        "no_such_contribution" => Some("plenary contribution list shows those that there are"),
        "no_such_deliverable" => Some("plenary deliverable list shows those that there are"),
        "no_such_working_group" => Some("plenary wg list shows those that there are"),
        "no_such_decision" => Some("plenary decision list shows those that there are"),
        "no_such_action" => Some("plenary action list shows those that there are"),
        "no_such_report" => Some("plenary report list shows those that there are"),
        "no_such_event" => Some("plenary event list shows those that there are"),
        "no_such_document" => Some("plenary document list shows those that there are"),
        "no_such_proposal" => Some("plenary proposal list shows those that there are"),
        "no_such_disclosure" => Some("plenary ipr list shows those that there are"),
        "no_such_liaison" => Some("plenary liaison list shows those that there are"),
        "not_signed" => Some(
            "sign with --key FILE, and say who you are with --who ID, for a pid with --group NAME as well; \
             ~/.config/plenary/config.toml can hold key, who and group",
        ),
        "node_syncing" => Some("wait until plenary status says READY, or ask another node with --node"),
        _ => None,
    }
}

/// The facts of a refusal and the validators that are missing, a line each.
fn facts(data: &FaultData) -> Option<String> {
    let mut lines: Vec<String> = data.facts.iter().map(|(name, value)| text::fact(name, value)).collect();
    if !data.missing.is_empty() {
        lines.push(format!("missing: {}", data.missing.join(", ")));
    }
    (!lines.is_empty()).then(|| lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_readable_key_file_names_the_chmod() {
        let problem = Problem::from(KeyProblem::Readable { path: "/home/a/.ssh/id_ed25519".into(), mode: 0o644 });
        assert_eq!(
            problem.message(),
            "error: the key file can be read by others\n  /home/a/.ssh/id_ed25519 has mode 0644\n  \
             do: chmod 600 /home/a/.ssh/id_ed25519\n"
        );
        assert_eq!(problem.exit(), Exit::Key);
    }

    #[test]
    fn the_remedy_for_a_file_fits_its_cause() {
        for (kind, remedy) in [
            (io::ErrorKind::StorageFull, "do: make room"),
            (io::ErrorKind::QuotaExceeded, "do: make room"),
            (io::ErrorKind::FileTooLarge, "do: check that it is the file"),
            (io::ErrorKind::PermissionDenied, "do: check the path"),
        ] {
            let said = Problem::file("a.tar", kind.into()).message();
            assert!(said.contains(remedy), "{said}");
        }
    }

    #[test]
    fn nobody_is_told_to_start_a_node_of_others() {
        for (url, remedy) in
            [("http://localhost:8645", "do: start the node"), ("https://ledger.example.org", "do: check the address")]
        {
            let said = Problem::Node(ClientError::Unreachable(url.into())).message();
            assert!(said.contains(remedy), "{said}");
        }
    }

    #[test]
    fn a_refusal_shows_rule_and_remedy() {
        let data = FaultData {
            reason: "objection_open".into(),
            message: "objection D1.1-OBJ-1 has not been disposed of".into(),
            remedy: "dispose of it with a reason".into(),
            rule: "ToR 2.12 (2017)".into(),
            docs: String::new(),
            retry_after_ms: None,
            missing: Vec::new(),
            facts: Object::new(),
        };
        let problem = Problem::Node(ClientError::Refused { code: 1_003, data: Box::new(data) });
        assert_eq!(
            problem.message(),
            "error: objection D1.1-OBJ-1 has not been disposed of\n  do: dispose of it with a reason\n  \
             rule: ToR 2.12 (2017)\n"
        );
        assert_eq!(problem.exit(), Exit::Refused);
    }
}
