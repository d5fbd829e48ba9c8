//! Proposals in outline: the header, and the records' ids in the place of their bytes, which the others have already.
//!
//! An id does not cover signatures. The header does, by the SHA-256 of each whole file, so an outline becomes a
//! proposal only of the very bytes that were proposed; the replica never hears of one that lacks any. Who cannot fill
//! an outline in asks its sender, and gets the whole if it still asks once it has all that the sender had sent before.
//! A proposal that is repeated in its round goes whole to everybody.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use plenary_consensus::{Proposal, ProposalHead};
use plenary_core::{
    Block, BlockId, CodecError, Digest, Header, Height, Moment, VerifiedRecord, block::LARGE_BLOCK_BYTES_MAX, codec,
    record::ids_of,
};
use plenary_net::PeerName;
use serde::{Deserialize, Serialize};

use crate::node::mempool::Mempool;

/// The first byte of these messages, with which none of the replica's begins.
const KIND: u8 = 128;

/// The longest of them: the ids of a full block of the smallest records.
const MESSAGE_BYTES_MAX: usize = 128 * 1_024;

/// A block of so few records goes whole: they are new, and may reach a node after it.
const WHOLE_RECORDS_MAX: usize = 8;

/// How long missing records are waited for before the whole proposal is asked for.
const PATIENCE_MS: u64 = 30;

/// The same while messages of records are unread, which an outline overtakes. It ends, since a peer can send ever more.
const READING_MS: u64 = 200;

/// What nodes say over links about proposals.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum OutlineMessage {
    Outline(Box<Outline>),
    /// "Send me the whole proposal of this block."
    Want(BlockId),
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Outline {
    head: ProposalHead,
    header: Header,
    records: Vec<Digest>,
}

impl OutlineMessage {
    pub(crate) fn encode(&self) -> Result<Vec<u8>, CodecError> {
        Ok([&[KIND], codec::encode::<MESSAGE_BYTES_MAX, Self>(self)?.as_slice()].concat())
    }

    /// Reads one; none if the bytes are a message of another kind.
    pub(crate) fn decode(bytes: &[u8]) -> Option<Result<Self, CodecError>> {
        bytes.strip_prefix(&[KIND]).map(codec::decode::<MESSAGE_BYTES_MAX, Self>)
    }
}

/// A whole proposal, and its records as they were verified.
pub(crate) type FilledIn = (Proposal, Vec<VerifiedRecord>);

/// What a peer gets that wants the whole proposal.
#[derive(Debug, PartialEq)]
pub(crate) enum Reply {
    /// A note behind the records that are on their way to it, which may be the very ones that it misses.
    AllSent,
    Whole(Proposal),
}

/// This node's last proposal, and the outlines of others that wait for their records.
#[derive(Default)]
pub(crate) struct Outlines {
    own: Option<Own>,
    /// The last one of each peer.
    waiting: BTreeMap<PeerName, Waiting>,
}

struct Own {
    proposal: Proposal,
    /// The peers that were told that all is sent.
    told: BTreeSet<PeerName>,
    /// Those that were sent the whole.
    served: BTreeSet<PeerName>,
}

struct Waiting {
    outline: Box<Outline>,
    /// How many of its first records were found; none once all were, and did not make the block.
    found: Option<usize>,
    wait: Wait,
}

#[derive(Clone, Copy)]
enum Wait {
    /// The time for verifying the records that were here is no waiting.
    NotBegun,
    Since(Moment),
    /// The whole was asked for; the few missing records may still be here before it.
    Asked,
    /// The sender has said that no more of its records are to come.
    InVain,
}

impl Outlines {
    /// The outline to send in the place of a proposal, if one is of use.
    ///
    /// That of a block from an earlier round is: validators that are locked on it vote for no other, and on a slow line
    /// all of it may never reach a quorum within a round.
    pub(crate) fn of(&mut self, proposal: &Proposal) -> Option<OutlineMessage> {
        let Proposal { head, block } = proposal;
        let is_repeated = self.own.as_ref().is_some_and(|own| own.proposal.head == *head);
        if is_repeated || block.records.len() <= WHOLE_RECORDS_MAX {
            return None;
        }
        self.own = Some(Own { proposal: proposal.clone(), told: BTreeSet::new(), served: BTreeSet::new() });
        let records = ids_of(&block.records);
        Some(OutlineMessage::Outline(Box::new(Outline { head: head.clone(), header: block.header.clone(), records })))
    }

    /// What `peer` gets for wanting a block: each reply once.
    ///
    /// A height can depend on a block of an earlier round, so that one waits behind no records.
    pub(crate) fn reply_to(&mut self, peer: PeerName, block: BlockId) -> Option<Reply> {
        let own = self.own.as_mut().filter(|own| own.proposal.head.block == block)?;
        if own.proposal.head.valid_round.is_none() && own.told.insert(peer) {
            return Some(Reply::AllSent);
        }
        own.served.insert(peer).then(|| Reply::Whole(own.proposal.clone()))
    }

    /// Has `peer` asked again for a block, unless the records that it has sent make it whole.
    pub(crate) fn all_sent(&mut self, peer: PeerName, block: BlockId) {
        if let Some(waiting) = self.waiting.get_mut(&peer).filter(|waiting| waiting.outline.head.block == block) {
            waiting.wait = Wait::InVain;
        }
    }

    pub(crate) fn add(&mut self, peer: PeerName, outline: Box<Outline>) {
        self.waiting.insert(peer, Waiting { outline, found: Some(0), wait: Wait::NotBegun });
    }

    /// Gives up the outline of a proposal that `peer` has sent whole.
    pub(crate) fn came_whole(&mut self, peer: PeerName, head: &ProposalHead) {
        self.waiting.retain(|sender, waiting| *sender != peer || waiting.outline.head != *head);
    }

    pub(crate) fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// The proposals whose records are all here by now, with their senders.
    ///
    /// The replica has a use for those of `height` and the next; the others are given up.
    pub(crate) fn fill_in(&mut self, mempool: &Mempool, height: Height) -> Vec<(PeerName, FilledIn)> {
        let mut whole = Vec::new();
        self.waiting.retain(|peer, waiting| {
            let of = waiting.outline.head.height;
            let is_of_use = of == height || Some(of) == height.next();
            is_of_use && waiting.go_on(mempool).map(|proposal| whole.push((*peer, proposal))).is_none()
        });
        whole
    }

    /// When the first one may have waited long enough.
    pub(crate) fn due(&self) -> Option<Moment> {
        let due = |waiting: &Waiting| match waiting.wait {
            Wait::Since(since) => Some(since.plus_ms(PATIENCE_MS)),
            Wait::NotBegun | Wait::Asked | Wait::InVain => None,
        };
        self.waiting.values().filter_map(due).min()
    }

    /// The questions to ask about those that have, each once; new ones begin to wait.
    pub(crate) fn take_overdue(&mut self, now: Moment, has_unread_records: bool) -> Vec<(PeerName, OutlineMessage)> {
        let patience = if has_unread_records { READING_MS } else { PATIENCE_MS };
        let mut questions = Vec::new();
        for (peer, waiting) in &mut self.waiting {
            match waiting.wait {
                Wait::NotBegun => waiting.wait = Wait::Since(now),
                // The clock may have been set back.
                Wait::Since(since) if (since..since.plus_ms(patience)).contains(&now) => {}
                Wait::Since(_) | Wait::InVain => {
                    waiting.wait = Wait::Asked;
                    questions.push((*peer, OutlineMessage::Want(waiting.outline.head.block)));
                }
                Wait::Asked => {}
            }
        }
        questions
    }
}

impl Waiting {
    /// Looks for the records that were missing; the proposal, if there are no more.
    fn go_on(&mut self, mempool: &Mempool) -> Option<FilledIn> {
        let (before, records) = (self.found?, &self.outline.records);
        let more = records.iter().skip(before).take_while(|id| mempool.get(id).is_some()).count();
        self.found = Some(before.saturating_add(more)).filter(|found| *found < records.len());
        self.found.is_none().then(|| self.outline.filled_in(mempool))?
    }
}

impl Outline {
    /// The proposal, if its block is `known` from an earlier round. After a start, its records wait nowhere.
    pub(crate) fn of_known_block(&self, known: impl FnOnce(BlockId) -> Option<Arc<Block>>) -> Option<Proposal> {
        Some(Proposal { head: self.head.clone(), block: known(self.head.block)? }).filter(Proposal::is_coherent)
    }

    /// The proposal, if the files that wait here under these ids are the ones that the header names.
    fn filled_in(&self, mempool: &Mempool) -> Option<FilledIn> {
        let found: Vec<_> = self.records.iter().map(|id| mempool.get(id).cloned()).collect::<Option<_>>()?;
        let files = || found.iter().map(VerifiedRecord::raw);
        let bytes: usize = files().map(|file| file.bytes().len()).sum();
        let digest = Block::digest_of_files(files().map(|file| file.digest()));
        if LARGE_BLOCK_BYTES_MAX < bytes || digest != self.header.records {
            return None;
        }
        let records = files().map(|file| file.bytes().to_vec()).collect();
        let block = Arc::new(Block { header: self.header.clone(), records });
        Some(Proposal { head: self.head.clone(), block }).filter(Proposal::is_coherent).map(|it| (it, found))
    }
}

#[cfg(test)]
mod tests {
    use ed25519_dalek::SigningKey;
    use plenary_consensus::Round;

    use super::*;
    use crate::testing::{HEIGHT, NOW, peer, proposal, record};

    /// A node that has got the outline of `proposal` from the first peer.
    fn having(proposal: &Proposal) -> Outlines {
        let bytes = Outlines::default().of(proposal).unwrap().encode().unwrap();
        let Some(Ok(OutlineMessage::Outline(outline))) = OutlineMessage::decode(&bytes) else { panic!("no outline") };
        let mut outlines = Outlines::default();
        outlines.add(peer(1), outline);
        outlines
    }

    fn waiting(records: &[VerifiedRecord]) -> Mempool {
        let mut mempool = Mempool::default();
        records.iter().for_each(|record| mempool.insert(record.clone(), HEIGHT).unwrap());
        mempool
    }

    fn records(count: u64) -> Vec<VerifiedRecord> {
        (0..count).map(|number| record("a", number)).collect()
    }

    #[test]
    fn an_outline_is_a_proposal_once_every_record_is_here() {
        let records = records(12);
        let mut outlines = having(&proposal(&records));
        assert_eq!(outlines.fill_in(&waiting(&records[..11]), HEIGHT), []);
        // To verify what was here has taken a while.
        let missed = NOW.plus_ms(PATIENCE_MS);
        assert_eq!(outlines.take_overdue(missed, false), []);
        assert_eq!(outlines.take_overdue(missed.plus_ms(PATIENCE_MS - 1), false), []);
        assert_eq!(outlines.due(), Some(missed.plus_ms(PATIENCE_MS)));
        assert_eq!(outlines.fill_in(&waiting(&records), HEIGHT), [(peer(1), (proposal(&records), records))]);
        assert_eq!(outlines.due(), None);
    }

    #[test]
    fn unread_records_put_off_the_question_but_not_for_ever() {
        for (now, has_unread_records, questions) in [
            (NOW.plus_ms(PATIENCE_MS), false, 1),
            (NOW.plus_ms(READING_MS - 1), true, 0),
            (NOW.plus_ms(READING_MS), true, 1),
            (Moment::default(), true, 1),
        ] {
            let mut outlines = having(&proposal(&records(12)));
            assert_eq!(outlines.take_overdue(NOW, has_unread_records), []);
            assert_eq!(outlines.take_overdue(now, has_unread_records).len(), questions, "{now} {has_unread_records}");
        }
    }

    #[test]
    fn an_outline_that_was_asked_about_is_kept_until_its_sender_has_answered() {
        let records = records(12);
        let (asked, other) = (proposal(&records), proposal(&records[1..]));
        for (sender, whole, is_filled_in) in [(1, &asked, false), (2, &asked, true), (1, &other, true)] {
            let mut outlines = having(&asked);
            let questions = [0, 1, 2].map(|waits| outlines.take_overdue(NOW.plus_ms(waits * PATIENCE_MS), false).len());
            assert_eq!((questions, outlines.due()), ([0, 1, 0], None));
            outlines.came_whole(peer(sender), &whole.head);
            assert_eq!(!outlines.fill_in(&waiting(&records), HEIGHT).is_empty(), is_filled_in, "from {sender}");
        }
    }

    #[test]
    fn who_still_misses_records_once_the_sender_has_sent_all_asks_again() {
        let records = records(12);
        let (asked, other) = (proposal(&records).head.block, proposal(&records[1..]).head.block);
        //   who has sent all, for which block, the records that are here, questions
        for (sender, block, here, questions) in
            [(1, asked, 11, 1), (1, asked, 12, 0), (2, asked, 11, 0), (1, other, 11, 0)]
        {
            let mut outlines = having(&proposal(&records));
            let later = NOW.plus_ms(PATIENCE_MS);
            assert_eq!([NOW, later].map(|now| outlines.take_overdue(now, false).len()), [0, 1]);
            outlines.all_sent(peer(sender), block);
            outlines.fill_in(&waiting(&records[..here]), HEIGHT);
            assert_eq!([(); 2].map(|()| outlines.take_overdue(later, true).len()), [questions, 0], "{sender} {here}");
        }
    }

    #[test]
    fn an_outline_is_for_this_height_or_the_next() {
        let records = records(12);
        for (height, is_of_use) in [(3, false), (4, true), (5, true), (6, false)] {
            let mut outlines = having(&proposal(&records));
            let whole = outlines.fill_in(&waiting(&records), Height::new(height).unwrap());
            assert_eq!((!whole.is_empty(), outlines.is_waiting()), (is_of_use, false), "at {height}");
        }
    }

    #[test]
    fn the_same_line_under_another_signature_is_not_what_was_proposed() {
        let mut records = records(12);
        let proposal = proposal(&records);
        let other = records[3].file().record().sign([&SigningKey::from_bytes(&[2; 32])]).unwrap().verify().unwrap();
        assert_eq!(other.file().id(), records[3].file().id());
        records[3] = other;
        let mut outlines = having(&proposal);
        assert_eq!(outlines.fill_in(&waiting(&records), HEIGHT), []);
        assert_eq!(outlines.take_overdue(NOW, false), []);
        let wanted = (peer(1), OutlineMessage::Want(proposal.head.block));
        assert_eq!(outlines.take_overdue(outlines.due().unwrap(), false), [wanted]);
    }

    #[test]
    fn an_outline_makes_no_proposal_that_could_not_be_sent_whole() {
        let one = record("a", 0);
        let too_many = vec![one.clone(); LARGE_BLOCK_BYTES_MAX / one.file().bytes().len() + 1];
        assert_eq!(having(&proposal(&too_many)).fill_in(&waiting(&[one]), HEIGHT), []);
        let records = records(12);
        let mut of_another_block = proposal(&records);
        of_another_block.head.block = BlockId::from_digest(Digest::ZERO);
        assert_eq!(having(&of_another_block).fill_in(&waiting(&records), HEIGHT), []);
    }

    #[test]
    fn small_and_repeated_proposals_go_whole_and_a_peer_gets_each_reply_once() {
        let (mut outlines, large) = (Outlines::default(), proposal(&records(9)));
        assert_eq!(outlines.of(&proposal(&records(8))), None);
        assert!(outlines.of(&large).is_some());
        assert_eq!(outlines.of(&large), None);
        assert_eq!(outlines.reply_to(peer(1), BlockId::from_digest(Digest::ZERO)), None);
        let replies = [1, 1, 1, 2].map(|seed| outlines.reply_to(peer(seed), large.head.block));
        assert_eq!(replies, [Some(Reply::AllSent), Some(Reply::Whole(large)), None, Some(Reply::AllSent)]);
    }

    #[test]
    fn a_block_that_is_proposed_again_in_a_later_round_goes_in_outline() {
        let (mut outlines, records) = (Outlines::default(), records(12));
        let (first, mut again) = (proposal(&records), proposal(&records));
        (again.head.round, again.head.valid_round) = (first.head.round.plus(4), Some(Round::FIRST));
        assert!(outlines.of(&first).is_some() && outlines.of(&again).is_some());
        assert_eq!(outlines.reply_to(peer(1), again.head.block), Some(Reply::Whole(again.clone())));
        assert_eq!(having(&again).fill_in(&waiting(&records), HEIGHT), [(peer(1), (again, records))]);
    }

    #[test]
    fn the_outline_of_a_known_block_needs_no_waiting_records() {
        let (known, other) = (proposal(&records(12)), proposal(&records(11)));
        let Some(OutlineMessage::Outline(outline)) = Outlines::default().of(&known) else { panic!("no outline") };
        let among = |it: &Proposal| outline.of_known_block(|id| (id == it.head.block).then(|| Arc::clone(&it.block)));
        assert_eq!([among(&known), among(&other)], [Some(known), None]);
        assert_eq!(outline.of_known_block(|_| Some(other.block)), None);
    }
}
