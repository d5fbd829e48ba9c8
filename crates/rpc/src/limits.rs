//! Every bound of the interface: a number, its unit, and why it is that.

use std::time::Duration;

pub(crate) mod client;
pub(crate) mod quota;
pub(crate) mod rate;

/// The largest request body, and the largest websocket message, in bytes.
///
/// Twenty of the largest records fit; documents have their own way in.
pub const BODY_BYTES_MAX: usize = 1 << 20;

/// The largest answer, in bytes: a page of 500 of the largest entries, base64
/// and text together.
pub const ANSWER_BYTES_MAX: u32 = 96 << 20;

/// The most bytes of entries in a dossier that a node makes, and the most bytes
/// of a dossier that it hands out: in base64 it fits an answer with room to spare.
pub const DOSSIER_BYTES_MAX: usize = 64 << 20;

/// How many dossiers are made at once: each applies its records again, on one core.
pub const DOSSIERS_MAX: usize = 2;

/// How many times a head that is not cosigned is looked at anew for a dossier,
/// and how long it is waited in between: together a second, in which a quorum
/// cosigns unless validators are missing.
pub const DOSSIER_TRIES: usize = 10;

/// The pause between two looks.
pub const DOSSIER_PAUSE: Duration = Duration::from_millis(100);

/// The deepest nesting of arrays and objects in a request. A batch of records'
/// lines needs less than 20; a parser's stack is safe well beyond.
pub const DEPTH_MAX: usize = 32;

/// The most calls in one batch: enough for a page of lookups in one round trip.
pub const BATCH_MAX: usize = 100;

/// How many calls of one batch are worked on at once, so that one client's
/// batch leaves room for others.
pub const BATCH_PARALLEL: usize = 8;

/// How many records are verified before they are handed to the node; after so many of a batch, others have their turn.
pub const RECORDS_AT_ONCE: usize = 32;

/// How long a request may take, from its last byte to the first of its answer.
/// People give up at about this time, and what waits holds memory.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// The longest wait for finality that a caller may ask for, in milliseconds:
/// under the request's own limit, so that the answer says `pending` and not
/// that time ran out.
pub const WAIT_MS_MAX: u64 = 9_000;

/// Items on a page when the caller does not say.
pub const PAGE_DEFAULT: usize = 50;

/// The most items on a page: with records of usual size about 1 MiB.
pub const PAGE_MAX: usize = 500;

/// The most records or subjects that one page looks at for those that it is
/// asked for: some tenths of a second. A page that stops here has a cursor to go
/// on with.
pub const SCAN_MAX: usize = 5_000;

/// The longest cursor, in bytes: a subject's name and four numbers in base64.
pub const CURSOR_BYTES_MAX: usize = 512;

/// The most acts of a deliverable's way that are told at once: some ten times
/// as many as the busiest one of the first group had.
pub const PROVENANCE_MAX: usize = 1_000;

/// The most entries that are looked through for them, which needs no parsing: five calls of 10,000 positions each.
pub const PASSED_MAX: usize = 50_000;

/// How many reads of the ledger run at once. More threads than this would only
/// wait for the same disk, and take it from the replica.
pub const READS_MAX: usize = 32;

/// Cores for each thread that verifies what members send, so that a flood of
/// records leaves cores to the replica.
pub const CORES_PER_CHECK: usize = 2;

/// How long the headers of a request may take, and how long a connection may
/// idle between requests. Slow enough for any honest link.
pub const HEADER_TIMEOUT: Duration = Duration::from_secs(15);

/// How long the body of a request may take: 1 MiB at 35 kB/s.
pub const BODY_TIMEOUT: Duration = Duration::from_secs(30);

/// How long a client may refuse to take bytes of an answer, and how far it may
/// fall behind the slowest rate.
pub const WRITE_STALL: Duration = Duration::from_secs(30);

/// The slowest at which a document may come in or an answer be read, in bytes
/// per second.
pub const BYTES_PER_SECOND_MIN: u64 = 32 << 10;

/// The most bytes of answers that are being sent, together: five of the largest.
pub const SENDING_BYTES_MAX: usize = 512 << 20;

/// The most of them that are for one client who is not on this machine: one of
/// the largest, and some usual ones.
pub const SENDING_PER_CLIENT_BYTES_MAX: usize = 128 << 20;

/// An answer that always has room: as many as there may be connections take 32 MiB.
pub const SMALL_BYTES_MAX: usize = 64 << 10;

/// The most bytes of a request's headers.
pub const HEADER_BYTES_MAX: usize = 32 << 10;

/// The most connections to one port; each takes an open file, which peers and the store need too.
pub const CONNECTIONS_MAX: usize = 512;

/// The most connections of one client who is not on this machine, where the
/// operator or a reverse proxy stands.
pub const CONNECTIONS_PER_CLIENT_MAX: usize = 32;

/// How long open connections may go on after the server was told to stop.
pub const DRAIN_TIMEOUT: Duration = Duration::from_secs(5);

/// Calls per second that one client address may make for as long as it likes.
pub const CALLS_PER_SECOND: u32 = 200;

/// How long a core may work on a call before it counts as another one, and so on:
/// at the rate above, one address has two fifths of a core.
pub const CALL_WORK: Duration = Duration::from_millis(2);

/// Calls that one client address may make at once; at least a full batch.
pub const CALLS_BURST: u32 = 1_000;

/// Client addresses whose buckets are kept; the fullest give way to new ones.
pub const CLIENTS_MAX: usize = 8_192;

/// The latest records about a person that are read to learn where they belonged before.
pub(crate) const MOVES_READ: usize = 100;

/// The most entries that one page of events looks at: reading that many records
/// takes a core some hundredths of a second.
pub const EVENTS_SCAN_MAX: u64 = 1_000;

/// The most bytes of entries on one page of events, which a subscriber's
/// connection holds until they are taken.
pub const EVENTS_BYTES_MAX: usize = 256 << 10;

/// The most subscriptions of one websocket.
pub const SUBSCRIPTIONS_MAX: usize = 16;

/// The most streams of events and websockets, each of which holds a connection:
/// half of them stay for calls.
pub const STREAMS_MAX: usize = CONNECTIONS_MAX / 2;

/// How long a witness may take to answer a log: a round trip, some signatures and a sync.
pub const WITNESS_TIMEOUT: Duration = Duration::from_secs(5);

/// The most bytes of a witness's answer: a line for each of its keys, or a sentence.
pub const WITNESS_BYTES_MAX: usize = 4_096;

/// How often the server pings a websocket; one that misses one ping is closed.
/// A stream of events is told as often how far the log has been read.
pub const PING_INTERVAL: Duration = Duration::from_secs(20);

/// How long a text that a member is given to sign is good for: enough to touch
/// a hardware key or type a passphrase.
pub const READ_CHALLENGE_TIME: Duration = Duration::from_secs(120);

/// Requests that one key may sign within that time; each is remembered, lest it
/// be repeated.
pub const READS_PER_KEY_MAX: usize = 1_024;

/// Keys whose signed requests are remembered at a time.
pub const READERS_MAX: usize = 1_024;

/// Bytes of a document that are read or hashed at once for one reader.
pub const DOCUMENT_STEP_BYTES: usize = 256 << 10;

/// Bytes that one member may send without a record that names them, within `UNNAMED_TIME`.
pub const UNNAMED_BYTES_MAX: u64 = 256 << 20;

/// How many strangers may send one document at a time: the bytes of one alone can
/// be right, and all take up room until they are compared. Members sign for more.
pub const ARRIVALS_MAX: usize = 4;

/// How long a document is kept that no record names: the time to write one.
pub const UNNAMED_TIME: Duration = Duration::from_secs(24 * 3_600);

/// From this age on, such a document begins its time anew when a member sends it again, and is counted for them.
pub const RENEWED_AFTER: Duration = Duration::from_secs(3_600);

/// How long somebody stays signed in: a day of a meeting, with its evening.
pub const SESSION_TIME: Duration = Duration::from_secs(16 * 3_600);

/// The sessions of one person or office, whose oldest gives way to a new one.
pub const SESSIONS_PER_MEMBER_MAX: usize = 16;

/// The sessions of all together.
pub const SESSIONS_MAX: usize = 16_384;

/// The records of one first signer that wait for other signatures.
pub const PENDING_PER_MEMBER_MAX: usize = 10;

/// How many of those that one signer has had deleted are remembered, lest another node bring them back.
pub const RECALLED_PER_MEMBER_MAX: usize = 40;

/// Both, of all signers together.
pub const PENDING_MAX: usize = 2_000;
