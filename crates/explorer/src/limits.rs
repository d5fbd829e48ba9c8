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

/// How many of a kind a page looks through where it cannot see all anyway, or where each costs an answer of its own.
pub(crate) const PART: usize = 500;

/// Records in the list of the latest on the first page: what fits beside the rest.
pub(crate) const LATEST: usize = 10;

/// Among how many of all groups they are looked for.
pub(crate) const LATEST_READ: usize = 60;

/// The records that one request looks through for somebody's, some hundredths of a second of reading.
pub(crate) const SCANNED_MAX: u64 = 4_000;

/// What a search, a feed or such a look shows at once.
pub(crate) const FOUND_MAX: usize = 50;

/// Dates ahead on the first page.
pub(crate) const DATES: usize = 8;

/// How many records one request counts, some hundredths of a second of reading.
pub(crate) const TALLIED_MAX: u64 = 2_000;

/// The contributions that the page of a meeting, a person or an organisation shows; a link leads to all.
pub(crate) const CONTRIBUTIONS_SHOWN: usize = 100;

/// The documents, the decisions or the actions that a meeting's page shows beside those; a link leads to all.
pub(crate) const RESULTS_SHOWN: usize = 30;

/// The meetings, the tasks, the documents of an agenda or the steps of a provenance, each of up to a kilobyte, on one page.
pub(crate) const ROWS_SHOWN: usize = 120;

/// The people that one list shows, so that its page stays below 150 kB where each has an organisation of their own.
pub(crate) const PEOPLE_SHOWN: usize = 160;

/// The positions that the page of a text shows: those of so many people, and some further ones that are against it.
pub(crate) const POSITIONS_SHOWN: usize = PEOPLE_SHOWN + FOUND_MAX;

/// The objections, the obstacles, the patents, the interests or the challenges that it shows beside them.
pub(crate) const CAVEATS_SHOWN: usize = 40;

/// The lines that its versions take: forty versions of one file, or one of the largest.
pub(crate) const VERSION_LINES: usize = 80;

/// The deliverables on one board, each of up to half a kilobyte.
pub(crate) const BOARD_SHOWN: usize = 200;

/// The rows of a list that is printed, each with up to three fields out of the vault; a saved one has all.
pub(crate) const PRINTED_MAX: usize = 400;

/// The subjects that a record's row names; the record's page has all.
pub(crate) const SUBJECTS_SHOWN: usize = 6;

/// The records that are kept as evidence of a rule that was waived or broken.
pub(crate) const EVIDENCE: usize = 100;

/// The most records of a block that its page shows.
pub(crate) const ENTRIES_MAX: usize = 100;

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
