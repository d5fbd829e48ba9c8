//! What whoever relies on a text should know of it: patents, declared interests, and challenges.

use plenary_rpc::answer::{ChallengeLine, Disclosure, InterestLine, PatentLine};

use crate::{
    deliverables::speaker::Speaker,
    limits,
    page::{Link, PageRequest, format, portion},
};

/// Those of one kind; of too many, those that speak against the text, and then the latest.
pub(crate) struct Caveats {
    pub(crate) items: Vec<Caveat>,
    pub(crate) is_truncated: bool,
}

pub(crate) struct Caveat {
    /// What it is known by, and where its records are.
    pub(crate) what: Link,
    pub(crate) says: String,
    /// Who is said to hold the patents, has the interest, or challenges.
    pub(crate) by: Option<Link>,
    pub(crate) standing: Option<&'static str>,
}

impl Caveats {
    /// `unit` is what the text's editions are called, such as `version`.
    pub(crate) fn of_patents(patents: &[PatentLine], unit: &str, request: &PageRequest<'_>) -> Self {
        let is_against = |it: &PatentLine| it.option.is_some_and(|option| option.0 == 3);
        Self::of(patents, is_against, |patent| {
            let declared = match patent.option.map(|option| option.0) {
                None => "a third party has disclosed them, which says nothing of licences",
                Some(1) => "the holder is prepared to license them free of charge (option 1)",
                Some(2) => "the holder is prepared to license them on reasonable terms, to all alike (option 2)",
                Some(_) => "the holder is unwilling to license them free of charge or on reasonable terms (option 3)",
            };
            let conditions = request.noun::<Disclosure>(&patent.disclosure).map_or_default(|it| it.conditions);
            let worded = |condition: &String| match condition.as_str() {
                "reciprocity" => "; only to those who license their own",
                _ => "; for a charge to those who charge for their own",
            };
            let conditions: String = conditions.iter().map(worded).collect();
            let waiver = patent.waiver.map_or("", |_| "; the chair has waived rule R71 for it");
            let subject = request.id(&format!("ipr/{}", patent.disclosure));
            Caveat {
                what: Link {
                    label: patent.disclosure.clone(),
                    path: request.paths.with("records", "subject", subject),
                },
                says: format!("Since {unit} {}: {declared}{conditions}{waiver}", patent.revision),
                by: patent.holder.as_ref().map(|holder| Speaker::of(holder, request).who),
                standing: patent.after_approval.then_some("after the agreement"),
            }
        })
    }

    pub(crate) fn of_interests(interests: &[InterestLine], request: &PageRequest<'_>) -> Self {
        let is_against = |_: &InterestLine| false;
        Self::of(interests, is_against, |interest| Caveat {
            what: Link { label: format::title(&interest.nature), path: request.paths.to("records", interest.record) },
            says: interest
                .objection
                .as_ref()
                .map_or_else(|| "In the text".to_owned(), |it| format!("In objection {it}")),
            by: Some(Speaker::of(&interest.who, request).who),
            standing: None,
        })
    }

    pub(crate) fn of_challenges(challenges: &[ChallengeLine], request: &PageRequest<'_>) -> Self {
        let is_against = |it: &ChallengeLine| it.result.as_deref().is_none_or(|result| result == "upheld");
        Self::of(challenges, is_against, |challenge| {
            let ground = match challenge.ground.as_str() {
                "procedure" => "the procedure was not followed",
                "objection" => "an objection was not considered on its merits",
                "interest" => "who determined has an interest in the matter",
                _ => "the group has no authority over the matter",
            };
            let appeal = challenge.appeals.as_ref().map_or_default(|it| format!("; it takes {it} to the parent group"));
            let says = format!("Against the outcome of {}, on the ground that {ground}{appeal}", challenge.call);
            let path = challenge.answer.map_or_else(|| "#story".to_owned(), |it| request.paths.to("records", it));
            Caveat {
                what: Link { label: challenge.id.clone(), path },
                says,
                by: Some(Speaker::of(&challenge.by, request).who),
                standing: Some(match challenge.result.as_deref() {
                    None => "open",
                    Some("upheld") => "upheld",
                    Some(_) => "not upheld",
                }),
            }
        })
    }

    fn of<T>(all: &[T], is_against: impl Fn(&T) -> bool, describe: impl Fn(&T) -> Caveat) -> Self {
        let shown = portion::foremost(all, limits::CAVEATS_SHOWN, is_against);
        Self { is_truncated: shown.len() < all.len(), items: shown.into_iter().map(describe).collect() }
    }
}
