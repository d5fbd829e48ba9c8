//! The home of a stopped node, read whole: what it holds, or what of it is damaged.
//!
//! Documents are told by their digests, and people by the pseudonyms that the
//! ledger has for them: of what a vault opens, nothing leaves it.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Digest, Subject, TreeHead};
use plenary_procedure::{
    execute::Base as _,
    state::{Erasure, Participant},
};
use plenary_shelf::{Condition, take_stock};
use plenary_store::{Error as StoreError, Fate, Store, Verified, View};
use plenary_vault::vault::{Holding, Person, Vault};

use crate::{
    config::{Config, VaultConfig},
    documents::{erasure, mentions},
    dossiers::archive::DossierArchive,
    error::NodeError,
    home::{Home, journal::JournalFileError},
    opening::{
        Mode, OpenedHome,
        rebuild::{Listener, rebuild},
    },
    shared::status::Trouble,
    states::state,
    validators::Schedule,
    vault::{self, people},
};

/// What the home of a stopped node holds, all of which was found sound.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Inspected {
    /// The ledger.
    pub ledger: Digest,
    /// What is in the store.
    pub store: Verified,
    /// What the journal has of the height that is being decided; none for a node that has no journal.
    pub journal: Option<usize>,
    /// The last head that was cosigned.
    pub cosigned: Option<TreeHead>,
    /// Dossiers of approvals.
    pub dossiers: usize,
    /// The documents.
    pub documents: InspectedDocuments,
    /// What a vault opens, by the subjects of the people; none for a node that is entrusted with none.
    pub vault: Option<BTreeMap<Subject, Holding>>,
}

/// The documents in a home beside those that its ledger names.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct InspectedDocuments {
    /// Those that are here and that a record names.
    pub held: BTreeSet<Digest>,
    /// Those that a record names and of which nothing is here.
    pub missing: BTreeSet<Digest>,
    /// Those that the ledger has erased and of which something is still here.
    pub erased: BTreeSet<Digest>,
    /// Those that are here and that no record names.
    pub unnamed: BTreeSet<Digest>,
    /// Those of which only a beginning is here.
    pub begun: BTreeSet<Digest>,
}

/// Reads all that a home holds, or says what is damaged; the node must be stopped.
///
/// A ledger that an earlier version has stored is first made anew, of which `told` hears.
pub fn inspect(home: &Home, told: Listener<'_>) -> Result<Inspected, NodeError> {
    let _alone = home.lock()?;
    let opened = OpenedHome::read(home, Config::read(home.path())?, Mode::Validator)?;
    let inspected = rebuild(home, told).and_then(|()| read(home, &opened));
    home.take_over_data()?;
    inspected
}

fn read(home: &Home, opened: &OpenedHome) -> Result<Inspected, NodeError> {
    let store = Store::open(&home.data())?;
    store.require_ledger(&opened.ledger.id())?;
    let view = store.view()?;
    let schedule = Schedule::read(&view)?;
    let journal = opened.open_journal(&store, &schedule)?;
    opened.check_keys(&schedule, &journal)?;
    match journal.trouble {
        Some(Trouble::JournalLost(loss)) => {
            return Err(JournalFileError::Lost { path: home.journal(), loss }.into());
        }
        Some(Trouble::StoreBehind(lead)) => return Err(NodeError::StoreBehind(lead)),
        Some(Trouble::Observes) | None => {}
    }
    Ok(Inspected {
        ledger: opened.ledger.id(),
        journal: journal.journal.as_ref().map(|opened| opened.entries.len()),
        cosigned: journal.journal.as_ref().and_then(|opened| opened.cosigned),
        dossiers: DossierArchive::of(home.clone()).check()?,
        store: store.verify()?,
        documents: documents(home, &view)?,
        vault: vault(home, &opened.config.vault, &view)?,
    })
}

/// Reads every document, and compares what is here with what the ledger names.
fn documents(home: &Home, view: &View<'_>) -> Result<InspectedDocuments, NodeError> {
    let (mut shelved, mut damaged) = (InspectedDocuments::default(), Vec::new());
    let (folder, mut named) = (home.documents(), named(view)?);
    for (digest, condition) in take_stock(&folder)? {
        let pile = match (named.remove(&digest), condition) {
            (Some(Fate::Erased), _) => &mut shelved.erased,
            (Some(Fate::Named { .. }), Condition::Whole) => &mut shelved.held,
            (None, Condition::Whole) => &mut shelved.unnamed,
            (Some(Fate::Named { .. }) | None, Condition::Begun) => &mut shelved.begun,
            (Some(Fate::Named { .. }) | None, Condition::Damaged) => {
                damaged.push(folder.join(digest.to_hex()));
                continue;
            }
        };
        pile.insert(digest);
    }
    if !damaged.is_empty() {
        return Err(NodeError::Documents(damaged));
    }
    shelved.missing = named.into_iter().filter(|(_, fate)| *fate != Fate::Erased).map(|(digest, _)| digest).collect();
    Ok(shelved)
}

/// What the log says of each document. The entries are read, and not the store's index.
fn named(view: &View<'_>) -> Result<BTreeMap<Digest, Fate>, StoreError> {
    let (mut found, mut next) = (BTreeMap::new(), Some(0));
    while let Some(from) = next {
        let page = view.entries(from..view.head().log.size)?;
        for (index, entry) in (from..).zip(&page.entries) {
            for mention in mentions::of_entry(view, index, entry)? {
                if mention.fate != Fate::Erased {
                    found.entry(mention.digest).or_insert(mention.fate);
                } else if erasure::Erasure::find(view, &[mention])?.is_some() {
                    found.insert(mention.digest, Fate::Erased);
                }
            }
        }
        next = page.next;
    }
    Ok(found)
}

/// Opens all that the vault holds, and compares it with the commitments on the ledger.
fn vault(home: &Home, config: &VaultConfig, view: &View<'_>) -> Result<Option<BTreeMap<Subject, Holding>>, NodeError> {
    let Some(folder) = vault::folder(home, config)? else { return Ok(None) };
    let mut found = BTreeMap::new();
    if !folder.exists() {
        return Ok(Some(found));
    }
    let vault = Vault::open(&folder)?;
    let mut people = people(view, |_| true)?;
    people.extend(vault.people()?.into_keys());
    for (group, pid) in &people {
        let path = format!("{group}/participant/{pid}");
        let (Some(subject), participant) = (Subject::parse(&path), state::<Participant>(view, &path)?) else {
            continue;
        };
        let erasure = state::<Erasure>(view, &format!("{path}/erasure"))?;
        let commitments = participant.map_or_default(|participant| participant.commitments);
        let erased = erasure.as_ref().map(|erasure| &erasure.fields);
        let holding = vault.inspect(&Person { group, pid, commitments: &commitments, erased })?;
        if holding != Holding::default() {
            found.insert(subject, holding);
        }
    }
    Ok(Some(found))
}
