//! What other programs follow: a calendar and a feed, of the group or of one member's work. Neither has a name in it.

use crate::page::{Form, PageError, PageRequest};

mod calendar;
mod feed;

pub(crate) const CALENDAR: &str = "calendar.ics";
pub(crate) const FEED: &str = "feed.atom";

/// The one of this name; `who` is the member whose it is.
pub(crate) fn file(request: &PageRequest<'_>, name: &str, who: Option<&str>) -> Result<(String, Form), PageError> {
    let group = request.group.as_ref().ok_or(PageError::NoSuchPage)?;
    let pages = format!("{}/groups/{}", request.address.origin.as_deref().unwrap_or_default(), group.id);
    match name {
        CALENDAR => Ok((calendar::write(request, (group, &pages), who)?, Form::Calendar)),
        FEED => Ok((feed::write(request, (group, &pages), who)?, Form::Feed)),
        _ => Err(PageError::NoSuchPage),
    }
}
