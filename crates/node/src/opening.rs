//! Opens the home of a stopped node, and checks that its parts belong together.

pub(crate) mod rebuild;
pub(crate) mod replay;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    net::SocketAddr,
};

use ed25519_dalek::SigningKey;
use plenary_consensus::journal::{JournalError, Owner};
use plenary_core::{
    block::{Height, TreeHead},
    keys::ValidatorKey,
    policy::Policy,
};
use plenary_net::PeerName;
use plenary_procedure::execute::Ledger;
use plenary_store::Store;
use tracing::{error, warn};

use crate::{
    config::Config,
    error::NodeError,
    home::{
        Home, Keys,
        journal::{JournalFile, JournalFileError, Lead, Loss, Opened},
    },
    opening::rebuild::Listener,
    shared::status::Trouble,
    validators::{EpochValidators, Schedule},
};

/// How a node is to take part.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Mode {
    /// With its seat, if and when the ledger has one for it.
    Validator,
    /// Without saying anything, so that nothing can contradict it.
    Observer,
}

/// What a home holds beside its ledger, read and checked.
pub(crate) struct OpenedHome {
    pub(crate) home: Home,
    mode: Mode,
    pub(crate) config: Config,
    pub(crate) ledger: Ledger,
    pub(crate) keys: Keys,
}

/// A journal, or why there is none, and whether the node may sign.
pub(crate) struct OpenedJournal {
    pub(crate) journal: Option<Opened>,
    pub(crate) trouble: Option<Trouble>,
    /// Present if the journal can be used only once the store has made this up.
    pub(crate) lead: Option<Lead>,
}

/// Why a journal cannot be used with the store beside it.
pub(crate) enum Unusable {
    /// It tells of blocks that the store has lost.
    Ahead(Lead),
    /// Nobody knows what the key has signed.
    Lost(Loss),
}

impl OpenedHome {
    /// Reads the genesis line and the keys of `home`, which this process has locked.
    pub(crate) fn read(home: &Home, config: Config, mode: Mode) -> Result<Self, NodeError> {
        let path = home.genesis();
        let line = fs::read(&path).map_err(|error| NodeError::NoGenesis { path: path.clone(), error })?;
        let ledger = Ledger::found(&line).map_err(|error| NodeError::Genesis { path, error })?;
        // A genesis line that contradicts itself founds no ledger.
        let policy = Policy::parse(&ledger.genesis().policy)?;
        let names = policy.seats().iter().map(|seat| seat.name.as_str());
        if !names.eq(ledger.genesis().validators.iter().map(|validator| validator.name.as_str())) {
            return Err(NodeError::Founding("its validators and its policy name different seats"));
        }
        let keys = home.keys()?;
        Ok(Self { home: home.clone(), mode, config, ledger, keys })
    }

    /// The key that this node signs blocks with when it has a seat.
    pub(crate) fn validator(&self) -> ValidatorKey {
        ValidatorKey::of(&self.keys.validator)
    }

    /// Checks that the keys of the home are those of the seat that they have, now or soon.
    ///
    /// A validator that waits for a seat under other keys has a journal for them;
    /// without one, the keys were mixed up.
    pub(crate) fn check_keys(&self, schedule: &Schedule, journal: &OpenedJournal) -> Result<(), NodeError> {
        if journal.lead.is_some() {
            // The last epoch that this store knows may be long over, and its keys deleted.
            return Ok(());
        }
        let own_name = self.config.name.as_str();
        let wrong = |file: &str| Err(NodeError::WrongKey { file: file.to_owned(), name: own_name.to_owned() });
        let names = |epoch: &EpochValidators| epoch.seats.iter().any(|seat| seat.validator.name.as_str() == own_name);
        let key = self.validator();
        let cosigners = self.home.cosigners()?;
        let newest = cosigners.last().and_then(|(path, _)| path.file_name()).map(|name| name.to_string_lossy());
        let newest = newest.map_or_else(|| "cosigner-0".to_owned(), Into::into);
        for epoch in [Some(&schedule.current), schedule.upcoming.as_ref()].into_iter().flatten() {
            let Some((seat, line)) = epoch.seat(&key).zip(epoch.policy_seat(&key)) else { continue };
            let has_peer = seat.validator.peer == self.keys.peer.verifying_key().to_bytes();
            if seat.validator.name.as_str() != own_name && names(epoch) {
                // One key alone has strayed into this home; with two of a seat it is the name that is wrong.
                if has_peer {
                    return Err(NodeError::WrongName {
                        name: own_name.to_owned(),
                        seat: seat.validator.name.to_string(),
                    });
                }
                return wrong("validator");
            }
            let holds = |secret: &SigningKey| secret.verifying_key().as_bytes() == line.cosigner.public();
            let cosigns = !matches!(journal.trouble, Some(Trouble::JournalLost(_)));
            let fits = [
                ("peer", has_peer),
                ("log", *line.log.public() == self.keys.log.verifying_key().to_bytes()),
                (newest.as_str(), !cosigns || cosigners.iter().any(|(_, secret)| holds(secret))),
            ];
            if let Some((file, _)) = fits.into_iter().find(|(_, fits)| !fits) {
                return wrong(file);
            }
        }
        let is_seated = schedule.epochs().any(|epoch| epoch.seat(&key).is_some());
        if names(&schedule.current) && !is_seated && journal.journal.is_none() { wrong("validator") } else { Ok(()) }
    }

    /// Checks that the nodes which the configuration names are known, or told by their keys; where the latter are.
    pub(crate) fn check_peers(
        &self,
        schedule: &Schedule,
        journal: &OpenedJournal,
    ) -> Result<BTreeMap<PeerName, SocketAddr>, NodeError> {
        let net = &self.config.net;
        let founders = self.ledger.genesis().validators.iter().map(|validator| validator.name.as_str());
        let known: BTreeSet<&str> =
            schedule.known.iter().map(|seat| seat.validator.name.as_str()).chain(founders).collect();
        let unknown = net.peers.keys().find(|name| !known.contains(name.as_str()));
        // A node that joins late or has lost blocks learns the others' names as it catches up.
        let knows_all = net.entries.is_empty() && journal.lead.is_none();
        if let Some(unknown) = unknown.filter(|_| knows_all) {
            return Err(NodeError::UnknownPeer(unknown.clone()));
        }
        let entry = |(name, address): (&String, &SocketAddr)| {
            let peer: PeerName = name.parse().map_err(|_| NodeError::Entry(name.clone()))?;
            Ok((peer, *address))
        };
        net.entries.iter().map(entry).collect()
    }

    /// Opens the store, made anew if an earlier version left it, or founds it if there is none yet.
    ///
    /// It is founded apart and moved to its place whole, so that a founding
    /// that was cut short is begun again, and never taken for a ledger.
    pub(crate) fn open_store(&self, told: Listener<'_>) -> Result<Store, NodeError> {
        let (home, path) = (&self.home, self.home.data());
        rebuild::rebuild(home, told)?;
        if home.awaits_ledger()? {
            if self.ledger.continues().is_some() {
                return Err(NodeError::NoPast);
            }
            drop(replay::found(&home.begin_ledger()?, &self.ledger)?);
            home.adopt_ledger()?;
        }
        let store = Store::open(&path)?;
        store.require_ledger(&self.ledger.id())?;
        Ok(store)
    }

    /// Opens the journal of a node that has a seat, had one or may get one, and says
    /// why the node does not take part, if it does not.
    ///
    /// Without a sound journal it follows, since it could contradict what it has signed.
    pub(crate) fn open_journal(&self, store: &Store, schedule: &Schedule) -> Result<OpenedJournal, NodeError> {
        let key = self.validator();
        let is_known = schedule.known.iter().any(|seat| seat.validator.key == key);
        let observes = (self.mode == Mode::Observer).then_some(Trouble::Observes);
        let loss = match read_journal(&self.home, key, (store, schedule))? {
            Ok(opened) => {
                return Ok(OpenedJournal { journal: Some(opened), trouble: observes, lead: None });
            }
            Err(Unusable::Ahead(lead)) => {
                warn!("the store has lost blocks that the journal tells of: this node fetches them {lead}");
                let trouble = observes.or(Some(Trouble::StoreBehind(lead)));
                return Ok(OpenedJournal { journal: None, trouble, lead: Some(lead) });
            }
            Err(Unusable::Lost(_)) if !is_known => {
                return Ok(OpenedJournal { journal: None, trouble: Some(Trouble::Observes), lead: None });
            }
            Err(Unusable::Lost(loss)) => loss,
        };
        error!(%loss, journal = %self.home.journal().display(), "the journal cannot be used: this node only follows");
        Ok(OpenedJournal { journal: None, trouble: Some(Trouble::JournalLost(loss)), lead: None })
    }
}

/// Whether a journal whose last cosigned head is `cosigned` is of an earlier time than the
/// store: a head is noted before the next block is stored, so only the last may be missing. With the first
/// block of a ledger, a validator has cosigned nothing.
fn is_stale(cosigned: Option<TreeHead>, store: &Store) -> Result<bool, NodeError> {
    let last = store.head().height;
    let Some(before) = last.previous().filter(|before| *before != Height::GENESIS) else {
        return Ok(false);
    };
    if store.ledger().begins_at(last) {
        return Ok(false);
    }
    let header = store.view()?.header(before)?.ok_or(NodeError::Unsound("a block is missing"))?;
    Ok(cosigned.is_none_or(|head| head.size < header.log.size))
}

/// Reads what the journal in `home` tells of the height after the last block; `key` signs blocks.
pub(crate) fn read_journal(
    home: &Home,
    key: ValidatorKey,
    (store, schedule): (&Store, &Schedule),
) -> Result<Result<Opened, Unusable>, NodeError> {
    let head = store.head();
    let height = head.height.next().ok_or(NodeError::Unsound("no height is left"))?;
    let opened = match JournalFile::open(&home.journal(), Owner { ledger: store.ledger().id(), validator: key }, height)
    {
        Ok(opened) => opened,
        Err(JournalFileError::Lost { loss: Loss::Content(JournalError::StoreBehind { journal, .. }), .. }) => {
            return Ok(Err(Unusable::Ahead(Lead::Height(journal))));
        }
        Err(JournalFileError::Lost { loss, .. }) => return Ok(Err(Unusable::Lost(loss))),
        Err(error @ (JournalFileError::Io { .. } | JournalFileError::Unwritten { .. })) => return Err(error.into()),
    };
    // A key without a seat at the last block has not cosigned that block, and so cannot have forgotten it.
    let has_signed = schedule.at(head.height).seat(&key).is_some();
    if has_signed && is_stale(opened.cosigned, store)? {
        return Ok(Err(Unusable::Lost(Loss::Stale)));
    }
    if let Some(cosigned) = opened.cosigned {
        if head.log.size < cosigned.size {
            return Ok(Err(Unusable::Ahead(Lead::Entries(cosigned.size))));
        }
        store.require_head(&cosigned)?;
    }
    Ok(Ok(opened))
}
