//! The way in: signing in, and a first passkey for this address. It tells nothing of the ledger but its identity.

use std::sync::Arc;

use askama::Template;
use plenary_core::{Digest, MemberKey, Moment, Name, PartialRecord, record::NAMESPACE, signature};
use plenary_input::error::InputError;
use plenary_rpc::{challenge::Requester, session::SIGN_IN};

use crate::{
    desk::{
        reply::Reply,
        sent::{Sent, malformed},
        signing,
    },
    page::{Address, Layout, PageError, Workplace, visitor::Guest},
};

#[derive(Template)]
#[template(path = "sign_in.html")]
struct Entrance<'a> {
    layout: Layout,
    step: Step<'a>,
}

enum Step<'a> {
    /// The page was asked for under another name than passkeys know.
    Elsewhere(&'a str),
    Choose {
        ledger: Digest,
        next: &'a str,
        guests: &'a [Guest],
    },
    Confirm {
        member: Requester,
        key: MemberKey,
        line: String,
        fields: [(&'a str, String); 2],
    },
    /// The record, which an older key has yet to sign.
    Half(String),
    Lost,
    /// A passkey for the secretariat to put in the place of those that are lost.
    Replacement(MemberKey),
}

fn page(address: &Address, title: &str, step: Step<'_>) -> Result<String, PageError> {
    Ok(Entrance { layout: Layout::bare(Some(address), title).personal(), step }.render()?)
}

pub(crate) fn answer(address: &Address, workplace: &Arc<Workplace>, sent: Sent) -> Result<Reply, PageError> {
    match (sent.is_post, address.parts().as_slice()) {
        (false, [_]) if !sent.is_at_origin => Ok(Reply::Elsewhere(
            page(address, "Sign in", Step::Elsewhere(&sent.origin))?,
            format!("{}{SIGN_IN}", sent.origin),
        )),
        (false, [_]) => {
            let (ledger, next) = (workplace.view.ledger().id(), sent.typed.one("next"));
            page(address, "Sign in", Step::Choose { ledger, next, guests: &workplace.guests }).map(Reply::Page)
        }
        (false, [_, "challenge"]) => {
            Ok(Reply::File("challenge".into(), workplace.sessions.challenge().to_hex().into()))
        }
        (false, [_, "lost"]) => page(address, "A lost device", Step::Lost).map(Reply::Page),
        (true, [_, "lost"]) => page(address, "Your new passkey", Step::Replacement(sent.passkey()?)).map(Reply::Page),
        (true, [_]) => sign_in(workplace, &sent),
        (true, [_, "passkey"]) => add_passkey(address, workplace, sent),
        _ => Err(PageError::NoSuchPage),
    }
}

fn sign_in(workplace: &Workplace, sent: &Sent) -> Result<Reply, PageError> {
    let refused = |what: String| {
        InputError::new(
            what,
            "go back and try again, with a passkey that is in force; if you have just joined, wait until you are admitted",
        )
    };
    let who = String::from_utf8(sent.bytes("handle")).ok().and_then(|handle| Name::parse(handle.split(' ').next()?));
    let who = who.ok_or_else(|| refused("the passkey names nobody".into()))?;
    let challenge = Digest::from_hex(sent.typed.one("token")).ok_or(PageError::Foreign)?;
    let known = workplace.sessions.authenticate(&who, &challenge, (&sent.assertion(), &sent.origin));
    enter(workplace, known.map_err(|error| refused(error.to_string()))?, sent)
}

fn enter(workplace: &Workplace, (member, key): (Requester, MemberKey), sent: &Sent) -> Result<Reply, PageError> {
    let group = member.group.as_ref().or_else(|| Some(&workplace.guests.first()?.group));
    let own = group.map_or_else(|| "/me".to_owned(), |group| format!("/groups/{group}/me"));
    // Browsers read `//host` and `/\host` as another site.
    let is_here = |path: &&str| {
        path.starts_with('/') && !path.starts_with("//") && path.bytes().all(|it| it.is_ascii_graphic() && it != b'\\')
    };
    let path = sent.typed.get("next").filter(is_here).map_or(own, str::to_owned);
    let cookie = workplace.sessions.open(member, key, sent.typed.one("credential")).ok_or(PageError::Busy)?;
    Ok(Reply::Go { path, cookie: Some(cookie) })
}

/// Has a new passkey sign for itself. The record is built here each time, since a guest's key signs it unseen.
fn add_passkey(address: &Address, workplace: &Arc<Workplace>, sent: Sent) -> Result<Reply, PageError> {
    let member = Requester::parse(sent.typed.one("member"))
        .ok_or_else(|| malformed("that is neither GROUP/PID nor an organisation's id"))?;
    let (key, signed) =
        (sent.passkey()?, Moment::parse(sent.typed.one("signed")).unwrap_or_else(|| workplace.view.now()));
    let mut record = signing::addition(workplace, &member, key.clone(), signed);
    record.signers.reverse();
    let mut partial = PartialRecord::unsigned(record.to_line().map_err(malformed)?).map_err(malformed)?;
    if !sent.typed.has("signature") {
        let fields = [("public", sent.typed.one("public").to_owned()), ("signed", signed.to_string())];
        return page(address, "Your new passkey", Step::Confirm { member, key, line: partial.to_string(), fields })
            .map(Reply::Page);
    }
    partial.add(sent.armour(std::slice::from_ref(&key), partial.line(), NAMESPACE)?).map_err(malformed)?;
    let Some(guest) = workplace.guests.iter().find(|guest| guest.member == member) else {
        return page(address, "One more signature", Step::Half(partial.to_string())).map(Reply::Page);
    };
    partial.add(signature::sign(&guest.key, partial.line(), NAMESPACE).map_err(malformed)?).map_err(malformed)?;
    let workplace = Arc::clone(workplace);
    Ok(Reply::Submit(signing::verified(&partial)?, Box::new(move || enter(&workplace, (member, key), &sent))))
}
