//! What a form asks: nothing that the ledger knows, what it holds as a choice, and the likely answer filled in.

use plenary_core::Name;
use plenary_input::random;
use plenary_procedure::{
    record::{Capacity, Reach, RecordType as Act},
    state::IdentityField,
    values::{Pid, Spelled as _},
};
use plenary_rpc::answer::{Meeting, Participant};
use serde_json::Value;

use crate::{
    desk::{
        completion,
        field::{self, Choice, Field, Shape},
        typed::Typed,
    },
    meetings::agenda,
    page::{PageError, PageRequest, Visitor, format, request::params},
};

/// More than these are typed, not chosen.
const CHOICES_MAX: usize = 200;

/// The fields of an act's form.
pub(super) fn of(request: &PageRequest<'_>, visitor: &Visitor, act: Act) -> Vec<Field> {
    let mut fields = field::of(act);
    fields.retain(|field| !completion::is_derived(act, &field.name));
    let is_office = request.offices.holds(Capacity::Secretariat, "");
    for field in &mut fields {
        match field.name.as_str() {
            "meeting" if act == Act::MEETING_ANNOUNCE => continue,
            "pid" => continue,
            "commitments" if visitor.workplace.office.has_vault() => {
                let parts = IdentityField::ALL.map(|it| Field::optional(it.as_str(), "", Shape::Line(String::new())));
                (field.name, field.shape) = ("_identity".into(), Shape::Table(parts.into()));
                field.says = "It goes into this node's vault, and can be erased.".into();
            }
            "privacy_notice" => {
                (field.shape, field.says) = (Shape::Document, "The notice that the person was shown.".into())
            }
            "list" => {
                (field.is_required, field.is_usual) = (true, true);
                field.says = "CSV or XLSX with the column mode, and any of pid, name, affiliation, category, country, organization.".into();
            }
            "walk_ins" => field.is_required = false,
            "change" => field.is_usual = act == Act::OBJECTION_RAISE,
            "meeting" if act == Act::CALL_OPEN => field.is_usual = true,
            "participant" | "author" | "received" => field.is_usual |= is_office,
            _ => {}
        }
        offer_known(request, &field.name, &mut field.shape);
    }
    if act.reach() == Reach::Founding {
        let name = Field::optional("_group", "The id of the group, such as fg-dlt.", Shape::Line(Name::FORM.into()));
        fields.insert(0, Field { is_required: true, is_usual: true, ..name });
    }
    let mut own: Vec<Capacity> = act.signing().iter().filter_map(|set| request.offices.own(*set.first()?)).collect();
    own.dedup();
    let own = own.iter().map(|it| Choice::new(it.as_str(), format::title(it.as_str()))).collect();
    fields.extend([
        Field::optional("_happened", "When it happened, if not now.", Shape::Moment),
        Field::optional("_sign_as", "Unless you choose: the first in which the rules take it.", Shape::Word(own)),
        Field::optional(
            "_other_signers",
            "Where they do not follow from the act, as role = id.",
            Shape::List(Box::new(Shape::Line(String::new()))),
        ),
        Field::optional(
            "_days_to_sign",
            "How long others can add their signatures: 7 days, or up to 30.",
            Shape::Number,
        ),
    ]);
    fields
}

/// Turns a field that names something of the ledger into a choice among those.
fn offer_known(request: &PageRequest<'_>, name: &str, shape: &mut Shape) {
    if let Shape::Table(fields) | Shape::Either(fields) = shape {
        fields.iter_mut().for_each(|field| offer_known(request, &field.name, &mut field.shape));
    } else if let Shape::List(item) = shape {
        offer_known(request, name, item);
    } else if let Shape::Line(form) = shape
        && let Some(choices) = known(request, name, form)
    {
        *shape = Shape::Known(choices);
    }
}

fn known(request: &PageRequest<'_>, name: &str, form: &str) -> Option<Vec<Choice>> {
    let noun = match name {
        _ if form == Pid::FORM => "participant",
        "meeting" | "meetings" | "held_for" => "meeting",
        "contribution" | "taken" | "merges" => "contribution",
        "deliverable" | "deliverables" => "deliverable",
        "sources" | "organization" => "organization",
        "liaison" | "reply_to" => "liaison",
        "working_group" => "workinggroup",
        "action" | "proposal" => name,
        _ => return None,
    };
    let of = if noun == "organization" { params([]) } else { request.of_group() };
    let all = request.first::<Value>(&format!("{noun}_list"), of, CHOICES_MAX + 1).ok()?.items;
    let choice = |item: &Value| {
        let id = item.get("id")?.as_str()?;
        Some(Choice::new(
            id,
            match (noun, item.get("title").and_then(Value::as_str)) {
                ("participant", _) => request.paths.person(id),
                ("organization", title) => title.unwrap_or(id).to_owned(),
                (_, title) => format!("{id}: {}", title.unwrap_or_default()),
            },
        ))
    };
    (1..=CHOICES_MAX).contains(&all.len()).then(|| all.iter().filter_map(choice).collect())
}

/// Fills in what is likely. What somebody declares, such as a position, a remedy or copyright, is theirs to say.
pub(super) fn suggest(
    request: &PageRequest<'_>,
    visitor: &Visitor,
    (act, fields): (Act, &[Field]),
    typed: &mut Typed,
) -> Result<(), PageError> {
    let meetings =
        request.all::<Meeting>()?.items.into_iter().filter(|it| it.closed.is_none() && it.cancelled.is_none());
    let next = meetings.min_by_key(|it| (it.opened.is_none(), it.starts_at));
    for field in fields.iter().filter(|field| field.is_required) {
        let value = match (field.name.as_str(), &field.shape) {
            ("meeting", Shape::Known(_)) => next.as_ref().map(|it| it.id.clone()),
            ("zone", _) => request.group.as_ref().map(|group| group.zone.clone()),
            ("pid", _) => Some(random::pid()?.to_string()),
            ("addressee", _) => request.group.as_ref().map(|group| group.parent.clone()),
            ("language", _) => Some("en".into()),
            ("issue", _) => Some("technical".into()),
            ("level", _) => Some("consensus".into()),
            ("decision", Shape::Table(parts)) if parts.iter().any(|part| part.name == "basis") => {
                let by = match act.signing().iter().find_map(|set| request.offices.own(*set.first()?)) {
                    Some(Capacity::Parent) => "parent",
                    Some(Capacity::WorkingGroupLead) => "working-group",
                    _ => "group",
                };
                typed.suggest("decision.by", by);
                typed.suggest("decision.basis", "consensus");
                let sitting = next.iter().filter(|it| it.opened.is_some() && by != "parent");
                sitting.for_each(|it| typed.suggest("decision.meeting", &it.id));
                None
            }
            _ => None,
        };
        typed.suggest(&field.name, &value.unwrap_or_default());
    }
    if act == Act::CONTRIBUTION_SUBMIT {
        typed.suggest("purpose", "proposal");
        typed.suggest(
            "sources",
            &request.noun::<Participant>(visitor.who()).ok().and_then(|it| it.organization).unwrap_or_default(),
        );
    }
    if let (true, Ok(meeting)) = (act == Act::AGENDA_PUBLISH, request.noun::<Meeting>(typed.one("meeting"))) {
        for (at, item) in agenda::latest(request, &meeting)?.1.iter().enumerate() {
            typed.suggest(&format!("items.{at}.item"), item.item.0.as_str());
            typed.suggest(&format!("items.{at}.title"), item.title.0.as_str());
            item.documents.iter().for_each(|number| typed.add(&format!("items.{at}.documents"), number.0.as_str()));
        }
    }
    Ok(())
}
