//! Answering an invitation: its code, then notice and data, a passkey, and a signature. Only the last step changes anything.

use askama::Template;
use plenary_core::{Moment, PartialRecord, record::NAMESPACE};
use plenary_input::{cell, error::InputError};
use plenary_office::{
    code::{self, Code},
    error::OfficeError,
    invitation::{Identity, Invitation, Joining},
    peers::Opened,
};
use plenary_procedure::state::{Group, IdentityField, Organization};

use crate::{
    desk::sent::{Sent, malformed},
    page::{Address, Layout, PageError, Workplace, filters, finding::written},
};

/// What is asked, what it is called, and what a browser knows it as.
const FIELDS: [(IdentityField, &str, &str); 3] = [
    (IdentityField::Name, "Name", "name"),
    (IdentityField::Affiliation, "Affiliation", "organization"),
    (IdentityField::Email, "E-mail", "email"),
];

#[derive(Template)]
#[template(path = "join.html")]
struct Join<'a> {
    layout: Layout,
    code: &'a str,
    problem: Option<InputError>,
    step: Step,
}

enum Step {
    Code,
    Details {
        invitation: Box<Invitation>,
        notice: String,
        group: String,
        standing: String,
        fields: Vec<[String; 4]>,
    },
    Sign {
        line: String,
        fields: Vec<(&'static str, String)>,
    },
    /// With the code of the key. It is shown once: a later visitor would read out that of whoever has answered.
    Waiting(String),
    Declined,
    Joined,
}

pub(crate) fn answer(address: &Address, workplace: &Workplace, sent: &Sent) -> Result<String, PageError> {
    let code = if sent.is_post { sent.typed.one("code") } else { "" };
    let open = || {
        let code =
            Code::parse(code).ok_or_else(|| InputError::new("this is no code", "type all 20 letters and digits"))?;
        workplace.office.open(&*workplace.peers, &code).map_err(OfficeError::told)
    };
    let (step, problem) = match sent.is_post.then(open).transpose() {
        Ok(Some(Opened::Invited(invitation, notice))) => match go_on(workplace, &invitation, sent) {
            Ok(Some(step)) => (step, None),
            stays => (details(workplace, (invitation, notice), sent), stays.err().map(OfficeError::told)),
        },
        Ok(Some(Opened::Joined)) => (Step::Joined, None),
        unopened => (Step::Code, unopened.err()),
    };
    Ok(Join { layout: Layout::bare(Some(address), "Join").personal(), code, problem, step }.render()?)
}

fn typed(sent: &Sent) -> Identity {
    let value = |field: IdentityField| {
        let text = sent.typed.get(field.as_str())?;
        Some((field, cell::email(text).filter(|_| field == IdentityField::Email).unwrap_or_else(|| text.to_owned())))
    };
    FIELDS.into_iter().filter_map(|(field, ..)| value(field)).collect()
}

fn details(workplace: &Workplace, (invitation, notice): (Box<Invitation>, String), sent: &Sent) -> Step {
    let (invitee, typed) = (&invitation.invitee, typed(sent));
    let shown = if typed.is_empty() { &invitee.identity } else { &typed };
    let fields = FIELDS
        .map(|(field, label, kind)| {
            [field.as_str(), label, kind, shown.get(&field).map_or("", String::as_str)].map(str::to_owned)
        })
        .into();
    let organization = invitee.organization.as_ref().map(|id| {
        workplace
            .state::<Organization>(&format!("organization/{id}"))
            .and_then(|it| it.title)
            .map_or_else(|| id.to_string(), |title| title.to_string())
    });
    let standing = organization
        .into_iter()
        .chain([invitee.country.to_string(), written(&serde_json::json!(invitee.category))])
        .collect::<Vec<_>>()
        .join(", ");
    let group =
        workplace.state::<Group>(&format!("{}/group", invitation.group)).map_or_default(|it| it.title.to_string());
    Step::Details { invitation, notice, group, standing, fields }
}

/// What follows the form with the details, once that is sent.
fn go_on(workplace: &Workplace, invitation: &Invitation, sent: &Sent) -> Result<Option<Step>, OfficeError> {
    let (office, peers, form) = (&workplace.office, &*workplace.peers, &sent.typed);
    if form.has("decline") {
        return office.respond(peers, invitation, None).map(|()| Some(Step::Declined));
    }
    if !form.has("public") {
        return Ok(None);
    }
    let (key, signed) = (sent.passkey()?, Moment::parse(form.one("signed")).unwrap_or_else(|| workplace.view.now()));
    let disclosures =
        if form.has("signature") { form.all("disclosure").to_vec() } else { invitation.commit(typed(sent))? };
    let line = office.joining_record(invitation, &key, &disclosures, signed)?.to_line().map_err(malformed)?;
    let mut partial = PartialRecord::unsigned(line).map_err(malformed)?;
    if !form.has("signature") {
        let mut fields = vec![("public", form.one("public").to_owned()), ("signed", signed.to_string())];
        fields.extend(disclosures.into_iter().map(|line| ("disclosure", line)));
        fields.extend(typed(sent).into_iter().map(|(field, value)| (field.as_str(), value)));
        return Ok(Some(Step::Sign { line: partial.to_string(), fields }));
    }
    partial.add(sent.armour(std::slice::from_ref(&key), partial.line(), NAMESPACE)?).map_err(malformed)?;
    office.respond(peers, invitation, Some(Joining { record: partial.to_string(), disclosures }))?;
    Ok(Some(Step::Waiting(code::of_key(&key))))
}
