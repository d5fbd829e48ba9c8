//! The secretariat's page of who is invited, who has answered, and whose key is to be compared.

use askama::Template;
use plenary_core::{Digest, Name};
use plenary_input::error::InputError;
use plenary_office::{
    code,
    invitation::{Identity, Invitation},
};
use plenary_procedure::{people::admission::ParticipantAdmit, record::Capacity, values::Pid};

use crate::{
    deliverables::qr_code::QrCode,
    desk::{reply::Reply, sent::Sent},
    page::{Layout, PageError, PageRequest, Visitor, filters},
};

/// Somebody who has answered.
pub(super) struct Joined {
    /// The id of their joining record.
    pub(super) id: Digest,
    /// The code of their key.
    pub(super) code: String,
    /// What they say of themselves.
    pub(super) stated: String,
    /// What the secretariat had of them.
    invited: String,
}

struct Invited {
    invitation: Invitation,
    who: String,
    site: String,
    link: String,
    picture: Option<QrCode>,
}

#[derive(Template)]
#[template(path = "invitations.html")]
struct Invitations {
    layout: Layout,
    is_printed: bool,
    joined: Vec<Joined>,
    open: Vec<Invited>,
}

/// The group, if the visitor is its secretariat.
pub(super) fn of_secretariat(request: &PageRequest<'_>) -> Result<Name, PageError> {
    if !request.offices.holds(Capacity::Secretariat, "") {
        return Err(InputError::new("this page is for the group's secretariat", "sign in with its passkey").into());
    }
    request.group_name()
}

fn words(identity: &Identity) -> String {
    identity.values().cloned().collect::<Vec<_>>().join(", ")
}

/// The group's invitations that are not admitted, by name.
fn open(request: &PageRequest<'_>, visitor: &Visitor) -> Result<Vec<Invitation>, PageError> {
    let (group, office) = (of_secretariat(request)?, &visitor.workplace.office);
    office.check_secretariat(&group)?;
    let mut all = office.invitations()?;
    all.retain(|it| it.group.0 == group && !office.is_admitted(it).unwrap_or(false));
    all.sort_by_cached_key(|it| words(&it.invitee.identity));
    Ok(all)
}

/// Those who wait for their admission.
pub(super) fn joined(request: &PageRequest<'_>, visitor: &Visitor) -> Result<Vec<Joined>, PageError> {
    let joined = |it: &Invitation| {
        let (record, stated) = (it.record()?, words(&it.joining.as_ref()?.identity().ok()?));
        Some(Joined {
            id: record.id(),
            code: code::of_key(record.signatures().first()?.key()),
            stated,
            invited: words(&it.invitee.identity),
        })
    };
    Ok(open(request, visitor)?.iter().filter_map(joined).collect())
}

pub(super) fn answer(request: &PageRequest<'_>, visitor: &Visitor, sent: &Sent) -> Result<Reply, PageError> {
    let (group, office) = (of_secretariat(request)?, &visitor.workplace.office);
    if sent.is_post {
        let pid = Pid::parse(sent.typed.one("pid")).ok_or(PageError::Address)?;
        office.withdraw(&group, &pid, sent.typed.has("renew"))?;
        return Ok(Reply::to(request.paths.page("invitations")));
    }
    let is_printed = request.address.parts.len() == 2;
    let invited = |invitation: Invitation| {
        let (link, site) = (office.link(&invitation), office.site(&invitation).to_owned());
        let picture = (is_printed && invitation.joining.is_none()).then(|| QrCode::of(&link)).flatten();
        Invited { who: words(&invitation.invitee.identity), invitation, site, link, picture }
    };
    let (joined, open) = (joined(request, visitor)?, open(request, visitor)?.into_iter().map(invited).collect());
    Ok(Reply::Page(
        Invitations { layout: request.layout("Invitations").personal(), is_printed, joined, open }.render()?,
    ))
}
