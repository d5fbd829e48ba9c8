//! Votes that come when their height is decided, and are verified only beside another.

use super::*;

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
