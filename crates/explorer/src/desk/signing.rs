//! A signature comes in: the record goes to the ledger, or waits with the nodes for its next signer.

use std::sync::Arc;

use askama::Template;
use plenary_core::{Digest, MemberKey, Moment, PartialRecord, Record, VerifiedRecord, record::NAMESPACE};
use plenary_input::error::InputError;
use plenary_procedure::{
    people::device::KeyAdd,
    record::{Capacity, RecordType},
    values::{Text, body},
};
use plenary_rpc::{
    challenge::Requester,
    json::Hash,
    pending::{RECALL_NAMESPACE, recall_text},
};

use crate::{
    desk::{
        act::DAYS,
        reading::DAY_MS,
        reply::Reply,
        review,
        sent::{Sent, malformed},
        signers::signer,
        typed::LISTS,
    },
    page::{Layout, PageError, PageRequest, RecordRow, Visitor, Workplace, error::told, filters, wording},
};

#[derive(Template)]
#[template(path = "recorded.html")]
struct Recorded {
    layout: Layout,
    rows: Vec<RecordRow>,
    since: String,
    consequence: &'static str,
}

/// Takes the visitor's signature.
pub(super) fn sign(request: &PageRequest<'_>, visitor: &Visitor, sent: &Sent) -> Result<Reply, PageError> {
    let (mut partial, workplace) = (sent.record()?, Arc::clone(&visitor.workplace));
    let next = review::own_turn(visitor, &partial).ok_or_else(|| malformed("you are not the next to sign this"))?;
    let keys = if next.role.as_str() == Capacity::NewKey.as_str() {
        partial.record().body.get("key").and_then(|key| MemberKey::parse(key.as_str()?).ok()).into_iter().collect()
    } else {
        visitor.member().keys(&*workplace.view)?
    };
    partial.add(sent.armour(&keys, partial.line(), NAMESPACE)?).map_err(malformed)?;
    if partial.next_signer().is_some() {
        workplace.pending.deposit(&partial.to_string(), &*workplace.view).map_err(told)?;
        return Ok(Reply::to(request.paths.to("waiting", partial.id())));
    }
    let (path, lines) = (request.paths.to("recorded", partial.id()), sent.typed.all("disclosure").to_vec());
    let (id, lists) = (partial.id(), sent.typed.has(LISTS).then(|| request.paths.page("lists")));
    let then = move || {
        if !workplace.office.import(&lines)? {
            let remedy = "reload this page once the record is final; if that does not help, tell the node's operator";
            return Err(
                InputError::new("the record is sent, and the vault has not taken the person's data", remedy).into()
            );
        }
        // Before it is final, its rows would be offered again.
        let is_final = workplace.view.record_index(&id)?.is_some();
        Ok(lists.filter(|_| is_final).map_or_else(|| Reply::to(path), Reply::Repeat))
    };
    Ok(Reply::Submit(verified(&partial)?, Box::new(then)))
}

pub(super) fn verified(partial: &PartialRecord) -> Result<VerifiedRecord, InputError> {
    partial.complete().map_err(malformed)?.verify().map_err(malformed)
}

/// A record that waits, for its signers alone.
pub(super) fn waiting(request: &PageRequest<'_>, visitor: &Visitor, id: &str) -> Result<Reply, PageError> {
    let (id, workplace) = (Digest::parse(id).ok_or(PageError::NoSuchPage)?, &visitor.workplace);
    match workplace.pending.of(visitor.member(), &*workplace.view)?.iter().find(|it| it.id() == id) {
        Some(partial) => review::page(request, visitor, partial, None).map(Reply::Page),
        None if workplace.view.record_index(&id)?.is_some() => Ok(Reply::to(request.paths.to("recorded", id))),
        None => Err(PageError::NoSuchPage),
    }
}

/// Has one deleted.
pub(super) fn recall(request: &PageRequest<'_>, visitor: &Visitor, id: &str, sent: &Sent) -> Result<Reply, PageError> {
    let (id, view) = (Digest::parse(id).ok_or(PageError::NoSuchPage)?, &*visitor.workplace.view);
    let armour = sent.armour(&visitor.member().keys(view)?, recall_text(&id).as_bytes(), RECALL_NAMESPACE)?;
    visitor.workplace.pending.recall(id, &armour, view).map_err(told)?;
    Ok(Reply::to(request.paths.page("me")))
}

/// What became of a record.
pub(super) fn recorded(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let line = request.record(Hash(Digest::parse(id).ok_or(PageError::NoSuchPage)?))?.map(|record| record.line);
    let title = match line.as_ref().map(|line| &line.number) {
        Some(Some(number)) => format!("Recorded as {number}"),
        Some(None) => "Recorded".to_owned(),
        None => "Not recorded yet".to_owned(),
    };
    let page = Recorded {
        layout: request.layout(&title).personal(),
        since: line.as_ref().map_or_default(|line| request.local(line.time.0)),
        consequence: line
            .as_ref()
            .and_then(|line| RecordType::parse(&line.record_type))
            .map_or("", wording::consequence),
        rows: request.rows(line.into_iter().collect()),
    };
    Ok(page.render()?)
}

/// The record that adds a key, for the old key to sign first.
pub(super) fn addition(workplace: &Workplace, member: &Requester, key: MemberKey, signed: Moment) -> Record {
    let own = if member.group.is_some() { Capacity::Participant } else { Capacity::Organization };
    Record {
        at: signed,
        body: body::to_object(&KeyAdd { who: Text(member.who.clone()), key: Text(key) }).unwrap_or_default(),
        expires: signed.plus_ms(DAYS * DAY_MS),
        group: member.group.clone(),
        ledger: workplace.view.ledger().id(),
        signed,
        signers: [own, Capacity::NewKey].iter().filter_map(|it| signer(it.as_str(), member.who.as_str())).collect(),
        record_type: RecordType::KEY_ADD.to_string(),
    }
}

/// The page on which the visitor adds the passkey that they have just made.
pub(super) fn new_passkey(request: &PageRequest<'_>, visitor: &Visitor, sent: &Sent) -> Result<String, PageError> {
    let record = addition(&visitor.workplace, visitor.member(), sent.passkey()?, visitor.workplace.view.now());
    review::page(
        request,
        visitor,
        &PartialRecord::unsigned(record.to_line().map_err(malformed)?).map_err(malformed)?,
        None,
    )
}
