//! Holds `docs/rules.md` to the table of rules; `UPDATE=1` writes it.

#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    reason = "a failing test may panic"
)]

use std::{cmp::Reverse, collections::BTreeMap, fmt::Write as _, fs, path::PathBuf};

use plenary_procedure::rules::{RULES, rule::Source};
use plenary_tests::tables;

/// The most tables that are named for a rule.
const TABLES_MAX: usize = 3;

/// The tables of `tests/rules` that have rows for each rule, those with the most rows first.
fn tables() -> BTreeMap<String, Vec<String>> {
    let mut rows: BTreeMap<(String, String), usize> = BTreeMap::new();
    for table in tables::names() {
        // The cases and limits across all nouns are no rule's own table.
        if ["edge-cases", "limits"].contains(&table.as_str()) {
            continue;
        }
        for line in tables::read(&table).lines() {
            let rule = line.split(' ').find(|word| *word != "refused").unwrap_or_default();
            *rows.entry((rule.to_owned(), table.clone())).or_default() += 1;
        }
    }
    let mut rows: Vec<_> = rows.into_iter().collect();
    rows.sort_by_key(|(_, count)| Reverse(*count));
    let mut tables: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for ((rule, table), _) in rows {
        tables.entry(rule).or_default().push(table);
    }
    tables
}

/// What each clause says that a rule rests on, in ten words at most.
const CLAUSES: &[(&str, &str)] = &[
    ("circular 4", "Parent group appoints the chair; first meeting the vice-chairs."),
    ("circular 5", "Open to members, and anybody from an ITU member country."),
    ("circular 8", "Contributions go to the secretariat, using the template."),
    ("circular 10", "Register beforehand, whether on site or from afar."),
    ("ToR 2.2", "Work with named study groups and outside bodies."),
    ("ToR 2.3", "Tasks; send final deliverables four weeks before the parent meets."),
    ("ToR 2.6", "Participation rests on contributions; report the list to the parent."),
    ("ToR 2.9", "Announce the plan early, and each meeting four weeks ahead."),
    ("ToR 2.10", "Contributions come at least twelve calendar days before the meeting."),
    ("ToR 2.11", "The working language is English."),
    ("ToR 2.12", "Deliverables are approved by consensus."),
    ("ToR 2.15", "A circular announces the group to the membership."),
    ("ToR 2.16", "First meet by September 2017; eighteen months thence, unless extended."),
    ("A.1 1.4.6", "Each meeting is asked about patents; answers are recorded."),
    ("A.1 1.4.7", "Items without contributions for two meetings may be discontinued."),
    ("A.1 1.5.1", "Action needs a reply date; between meetings the chair approves."),
    ("A.1 1.7.1", "Reports cover organization, documents, results, future work, meetings, liaisons."),
    ("A.1 1.7.3", "The meeting approves its report, or else the chair."),
    ("A.1 1.7.6", "Documents may be passed on, unless the group decides otherwise."),
    ("A.1 1.8.2.5", "Secretariat and chair correct obvious errors; others need approval."),
    ("A.1 3.1.7", "Software comes together with its copyright statement."),
    ("A.1 3.2.4", "Contributions are posted within three working days of receipt."),
    ("A.1 3.2.5", "Late contributions await the next meeting, unless admitted and accepted."),
    ("A.1 3.2.7", "Director and chair may return documents that do not conform."),
    ("A.1 3.2.9", "Submit to one group; others get title, source and summary."),
    ("A.1 3.3.3", "Temporary documents come seven days ahead; recent reports, two."),
    ("A.8 4", "A last call takes four weeks; an additional review, three."),
    ("Resolution 1, 3.3", "Vice-chairs stand in for the chair, or replace them."),
    ("Resolution 1, 9.5.4", "Reservations are noted, and appended to the text."),
    ("Resolution 1, 9.5.5", "Decide on a final text that all participants have."),
    ("W3C Process, conflict of interest", "Keep disclosures current; roles are re-evaluated when affiliation changes."),
    ("W3C Process, reopening a decision", "A decision may be reopened for new information."),
    ("Common Patent Policy, guidelines", "Declarations are irrevocable, unless bettered; nobody judges the patents."),
    ("Common Patent Policy 2.3", "No text may depend on a patent without licences."),
    ("Common Patent Policy, form", "Option 3 needs number, description and the portions affected."),
    ("Common Patent Policy, general form", "A general declaration offers option 1 or 2."),
    ("Common Patent Policy 1", "Disclose known patents from the outset."),
];

fn gist(clause: &str) -> &'static str {
    CLAUSES.iter().find(|(known, _)| *known == clause).unwrap_or_else(|| panic!("what does {clause} say?")).1
}

/// What a finding cites, and what the editions judge differently.
const EDITIONS: &str = "
## A group's own terms

The clauses above are FG DLT's, and edition 1 cites them to every group.
Edition 2 cites the clause that the parent group names for the rule in `ruleset.annex`.
Without one it cites the title of the rule set where that states the rule's measure, such as the twelve days, and otherwise the analogy or the ledger.
The annex also has the secretariat's calendar, the group's tasks, and countries beside ITU's Member States.

## Where the editions differ

Every ledger begins with edition 1, and its operators [put edition 2 in force](operations.md#founding-a-network).
What edition 1 found stays found.
The situations of [contributions](../tests/rules/situations-contributions.txt), [the group](../tests/rules/situations-group.txt), [calls](../tests/rules/situations-calls.txt) and [the parent group](../tests/rules/situations-parent.txt) have both results.

| | edition 1 | edition 2 |
| --- | --- | --- |
| a deadline is put off, or waived for all | what was late stays so | all is judged by the new one |
| what is held, or was due at a cancelled meeting | waits for a record that carries it | is on the list of the group's next meeting |
| a teleconference | is never the first meeting | can be |
| a country | two letters | a Member State |
| the first day of the parent group's meeting | as the sender says | as the parent group has recorded, within 31 days of that |
| the objection of somebody who came during the call | is one | is a comment, like their support |
| support, then an objection | both stand | the objection stands |
| a call ends | when its time and the grace are over | with its last second, or when the chair closes it in the room |
| sources, speakers, reservations, meetings and general declarations | each stand in one list, which becomes full | have no limit ([0031](decisions/0031-what-grows.md)) |
| the records of a block have at most | 256 KiB | 1 MiB |
";

/// How days are counted; the rows of the vectors are those of the tables that are named.
const TIME: &str = "
## Time

A day is a day of the calendar in the zone of the notice, or in the group's zone where there is no notice.
The notice carries the zone's offsets as a table, so that the same dates follow from it in any year, without a time-zone database.

- **Days before** are dates subtracted, not hours: 20 March is twelve days before 1 April also where the clocks change in between, and a day may have 23 or 25 hours.
- **By** a day, or not later than it, includes the day: its last whole second in the zone, up to its end. **Before** a day excludes it.
- A notice states the words, the date and the instant. An instant that does not follow from the other two is refused (L08).
- **Weeks** are seven days each: four calendar weeks are 28 days.
- **Months** are counted from the first day of the first meeting, to the same day of the month or, where that month has none, to its last: eighteen months from 31 August 2017 end on 28 February 2019.
- That last day still belongs to the lifetime.

Three clocks can say when something came, and the finding names the one that counted:

| clock | who says so | counts |
| --- | --- | --- |
| ledger time | the validators together | always, if no other does |
| `signature, within the grace` | who signed | where the signature is in time and the record was taken within the grace of the genesis line after the deadline |
| `attested by` the secretariat | the secretariat, in `received` or `at` | where it was entered within the days of the rule set (`entry_days`), else ledger time does |

Edition 1 counts those days by the calendar.
Edition 2 counts the secretariat's working days, and what it received from others counts from then however late it is entered: the finding R38 is the secretariat's alone.

The vectors, with the day of receipt in the zone of the notice:

| | what | received or sent | days before | by the terms | by the notice | row |
| --- | --- | --- | --- | --- | --- | --- |
| 1 | meeting of 17 October 2017 | 5 October | 12 | in time | in time | [contributions](../tests/rules/contributions.txt) |
| 2 | the same | 6 October | 11 | late | in time | [contributions](../tests/rules/contributions.txt) |
| 3 | the same, \"by 10 October\" | 10 October, 23:59:59 | 7 | late | in time | [contributions](../tests/rules/contributions.txt) |
| 4 | the same | 11 October, 00:00:00 | 6 | late | late | [contributions](../tests/rules/contributions.txt) |
| 5 | meeting of 14 January 2019, \"before 4 January\" | 3 January | 11 | late | in time | [contributions](../tests/rules/contributions.txt) |
| 6 | the same | 4 January | 10 | late | late | [contributions](../tests/rules/contributions.txt) |
| 7 | Madrid, 1 April 2019, across the change of clocks | 20 March, 23:30 | 12 | in time | in time | [contributions](../tests/rules/contributions.txt) |
| 8 | parent group's meeting of 23 September 2019 | 26 August | 28 | in time | | [transmission](../tests/rules/transmission.txt) |
| 9 | the same | 27 August | 27 | late | | [transmission](../tests/rules/transmission.txt) |

Leap days, ends of months and days of 23 and 25 hours stand in [time](../tests/rules/time.txt).
";

fn document() -> String {
    let tables = tables();
    let mut text = String::from(
        "# Rules\n\
         \n\
         This page is written from the table in `crates/procedure/src/rules.rs`, and a test holds it to that.\n\
         What each rule does to a record stands in the tables of `tests/rules`, row by row.\n\
         [commands.md](commands.md#every-type-of-record) lists the types of records, and who signs each.\n\
         \n\
         The rules come from the group's terms of reference (ToR) and the circular that announced it, from Recommendations A.1 and A.8 and Resolution 1, and from the ledger itself.\n\
         \"By analogy\" means that the text governs other groups and is taken over where the group's own is silent.\n\
         The body of Recommendation A.7 was not available, and nothing here claims to implement it.\n\
         Numbers such as the twelve days come from the group's rule set (a record `ruleset`), and are no part of this page.\n\
         \n\
         - **hard**: a record that breaks the rule is refused.\n\
         - **waivable**: the record is taken with a finding, `broken`, or `waived` where who may waive the rule has done so.\n\
         - **flag**: the record is taken, and the finding shows it.\n\
         \n\
         Nothing is approved by a count: no state holds one of support, and no code leads from positions to a determination (R105).\n\
         Every rule has rows that keep it and, where a record can, rows that break it.\n\
         The words in italics are ours for what the clause says.\n\
         \n\
         Numbers that are missing stand for no rule.\n\
         Two of them were considered: that the parent group sees who acts for the chair (R13) is so of every record, and that it gets the participant list with each report (R26) is asked by R112.\n\
         \n\
         ## The rules\n\
         \n\
         | rule | says | clause | severity | waived by | tables |\n\
         | --- | --- | --- | --- | --- | --- |\n",
    );
    for rule in RULES {
        let severity = rule.severity.as_str();
        let clause = if rule.source == Source::Ledger {
            "the ledger".to_owned()
        } else {
            format!("{}: *{}*", rule.cite(), gist(rule.clause))
        };
        let clause = rule.first.map_or_else(|| clause.clone(), |first| format!("{clause} (edition 1 cites {first})"));
        let waiver = rule.waiver.as_str();
        let link = |name: &String| format!("[{name}](../tests/rules/{name}.txt)");
        let links: Vec<String> = tables[rule.id].iter().take(TABLES_MAX).map(link).collect();
        let links = links.join(", ");
        writeln!(text, "| {} | {} | {clause} | {severity} | {waiver} | {links} |", rule.id, rule.title).unwrap();
    }
    text.push_str(EDITIONS);
    text.push_str(TIME);
    text
}

#[test]
fn the_page_says_what_the_tables_say() {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../docs/rules.md");
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&path, document()).unwrap();
    }
    let stands = fs::read_to_string(&path).unwrap();
    assert!(stands == document(), "docs/rules.md differs from the tables: run this test with UPDATE=1");
}

#[test]
fn each_clause_is_cited_and_told_in_ten_words() {
    for (clause, gist) in CLAUSES {
        assert!(RULES.iter().any(|rule| rule.clause == *clause), "no rule rests on {clause}");
        assert!(gist.split(' ').count() <= 10, "{gist}");
    }
}
