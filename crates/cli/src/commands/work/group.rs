//! `plenary group`: the group with its officers, its rules, and its milestones.

use std::collections::BTreeMap;

use plenary_rpc::{
    answer::{Group, RecordLine},
    participation::Participation,
};
use serde::Serialize;

use crate::{
    args::GroupVerb,
    client::{lookup, session::Session},
    commands::{
        answer::{self, Answer, Part},
        work::rules,
    },
    exit::Exit,
    problem::Problem,
    screen::{Screen, record},
    submission::signers,
    text::{headed, table},
};

/// Carries out a verb.
pub fn run(verb: &GroupVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        GroupVerb::Show => show(session, screen),
        GroupVerb::Rules => rules::list(session, screen),
        GroupVerb::Plans => answer::show(&PLANS, [("group", session.group()?.as_str().into())], session, screen),
        GroupVerb::Participation => participation(session, screen),
        GroupVerb::Milestones => {
            let group = session.group()?.as_str().into();
            answer::show(&MILESTONES, [("group", group)], session, screen)
        }
    }
}

/// The offices of the group as a whole.
const OFFICES: [&str; 4] = ["chair", "acting-chair", "vice-chair", "privacy-officer"];

/// The group with its officers and the records about it.
#[derive(Serialize)]
struct ShownGroup {
    #[serde(flatten)]
    group: Group,
    offices: BTreeMap<&'static str, Vec<String>>,
    records: Vec<RecordLine>,
}

fn show(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let name = session.group()?;
    let group = session.remote.ask(async |client| client.group(Some(name)).await)?;
    let records = lookup::chain(session, &session.subject("group")?)?;
    let roles = signers::roles(session)?;
    let holders = |office| signers::holders(&roles, |role| role == office, session);
    let offices = OFFICES.map(|office| (office, holders(office).iter().map(ToString::to_string).collect::<Vec<_>>()));
    let offices = BTreeMap::from(offices);
    let held = OFFICES.map(|office| {
        let holders = offices.get(office).filter(|holders| !holders.is_empty());
        (office, holders.map(|holders| holders.join(", ")))
    });
    let below = [
        ("parent", Some(group.parent.clone())),
        ("secretariat", Some(group.secretariat.clone())),
        ("zone", Some(group.zone.clone())),
        ("lifetime", group.lifetime.as_ref().map(|it| format!("{} to {}", it.begins, it.last))),
        ("is over", group.lifetime.as_ref().filter(|it| it.is_over).map(|_| "its lifetime has passed".to_owned())),
        ("co-chairs", Some(format!("{} of them sign", if group.chairs == "all" { "all" } else { "any one" }))),
        ("rule set", Some(group.ruleset.to_string())),
        ("terms since", group.terms.as_ref().map(|terms| terms.since.clone())),
        ("guidelines", group.guidelines.as_ref().map(|guidelines| format!("version {}", guidelines.version))),
        ("concluded", group.conclusion.map(|record| format!("by record {record}"))),
        ("closed", group.closure.map(|record| format!("by record {record}"))),
        ("closed from", group.closes.map(|closes| format!("{closes}; until then that can be taken back"))),
    ];
    let below = [below.as_slice(), held.as_slice()].concat();
    screen.show(&format!("{}{}", headed(&group.id, &group.title, &below), record::chain(&records)))?;
    screen.json(&ShownGroup { group, offices, records })?;
    session.show_notice(screen)?;
    screen.done("plenary meeting list")
}

fn participation(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let group = Some(session.group()?);
    let participants = session.remote.all(async |client, part| client.nouns(group, part).await)?;
    let contributions = session.remote.all(async |client, part| client.nouns(group, part).await)?;
    let counts = Participation::of(&participants.items, &contributions.items);
    for (who, counts) in [("organisation", &counts.organizations), ("participant", &counts.people)] {
        let rows = counts.iter().map(|(id, count)| vec![id.clone(), count.to_string()]);
        screen.show(&format!("{}\n", table(&[who, "contributions"], rows)))?;
    }
    screen.json(&counts)?;
    session.show_notice(screen)?;
    screen.done("plenary contribution list")
}

const PLANS: Answer = Answer {
    method: "group_getPlans",
    parts: &[
        Part { at: "/tasks", members: &[("task", "/id"), ("deliverables", "/deliverables"), ("title", "/title")] },
        Part { at: "/meetings", members: &[("from", "/starts"), ("to", "/ends"), ("the group meets", "/title")] },
        Part {
            at: "/parent_meetings",
            members: &[("from", "/starts"), ("to", "/ends"), ("its parent meets", "/title")],
        },
        Part { at: "/relations", members: &[("other body", "/body"), ("relation", "/kind"), ("since", "/since")] },
    ],
    next: "plenary group milestones",
};

/// The dates of a group.
const MILESTONES: Answer = Answer {
    method: "group_listMilestones",
    parts: &[Part {
        at: "",
        members: &[
            ("date", "/date"),
            ("due", "/what"),
            ("of", "/about"),
            ("set by", "/set_by"),
            ("clause", "/clause"),
            ("done", "/done"),
        ],
    }],
    next: "plenary deliverable list",
};
