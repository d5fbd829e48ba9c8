//! What each witness is asked, and when, where the policy demands the lines of witnesses beside those of validators.
//!
//! Once a quorum of validators has cosigned a head, its witnesses are asked, one
//! head after the other; blocks go on meanwhile, and the next head that is shown
//! is the newest. Sending the requests is the matter of `witnesses`.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Checkpoint, Cosignature, Demand, KeyName, Witness};
use plenary_rpc::witness::Answer;

/// How often a witness may say of one head that it was asked with the wrong size: other nodes may
/// show it theirs in between, but a witness that says so without end is of no use.
const CORRECTIONS_MAX: u32 = 4;

/// A head that validators have cosigned, and the lines of witnesses so far.
#[derive(Clone, Debug)]
struct PendingCheckpoint {
    checkpoint: Checkpoint,
    demand: Demand,
    lines: BTreeMap<KeyName, Cosignature>,
}

impl PendingCheckpoint {
    const fn size(&self) -> u64 {
        self.checkpoint.head.size
    }
}

/// What a witness is asked for.
#[derive(Clone, Debug)]
pub(crate) struct WitnessRequest {
    /// The witness.
    pub(crate) witness: Witness,
    /// The size that it has cosigned last, as far as is known.
    pub(crate) old: u64,
    /// The head, as validators have cosigned it.
    pub(crate) checkpoint: Checkpoint,
}

/// What has become of a request.
#[derive(Debug)]
pub(crate) enum ReplyOutcome {
    /// The head is complete with the lines of its witnesses.
    Complete(Checkpoint),
    /// The witness has cosigned.
    Cosigned,
    /// The witness is to be asked again, from another size on or for a later head.
    Again,
    /// The witness does not cosign; it is left alone for a while.
    Failed(String),
}

/// The heads on their way to witnesses, and what is known of each witness.
#[derive(Default)]
pub(crate) struct WitnessRequests {
    present: Option<PendingCheckpoint>,
    newest: Option<PendingCheckpoint>,
    /// The witnesses that are being asked, and for the head of which size.
    asked: BTreeMap<KeyName, u64>,
    /// The size that each has cosigned last.
    sizes: BTreeMap<KeyName, u64>,
    /// How often each has said that it is another, of the present head.
    corrected: BTreeMap<KeyName, u32>,
    /// The witnesses that did not answer, and are left alone for a while.
    failed: BTreeSet<KeyName>,
}

impl WitnessRequests {
    /// Takes a head that validators have cosigned, and that witnesses have to.
    pub(crate) fn add(&mut self, checkpoint: Checkpoint, demand: &Demand) {
        let size = checkpoint.head.size;
        let is_known = |pending: &Option<PendingCheckpoint>| pending.as_ref().is_some_and(|it| size <= it.size());
        if is_known(&self.present) || is_known(&self.newest) {
            return;
        }
        self.newest = Some(PendingCheckpoint { checkpoint, demand: demand.clone(), lines: BTreeMap::new() });
        self.advance();
    }

    /// Goes on with the newest head, unless somebody is just looking at the present one.
    fn advance(&mut self) {
        let is_looked_at =
            self.present.as_ref().is_some_and(|present| self.asked.values().any(|size| *size == present.size()));
        if !is_looked_at && let Some(newest) = self.newest.take() {
            self.present = Some(newest);
            self.corrected.clear();
        }
    }

    /// The requests to send now; each witness counts as asked from here on.
    pub(crate) fn due(&mut self) -> Vec<WitnessRequest> {
        let Some(present) = &self.present else { return Vec::new() };
        let mut due = Vec::new();
        for witness in &present.demand.witnesses {
            let name = witness.cosigner.name();
            let old = self.sizes.get(name).copied().unwrap_or_default();
            let is_free = !self.asked.contains_key(name) && !self.failed.contains(name);
            if is_free && !present.lines.contains_key(name) && old <= present.size() {
                self.asked.insert(name.clone(), present.size());
                due.push(WitnessRequest { witness: witness.clone(), old, checkpoint: present.checkpoint.clone() });
            }
        }
        due
    }

    /// Takes what a witness has answered to a request, or why it did not.
    pub(crate) fn receive(&mut self, request: &WitnessRequest, answer: Result<Answer, String>) -> ReplyOutcome {
        let WitnessRequest { witness, old, checkpoint } = request;
        let (name, size) = (witness.cosigner.name(), checkpoint.head.size);
        self.asked.remove(name);
        let body = checkpoint.body();
        let outcome = match answer {
            Ok(Answer::Cosigned(lines)) => match lines.into_iter().find(|line| line.verify(&witness.cosigner, &body)) {
                Some(line) => {
                    self.sizes.insert(name.clone(), size);
                    self.failed.remove(name);
                    self.give(size, name, line)
                }
                None => ReplyOutcome::Failed("its answer has no cosignature of its key over the head".to_owned()),
            },
            Ok(Answer::Differs { size: theirs }) if theirs != *old && (size < theirs || self.may_correct(name)) => {
                self.sizes.insert(name.clone(), theirs);
                ReplyOutcome::Again
            }
            Ok(Answer::Differs { size: theirs }) => {
                ReplyOutcome::Failed(format!("it has cosigned another log of {theirs} entries, or says so each time"))
            }
            Ok(Answer::Malformed(why) | Answer::NotSigned(why) | Answer::Unable(why)) | Err(why) => {
                ReplyOutcome::Failed(why)
            }
            Ok(Answer::OtherLog) => ReplyOutcome::Failed("it does not know this log".to_owned()),
            Ok(Answer::NotGrown) => {
                ReplyOutcome::Failed("by its word this log does not extend the one that it has cosigned".to_owned())
            }
        };
        if let ReplyOutcome::Failed(_) = &outcome {
            self.failed.insert(name.clone());
        }
        self.advance();
        outcome
    }

    fn may_correct(&mut self, name: &KeyName) -> bool {
        let count = self.corrected.entry(name.clone()).or_default();
        *count = count.saturating_add(1);
        *count <= CORRECTIONS_MAX
    }

    fn give(&mut self, size: u64, name: &KeyName, line: Cosignature) -> ReplyOutcome {
        let Some(present) = self.present.as_mut().filter(|present| present.size() == size) else {
            return ReplyOutcome::Cosigned;
        };
        present.lines.insert(name.clone(), line);
        if present.lines.len() < present.demand.needed {
            return ReplyOutcome::Cosigned;
        }
        let mut checkpoint = present.checkpoint.clone();
        checkpoint.cosignatures.extend(present.lines.values().take(present.demand.needed).cloned());
        self.cover(size);
        ReplyOutcome::Complete(checkpoint)
    }

    /// Forgets the heads that a complete checkpoint of this size covers.
    pub(crate) fn cover(&mut self, size: u64) {
        for pending in [&mut self.present, &mut self.newest] {
            pending.take_if(|pending| pending.size() <= size);
        }
        if self.present.is_none() {
            self.advance();
        }
    }

    /// Has the witnesses asked again that could not answer.
    pub(crate) fn retry_failed(&mut self) {
        self.failed.clear();
        self.corrected.clear();
        let size = self.present.as_ref().map_or(0, PendingCheckpoint::size);
        // A witness that claims to be further than the log is asked from the start, and says where it is.
        self.sizes.retain(|_, claimed| *claimed <= size);
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use ed25519_dalek::SigningKey;
    use plenary_core::{CosignerKey, Digest, LogSignature, Moment, TreeHead, checkpoint::body};

    use super::*;

    fn secret(name: &str) -> SigningKey {
        SigningKey::from_bytes(Digest::of(name.as_bytes()).as_bytes())
    }

    fn key_name(name: &str) -> KeyName {
        KeyName::parse(&format!("{name}.example/witness")).unwrap()
    }

    fn demand(needed: usize, names: &[&str]) -> Demand {
        let witness = |name: &&str| Witness {
            name: (*name).to_owned(),
            cosigner: CosignerKey::of(key_name(name), &secret(name)),
            url: format!("http://{name}.example"),
        };
        Demand { needed, witnesses: names.iter().map(witness).collect() }
    }

    fn head(size: u64) -> Checkpoint {
        let origin = KeyName::parse("ledger.example").unwrap();
        let head = TreeHead { size, root: Digest::of(&size.to_le_bytes()) };
        let log = LogSignature::sign(&origin, &secret("log"), &body(&origin, &head));
        Checkpoint { origin, head, log, cosignatures: Vec::new() }
    }

    fn cosigned(request: &WitnessRequest) -> Result<Answer, String> {
        let name = request.witness.name.as_str();
        let at = Moment::parse("2019-08-01T12:00:00Z").unwrap();
        let line = Cosignature::sign(&key_name(name), &secret(name), at, &request.checkpoint.body());
        Ok(Answer::Cosigned(vec![line]))
    }

    fn names(sent: &[WitnessRequest]) -> Vec<(&str, u64, u64)> {
        sent.iter().map(|it| (it.witness.name.as_str(), it.old, it.checkpoint.head.size)).collect()
    }

    #[test]
    fn the_newest_head_follows_one_that_is_complete() {
        let mut requests = WitnessRequests::default();
        let one = demand(1, &["a"]);
        requests.add(head(7), &one);
        let first = requests.due();
        assert_eq!(names(&first), [("a", 0, 7)]);
        for size in [9, 12, 11] {
            requests.add(head(size), &one);
            assert!(requests.due().is_empty());
        }
        let ReplyOutcome::Complete(checkpoint) = requests.receive(&first[0], cosigned(&first[0])) else { panic!() };
        assert_eq!((checkpoint.head.size, checkpoint.cosignatures.len()), (7, 1));
        assert_eq!(names(&requests.due()), [("a", 7, 12)]);
    }

    #[test]
    fn as_many_as_are_needed_complete_a_head_without_the_others() {
        let mut requests = WitnessRequests::default();
        requests.add(head(7), &demand(2, &["a", "b", "c"]));
        let sent = requests.due();
        assert_matches!(requests.receive(&sent[0], cosigned(&sent[0])), ReplyOutcome::Cosigned);
        assert_matches!(requests.receive(&sent[1], Err("gone".into())), ReplyOutcome::Failed(_));
        // The one that is gone is left alone for a while.
        assert!(requests.due().is_empty());
        assert_matches!(requests.receive(&sent[2], cosigned(&sent[2])), ReplyOutcome::Complete(_));
        requests.add(head(9), &demand(2, &["a", "b", "c"]));
        assert_eq!(names(&requests.due()), [("a", 7, 9), ("c", 7, 9)]);
        requests.retry_failed();
        assert_eq!(names(&requests.due()), [("b", 0, 9)]);
    }

    #[test]
    fn a_head_that_nobody_looks_at_gives_way_to_a_newer_one() {
        let mut requests = WitnessRequests::default();
        let two = demand(2, &["a", "b"]);
        requests.add(head(7), &two);
        let sent = requests.due();
        requests.receive(&sent[0], cosigned(&sent[0]));
        requests.receive(&sent[1], Err("gone".into()));
        requests.add(head(9), &two);
        assert_eq!(names(&requests.due()), [("a", 7, 9)]);
        // An answer that comes late is of no use, and of no harm.
        assert_matches!(requests.receive(&sent[1], cosigned(&sent[1])), ReplyOutcome::Cosigned);
        assert_eq!(names(&requests.due()), [("b", 7, 9)]);
    }

    #[test]
    fn a_witness_may_say_where_it_is_and_not_without_end() {
        let mut requests = WitnessRequests::default();
        let one = demand(1, &["a"]);
        requests.add(head(7), &one);
        let mut request = requests.due().remove(0);
        for size in 1..=u64::from(CORRECTIONS_MAX) {
            assert_matches!(requests.receive(&request, Ok(Answer::Differs { size })), ReplyOutcome::Again);
            request = requests.due().remove(0);
            assert_eq!(request.old, size);
        }
        assert_matches!(requests.receive(&request, Ok(Answer::Differs { size: 5 })), ReplyOutcome::Failed(_));
        assert!(requests.due().is_empty());
        requests.retry_failed();
        request = requests.due().remove(0);
        // Another node has shown it a later head: this one waits for that as well.
        assert_matches!(requests.receive(&request, Ok(Answer::Differs { size: 9 })), ReplyOutcome::Again);
        assert!(requests.due().is_empty());
        requests.add(head(9), &one);
        assert_eq!(names(&requests.due()), [("a", 9, 9)]);
    }

    #[test]
    fn what_others_have_completed_is_asked_no_more() {
        let mut requests = WitnessRequests::default();
        let one = demand(1, &["a"]);
        requests.add(head(7), &one);
        let request = requests.due().remove(0);
        requests.add(head(9), &one);
        requests.cover(7);
        assert!(requests.due().is_empty());
        requests.receive(&request, cosigned(&request));
        assert_eq!(names(&requests.due()), [("a", 7, 9)]);
        requests.cover(9);
        requests.retry_failed();
        assert!(requests.due().is_empty());
    }

    #[test]
    fn a_line_of_another_key_or_head_is_none() {
        let mut requests = WitnessRequests::default();
        requests.add(head(7), &demand(1, &["a"]));
        let request = requests.due().remove(0);
        let other = WitnessRequest { checkpoint: head(9), ..request.clone() };
        assert_matches!(requests.receive(&request, cosigned(&other)), ReplyOutcome::Failed(_));
    }
}
