//! Participants and organisations that state a position in a call.

use std::collections::BTreeMap;

use plenary_rpc::answer::Participant;

use crate::page::{Link, Names, PageError, PageRequest};

/// A participant or an organisation that takes a position.
#[derive(Clone, Debug)]
pub(crate) struct Speaker {
    /// The participant or the organisation.
    pub(crate) who: Link,
    /// The organisation that a participant belongs to.
    pub(crate) organization: Option<Link>,
}

/// All that may take a position.
pub(crate) struct Speakers<'a> {
    request: &'a PageRequest<'a>,
    names: Names,
    /// The participants by pseudonym.
    pub(crate) participants: BTreeMap<String, Participant>,
    /// Whether there are more participants than one page reads.
    pub(crate) is_truncated: bool,
}

impl<'a> Speakers<'a> {
    /// Reads the participants of the group.
    pub(crate) fn read(request: &'a PageRequest<'a>) -> Result<Self, PageError> {
        let all = request.all::<Participant>()?;
        let participants = all.items.into_iter().map(|participant| (participant.id.clone(), participant)).collect();
        Ok(Self { request, names: request.names()?, participants, is_truncated: all.is_truncated })
    }

    /// The speaker whom a record names by a pseudonym or an organisation's id.
    pub(crate) fn of(&self, by: &str) -> Speaker {
        let organization = |id: &str| self.names.link(id, &self.request.paths);
        match self.participants.get(by) {
            None => Speaker { who: organization(by), organization: None },
            Some(participant) => Speaker {
                who: Link {
                    label: format!("participant {}", self.request.paths.person(by)),
                    path: self.request.paths.to("participants", by),
                },
                organization: participant.organization.as_deref().map(organization),
            },
        }
    }
}
