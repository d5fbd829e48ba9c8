//! The part that a page shows of a list which it has whole.

use std::cmp::Reverse;

use crate::page::{PageError, PageRequest};

/// Items that follow each other.
pub(crate) struct Portion<T> {
    /// The place of the first in the whole list.
    pub(crate) first: usize,
    pub(crate) items: Vec<T>,
    /// The cursor at which the list goes on.
    pub(crate) next: Option<String>,
}

impl<T> Portion<T> {
    /// At most `most` of all, from the place on that the address asks for.
    pub(crate) fn of(all: Vec<T>, most: usize, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let asked = request.address.parameters.cursor.as_deref().map_or(Ok(0), str::parse);
        let first = match asked.map_err(|_| PageError::Address)? {
            first if first < all.len() => first,
            // The list has become shorter since the link was written.
            _ => all.len().saturating_sub(most),
        };
        let next = first.checked_add(most).filter(|next| *next < all.len()).map(|next| next.to_string());
        Ok(Self { first, items: all.into_iter().skip(first).take(most).collect(), next })
    }
}

/// At most `most` of all, in their order: those of the highest rank, and of the same rank the latest.
pub(crate) fn foremost<T, R: Ord>(all: &[T], most: usize, rank: impl Fn(&T) -> R) -> Vec<&T> {
    let mut shown = Vec::from_iter(all.iter().enumerate());
    shown.sort_by_cached_key(|(place, it)| Reverse((rank(it), *place)));
    shown.truncate(most);
    shown.sort_by_key(|(place, _)| *place);
    shown.into_iter().map(|(_, it)| it).collect()
}
