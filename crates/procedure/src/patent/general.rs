//! Which general declaration is an organisation's: it has one at most.
//!
//! From edition 2 on each holder has a subject for that. Those whom edition 1 wrote into the register stay there.

use plenary_core::{Name, Subject};

use crate::{
    act::{Act, Stop},
    record::RecordRefusal,
    state::{DisclosureRegister, GeneralDeclaration},
    values::{Edition, Number, Text},
};

/// Refuses a first declaration of `holder` where it has one, or where there is no room.
pub(crate) fn check_first(act: &mut Act<'_>, holder: &Text<Name>) -> Result<(), Stop> {
    let subject = act.subject("ipr")?;
    let register = act.load::<DisclosureRegister>(&subject)?.unwrap_or_default();
    check_no_other(act, &register, holder, None)?;
    if !act.since(Edition::Two) && DisclosureRegister::GENERAL_MAX <= register.general.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    Ok(())
}

/// Makes the declaration `number` that of `holder`; it was that of `before`.
pub(crate) fn give(
    act: &mut Act<'_>,
    number: &Number,
    before: Option<&Text<Name>>,
    holder: &Text<Name>,
) -> Result<(), Stop> {
    let subject = act.subject("ipr")?;
    let mut register = act.require::<DisclosureRegister>(&subject)?;
    check_no_other(act, &register, holder, Some(number))?;
    register.general.retain(|_, general| general.0 != *number);
    if act.since(Edition::Two) {
        if let Some(before) = before {
            act.put(subject_of(act, before)?, GeneralDeclaration { number: None });
        }
        act.put(subject_of(act, holder)?, GeneralDeclaration { number: Some(Text(number.clone())) });
    } else {
        register.general.insert(holder.clone(), Text(number.clone()));
    }
    act.put(subject, register);
    Ok(())
}

fn check_no_other(
    act: &mut Act<'_>,
    register: &DisclosureRegister,
    holder: &Text<Name>,
    own: Option<&Number>,
) -> Result<(), Stop> {
    let mut held = register.general.get(holder).cloned();
    if held.is_none() && act.since(Edition::Two) {
        held = act.load::<GeneralDeclaration>(&subject_of(act, holder)?)?.and_then(|general| general.number);
    }
    match held.filter(|held| Some(&held.0) != own) {
        Some(other) => Err(RecordRefusal::AlreadyRecorded(act.subject(&format!("ipr/{other}"))?).into()),
        None => Ok(()),
    }
}

fn subject_of(act: &Act<'_>, holder: &Text<Name>) -> Result<Subject, Stop> {
    act.subject(&format!("general-declaration/{holder}"))
}
