//! What nobody is asked for, since it follows from the ledger or from their answers: revisions, manifests, counts, commitments.

use std::{collections::BTreeSet, path::Path};

use plenary_core::{Digest, Name, Object};
use plenary_input::{
    attendance::{List, rows},
    error::InputError,
    isolated,
};
use plenary_procedure::{
    record::RecordType as Act,
    state::{IdentityField, Ruleset},
    values::{Pid, text::deliverable_of},
};
use plenary_rpc::answer::{Contribution, Deliverable, Document, Meeting, Registrant};
use plenary_vault::vault;
use serde_json::{Value, json};

use crate::{
    desk::{directory::Directory, sent::malformed, typed::Typed},
    page::{PageError, PageRequest, Visitor, error::told, offer},
};

/// The longest list of participants, in bytes.
pub(super) const LIST_BYTES_MAX: usize = 8 << 20;

/// Whether a field of an act is filled in here.
pub(super) fn is_derived(act: Act, field: &str) -> bool {
    match field {
        "revision" | "counts" | "root" | "instead_of" => true,
        "ruleset" => act == Act::GROUP_ESTABLISH,
        "version" => act == Act::BASELINE_PUBLISH,
        "manifest" => act != Act::DOCUMENT_ATTEST,
        _ => false,
    }
}

/// The deliverable that a form names, by itself or in the number of a call or an objection.
pub(super) fn deliverable(typed: &Typed) -> Option<&str> {
    ["deliverable", "call", "objection"].iter().find_map(|name| typed.get(name)).map(deliverable_of)
}

/// Adds what the ledger knows.
pub(super) fn derive(request: &PageRequest<'_>, act: Act, typed: &Typed, body: &mut Object) -> Result<(), PageError> {
    let meeting = || request.noun::<Meeting>(typed.one("meeting"));
    let text = || request.noun::<Deliverable>(deliverable(typed).unwrap_or_default());
    let revision = || request.noun::<Contribution>(typed.one("contribution")).map(|it| it.revision.0);
    let next = |number: u64| json!(number.saturating_add(1));
    let (name, value) = match act.as_str() {
        "contribution.revise" => ("revision", next(revision()?)),
        "contribution.confirm" | "contribution.dispute" | "contribution.addendum" | "contribution.corrigendum" => {
            ("revision", json!(revision()?))
        }
        "document.revise" => ("revision", next(request.noun::<Document>(typed.one("document"))?.revision.0)),
        "agenda.publish" => ("revision", next(meeting()?.agenda.map_or(0, |it| it.revision.0))),
        "report.submit" => ("revision", next(meeting()?.report.map_or(0, |it| it.revision.0))),
        "report.approve" => ("manifest", json!(meeting()?.report.map_or_default(|it| it.manifest.0).to_string())),
        "group.establish" => {
            let bound = request.reader.state::<Ruleset>(&format!("{}/ruleset", typed.one("_group")))?;
            (
                "ruleset",
                json!(
                    bound
                        .ok_or_else(|| InputError::new(
                            "no terms are recorded for a group of this id",
                            "bind it to its terms first"
                        ))?
                        .record
                ),
            )
        }
        "baseline.publish" => ("version", next(text()?.version.0)),
        "call.open" | "determine" | "deliverable.publish" => {
            ("manifest", json!(text()?.manifest.map_or_default(|it| it.0).to_string()))
        }
        "meeting.register" => {
            let before = offer::registration(request, typed.one("meeting"), typed.get("participant"));
            ("instead_of", json!(before.filter(|mode| mode.as_str() != typed.one("mode"))))
        }
        "participant.enroll" => {
            ("privacy_notice", json!(body.get("privacy_notice").and_then(|notice| notice.get("digest"))))
        }
        _ => return Ok(()),
    };
    body.extend((!value.is_null()).then(|| (name.to_owned(), value)));
    Ok(())
}

/// Puts commitments in the place of a person's data, and gives the lines that open them.
pub(super) fn commit(group: Option<&Name>, body: &mut Object) -> Result<Vec<String>, InputError> {
    let pid = ["pid", "participant"].iter().find_map(|name| Pid::parse(body.get(*name)?.as_str()?));
    let (Some(identity), Some(group), Some(pid)) = (body.remove("_identity"), group, pid) else {
        return Ok(Vec::new());
    };
    let (mut commitments, mut lines) = (Object::new(), Vec::new());
    for field in IdentityField::ALL {
        let Some(value) = identity.get(field.as_str()).and_then(Value::as_str) else { continue };
        let disclosure = vault::commit(group, &pid, field, value.to_owned()).map_err(malformed)?;
        commitments.insert(field.as_str().to_owned(), disclosure.commitment().to_string().into());
        lines.push(String::from_utf8(disclosure.to_line().map_err(malformed)?).map_err(malformed)?);
    }
    body.insert("commitments".to_owned(), commitments.into());
    Ok(lines)
}

/// Counts a list of participants, and puts the list with its salts in the place of the table that was sent.
pub(super) fn count(
    request: &PageRequest<'_>,
    visitor: &Visitor,
    typed: &mut Typed,
    body: &mut Object,
) -> Result<(), PageError> {
    let Some(sent) = body.get("list").and_then(|list| Digest::parse(list.get("digest")?.as_str()?)) else {
        return Ok(());
    };
    let documents = &visitor.workplace.documents;
    let bytes = documents
        .read_for(visitor.member(), &sent, LIST_BYTES_MAX)
        .ok_or_else(|| malformed("the list has more than 8 MB"))?;
    let (directory, mut sheet) = (Directory::read(request, visitor)?, isolated::sheet(&bytes, rows::HEADING)?);
    directory.put_ids(&mut sheet);
    let (mut rows, _) = rows::of(Path::new(isolated::FILE), &sheet)?;
    let (has_pids, is_matched) = (rows.iter().any(|row| row.pid.is_some()), directory.put_pids(&mut rows));
    if let Some(meeting) = body.get("meeting").and_then(Value::as_str) {
        let registered = registered(request, meeting)?;
        let is_named = |pid: &String| directory.person(pid).is_some_and(|it| it.name.is_some());
        let is_sure = registered.is_empty() || has_pids || (is_matched && registered.iter().all(is_named));
        if !is_sure && !body.contains_key("walk_ins") {
            return Err(InputError::new(
                "the list does not tell who had registered",
                "add the column pid, or state the walk-ins",
            )
            .into());
        }
        let is_new = |row: &&rows::Row| row.pid.as_ref().is_none_or(|pid| !registered.contains(&pid.to_string()));
        body.entry("walk_ins").or_insert_with(|| rows.iter().filter(is_new).count().into());
    }
    let list = List::of(rows)?;
    let (table, rules) =
        (list.to_csv()?, visitor.workplace.state::<Ruleset>(&request.id("ruleset")).ok_or(PageError::NoSuchPage)?);
    let kept = documents.keep_for(visitor.member(), table.as_bytes()).map_err(told)?;
    // Its other columns go nowhere.
    if kept != sent {
        documents.discard(&sent);
    }
    typed.clear("list");
    typed.add("list", &format!("{kept} participants.csv"));
    body.insert("list".into(), json!({ "digest": kept.to_string(), "bytes": table.len(), "media_type": "text/csv", "name": "participants.csv" }));
    body.insert("counts".into(), json!(list.counts(rules.parameters.smallest_cell)));
    body.insert("root".into(), list.prove()?.0.to_string().into());
    Ok(())
}

/// The pids of all who have registered for a meeting, however many: whoever is left out is recorded as a walk-in.
fn registered(request: &PageRequest<'_>, meeting: &str) -> Result<BTreeSet<String>, PageError> {
    let (all, _) = request.reader.walk::<Registrant>("meeting_listParticipants", request.of_id(meeting), usize::MAX)?;
    Ok(all.into_iter().map(|it| it.participant).collect())
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use axum::http::Uri;
    use plenary_rpc::reader::Reader;
    use plenary_tests::node::Node;

    use super::*;
    use crate::{limits::ITEMS_MAX, page::Address};

    #[test]
    fn nobody_who_has_registered_is_left_out_of_the_count() {
        let (node, address, tally) = (Node::with(1), Address::read(&Uri::from_static("/")).unwrap(), Mutex::default());
        let pids = BTreeSet::from_iter((0..ITEMS_MAX + 100).map(|number| format!("f{number:031x}")));
        for pid in &pids {
            node.plant(&format!("fg-dlt/meeting/2/registration/{pid}"), "Registration", json!({ "mode": "remote" }));
        }
        let request = PageRequest::begin(Reader::new(&*node), &address, &tally).unwrap();
        assert!(registered(&request, "2").unwrap().is_superset(&pids));
    }
}
