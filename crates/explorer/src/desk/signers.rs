//! Who signs an act: the visitor first, and those whom its type asks for besides.

use plenary_core::{Name, Signer};
use plenary_procedure::{
    record::{Capacity, RecordType, Signing},
    values::Edition,
};
use plenary_rpc::answer::Participant;

use crate::{
    desk::typed::Typed,
    page::{PageRequest, Visitor},
};

pub(super) fn signer(role: &str, who: &str) -> Option<Signer> {
    Some(Signer { role: Name::parse(role.trim())?, who: Name::parse(who.trim())? })
}

/// The lists of signers that come into question, in the order of the type's sets.
pub(super) fn candidates(
    request: &PageRequest<'_>,
    visitor: &Visitor,
    act: RecordType,
    typed: &Typed,
) -> Vec<Vec<Signer>> {
    let list = |set: Signing| {
        let (first, others) = set.split_first()?;
        let own =
            request.offices.own(*first).filter(|own| typed.get("_sign_as").is_none_or(|it| it == own.as_str()))?;
        let mut signers = vec![signer(own.as_str(), visitor.who())?];
        for line in typed.one("_other_signers").lines() {
            signers.push(line.split_once('=').and_then(|(role, who)| signer(role, who))?);
        }
        for needed in others.iter().filter(|_| !typed.has("_other_signers")) {
            signers.push(other(request, *needed, typed)?);
        }
        let has_chair = signers.iter().any(|it| it.role.as_str() == Capacity::Chair.as_str());
        if has_chair && request.group.as_ref()?.chairs == "all" {
            let chairs = request.offices.holders(Capacity::Chair).filter(|(it, _)| *it == Capacity::Chair);
            let missing: Vec<_> =
                chairs.filter_map(|(it, who)| signer(it.as_str(), who)).filter(|it| !signers.contains(it)).collect();
            signers.extend(missing);
        }
        Some(signers)
    };
    act.signing_in(Edition::NEWEST).filter_map(list).collect()
}

/// Who the form names in a capacity, or who holds that office.
fn other(request: &PageRequest<'_>, needed: Capacity, typed: &Typed) -> Option<Signer> {
    let holder = typed.get("who").or_else(|| typed.get("pid"));
    if [Capacity::NewKey, Capacity::OtherKey, Capacity::Spare, Capacity::NewSpare].contains(&needed) {
        signer(needed.as_str(), holder?)
    } else if needed == Capacity::NewParent {
        signer(needed.as_str(), typed.get("to")?)
    } else if needed == Capacity::Organization {
        let employer = || request.noun::<Participant>(holder?).ok()?.organization;
        signer(needed.as_str(), &typed.get("organization").map(str::to_owned).or_else(employer)?)
    } else {
        request.offices.holders(needed).next().and_then(|(capacity, who)| signer(capacity.as_str(), who))
    }
}
