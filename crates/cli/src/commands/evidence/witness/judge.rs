//! A witness that runs as a server: it cosigns the heads that nodes send, if they extend the last one.

use std::sync::{Arc, Mutex, PoisonError};

use plenary_core::{AddCheckpoint, Checkpoint, Moment, merkle};
use plenary_rpc::witness::Answer;
use tokio::sync::mpsc;

use crate::{
    client::remote::Remote,
    commands::{
        evidence::witness::state::WitnessState,
        verify::{
            epochs::Epochs,
            fork::{Fork, SignedHead},
        },
    },
};

/// The shortest time between two questions for changes of validators: strangers can cause them.
const ASK_AGAIN_MS: u64 = 1_000;

/// A witness that decides which heads it cosigns.
pub struct Judge {
    known: Mutex<Known>,
    /// The node that tells of changes of validators.
    remote: Remote,
    now: fn() -> Moment,
    /// What the operator is told.
    said: mpsc::Sender<String>,
}

struct Known {
    /// What it must not forget.
    state: WitnessState,
    /// Changes of validators that a node has reported, and that no cosigned head has needed yet.
    newer: Option<Epochs>,
    /// When the node was asked last.
    asked: Moment,
}

impl Judge {
    /// A witness with this state.
    pub fn new(state: WitnessState, remote: Remote, now: fn() -> Moment, said: mpsc::Sender<String>) -> Self {
        let known = Known { state, newer: None, asked: Moment::default() };
        Self { known: Mutex::new(known), remote, now, said }
    }

    /// Decides on a head, in the order in which C2SP tlog-witness names the reasons.
    pub fn decide(&self, growth: &AddCheckpoint) -> Answer {
        let mut known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        let AddCheckpoint { old, path, checkpoint } = growth;
        if checkpoint.origin != *known.state.trusted.policy.origin() {
            return Answer::OtherLog;
        }
        let Some((head, epochs)) = self.signed(&mut known, checkpoint) else {
            let why = "no quorum of the validators whom this witness knows has signed this head";
            return Answer::NotSigned(why.to_owned());
        };
        let state = &mut known.state;
        let (new, size) = (head.head, state.size());
        if new.size < *old {
            return Answer::Malformed(format!("the old size, {old}, is larger than that of the head, {}", new.size));
        }
        if *old != size {
            return Answer::Differs { size };
        }
        if let Some(last) = &state.last {
            if last.checkpoint.head.size == new.size && last.checkpoint.head != new {
                self.tell_of_fork(state, last, &head);
                return Answer::Differs { size };
            }
            if merkle::verify_consistency(&last.checkpoint.head, &new, path).is_err() {
                return Answer::NotGrown;
            }
        } else if !path.is_empty() {
            return Answer::NotGrown;
        }
        match state.cosign(&head, epochs, (self.now)()) {
            Ok(line) => {
                if size != new.size {
                    self.say(format!("cosigned   the head of {} entries", new.size));
                }
                Answer::Cosigned(vec![line])
            }
            Err(problem) => {
                self.say(problem.message());
                Answer::Unable("this witness cannot write down what it cosigns".to_owned())
            }
        }
    }

    /// The head with the lines of its validators, and the changes that lead to them if they are new.
    ///
    /// Validators of an epoch before that of the last head sign no other.
    fn signed(&self, known: &mut Known, checkpoint: &Checkpoint) -> Option<(Checkpoint, Option<Epochs>)> {
        let Known { state, newer, asked } = known;
        let last = state.last.as_ref().and_then(|last| state.epochs.of_validators(&last.checkpoint));
        let earliest = last.map_or(0, |(epoch, _)| epoch);
        let by = |epochs: &Epochs| {
            let (epoch, head) = epochs.of_validators(checkpoint)?;
            (earliest <= epoch).then_some(head)
        };
        if let Some(head) = by(&state.epochs) {
            return Some((head, None));
        }
        if let Some(head) = newer.as_ref().and_then(by) {
            return Some((head, newer.clone()));
        }
        let now = (self.now)();
        if now < asked.plus_ms(ASK_AGAIN_MS) {
            return None;
        }
        *asked = now;
        match Epochs::ask(&self.remote, &state.trusted) {
            Ok(epochs) => *newer = Some(epochs),
            Err(unverified) => self.say(format!("{} cannot say who validates now: {unverified}", self.remote.url())),
        }
        let head = newer.as_ref().and_then(by)?;
        Some((head, newer.clone()))
    }

    fn tell_of_fork(&self, state: &WitnessState, last: &SignedHead, head: &Checkpoint) {
        let second = SignedHead { from: "sent to this witness".to_owned(), checkpoint: head.clone() };
        let fork = Fork { first: last.clone(), second, path: Vec::new() };
        self.say(fork.to_string());
        self.say(fork.write_down(&state.evidence()).unwrap_or_else(|unwritten| unwritten));
    }

    /// Sends the operator a message, unless too many wait.
    fn say(&self, text: String) {
        drop(self.said.try_send(text));
    }
}

/// The witness as the server of the rpc crate calls it.
pub fn door(judge: Judge) -> plenary_rpc::witness::Judge {
    Arc::new(move |growth| judge.decide(growth))
}
