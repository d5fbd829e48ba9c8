//! Somebody who has signed in, and what the node lends its pages for them.

use std::{
    collections::BTreeMap,
    fmt,
    sync::{Arc, Mutex, PoisonError},
};

use ed25519_dalek::SigningKey;
use plenary_core::{Name, Subject};
use plenary_office::{Office, peers::Peers};
use plenary_procedure::{
    state::{Group, IdentityField, Noun, Visibility},
    values::Pid,
};
use plenary_rpc::{
    challenge::Requester,
    documents::Documents,
    pending::PendingRecords,
    session::{Session, Sessions},
    view::View,
};

/// What pages need so that people can work in them.
pub struct Workplace {
    /// The ledger as it is now, whichever time a page shows.
    pub view: Arc<dyn View>,
    /// Who has signed in.
    pub sessions: Arc<Sessions>,
    /// The files.
    pub documents: Arc<Documents>,
    /// The records that wait for a further signature.
    pub pending: Arc<PendingRecords>,
    /// People's names and invitations, if the node is entrusted with them.
    pub office: Arc<Office>,
    /// The offices of other nodes.
    pub peers: Arc<dyn Peers>,
    /// Whether a group's members see its names, beside its secretariat and its parent group.
    pub readers_of_names: Visibility,
    /// As whom anybody may sign in; there are none outside a demonstration.
    pub guests: Vec<Guest>,
}

/// A synthetic member, whose key adds the passkey of whoever asks.
pub struct Guest {
    /// Such as `a delegate`.
    pub title: String,
    /// The group in which they work.
    pub group: Name,
    /// Who they are.
    pub member: Requester,
    /// Their key.
    pub key: SigningKey,
}

impl Workplace {
    pub(crate) fn state<T: Noun>(&self, subject: &str) -> Option<T> {
        T::take(self.view.subject(&Subject::parse(subject)?).ok()??.state)
    }
}

/// Somebody who has signed in, for the time of one request.
pub(crate) struct Visitor {
    pub(crate) session: Session,
    pub(crate) workplace: Arc<Workplace>,
    names: Mutex<BTreeMap<String, Option<String>>>,
}

impl Visitor {
    pub(crate) fn new(session: Session, workplace: Arc<Workplace>) -> Self {
        Self { session, workplace, names: Mutex::default() }
    }

    pub(crate) const fn member(&self) -> &Requester {
        &self.session.requester
    }

    /// Their pid, or their organisation's id.
    pub(crate) fn who(&self) -> &str {
        self.member().who.as_str()
    }

    /// A participant's name, if the vault holds it and the visitor is entitled to it.
    pub(crate) fn name(&self, group: &str, pid: &str) -> Option<String> {
        let mut names = self.names.lock().unwrap_or_else(PoisonError::into_inner);
        names.entry(format!("{group}/{pid}")).or_insert_with(|| self.disclose(group, pid, IdentityField::Name)).clone()
    }

    /// The same of any field; addresses are for the secretariat and for their owners.
    pub(crate) fn disclose(&self, group: &str, pid: &str, field: IdentityField) -> Option<String> {
        let (group, pid) = (&Name::parse(group)?, &Pid::parse(pid)?);
        let (workplace, who, is_shared) = (&self.workplace, &self.member().who, field != IdentityField::Email);
        let is_entitled = match &self.member().group {
            Some(own) => {
                own == group
                    && ((is_shared && workplace.readers_of_names == Visibility::Members) || who == pid.as_name())
            }
            None => workplace
                .state::<Group>(&format!("{group}/group"))
                .is_some_and(|it| it.secretariat.0 == *who || (is_shared && it.parent.0 == *who)),
        };
        is_entitled.then(|| Some(workplace.office.disclose(group, pid, field).ok()??.value().to_owned()))?
    }
}

impl fmt::Debug for Visitor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.who())
    }
}
