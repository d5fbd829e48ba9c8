//! What can be typed about deliverables, their calls and objections.

use std::path::PathBuf;

use clap::{Args, Subcommand};

use super::DossierArgs;

/// `deliverable`
#[derive(Debug, Subcommand)]
pub enum DeliverableVerb {
    /// List the deliverables
    List,
    /// Show where a deliverable stands, and what is missing for its approval
    Show {
        /// The deliverable, such as D1.1
        id: String,
        /// Show its objections alone
        #[arg(long)]
        objections: bool,
    },
    /// Fetch the files of a deliverable's current version
    Get {
        /// The deliverable, such as D1.1
        id: String,
        /// The folder for them [default: this one]
        #[arg(long, value_name = "FOLDER")]
        out: Option<PathBuf>,
    },
    /// Say where the certificate of an approved deliverable is, a page to print
    Certificate {
        /// The deliverable, such as D1.1
        id: String,
    },
    /// Show where a deliverable's text comes from, and what became of it
    Provenance {
        /// The deliverable, such as D1.1
        id: String,
    },
    /// Fetch the dossier of a deliverable: how consensus was reached, for anybody to check
    Dossier {
        /// The deliverable, such as D1.1
        id: String,
        /// What goes into it.
        #[command(flatten)]
        args: DossierArgs,
    },
    /// Open a consensus call on the current text, as the chair
    Call(CallArgs),
    /// Support the text that is called
    Support {
        /// The deliverable, such as D1.1
        id: String,
        /// Do not oppose it, with this concern to be annexed
        #[arg(long, value_name = "FILE")]
        reservation: Option<PathBuf>,
    },
    /// Take no side in the call
    Abstain {
        /// The deliverable, such as D1.1
        id: String,
    },
    /// Object to the text that is called, with reasons
    Object(ObjectArgs),
    /// With an objection.
    #[command(flatten)]
    OnObjection(ObjectionVerb),
    /// Record that the patent question was asked in the call, as the chair
    Patents {
        /// The deliverable, such as D1.1
        id: String,
        /// How many answered that they know of patents
        #[arg(long, value_name = "NUMBER", default_value_t = 0)]
        affirmative: u32,
    },
    /// Close a call whose time is over
    Close {
        /// The deliverable, such as D1.1
        id: String,
    },
    /// Determine as the chair whether the group agrees; the secretariat signs as well
    Conclude(ConcludeArgs),
    /// Send approved deliverables to the parent group; the secretariat signs as well
    Transmit(TransmitArgs),
}

/// What to do with an objection to a deliverable.
#[derive(Debug, Subcommand)]
pub enum ObjectionVerb {
    /// Withdraw your objection
    Withdraw {
        /// The objection, such as D1.1-OBJ-1
        objection: String,
        /// The version that satisfied you
        #[arg(long, value_name = "VERSION")]
        satisfied_by: Option<u32>,
    },
    /// Reply to an objection
    Reply {
        /// The objection, such as D1.1-OBJ-1
        objection: String,
        /// The reply
        file: PathBuf,
        /// A text that might resolve it
        #[arg(long, value_name = "FILE")]
        change: Option<PathBuf>,
        /// Until when the objector is asked to answer, such as 2019-03-01T17:00:00Z; only the chair asks so
        #[arg(long, value_name = "TIME")]
        answer_by: Option<String>,
    },
    /// Dispose of an objection with a reason, as the chair
    Dispose {
        /// The objection, such as D1.1-OBJ-1
        objection: String,
        /// What becomes of it
        #[arg(long = "as-being", value_parser = ["resolved-by-change", "invalid", "rejected", "outweighed", "upheld"])]
        disposition: String,
        /// The reason
        #[arg(long, value_name = "FILE")]
        reason: PathBuf,
    },
}

/// `deliverable call`
#[derive(Args, Debug)]
pub struct CallArgs {
    /// The deliverable, such as D1.1
    pub id: String,
    /// For how many days [default: what the rule set asks for]
    #[arg(long, conflicts_with = "meeting")]
    pub days: Option<u32>,
    /// The meeting in which it is put, until the end of the day
    #[arg(long)]
    pub meeting: Option<String>,
    /// The level of agreement that is sought
    #[arg(long, default_value = "consensus", value_parser = ["unanimity", "unopposed", "consensus"])]
    pub level: String,
    /// The question as it is put
    #[arg(long, value_name = "FILE")]
    pub question: Option<PathBuf>,
}

/// `deliverable object`
#[derive(Args, Debug)]
pub struct ObjectArgs {
    /// The deliverable, such as D1.1
    pub id: String,
    /// The clause of the text, such as 6.2
    #[arg(long)]
    pub clause: String,
    /// The reasons, as a document
    #[arg(long, value_name = "FILE")]
    pub reasons: PathBuf,
    /// The change that would resolve it, as a document
    #[arg(long, value_name = "FILE")]
    pub change: Option<PathBuf>,
    /// No change would resolve it; without either you are asked at a keyboard
    #[arg(long, conflicts_with = "change")]
    pub no_remedy: bool,
    /// What it is about
    #[arg(long, default_value = "technical", value_parser = ["technical", "procedural", "legal"])]
    pub issue: String,
}

/// `deliverable conclude`
#[derive(Args, Debug)]
pub struct ConcludeArgs {
    /// The deliverable, such as D1.1
    pub id: String,
    /// What is decided, the objections and their disposition, and what would reopen it
    #[arg(long, value_name = "FILE")]
    pub statement: PathBuf,
    /// The level of agreement
    #[arg(long, default_value = "consensus", value_parser = ["unanimity", "unopposed", "consensus"])]
    pub level: String,
    /// The reservations, to be annexed to the text
    #[arg(long, value_name = "FILE")]
    pub reservations: Option<PathBuf>,
    /// The group does not agree
    #[arg(long)]
    pub not_approved: bool,
}

/// `deliverable transmit`
#[derive(Args, Debug)]
pub struct TransmitArgs {
    /// The deliverables, such as D1.1
    #[arg(required = true)]
    pub ids: Vec<String>,
    /// The meeting of the parent group, such as "TSAG, Geneva"
    #[arg(long, value_name = "MEETING")]
    pub to: String,
    /// Its first day, such as 2019-09-23
    #[arg(long, value_name = "DATE")]
    pub starts: String,
    /// The number of the document that carries them
    #[arg(long, value_name = "NUMBER")]
    pub document: Option<String>,
}
