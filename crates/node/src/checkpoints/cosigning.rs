//! Cosignatures on the way to a checkpoint.
//!
//! A validator cosigns the log's head after the block is on its disk, and only if
//! it extends the last head that it cosigned. A quorum of cosignatures of one head
//! makes a checkpoint. The line of the log's own key is that of one of them; it
//! carries no trust. A head is judged by the policy of its epoch, and an epoch's
//! last head is kept until the ledger holds its checkpoint. Where the policy demands
//! witnesses, what is put together here is on its way to them.

use std::collections::BTreeMap;

use plenary_core::{
    Checkpoint, CodecError, Cosignature, Demand, Digest, KeyName, LogSignature, Moment, TreeHead,
    checkpoint::{self, CHECKPOINT_BYTES_MAX},
    codec,
};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::signer::EpochKeys;

/// The longest encoded message, in bytes: a checkpoint.
const MESSAGE_BYTES_MAX: usize = CHECKPOINT_BYTES_MAX + 64;

/// Heads of one validator that are kept: it may be this many blocks ahead of this node.
const HEADS_PER_SEAT_MAX: usize = 8;

/// Why a cosignature is not taken.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub(crate) enum CosigningError {
    /// The bytes are no such message.
    #[error("the message is malformed: {0}")]
    Codec(#[from] CodecError),
    /// The line is no cosignature.
    #[error("the line is no cosignature")]
    Line,
    /// No seat of the policy has this key.
    #[error("the cosigner has no seat")]
    NoSeat,
    /// The signature does not fit.
    #[error("the cosignature does not verify")]
    Invalid,
}

#[derive(Serialize, Deserialize)]
enum WireMessage {
    /// A validator cosigns a head.
    Cosigned {
        head: TreeHead,
        line: String,
        /// The checkpoint's own line, so that nodes without a seat can put it together.
        log: String,
    },
    /// A checkpoint that has the lines of witnesses, too.
    Whole(String),
}

/// What another node has said.
#[derive(Debug, Eq, PartialEq)]
pub(crate) enum CosigningMessage {
    /// It has cosigned this head.
    Cosigned(TreeHead),
    /// It shows a checkpoint with the lines of witnesses; nothing in it is checked.
    Whole(Box<Checkpoint>),
}

/// How a message has come.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Came {
    /// Over a link: it goes no further.
    Directly,
    /// It is passed on if all of it holds.
    ByGossip,
}

/// What was given under one head, by cosigners of one epoch.
#[derive(Default)]
struct HeadSignatures {
    cosignatures: BTreeMap<KeyName, Cosignature>,
    log: Option<LogSignature>,
}

/// A head's size and root, since a lying validator may cosign another root, and the epoch of the keys.
type HeadOfEpoch = (u64, Digest, u64);

/// The cosignatures of heads that have no checkpoint yet.
pub(crate) struct CosignatureCollector {
    epochs: Vec<EpochKeys>,
    heads: BTreeMap<HeadOfEpoch, HeadSignatures>,
    done: u64,
    /// The last head of an epoch whose closing checkpoint is not recorded.
    closing: Option<(u64, TreeHead)>,
    own: Option<Vec<u8>>,
    own_closing: Option<Vec<u8>>,
    shown: Option<Vec<u8>>,
}

impl CosignatureCollector {
    /// Begins where checkpoints up to size `done` are kept already.
    pub(crate) const fn new(epochs: Vec<EpochKeys>, done: u64) -> Self {
        Self { epochs, heads: BTreeMap::new(), done, closing: None, own: None, own_closing: None, shown: None }
    }

    /// Goes on with the epochs of now; `closing` is the last head of the one before, while it is not closed.
    pub(crate) fn set_epochs(&mut self, epochs: Vec<EpochKeys>, closing: Option<(u64, TreeHead)>) {
        self.heads.retain(|(_, _, epoch), _| epochs.iter().any(|keys| keys.epoch == *epoch));
        self.epochs = epochs;
        if closing.is_none() {
            self.own_closing = None;
        }
        self.closing = closing;
    }

    fn keys(&self, epoch: u64) -> Option<&EpochKeys> {
        self.epochs.iter().find(|keys| keys.epoch == epoch)
    }

    /// The cosignatures that checkpoints of an epoch need beside those of its validators.
    pub(crate) fn demand(&self, epoch: u64) -> Demand {
        self.keys(epoch).map_or_default(|keys| keys.policy.demand().clone())
    }

    /// The message that shows others a checkpoint which witnesses have completed.
    pub(crate) fn show(&mut self, checkpoint: &Checkpoint) -> Option<Vec<u8>> {
        self.shown = codec::encode::<MESSAGE_BYTES_MAX, _>(&WireMessage::Whole(checkpoint.to_string())).ok();
        self.shown.clone()
    }

    /// Whether the policy of the validators that have signed a checkpoint accepts it.
    pub(crate) fn accepts(&self, checkpoint: &Checkpoint) -> Result<(), CosigningError> {
        let has_signed = |keys: &&EpochKeys| {
            checkpoint.cosignatures.iter().any(|line| keys.policy.cosigner(&line.name, line.id).is_some())
        };
        let keys = self.epochs.iter().find(has_signed).ok_or(CosigningError::NoSeat)?;
        checkpoint.verify(&keys.policy).map_err(|_| CosigningError::Invalid)
    }

    /// Cosigns `head` of `epoch`, and returns the message for the others.
    ///
    /// The caller has made sure that `head` extends the last one cosigned, or is the
    /// last one of its epoch's keys, and that this cannot be forgotten.
    pub(crate) fn cosign(&mut self, head: TreeHead, epoch: u64, now: Moment) -> Option<Vec<u8>> {
        let keys = self.keys(epoch)?;
        let cosigner = keys.cosigner.as_ref()?;
        let origin = keys.policy.origin();
        let body = checkpoint::body(origin, &head);
        let cosignature = Cosignature::sign(&cosigner.name, &cosigner.secret, now, &body);
        let log = LogSignature::sign(origin, &cosigner.log, &body);
        let message = WireMessage::Cosigned { head, line: cosignature.to_string(), log: log.to_string() };
        self.keep(head, epoch, (cosignature, Some(log)));
        let bytes = codec::encode::<MESSAGE_BYTES_MAX, _>(&message).ok()?;
        if self.is_closing(&head, epoch) {
            self.own_closing = Some(bytes.clone());
        } else {
            self.own = Some(bytes.clone());
        }
        Some(bytes)
    }

    fn is_closing(&self, head: &TreeHead, epoch: u64) -> bool {
        self.closing == Some((epoch, *head))
    }

    /// The last head of the epoch before, while that is not closed.
    pub(crate) const fn closing(&self) -> Option<(u64, TreeHead)> {
        self.closing
    }

    /// The last messages of this node, for peers that were not there.
    pub(crate) fn own(&self) -> Vec<Vec<u8>> {
        self.own_closing.iter().chain(&self.own).chain(&self.shown).cloned().collect()
    }

    /// Takes what another node says; a cosignature is kept, if it holds.
    pub(crate) fn receive(&mut self, bytes: &[u8], came: Came) -> Result<CosigningMessage, CosigningError> {
        let (head, line, log) = match codec::decode::<MESSAGE_BYTES_MAX, _>(bytes)? {
            WireMessage::Cosigned { head, line, log } => (head, line, log),
            WireMessage::Whole(text) => {
                let checkpoint = Checkpoint::parse(&text).map_err(|_| CosigningError::Line)?;
                return Ok(CosigningMessage::Whole(Box::new(checkpoint)));
            }
        };
        let cosignature = Cosignature::parse(&line).map_err(|_| CosigningError::Line)?;
        let log = LogSignature::parse(&log).map_err(|_| CosigningError::Line)?;
        // Cosigning keys are fresh in every epoch, so that a key tells whose head it may sign.
        let known = |keys: &EpochKeys| {
            let key = keys.policy.cosigner(&cosignature.name, cosignature.id)?.clone();
            Some((keys.epoch, key, keys.policy.log(log.id).cloned(), keys.policy.origin().clone()))
        };
        let (epoch, key, log_key, origin) = self.epochs.iter().find_map(known).ok_or(CosigningError::NoSeat)?;
        let body = checkpoint::body(&origin, &head);
        let is_wanted = head.size > self.done || self.is_closing(&head, epoch);
        // A checkpoint has one line of the log's key. Any further one is dropped unread, unless it is passed on.
        let has_log = self.heads.get(&(head.size, head.root, epoch)).is_some_and(|signatures| signatures.log.is_some());
        let log = (came == Came::ByGossip || (is_wanted && !has_log)).then_some(log);
        let log_holds = log.as_ref().is_none_or(|log| log_key.is_some_and(|key| log.verify(&key, &body)));
        if !cosignature.verify(&key, &body) || !log_holds {
            return Err(CosigningError::Invalid);
        }
        if is_wanted {
            self.keep(head, epoch, (cosignature, log));
        }
        Ok(CosigningMessage::Cosigned(head))
    }

    /// The checkpoint of `head`, once a quorum of its epoch has cosigned it.
    pub(crate) fn complete(&mut self, head: TreeHead, epoch: u64) -> Option<Checkpoint> {
        let signatures = self.heads.get(&(head.size, head.root, epoch))?;
        let policy = &self.keys(epoch)?.policy;
        if signatures.cosignatures.len() < policy.quorum() {
            return None;
        }
        let checkpoint = Checkpoint {
            origin: policy.origin().clone(),
            head,
            log: signatures.log.clone()?,
            cosignatures: signatures.cosignatures.values().take(policy.quorum()).cloned().collect(),
        };
        if !self.is_closing(&head, epoch) {
            self.settle(head.size);
        }
        Some(checkpoint)
    }

    /// Forgets the cosignatures of heads that a checkpoint covers, but not those that close an epoch.
    pub(crate) fn settle(&mut self, size: u64) {
        self.done = self.done.max(size);
        let (done, closing) = (self.done, self.closing);
        self.heads.retain(|(size, root, epoch), _| {
            *size > done || closing.is_some_and(|(of, head)| (head.size, &head.root, of) == (*size, root, *epoch))
        });
    }

    fn keep(&mut self, head: TreeHead, epoch: u64, (cosignature, log): (Cosignature, Option<LogSignature>)) {
        let name = cosignature.name.clone();
        let of_seat: Vec<_> = self
            .heads
            .iter()
            .filter(|(_, signatures)| signatures.cosignatures.contains_key(&name))
            .map(|(place, _)| *place)
            .collect();
        if of_seat.len() >= HEADS_PER_SEAT_MAX
            && let Some(oldest) = of_seat.first()
            && let Some(signatures) = self.heads.get_mut(oldest)
        {
            signatures.cosignatures.remove(&name);
        }
        self.heads.retain(|_, signatures| !signatures.cosignatures.is_empty());
        let signatures = self.heads.entry((head.size, head.root, epoch)).or_default();
        signatures.cosignatures.insert(name, cosignature);
        // Any will do: it carries no trust.
        signatures.log = signatures.log.take().or(log);
    }
}

#[cfg(test)]
mod tests {
    use ed25519_dalek::SigningKey;
    use plenary_core::{CosignerKey, Digest, LogKey, Policy, Seat};

    use super::{Came::*, *};
    use crate::signer::Cosigner;

    const NAMES: [&str; 4] = ["a", "b", "c", "d"];

    fn secret(seed: &str) -> SigningKey {
        SigningKey::from_bytes(Digest::of(seed.as_bytes()).as_bytes())
    }

    fn key_name(name: &str) -> KeyName {
        KeyName::parse(&format!("ledger.example/{name}")).unwrap()
    }

    fn policy(epoch: u64) -> Policy {
        let origin = KeyName::parse("ledger.example").unwrap();
        let seat = |name: &&str| Seat {
            name: (*name).to_owned(),
            log: LogKey::of(origin.clone(), &secret(&format!("{name}/log"))),
            cosigner: {
                let name = format!("{name}{}", suffix(epoch));
                CosignerKey::of(key_name(&name), &secret(&name))
            },
            url: None,
        };
        Policy::new(NAMES.iter().map(seat).collect()).unwrap()
    }

    fn keys(name: &str, epoch: u64) -> EpochKeys {
        let cosigner = Cosigner {
            name: key_name(&format!("{name}{}", suffix(epoch))),
            secret: secret(&format!("{name}{}", suffix(epoch))),
            log: secret(&format!("{name}/log")),
        };
        EpochKeys { epoch, policy: policy(epoch), cosigner: Some(cosigner) }
    }

    fn node(name: &str) -> CosignatureCollector {
        CosignatureCollector::new(vec![keys(name, 0)], 0)
    }

    fn suffix(epoch: u64) -> String {
        if epoch == 0 { String::new() } else { format!("/{epoch}") }
    }

    fn head(size: u64) -> TreeHead {
        TreeHead { size, root: Digest::of(&size.to_le_bytes()) }
    }

    #[test]
    fn a_quorum_makes_a_checkpoint() {
        let mut ours = node("a");
        let now = Moment::parse("2019-08-01T12:00:00Z").unwrap();
        ours.cosign(head(7), 0, now).unwrap();
        assert_eq!(ours.complete(head(7), 0), None);
        let mut hear = |name: &str| ours.receive(&node(name).cosign(head(7), 0, now).unwrap(), Directly).unwrap();
        assert_eq!(hear("b"), CosigningMessage::Cosigned(head(7)));
        hear("b");
        assert_eq!(ours.complete(head(7), 0), None);
        ours.receive(&node("c").cosign(head(7), 0, now).unwrap(), Directly).unwrap();
        assert_eq!(ours.complete(head(8), 0), None);
        let checkpoint = ours.complete(head(7), 0).unwrap();
        assert_eq!(checkpoint.verify(&policy(0)), Ok(()));
        assert_eq!(ours.complete(head(7), 0), None);
    }

    #[test]
    fn only_seats_cosign() {
        let now = Moment::parse("2019-08-01T12:00:00Z").unwrap();
        let mut stranger = node("e");
        let message = stranger.cosign(head(7), 0, now).unwrap();
        assert_eq!(node("a").receive(&message, Directly), Err(CosigningError::NoSeat));
        let mut altered = node("b").cosign(head(7), 0, now).unwrap();
        // After the kind of the message.
        altered[4] ^= 1;
        assert_eq!(node("a").receive(&altered, Directly), Err(CosigningError::Invalid));
        assert_eq!(node("a").receive(&[0xff; 9], Directly), Err(CosigningError::Codec(CodecError::Malformed)));
    }

    /// The cosignature of `name` for a head, with a line of the log's key that is for another.
    fn with_wrong_log(name: &str, size: u64) -> Vec<u8> {
        let lines = |size| {
            let bytes = node(name).cosign(head(size), 0, crate::testing::NOW).unwrap();
            let Ok(WireMessage::Cosigned { line, log, .. }) = codec::decode::<MESSAGE_BYTES_MAX, _>(&bytes) else {
                panic!("no cosignature")
            };
            (line, log)
        };
        let message = WireMessage::Cosigned { head: head(size), line: lines(size).0, log: lines(0).1 };
        codec::encode::<MESSAGE_BYTES_MAX, _>(&message).unwrap()
    }

    #[test]
    fn a_line_of_the_log_s_key_is_verified_if_it_is_kept_or_passed_on() {
        let (mut ours, taken) = (node("a"), || Ok(CosigningMessage::Cosigned(head(7))));
        assert_eq!(ours.receive(&with_wrong_log("b", 7), Directly), Err(CosigningError::Invalid));
        ours.cosign(head(7), 0, crate::testing::NOW).unwrap();
        assert_eq!(ours.receive(&with_wrong_log("b", 7), ByGossip), Err(CosigningError::Invalid));
        for name in ["b", "c"] {
            assert_eq!(ours.receive(&with_wrong_log(name, 7), Directly), taken());
        }
        assert_eq!(ours.complete(head(7), 0).unwrap().verify(&policy(0)), Ok(()));
        assert_eq!(ours.receive(&with_wrong_log("d", 7), ByGossip), Err(CosigningError::Invalid));
        assert_eq!(ours.receive(&with_wrong_log("d", 7), Directly), taken());
    }

    #[test]
    fn no_unread_line_takes_the_place_of_one_that_a_lying_seat_has_pushed_out() {
        let (mut ours, now) = (node("a"), crate::testing::NOW);
        for size in (7..).take(HEADS_PER_SEAT_MAX) {
            ours.receive(&node("b").cosign(head(size), 0, now).unwrap(), Directly).unwrap();
        }
        ours.receive(&with_wrong_log("b", 7), Directly).unwrap();
        for name in ["c", "d"] {
            ours.receive(&node(name).cosign(head(7), 0, now).unwrap(), Directly).unwrap();
        }
        assert_eq!(ours.complete(head(7), 0).unwrap().verify(&policy(0)), Ok(()));
    }

    #[test]
    fn a_lying_seat_fills_no_memory() {
        let now = Moment::parse("2019-08-01T12:00:00Z").unwrap();
        let mut ours = node("a");
        for size in 1..100 {
            ours.receive(&node("b").cosign(head(size), 0, now).unwrap(), Directly).unwrap();
        }
        assert_eq!(ours.heads.len(), HEADS_PER_SEAT_MAX);
    }

    #[test]
    fn an_epoch_s_last_head_is_cosigned_by_its_own_keys() {
        let now = Moment::parse("2019-08-01T12:00:00Z").unwrap();
        let turned = |name: &str| {
            let mut node = node(name);
            node.set_epochs(vec![keys(name, 0), keys(name, 1)], Some((0, head(7))));
            node
        };
        let mut ours = turned("a");
        ours.cosign(head(7), 0, now).unwrap();
        for name in ["b", "c", "d"] {
            // Keys of the next epoch do not close this one, and a later checkpoint does not cover its close.
            ours.receive(&turned(name).cosign(head(7), 1, now).unwrap(), Directly).unwrap();
            ours.receive(&turned(name).cosign(head(9), 1, now).unwrap(), Directly).unwrap();
        }
        assert_eq!(ours.complete(head(7), 0), None);
        assert_eq!(ours.complete(head(9), 0), None);
        assert_eq!(ours.complete(head(9), 1).unwrap().verify(&policy(1)), Ok(()));
        for name in ["b", "c"] {
            ours.receive(&turned(name).cosign(head(7), 0, now).unwrap(), Directly).unwrap();
        }
        assert_eq!(ours.complete(head(7), 0).unwrap().verify(&policy(0)), Ok(()));
        assert_eq!(ours.own().len(), 1);
        ours.set_epochs(vec![keys("a", 1)], None);
        let late = turned("d").cosign(head(7), 0, now).unwrap();
        assert_eq!(ours.receive(&late, Directly), Err(CosigningError::NoSeat));
    }

    #[test]
    fn who_has_no_seat_puts_checkpoints_together_as_well() {
        let now = Moment::parse("2019-08-01T12:00:00Z").unwrap();
        let mut observer = CosignatureCollector::new(vec![EpochKeys { cosigner: None, ..keys("a", 0) }], 0);
        assert_eq!(observer.cosign(head(7), 0, now), None);
        for name in ["b", "c", "d"] {
            observer.receive(&node(name).cosign(head(7), 0, now).unwrap(), Directly).unwrap();
        }
        assert_eq!(observer.complete(head(7), 0).unwrap().verify(&policy(0)), Ok(()));
    }
}
