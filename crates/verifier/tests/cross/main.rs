//! Our tree and our receipts before other people's verifiers, in Python and JavaScript.
//!
//! sigstore, scitt-cose and pymerkle must accept what we write; their scripts are in `tests/cross`.
//! They are installed the first time; where that cannot be, the tests are left out.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]
#![allow(clippy::arithmetic_side_effects, reason = "a failing test may panic")]

use std::{
    fs,
    path::{Path, PathBuf},
};

use plenary_core::{
    hash::Digest,
    merkle::{Nodes, Tree, consistency_path, inclusion_path, leaf_hash, root},
};
use plenary_tests::others;
use serde_json::{Value, json};

const SIZE: u64 = 65;

fn hex(path: &[Digest]) -> Vec<String> {
    path.iter().map(Digest::to_hex).collect()
}

/// Every root and proof of the trees of 1 to 65 entries.
fn proofs() -> Value {
    let mut tree = Tree::open(Nodes::new(), 0);
    let mut entries = Vec::new();
    let (mut roots, mut inclusion, mut consistency) = (Vec::new(), Vec::new(), Vec::new());
    for size in 1..=SIZE {
        let entry = format!("entry {size}\n").into_bytes();
        tree.append(leaf_hash(&entry)).unwrap();
        entries.push(hex::encode(entry));
        roots.push(root(&tree, size).unwrap().to_hex());
        for index in 0..size {
            let path = hex(&inclusion_path(&tree, index, size).unwrap());
            inclusion.push(json!({ "size": size, "index": index, "path": path }));
            let (old, path) = (index + 1, hex(&consistency_path(&tree, index + 1, size).unwrap()));
            consistency.push(json!({ "old": old, "new": size, "path": path }));
        }
    }
    json!({ "entries": entries, "roots": roots, "inclusion": inclusion, "consistency": consistency })
}

#[test]
fn pymerkle_and_scitt_cose_take_our_proofs() {
    let place = tempfile::tempdir().unwrap();
    let given = place.path().join("proofs.json");
    fs::write(&given, proofs().to_string()).unwrap();
    let Some(checked) = others::run(env!("CARGO_TARGET_TMPDIR"), "merkle.py", &[given]) else { return };
    assert_eq!(checked, (SIZE * (SIZE + 1)).to_string());
}

/// The receipts among the vectors that hold, of every epoch.
fn receipts() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/vectors/receipts");
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.filter(|path| path.file_name().unwrap().to_str().unwrap().starts_with("honest-")).collect()
}

#[test]
fn sigstore_scitt_cose_and_pymerkle_take_our_receipts() {
    let receipts = receipts();
    assert!(receipts.len() > 10);
    for script in ["receipts.py", "receipts.cjs"] {
        let Some(checked) = others::run(env!("CARGO_TARGET_TMPDIR"), script, &receipts) else { continue };
        assert_eq!(checked, receipts.len().to_string(), "{script}");
    }
}
