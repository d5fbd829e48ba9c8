//! What can be typed about the nodes of this machine.

use std::{net::SocketAddr, path::PathBuf};

use clap::{Args, Subcommand};

use super::{
    network::NetworkVerb,
    settings::{ConfigVerb, SettingFlags},
    validators::DemandArgs,
};

/// What is done with nodes of this machine; it asks no ledger.
#[derive(Debug, Subcommand)]
pub enum NodesCommand {
    /// Start four validators on this machine and play FG DLT's records to them
    Demo(DemoArgs),
    /// Make the home of a node: its keys and node.toml
    Init(InitArgs),
    /// Run a node until it is interrupted
    Start(StartArgs),
    /// Make, check and restore backups of a node
    #[command(subcommand)]
    Backup(BackupVerb),
    /// Show and check the settings of a node
    #[command(subcommand)]
    Config(ConfigVerb),
    /// Find out why something does not work, and what helps
    Doctor(DoctorArgs),
    /// Found a network of several organisations, and join one
    #[command(subcommand)]
    Network(NetworkVerb),
    /// Give a node of this machine an order
    #[command(subcommand)]
    Node(NodeVerb),
    /// Run a network of nodes on this machine
    Testnet(TestnetArgs),
}

/// `demo`
#[derive(Args, Debug)]
pub struct DemoArgs {
    /// Stop once everything has been played
    #[arg(long)]
    pub exit: bool,
}

/// `init`
#[derive(Args, Debug)]
#[command(mut_arg("name", |name| name.required(true)))]
pub struct InitArgs {
    /// The organisation that runs it
    #[arg(long)]
    pub org: String,
    /// Where other nodes will call it; it listens there as well, if this machine has the address and net.listen says nothing else
    #[arg(long)]
    pub address: Option<SocketAddr>,
    /// The node's name, and what else node.toml shall hold.
    #[command(flatten)]
    pub settings: SettingFlags,
}

/// `start`
#[derive(Args, Debug)]
pub struct StartArgs {
    /// Follow without signing anything, even with a seat
    #[arg(long)]
    pub observer: bool,
    /// Settings for this time.
    #[command(flatten)]
    pub settings: SettingFlags,
}

/// `doctor`
#[derive(Args, Debug)]
pub struct DoctorArgs {
    /// Settings to be tried.
    #[command(flatten)]
    pub settings: SettingFlags,
}

/// `node`: an order to a node of this machine
#[derive(Debug, Subcommand)]
pub enum NodeVerb {
    /// Say what the node logs, or have it log something else until it is started again
    Log {
        /// A level, or TARGET=LEVEL, or several with commas, such as info,plenary_net=debug
        filter: Option<String>,
    },
    /// Stop the node, and wait until it has come to its end
    Stop,
    /// Put the ledger of a stopped node aside, so that it gets all of it from the others again and keeps its seat
    Refetch,
}

/// What to do with backups of a node.
#[derive(Debug, Subcommand)]
pub enum BackupVerb {
    /// Make a backup of a node, which may run meanwhile
    Create {
        /// The new folder of the backup
        folder: PathBuf,
    },
    /// Check everything in a backup, from the genesis line on
    Verify {
        /// The folder of the backup
        folder: PathBuf,
    },
    /// Make the home of a node out of a backup; it follows the others until it has a seat again
    Restore {
        /// The folder of the backup
        folder: PathBuf,
    },
}

/// `testnet`
#[derive(Args, Debug)]
pub struct TestnetArgs {
    /// What to do with it.
    #[command(subcommand)]
    pub verb: TestnetVerb,
}

/// What to do with a network.
#[derive(Debug, Subcommand)]
pub enum TestnetVerb {
    /// Start all nodes, founding the network if there is none
    Up {
        /// How many validators a new network has
        #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u8).range(1..=21))]
        validators: u8,
        /// Leave a new network without records, under the first edition of the rules, as a founding does
        #[arg(long)]
        bare: bool,
        /// Who must cosign checkpoints of a new network as well.
        #[command(flatten)]
        demand: DemandArgs,
    },
    /// Stop all nodes
    Down,
    /// Stop nodes
    Stop {
        /// Their names
        #[arg(required = true)]
        names: Vec<String>,
    },
    /// Start nodes
    Start {
        /// Their names
        #[arg(required = true)]
        names: Vec<String>,
    },
    /// List the nodes and their processes
    List,
    /// Show the last lines that a node has logged
    Logs {
        /// Its name
        name: String,
    },
    /// Stop all nodes and delete everything they recorded
    Reset {
        /// Delete without asking
        #[arg(long, short)]
        yes: bool,
    },
    /// Measure how fast four validators of a throw-away network are on this machine
    Bench(BenchArgs),
    /// Measure how large receipts and a dossier are, and how fast they are verified, in logs made without a network
    Weigh {
        /// Entries of each log
        #[arg(default_values_t = [1_000, 100_000], value_parser = clap::value_parser!(u64).range(1_000..=10_000_000))]
        entries: Vec<u64>,
    },
}

/// `testnet bench`
#[derive(Args, Debug)]
pub struct BenchArgs {
    /// How long each measurement takes
    #[arg(long, value_name = "SECONDS", default_value_t = 15, value_parser = clap::value_parser!(u16).range(1..=600))]
    pub seconds: u16,
    /// Records per second of the first measurement
    #[arg(long, value_name = "NUMBER", default_value_t = 100, value_parser = clap::value_parser!(u16).range(1..))]
    pub rate: u16,
    /// How many participants sign
    #[arg(long, value_name = "NUMBER", default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..=1_000))]
    pub signers: u16,
    /// How many participants there are once rate and latency are measured; all of them sign from then on
    #[arg(long, value_name = "NUMBER", default_value_t = 0)]
    pub participants: u16,
    /// How many organisations there are by then; participants belong to them, and contributions name them as sources
    #[arg(long, alias = "organizations", value_name = "NUMBER", default_value_t = 0)]
    pub organisations: u16,
    /// How many positions they then state in one call
    #[arg(long, value_name = "NUMBER", default_value_t = 0)]
    pub positions: u32,
    /// Records in one call while the validators are saturated, and in one measurement of latency
    #[arg(long, value_name = "NUMBER", default_value_t = 20, value_parser = clap::value_parser!(u16).range(1..=100))]
    pub batch: u16,
    /// Records on their way at once while the validators are saturated
    #[arg(long, value_name = "NUMBER", default_value_t = 8_000)]
    pub in_flight: u32,
    /// How many validators a new network has
    #[arg(long, value_name = "NUMBER", default_value_t = 4, value_parser = clap::value_parser!(u8).range(4..=21))]
    pub validators: u8,
    /// Go on with the network that an earlier run has kept in --home
    #[arg(long, conflicts_with = "validators")]
    pub kept: bool,
    /// Keep the validators saturated until the ledger has so many records
    #[arg(long, value_name = "NUMBER")]
    pub records: Option<u64>,
    /// Further measurements, with commas between them
    #[arg(long, value_name = "TRIAL", value_delimiter = ',')]
    pub also: Vec<BenchTrial>,
}

/// What `testnet bench` measures when it is asked to.
#[derive(Clone, Copy, Debug, Eq, PartialEq, clap::ValueEnum)]
pub enum BenchTrial {
    /// Twice as many records are offered as the validators take
    Overload,
    /// One validator is killed
    Dead,
    /// One validator stands still with its connections open, as when its machine loses power
    Frozen,
    /// A node is started again, and shows its pages
    Pages,
    /// A node gets the whole ledger from the others
    CatchUp,
}
