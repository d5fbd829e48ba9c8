//! A member's calendar, feed and mail. Other programs have no passkey, so that their addresses hold a secret.

use std::sync::Mutex;

use askama::Template;
use plenary_office::subscription::{self, Subscription, Topic, is_same};
use plenary_rpc::{challenge::Requester, reader::Reader};

use crate::{
    desk::{reply::Reply, sent::Sent},
    news,
    page::{Address, Layout, PageError, PageRequest, Visitor, Workplace, filters},
};

#[derive(Template)]
#[template(path = "subscriptions.html")]
struct Subscriptions {
    layout: Layout,
    feeds: Vec<(&'static str, String)>,
    /// Where mail is chosen, if this node sends any.
    mail: Option<String>,
    subscription: Subscription,
    is_saved: bool,
}

/// The page of somebody who has signed in.
pub(super) fn own(request: &PageRequest<'_>, visitor: &Visitor, sent: &Sent) -> Result<Reply, PageError> {
    let (office, member, group) = (&visitor.workplace.office, visitor.member(), request.group_name()?);
    if sent.is_post {
        let secret = subscription::secret()?;
        office.change_subscription(member, |it| it.feeds = secret)?;
        return Ok(Reply::to(request.paths.page("news")));
    }
    let subscription = office.subscribe(member)?;
    let address =
        |name| sent.origin.clone() + &subscription::path(member, &subscription.feeds, &format!("{group}/{name}"));
    let feeds = vec![("Calendar", address(news::CALENDAR)), ("Feed", address(news::FEED))];
    let mail = office.settings.sends_mail.then(|| subscription::path(member, &subscription.mail, "mail"));
    let layout = request.layout("Calendar, feed and mail").personal();
    Ok(Reply::Page(Subscriptions { layout, feeds, mail, subscription, is_saved: false }.render()?))
}

/// What stands at an address with a secret.
pub(crate) fn private(address: &Address, workplace: &Workplace, sent: &Sent) -> Result<Reply, PageError> {
    let parts = address.parts();
    let [_, member, secret, rest @ ..] = parts.as_slice() else { return Err(PageError::NoSuchPage) };
    let member = subscription::member(member).ok_or(PageError::NoSuchPage)?;
    let own = workplace.office.subscription(&member)?.ok_or(PageError::NoSuchPage)?;
    match rest {
        ["mail", topic @ ..] if is_same(secret, &own.mail) => {
            mail(address, workplace, (&member, topic), sent).map(Reply::Page)
        }
        // It ends with the member's last key, as their reading does.
        [group, name] if is_same(secret, &own.feeds) && !member.keys(&*workplace.view)?.is_empty() => {
            let (address, tally) = (Address { group: Some((*group).to_owned()), ..address.clone() }, Mutex::default());
            let request = PageRequest::begin(Reader::new(&*workplace.view), &address, &tally)?;
            news::file(&request, name, Some(member.who.as_str())).map(|(text, form)| Reply::News(text, form))
        }
        _ => Err(PageError::NoSuchPage),
    }
}

/// Shows what somebody gets. A POST chooses it, or ends the one kind that the address names.
fn mail(
    address: &Address,
    workplace: &Workplace,
    (member, ended): (&Requester, &[&str]),
    sent: &Sent,
) -> Result<String, PageError> {
    let choose = |it: &mut Subscription| {
        let is_off = |topic: &Topic| match (ended, topic.words().0) {
            ([], word) => sent.typed.all("on").iter().all(|on| on != word),
            (_, word) => ended == [word] || it.off.contains(topic),
        };
        it.off = Topic::ALL.into_iter().filter(is_off).collect();
    };
    let subscription = if sent.is_post {
        workplace.office.change_subscription(member, choose)?
    } else {
        workplace.office.subscribe(member)?
    };
    let (layout, mail) = (
        Layout::bare(Some(address), "Your mail").personal(),
        Some(subscription::path(member, &subscription.mail, "mail")),
    );
    Ok(Subscriptions { layout, feeds: Vec::new(), mail, subscription, is_saved: sent.is_post }.render()?)
}
