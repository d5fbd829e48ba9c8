//! Invitations as the secretariat's node keeps them: encrypted beside the vault, until the person is in or 30 days are over.

use std::{collections::BTreeMap, path::PathBuf};

use plenary_core::{Digest, Moment, Name, RecordFile};
use plenary_input::{cell, error::InputError};
use plenary_procedure::{
    state::{Admission, Category, Erasure, IdentityField},
    values::{Country, Pid, Text},
};
use plenary_rpc::view::{Reach, ValidatorView};
use plenary_vault::invitations::Invitations;
use serde::{Deserialize, Serialize};

use crate::{DAY_MS, Office, code::Code, error::OfficeError, file};

/// How long an invitation lasts: within 30 days it is destroyed, and its joining record is valid on any clock.
const VALID_MS: u64 = 29 * DAY_MS;

/// The most invitations that a node keeps.
const OPEN_MAX: usize = 2_000;

/// The longest privacy notice, in bytes.
const NOTICE_BYTES_MAX: usize = 32 << 10;

/// The longest name, address or affiliation, in bytes: with the record, all three fit a request between nodes.
const VALUE_BYTES_MAX: usize = 200;

/// A person's name, address and affiliation.
pub type Identity = BTreeMap<IdentityField, String>;

/// Somebody as the secretariat knows them.
#[derive(Clone, Deserialize, Serialize)]
pub struct Invitee {
    /// What they can correct.
    pub identity: Identity,
    /// Their organisation.
    pub organization: Option<Text<Name>>,
    /// Their country.
    pub country: Text<Country>,
    /// What they are to ITU.
    pub category: Category,
}

/// An invitation.
#[derive(Clone, Deserialize, Serialize)]
pub struct Invitation {
    /// Its secret.
    pub code: Code,
    /// The pseudonym that follows from that.
    pub pid: Text<Pid>,
    /// To which group.
    pub group: Text<Name>,
    /// For whom.
    pub invitee: Invitee,
    /// The privacy notice that goes with it.
    pub notice: Text<Digest>,
    /// Its last moment.
    pub expires: Text<Moment>,
    /// The answer to it.
    pub joining: Option<Joining>,
}

/// What a person has signed, and what opens its commitments.
#[derive(Clone, Deserialize, Serialize)]
pub struct Joining {
    /// The file of the record `participant.join`.
    pub record: String,
    /// A line for each commitment.
    pub disclosures: Vec<String>,
}

impl Invitation {
    /// The joining record, once there is one.
    pub fn record(&self) -> Option<RecordFile> {
        RecordFile::parse(self.joining.as_ref()?.record.as_bytes()).ok()
    }
}

/// Checks that an identity has a name, and nothing that cannot be kept or written to.
pub fn check(identity: &Identity) -> Result<(), InputError> {
    if !identity.contains_key(&IdentityField::Name) {
        return Err(InputError::new("the name is missing", "fill it in"));
    }
    for (field, value) in identity {
        if VALUE_BYTES_MAX < value.len() || value.contains(char::is_control) {
            return Err(InputError::new(
                format!("the {} is too long", field.as_str()),
                format!("give one line of {VALUE_BYTES_MAX} bytes at most"),
            ));
        }
        if *field == IdentityField::Email && cell::email(value).as_ref() != Some(value) {
            return Err(InputError::new(
                "the e-mail address cannot be read",
                "give one address, such as name@example.org",
            ));
        }
    }
    Ok(())
}

impl Office {
    /// Invites people to a group of which this node has the secretariat's vault.
    pub fn invite(&self, group: &Name, invitees: Vec<Invitee>, notice: &str) -> Result<(), OfficeError> {
        let (_lock, kept) = (self.lock(), self.kept_for(group)?);
        if !(1..=NOTICE_BYTES_MAX).contains(&notice.trim().len()) {
            return Err(OfficeError::refused(
                "the privacy notice is missing, or has more than 32 kB",
                "go back, and give its text",
            ));
        }
        if OPEN_MAX < kept.people()?.len().saturating_add(invitees.len()) {
            return Err(OfficeError::refused(
                format!("a node keeps {OPEN_MAX} invitations at most"),
                "admit or withdraw some first",
            ));
        }
        let digest = Digest::of(notice.as_bytes());
        [digest.to_hex(), group.to_string()]
            .iter()
            .try_for_each(|name| file::write(&self.notice_path(name), notice))?;
        // A button that is pressed twice invites once.
        let open = self.invitations()?;
        let is_new =
            |new: &Invitee| open.iter().all(|it| (&it.group.0, &it.invitee.identity) != (group, &new.identity));
        for invitee in invitees.into_iter().filter(is_new) {
            self.keep(&self.draft(group, invitee, digest)?)?;
        }
        Ok(())
    }

    /// An invitation that is not kept, and so opens nothing.
    pub fn draft(&self, group: &Name, invitee: Invitee, notice: Digest) -> Result<Invitation, OfficeError> {
        check(&invitee.identity)?;
        let (code, expires) = (Code::fresh()?, Text(self.view.now().plus_ms(VALID_MS)));
        Ok(Invitation {
            pid: Text(code.pid()?),
            code,
            group: Text(group.clone()),
            invitee,
            notice: Text(notice),
            expires,
            joining: None,
        })
    }

    /// Destroys an invitation, unless its answer is admitted. With `renew`, one with another code takes its place.
    pub fn withdraw(&self, group: &Name, pid: &Pid, renew: bool) -> Result<(), OfficeError> {
        let (_lock, kept) = (self.lock(), self.kept_for(group)?);
        let Some(old) = self.invitation(pid)?.filter(|it| it.group.0 == *group) else { return Ok(()) };
        self.check_unadmitted(&old)?;
        if renew {
            self.keep(&self.draft(group, old.invitee, old.notice.0)?)?;
        }
        Ok(kept.destroy(pid)?)
    }

    /// The invitations that are open, to all groups.
    pub fn invitations(&self) -> Result<Vec<Invitation>, OfficeError> {
        let people = self.vault.as_ref().map(|vault| vault.invitations().people()).transpose()?;
        people.iter().flatten().filter_map(|pid| self.invitation(pid).transpose()).collect()
    }

    /// Where an invitation is answered: at the node of the person's organisation, if that would find its way back here.
    pub fn site(&self, invitation: &Invitation) -> &str {
        let settings = &self.settings;
        let is_here =
            |it: &ValidatorView| it.reach == Reach::Own && Some(&it.organization) == settings.organization.as_ref();
        let theirs = invitation.invitee.organization.as_ref().and_then(|it| settings.sites.get(it.0.as_str()));
        theirs.filter(|_| self.view.validators().is_ok_and(|all| all.iter().any(is_here))).unwrap_or(&settings.origin)
    }

    /// An invitation's link. Browsers send nothing of what stands behind `#`, so that it is in no log.
    pub fn link(&self, invitation: &Invitation) -> String {
        format!("{}/join#{}", self.site(invitation), invitation.code.as_str())
    }

    /// The privacy notice with which people were last invited to a group.
    pub fn last_notice(&self, group: &Name) -> Result<Option<String>, OfficeError> {
        file::read(&self.notice_path(group.as_str()))
    }

    /// Whether the secretariat has admitted the answer to an invitation.
    pub fn is_admitted(&self, invitation: &Invitation) -> Result<bool, OfficeError> {
        let Some(record) = invitation.record() else { return Ok(false) };
        Ok(self
            .reader()
            .state::<Admission>(&format!("{}/{}", invitation.group, Admission::path(&record.id())))?
            .is_some())
    }

    /// Refuses a group whose people are not this node's to invite.
    pub fn check_secretariat(&self, group: &Name) -> Result<(), OfficeError> {
        self.kept_for(group).map(drop)
    }

    pub(crate) fn check_unadmitted(&self, invitation: &Invitation) -> Result<(), OfficeError> {
        if self.is_admitted(invitation)? {
            return Err(OfficeError::refused(
                "the answer to this invitation is admitted already",
                "wait a moment, until the ledger has taken it",
            ));
        }
        Ok(())
    }

    pub(crate) fn notice_path(&self, name: &str) -> PathBuf {
        self.settings.folder.join("notices").join(name)
    }

    /// An invitation that has not expired, and whose data the ledger has not erased.
    pub(crate) fn invitation(&self, pid: &Pid) -> Result<Option<Invitation>, OfficeError> {
        let Some(found) = self.stored(pid)?.filter(|it| self.view.now() <= it.expires.0) else { return Ok(None) };
        let erasure = self.reader().state::<Erasure>(&format!("{}/participant/{pid}/erasure", found.group))?;
        Ok(erasure.is_none().then_some(found))
    }

    pub(crate) fn stored(&self, pid: &Pid) -> Result<Option<Invitation>, OfficeError> {
        let text = self.vault.as_ref().map(|vault| vault.invitations().read(pid)).transpose()?.flatten();
        Ok(text.and_then(|text| serde_json::from_slice(&text).ok()))
    }

    pub(crate) fn keep(&self, invitation: &Invitation) -> Result<(), OfficeError> {
        let text = serde_json::to_vec(invitation).map_err(|_| InputError::defect("an invitation cannot be written"))?;
        Ok(self.kept_for(&invitation.group.0)?.write(&invitation.pid.0, &text)?)
    }

    fn kept_for(&self, group: &Name) -> Result<Invitations, OfficeError> {
        let is_theirs = self.settings.organization == Some(self.group(group)?.secretariat.0);
        let vault = self.vault.as_ref().filter(|_| is_theirs);
        Ok(vault
            .ok_or_else(|| {
                InputError::new("this node does not have the secretariat's vault", "sign in at the one that has")
            })?
            .invitations())
    }
}
