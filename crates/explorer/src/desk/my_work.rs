//! A member's own pages: what waits for them, their keys, and all that they may do. Nobody keeps these lists.

use askama::Template;
use plenary_core::Moment;
use plenary_office::dates::{owes_answer, registration_ends};
use plenary_procedure::{
    record::{Capacity, RecordType as Act},
    values::Pid,
};
use plenary_rpc::{
    answer::{Deliverable, Meeting},
    challenge::Requester,
    json::Time,
};
use serde_json::{
    Value, json,
    value::{RawValue, to_raw_value},
};

use crate::{
    deliverables::{next, objection},
    desk::{invitations, review},
    home::{pending, work::Work},
    limits,
    page::{Layout, Link, PageError, PageRequest, Portion, Visitor, filters, format, link, offer, wording},
};

#[derive(Template)]
#[template(path = "my_work.html")]
struct OwnPage {
    layout: Layout,
    lead: String,
    member: String,
    lists: Lists,
    next: Option<String>,
}

/// Tasks under their headings.
type Lists = Vec<(&'static str, Vec<Task>)>;

struct Task {
    what: Link,
    summary: String,
    detail: String,
    until: Moment,
    acts: Vec<Link>,
}

impl Task {
    const fn new(what: Link, summary: String, acts: Vec<Link>) -> Self {
        Self { what, summary, detail: String::new(), until: Moment::LAST, acts }
    }

    fn until(self, until: Option<Moment>, request: &PageRequest<'_>) -> Self {
        let Some(until) = until else { return self };
        Self { until, detail: format!("Until {}", request.local(until)), ..self }
    }
}

/// The lists, while they are gathered.
struct Tasks<'a> {
    request: &'a PageRequest<'a>,
    now: Moment,
    own: Vec<Task>,
    others: Vec<Task>,
    meetings: Vec<Task>,
    texts: Vec<Task>,
}

impl<'a> Tasks<'a> {
    /// What follows from the ledger, for whom the request's offices are.
    fn gather(request: &'a PageRequest<'a>) -> Result<Self, PageError> {
        let [own, others, meetings, texts] = Default::default();
        let mut tasks = Self { request, now: request.now(), own, others, meetings, texts };
        if let Some(group) = &request.group {
            tasks.work(&Work::read(request, group)?)?;
        }
        tasks.own.sort_by_key(|task| task.until);
        Ok(tasks)
    }

    fn link(&self, folder: &str, id: &str) -> Link {
        Link { label: id.to_owned(), path: self.request.paths.to(folder, id) }
    }

    fn signatures(&mut self, visitor: &Visitor) -> Result<(), PageError> {
        for partial in visitor.workplace.pending.of(visitor.member(), &*visitor.workplace.view)? {
            let (Some(next), record) = (partial.next_signer(), partial.record()) else { continue };
            let paths = record
                .group
                .as_ref()
                .map_or_else(|| self.request.paths.clone(), |group| self.request.paths.of(group.as_str(), None));
            let to = |label: &str| Link { label: label.to_owned(), path: paths.to("waiting", partial.id()) };
            let next = link::to_signer(next.role.as_str(), next.who.as_str(), &paths).label;
            let summary = format!("{}: {next} signs next", Act::parse(&record.record_type).map_or("", wording::verb));
            let (list, acts) = match review::own_turn(visitor, &partial) {
                Some(_) => (&mut self.own, vec![to("Check and sign")]),
                None => (&mut self.others, Vec::new()),
            };
            list.push(Task::new(to("Signature"), summary, acts).until(Some(record.expires), self.request));
        }
        Ok(())
    }

    fn meeting(&mut self, meeting: &Meeting) -> Result<(), PageError> {
        let (request, query) = (self.request, format!("meeting={}", meeting.id));
        let what = Link { label: format!("Meeting {}", meeting.id), ..self.link("meetings", &meeting.id) };
        let mode = offer::registration(request, &meeting.id, None);
        let closes = registration_ends(request.reader, meeting)?.map(|ends| ends.0);
        if mode.is_none() && self.takes_part() && self.now <= closes.unwrap_or(meeting.starts_at.0) {
            let acts = offer::when(request, &query, &[(true, Act::MEETING_REGISTER)]);
            self.own.push(
                Task::new(what.clone(), format!("You have not registered for “{}”", meeting.title), acts)
                    .until(closes, request),
            );
        }
        let mode = mode.map_or_default(|mode| format!("; you are registered, {}", format::plain(mode.as_str())));
        let summary = format!("{}, {}{mode}", meeting.title, format::days(&meeting.starts, &meeting.ends));
        let task = Task::new(what, summary, offer::when(request, &query, &[(true, Act::CONTRIBUTION_SUBMIT)]));
        self.meetings.push(Task {
            detail: format!("Contributions until {}", request.local(meeting.contributions.instant.0)),
            ..task
        });
        Ok(())
    }

    fn takes_part(&self) -> bool {
        self.request.offices.holds(Capacity::Participant, "") && !self.request.offices.has_left()
    }

    fn deliverable(&mut self, it: &Deliverable) -> Result<(), PageError> {
        let (request, what) = (self.request, self.link("deliverables", &it.id));
        if let Some(call) = it.call.as_ref().filter(|call| call.standing == "open" && self.now <= call.closes.0)
            && self.takes_part()
            && owes_answer(request.reader, it, request.offices.who().unwrap_or_default())?
        {
            let summary = format!("The group is asked whether it agrees to “{}”", it.title);
            self.own
                .push(Task::new(what.clone(), summary, next::answers(request, it)).until(Some(call.closes.0), request));
        }
        for line in it.objections.iter().filter(|line| objection::is_open(line)) {
            let summary = format!("Objection {}, {}", line.id, objection::answered(line.responses.0));
            let task = Task::new(what.clone(), summary, next::of_objection(request, it, line))
                .until(line.answer_by.map(|it| it.0), request);
            match (request.offices.speaks_for(&line.by), line.responses.0) {
                (true, 0) => self.others.push(task),
                (true, _) => self.own.push(task),
                (false, 0) if request.offices.holds(Capacity::Editor, &it.id) => self.own.push(task),
                (false, _) => {}
            }
        }
        // The first page leaves this out: a parent group need not record what it decides.
        let acts = next::of_parent(request, it);
        if !acts.is_empty() {
            self.own.push(Task::new(
                what.clone(),
                format!("“{}” was sent to you; no decision is on record", it.title),
                acts,
            ));
        }
        if it.manifest.is_some() && it.approval.is_none() && it.standing != "discontinued" {
            let read = Link { label: "Read the draft".into(), path: format!("{}#files", what.path) };
            self.texts.push(Task::new(what, format!("{}, version {}", it.title, it.version), vec![read]));
        }
        Ok(())
    }

    fn work(&mut self, work: &Work) -> Result<(), PageError> {
        if work.is_closed {
            return Ok(());
        }
        let (request, offices) = (self.request, &self.request.offices);
        let mut meetings = work.meetings.iter().filter(|it| it.closed.is_none() && it.cancelled.is_none());
        meetings.try_for_each(|it| self.meeting(it))?;
        work.deliverables.iter().try_for_each(|it| self.deliverable(it))?;
        let matters = pending::all(request, work, Time(self.now)).into_iter().filter(|it| !it.acts.is_empty());
        self.own.extend(matters.map(|it| Task::new(it.what, it.summary, it.acts)));
        for it in work.actions.iter().filter(|it| it.outcome.is_none()) {
            let holds = |role| offices.holds(role, it.scope.as_deref().unwrap_or_default());
            if it.owner.as_ref().is_some_and(|who| offices.is_or_was(who))
                || it.role.as_deref().and_then(Capacity::parse).is_some_and(holds)
            {
                self.own.push(Task::new(
                    self.link("actions", &it.id),
                    format!("{}, due on {}", it.title, format::day(&it.due)),
                    Vec::new(),
                ));
            }
        }
        let reads_all =
            [Capacity::Chair, Capacity::Secretariat, Capacity::Parent].iter().any(|it| offices.holds(*it, ""));
        for it in work.contributions.iter().filter(|it| it.disposal.is_none() && it.standing != "withdrawn") {
            if offer::is_author(request, it) || (reads_all && it.visibility.as_deref() == Some("restricted")) {
                let acts = offer::to_author(request, it);
                let detail = if acts.is_empty() { "" } else { "The secretariat has entered it in your name" }.into();
                self.texts
                    .push(Task { detail, ..Task::new(self.link("contributions", &it.id), it.title.clone(), acts) });
            }
        }
        Ok(())
    }
}

impl OwnPage {
    fn new(layout: Layout, visitor: &Visitor, lead: &str, lists: Lists) -> Self {
        Self {
            layout: layout.personal(),
            lead: lead.to_owned(),
            member: visitor.member().to_string(),
            lists,
            next: None,
        }
    }

    /// The part of its lists that the address asks for. On the first, the first list stands even if it is empty.
    fn portion(self, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let mut lists: Lists = self.lists.first().map(|(heading, _)| (*heading, Vec::new())).into_iter().collect();
        let all = self.lists.into_iter().flat_map(|(heading, tasks)| tasks.into_iter().map(move |it| (heading, it)));
        let Portion { first, items, next } = Portion::of(all.collect(), limits::ROWS_SHOWN, request)?;
        lists.retain(|_| first == 0);
        for (heading, task) in items {
            match lists.last_mut() {
                Some((last, tasks)) if *last == heading => tasks.push(task),
                _ => lists.push((heading, vec![task])),
            }
        }
        Ok(Self { lists, next, ..self })
    }
}

/// What waits for the visitor, the nearest deadline first, and what they wait for.
pub(super) fn page(request: &PageRequest<'_>, visitor: &Visitor) -> Result<String, PageError> {
    let mut tasks = Tasks::gather(request)?;
    tasks.signatures(visitor)?;
    if let Ok(count @ 1..) = invitations::joined(request, visitor).map(|all| all.len()) {
        let acts = vec![request.link("Compare their codes", "invitations")];
        tasks.own.push(Task::new(
            request.link("Admission", "invitations"),
            format!("Invitations that are answered: {count}"),
            acts,
        ));
    }
    tasks.own.sort_by_key(|task| task.until);
    let who = if visitor.member().group.is_some() {
        request.paths.person(visitor.who())
    } else {
        visitor.who().to_uppercase()
    };
    let (has_group, is_office) =
        (request.group.is_some(), request.group.is_some() && request.offices.holds(Capacity::Secretariat, ""));
    let mut more = offer::when(
        request,
        "",
        &[
            (!has_group, Act::RULESET),
            (!has_group, Act::GROUP_ESTABLISH),
            (is_office, Act::MEETING_ANNOUNCE),
            (is_office, Act::LIAISON_RECORD),
        ],
    );
    let has_left = request.offices.has_left();
    more.extend(offer::when(
        request,
        &format!("participant={}", visitor.who()),
        &[(has_left, Act::PARTICIPANT_RETURN)],
    ));
    let pages = [
        (is_office, "Bring in a list", "lists"),
        (is_office, "Invitations", "invitations"),
        (true, "All acts", "acts"),
        (true, "What I have signed", "signed"),
        (has_group, "Calendar, feed and mail", "news"),
        (true, "Keys", "keys"),
    ];
    more.extend(
        pages.into_iter().filter(|(is_theirs, ..)| *is_theirs).map(|(_, label, page)| request.link(label, page)),
    );
    let is_alone = visitor.member().keys(request.reader.view())?.len() == 1;
    let second = if is_alone {
        " Add a second device under “Keys”, so that losing this one does not lock you out."
    } else {
        ""
    };
    let lists = vec![
        ("Waits for you", tasks.own),
        ("You wait for", tasks.others),
        ("Next", tasks.meetings),
        ("Drafts and texts", tasks.texts),
    ];
    let lead =
        format!("You are signed in as {who}{}.{second}", if has_left { ", and have left the group" } else { "" });
    Ok(OwnPage::new(request.layout("My work").offering(more), visitor, &lead, lists).portion(request)?.render()?)
}

/// The first of those lists for programs. It is anybody's to ask for, since it follows from the ledger alone.
pub(crate) fn for_programs(request: &PageRequest<'_>, who: &str) -> Result<Box<RawValue>, PageError> {
    let member = Requester::parse(&if Pid::parse(who).is_some() { request.id(who) } else { who.to_owned() });
    let mut theirs = request.clone();
    theirs.offices = request.offices_of(&member.ok_or(PageError::NoSuchPage)?)?;
    let act = |link: &Link| {
        let (form, query) = link.path.split_once('?').unwrap_or((&link.path, ""));
        json!({ "type": form.rsplit('/').next(), "fields": form_urlencoded::parse(query.as_bytes()).collect::<Value>(), "page": link.path })
    };
    let task = |it: &Task| {
        let (until, acts) =
            ((it.until != Moment::LAST).then_some(Time(it.until)), it.acts.iter().map(act).collect::<Value>());
        json!({ "what": it.what.label, "summary": it.summary, "until": until, "acts": acts })
    };
    Ok(to_raw_value(&Tasks::gather(&theirs)?.own.iter().map(task).collect::<Value>()).unwrap_or_default())
}

/// The visitor's keys.
pub(super) fn keys(request: &PageRequest<'_>, visitor: &Visitor) -> Result<String, PageError> {
    let own = link::to_signer("", visitor.who(), &request.paths).path;
    let keys = visitor.member().keys(&*visitor.workplace.view)?.into_iter().map(|key| {
        let query = form_urlencoded::Serializer::new(String::new())
            .extend_pairs([("who", visitor.who()), ("key", &key.to_string())])
            .finish();
        let (label, place) =
            key.passkey().map_or(("SSH key", "the command line"), |passkey| ("Passkey", passkey.host()));
        let summary =
            format!("For {place}{}", if key == visitor.session.key { "; you are signed in with it" } else { "" });
        let acts = offer::when(request, &query, &[(true, Act::KEY_REVOKE)]);
        Task { detail: key.fingerprint(), ..Task::new(Link { label: label.into(), path: own.clone() }, summary, acts) }
    });
    let lead = "Have two, on different devices, so that losing one does not lock you out.";
    Ok(OwnPage::new(request.layout("Keys"), visitor, lead, vec![("In force", keys.collect())]).render()?)
}

/// Every type of record.
pub(super) fn acts(request: &PageRequest<'_>, visitor: &Visitor) -> Result<String, PageError> {
    let task = |act: Act| {
        Task::new(
            Link { label: act.as_str().replace('.', ": "), path: request.paths.to("acts", act) },
            act.says().to_owned(),
            Vec::new(),
        )
    };
    let here = Act::all().filter(|act| !wording::needs_command(*act) && request.offices.can(*act)).map(task).collect();
    let lists = vec![
        ("In these pages", here),
        ("On the command line", Act::all().filter(|act| wording::needs_command(*act)).map(task).collect()),
    ];
    Ok(OwnPage::new(request.layout("All acts"), visitor, "What you may sign in this group.", lists).render()?)
}
