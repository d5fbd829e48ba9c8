//! What can be typed. What it means is decided where it is done.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};

mod contribution;
mod deliverable;
mod dossier;
pub mod dry_run;
mod export;
pub mod forms;
mod meeting;
mod network;
mod nodes;
mod nouns;
mod records;
mod settings;
mod validators;
pub mod values;
mod vault;

pub use contribution::*;
pub use deliverable::*;
pub use dossier::*;
pub use export::*;
pub use meeting::*;
pub use network::*;
pub use nodes::*;
pub use nouns::*;
pub use records::*;
pub use settings::*;
pub use validators::*;
pub use vault::*;

/// Records of a standards focus group, which anyone can check.
#[derive(Debug, Parser)]
#[command(
    name = "plenary",
    version,
    disable_help_subcommand = true,
    arg_required_else_help = true,
    before_help = "Examples:\n  plenary status\n  plenary contribution submit usecase.docx --meeting 1 --title \"Use case\"\n  \
                   plenary verify usecase.docx",
    after_help = crate::exit::Exit::table()
)]
pub struct Arguments {
    /// What holds for every command.
    #[command(flatten)]
    pub options: Options,
    /// What to do.
    #[command(subcommand)]
    pub command: Command,
}

/// What holds for every command.
#[derive(Args, Clone, Debug, Default)]
#[command(next_help_heading = "Options of every command")]
pub struct Options {
    /// The node to ask [or PLENARY_NODE; default: one of the network last started here, else http://localhost:8645]
    #[arg(long, global = true, value_name = "URL")]
    pub node: Option<String>,
    /// The folder of a node of this machine, or of a network of nodes [or PLENARY_HOME]
    #[arg(long, global = true, value_name = "FOLDER")]
    pub home: Option<String>,
    /// The key to sign with, or the .pub file of one in an agent [or PLENARY_KEY]
    #[arg(long, global = true, value_name = "FILE")]
    pub key: Option<String>,
    /// The group, where the ledger has several [or PLENARY_GROUP]
    #[arg(long, global = true, value_name = "NAME")]
    pub group: Option<String>,
    /// The role to sign in, where it is not the usual one [or PLENARY_AS]
    #[arg(long = "as", global = true, value_name = "ROLE")]
    pub role: Option<String>,
    /// Who signs: a pid or an organisation, where the key does not tell [or PLENARY_WHO]
    #[arg(long, global = true, value_name = "ID")]
    pub who: Option<String>,
    /// Write data as one JSON document, and an error as well
    #[arg(long, global = true)]
    pub json: bool,
    /// Say nothing but errors
    #[arg(long, short, global = true)]
    pub quiet: bool,
    /// Never ask
    #[arg(long, global = true)]
    pub no_input: bool,
    /// Whether a record is only shown; `dry_run` says which commands can be asked for that.
    #[arg(skip)]
    pub dry_run: bool,
    /// Whether a person types this at a terminal.
    #[arg(skip)]
    pub is_attended: bool,
    /// How long to wait until a record is final, in seconds
    #[arg(long, global = true, value_name = "SECONDS", default_value_t = 30)]
    pub wait: u64,
}

/// What to do.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// With nodes of this machine.
    #[command(flatten)]
    Nodes(NodesCommand),
    /// With records of a ledger.
    #[command(flatten)]
    Ledger(LedgerCommand),
    /// With this program itself.
    #[command(flatten)]
    Program(ProgramCommand),
}

/// What belongs to the program and asks no node; packages bring what it writes.
#[derive(Debug, Subcommand)]
pub enum ProgramCommand {
    /// Write what lets a shell complete these commands
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
    /// Write a manual page for each command
    Man {
        /// The folder for them
        folder: PathBuf,
    },
}

/// What is done with records: in a session with a node, or with receipts alone.
#[derive(Debug, Subcommand)]
pub enum LedgerCommand {
    /// Say whether the ledger is of use, and which validators are missing
    Status(StatusArgs),
    /// List what waits for you, each with its command
    Next,
    /// Make and show keys
    #[command(subcommand)]
    Key(KeyVerb),
    /// Announce and show meetings
    #[command(subcommand)]
    Meeting(MeetingVerb),
    /// Register for a meeting
    Register(RegisterArgs),
    /// Show who takes part
    #[command(subcommand)]
    Participants(ParticipantsVerb),
    /// Submit and show contributions
    #[command(subcommand)]
    Contribution(ContributionVerb),
    /// Follow a deliverable to its approval by consensus
    #[command(subcommand)]
    Deliverable(DeliverableVerb),
    /// With what else the group keeps.
    #[command(flatten)]
    Noun(NounCommand),
    /// Fetch and read receipts
    #[command(subcommand)]
    Receipt(ReceiptVerb),
    /// Fetch dossiers: all records of one subject, with everything that it takes to check them
    #[command(subcommand)]
    Dossier(DossierVerb),
    /// Check a file, a receipt, a dossier, a whole ledger, or several nodes against each other
    Verify(VerifyArgs),
    /// Say which ledgers you trust
    #[command(subcommand)]
    Anchor(AnchorVerb),
    /// Show the signed head of the log
    #[command(subcommand)]
    Checkpoint(CheckpointVerb),
    /// Cosign heads of the log as an outside witness
    #[command(subcommand)]
    Witness(WitnessVerb),
    /// Write the log in forms that other programs read
    #[command(subcommand)]
    Export(ExportVerb),
    /// Look at what was recorded
    #[command(subcommand)]
    Records(RecordsVerb),
    /// Look at the blocks in which records became final
    #[command(subcommand)]
    Blocks(BlocksVerb),
    /// Sign and send a record file
    #[command(subcommand)]
    Record(RecordVerb),
    /// Call the node's JSON-RPC as programs do
    #[command(subcommand)]
    Rpc(RpcVerb),
    /// Change who validates, and show who does
    #[command(subcommand)]
    Validators(ValidatorsVerb),
    /// Keep what opens people's identity commitments, and erase it
    Vault(VaultArgs),
}

/// `status`
#[derive(Args, Debug)]
pub struct StatusArgs {
    /// Only say whether the node is ready, check by check
    #[arg(long)]
    pub ready: bool,
    /// Go on, with a line whenever something has changed
    #[arg(long, conflicts_with = "ready")]
    pub watch: bool,
}

/// `key`
#[derive(Debug, Subcommand)]
pub enum KeyVerb {
    /// Make a new key, one for each group
    New {
        /// Where to write it [default: ~/.ssh/plenary_GROUP_ed25519]
        #[arg(long, value_name = "FILE")]
        file: Option<String>,
        /// Do not protect it with a passphrase
        #[arg(long)]
        no_passphrase: bool,
    },
    /// List the keys in ~/.ssh that can sign records
    List,
    /// Show the public key that the secretariat enrols
    Show,
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::*;

    #[test]
    fn the_tree_is_sound() {
        Arguments::command().debug_assert();
    }

    #[test]
    fn verify_takes_a_file_or_a_subcommand() {
        let parse = |line: &str| Arguments::try_parse_from(line.split(' '));
        assert!(parse("plenary verify a.pdf --anchor none").is_ok());
        assert!(parse("plenary verify ledger --from http://a:1").is_ok());
        assert!(parse("plenary verify receipt a.receipt --anchor none").is_ok());
        assert!(parse("plenary verify").is_err());
        assert!(parse("plenary verify a.pdf ledger").is_err());
    }
}
