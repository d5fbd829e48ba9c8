//! Participants and contributions, of which a group may have more than any page can read.
//!
//! Pages look through their states, and ask for the answers of the few that they show.

use plenary_procedure::state::{Contribution, ContributionRegister, Noun, Participant, Roster};

use crate::{
    limits::{ITEMS_MAX, PART},
    page::{PageError, PageRequest},
};

/// Those of one kind: all, or a part where they are too many.
pub(crate) struct Crowd<T> {
    /// Each with its id.
    pub(crate) items: Vec<(String, T)>,
    /// Whether there are more.
    pub(crate) is_truncated: bool,
    /// How many there are; of too many, as the group's register counts them.
    pub(crate) count: usize,
}

impl<T: Noun> Crowd<T> {
    fn first(request: &PageRequest<'_>, folder: &str, most: usize) -> Result<Self, PageError> {
        let prefix = request.id(folder);
        let (found, is_truncated) = request.reader.children(&prefix, None, most)?;
        let items: Vec<_> = found
            .into_iter()
            .filter_map(|it| Some((it.subject.as_str().strip_prefix(&prefix)?.to_owned(), T::take(it.state)?)))
            .collect();
        Ok(Self { count: items.len(), items, is_truncated })
    }
}

impl Crowd<Participant> {
    /// The participants; of too many, the first by pseudonym.
    pub(crate) fn participants(request: &PageRequest<'_>) -> Result<Self, PageError> {
        let count = request.state::<Roster>("roster").and_then(|it| usize::try_from(it.enrolled).ok()).unwrap_or(0);
        if count <= ITEMS_MAX {
            return Self::first(request, "participant/", ITEMS_MAX);
        }
        Ok(Self { count, ..Self::first(request, "participant/", PART)? })
    }
}

impl Crowd<Contribution> {
    /// The contributions; of too many, the latest.
    pub(crate) fn contributions(request: &PageRequest<'_>) -> Result<Self, PageError> {
        let register = request.state::<ContributionRegister>("contributions");
        let count = register.and_then(|it| usize::try_from(it.given).ok()).unwrap_or(0);
        let Some(group) = request.group.as_ref().filter(|_| ITEMS_MAX < count) else {
            return Self::first(request, "contribution/", ITEMS_MAX);
        };
        let mut items = Vec::new();
        // By name, the thousandth stands before the hundred and first.
        for number in (count.saturating_sub(PART)..=count).skip(1) {
            let id = format!("{}-I-{number:03}", group.prefix);
            items.extend(request.reader.state(&request.id(&format!("contribution/{id}")))?.map(|state| (id, state)));
        }
        Ok(Self { items, is_truncated: true, count })
    }
}
