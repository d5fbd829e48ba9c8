//! What each command does; a noun that can be typed has a file, among those on its subject.
//!
//! | folder | commands about |
//! | --- | --- |
//! | `work` | the group's work: meetings, contributions, deliverables, and all else that it keeps |
//! | `evidence` | what proves a record: receipts, dossiers, signed heads, exports |
//! | `verify` | checking all of that, and whole ledgers |
//! | `nodes` | nodes and their networks: settings, backups, validators |
//! | `testnet` | networks on one machine, for trials, for the demonstration and for measurements |

use crate::{
    args::{Command, LedgerCommand, NodesCommand, Options, ProgramCommand},
    client::{machine::Machine, session::Session, settings::Settings},
    commands::{
        evidence::{anchor, blocks},
        nodes::init,
    },
    exit::Exit,
    problem::Problem,
    screen::Screen,
};

use self::{
    evidence::{checkpoint, dossier, export, receipt, records, witness},
    nodes::{backup, config, doctor, network, node, rpc, start, status, validators},
    testnet::demo,
    work::{contribution, deliverable, key, meeting, participants, record, registration, vault},
};

pub mod answer;
pub mod evidence;
pub mod next;
pub mod nodes;
pub mod program;
pub mod testnet;
pub mod verify;
pub mod work;

/// Carries out a command.
pub fn run(command: &Command, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match command {
        Command::Nodes(command) => with_nodes(command, options, machine, screen),
        Command::Ledger(command @ LedgerCommand::Witness(_)) => {
            // Its home is no node's, so that it does not tell which one to ask.
            let options = Options { home: None, ..options.clone() };
            with_ledger(command, &Session::open(Settings::gather(&options, machine)?, machine)?, screen)
        }
        Command::Ledger(command) => {
            with_ledger(command, &Session::open(Settings::gather(options, machine)?, machine)?, screen)
        }
        Command::Program(ProgramCommand::Completions { shell }) => program::complete(*shell, screen),
        Command::Program(ProgramCommand::Man { folder }) => program::describe(folder, screen),
    }
}

fn with_nodes(
    command: &NodesCommand,
    options: &Options,
    machine: &Machine,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    match command {
        NodesCommand::Demo(args) => demo::run(args, options, machine, screen),
        NodesCommand::Init(args) => init::run(args, options, machine, screen),
        NodesCommand::Start(args) => start::run(args, options, machine, screen),
        NodesCommand::Backup(verb) => backup::run(verb, options, machine, screen),
        NodesCommand::Doctor(args) => doctor::run(args, options, machine, screen),
        NodesCommand::Network(verb) => network::run(verb, options, machine, screen),
        NodesCommand::Config(verb) => config::run(verb, options, machine, screen),
        NodesCommand::Node(verb) => node::run(verb, options, machine, screen),
        NodesCommand::Testnet(args) => testnet::run(args, options, machine, screen),
    }
}

fn with_ledger(command: &LedgerCommand, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match command {
        LedgerCommand::Status(args) => status::run(args, session, screen),
        LedgerCommand::Next => next::run(session, screen),
        LedgerCommand::Key(verb) => key::run(verb, session, screen),
        LedgerCommand::Meeting(verb) => meeting::run(verb, session, screen),
        LedgerCommand::Register(args) => registration::run(args, session, screen),
        LedgerCommand::Participants(verb) => participants::run(verb, session, screen),
        LedgerCommand::Contribution(verb) => contribution::run(verb, session, screen),
        LedgerCommand::Deliverable(verb) => deliverable::run(verb, session, screen),
        LedgerCommand::Noun(command) => work::run(command, session, screen),
        LedgerCommand::Receipt(verb) => receipt::run(verb, session, screen),
        LedgerCommand::Dossier(verb) => dossier::run(verb, session, screen),
        LedgerCommand::Verify(args) => verify::run(args, session, screen),
        LedgerCommand::Anchor(verb) => anchor::run(verb, session, screen),
        LedgerCommand::Checkpoint(verb) => checkpoint::run(verb, session, screen),
        LedgerCommand::Witness(verb) => witness::run(verb, session, screen),
        LedgerCommand::Export(verb) => export::run(verb, session, screen),
        LedgerCommand::Records(verb) => records::run(verb, session, screen),
        LedgerCommand::Blocks(verb) => blocks::run(verb, session, screen),
        LedgerCommand::Record(verb) => record::run(verb, session, screen),
        LedgerCommand::Rpc(verb) => rpc::run(verb, session, screen),
        LedgerCommand::Validators(verb) => validators::run(verb, session, screen),
        LedgerCommand::Vault(args) => vault::run(args, session, screen),
    }
}
