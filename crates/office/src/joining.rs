//! From an invitation to the ledger: the record that a person signs, and what becomes of it once it is admitted.

use plenary_core::{MemberKey, Moment, Name, Record, RecordFile, Signer, VerifiedRecord};
use plenary_input::error::InputError;
use plenary_procedure::{
    people::participant::ParticipantEnroll,
    preview::Unsigned,
    record::{Capacity, RecordType},
    state::IdentityField,
    values::{Pid, Text, body},
};
use plenary_rpc::reader;
use plenary_vault::{invitations::Invitations, vault};

use crate::{
    Office,
    error::OfficeError,
    invitation::{self, Identity, Invitation, Invitee, Joining},
    office::{disclosures, line},
};

/// How far the clock of the node at which somebody joins may be ahead, in milliseconds.
const AHEAD_MS: u64 = 60_000;

fn other() -> OfficeError {
    OfficeError::refused("this is not the record that belongs to the invitation", "open its link again")
}

fn signers(capacity: Capacity, who: &Name) -> Vec<Signer> {
    Name::parse(capacity.as_str()).map(|role| Signer { role, who: who.clone() }).into_iter().collect()
}

impl Invitation {
    /// What opens fresh commitments to what the person says of themselves, a line each.
    pub fn commit(&self, identity: Identity) -> Result<Vec<String>, OfficeError> {
        invitation::check(&identity)?;
        let unwritable = |field: IdentityField| {
            InputError::new(format!("the {} has a sign that cannot be kept", field.as_str()), "type it anew")
        };
        identity
            .into_iter()
            .map(|(field, value)| {
                line(&vault::commit(&self.group.0, &self.pid.0, field, value).map_err(|_| unwritable(field))?)
            })
            .collect()
    }
}

impl Joining {
    /// What the person says of themselves.
    pub fn identity(&self) -> Result<Identity, OfficeError> {
        let all = disclosures(&self.disclosures)?;
        Ok(all
            .iter()
            .filter_map(|it| Some((IdentityField::parse(it.field().as_str())?, it.value().to_owned())))
            .collect())
    }
}

impl Office {
    /// The one record that answers an invitation with this key and these data.
    pub fn joining_record(
        &self,
        invitation: &Invitation,
        key: &MemberKey,
        lines: &[String],
        signed: Moment,
    ) -> Result<Record, OfficeError> {
        let Invitation {
            group, pid, invitee: Invitee { organization, country, category, .. }, notice, expires, ..
        } = invitation.clone();
        let all = disclosures(lines)?;
        let own = all.iter().filter(|it| (it.group(), it.pid()) == (&group.0, pid.0.as_name()));
        let commitments =
            own.filter_map(|it| Some((IdentityField::parse(it.field().as_str())?, Text(it.commitment())))).collect();
        let body = ParticipantEnroll {
            pid,
            key: Text(key.clone()),
            country,
            category,
            organization,
            commitments,
            privacy_notice: notice,
        };
        Ok(Record {
            at: signed,
            body: body::to_object(&body).filter(|_| body.commitments.len() == lines.len()).ok_or_else(other)?,
            expires: expires.0,
            group: Some(group.0),
            ledger: self.view.ledger().id(),
            signed,
            signers: signers(Capacity::NewKey, body.pid.0.as_name()),
            record_type: RecordType::PARTICIPANT_JOIN.to_string(),
        })
    }

    /// Keeps the answer to an invitation in place of any before it: an admission names the one that was compared.
    pub(crate) fn receive(&self, pid: &Pid, joining: Joining) -> Result<(), OfficeError> {
        let _lock = self.lock();
        let invitation = self.invitation(pid)?.ok_or_else(other)?;
        self.check_unadmitted(&invitation)?;
        invitation::check(&joining.identity()?)?;
        let verified =
            RecordFile::parse(joining.record.as_bytes()).and_then(RecordFile::verify).map_err(|_| other())?;
        let (file, record) = (verified.file(), verified.file().record());
        let key = file.signatures().first().ok_or_else(other)?.key();
        if *record != self.joining_record(&invitation, key, &joining.disclosures, record.signed)?
            || self.view.now().plus_ms(AHEAD_MS) < record.signed
        {
            return Err(other());
        }
        // The rules say of the same enrolment by the secretariat what they will say of this record once it is admitted.
        let signers = signers(Capacity::Secretariat, &self.group(&invitation.group.0)?.secretariat.0);
        let record = &Record { signers, record_type: RecordType::PARTICIPANT_ENROLL.to_string(), ..record.clone() };
        if let Some(refusal) =
            reader::preview(&*self.view, Unsigned { record, id: file.id(), keys: [].into() })?.refusal
        {
            return Err(OfficeError::refused(refusal.data.message, "tell the secretariat"));
        }
        self.keep(&Invitation { joining: Some(joining), ..invitation })
    }

    /// Moves the data of who has joined into the vault, and destroys the invitations that are over.
    ///
    /// Gives the admitted records that the ledger does not have yet. What is wrong with one person holds up no other.
    pub fn settle(&self) -> Result<Vec<Result<VerifiedRecord, OfficeError>>, OfficeError> {
        let Some(kept) = self.vault.as_ref().map(vault::Vault::invitations) else { return Ok(Vec::new()) };
        Ok(kept.people()?.iter().filter_map(|pid| self.settle_one(&kept, pid).transpose()).collect())
    }

    fn settle_one(&self, kept: &Invitations, pid: &Pid) -> Result<Option<VerifiedRecord>, OfficeError> {
        let _lock = self.lock();
        match self.stored(pid)? {
            Some(it) if self.participant(&it.group.0, pid)?.is_some() => {
                self.import(&it.joining.map_or_default(|joining| joining.disclosures))?;
            }
            Some(it) if self.view.now() <= it.expires.0 => {
                return Ok(self.is_admitted(&it)?.then(|| it.record()?.verify().ok()).flatten());
            }
            Some(_) | None => {}
        }
        kept.destroy(pid)?;
        Ok(None)
    }
}
