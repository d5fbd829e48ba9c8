//! `plenary export`: a dossier or a whole ledger in formats that other programs read.
//!
//! The source is verified first; if it does not hold, only the verdict is written.

use std::collections::BTreeMap;

use plenary_core::{Dossier, Genesis, Outcome, RecordEntry, RecordFile, Subject, archive::ARCHIVE_BYTES_MAX};
use plenary_procedure::{
    execute::{Ledger, memory::Memory},
    replay::Replay,
    state::SubjectState,
};
use plenary_verifier::dossier::{DossierBundle, check_dossier};

use crate::{
    args::{ExportSource, ExportVerb},
    client::session::Session,
    commands::verify::{
        dossier,
        ledger::{self, ReplayRequest},
    },
    exit::Exit,
    files::read_file,
    problem::Problem,
    screen::Screen,
};

pub mod keys;
pub mod pages;
pub mod prov;
pub mod records;
pub mod signers;
pub mod tiles;

/// Carries out a verb.
pub fn run(verb: &ExportVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        ExportVerb::Tiles { folder, from, anchor } => {
            let request = ReplayRequest { from: from.as_deref(), since: None, anchor: anchor.as_deref() };
            tiles::run(folder, request, session, screen)
        }
        ExportVerb::Pages { folder } => pages::run(folder, session, screen),
        ExportVerb::Records(source) => export(source, records::write, session, screen),
        ExportVerb::Signers { old_openssh, source } => {
            export(source, |checked, screen| signers::write(checked, *old_openssh, screen), session, screen)
        }
        ExportVerb::Keys { folder, source } => {
            export(source, |checked, screen| keys::write(folder, checked, screen), session, screen)
        }
        ExportVerb::Prov(source) => export(source, prov::write, session, screen),
    }
}

fn export(
    source: &ExportSource,
    write: impl FnOnce(&Checked, &mut Screen<'_>) -> Result<Exit, Problem>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    write(&Checked::read(source, session, screen)?, screen)
}

/// Records that were checked, and what the rules know after them.
pub struct Checked {
    /// What the ledger is founded on.
    pub genesis: Genesis,
    /// The records and their outcomes, by the places of their entries.
    pub records: BTreeMap<u64, (RecordFile, Outcome)>,
    /// What is known of each subject.
    pub states: BTreeMap<Subject, SubjectState>,
}

impl Checked {
    /// Reads and checks a source.
    fn read(source: &ExportSource, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Self, Problem> {
        let anchor = source.anchor.as_deref();
        let Some(path) = &source.dossier else {
            let request = ReplayRequest { from: source.from.as_deref(), since: None, anchor };
            let Memory { entries, states, .. } = ledger::replayed(request, session, screen)?.memory;
            return Self::new((0..).zip(entries), states);
        };
        let bytes = read_file(path, ARCHIVE_BYTES_MAX)?;
        let anchor = dossier::anchor_of(&bytes, anchor, session)?;
        let report = check_dossier(&DossierBundle { dossier: &bytes, files: &[], since: None }, anchor);
        let exit = Exit::of_verdict(&report.report.verdict);
        if exit != Exit::Done {
            screen.json(&report.to_json())?;
            screen.show(&report.to_string())?;
            return Err(Problem::Told(exit));
        }
        let unsound = Problem::Defect("a dossier that was checked cannot be read again");
        let Ok(dossier) = Dossier::read(&bytes) else { return Err(unsound) };
        let entries: Vec<(u64, &[u8])> = dossier.entries.iter().map(|(at, it)| (*at, it.entry.as_ref())).collect();
        let Some(Ok(ledger)) = entries.first().map(|(_, line)| Ledger::found(line)) else { return Err(unsound) };
        let mut replay = Replay::found(&ledger);
        for (_, entry) in entries.iter().filter(|(_, entry)| RecordEntry::split(entry).is_some()) {
            replay.take(entry).map_err(|_| Problem::Defect("a record that was checked cannot be read again"))?;
        }
        Self::new(entries, replay.into_states())
    }

    fn new<E: AsRef<[u8]>>(
        entries: impl IntoIterator<Item = (u64, E)>,
        states: BTreeMap<Subject, SubjectState>,
    ) -> Result<Self, Problem> {
        let unsound = || Problem::Defect("an entry that was checked cannot be read again");
        let mut genesis = None;
        let mut records = BTreeMap::new();
        for (index, entry) in entries {
            let entry = entry.as_ref();
            if index == 0 {
                genesis = Genesis::from_line(entry).ok();
            } else if let Some(parts) = RecordEntry::split(entry) {
                let file = RecordFile::parse(parts.file).map_err(|_| unsound())?;
                records.insert(index, (file, Outcome::from_line(parts.outcome).map_err(|_| unsound())?));
            }
        }
        Ok(Self { genesis: genesis.ok_or_else(unsound)?, records, states })
    }
}
