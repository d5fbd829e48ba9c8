//! Explores the procedure: every order of a small cast's acts up to some depth, and random ones.
//!
//! Real records are applied with the library's own `apply`, by way of the rows
//! that the tables of `tests/rules` are written in, so that what is found can
//! be put into a table as it is printed. After every record the invariants of
//! `violation.rs` are asked. `docs/decisions/0006-exploring-the-procedure.md`
//! says what was explored.
//!
//! ```text
//! cargo test --release -p plenary-procedure --test exploration -- --nocapture
//! SEED=7 CASES=2000 cargo test --release -p plenary-procedure --test exploration random -- --nocapture
//! ```
//!
//! `SEED` is the number from which the random sequences follow (0 if it is not
//! set), and `CASES` how many there are. A failure prints both, and the rows of
//! the shortest sequence that still fails; no file is written.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]
#![allow(clippy::print_stdout, clippy::arithmetic_side_effects, reason = "a test may do so")]
#![allow(clippy::panic, reason = "a test says so what it found")]

mod acts;
mod chances;
mod changes;
mod composer;
mod desk;
mod minutes;
mod receipts;
mod scene;
mod search;
mod sequences;
mod violation;
mod voices;
mod world;

use std::collections::BTreeMap;

use composer::Composer;
use plenary_tests::tables::rows;
use search::{Found, Plan, search};
use sequences::{Start, Trial};
use violation::Violation;
use world::{Fault, World};

/// The rows before every exploration: the table `founding`, a vice-chair and two work items with a stable text each,
/// a meeting that nobody has closed, and one that sits for as long as the exploration lasts.
fn founded(composer: &Composer) -> World {
    const ROWS: &str = include_str!("../../../../tests/rules/founding.txt");
    let founding = ROWS.split("\n\n").next().unwrap();
    let world = founding
        .lines()
        .filter(|line| !line.starts_with('#'))
        .fold(World::new(), |world, row| world.must(composer, row));
    let rows = [
        "2017-05-06 role.appoint tsb role=privacy-officer who=who:carla",
        "2017-06-07 meeting.announce tsb",
        "2017-10-17 meeting.open chair",
        "2017-10-17 role.appoint tsag role=vice-chair who=who:vice",
        "2017-10-17 workitem.adopt chair",
        "2017-10-17 workitem.adopt chair number=D1.2",
        "2018-01-10 meeting.announce tsb meeting=2 kind=electronic starts=2018-01-10 ends=2018-12-31 \
         contributions=\"by 2018-01-10\" registration=\"by 2018-01-10\"",
        "2018-01-10 meeting.open chair meeting=2",
        "2018-01-10 baseline.publish editor",
        "2018-01-10 baseline.publish editor deliverable=D1.2",
    ];
    rows.into_iter().fold(world, |world, row| world.must(composer, row))
}

/// Explores every order of acts after some rows.
fn explore(name: &str, plan: &Plan<'_>) -> Found {
    let composer = Composer::new();
    let take = |world: World, row: &&str| {
        world.after(&composer, row, plan.fault).unwrap_or_else(|refusal| panic!("{row}: {refusal}"))
    };
    let start = plan.rows.iter().fold(founded(&composer), take);
    let found = search(&composer, start, plan);
    println!(
        "{name}: {} states to depth {}, {} records accepted, {} refused",
        found.states,
        found.depth,
        found.accepted.values().sum::<usize>(),
        found.refused
    );
    found
}

/// The same rows twice: for the first edition of the rules, and for the second, which begins on 1 February 2018.
fn in_both_editions<'a>(rows: &[&'a str]) -> [Vec<&'a str>; 2] {
    [rows.to_vec(), [&["2018-01-10 rules.activate swisscom/operator+tsb/operator+tsag/operator"], rows].concat()]
}

/// Explores, and panics with the shortest rows that lead to a violation, or if no record of these types was accepted.
fn hold(name: &str, (rows, labels): (&[&str], &[&str]), depth: usize, types: &[&str]) {
    // Without optimisation a record takes about ten times as long.
    let depth = if cfg!(debug_assertions) { 2 } else { depth };
    for (edition, rows) in (1..).zip(&in_both_editions(rows)) {
        let name = format!("{name}, edition {edition}");
        let found = explore(&name, &Plan { rows, labels, depth, fault: Fault::None, wanted: None });
        assert!(found.violations.is_empty(), "{name}:\n{}", shown(&found.violations));
        let missing = types.iter().find(|record_type| !found.accepted.contains_key(**record_type));
        assert!(cfg!(debug_assertions) || missing.is_none(), "{name}: no {missing:?} in {:?}", found.accepted);
    }
}

fn shown(violations: &BTreeMap<Violation, Vec<String>>) -> String {
    violations.iter().map(|(violation, rows)| format!("{violation}:\n{}\n", rows.join("\n"))).collect()
}

const ONE: [&str; 1] = ["D1.1"];
const BOTH: [&str; 2] = ["D1.1", "D1.2"];

const CALLED: [&str; 3] =
    ["2018-02-01 call.open chair", "2018-02-01 ipr.call chair call=D1.1-C1", "2018-02-01 objection.raise anna"];

/// After that, the objection was upheld, and the text changed and called again.
const CALLED_AGAIN: [&str; 5] = [
    "2018-02-02 objection.dispose chair disposition=upheld",
    "2018-02-02 baseline.publish editor version=2 documents=docs:text-2",
    "2018-02-02 call.open chair manifest=manifest:text-2 closes=2018-03-02T12:00:00Z",
    "2018-02-02 ipr.call chair call=D1.1-C2",
    "2018-03-03 call.close tsb call=D1.1-C2",
];

/// Or the objection was withdrawn, and the text approved.
const APPROVED: [&str; 3] =
    ["2018-02-02 objection.withdraw anna", "2018-03-02 call.close tsb", "2018-03-02 determine chair+tsb"];

/// A call with positions that are stated before February, two of them by people of one organisation.
const STATED: [&str; 5] = [
    "2018-01-15 call.open chair",
    "2018-01-16 position anna value=reservation text=doc:reservation",
    "2018-01-16 position ben value=reservation text=doc:reservation",
    "2018-01-16 position vice/participant",
    "2018-02-01 ipr.call chair call=D1.1-C1",
];

/// Every search would hold as well if the first edition judged it twice.
#[test]
fn each_edition_judges_its_own_start() {
    let composer = Composer::new();
    let takes_leave =
        |rows| start(&composer, rows).world.after(&composer, "2018-02-01 participant.leave anna", Fault::None).is_ok();
    assert_eq!(in_both_editions(&STATED).map(takes_leave), [false, true]);
}

#[test]
fn two_texts_and_no_call() {
    hold("two texts and no call", (&[], &BOTH), 5, &["objection.raise", "call.resume", "ruleset", "determine"]);
}

#[test]
fn a_call_with_an_objection() {
    hold("a call with an objection", (&CALLED, &ONE), 5, &["determine", "call.void", "objection.dispose", "transmit"]);
}

/// The second edition counts on from the names that the first has noted.
#[test]
fn a_call_with_positions() {
    hold("a call with positions", (&STATED, &ONE), 4, &["position", "objection.raise", "determine"]);
}

#[test]
fn a_second_call() {
    let rows = [&CALLED[..], &CALLED_AGAIN].concat();
    hold("a second call", (&rows, &ONE), 5, &["determine", "transmit", "parent.dispose"]);
}

/// What comes next is the parent group's.
#[test]
fn an_approved_text() {
    hold(
        "an approved text",
        (&[&CALLED[..], &APPROVED].concat(), &BOTH),
        5,
        &["parent.dispose", "challenge.answer", "deliverable.reopen"],
    );
}

/// A ledger that forgot the objections to a text when its next version came would approve over them.
#[test]
fn forgotten_objections_are_found() {
    let wanted = Violation::PassedOver;
    let fault = Fault::ForgetsObjections;
    let plan = Plan { rows: &CALLED, labels: &ONE, depth: 6, fault, wanted: Some(wanted) };
    let found = explore("forgotten objections", &plan);
    let rows = found.violations.get(&wanted).unwrap_or_else(|| panic!("not found:\n{}", shown(&found.violations)));
    println!("{wanted}:\n{}", rows.join("\n"));
    assert!(rows.iter().any(|row| row.contains(" baseline.publish ")), "{rows:?}");
    assert!(rows.last().unwrap().contains(" determine "), "{rows:?}");
    assert!(found.violations.contains_key(&Violation::Forgotten), "{}", shown(&found.violations));
}

/// The number in an environment variable.
fn number(name: &str, otherwise: u64) -> u64 {
    std::env::var(name).ok().map_or(otherwise, |text| text.parse().unwrap_or_else(|_| panic!("{name} is no number")))
}

fn start(composer: &Composer, rows: Vec<&'static str>) -> Start {
    let world = rows.iter().fold(founded(composer).keeping(), |world, row| world.must(composer, row));
    Start { world: world.settled(), rows }
}

/// Plays random sequences, `usual` of them if `CASES` is not set, and panics with the rows that lead to a violation.
fn hold_by_chance(name: &str, usual: u64, events_max: usize, starts: Vec<Vec<&'static str>>) {
    let composer = Composer::new();
    let starts: Vec<Start> = starts.into_iter().map(|rows| start(&composer, rows)).collect();
    let seed = number("SEED", 0);
    let cases = u32::try_from(number("CASES", if cfg!(debug_assertions) { 20 } else { usual })).unwrap();
    let trial = Trial { seed, cases, events_max, fault: Fault::None, wanted: None };
    match trial.run(&composer, &starts) {
        Ok((accepted, refused)) => {
            let count: usize = accepted.values().sum();
            println!(
                "{name}, seed {seed}: {cases} sequences, {count} records accepted, {refused} refused\n{accepted:?}"
            );
            assert!(u64::from(cases) < usual || 100_000 <= count + refused);
            let reaches_edition_2 = accepted.contains_key("participant.return");
            assert!(u64::from(cases) < usual || reaches_edition_2, "{name}: no record of edition 2 was accepted");
        }
        Err(played) => panic!(
            "seed {seed}: {}\n{}\nagain: SEED={seed} CASES={cases} cargo test --release -p plenary-procedure --test exploration {name}",
            played.violation.map_or_default(|(violation, _)| violation.to_string()),
            played.accepted.join("\n"),
        ),
    }
}

#[test]
fn long_random_sequences_hold() {
    hold_by_chance("long_random", 600, 500, vec![Vec::new()]);
}

/// Many short ones try more orders of acts than a few long ones, and start where an approval is near.
#[test]
fn short_random_sequences_hold() {
    let after_call = |rows: &[&'static str]| [&CALLED, rows].concat();
    let starts = [Vec::new(), STATED.to_vec(), after_call(&[]), after_call(&CALLED_AGAIN), after_call(&APPROVED)];
    let starts = starts.iter().flat_map(|rows| in_both_editions(rows)).collect();
    hold_by_chance("short_random", 100_000, 16, starts);
}

/// As above, by chance; the sequence is shortened to the few rows that matter.
#[test]
fn forgotten_objections_are_found_by_chance() {
    let composer = Composer::new();
    let wanted = Violation::PassedOver;
    let trial = Trial {
        seed: number("SEED", 0),
        cases: 2_000,
        events_max: 500,
        fault: Fault::ForgetsObjections,
        wanted: Some(wanted),
    };
    let Err(played) = trial.run(&composer, &[start(&composer, Vec::new())]) else {
        panic!("not found in {} sequences", trial.cases)
    };
    println!("seed {}: {wanted}:\n{}", trial.seed, played.accepted.join("\n"));
    let has = |word: &str| played.accepted.iter().any(|row| row.contains(word));
    assert!(has(" objection.raise ") && has(" baseline.publish ") && has(" determine "));
    assert!(cfg!(debug_assertions) || played.accepted.len() < 20, "the sequence was not shortened");
}
