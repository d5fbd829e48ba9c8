//! Every bound of the pages: a number, and why it is that.

use plenary_core::Height;

/// How many pages are rendered at once. Each makes many reads, and the interface needs threads as well.
pub(crate) const PAGES_MAX: usize = 8;

/// How many of them may show an earlier block: those wait for each other while its state is derived.
pub(crate) const PAST_PAGES_MAX: usize = 4;

/// How many calls a page counts as: it makes so many reads, and some make more. A file beside it counts as one.
pub(crate) const PAGE_CALLS: usize = 10;

/// The most items of a kind that one page reads, so that its cost is bounded. A page that stops here says so.
pub(crate) const ITEMS_MAX: usize = 2_000;

/// Records in the list of the latest on the first page: what fits beside the rest.
pub(crate) const LATEST: usize = 10;

/// Among how many of all groups they are looked for.
pub(crate) const LATEST_READ: usize = 60;

/// The records that one request looks through for somebody's, about a tenth of a second of reading.
pub(crate) const SCANNED_MAX: u64 = 10_000;

/// What a search, a feed or such a look shows at once.
pub(crate) const FOUND_MAX: usize = 50;

/// Dates ahead on the first page.
pub(crate) const DATES: usize = 8;

/// How many records one request counts, some hundredths of a second of reading.
pub(crate) const TALLIED_MAX: u64 = 4_000;

/// The contributions that the page of a meeting, a person or an organisation shows; a link leads to all.
pub(crate) const CONTRIBUTIONS_SHOWN: usize = 200;

/// The records that are kept as evidence of a rule that was waived or broken.
pub(crate) const EVIDENCE: usize = 100;

/// The most records of a block that its page shows.
pub(crate) const ENTRIES_MAX: usize = 200;

/// How many characters of an answer the trial of a method shows; a program gets all of it.
pub(crate) const ANSWER_MAX: usize = 20_000;

/// The most records that are replayed for an earlier state, which takes some seconds.
pub(crate) const PAST_RECORDS_MAX: u64 = 50_000;

/// How many earlier states are kept, since a visitor follows links within one.
pub(crate) const PASTS: usize = 2;

/// Whether the state after the block at `height`, with `size` entries in the log, can be derived.
pub(crate) const fn can_derive(height: Height, size: u64) -> bool {
    height.records_in(size) <= PAST_RECORDS_MAX
}
