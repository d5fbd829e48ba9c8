//! What would become of a node if it was started now: its home is examined as `run` does it.

use plenary_consensus::journal::{JournalError, Owner};
use plenary_core::Height;

use crate::{
    config::Settings,
    error::NodeError,
    home::{
        Home, HomeError,
        journal::{JournalFile, JournalFileError, Lead, Loss},
    },
    opening::{
        Mode, OpenedHome,
        rebuild::{Listener, quietly, rebuild},
    },
    shared::status::Trouble,
    validators::Schedule,
    vault,
};

impl NodeError {
    /// Whether this only says that the node runs already.
    pub const fn is_running(&self) -> bool {
        matches!(self, Self::Home(HomeError::Locked { .. }))
    }
}

/// What a node would do if it was started now.
#[derive(Debug)]
pub enum Outlook {
    /// It would take part if it has a seat.
    Well,
    /// It would fetch blocks that its store has lost, and then take part.
    Returns(Lead),
    /// It would only follow.
    Follows(Loss),
}

/// Looks at everything that keeps a node from starting, or from taking part.
///
/// As at a start, a ledger that an earlier version has stored is made anew, of which `told` hears.
pub fn examine(home: &Home, settings: &Settings, told: Listener<'_>) -> Result<Outlook, NodeError> {
    let _alone = home.lock()?;
    let examined = look(home, settings, told);
    home.take_over_data()?;
    examined
}

fn look(home: &Home, settings: &Settings, told: Listener<'_>) -> Result<Outlook, NodeError> {
    let opened = OpenedHome::read(home, settings.config.clone(), Mode::Validator)?;
    vault::folder(home, &opened.config.vault)?;
    rebuild(home, told)?;
    if home.awaits_ledger()? {
        // The ledger is founded at the first start; until then a founder has a journal alone.
        let key = opened.validator();
        let owner = Owner { ledger: opened.ledger.id(), validator: key };
        let journal = JournalFile::open(&home.journal(), owner, Height::GENESIS.next().unwrap_or_default());
        let is_founder = opened.ledger.genesis().validators.iter().any(|seat| seat.key == key);
        return match journal {
            Err(JournalFileError::Lost { loss: Loss::Content(JournalError::StoreBehind { journal, .. }), .. }) => {
                Ok(Outlook::Returns(Lead::Height(journal)))
            }
            Err(JournalFileError::Lost { loss, .. }) if is_founder => Ok(Outlook::Follows(loss)),
            Err(JournalFileError::Lost { .. }) | Ok(_) => Ok(Outlook::Well),
            Err(error @ (JournalFileError::Io { .. } | JournalFileError::Unwritten { .. })) => Err(error.into()),
        };
    }
    let store = opened.open_store(&mut quietly)?;
    let schedule = Schedule::read(&store.view()?)?;
    let journal = opened.open_journal(&store, &schedule)?;
    opened.check_keys(&schedule, &journal)?;
    opened.check_peers(&schedule, &journal)?;
    Ok(match journal.trouble {
        Some(Trouble::JournalLost(loss)) => Outlook::Follows(loss),
        Some(Trouble::StoreBehind(lead)) => Outlook::Returns(lead),
        Some(Trouble::Observes) | None => Outlook::Well,
    })
}
