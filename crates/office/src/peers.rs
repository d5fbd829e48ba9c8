//! What offices ask each other, over the links between their nodes.
//!
//! A node at which somebody joins passes their answer on to the secretariat's, and keeps nothing. The parent group's
//! node copies the secretariat's vault where that is shared, so that it can tell people what they have signed there.

use plenary_core::Name;
use plenary_input::error::InputError;
use plenary_procedure::{
    state::IdentityField,
    values::{Pid, Text},
};
use plenary_rpc::answer::Participant;
use plenary_vault::vault::Person;
use serde::{Deserialize, Serialize};

use crate::{
    Office,
    code::Code,
    error::OfficeError,
    file,
    invitation::{Invitation, Joining},
    office::line,
};

/// The people who are asked for at once; so many fit a request.
const COPIED_MAX: usize = 100;

/// The other nodes.
pub trait Peers: Send + Sync {
    /// What each validator of an organisation answers; none of one that does not. This node is not among them.
    fn ask(&self, organization: &Name, question: &[u8]) -> Vec<Option<Vec<u8>>>;
}

#[derive(Clone, Deserialize, Serialize)]
enum Question {
    Open(Code),
    Join(Code, Joining),
    Decline(Code),
    Identities(Text<Name>, Vec<Text<Pid>>),
}

#[derive(Deserialize, Serialize)]
enum Answer {
    Unknown,
    Invited(Box<Invitation>, String),
    Done,
    Identities(Vec<Vec<String>>),
}

/// What a code opens.
pub enum Opened {
    /// An invitation, without what was answered to it, and the text of its privacy notice.
    Invited(Box<Invitation>, String),
    /// Nothing any more: its holder takes part.
    Joined,
}

fn unknown() -> OfficeError {
    OfficeError::refused(
        "no invitation has this code, or it has expired",
        "check it for a typing error, or ask the secretariat for a new one",
    )
}

impl Office {
    /// Answers a node, which is a validator of `asker` or has no seat.
    pub fn answer(&self, asker: Option<&Name>, question: &[u8]) -> Vec<u8> {
        let answer =
            serde_json::from_slice(question).map_or(Ok(Answer::Unknown), |question| self.reply(asker, question));
        serde_json::to_vec(&answer.map_err(OfficeError::told)).unwrap_or_default()
    }

    /// Finds the invitation with this code, here or at a secretariat's node. Nothing changes by that.
    pub fn open(&self, peers: &dyn Peers, code: &Code) -> Result<Opened, OfficeError> {
        let (mut groups, pid) = (self.reader().groups()?, code.pid()?);
        for group in groups.iter().filter_map(|group| Name::parse(&group.id)) {
            if self.participant(&group, &pid)?.is_some() {
                return Ok(Opened::Joined);
            }
        }
        groups.sort_by(|one, other| one.secretariat.cmp(&other.secretariat));
        groups.dedup_by(|one, other| one.secretariat == other.secretariat);
        let mut failure = unknown();
        for secretariat in groups.iter().filter_map(|group| Name::parse(&group.secretariat)) {
            match self.ask(peers, &secretariat, &Question::Open(code.clone())) {
                Ok(Answer::Invited(it, notice)) if self.group(&it.group.0)?.secretariat.0 == secretariat => {
                    return Ok(Opened::Invited(it, notice));
                }
                Ok(_) => {}
                Err(error) => failure = error,
            }
        }
        Err(failure)
    }

    /// Hands the answer to an invitation to the secretariat; without one it is declined, and destroyed.
    pub fn respond(
        &self,
        peers: &dyn Peers,
        invitation: &Invitation,
        joining: Option<Joining>,
    ) -> Result<(), OfficeError> {
        let question = match joining {
            Some(joining) => Question::Join(invitation.code.clone(), joining),
            None => Question::Decline(invitation.code.clone()),
        };
        let answer = self.ask(peers, &self.group(&invitation.group.0)?.secretariat.0, &question)?;
        matches!(answer, Answer::Done).ok_or_else(unknown)
    }

    /// Fetches what this vault lacks from the secretariats of its organisation's groups.
    pub fn copy_vaults(&self, peers: &dyn Peers) -> Result<(), OfficeError> {
        let own = self.settings.organization.as_ref().map(Name::as_str);
        for group in
            self.reader().groups()?.iter().filter(|it| Some(it.parent.as_str()) == own && it.parent != it.secretariat)
        {
            let Some((group, secretariat)) = Name::parse(&group.id).zip(Name::parse(&group.secretariat)) else {
                continue;
            };
            for pids in self.lacking(&group)?.chunks(COPIED_MAX) {
                let asked = self.ask(peers, &secretariat, &Question::Identities(Text(group.clone()), pids.to_vec()));
                let Ok(Answer::Identities(people)) = asked else { break };
                people.iter().take(COPIED_MAX).try_for_each(|lines| self.import(lines).map(drop))?;
            }
        }
        Ok(())
    }

    fn lacking(&self, group: &Name) -> Result<Vec<Text<Pid>>, OfficeError> {
        let mut lacking = Vec::new();
        for participant in self.reader().all::<Participant>(group.as_str())? {
            let Some(pid) = Pid::parse(&participant.id) else { continue };
            let (Some(vault), Some(known)) = (&self.vault, self.participant(group, &pid)?) else { continue };
            // One damaged record does not keep the others from being copied.
            if !vault
                .is_complete(&Person { group, pid: &pid, commitments: &known.commitments, erased: None })
                .unwrap_or(true)
            {
                lacking.push(Text(pid));
            }
        }
        Ok(lacking)
    }

    /// The answer of that office of an organisation which knows one, this one first.
    fn ask(&self, peers: &dyn Peers, organization: &Name, question: &Question) -> Result<Answer, OfficeError> {
        if self.settings.organization.as_ref() == Some(organization) {
            let own = self.reply(None, question.clone())?;
            if !matches!(own, Answer::Unknown) {
                return Ok(own);
            }
        }
        let mut last = Ok(Answer::Unknown);
        for bytes in peers.ask(organization, &serde_json::to_vec(question).unwrap_or_default()) {
            match bytes.and_then(|bytes| serde_json::from_slice::<Result<Answer, InputError>>(&bytes).ok()) {
                Some(Ok(Answer::Unknown)) => {}
                Some(known) => return Ok(known?),
                None => {
                    last = Err(OfficeError::refused(
                        "the secretariat's node does not answer",
                        "reload this page in a few minutes",
                    ))
                }
            }
        }
        last
    }

    fn reply(&self, asker: Option<&Name>, question: Question) -> Result<Answer, OfficeError> {
        let code = match &question {
            Question::Open(code) | Question::Join(code, _) | Question::Decline(code) => code,
            Question::Identities(group, pids) => return self.identities(asker, &group.0, pids),
        };
        let Some(invitation) = self.invitation(&code.pid()?)? else { return Ok(Answer::Unknown) };
        match question {
            Question::Join(_, joining) => self.receive(&invitation.pid.0, joining)?,
            Question::Decline(_) => self.withdraw(&invitation.group.0, &invitation.pid.0, false)?,
            Question::Open(_) | Question::Identities(..) => {
                let notice = file::read(&self.notice_path(&invitation.notice.0.to_hex()))?.ok_or_else(unknown)?;
                return Ok(Answer::Invited(Box::new(Invitation { joining: None, ..invitation }), notice));
            }
        }
        Ok(Answer::Done)
    }

    /// For the parent group alone, which an erasure binds as well, and only if the operator says so.
    fn identities(&self, asker: Option<&Name>, group: &Name, pids: &[Text<Pid>]) -> Result<Answer, OfficeError> {
        if asker != self.settings.shared_with.as_ref() || asker != Some(&self.group(group)?.parent.0) {
            return Ok(Answer::Unknown);
        }
        let lines = |pid: &Text<Pid>| {
            let held =
                IdentityField::ALL.into_iter().filter_map(|field| self.disclose(group, &pid.0, field).transpose());
            held.map(|disclosure| line(&disclosure?)).collect()
        };
        pids.iter().take(COPIED_MAX).map(lines).collect::<Result<_, _>>().map(Answer::Identities)
    }
}

#[cfg(test)]
mod tests {
    use plenary_tests::node::Node;

    use super::*;
    use crate::Settings;

    #[test]
    fn a_vault_is_copied_by_the_parent_group_alone_and_only_where_it_is_shared() {
        for (shared_with, asker, is_given) in [
            ("tsag", "tsag", true),
            ("", "tsag", false),
            ("tsag", "other", false),
            ("other", "other", false),
            ("tsag", "", false),
            ("", "", false),
        ] {
            let settings = Settings {
                folder: "".into(),
                origin: String::new(),
                sites: [].into(),
                organization: Name::parse("tsb"),
                shared_with: Name::parse(shared_with),
                sends_mail: false,
            };
            let answer = Office::new(Node::with(1), None, settings)
                .answer(Name::parse(asker).as_ref(), br#"{"Identities":["fg-dlt",[]]}"#);
            assert_eq!(answer == br#"{"Ok":{"Identities":[]}}"#, is_given, "{shared_with} {asker}");
        }
    }
}
