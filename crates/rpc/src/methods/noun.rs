//! Nouns: each kind of subject within a group has a method that lists and one that shows a single one.
//!
//! A noun says under which name its subjects stand and how one is answered;
//! the methods are the same for all.

use plenary_core::{Name, Subject};
use plenary_procedure::state::{Noun, SubjectState, Voided};
use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    fault::Fault,
    methods::{Arguments, CURSOR, Folder, GROUP, LIMIT, Method, MethodInfo, Page, Param, read, subjects},
    reason::Reason,
    view::View,
};

/// An answer whose kind has a method that lists and one that shows a single one.
pub trait Named {
    /// The method that lists.
    const LIST: &'static str;
    /// The method that shows one.
    const GET: &'static str;
}

/// Gives answers the names of their methods.
macro_rules! named {
    ($answer:ty, $list:literal, $get:literal) => {
        impl crate::methods::noun::Named for $answer {
            const LIST: &'static str = $list;
            const GET: &'static str = $get;
        }
    };
}

pub(crate) use named;

/// A kind of subject that is listed and shown.
pub(crate) trait Shown: Noun {
    /// What is answered for one.
    type Answer: Named + JsonSchema + Serialize + 'static;

    /// What its subjects are called, in an error.
    const WORD: &'static str;

    /// Where they stand within the group, such as `contribution`.
    const FOLDER: &'static str;

    /// What stands under each name in the folder, if that is the subject and not the name itself.
    const LEAF: Option<&'static str> = None;

    /// What the list answers, in a sentence.
    const LIST: &'static str;

    /// What is answered for one, in a sentence.
    const GET: &'static str;

    /// The id of one.
    const ID: Param;

    /// What is wrong if there is none.
    const ABSENT: Reason;

    /// The answer.
    fn describe(self, lookup: &Lookup<'_>) -> Result<Self::Answer, Fault>;
}

/// One subject of a list or an answer, and where more is read about it.
#[derive(Clone, Copy)]
pub(crate) struct Lookup<'a> {
    /// What the node shows.
    pub(crate) view: &'a dyn View,
    /// The group.
    pub(crate) group: &'a Name,
    /// The id within it.
    pub(crate) id: &'a str,
}

impl Lookup<'_> {
    /// The state of a subject of the group.
    pub(crate) fn state<T: Noun>(&self, path: &str) -> Result<Option<T>, Fault> {
        Ok(self.any(path)?.and_then(T::take))
    }

    /// The same, of whatever kind it is.
    pub(crate) fn any(&self, path: &str) -> Result<Option<SubjectState>, Fault> {
        let Some(subject) = Subject::parse(&format!("{}/{path}", self.group)) else { return Ok(None) };
        Ok(self.view.subject(&subject)?.map(|found| found.state))
    }
}

/// A subject that was asked for.
pub(crate) struct Found<T> {
    /// Its group.
    pub(crate) group: Name,
    /// Its id within the group.
    pub(crate) id: String,
    /// Its name.
    pub(crate) subject: Subject,
    /// What is known of it.
    pub(crate) state: T,
}

/// The two methods of a noun.
pub(crate) fn methods<T: Shown>() -> Vec<Method> {
    let list_of = MethodInfo {
        name: T::Answer::LIST,
        summary: T::LIST,
        params: &[GROUP, LIMIT, CURSOR],
        errors: &[Reason::NO_SUCH_GROUP, Reason::PAGE_TOO_LARGE, Reason::BAD_CURSOR],
    };
    let one = MethodInfo {
        name: T::Answer::GET,
        summary: T::GET,
        params: const { &[T::ID] },
        errors: const { &[Reason::NO_SUCH_GROUP, T::ABSENT] },
    };
    vec![read(list_of, list::<T>), read(one, get::<T>)]
}

fn list<T: Shown>(view: &dyn View, arguments: &Arguments) -> Result<Page<T::Answer>, Fault> {
    let (group, _) = subjects::group(view, arguments)?;
    let prefix = format!("{group}/{}/", T::FOLDER);
    let item = |id: &str, state: SubjectState| {
        T::take(state).map(|state| state.describe(&Lookup { view, group: &group, id })).transpose()
    };
    subjects::page(view, arguments, Folder { prefix: &prefix, leaf: T::LEAF }, item)
}

fn get<T: Shown>(view: &dyn View, arguments: &Arguments) -> Result<T::Answer, Fault> {
    let Found { group, id, state, .. } = find::<T>(view, arguments)?;
    state.describe(&Lookup { view, group: &group, id: &id })
}

/// The subject that the parameter `id` means.
pub(crate) fn find<T: Shown>(view: &dyn View, arguments: &Arguments) -> Result<Found<T>, Fault> {
    find_id(view, arguments.text("id").unwrap_or_default())
}

/// The subject that an id such as `fg-dlt/D1.1` or `D1.1` means.
pub(crate) fn find_id<T: Shown>(view: &dyn View, id: &str) -> Result<Found<T>, Fault> {
    let (group, id) = subjects::locate(view, id)?;
    let leaf = T::LEAF.map_or_default(|leaf| format!("/{leaf}"));
    let path = format!("{group}/{}/{id}{leaf}", T::FOLDER);
    let Some((subject, state)) = subjects::state::<T>(view, &path)? else {
        let voided = subjects::state::<Voided>(view, &path)?;
        let why = voided.map_or_default(|(_, voided)| format!(": it was voided by record {}", voided.by));
        return Err(Fault::new(T::ABSENT, format!("the group has no such {}{why}", T::WORD)));
    };
    Ok(Found { group, id, subject, state })
}
