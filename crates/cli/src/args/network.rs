//! What can be typed about networks that several organisations run.

use std::{net::SocketAddr, path::PathBuf};

use clap::Subcommand;

/// What to do about a network.
#[derive(Debug, Subcommand)]
pub enum NetworkVerb {
    /// Found a network: make its genesis line out of the founders' requests, and an invitation for all of them
    Create {
        /// The founding form: what the network is founded on, as TOML
        #[arg(required_unless_present = "example")]
        form: Option<PathBuf>,
        /// The request of each founder, which plenary init has written
        #[arg(required_unless_present = "example")]
        requests: Vec<PathBuf>,
        /// Where to write the invitation
        #[arg(long, value_name = "FILE", required_unless_present = "example")]
        out: Option<PathBuf>,
        /// Print an example of the founding form
        #[arg(long)]
        example: bool,
    },
    /// Write the forms that register the founders with their keys, without which no validator can be replaced
    Register {
        /// The invitation
        invitation: PathBuf,
        /// The public key of each founder, ORGANISATION.pub
        #[arg(required = true)]
        keys: Vec<PathBuf>,
        /// The folder for the forms
        #[arg(long, value_name = "FOLDER")]
        out: PathBuf,
    },
    /// Write the form with which operators put the newest edition of the rules in force, as early as it can be
    Edition {
        /// How many minutes the operators need to sign it and send it
        #[arg(long, value_name = "MINUTES", default_value_t = 60)]
        within: u32,
        /// Where to write it
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
    /// Write an invitation for an organisation that joins a network which runs
    Invite {
        /// Where other nodes reach this one [default: net.listen]
        #[arg(long, value_name = "ADDRESS")]
        address: Option<SocketAddr>,
        /// Where to write it; for a ledger that continues another, a new folder with its log
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
    /// Go on with a ledger that has lost too many validators for good, from the home of a stopped node
    Continue {
        /// The home of that node
        #[arg(value_name = "HOME")]
        from: PathBuf,
        /// The request of each validator to be, which plenary init has written
        #[arg(required = true)]
        requests: Vec<PathBuf>,
        /// The new name of the log [default: the first one, a slash and a number]
        #[arg(long)]
        origin: Option<String>,
        /// What everybody who looks at the ledger is told [default: as before]
        #[arg(long)]
        notice: Option<String>,
        /// The new folder for the invitation and the log
        #[arg(long, value_name = "FOLDER")]
        out: PathBuf,
    },
    /// Take up an invitation, after comparing the ledger's fingerprint
    Join {
        /// The invitation, or the folder in which it came with the log of a ledger that continues another
        invitation: PathBuf,
        /// The fingerprint that was published, sha256:… [default: you are asked]
        #[arg(long, value_name = "ANCHOR")]
        anchor: Option<String>,
    },
    /// Show and check what a network is founded on
    #[command(subcommand)]
    Genesis(GenesisVerb),
}

/// What to do about a genesis line.
#[derive(Debug, Subcommand)]
pub enum GenesisVerb {
    /// Show what it is founded on, the validators and the fingerprint
    Show {
        /// An invitation or a genesis file [default: that of the home]
        file: Option<PathBuf>,
    },
    /// Check the fingerprint, and that this home's keys are those of its seat
    Verify {
        /// The fingerprint that was published, sha256:…
        anchor: String,
        /// An invitation or a genesis file [default: that of the home]
        file: Option<PathBuf>,
    },
}
