//! What can be typed about meetings and those who take part.

use std::path::PathBuf;

use clap::{Args, Subcommand};

use super::DossierArgs;

/// `meeting`
#[derive(Debug, Subcommand)]
pub enum MeetingVerb {
    /// Announce a meeting, after showing its calendar
    Announce {
        /// The notice, as TOML
        #[arg(required_unless_present = "example")]
        file: Option<PathBuf>,
        /// Print an example of the file
        #[arg(long)]
        example: bool,
        /// Sign without asking
        #[arg(long, short)]
        yes: bool,
    },
    /// List the meetings
    List,
    /// Show a meeting, its deadlines and what the rules found
    Show {
        /// The meeting, such as 1
        id: String,
    },
    /// Fetch the dossier of a meeting
    Dossier {
        /// The meeting, such as 1
        id: String,
        /// What goes into it.
        #[command(flatten)]
        args: DossierArgs,
    },
}

/// `register`
#[derive(Args, Debug)]
pub struct RegisterArgs {
    /// The meeting, such as 1
    pub meeting: String,
    /// How to take part
    #[arg(long, value_parser = ["onsite", "remote"])]
    pub mode: String,
    /// What the secretariat states when it enters this for somebody
    #[command(flatten)]
    pub entered: Entered,
}

/// What the secretariat states when it enters a record for somebody.
#[derive(Args, Clone, Debug, Default)]
pub struct Entered {
    /// For whom the secretariat enters this, by pid
    #[arg(long = "for-participant", value_name = "PID")]
    pub participant: Option<String>,
    /// When the secretariat received it, such as 2017-10-05T09:00:00Z
    #[arg(long, value_name = "TIME")]
    pub received: Option<String>,
}

/// `participants`
#[derive(Debug, Subcommand)]
pub enum ParticipantsVerb {
    /// List the participants of the group, or those of a meeting
    List {
        /// The meeting, such as 1
        meeting: Option<String>,
    },
    /// Show a participant, and the records about it
    Show {
        /// The participant, by pid
        id: String,
    },
    /// Show the list that was reported to the parent group
    Report,
    /// Count a list that the secretariat keeps, and write the form that puts its root on record
    Count {
        /// The list, as CSV or XLSX with the columns mode and, as far as known, pid, name, affiliation, category,
        /// country, organization
        file: PathBuf,
        /// The meeting whose attendance it is [default: it is reported to the parent group]
        #[arg(long, value_name = "MEETING")]
        meeting: Option<String>,
        /// The vault in which the names of a list without pids are looked up [default: your own, if you have one]
        #[arg(long, value_name = "FOLDER")]
        vault: Option<PathBuf>,
        /// Where to write the form, the list with its salts, and for each participant what proves the entry
        #[arg(long, value_name = "FOLDER")]
        out: PathBuf,
    },
    /// Check that somebody is on a list whose root is on record
    Check {
        /// What proves the entry, PID.attendee
        file: PathBuf,
        /// The meeting, such as 1 [default: the list that was last reported to the parent group]
        meeting: Option<String>,
        /// The root, if you have it from a receipt; needs no node
        #[arg(long, value_name = "DIGEST", conflicts_with = "meeting")]
        root: Option<String>,
    },
    /// Fetch the dossier of the list of participants
    Dossier(DossierArgs),
}
