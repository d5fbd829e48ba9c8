//! What a member gets from this node, and the secrets of the addresses that they use without signing in.

use std::{collections::BTreeSet, path::PathBuf};

use plenary_core::Digest;
use plenary_input::{error::InputError, random};
use plenary_rpc::challenge::Requester;
use serde::{Deserialize, Serialize};

use crate::{Office, error::OfficeError, file};

/// A kind of mail that can be turned off.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Topic {
    /// Notices and agendas.
    Meetings,
    /// Calls and their outcomes.
    Calls,
    /// What becomes of one's objections.
    Objections,
    /// Deadlines that are near.
    Reminders,
    /// What one's passkey has signed.
    Signed,
}

impl Topic {
    /// All of them.
    pub const ALL: [Self; 5] = [Self::Meetings, Self::Calls, Self::Objections, Self::Reminders, Self::Signed];

    /// Its word in an address, and what such mail tells of.
    pub const fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Meetings => ("meetings", "notices and agendas of meetings"),
            Self::Calls => ("calls", "calls and their outcomes"),
            Self::Objections => ("objections", "answers to your objections"),
            Self::Reminders => ("reminders", "reminders before a deadline"),
            Self::Signed => ("signed", "what your passkey has signed"),
        }
    }
}

/// One member's.
#[derive(Clone, Deserialize, Serialize)]
pub struct Subscription {
    /// The secret of their calendar and feed, which they give to other programs.
    pub feeds: String,
    /// The secret of the page on which they choose their mail.
    pub mail: String,
    /// The mail that they do not want.
    pub off: BTreeSet<Topic>,
}

/// A secret for an address.
pub fn secret() -> Result<String, InputError> {
    Ok(format!("{:032x}", u128::from_be_bytes(random::bytes()?)))
}

/// Whether two secrets are one; digests are compared, so that the time which that takes tells nothing.
pub fn is_same(one: &str, other: &str) -> bool {
    Digest::of(one.as_bytes()) == Digest::of(other.as_bytes())
}

/// A member as one part of an address or of a path.
fn word(member: &Requester) -> String {
    member.to_string().replace('/', ".")
}

/// The member whom such a part names.
pub fn member(word: &str) -> Option<Requester> {
    Requester::parse(&word.replace('.', "/"))
}

/// The path of a member's private page.
pub fn path(member: &Requester, secret: &str, page: &str) -> String {
    format!("/private/{}/{secret}/{page}", word(member))
}

impl Office {
    /// A member's subscription, if they have one here.
    pub fn subscription(&self, member: &Requester) -> Result<Option<Subscription>, OfficeError> {
        file::load(&self.subscription_path(member))
    }

    /// The same, which is begun if need be.
    pub fn subscribe(&self, member: &Requester) -> Result<Subscription, OfficeError> {
        self.subscription(member)?.map_or_else(|| self.change_subscription(member, |_| ()), Ok)
    }

    /// The same after a change.
    pub fn change_subscription(
        &self,
        member: &Requester,
        change: impl FnOnce(&mut Subscription),
    ) -> Result<Subscription, OfficeError> {
        let _lock = self.lock();
        let new = Subscription { feeds: secret()?, mail: secret()?, off: BTreeSet::new() };
        let mut subscription = self.subscription(member)?.unwrap_or(new);
        change(&mut subscription);
        file::save(&self.subscription_path(member), &subscription)?;
        Ok(subscription)
    }

    fn subscription_path(&self, member: &Requester) -> PathBuf {
        self.settings.folder.join("subscriptions").join(word(member))
    }
}
