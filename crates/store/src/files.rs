//! Which files of a directory are a store's, for whoever moves a closed one.

/// The file by which a directory is known to be a RocksDB database.
pub const CURRENT: &str = "CURRENT";

/// Whether RocksDB gives a file such a name.
pub fn is_of_a_store(name: &str) -> bool {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|digit| digit.is_ascii_digit());
    let finished = name.trim_suffix(".dbtmp");
    [CURRENT, "IDENTITY", "LOCK", "LOG"].contains(&name)
        || ["MANIFEST-", "OPTIONS-", "LOG.old."].iter().any(|kind| finished.strip_prefix(kind).is_some_and(is_number))
        || [".sst", ".log", ".dbtmp"].iter().any(|kind| name.strip_suffix(kind).is_some_and(is_number))
}
