//! The positions of participants and organisations in a call, and those that were asked and did not answer.
//!
//! Nothing is counted here: a deliverable is never agreed on by numbers.

use std::collections::{BTreeMap, BTreeSet};

use plenary_procedure::{
    state::{Leave, Participant, PositionState},
    values::Pid,
};
use plenary_rpc::{
    answer::{CallLine, PositionLine, Registrant},
    json::{Hash, Number},
};

use crate::{
    deliverables::{lifecycle::Lifecycle, objection, speaker::Speaker},
    limits,
    page::{Crowd, File, PageError, PageRequest, affiliation, format},
};

/// The position of a participant or an organisation on a text.
pub(crate) struct Position {
    /// Whose it is.
    pub(crate) speaker: Speaker,
    /// The position in words.
    pub(crate) value: String,
    /// What that means for the text.
    pub(crate) tone: &'static str,
    /// The objections behind it, and how each ended.
    pub(crate) remarks: Vec<String>,
    /// The text of a reservation.
    pub(crate) text: Option<File>,
    rank: usize,
}

/// All positions in a call.
pub(crate) struct Positions {
    /// The positions, those against the text first.
    pub(crate) items: Vec<Position>,
    /// Those that were asked and did not answer; none if the ledger does not tell who was asked, or they are too many.
    pub(crate) silent: Option<Silent>,
    /// Whether there are more than one page reads.
    pub(crate) is_truncated: bool,
}

/// Those that did not answer.
pub(crate) struct Silent {
    pub(crate) count: usize,
    /// The first of them.
    pub(crate) shown: Vec<Speaker>,
}

/// Positions as they are written and ordered, with what each means for the text.
const VALUES: [(&str, &str, &str); 4] = [
    ("reservation", "Reservation", "care"),
    ("abstain", "Abstain", "quiet"),
    ("no-objection", "No objection", "good"),
    ("support", "Support", "good"),
];

impl Positions {
    /// Reads the positions in the latest call.
    pub(crate) fn read(request: &PageRequest<'_>, lifecycle: &Lifecycle, call: &CallLine) -> Result<Self, PageError> {
        let of_it = request.of_id(&lifecycle.deliverable.id);
        let mut stated = request.first::<PositionLine>("deliverable_listPositions", of_it, limits::PEOPLE_SHOWN)?;
        stated.items.extend(reservations(request, call, &stated.items));
        let mut positions: BTreeMap<String, Position> = BTreeMap::new();
        for line in stated.items {
            let text = line.text.map(|text| File::find(&text.0, request)).transpose()?.flatten();
            positions.insert(line.by.clone(), Position { text, ..Position::of(&line, request) });
        }
        for line in lifecycle.deliverable.objections.iter().filter(|objection| objection.call == call.id) {
            let speaker = objection::author(line, lifecycle, request)?;
            let position = positions.entry(line.by.clone()).or_insert_with(|| Position {
                speaker,
                value: "Objection withdrawn".to_owned(),
                tone: "quiet",
                remarks: Vec::new(),
                text: None,
                rank: VALUES.len().saturating_add(1),
            });
            if line.standing != "withdrawn" {
                (position.value, position.tone, position.rank) = ("Object".to_owned(), "bad", 0);
            }
            position.remarks.push(format!("{}: {}", line.id, objection::ending(line).0));
        }
        let silent = if stated.is_truncated {
            None
        } else {
            silent(request, lifecycle, call, &positions.keys().map(String::as_str).collect())?
        };
        let mut items: Vec<Position> = positions.into_values().collect();
        items.sort_by(|one, other| (one.rank, &one.speaker.who).cmp(&(other.rank, &other.speaker.who)));
        let is_truncated = stated.is_truncated || limits::POSITIONS_SHOWN < items.len();
        items.truncate(limits::POSITIONS_SHOWN);
        Ok(Self { items, silent, is_truncated })
    }
}

impl Position {
    fn of(line: &PositionLine, request: &PageRequest<'_>) -> Self {
        let known = VALUES.iter().enumerate().find(|(_, (value, ..))| *value == line.value);
        let (rank, value, tone) = match known {
            Some((index, (_, value, tone))) => (index.saturating_add(1), (*value).to_owned(), *tone),
            None => (VALUES.len(), format::title(&line.value), "quiet"),
        };
        let remarks = match line.statements.0 {
            0 | 1 => Vec::new(),
            times => vec![format!("stated {times} times; the last one stands")],
        };
        let speaker = Speaker::within(&line.by, line.organization.as_deref(), request);
        Self { speaker, value, tone, remarks, text: None, rank }
    }
}

/// The reservations that stand beyond the first positions: what speaks against a text is not left out for what is for it.
fn reservations(request: &PageRequest<'_>, call: &CallLine, first: &[PositionLine]) -> Vec<PositionLine> {
    let line = |by: &String| {
        let it = request.state::<PositionState>(&format!("call/{}/position/{by}", call.id))?;
        Some(PositionLine {
            by: by.clone(),
            value: "reservation".to_owned(),
            text: it.text.map(|text| Hash(text.0)),
            statements: Number(it.statements.into()),
            organization: it.organization.map(|id| id.to_string()),
        })
    };
    let others = call.reservations.iter().filter(|by| first.iter().all(|it| it.by != **by));
    others.take(limits::FOUND_MAX).filter_map(line).collect()
}

/// Those that did not answer, among the participants who were registered for the call's meeting, or enrolled when an
/// electronic call was opened.
fn silent(
    request: &PageRequest<'_>,
    lifecycle: &Lifecycle,
    call: &CallLine,
    spoke: &BTreeSet<&str>,
) -> Result<Option<Silent>, PageError> {
    let everybody = Crowd::participants(request)?;
    if everybody.is_truncated {
        return Ok(None);
    }
    let mut asked = everybody.items;
    if let Some(meeting) = &call.meeting {
        let registered = request.walk::<Registrant>("meeting_listParticipants", request.of_id(meeting))?.items;
        let registered: BTreeSet<String> = registered.into_iter().map(|it| it.participant).collect();
        asked.retain(|(pid, _)| registered.contains(pid));
    } else {
        let opened = lifecycle.of_type("call.open").next_back().map(|record| record.line.time.0);
        let was_there = |it: &Participant| it.keys.periods().first().is_some_and(|key| Some(key.from.0) <= opened);
        let was_away = |pid: &str| {
            let leave = request.state::<Leave>(&format!("participant/{pid}/leave"));
            leave.is_some_and(|it| Some(it.left.0) <= opened && it.returned.is_none_or(|back| opened < Some(back.0)))
        };
        asked.retain(|(pid, it)| it.merged_into.is_none() && was_there(it) && !was_away(pid));
    }
    if asked.is_empty() {
        return Ok(None);
    }
    // An organisation answers for all of its participants. Where none has, nobody's past is looked up.
    let has_organizations = spoke.iter().any(|by| Pid::parse(by).is_none());
    let mut silent = Vec::new();
    for (pid, _) in asked.iter().filter(|(pid, _)| !spoke.contains(pid.as_str())) {
        let own = if has_organizations { affiliation::at(request, pid, call.closes.0)? } else { None };
        silent.extend(own.is_none_or(|own| !spoke.contains(own.as_str())).then_some(pid));
    }
    let shown = silent.iter().take(limits::PEOPLE_SHOWN).map(|pid| Speaker::at(pid, call.closes.0, request));
    Ok(Some(Silent { count: silent.len(), shown: shown.collect::<Result<_, _>>()? }))
}
