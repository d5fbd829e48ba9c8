//! What a ledger exports, before `ssh-keygen`, `openssl` and a reader of W3C PROV.

use std::{fs, path::Path, process::Command};

use plenary_core::{
    checkpoint::Checkpoint,
    entry::{Outcome, RecordEntry},
    record::{Record, RecordFile},
    signature::Signature,
    tile::Tile,
};
use plenary_tests::openssh::is_signed_by;

/// The entries of a log that was exported as tiles.
fn entries(log: &Path, size: u64) -> Vec<Vec<u8>> {
    let read = |tile: Tile| {
        let bytes = fs::read(log.join(tile.to_string())).unwrap();
        tile.split(&bytes).unwrap().into_iter().map(<[u8]>::to_vec).collect::<Vec<_>>()
    };
    Tile::entries(size).flat_map(read).collect()
}

/// `ssh-keygen` takes each signature of every record by who is said to have signed it, at the time of its block.
///
/// In the folder are `log`, `allowed_signers` and `keys`, as `plenary export` writes them; the number of signatures.
pub(crate) fn check_records(folder: &Path) -> usize {
    let size = checkpoint(folder).head.size;
    let mut checked = 0;
    for entry in entries(&folder.join("log"), size) {
        let Some(parts) = RecordEntry::split(&entry) else { continue };
        let file = RecordFile::parse(parts.file).unwrap();
        let time = Outcome::from_line(parts.outcome).unwrap().time.to_string();
        let Record { signers, record_type, .. } = file.record();
        let mut armour = str::from_utf8(&parts.file[file.line().len()..]).unwrap();
        fs::write(folder.join("line"), file.line()).unwrap();
        for signer in signers {
            let (one, rest) = Signature::split(armour).unwrap();
            fs::write(folder.join("signature"), one).unwrap();
            let who = if signer.role.as_str() == "validator" {
                format!("validator/{}", signer.who)
            } else {
                signer.who.to_string()
            };
            assert!(is_signed_by(folder, &who, &time), "{record_type} by {who} at {time}");
            (armour, checked) = (rest, checked + 1);
        }
    }
    // What was checked last holds for nobody else, and not before the ledger began.
    assert!(!is_signed_by(folder, "somebody", "2019-10-01T00:00:00Z"));
    assert!(!is_signed_by(folder, "tsag", "2017-04-30T00:00:00Z"));
    checked
}

fn checkpoint(folder: &Path) -> Checkpoint {
    Checkpoint::parse(&fs::read_to_string(folder.join("log/checkpoint")).unwrap()).unwrap()
}

/// `openssl` takes every cosignature of the log's checkpoint, and none over another head; their number.
pub(crate) fn check_cosignatures(folder: &Path) -> usize {
    let checkpoint = checkpoint(folder);
    for cosignature in &checkpoint.cosignatures {
        fs::write(folder.join("signature"), cosignature.signature).unwrap();
        let key = folder.join("keys/0").join(format!("{}.pem", cosignature.name.as_str().rsplit('/').next().unwrap()));
        for (body, is_valid) in [(checkpoint.body(), true), (checkpoint.body().replacen('\n', "\n1", 1), false)] {
            fs::write(folder.join("text"), format!("cosignature/v1\ntime {}\n{body}", cosignature.at.as_seconds()))
                .unwrap();
            let mut command = Command::new("openssl");
            command.args(["pkeyutl", "-verify", "-pubin", "-rawin", "-in", "text", "-sigfile", "signature", "-inkey"]);
            let output = command.arg(&key).current_dir(folder).output().unwrap();
            assert_eq!(output.status.success(), is_valid, "{}: {output:?}", cosignature.name);
        }
    }
    checkpoint.cosignatures.len()
}
