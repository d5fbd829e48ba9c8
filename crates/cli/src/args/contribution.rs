//! What can be typed about contributions.

use std::path::PathBuf;

use clap::{Args, Subcommand};

use super::{DossierArgs, Entered};

/// `contribution`
#[derive(Debug, Subcommand)]
pub enum ContributionVerb {
    /// Submit a contribution to a meeting
    Submit(SubmitArgs),
    /// Submit a revision
    Revise {
        /// The contribution's number, such as DLT-I-001
        id: String,
        /// The whole contribution, revised
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// When the secretariat received it, such as 2017-10-05T09:00:00Z
        #[arg(long, value_name = "TIME")]
        received: Option<String>,
    },
    /// Withdraw a contribution; it keeps its number
    Withdraw {
        /// The contribution's number, such as DLT-I-001
        id: String,
        /// Why
        #[arg(long, value_parser = ["replaced", "mistake", "unsupported"])]
        reason: String,
    },
    /// List the contributions
    List {
        /// Only those for this meeting
        #[arg(long, value_name = "MEETING")]
        meeting: Option<String>,
    },
    /// Show a contribution and what the rules found
    Show {
        /// The contribution's number, such as DLT-I-001
        id: String,
    },
    /// Fetch the files of a contribution, as they are now
    Get {
        /// The contribution's number, such as DLT-I-001
        id: String,
        /// The folder for them [default: this one]
        #[arg(long, value_name = "FOLDER")]
        out: Option<PathBuf>,
    },
    /// Fetch the dossier of a contribution
    Dossier {
        /// The contribution's number, such as DLT-I-001
        id: String,
        /// What goes into it.
        #[command(flatten)]
        args: DossierArgs,
    },
}

/// `contribution submit`
#[derive(Args, Debug)]
pub struct SubmitArgs {
    /// The contribution, in one file or several
    #[arg(required = true)]
    pub files: Vec<PathBuf>,
    /// The meeting that it is for, such as 1
    #[arg(long, short)]
    pub meeting: String,
    /// Its title, which names no person
    #[arg(long, short)]
    pub title: String,
    /// What it is for
    #[arg(long, default_value = "proposal", value_parser = ["discussion", "information", "proposal", "administrative", "other"])]
    pub purpose: String,
    /// An organisation that it comes from; may be given several times
    #[arg(long, value_name = "ID")]
    pub source: Vec<String>,
    /// Its language
    #[arg(long, default_value = "en")]
    pub language: String,
    /// It does not use the template
    #[arg(long)]
    pub free_layout: bool,
    /// It states conditions of its own for distribution and use
    #[arg(long)]
    pub conditions: bool,
    /// It may be distributed and used without conditions; at a keyboard you are asked otherwise
    #[arg(long, conflicts_with = "conditions")]
    pub acknowledge_copyright: bool,
    /// What the secretariat states when it enters this for somebody
    #[command(flatten)]
    pub entered: Entered,
}
