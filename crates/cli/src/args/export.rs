//! What can be typed about exports.

use std::path::PathBuf;

use clap::{Args, Subcommand};

/// `export`
#[derive(Debug, Subcommand)]
pub enum ExportVerb {
    /// Write the whole log as static files, which any web server can serve (C2SP tlog-tiles)
    Tiles {
        /// Where to write them
        folder: PathBuf,
        /// The node to read from [default: the node of all commands]
        #[arg(long, value_name = "URL")]
        from: Option<String>,
        /// The ledger to trust: sha256:…, a genesis file, or none [default: ~/.config/plenary/anchors]
        #[arg(long, value_name = "ANCHOR")]
        anchor: Option<String>,
    },
    /// Copy the node's pages, documents and receipts into files for a web server or a disk
    Pages {
        /// Where to write them
        folder: PathBuf,
    },
    /// Write all records with what the rules found, as JSON, one on each line
    Records(ExportSource),
    /// Write whose key was in force when, for ssh-keygen -Y verify (allowed_signers)
    Signers {
        /// Write times as OpenSSH 8.7 to 9.0 take them, without a zone; verify with TZ=UTC then
        #[arg(long)]
        old_openssh: bool,
        /// Where the records come from.
        #[command(flatten)]
        source: ExportSource,
    },
    /// Write the keys with which validators cosign checkpoints, for openssl (PEM)
    Keys {
        /// Where to write them
        folder: PathBuf,
        /// What they are taken from.
        #[command(flatten)]
        source: ExportSource,
    },
    /// Write who did what with which documents, for programs that read W3C PROV (PROV-JSON)
    Prov(ExportSource),
}

/// What an export is made from.
#[derive(Args, Clone, Debug)]
pub struct ExportSource {
    /// A dossier; needs no node [default: the whole ledger]
    #[arg(long, value_name = "DOSSIER", conflicts_with = "from")]
    pub dossier: Option<PathBuf>,
    /// The node to read the ledger from [default: the node of all commands]
    #[arg(long, value_name = "URL")]
    pub from: Option<String>,
    /// The ledger to trust: sha256:…, a genesis file, or none [default: ~/.config/plenary/anchors]
    #[arg(long, value_name = "ANCHOR")]
    pub anchor: Option<String>,
}
