//! A receipt as a folder of files, each of which other people's tools can read.
//!
//! ```text
//! usecase.docx              the document
//! usecase.docx.receipt/
//!   record                  the record file as it was signed
//!   genesis                 the ledger's first line
//!   entry                   the record file and, under it, what the ledger found
//!   proof                   where in the log the entry is, and who signed for it (C2SP tlog-proof)
//!   seal                    the last entry under the proof's checkpoint: whose term it was
//!   seal.path               where the seal is
//!   epochs/0001.entry       after the first epoch: a change of validators …
//!   epochs/0001.proof       … and its proof, by the validators before it; so for every change
//!   earlier/3f9c…/          a receipt that was here before, of another record or another log
//! ```
//!
//! `record` is there as soon as the record was sent, the rest once it is final.

use std::{
    fs,
    path::{Component, Path, PathBuf},
};

use plenary_core::{Digest, Genesis, Outcome, RecordEntry, RecordFile, TreeHead, archive};
use plenary_rpc::answer::{Change, Receipt};
use plenary_verifier::{
    epochs::{EpochFiles, TipFiles},
    receipt::{FileIdentity, ReceiptBundle, check_receipt},
    report::Report,
    verdict::Verdict,
};

use crate::{
    files::{entries, make_folder, read_file, replace, replace_all, write_into},
    problem::Problem,
};

/// The largest file of a receipt that is read, in bytes.
const BYTES_MAX: usize = 8 << 20;

/// The folder of the changes of validators.
const EPOCHS: &str = "epochs";

/// The folder of the receipts that have given way to another.
const EARLIER: &str = "earlier";

/// An entry, and what shows where it stands.
pub type ProvenEntry = (Vec<u8>, Vec<u8>);

/// A folder that holds a receipt, or will hold it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ReceiptFolder(PathBuf);

/// What a receipt consists of.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ReceiptFiles {
    /// The genesis line.
    pub genesis: Vec<u8>,
    /// The entry.
    pub entry: Vec<u8>,
    /// The C2SP tlog-proof.
    pub proof: Vec<u8>,
    /// The entry and the proof of each change of validators.
    pub epochs: Vec<ProvenEntry>,
    /// The seal under the proof's checkpoint, and its path, if they are there.
    pub tip: Option<ProvenEntry>,
}

impl ReceiptFolder {
    /// The folder at `path`.
    pub const fn at(path: PathBuf) -> Self {
        Self(path)
    }

    /// The folder beside `file`, which may also be such a folder itself.
    pub fn beside(file: &Path) -> Self {
        if file.is_dir() {
            return Self(file.to_path_buf());
        }
        Self(file.with_added_extension("receipt"))
    }

    /// Where it is.
    pub fn path(&self) -> &Path {
        &self.0
    }

    /// Writes the record file as it was signed.
    pub fn write_record(&self, record: &[u8]) -> Result<(), Problem> {
        make_folder(&self.0)?;
        replace(&self.0.join("record"), record)
    }

    /// Writes the receipt of a record that is final; one that is here stays whole if a file cannot be written.
    pub fn write_receipt(&self, receipt: &ReceiptFiles) -> Result<(), Problem> {
        let files: Vec<_> = receipt.named().into_iter().map(|(name, bytes)| (self.0.join(name), bytes)).collect();
        files.iter().filter_map(|(path, _)| path.parent()).try_for_each(make_folder)?;
        replace_all(&files)?;
        // The receipt that was here may have had more changes of validators.
        for path in self.halves()?.into_iter().filter(|half| files.iter().all(|(path, _)| path != half)) {
            fs::remove_file(&path).map_err(|error| Problem::file(&path, error))?;
        }
        // It stays unless it is empty: somebody may keep files of their own in it.
        drop(fs::remove_dir(self.0.join(EPOCHS)));
        Ok(())
    }

    /// Copies the receipt that is here to a folder of its own, unless it is damaged or `next` shows the same.
    ///
    /// It cannot be fetched again from a ledger that is gone or was rewritten, and only then does it matter. That may
    /// have happened after its entry, so it is also kept if its checkpoint `is_in_doubt` beside the next.
    pub fn keep_earlier(&self, next: &ReceiptFiles, is_in_doubt: bool) -> Result<Option<Self>, Problem> {
        make_folder(&self.0)?;
        let Some(earlier) = self.receipt()? else { return Ok(None) };
        let is_renewed = !is_in_doubt && earlier.entry == next.entry && next.by_itself() == Verdict::Verified;
        if is_renewed || earlier == *next || matches!(earlier.by_itself(), Verdict::NotVerified(_)) {
            return Ok(None);
        }
        let aside = Self(self.0.join(EARLIER).join(format!("{:.12}", Digest::of(&earlier.proof).to_hex())));
        aside.write_receipt(&earlier)?;
        // Left here, its record would bring it back when the folder is fetched anew.
        if self.record()?.is_some_and(|it| earlier.entry.starts_with(&it) && !next.entry.starts_with(&it)) {
            let record = self.0.join("record");
            fs::rename(&record, aside.0.join("record")).map_err(|error| Problem::file(record, error))?;
        }
        Ok(Some(aside))
    }

    /// One of the receipts that were here before, by which this file is verified.
    pub fn earlier_of(&self, file: FileIdentity, anchor: Option<Digest>) -> Option<Self> {
        let folders = fs::read_dir(self.0.join(EARLIER)).ok()?.flatten().map(|folder| Self(folder.path()));
        let holds = |held: ReceiptFiles| held.check(Some(file), anchor).verdict == Verdict::Verified;
        folders.filter(|folder| folder.whole().is_ok_and(holds)).min_by(|one, other| one.0.cmp(&other.0))
    }

    /// The changes of validators; a gap among them is a file that is missing.
    pub fn epochs(&self) -> Result<Vec<ProvenEntry>, Problem> {
        let half = |number, kind| self.read(&format!("{EPOCHS}/{number:04}.{kind}"));
        let changes = self.halves()?.len().div_ceil(2);
        (1..=changes).map(|number| Ok((half(number, "entry")?, half(number, "proof")?))).collect()
    }

    /// The files of the changes of validators, two for each.
    fn halves(&self) -> Result<Vec<PathBuf>, Problem> {
        let is_half = |name: &str| {
            let number = name.strip_suffix(".entry").or_else(|| name.strip_suffix(".proof"));
            number.is_some_and(|number| number.len() == 4 && number.bytes().all(|digit| digit.is_ascii_digit()))
        };
        let mut files = entries(&self.0.join(EPOCHS))?;
        files.retain(|file| file.file_name().and_then(|name| name.to_str()).is_some_and(is_half));
        Ok(files)
    }

    /// Unpacks a receipt that came as one archive, as a node's pages give it; none if `bytes` are no such archive.
    pub fn unpack(bytes: &[u8], folder: &Path) -> Result<Option<Self>, Problem> {
        let Ok(parts) = archive::read(bytes) else { return Ok(None) };
        for (name, bytes) in parts {
            // No name leads out of the folder.
            if Path::new(name).components().all(|part| matches!(part, Component::Normal(_))) {
                write_into(folder, name, bytes)?;
            }
        }
        Ok(Some(Self(folder.to_path_buf())))
    }

    /// Two files of which one says nothing without the other, if they are there.
    fn pair(&self, one: &str, other: &str) -> Result<Option<ProvenEntry>, Problem> {
        if self.optional(one)?.is_none() && self.optional(other)?.is_none() {
            return Ok(None);
        }
        Ok(Some((self.read(one)?, self.read(other)?)))
    }

    fn optional(&self, name: &str) -> Result<Option<Vec<u8>>, Problem> {
        match self.read(name) {
            Err(Problem::FileMissing { .. }) => Ok(None),
            other => other.map(Some),
        }
    }

    /// The record file as it was signed, if it is there.
    pub fn record(&self) -> Result<Option<Vec<u8>>, Problem> {
        self.optional("record")
    }

    /// The receipt, if all of it is there.
    pub fn receipt(&self) -> Result<Option<ReceiptFiles>, Problem> {
        match self.whole() {
            Err(Problem::FileMissing { .. }) => Ok(None),
            other => other.map(Some),
        }
    }

    /// The receipt, or which file of it is missing.
    pub fn whole(&self) -> Result<ReceiptFiles, Problem> {
        let (genesis, entry, proof) = (self.read("genesis")?, self.read("entry")?, self.read("proof")?);
        Ok(ReceiptFiles { genesis, entry, proof, epochs: self.epochs()?, tip: self.pair("seal", "seal.path")? })
    }

    fn read(&self, name: &str) -> Result<Vec<u8>, Problem> {
        read_file(&self.0.join(name), BYTES_MAX)
    }
}

impl ReceiptFiles {
    /// What a node gives, of the ledger with this first line.
    pub fn of(genesis: &str, receipt: Receipt) -> Self {
        Self {
            genesis: genesis.into(),
            entry: receipt.entry.into_bytes(),
            proof: receipt.proof.into_bytes(),
            epochs: proven(receipt.epochs),
            tip: Some((receipt.seal.into_bytes(), receipt.seal_path.into_bytes())),
        }
    }

    /// Its files, each with its name in the folder.
    fn named(&self) -> Vec<(String, &[u8])> {
        let mut files = vec![("genesis".into(), &self.genesis), ("entry".into(), &self.entry)];
        for (number, (entry, proof)) in (1_u32..).zip(&self.epochs) {
            files.push((format!("{EPOCHS}/{number:04}.entry"), entry));
            files.push((format!("{EPOCHS}/{number:04}.proof"), proof));
        }
        files.extend(self.tip.iter().flat_map(|(seal, path)| [("seal".into(), seal), ("seal.path".into(), path)]));
        // Last, so that a first receipt that was cut short counts as missing rather than false.
        files.push(("proof".into(), &self.proof));
        files.into_iter().map(|(name, bytes)| (name, bytes.as_slice())).collect()
    }

    /// The id of its record, if that can be read.
    pub fn id(&self) -> Option<Digest> {
        RecordFile::parse(RecordEntry::split(&self.entry)?.file).ok().map(|file| file.id())
    }

    /// Its entry's place in the log, and what the ledger found, if these can be read.
    pub fn recorded(&self) -> Option<(u64, Outcome)> {
        Some((self.read_proof()?.index, Outcome::from_line(RecordEntry::split(&self.entry)?.outcome).ok()?))
    }

    /// The head of the log that its checkpoint names, if that can be read.
    pub fn head(&self) -> Option<TreeHead> {
        Some(self.read_proof()?.checkpoint.head)
    }

    fn read_proof(&self) -> Option<plenary_core::Receipt> {
        plenary_core::Receipt::parse(str::from_utf8(&self.proof).ok()?).ok()
    }

    /// Whether it holds in the ledger that it names itself, whoever trusts that.
    pub fn by_itself(&self) -> Verdict {
        self.check(None, Some(Genesis::ledger(&self.genesis))).verdict
    }

    /// Checks the receipt, and the document if there is one.
    pub fn check(&self, file: Option<FileIdentity>, anchor: Option<Digest>) -> Report {
        let epochs = files(&self.epochs);
        let tip = self.tip.as_ref().map(|(seal, path)| TipFiles { seal, path });
        let Self { genesis, entry, proof, .. } = self;
        check_receipt(&ReceiptBundle { genesis, entry, proof, file, epochs: &epochs, tip }, anchor)
    }
}

/// What a node tells of changes.
pub fn proven(changes: Vec<Change>) -> Vec<ProvenEntry> {
    changes.into_iter().map(|Change { entry, proof }| (entry.into_bytes(), proof.into_bytes())).collect()
}

/// Changes as the verifier takes them.
pub fn files(changes: &[ProvenEntry]) -> Vec<EpochFiles<'_>> {
    changes.iter().map(|(entry, proof)| EpochFiles { entry, proof }).collect()
}

#[cfg(test)]
mod tests {
    use std::{assert_matches, io};

    use plenary_rpc::json::Number;

    use super::*;

    /// A receipt with so many changes of validators, of which each file holds `text`.
    fn receipt_of(text: &str, changes: usize) -> ReceiptFiles {
        let (one, two) = (|| text.as_bytes().to_vec(), (text.into(), text.into()));
        ReceiptFiles { genesis: one(), entry: one(), proof: one(), epochs: vec![two.clone(); changes], tip: Some(two) }
    }

    #[test]
    fn a_receipt_replaces_the_changes_of_an_earlier_one_and_nothing_else() {
        let folder = tempfile::tempdir().unwrap();
        let receipt = ReceiptFolder::at(folder.path().to_path_buf());
        receipt.write_receipt(&receipt_of("earlier", 2)).unwrap();
        let notes = folder.path().join("epochs/notes.txt");
        fs::write(&notes, "an auditor's own").unwrap();
        for changes in [1, 0] {
            receipt.write_receipt(&receipt_of("next", changes)).unwrap();
            assert_eq!((receipt.epochs().unwrap().len(), notes.exists()), (changes, true));
        }
    }

    #[test]
    fn a_receipt_stays_whole_if_a_file_of_the_next_cannot_be_written() {
        let folder = tempfile::tempdir().unwrap();
        let receipt = ReceiptFolder::at(folder.path().to_path_buf());
        // Nothing is written in place of a PDF.
        let earlier = ReceiptFiles { tip: Some((b"seal".into(), b"%PDF-".into())), ..receipt_of("earlier", 2) };
        receipt.write_receipt(&earlier).unwrap();
        assert!(receipt.write_receipt(&receipt_of("next", 1)).is_err());
        assert_eq!(receipt.whole().unwrap(), earlier);
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 6, "no part is left");
    }

    #[test]
    fn a_file_without_an_end_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        std::os::unix::fs::symlink("/dev/zero", folder.path().join("record")).unwrap();
        let refused = ReceiptFolder::beside(folder.path()).record();
        let is_too_large = |error: &io::Error| error.kind() == io::ErrorKind::FileTooLarge;
        assert_matches!(&refused, Err(Problem::File { error, .. }) if is_too_large(error));
    }

    #[test]
    fn a_receipt_is_read_as_it_was_written() {
        let folder = tempfile::tempdir().unwrap();
        let receipt = ReceiptFolder::beside(&folder.path().join("a.pdf"));
        assert!(receipt.path().ends_with("a.pdf.receipt"));
        assert_eq!((receipt.record().unwrap(), receipt.receipt().unwrap()), (None, None));
        receipt.write_record(b"record").unwrap();
        assert_eq!((receipt.record().unwrap(), receipt.receipt().unwrap()), (Some(b"record".to_vec()), None));
        let change = |text: &str| Change { entry: format!("{text} entry"), proof: format!("{text} proof") };
        let mut answer = Receipt {
            index: Number(4),
            entry: "entry".into(),
            proof: "proof".into(),
            epochs: vec![change("first"), change("second")],
            seal: "seal".into(),
            seal_path: "path".into(),
        };
        let held = |changes: &[&str]| ReceiptFiles {
            genesis: b"genesis".to_vec(),
            entry: b"entry".to_vec(),
            proof: b"proof".to_vec(),
            epochs: changes
                .iter()
                .map(|text| (format!("{text} entry").into_bytes(), format!("{text} proof").into_bytes()))
                .collect(),
            tip: Some((b"seal".to_vec(), b"path".to_vec())),
        };
        receipt.write_receipt(&ReceiptFiles::of("genesis", answer.clone())).unwrap();
        assert_eq!(receipt.receipt().unwrap(), Some(held(&["first", "second"])));
        // What a receipt under an earlier head does not need is not left over.
        answer.epochs.truncate(1);
        receipt.write_receipt(&ReceiptFiles::of("genesis", answer.clone())).unwrap();
        assert_eq!(receipt.receipt().unwrap(), Some(held(&["first"])));
        // Half of a pair is no receipt: what it was to show would go unnoticed.
        fs::remove_file(receipt.path().join("seal")).unwrap();
        assert_eq!(receipt.receipt().unwrap(), None);
        fs::remove_file(receipt.path().join("seal.path")).unwrap();
        assert_eq!(receipt.receipt().unwrap(), Some(ReceiptFiles { tip: None, ..held(&["first"]) }));
        fs::remove_file(receipt.path().join("epochs/0001.proof")).unwrap();
        assert_eq!(receipt.receipt().unwrap(), None);
        assert_eq!(ReceiptFolder::beside(receipt.path()), receipt);
    }
}
