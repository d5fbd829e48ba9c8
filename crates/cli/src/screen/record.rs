//! How records are shown: as a table, as acts one after the other, or one with all that it says.

use std::collections::BTreeSet;

use plenary_core::Object;
use plenary_rpc::answer::{Record, RecordLine, Sequel};

use crate::{
    screen::findings,
    text::{self, plain},
};

/// Records as a table.
pub fn table(lines: &[RecordLine]) -> String {
    let groups: BTreeSet<&str> = lines.iter().filter_map(|line| line.group.as_deref()).collect();
    let mut rows = Vec::new();
    for line in lines {
        rows.push(vec![
            line.index.to_string(),
            line.height.to_string(),
            line.time.to_string(),
            line.record_type.clone(),
            number(line, groups.len() > 1).unwrap_or_else(|| "-".to_owned()),
            signers(line),
            line.id.to_string(),
        ]);
    }
    text::table(&["index", "block", "time", "type", "number", "signed by", "id"], rows)
}

/// The number that a record was given; where there are several groups, each has a meeting 1.
pub fn number(line: &RecordLine, has_several_groups: bool) -> Option<String> {
    let number = line.number.clone()?;
    let group = line.group.as_ref().filter(|_| has_several_groups);
    Some(group.map_or_else(|| number.clone(), |group| format!("{group}/{number}")))
}

/// Who signed, in which role.
pub fn signers(line: &RecordLine) -> String {
    let each: Vec<String> = line.signers.iter().map(|signer| format!("{} {}", signer.role, signer.who)).collect();
    plain(&each.join(", "))
}

/// The records of a chain, one below the other: when, what, by whom, and what the rules found.
pub fn chain(lines: &[RecordLine]) -> String {
    let mut text = String::new();
    for line in lines {
        let number = line.number.as_deref().map_or_default(|number| format!("{} ", plain(number)));
        text.push_str(&format!(
            "\n{} {} {number}by {} in block {}\n  record  {}\n{}",
            line.time,
            plain(&line.record_type),
            signers(line),
            line.height,
            line.id,
            findings::describe(&line.findings)
        ));
    }
    text
}

/// A record's body, a field a line.
pub fn body(body: &Object) -> String {
    let text = serde_json::to_string_pretty(body).unwrap_or_default();
    text.lines().map(|line| format!("  {}\n", plain(line))).collect()
}

/// A record with all that it says.
pub fn describe(record: &Record) -> String {
    let line = &record.line;
    let or_none = |text: Option<&String>| text.map_or_else(|| "-".to_owned(), |text| plain(text));
    format!(
        "record     {}\ntype       {}\ngroup      {}\nnumber     {}\nsigned by  {}\nhappened   {}, as they say\n\
         signed     {}, as they say\nin block   {} at {}, entry {}\nabout      {}\n{}{}",
        line.id,
        plain(&line.record_type),
        or_none(line.group.as_ref()),
        or_none(line.number.as_ref()),
        signers(line),
        line.at,
        record.signed,
        line.height,
        line.time,
        line.index,
        plain(&line.subjects.join(", ")),
        body(&record.body),
        findings::describe(&line.findings)
    )
}

/// What later records say of one, a line each.
pub fn sequel(sequel: &Sequel) -> String {
    let void = sequel.voided_by.map(|by| format!("void       by record {by}\n"));
    let rescinded = sequel.rescinded_by.map(|by| format!("taken back by record {by}\n"));
    let corrections = sequel.standing_corrections().map(|it| {
        format!("corrected  {} should read {}, by record {}\n", plain(&it.field), plain(&it.value), it.record)
    });
    void.into_iter().chain(rescinded).chain(corrections).collect()
}

/// What the ledger did with a record, and what it found.
pub fn recorded(line: &RecordLine) -> String {
    let number = line.number.as_deref().map_or_default(|number| format!("{} ", plain(number)));
    let head = format!("recorded   {number}in block {} at {}\nrecord     {}\n", line.height, line.time, line.id);
    format!("{head}{}", findings::describe(&line.findings))
}
