//! How RocksDB is set, and why.

use plenary_core::Digest;
use rocksdb::{
    BlockBasedOptions, Cache, ColumnFamilyDescriptor, DBCompactionStyle, DBCompressionType, DBRecoveryMode,
    LruCacheOptions, Options, ReadOptions, SliceTransform, UniversalCompactOptions, WriteOptions,
};

use crate::{
    merging,
    pace::{Pace, SLOWED_FILES, STOPPED_FILES},
    schema::{Column, Content},
};

/// Blocks, indexes and filters in memory, in bytes.
///
/// The filters of ten million records take some 45 MB; the rest is for data.
const BLOCK_CACHE_BYTES: usize = 56 << 20;

/// The cache has two to the power of this many parts. A file's filter or index must fit into one, or it is read anew
/// for every key.
const CACHE_PART_BITS: i32 = 1;

/// The cache of a ledger that is read once, from its first entry to its last.
const READING_CACHE_BYTES: usize = 8 << 20;

/// What all columns together hold in memory before they write it out, in bytes.
///
/// With the cache this leaves more than two thirds of 400 MB to the rest of the node.
const WRITE_BUFFERS_BYTES: usize = 48 << 20;

/// What one column holds in memory before it writes it out, in bytes.
///
/// The write-ahead log is preallocated in this measure, and a synced write
/// into preallocated space is some twenty times as fast.
const WRITE_BUFFER_BYTES: usize = 16 << 20;

/// The write-ahead logs together, in bytes: what a start has to replay.
const WAL_BYTES_MAX: u64 = 128 << 20;

/// Open table files. A process has a limit of them, and connections count as well.
const OPEN_FILES_MAX: i32 = 256;

/// One thread writes out and one merges; validators may have two cores.
const BACKGROUND_JOBS: i32 = 2;

/// A table file goes to the disk in pieces of so many bytes, so that a vote's sync does not wait behind all of it.
const PIECE_BYTES: u64 = 1 << 20;

/// The columns whose new keys lie all over the old ones. Merged level by level, each would be written anew whole for
/// every few files that are added; so files are merged with those of their own size, once there are so many.
const SCATTERED: [Column; 6] =
    [Column::LogNodes, Column::SlotNodes, Column::Subjects, Column::Records, Column::Chains, Column::Documents];
const SCATTERED_FILES: i32 = 8;

/// How large the newer files of such a column become, in hundredths of the oldest, before all are merged into one.
/// RocksDB does so at 200 to free space; here nothing is deleted and little is overwritten, so none would be freed.
const SCATTERED_NEWER_PERCENT: i32 = 1_000;

/// RocksDB would write each file of the last level once more, only to set the ages of its keys to zero.
const WRITTEN_ONCE: &str = "bottommost_file_compaction_delay=4294967295";

/// Bits of a filter per key: one lookup in a hundred of a key that is not there reads a file.
const BLOOM_BITS: f64 = 10.0;

/// Blocks of text, in bytes: compress well.
const TEXT_BLOCK_BYTES: usize = 16 << 10;

/// Blocks of digests, in bytes: one is read for each node of a path.
const DIGEST_BLOCK_BYTES: usize = 4 << 10;

/// RocksDB's own logs: how many and how long, in bytes.
const LOG_FILES: usize = 4;
const LOG_FILE_BYTES: usize = 1 << 20;

/// The settings of the whole database.
pub(crate) fn database() -> Options {
    // Here, since no database is opened without these.
    merging::start_threads();
    let mut options = Options::default();
    // What is damaged is refused, at the start and in every merge.
    options.set_paranoid_checks(true);
    options.set_track_and_verify_wals_in_manifest(true);
    // A power cut leaves a torn last write, which was never acknowledged; the
    // start drops it and what follows. That no acknowledged block is dropped
    // with it is for `Store::require_head` to check, against the signer's journal.
    options.set_wal_recovery_mode(DBRecoveryMode::PointInTime);
    options.set_allow_mmap_reads(false);
    options.set_allow_mmap_writes(false);
    // One thread writes at a time, and its keys come in order: each is then put in from the place of the one before.
    options.set_allow_concurrent_memtable_write(false);
    options.set_db_write_buffer_size(WRITE_BUFFERS_BYTES);
    options.set_max_total_wal_size(WAL_BYTES_MAX);
    options.set_max_open_files(OPEN_FILES_MAX);
    options.set_max_background_jobs(BACKGROUND_JOBS);
    options.set_bytes_per_sync(PIECE_BYTES);
    options.set_keep_log_file_num(LOG_FILES);
    options.set_max_log_file_size(LOG_FILE_BYTES);
    options
}

/// All columns with their settings.
pub(crate) fn columns(pace: &Pace) -> Vec<ColumnFamilyDescriptor> {
    described(&Column::ALL, BLOCK_CACHE_BYTES, pace)
}

/// Some columns of a ledger that is only read.
pub(crate) fn read_columns(columns: &[Column]) -> Vec<ColumnFamilyDescriptor> {
    described(columns, READING_CACHE_BYTES, &Pace::default())
}

/// Columns with their settings. They share one cache.
fn described(columns: &[Column], cache_bytes: usize, pace: &Pace) -> Vec<ColumnFamilyDescriptor> {
    let mut cache = LruCacheOptions::default();
    cache.set_capacity(cache_bytes);
    cache.set_num_shard_bits(CACHE_PART_BITS);
    let cache = Cache::new_lru_cache_opts(&cache);
    columns.iter().map(|column| ColumnFamilyDescriptor::new(column.name(), settings(*column, &cache, pace))).collect()
}

fn settings(column: Column, cache: &Cache, pace: &Pace) -> Options {
    let (block_bytes, compression) = match column.row().content {
        Content::Text => (TEXT_BLOCK_BYTES, DBCompressionType::Lz4),
        Content::Digests => (DIGEST_BLOCK_BYTES, DBCompressionType::None),
    };
    let mut table = BlockBasedOptions::default();
    table.set_block_cache(cache);
    table.set_block_size(block_bytes);
    table.set_bloom_filter(BLOOM_BITS, false);
    // Otherwise indexes and filters grow outside the cache, without a bound.
    table.set_cache_index_and_filter_blocks(true);
    table.set_pin_l0_filter_and_index_blocks_in_cache(true);
    // The library has no method for this; a test shows that it is understood.
    let mut options = Options::default().get_options_from_string(WRITTEN_ONCE).unwrap_or_default();
    // A document is looked for by the beginning of its keys, and most files have nothing of it.
    if column == Column::Documents {
        table.set_whole_key_filtering(false);
        options.set_prefix_extractor(SliceTransform::create_fixed_prefix(size_of::<Digest>()));
    }
    options.set_block_based_table_factory(&table);
    options.set_compression_type(compression);
    options.set_write_buffer_size(WRITE_BUFFER_BYTES);
    options.set_level_zero_slowdown_writes_trigger(SLOWED_FILES);
    options.set_level_zero_stop_writes_trigger(STOPPED_FILES);
    if SCATTERED.contains(&column) {
        options.set_compaction_style(DBCompactionStyle::Universal);
        options.set_level_zero_file_num_compaction_trigger(SCATTERED_FILES);
        let mut merging = UniversalCompactOptions::default();
        merging.set_max_size_amplification_percent(SCATTERED_NEWER_PERCENT);
        options.set_universal_compaction_options(&merging);
        options.set_compaction_filter_factory(pace.clone());
    }
    options
}

/// How a column is walked. Who walks the log reads each entry once, and would push out of the cache what blocks need.
pub(crate) fn walk(column: Column) -> ReadOptions {
    let mut options = ReadOptions::default();
    options.fill_cache(column != Column::Entries);
    options.set_total_order_seek(true);
    options
}

/// How a column is walked of which nothing is wanted again.
pub(crate) fn walk_once() -> ReadOptions {
    let mut options = ReadOptions::default();
    options.fill_cache(false);
    options.set_total_order_seek(true);
    options
}

/// How the keys of one document are walked.
pub(crate) fn walk_document() -> ReadOptions {
    let mut options = ReadOptions::default();
    options.set_prefix_same_as_start(true);
    options
}

/// How a block is written: it is on the disk when the call returns.
pub(crate) fn synced() -> WriteOptions {
    let mut options = WriteOptions::default();
    options.set_sync(true);
    options
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use rocksdb::{DB, WaitForCompactOptions};

    use super::*;

    const KEYS: u64 = 500;

    /// Gives a column so many files of new keys; how many files' keys were written in all, and the files that are left.
    fn fill(column: Column, files: u64, key: fn(u64) -> Vec<u8>) -> (u64, usize) {
        let (folder, mut options) = (tempfile::tempdir().unwrap(), database());
        options.create_if_missing(true);
        options.create_missing_column_families(true);
        let db = DB::open_cf_descriptors(&options, folder.path(), columns(&Pace::default())).unwrap();
        let (column, mut seen, mut keys) = (db.cf_handle(column.name()).unwrap(), BTreeMap::new(), (0..).map(key));
        for _ in 0..files {
            keys.by_ref().zip(0..KEYS).for_each(|(key, _)| db.put_cf(column, key, [0; 8]).unwrap());
            db.flush_cf(column).unwrap();
            // The end of a view is when RocksDB looks for files to write anew.
            drop(db.snapshot());
            db.wait_for_compact(&WaitForCompactOptions::default()).unwrap();
            seen.extend(db.live_files().unwrap().into_iter().map(|file| (file.name, file.num_entries)));
        }
        (seen.values().sum::<u64>().div_ceil(KEYS), db.live_files().unwrap().len())
    }

    #[test]
    fn the_log_is_written_once() {
        assert_eq!(fill(Column::Entries, 9, |index| index.to_be_bytes().to_vec()), (9, 9));
    }

    #[test]
    fn scattered_keys_are_merged_with_their_like_and_not_with_all_older_ones() {
        let (written, left) = fill(Column::Records, 30, |index| Digest::of(&index.to_be_bytes()).as_bytes().to_vec());
        assert!(written <= 60 && left < 8, "{written} written, {left} left");
    }
}
