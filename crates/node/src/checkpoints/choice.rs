//! Which heads are cosigned, and when (`docs/decisions/0033-which-heads-are-cosigned.md`).

use plenary_core::Moment;
use plenary_procedure::execute::Head;

/// The first head in each such stretch of ledger time is cosigned at once.
const STRETCH_MS: u64 = 250;

/// So is every so-manyth, for a ledger whose time is not the clock's.
const STRETCH_BLOCKS: u64 = 16;

/// Any other head is cosigned once it has been the last for so long.
const CALM_MS: u64 = 20;

/// Whether a head is one that all nodes cosign, however soon the next follows.
pub(super) fn begins_stretch(parent: Moment, head: &Head) -> bool {
    parent.as_ms() / STRETCH_MS < head.time.as_ms() / STRETCH_MS || head.height.as_u64().is_multiple_of(STRETCH_BLOCKS)
}

/// The last head, while it is not cosigned.
#[derive(Clone, Copy)]
pub(super) struct Uncosigned {
    /// When its block was committed.
    pub(super) since: Moment,
    /// Whether it begins a stretch.
    pub(super) is_chosen: bool,
}

impl Uncosigned {
    /// When it is cosigned, unless another block comes first; one is to be expected while records are `waiting`.
    pub(super) fn due(self, waiting: usize) -> Moment {
        self.since.plus_ms(if waiting == 0 { CALM_MS } else { STRETCH_MS })
    }

    /// Whether that moment has come, or the clock was set back.
    pub(super) fn is_due(self, waiting: usize, now: Moment) -> bool {
        now < self.since || self.due(waiting) <= now
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_head_waits_for_the_block_of_waiting_records_and_not_for_ever() {
        let at = |ms| Moment::default().plus_ms(ms);
        let head = Uncosigned { since: at(1_000), is_chosen: false };
        let are_due = |waiting| [999, 1_000, 1_019, 1_020, 1_249, 1_250].map(|ms| head.is_due(waiting, at(ms)));
        assert_eq!(are_due(0), [true, false, false, true, true, true]);
        assert_eq!(are_due(1), [true, false, false, false, false, true]);
    }
}
