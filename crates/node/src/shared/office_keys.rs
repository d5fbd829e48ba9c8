//! The keys of the parent group, the secretariat and the operators: new ones that wait, and spares that are missing.
//!
//! A delay protects only a holder who hears of it, so every node tells.

use std::collections::BTreeSet;

use plenary_core::Name;
use plenary_procedure::{
    execute::{self, Base as _},
    state::{Noun as _, people::SpareKeys},
    values::Edition,
};
use plenary_rpc::view::Check;

use crate::shared::Shared;

impl Shared {
    /// What there is to say of them, where the rules know spares; the node is of use whatever it is.
    pub(crate) fn office_keys(&self) -> Vec<Check> {
        // A store that cannot be read is told by who needs it.
        let Ok(view) = self.store.view() else { return Vec::new() };
        let now = view.head().time;
        let activations = execute::activations(&view).ok().flatten();
        if activations.is_none_or(|activations| activations.number_at(now) < Edition::Two.number()) {
            return Vec::new();
        }
        let schedule = self.schedule();
        let authorities = self.store.ledger().founding().authorities.iter().map(|authority| &authority.who);
        let operators = schedule.current.seats.iter().map(|seat| &seat.validator.organization);
        let (mut waiting, mut without) = (Vec::new(), Vec::new());
        for who in authorities.chain(operators).collect::<BTreeSet<&Name>>() {
            let state = SpareKeys::subject(who).and_then(|subject| view.state(&subject).ok().flatten());
            let keys = state.and_then(SpareKeys::take).unwrap_or_default();
            match keys.waiting_at(now) {
                Some(new) => waiting.push(format!("{who} (asked for {})", new.asked)),
                None if keys.spares.is_held() => {}
                None => without.push(who.to_string()),
            }
        }
        let told = [
            ("waiting-keys", "urgent: new keys wait to come into force for", waiting),
            ("spares", "no spare key is on the ledger for", without),
        ];
        let told = told.into_iter().filter(|(_, _, names)| !names.is_empty());
        told.map(|(name, words, names)| Check {
            name,
            holds: true,
            words: format!("{words} {}", names.join(", ")),
            since: None,
        })
        .collect()
    }
}
