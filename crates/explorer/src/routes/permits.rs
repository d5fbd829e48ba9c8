//! Permits for rendering pages: those of earlier blocks leave some to those of the latest.

use std::sync::Arc;

use tokio::sync::{AcquireError, OwnedSemaphorePermit, Semaphore};

use crate::limits;

/// Limits how many pages are rendered at once.
#[derive(Clone)]
pub(crate) struct Permits {
    all: Arc<Semaphore>,
    past: Arc<Semaphore>,
}

/// The permit for one page, given back when it is dropped.
pub(crate) struct Permit {
    _any: OwnedSemaphorePermit,
    _past: Option<OwnedSemaphorePermit>,
}

impl Default for Permits {
    fn default() -> Self {
        let permits = |most| Arc::new(Semaphore::new(most));
        Self { all: permits(limits::PAGES_MAX), past: permits(limits::PAST_PAGES_MAX) }
    }
}

impl Permits {
    /// Waits for a permit.
    pub(crate) async fn take(&self, is_past: bool) -> Result<Permit, AcquireError> {
        let past = if is_past { Some(Arc::clone(&self.past).acquire_owned().await?) } else { None };
        Ok(Permit { _any: Arc::clone(&self.all).acquire_owned().await?, _past: past })
    }
}

#[cfg(test)]
mod tests {
    use std::{collections::VecDeque, future::ready};

    use super::*;

    /// A permit, if one is free.
    async fn take(permits: &Permits, is_past: bool) -> Option<Permit> {
        tokio::select! {
            biased;
            permit = permits.take(is_past) => permit.ok(),
            () = ready(()) => None,
        }
    }

    #[tokio::test]
    async fn earlier_pages_leave_permits_to_the_latest() {
        let permits = Permits::default();
        let mut held = VecDeque::new();
        while let Some(permit) = take(&permits, true).await {
            held.push_back(permit);
        }
        assert_eq!(held.len(), limits::PAST_PAGES_MAX);
        while let Some(permit) = take(&permits, false).await {
            held.push_back(permit);
        }
        assert_eq!(held.len(), limits::PAGES_MAX);
        held.pop_front();
        assert!(take(&permits, true).await.is_some());
    }
}
