//! Participants and organisations that state a position in a call.

use plenary_core::Moment;
use plenary_procedure::state::Participant;

use crate::page::{Link, PageError, PageRequest, affiliation};

/// A participant or an organisation that takes a position.
#[derive(Clone, Debug)]
pub(crate) struct Speaker {
    /// The participant or the organisation.
    pub(crate) who: Link,
    /// The organisation that a participant belongs to, or did then.
    pub(crate) organization: Option<Link>,
}

impl Speaker {
    /// The one whom a record names by a pseudonym or an organisation's id.
    pub(crate) fn of(by: &str, request: &PageRequest<'_>) -> Self {
        let organization = |id: &str| request.names().link(id, &request.paths);
        match request.state::<Participant>(&format!("participant/{by}")) {
            None => Self { who: organization(by), organization: None },
            Some(participant) => Self {
                who: Link {
                    label: format!("participant {}", request.paths.person(by)),
                    path: request.paths.to("participants", by),
                },
                organization: participant.organization.map(|id| organization(id.0.as_str())),
            },
        }
    }

    /// The same, with the organisation that a participant had at a time.
    pub(crate) fn at(by: &str, time: Moment, request: &PageRequest<'_>) -> Result<Self, PageError> {
        Ok(Self::within(by, affiliation::at(request, by, time)?.as_deref(), request))
    }

    /// The same, with the organisation that the ledger has noted beside what they said.
    pub(crate) fn within(by: &str, organization: Option<&str>, request: &PageRequest<'_>) -> Self {
        let organization = organization.filter(|id| *id != by).map(|id| request.names().link(id, &request.paths));
        Self { organization, ..Self::of(by, request) }
    }
}
