//! One meeting: its dates, contributions, participants and results.

use std::collections::BTreeMap;

use askama::Template;
use plenary_rpc::answer::{Action, Decision, Document, DueDate, Meeting, Page, Record, RecordLine, Registrant, Sequel};

use crate::{
    contributions::Excerpt,
    limits,
    meetings::{report, schedule::Schedule},
    page::{
        File, Finding, Layout, Link, PageError, PageRequest, RecordRow, affiliation, filters, format, offer,
        request::params,
    },
    registers::Results,
};

#[derive(Template)]
#[template(path = "meeting.html")]
struct MeetingPage {
    layout: Layout,
    meeting: Meeting,
    schedule: Option<Schedule>,
    findings: Vec<Finding>,
    /// What later records say of its notice.
    sequel: Sequel,
    contributions: Excerpt,
    present: Vec<Present>,
    has_more_present: bool,
    report_files: Vec<File>,
    documents: Results<Document>,
    decisions: Results<Decision>,
    actions: Results<Action>,
    timeline: Vec<RecordRow>,
    next: Option<String>,
}

impl MeetingPage {
    /// The lists that may have more of what came of it.
    fn lists(&self) -> Vec<&Link> {
        [&self.documents.all, &self.decisions.all, &self.actions.all].into_iter().flatten().collect()
    }
}

/// The registered participants of one organisation.
struct Present {
    organization: Option<Link>,
    people: Vec<(Link, String)>,
}

/// The page of a meeting.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let meeting: Meeting = request.noun_or_records("meeting", id)?;
    let subject = format!("{}/meeting/{id}", meeting.group);
    let timeline: Page<RecordLine> =
        request.part("ledger_listRecords", params([("subject", subject.as_str().into())]))?;
    let notice = request.record(meeting.notice)?;
    let deadlines: Vec<DueDate> = request.ask("meeting_listDeadlines", &request.of_id(id))?;
    let registered = request.first("meeting_listParticipants", request.of_id(id), limits::PEOPLE_SHOWN)?;
    let findings = |notice: &Record| notice.line.findings.iter().cloned().map(Finding::from).collect();
    let page = MeetingPage {
        layout: request.layout(&format!("Meeting {id}")).offering(offer::of_meeting(request, &meeting)),
        schedule: Schedule::of(&meeting, &deadlines, &request.today()),
        findings: notice.as_ref().map_or_default(findings),
        sequel: notice.map(|notice| request.sequel(&notice.line)).transpose()?.unwrap_or_default(),
        contributions: Excerpt::of(&subject, request)?,
        present: present(request, &meeting, registered.items)?,
        has_more_present: registered.is_truncated,
        report_files: report::latest(request, &meeting)?.map_or_default(|it| it.files),
        documents: Results::of(&subject, "papers", request)?,
        decisions: Results::of(&subject, "decisions", request)?,
        actions: Results::of(&subject, "actions", request)?,
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        meeting,
    };
    Ok(page.render()?)
}

/// The registered participants, by the organisations that they had until the meeting was closed.
fn present(
    request: &PageRequest<'_>,
    meeting: &Meeting,
    registrants: Vec<Registrant>,
) -> Result<Vec<Present>, PageError> {
    let mut groups: BTreeMap<Option<String>, Vec<(Link, String)>> = BTreeMap::new();
    for registrant in registrants {
        let organization = affiliation::at_meeting(request, &registrant.participant, meeting)?;
        let link = Link {
            label: request.paths.person(&registrant.participant),
            path: request.paths.to("participants", &registrant.participant),
        };
        groups.entry(organization).or_default().push((link, format::plain(&registrant.mode)));
    }
    let link = |id: String| request.names().link(&id, &request.paths);
    Ok(groups.into_iter().map(|(id, people)| Present { organization: id.map(link), people }).collect())
}
