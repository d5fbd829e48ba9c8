//! The method that tells what the rules would find of a record, before anybody signs it.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{
    Digest, MemberKey, Record, Subject,
    record::{line_of, type_of},
};
use plenary_procedure::{
    apply,
    execute::ExecuteError,
    preview::{Unsigned, preview},
    state::{Group, SubjectState},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    methods::{
        Arguments, Kind, Method,
        ledger::{
            record::{RecordLine, RuleFinding, line_at},
            submission::RefusalLine,
        },
        methods, optional, required, subjects,
    },
    reason::Reason,
    view::{View, ViewError},
};

/// Among how many of the latest records about its subjects the same one is looked for.
const LOOKED_BACK: u16 = 200;

/// What would become of a record.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Preview {
    /// What the rules would find.
    pub findings: Vec<RuleFinding>,
    /// Why it would not be taken.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refusal: Option<RefusalLine>,
    /// A recent record in which the same signers have said the same.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub same: Option<RecordLine>,
    /// The zone by which its group counts days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
    /// The offsets that the ledger has of that zone, by the time from which on each holds.
    pub offsets: BTreeMap<String, String>,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// What the rules would find of a record if it were signed and sent now. Nothing is kept.
        "ledger_previewRecord" [
            required("record", Kind::Record, "The record's line; signatures below it are passed over."),
            optional("key", Kind::Text, "The public key of one signer; the others sign with their keys in force."),
            optional("signer", Kind::Number, "Whose key that is, counted from zero; the first one's if left out."),
        ] [MALFORMED_RECORD, BAD_PARAM, NODE_STOPPED] => read foresee;
    }
}

fn foresee(view: &dyn View, arguments: &Arguments) -> Result<Preview, Fault> {
    let line = line_of(arguments.text("record").unwrap_or_default().as_bytes());
    let record = Record::from_line(line)?;
    let key = arguments.text("key").map(MemberKey::parse).transpose();
    let key = key.map_err(|_| Fault::new(Reason::BAD_PARAM, "key is no member's key as OpenSSH writes it"))?;
    let signer = usize::try_from(arguments.number("signer").unwrap_or_default()).ok();
    judge(view, Unsigned { record: &record, id: Digest::of(line), keys: signer.zip(key).into_iter().collect() })
}

/// What the rules would find of a record.
pub fn judge(view: &dyn View, unsigned: Unsigned<'_>) -> Result<Preview, Fault> {
    let record = unsigned.record;
    let judged = preview((view.ledger(), &view.head()?), &States(view), unsigned).map_err(|error| match error {
        ExecuteError::Base(error) => error,
        ExecuteError::Edition(_) => ViewError::Stopped,
        ExecuteError::Refused(_) | ExecuteError::Unsound(_) => ViewError::Unreadable,
    })?;
    let mut answer = Preview::default();
    match judged {
        Ok(applied) => {
            answer.same = same(view, record, &applied.subjects)?;
            answer.findings = applied.findings.into_iter().map(RuleFinding::from).collect();
        }
        Err(refusal) => {
            let Fault { code, data } = refusal.into();
            answer.refusal = Some(RefusalLine { code, data: *data });
        }
    }
    let group = record.group.as_ref().map(|group| subjects::state::<Group>(view, &format!("{group}/group")));
    if let Some((_, Group { zone, .. })) = group.transpose()?.flatten() {
        answer.zone = Some(zone.name.to_string());
        answer.offsets =
            zone.offsets.iter().map(|change| (change.from.to_string(), change.offset.to_string())).collect();
    }
    Ok(answer)
}

/// The latest record about one of `subjects` that differs from `record` in its times alone.
fn same(view: &dyn View, record: &Record, subjects: &[Subject]) -> Result<Option<RecordLine>, Fault> {
    let mut latest = BTreeSet::new();
    for subject in subjects {
        let length = apply::View::chain_length(&States(view), subject)?;
        if 0 < length {
            latest.extend(view.chain(subject, length.saturating_sub(LOOKED_BACK.into()), LOOKED_BACK.into())?);
        }
    }
    for index in latest.into_iter().rev().take(LOOKED_BACK.into()) {
        let entry = view.entry(index)?.filter(|entry| type_of(entry) == Some(&record.record_type));
        let other = entry.and_then(|entry| Record::from_line(line_of(&entry)).ok());
        if other.is_some_and(|other| (&other.body, &other.signers) == (&record.body, &record.signers)) {
            return line_at(view, index);
        }
    }
    Ok(None)
}

/// The ledger as the rules read it.
struct States<'a>(&'a dyn View);

impl apply::View for States<'_> {
    type Error = ViewError;

    fn state(&self, subject: &Subject) -> Result<Option<SubjectState>, ViewError> {
        Ok(self.0.subject(subject)?.map(|found| found.state))
    }

    fn entry(&self, record: &Digest) -> Result<Option<Vec<u8>>, ViewError> {
        self.0.record_index(record)?.map_or(Ok(None), |index| self.0.entry(index))
    }

    fn chain_length(&self, subject: &Subject) -> Result<u64, ViewError> {
        Ok(self.0.subject(subject)?.map_or(0, |found| found.slot.chain.count))
    }
}
