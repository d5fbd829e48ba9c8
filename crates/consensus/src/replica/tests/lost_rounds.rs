//! Rounds that pass without a block.

use super::*;
use crate::testing::key;

fn begun(unreachable: &[u8]) -> Bench {
    let mut bench = Bench::new(4, 0);
    bench.tell(Input::Unreachable(unreachable.iter().copied().map(key).collect()));
    bench.tell(Input::RecordsWaiting);
    bench
}

#[test]
fn two_rounds_pass_at_once_and_the_third_takes_its_time() {
    let mut bench = begun(&[1]);
    for (lost, next_proposer) in [(0, 2), (1, 3)] {
        assert_eq!(votes(&bench.wait(1)), [(Prevote, None)], "in round {lost}");
        bench.hear_votes(&[2, 3], lost, Prevote, None);
        bench.hear_votes(&[2, 3], lost, Precommit, None);
        bench.tell(Input::Unreachable([key(next_proposer)].into()));
        bench.wait(1);
    }
    assert_eq!(bench.replica.round(), Some(round(2)));
    assert_eq!(votes(&bench.wait(Timeouts::default().propose.first_ms)), []);
}

#[test]
fn a_proposer_is_waited_for_who_is_reached_or_is_one_of_too_many() {
    for unreachable in [&[][..], &[2], &[1, 2]] {
        assert_eq!(votes(&begun(unreachable).wait(100)), [], "{unreachable:?}");
    }
}

#[test]
fn the_height_after_a_lost_round_waits_longer() {
    let mut bench = Bench::new(4, 0);
    let block = bench.block(1);
    let certificate = certificate_for(bench.replica.tip.set(), 1, 1, block.id(), 1..4);
    bench.tell(Input::Certified { block: Arc::clone(&block), certificate });
    bench.execute(&block, Verdict::Accepted);
    let next = Arc::clone(bench.replica.tip.set());
    bench.tell(Input::Committed { height: height(1), next });
    let effects = bench.tell(Input::RecordsWaiting);
    let wait = Timeouts::default().propose.duration_ms(round(1));
    assert!(has(&effects, |effect| *effect == Effect::WakeAt(bench.now.plus_ms(wait))), "{effects:?}");
}

#[test]
fn the_height_after_a_large_and_slow_block_waits_longer() {
    let mut bench = Bench::new(4, 0);
    bench.wait(Timeouts::default().propose.step_ms);
    bench.decide(&block_on(bench.replica.tip.header(), 1, bench.now, &[b"a record".as_slice(); 512]));
    bench.tell(Input::RecordsWaiting);
    assert_eq!(votes(&bench.wait(Timeouts::default().propose.duration_ms(round(1)) - 1)), []);
    assert_eq!(votes(&bench.wait(1)), [(Prevote, None)]);
}

#[test]
fn a_proposer_that_is_lost_during_the_wait_is_waited_for_no_longer() {
    let mut bench = begun(&[]);
    bench.wait(100);
    let effects = bench.tell(Input::Unreachable([key(1)].into()));
    assert_eq!(effects, [Effect::WakeAt(bench.now.plus_ms(1))]);
    assert_eq!(votes(&bench.wait(1)), [(Prevote, None)]);
}

#[test]
fn votes_are_waited_for_only_of_those_who_are_reached() {
    // Seats one and two had the proposal in time, this one had not, and the third says nothing.
    for (unreachable, is_cut) in [(&[3][..], true), (&[], false), (&[2], false), (&[2, 3], false)] {
        let (mut bench, timeouts) = (begun(unreachable), Timeouts::default());
        bench.wait(timeouts.propose.first_ms);
        bench.hear_votes(&[1, 2], 0, Prevote, Some(bench.block(1).id()));
        assert_eq!(votes(&bench.wait(1)) == [(Precommit, None)], is_cut, "{unreachable:?}");
        bench.wait(timeouts.vote.first_ms);
        bench.hear_votes(&[1, 2], 0, Precommit, None);
        bench.wait(1);
        assert_eq!(bench.replica.round(), Some(round(is_cut.into())), "{unreachable:?}");
    }
}

#[test]
fn a_round_with_longer_timeouts_ends_once_a_quorum_has_given_it_up() {
    //    the records of the last block, whether the third precommit is for a block, the round after it
    for (records, is_for_block, after) in [(512, false, 1), (512, true, 0), (511, false, 0)] {
        let (mut bench, timeouts) = (Bench::new(4, 0), Timeouts::default());
        bench.wait(timeouts.propose.step_ms);
        bench.decide(&block_on(bench.replica.tip.header(), 1, bench.now, &vec![b"a record".as_slice(); records]));
        bench.tell(Input::RecordsWaiting);
        bench.wait(timeouts.propose.duration_ms(round(1)));
        bench.hear_votes(&[1, 3], 0, Prevote, None);
        bench.hear_votes(&[1], 0, Precommit, None);
        bench.hear_votes(&[3], 0, Precommit, is_for_block.then(|| bench.block(2).id()));
        bench.wait(1);
        assert_eq!(bench.replica.round(), Some(round(after)), "{records} {is_for_block}");
    }
}
