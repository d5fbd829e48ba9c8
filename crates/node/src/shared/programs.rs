//! Which programs the other nodes run, as these say themselves when they connect.
//!
//! A node whose program is older than editions of the rules says nothing. It would refuse each block with a record
//! that puts one in force, and others each block that leaves it out: so no such record waits for a block before every
//! validator has said something.

use plenary_consensus::Participation;
use plenary_core::{Clock, Moment, RawRecord};
use plenary_procedure::{
    execute,
    record::{RecordRefusal, RecordType, Refusal, ValidatorRefusal},
    values::Edition,
};
use plenary_rpc::view::Check;

use crate::{
    clock,
    shared::{Shared, statement::Statement, status::Status},
};

impl Shared {
    /// The validators, beside this node, whose programs do not say that `holds`; none of those that were never heard does.
    pub(crate) fn without(&self, status: &Status, holds: impl Fn(&Statement) -> bool) -> Vec<String> {
        let schedule = self.schedule();
        let says = |peer| status.peers.get(peer).and_then(|seen| seen.program.as_ref()).is_some_and(&holds);
        let others = schedule.current.seats.iter().filter(|seat| !self.is_own(seat) && !says(&seat.peer));
        others.map(|seat| seat.validator.name.to_string()).collect()
    }

    /// Why `record` cannot wait for a block yet, although the rules may take it.
    pub(crate) fn holds_back(&self, record: &RawRecord) -> Option<Refusal> {
        // Older programs cannot read a passkey's signature, and would cut off the node that passes it on.
        let has_passkey = record.signatures().iter().any(|signature| signature.key().passkey().is_some());
        if has_passkey && execute::activations(&self.store.view().ok()?).ok()?.is_none() {
            return Some(RecordRefusal::PasskeyTooEarly.into());
        }
        if record.heading().record_type != RecordType::RULES_ACTIVATE.as_str() {
            return None;
        }
        let validators = self.without(&self.status.get(), |_| true);
        (!validators.is_empty()).then(|| ValidatorRefusal::OlderPrograms { validators: validators.join(", ") }.into())
    }

    /// Whether a redaction can still be taken back: older programs, which say nothing, destroy files at once.
    pub(crate) fn redactions(&self, status: &Status) -> Check {
        let words = match self.without(status, |_| true).as_slice() {
            [] => "every validator keeps redacted files for 14 days".to_owned(),
            older => {
                format!("these may have an older program, which destroys redacted files at once: {}", older.join(", "))
            }
        };
        Check { name: "redactions", holds: true, words, since: None }
    }

    /// Whether this program has the rules that judge the next records; nothing to say where no edition followed the first.
    pub(crate) fn rules(&self, status: &Status) -> Option<Check> {
        let activations = execute::activations(&self.store.view().ok()?).ok().flatten()?;
        let (now, newest) = (self.judged_at(status), self.store.ledger().newest());
        let check = |holds, words, since| Some(Check { name: "rules", holds, words, since });
        if let Err(missing) = activations.edition_at(now, newest) {
            return check(false, format!("{missing}; until then it takes no part"), Some(missing.from));
        }
        let Some(next) = activations.pending_at(now) else {
            return check(true, format!("edition {} of the rules is in force", activations.number_at(now)), None);
        };
        let (edition, from) = (next.edition, next.from);
        if Edition::find(edition, next.digest.0).is_none_or(|edition| newest < edition) {
            let words = format!(
                "edition {edition} of the rules judges records from {from} on, and this program does not have it: install \
                 a newer one before"
            );
            return Some(Check { name: "next-edition", holds: true, words, since: Some(from.0) });
        }
        let others = match self.without(status, |program| program.has(edition, &next.digest.0)).as_slice() {
            [] => "every validator has it".to_owned(),
            lacking => format!("these have not said that they have it: {}", lacking.join(", ")),
        };
        check(true, format!("edition {edition} of the rules begins at {from}; {others}"), None)
    }

    /// That no newer edition than the first is announced; a ledger that replays history chooses its own.
    pub(crate) fn first_edition(&self) -> Option<Check> {
        let is_first = execute::activations(&self.store.view().ok()?).ok()?.is_none();
        let words = "edition 1 of the rules is in force, which has no passkeys, no invitations and no spare keys";
        let check = Check { name: "edition", holds: true, words: words.to_owned(), since: None };
        (is_first && self.store.ledger().genesis().clock == Clock::Wall).then_some(check)
    }

    /// The time of the next block if it were closed now.
    ///
    /// A ledger that replays history has its own time: there it is later than any edition once this node has stopped.
    fn judged_at(&self, status: &Status) -> Moment {
        let last = self.store.head().time;
        match (self.store.ledger().genesis().clock, status.participation) {
            (Clock::Wall, _) => clock::now().max(last),
            (Clock::Replay, Some((Participation::Halted { .. }, _))) => Moment::LAST,
            (Clock::Replay, _) => last,
        }
    }
}
