//! Mail: what the ledger and the clock bring up goes into a queue, and leaves it once the operator's server has it.
//!
//! So a kill loses nothing, and what it repeats has the same `Message-ID`. The queue holds pids and events; a letter is
//! written when it is sent, of what the ledger and the vault hold then.

use std::{collections::BTreeMap, sync::Arc};

use plenary_core::{Digest, Moment};
use plenary_procedure::{state::IdentityField, values::Pid};
use plenary_rpc::challenge::Requester;
use tracing::{info, warn};

use self::{
    letter::Letter,
    queue::{Entry, Event, Queue},
    relay::{Envelope, Relay, RelayError},
};
use crate::{DAY_MS, Office, error::OfficeError, subscription};

mod events;
pub mod letter;
mod news;
mod queue;
pub mod relay;

/// The letters that are sent before the queue is written again: so many can come twice.
const BATCH: usize = 10;

/// How long a letter is tried that the server refuses for good, which its operator may mend, or that has no address here.
const PATIENCE_MS: u64 = 7 * DAY_MS;

/// The longest pause after the server was not reached, in milliseconds.
const PAUSE_MS_MAX: u64 = 60_000;

/// What the node's operator says of mail.
#[derive(Clone, Debug)]
pub struct MailSettings {
    /// Whether this is the one node that sends notices and reminders.
    pub sends_news: bool,
    /// The addresses of organisations, which no vault holds.
    pub organizations: BTreeMap<String, String>,
}

/// Sends a node's mail.
pub struct Mailer {
    office: Arc<Office>,
    settings: MailSettings,
    relay: Relay,
    queue: Queue,
    /// Since when the server is out of reach, and when it is tried again.
    outage: Option<(Moment, Moment)>,
}

/// What is to be done with an entry of the queue.
enum Delivery {
    Send(Envelope),
    /// It is not wanted, or not true any more.
    Drop,
    /// The ledger commits to an address that this vault may yet get.
    Wait,
}

impl Mailer {
    /// Goes on where the node has left off; at first, with what is recorded from now on.
    pub fn open(office: Arc<Office>, relay: Relay, settings: MailSettings) -> Result<Self, OfficeError> {
        Ok(Self { queue: Queue::open(&office)?, office, settings, relay, outage: None })
    }

    /// Puts what new records bring up into the queue; whether more of them are to be read.
    pub fn gather_records(&mut self) -> Result<bool, OfficeError> {
        events::of_records(&self.office, &self.settings, &mut self.queue)
    }

    /// Puts new invitations into the queue.
    pub fn gather_invitations(&mut self) -> Result<(), OfficeError> {
        events::of_invitations(&self.office, &mut self.queue)
    }

    /// Puts reminders of the deadlines that are near into the queue.
    pub fn gather_reminders(&mut self) -> Result<(), OfficeError> {
        if self.settings.sends_news {
            events::of_deadlines(&self.office, &self.settings, &mut self.queue)
        } else {
            Ok(())
        }
    }

    /// Sends some of what is due; whether more may be.
    pub fn send(&mut self) -> Result<bool, OfficeError> {
        self.queue.save()?;
        let now = self.office.view.now();
        if self.outage.is_some_and(|(_, again)| now < again) {
            return Ok(false);
        }
        let due = self.queue.due(now, BATCH);
        for entry in &due {
            if self.deliver(entry, now) {
                self.queue.remove(entry)
            } else {
                self.queue.postpone(entry, now)
            }
            if self.outage.is_some_and(|(_, again)| now < again) {
                break;
            }
        }
        self.queue.save()?;
        Ok(due.len() == BATCH)
    }

    /// Whether the entry is done with.
    fn deliver(&mut self, entry: &Entry, now: Moment) -> bool {
        let is_old = entry.since.0.plus_ms(PATIENCE_MS) < now;
        let envelope = match self.prepare(entry) {
            Ok(Delivery::Send(envelope)) => envelope,
            Ok(Delivery::Drop) => return true,
            Ok(Delivery::Wait) => return is_old,
            Err(error) => {
                warn!(to = entry.to, %error, "a mail cannot be written");
                return false;
            }
        };
        match self.relay.send(envelope) {
            Ok(()) => {
                self.outage.take().inspect(|_| info!("the mail server is reached again"));
                true
            }
            Err(error @ RelayError::Refused { is_permanent, .. }) => {
                warn!(to = entry.to, %error, given_up = is_permanent && is_old, "a mail was not taken");
                is_permanent && is_old
            }
            Err(error @ RelayError::Unreachable(_)) => {
                if self.outage.is_none() {
                    warn!(%error, "mail waits");
                }
                let since = self.outage.map_or(now, |(since, _)| since);
                self.outage = Some((since, now.plus_ms(now.ms_since(since).clamp(1_000, PAUSE_MS_MAX))));
                false
            }
        }
    }

    fn prepare(&self, entry: &Entry) -> Result<Delivery, OfficeError> {
        let office = &self.office;
        let Some(to) = Requester::parse(&entry.to) else { return Ok(Delivery::Drop) };
        // With a secret, so that no other node can send a mail of this id first, and have this one taken for a copy.
        let id = |secret: &str| {
            Digest::of_parts(&[secret.as_bytes(), &serde_json::to_vec(&entry.event).unwrap_or_default()])
        };
        let person = to.group.as_ref().zip(Pid::parse(to.who.as_str()));
        if let (Event::Invited, Some((_, pid))) = (&entry.event, &person) {
            let Some(invitation) = office.invitation(pid)?.filter(|it| it.joining.is_none()) else {
                return Ok(Delivery::Drop);
            };
            let (letter, id) = (Letter::of_invitation(office, &invitation)?, id(invitation.code.as_str()));
            let address = invitation.invitee.identity.get(&IdentityField::Email).cloned();
            return Ok(address.map_or(Delivery::Drop, |address| {
                Delivery::Send(Envelope { address, id, letter, unsubscribe: None })
            }));
        }
        let address = match &person {
            None => self.settings.organizations.get(to.who.as_str()).cloned(),
            Some((group, pid))
                if office
                    .participant(group, pid)?
                    .is_some_and(|it| it.commitments.contains_key(&IdentityField::Email)) =>
            {
                let Some(address) = office.disclose(group, pid, IdentityField::Email)? else {
                    return Ok(Delivery::Wait);
                };
                Some(address.value().to_owned())
            }
            Some(_) => None,
        };
        let Some(address) = address else { return Ok(Delivery::Drop) };
        let own = office.subscribe(&to)?;
        let written = Letter::of_event(office, &to, &entry.event)?.filter(|(topic, _)| !own.off.contains(topic));
        let Some((topic, mut letter)) = written else { return Ok(Delivery::Drop) };
        let (page, (word, what)) =
            (office.settings.origin.clone() + &subscription::path(&to, &own.mail, "mail"), topic.words());
        letter.text.push_str(&format!("\n-- \nYou get mail from this node about {what}. To change that:\n{page}\n"));
        Ok(Delivery::Send(Envelope { address, id: id(&own.mail), letter, unsubscribe: Some(format!("{page}/{word}")) }))
    }
}

#[cfg(test)]
mod tests {
    use plenary_tests::tables::cases::Case;

    use crate::{Office, Settings};

    pub(super) fn office(case: &Case) -> Office {
        let settings = Settings {
            folder: "".into(),
            origin: "https://ledger.example".into(),
            sites: [].into(),
            organization: None,
            shared_with: None,
            sends_mail: true,
        };
        Office::new(case.node.clone(), None, settings)
    }
}
