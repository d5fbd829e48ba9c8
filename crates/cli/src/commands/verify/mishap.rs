//! What befalls honest evidence on its way, told by its cause: by its effect it would look forged, or foreign.

use std::{fs::File, io::Read as _, path::Path};

use plenary_core::Object;

use crate::{
    client::machine::Machine, commands::verify::verdict, exit::Exit, problem::Problem, screen::Screen,
    submission::receipt_folder::ReceiptFiles,
};

/// How packed files begin, and the program that unpacks them.
const PACKED: [(&[u8], &str); 5] = [
    (b"\x1f\x8b", "gunzip"),
    (b"PK\x03\x04", "unzip"),
    (b"\xfd7zXZ", "unxz"),
    (b"BZh", "bunzip2"),
    (b"\x28\xb5\x2f\xfd", "unzstd"),
];

/// Why evidence cannot hold as it is given, and what helps.
pub struct Mishap {
    /// The cause.
    pub reason: String,
    /// The remedy.
    pub next: String,
}

impl Mishap {
    /// Shows the verdict of `report` with this cause.
    pub fn tell(self, exit: Exit, mut report: Object, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
        let word = verdict::word(exit);
        screen.show(&format!("{word}   {}\n", self.reason))?;
        screen.next(&self.next);
        let told = [
            ("exit_code", exit.code().into()),
            ("verdict", word.into()),
            ("reason", self.reason.into()),
            ("next", self.next.into()),
        ];
        report.extend(told.map(|(name, value)| (name.to_owned(), value)));
        screen.json(&report).map(|()| exit)
    }
}

/// The anchor is a file of the very receipt that is checked.
pub fn own_anchor(anchor: Option<&str>, receipt: &Path, machine: &Machine) -> Option<Mishap> {
    let anchor = machine.path(anchor?).ok()?.canonicalize().ok()?;
    (anchor == receipt.join("genesis").canonicalize().ok()?).then(|| Mishap {
        reason: "the anchor is taken from the receipt itself, which proves nothing: a forger would supply both"
            .to_owned(),
        next: "take the ledger's hash from a printed circular or another channel, and give it as anchor".to_owned(),
    })
}

/// A mail program, git or an editor has treated the receipt's files as text.
pub fn line_ends(held: &ReceiptFiles) -> Option<Mishap> {
    let pairs = held.epochs.iter().chain(&held.tip).flat_map(|(entry, proof)| [entry, proof]);
    let mut parts = [&held.genesis, &held.entry, &held.proof].into_iter().chain(pairs);
    parts.any(|part| part.ends_with(b"\r\n") || part.starts_with(b"\xef\xbb\xbf")).then(|| Mishap {
        reason: "the receipt's line ends or encoding were changed on its way, as by a mail program or an editor"
            .to_owned(),
        next: "let dos2unix change its files back, or fetch the receipt again".to_owned(),
    })
}

/// The file is packed.
pub fn packed(path: &Path) -> Option<Mishap> {
    let head = head(path);
    let program = PACKED.iter().find(|(beginning, _)| head.starts_with(beginning)).map(|(_, program)| *program);
    match program {
        // Office files are packed as well.
        Some("unzip") if path.extension().is_none_or(|kind| !kind.eq_ignore_ascii_case("zip") && kind != "tar") => None,
        Some(program) => Some(Mishap {
            reason: "this file is packed, which a dossier is not".to_owned(),
            next: format!("unpack it with {program}, and check the dossier that comes out"),
        }),
        None => None,
    }
}

/// Whether a file is a receipt as one archive.
pub fn is_receipt_archive(path: &Path) -> bool {
    is_archive_from(path, b"entry\0")
}

/// Whether a file is an archive whose first name is `first`.
pub fn is_archive_from(path: &Path, first: &[u8]) -> bool {
    let head = head(path);
    head.starts_with(first) && head.get(257..262) == Some(b"ustar")
}

/// How a file begins; what cannot be read is told by whoever reads all of it.
fn head(path: &Path) -> Vec<u8> {
    let mut head = Vec::new();
    drop(File::open(path).and_then(|file| file.take(512).read_to_end(&mut head)));
    head
}
