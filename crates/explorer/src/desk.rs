//! What people do in the pages. Each act has three: fill in (`act`), check and sign (`review`), done (`signing`).
//!
//! The node keeps nothing between them but files: what is signed is the line on the page, whatever a form sends.

use crate::{
    desk::{reply::Reply, sent::Sent},
    page::{Address, PageError, PageRequest, Visitor},
};

mod act;
mod completion;
mod control;
mod directory;
pub(crate) mod entrance;
mod field;
mod invitations;
pub(crate) mod join;
mod lists;
pub(crate) mod my_work;
mod questions;
mod reading;
pub(crate) mod reply;
mod review;
pub(crate) mod sent;
mod signed;
mod signers;
mod signing;
pub(crate) mod subscriptions;
mod tables;
pub(crate) mod typed;

/// Whether an address is one of the desk's.
pub(crate) fn has(address: &Address) -> bool {
    let own = [
        "sign-in",
        "me",
        "keys",
        "acts",
        "sign",
        "waiting",
        "recorded",
        "record-file",
        "sign-out",
        "join",
        "private",
        "invitations",
        "lists",
        "signed",
        "news",
    ];
    address.parts.first().is_some_and(|first| own.contains(&first.as_str()))
}

/// Answers somebody who has signed in.
pub(crate) fn answer(request: &PageRequest<'_>, visitor: &Visitor, sent: Sent) -> Result<Reply, PageError> {
    match (sent.is_post, request.address.parts().as_slice()) {
        (false, ["me"]) => my_work::page(request, visitor).map(Reply::Page),
        (false, ["keys"]) => my_work::keys(request, visitor).map(Reply::Page),
        (false, ["acts"]) => my_work::acts(request, visitor).map(Reply::Page),
        (_, ["acts", word]) => act::page(request, visitor, word, sent).map(Reply::Page),
        (false, ["signed"]) => signed::page(request, visitor).map(Reply::Page),
        (_, ["news"]) => subscriptions::own(request, visitor, &sent),
        (_, ["lists"]) => lists::answer(request, visitor, sent),
        (false, ["lists", name @ ..]) => tables::answer(request, visitor, name, &sent),
        (_, ["invitations"] | ["invitations", "print"]) => invitations::answer(request, visitor, &sent),
        (true, ["keys"]) => signing::new_passkey(request, visitor, &sent).map(Reply::Page),
        (true, ["sign"]) => signing::sign(request, visitor, &sent),
        (true, ["waiting"]) => review::page(request, visitor, &sent.record()?, None).map(Reply::Page),
        (false, ["waiting", id]) => signing::waiting(request, visitor, id),
        (true, ["waiting", id]) => signing::recall(request, visitor, id, &sent),
        (false, ["recorded", id]) => signing::recorded(request, id).map(Reply::Page),
        (true, ["record-file"]) => Ok(Reply::File("act.record".into(), sent.record()?.bytes())),
        (true, ["sign-out"]) => {
            Ok(Reply::Go { path: "/".into(), cookie: Some(visitor.workplace.sessions.close(&visitor.session)) })
        }
        _ => Err(PageError::NoSuchPage),
    }
}
