//! The part that a page shows of a list which it has whole.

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
        let first: usize = match &request.address.parameters.cursor {
            None => 0,
            Some(cursor) => cursor.parse().ok().filter(|first| *first < all.len()).ok_or(PageError::Address)?,
        };
        let next = first.checked_add(most).filter(|next| *next < all.len()).map(|next| next.to_string());
        Ok(Self { first, items: all.into_iter().skip(first).take(most).collect(), next })
    }
}
