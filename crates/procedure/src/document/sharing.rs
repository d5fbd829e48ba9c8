//! A text of two groups. Each group numbers and judges it by its own terms, and says what it is called in the other.

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    contribution,
    record::{Capacity, RecordRefusal, misstated},
    rules,
    state::{Contribution, Deliverable},
    values::{Document, Edition, Label, Number, Text, Title},
};

record_types! {
    /// Says that a contribution or a deliverable is another group's too.
    DOCUMENT_SHARE "document.share" Group [[Participant] [Secretariat] [Chair]] DocumentShare => share { since: Edition::Two };
}

/// Body of `document.share`. Exactly one of `contribution` and `deliverable` is stated.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct DocumentShare {
    /// The contribution; of participants its author signs.
    #[schemars(extend("x-usual" = true))]
    pub contribution: Option<Text<Number>>,
    /// The deliverable; the chair or the secretariat signs.
    #[schemars(example = &"D1.1")]
    pub deliverable: Option<Text<Label>>,
    /// The other group, on this ledger or not.
    #[schemars(example = &"FG DPM")]
    pub with: Text<Title>,
    /// Its number there.
    #[schemars(example = &"DPM-I-012")]
    pub number: Text<Title>,
    /// The sheet with title, source and summary, where the other group got that alone (A.1 3.2.9).
    pub summary: Option<Document>,
}

/// Rules R48 and R55.
fn share(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: DocumentShare = act.body()?;
    match (&body.contribution, &body.deliverable) {
        (Some(number), None) => {
            let shared = act.about::<Contribution>(act.contribution_subject(&number.0)?)?;
            contribution::check_source(act, &number.0, &shared)?;
        }
        (None, Some(label)) => {
            if let Some(participant) = act.signed_as(Capacity::Participant) {
                return Err(RecordRefusal::NotYours { who: participant.who.clone() }.into());
            }
            act.about::<Deliverable>(act.deliverable_subject(&label.0)?)?;
        }
        _ => return Err(misstated("contribution", "or deliverable is stated, and not both")),
    }
    let facts = [("with", body.with.to_string().into()), ("number", body.number.to_string().into())];
    act.find(&rules::R48, Finding::Noted, facts);
    Ok(())
}
