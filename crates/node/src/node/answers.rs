//! The answers with blocks that a node has got while it catches up: one is worked off, and others wait behind it.

use std::collections::VecDeque;

use plenary_core::Height;
use plenary_net::PeerName;

/// Answers that wait for their turn. With one, nothing would be verified while the next is on its way.
const AHEAD_MAX: usize = 2;

/// What a peer has sent.
struct Sent<B> {
    peer: PeerName,
    /// With the heights that they claim.
    blocks: VecDeque<(Height, B)>,
}

impl<B> Sent<B> {
    /// The height that it leads to, if the block after `tip` is in it.
    fn last_after(&self, tip: Height) -> Option<Height> {
        let mut heights = self.blocks.iter().map(|(height, _)| *height);
        let next = heights.find(|height| Some(*height) == tip.next())?;
        Some(heights.next_back().unwrap_or(next))
    }
}

/// The answer that is being worked off.
struct Current<B> {
    rest: Sent<B>,
    /// The last block before it.
    before: Height,
    /// The height of the block that was handed out last.
    told: Option<Height>,
}

/// What comes next of an answer.
#[derive(Debug, PartialEq)]
pub(super) enum Next<B> {
    Block(B),
    /// It has led further, and has no more to give.
    Served,
    /// The one of this peer had no blocks, or none that can be used.
    Failed(PeerName),
}

pub(super) struct Answers<B> {
    current: Option<Current<B>>,
    /// Their records are verified meanwhile.
    ahead: VecDeque<Sent<B>>,
}

impl<B> Answers<B> {
    pub(super) const fn new() -> Self {
        Self { current: None, ahead: VecDeque::new() }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.current.is_none()
    }

    /// Whether the answer that is being worked off has blocks left.
    pub(super) fn has_more(&self) -> bool {
        self.current.as_ref().is_some_and(|current| !current.rest.blocks.is_empty())
    }

    /// Takes an answer that has come while `tip` is the last block here.
    pub(super) fn add(&mut self, peer: PeerName, blocks: impl Iterator<Item = (Height, B)>, tip: Height) {
        let sent = Sent { peer, blocks: blocks.collect() };
        match self.current {
            Some(_) => self.ahead.push_back(sent),
            None => self.current = Some(Current { rest: sent, before: tip, told: None }),
        }
    }

    /// The block after `tip`, or the end of an answer; the block that came before has been dealt with.
    pub(super) fn next(&mut self, tip: Height) -> Option<Next<B>> {
        let Current { rest, before, told } = self.current.as_mut()?;
        // After a block that was of no use, the rest of its answer is of none either.
        if told.is_none_or(|told| told <= tip) {
            while let Some((height, block)) = rest.blocks.pop_front() {
                if Some(height) == tip.next() {
                    *told = Some(height);
                    return Some(Next::Block(block));
                }
            }
        }
        let end = if *before < tip { Next::Served } else { Next::Failed(rest.peer) };
        let following = self.ahead.pop_front_if(|sent| sent.last_after(tip).is_some());
        self.current = following.map(|rest| Current { rest, before: tip, told: None });
        if self.current.is_none() {
            // It is no fault of their senders' if the answer before them ended too early.
            self.ahead.clear();
        }
        Some(end)
    }

    /// The height after which blocks are to be asked for now; none if enough answers wait, or they lead nowhere.
    pub(super) fn wanted_after(&self, tip: Height) -> Option<Height> {
        let Some(Current { rest, .. }) = &self.current else { return Some(tip) };
        let reached = if rest.blocks.is_empty() { tip } else { rest.last_after(tip)? };
        let last = self.ahead.iter().try_fold(reached, |reached, sent| sent.last_after(reached))?;
        (tip < last && self.ahead.len() < AHEAD_MAX).then_some(last)
    }

    /// The blocks that are still to come.
    pub(super) fn blocks(&self) -> impl Iterator<Item = &B> {
        let answers = self.current.iter().map(|current| &current.rest).chain(&self.ahead);
        answers.flat_map(|sent| &sent.blocks).map(|(_, block)| block)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn peer() -> PeerName {
        plenary_net::Identity::from_secret([1; 32]).unwrap().peer_name()
    }

    fn at(height: u64) -> Height {
        Height::new(height).unwrap()
    }

    /// These answers, which have come to a node at height 10; a block is its height.
    fn sent(answers: &[&[u64]]) -> Answers<u64> {
        let mut all = Answers::new();
        for heights in answers {
            all.add(peer(), heights.iter().map(|height| (at(*height), *height)), at(10));
        }
        all
    }

    /// All that comes of them where every block is committed but `forged`.
    fn work_off(answers: &[&[u64]], forged: u64) -> Vec<Next<u64>> {
        let (mut answers, mut tip, mut all) = (sent(answers), at(10), Vec::new());
        while let Some(next) = answers.next(tip) {
            match next {
                Next::Block(height) if height != forged => tip = at(height),
                Next::Block(_) | Next::Served | Next::Failed(_) => {}
            }
            all.push(next);
        }
        assert!(answers.is_empty() && answers.blocks().next().is_none());
        all
    }

    #[test]
    fn two_answers_are_asked_for_ahead_if_they_follow_on_each_other() {
        let wanted = |answers| sent(answers).wanted_after(at(10)).map(Height::as_u64);
        assert_eq!(wanted(&[]), Some(10));
        assert_eq!(wanted(&[&[11, 12]]), Some(12));
        assert_eq!(wanted(&[&[11, 12], &[13, 14]]), Some(14));
        assert_eq!(wanted(&[&[11, 12], &[13, 14], &[15]]), None);
        assert_eq!([wanted(&[&[]]), wanted(&[&[12]]), wanted(&[&[11], &[13]])], [None; 3]);
    }

    #[test]
    fn blocks_come_in_order_and_once() {
        use Next::{Block, Served};
        assert_eq!(work_off(&[&[9, 10, 11, 12], &[12, 13]], 0), [Block(11), Block(12), Served, Block(13), Served]);
    }

    #[test]
    fn a_forged_block_ends_its_answer_and_is_no_fault_of_later_senders() {
        use Next::{Block, Failed, Served};
        assert_eq!(work_off(&[&[11, 12, 12, 13], &[14]], 12), [Block(11), Block(12), Served]);
        assert_eq!(work_off(&[&[11, 12], &[13]], 11), [Block(11), Failed(peer())]);
        assert_eq!(work_off(&[&[]], 0), [Failed(peer())]);
    }
}
