//! The nouns that are listed and shown: what can be typed about them.

use std::path::PathBuf;

use clap::{Args, Subcommand};

/// What is listed and shown.
#[derive(Debug, Subcommand)]
pub enum NounCommand {
    /// Show the group: its lifetime, and the terms in force
    #[command(subcommand)]
    Group(GroupVerb),
    /// Show organisations
    #[command(subcommand)]
    Organization(NounVerb),
    /// Show working groups
    #[command(subcommand)]
    Wg(NounVerb),
    /// Show decisions
    #[command(subcommand)]
    Decision(OfMeetingVerb),
    /// Show action items
    #[command(subcommand)]
    Action(OfMeetingVerb),
    /// Show output documents, temporary documents and reports of a series
    #[command(subcommand)]
    Document(DocumentVerb),
    /// Show reports of meetings and to the parent group
    #[command(subcommand)]
    Report(ReportVerb),
    /// Show events beside the meetings
    #[command(subcommand)]
    Event(NounVerb),
    /// Show proposals of work items
    #[command(subcommand)]
    Proposal(NounVerb),
    /// Show what was disclosed about patents
    #[command(subcommand, visible_alias = "patents")]
    Ipr(NounVerb),
    /// Show liaison statements
    #[command(subcommand)]
    Liaison(NounVerb),
}

/// `group`
#[derive(Debug, Subcommand)]
pub enum GroupVerb {
    /// Show the group, who is in office, and the records about it
    Show,
    /// List the rules: what each says, by which clause, and who may waive it
    Rules,
    /// List the dates that the group set out to meet, and when it did
    Milestones,
    /// List the tasks with their deliverables, the meetings that are planned, and the relations with other bodies
    Plans,
    /// Count the contributions of each organisation and each person
    Participation,
}

/// `report`
#[derive(Debug, Subcommand)]
pub enum ReportVerb {
    /// With those that are recorded.
    #[command(flatten)]
    Recorded(NounVerb),
    /// Write what the ledger holds for a meeting's report, and the signed head of the ledger under it
    Draft {
        /// The meeting, such as 1
        meeting: String,
        /// The ledger to trust: sha256:…, a genesis file, or none [default: ~/.config/plenary/anchors]
        #[arg(long, value_name = "ANCHOR")]
        anchor: Option<String>,
    },
}

/// `document`
#[derive(Debug, Subcommand)]
pub enum DocumentVerb {
    /// With those that are recorded.
    #[command(flatten)]
    Recorded(OfMeetingVerb),
    /// Look for personal data and secrets in files before they are recorded; needs no node
    Check {
        /// The files: text, docx or pdf
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Say by which digests records name files; needs no node
    Hash {
        /// The files
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Send documents to the node, which the other nodes copy them from
    Put {
        /// The files
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Fetch a document, and check that it is the one
    Get {
        /// Its number, such as DLT-O-001, or the digest of a file, sha256: and 64 hexadecimal digits
        document: String,
        /// Where to write it: a folder for a number, a file for a digest [default: this folder]
        #[arg(long, value_name = "PATH")]
        out: Option<PathBuf>,
    },
    /// Have a text or another file erased on every node; the secretariat and the privacy officer sign
    Erase(EraseArgs),
}

/// `document erase`
#[derive(Args, Debug)]
pub struct EraseArgs {
    /// The number of the contribution, document or deliverable, such as DLT-I-001; with --named-by, the file's digest
    pub id: String,
    /// The record that names the file, such as a participant list, if it is no text of such a document
    #[arg(long, value_name = "RECORD", conflicts_with = "text")]
    pub named_by: Option<String>,
    /// Why
    #[arg(long, value_parser = ["personal-data", "secret", "copyright", "law"])]
    pub ground: String,
    /// The text or file without what must go, in one file or several [default: a notice that it was erased]
    #[arg(long, value_name = "FILE")]
    pub instead: Vec<PathBuf>,
    /// The manifest of the text, if it is not the current one
    #[arg(long, value_name = "DIGEST")]
    pub text: Option<String>,
    /// Who signs as well; an id is only needed where several could; may be given several times
    #[arg(long = "with", value_name = "ROLE[=ID]")]
    pub others: Vec<String>,
    /// Sign nothing, and write the record to a file for all its signers
    #[arg(long)]
    pub unsigned: bool,
}

/// What to do with a noun.
#[derive(Debug, Subcommand)]
pub enum NounVerb {
    /// List all of them
    List,
    /// Show one, and the records about it
    Show {
        /// Its number, or the label of its meeting
        id: String,
    },
}

/// What to do with a noun that belongs to meetings.
#[derive(Debug, Subcommand)]
pub enum OfMeetingVerb {
    /// List all of them, or those of a meeting
    List {
        /// The meeting, such as 1
        meeting: Option<String>,
    },
    /// Show one, and the records about it
    Show {
        /// Its number
        id: String,
    },
}
