//! A receipt or a dossier and a trusted genesis in, a verdict out.
//!
//! Nothing here reads a file, a clock or the network. `verdict` lists the possible
//! answers, with the reasons in `failure` and `gap`. `receipt` checks a receipt in
//! six steps, which `checks` holds one by one; `dossier` checks a dossier in twelve,
//! which `questions` holds. `epochs` follows the changes of validators for both.
//! `report` writes the answer, and `account` sums up the records of a dossier.
//!
//! `shell/` makes the same checks with bash, coreutils, `openssl` and `ssh-keygen`,
//! so that nobody needs to trust this crate, and `browser/` in a web page, which
//! `page` puts together. Neither applies the rules, so neither ever says VERIFIED
//! of a dossier.

pub mod account;
pub mod checks;
pub mod dossier;
pub mod epochs;
pub mod failure;
mod file;
mod gap;
pub mod page;
pub mod questions;
pub mod receipt;
pub mod report;
pub mod verdict;

/// The verifier of receipts for readers without this software: a bash script.
pub const SCRIPT: &str = concat!(
    include_str!("shell/receipt-usage.sh"),
    include_str!("shell/verdicts.sh"),
    include_str!("shell/bytes.sh"),
    include_str!("shell/ed25519.sh"),
    include_str!("shell/log.sh"),
    include_str!("shell/record.sh"),
    include_str!("shell/passkey.sh"),
    include_str!("shell/epochs.sh"),
    include_str!("shell/receipt-checks.sh"),
);

/// The verifier of dossiers for such readers.
pub const DOSSIER_SCRIPT: &str = concat!(
    include_str!("shell/dossier-usage.sh"),
    include_str!("shell/verdicts.sh"),
    include_str!("shell/bytes.sh"),
    include_str!("shell/ed25519.sh"),
    include_str!("shell/log.sh"),
    include_str!("shell/record.sh"),
    include_str!("shell/passkey.sh"),
    include_str!("shell/epochs.sh"),
    include_str!("shell/dossier-checks.sh"),
);
