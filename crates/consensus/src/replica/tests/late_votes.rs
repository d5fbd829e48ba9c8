//! Votes that come too late to count, and are verified only beside another.

use super::*;
use crate::testing::double_sign_request;

/// Which of the votes, heard in this order after validators 0 to 2 have decided, show a contradiction.
fn contradictions(votes: &[&Vote]) -> Vec<bool> {
    let mut bench = Bench::new(4, 0);
    let block = bench.block(1);
    bench.decide(&block);
    let shows = |effect: &Effect| matches!(effect, Effect::Misbehaved(evidence) if evidence.verify(&LEDGER));
    let accuses = |effect: &Effect| matches!(effect, Effect::Misbehaved(_));
    let heard = votes.iter().map(|vote| bench.hear(Message::Vote((*vote).clone())));
    heard.inspect(|effects| assert_eq!(has(effects, shows), has(effects, accuses))).map(|it| has(&it, shows)).collect()
}

#[test]
fn two_late_votes_contradict_each_other_whatever_is_forged_around_them() {
    let (one, other) = (vote(3, 1, 1, Precommit, Some(7)), vote(3, 1, 1, Precommit, None));
    let (forged, forged_other) =
        (Vote { signature: other.signature, ..one.clone() }, Vote { signature: one.signature, ..other.clone() });
    assert_eq!(contradictions(&[&one, &one, &other]), [false, false, true]);
    assert_eq!(contradictions(&[&forged, &one, &other]), [false, false, true]);
    assert_eq!(contradictions(&[&one, &forged, &forged_other, &other]), [false, false, false, true]);
    assert_eq!(contradictions(&[&forged, &other, &forged]), [false; 3]);
    assert_eq!(contradictions(&[&one, &forged_other]), [false; 2]);
}

/// Seat zero of four, which has the prevotes of seats one and two for a block, and perhaps that block.
fn with_prevotes(has_block: bool) -> (Bench, Arc<Block>) {
    let mut bench = Bench::new(4, 0);
    let block = bench.block(1);
    if has_block {
        bench.hear(Message::Proposal(proposal(1, 0, None, &block)));
        bench.execute(&block, Verdict::Accepted);
    }
    let effects = bench.hear_votes(&[1, 2], 0, Prevote, Some(block.id()));
    assert_eq!(votes(&effects).contains(&(Precommit, Some(block.id()))), has_block);
    (bench, block)
}

fn forged(vote: &Vote) -> Vote {
    Vote { signature: vote_for(2, 9, 9, Prevote, None).signature, ..vote.clone() }
}

fn is_counted(bench: &mut Bench, vote: Vote) -> bool {
    bench.hear(Message::Vote(vote.clone()));
    bench.entries.contains(&Entry::Vote(vote))
}

#[test]
fn a_prevote_is_put_off_only_if_it_agrees_with_a_quorum_after_the_own_precommit() {
    let (mut bench, block) = with_prevotes(true);
    let agrees = vote_for(3, 1, 0, Prevote, Some(block.id()));
    assert!(!is_counted(&mut bench, agrees.clone()));
    assert!(is_counted(&mut bench, vote_for(3, 1, 0, Precommit, Some(block.id()))));
    assert!(is_counted(&mut with_prevotes(true).0, vote_for(3, 1, 0, Prevote, None)));
    //    Without the block it waits for it, or until everybody has prevoted.
    let mut bench = Bench::new(7, 0);
    bench.hear_votes(&[1, 2, 3, 4, 5], 0, Prevote, Some(block.id()));
    assert!(is_counted(&mut bench, vote_for(6, 1, 0, Prevote, Some(block.id()))));
    //    It has given the round up, but a quorum for the block would matter in the next.
    let (mut bench, _) = with_prevotes(false);
    while !bench.entries.iter().any(|entry| matches!(entry, Entry::Vote(vote) if vote.step == Precommit)) {
        bench.wait(1_000);
    }
    assert!(is_counted(&mut bench, agrees));
}

#[test]
fn a_prevote_that_was_put_off_is_evidence_beside_another() {
    let block = with_prevotes(true).1;
    let (one, other) = (vote_for(3, 1, 0, Prevote, Some(block.id())), vote_for(3, 1, 0, Prevote, None));
    let accuses = |first: &Vote, is_decided, second: Message| {
        let (mut bench, _) = with_prevotes(true);
        bench.hear(Message::Vote(first.clone()));
        if is_decided {
            bench.hear_votes(&[1, 2], 0, Precommit, Some(block.id()));
            bench.tell(Input::Committed { height: block.header.height, next: Arc::new(set(4)) });
            assert!(block.header.height < bench.replica.height());
        }
        let proves =
            |effect| if let Effect::Misbehaved(evidence) = effect { Some(evidence.verify(&LEDGER)) } else { None };
        bench.hear(second).into_iter().find_map(proves)
    };
    for is_decided in [false, true] {
        assert_eq!(accuses(&one, is_decided, Message::Vote(other.clone())), Some(true));
        assert_eq!(accuses(&one, is_decided, Message::Bundle(vec![other.clone()])), Some(true));
        assert_eq!(accuses(&forged(&one), is_decided, Message::Vote(other.clone())), None);
        assert_eq!(accuses(&one, is_decided, Message::Vote(forged(&other))), None);
    }
}

#[test]
fn a_prevote_that_was_put_off_is_told_to_its_author_unless_it_is_forged() {
    let last = vote_for(3, 1, 0, Prevote, Some(with_prevotes(true).1.id()));
    for (heard, told) in [(forged(&last), None), (last.clone(), Some(last))] {
        let (mut bench, _) = with_prevotes(true);
        bench.hear(Message::Vote(heard));
        let effects = bench.hear(Message::DoubleSignRequest(double_sign_request(3, bench.now)));
        let [Effect::Send(Message::DoubleSignResponse(response))] = effects.as_slice() else { panic!("{effects:?}") };
        assert_eq!(response.vote, told);
    }
}
