//! The home page: the status of the group, what is pending, and the latest records.

use askama::Template;
use plenary_rpc::answer::{Group, Page, Record, RecordLine};

use crate::{
    home::{calendar::UpcomingDate, pending::Pending, work::Work},
    limits,
    page::{Crowd, Layout, PageError, PageRequest, Portion, RecordRow, filters, format, request::params},
};

pub(crate) mod calendar;
pub(crate) mod pending;
pub(crate) mod work;

#[derive(Template)]
#[template(path = "home.html")]
struct Home {
    layout: Layout,
    group: Group,
    summary: String,
    figures: Vec<Figure>,
    pending: Portion<Pending>,
    dates: Vec<UpcomingDate>,
    latest: Vec<RecordRow>,
    is_truncated: bool,
}

/// A number with the page that lists what it counts.
struct Figure {
    number: usize,
    noun: &'static str,
    page: &'static str,
}

#[derive(Template)]
#[template(path = "groups.html")]
struct Groups {
    layout: Layout,
    groups: Vec<Group>,
    latest: Vec<RecordRow>,
}

/// The first page of the ledger's group, or the groups where it has none or several.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let latest: Page<RecordLine> =
        request.ask("ledger_listLatestRecords", &params([("limit", limits::LATEST_READ.into())]))?;
    let is_own =
        |line: &RecordLine| line.group.as_ref().zip(request.group.as_ref()).is_none_or(|(of, own)| *of == own.id);
    let latest = request.rows(latest.items.into_iter().filter(is_own).take(limits::LATEST).collect());
    let Some(group) = request.group.clone() else {
        let groups = request.walk("group_list", params([]))?.items;
        return Ok(Groups { layout: request.layout("Groups"), groups, latest }.render()?);
    };
    let work = Work::read(request, &group)?;
    let participants = Crowd::participants(request)?;
    let is_agreed = |standing: &str| ["approved", "transmitted", "disposed"].contains(&standing);
    let agreed = work.deliverables.iter().filter(|deliverable| is_agreed(&deliverable.standing)).count();
    let figures = [
        (work.meetings.len(), "meetings", "meetings"),
        (work.contributed, "contributions", "contributions"),
        (work.deliverables.len(), "deliverables", "deliverables"),
        (agreed, "agreed by the group", "deliverables"),
        (participants.count, "participants", "participants"),
    ];
    let mut dates = calendar::upcoming(request, &work)?;
    dates.truncate(limits::DATES);
    let home = Home {
        layout: request.layout("Overview"),
        summary: summary(request, &group)?,
        figures: figures
            .map(|(number, noun, page)| Figure {
                number,
                noun: if number == 1 { noun.trim_suffix('s') } else { noun },
                page,
            })
            .into(),
        pending: Portion::of(pending::all(request, &work, request.node.head.time), limits::ROWS_SHOWN, request)?,
        dates,
        latest,
        is_truncated: work.is_truncated,
        group,
    };
    Ok(home.render()?)
}

/// How the group stands, in a sentence.
pub(crate) fn summary(request: &PageRequest<'_>, group: &Group) -> Result<String, PageError> {
    let day_of = |record| -> Result<String, PageError> {
        let record: Record = request.ask("ledger_getRecord", &params([("id", format!("{record}").into())]))?;
        Ok(format::day(&record.line.at.to_string()))
    };
    if let Some(closure) = group.closure {
        return Ok(match group.closes.filter(|closes| request.node.head.time.0 < closes.0) {
            Some(closes) => {
                format!(
                    "The parent group closes it on {}, unless that is taken back.",
                    format::day(&closes.to_string())
                )
            }
            None => format!("The parent group closed it on {}.", day_of(closure)?),
        });
    }
    if let Some(conclusion) = group.conclusion {
        return Ok(format!("The group concluded its work on {}.", day_of(conclusion)?));
    }
    Ok(match &group.lifetime {
        None => "The group is established; its first meeting is not announced yet.".to_owned(),
        Some(lifetime) if lifetime.is_over => {
            format!("The group's lifetime ended on {}.", format::day(&lifetime.last))
        }
        Some(lifetime) => format!("The group works until {}.", format::day(&lifetime.last)),
    })
}
