//! SHA-256 of many messages at once, each in a lane of the processor's vectors.
//!
//! The library is young, and validators must agree on every digest. So it is compared with `sha2` before its first use
//! in a process, and left alone if one digest differs (`docs/decisions/0035-hashing-side-by-side.md`).

use std::sync::LazyLock;

use sha2::{Digest as _, Sha256};

/// Fewer messages leave too many lanes empty.
const MESSAGES_MIN: usize = 4;

/// The most that the library hashes at once on any processor.
const LANES_MAX: usize = 32;

static IS_OF_USE: LazyLock<bool> = LazyLock::new(|| suits_processor() && agrees_with_sha2(side_by_side));

/// The digest of each message behind `prefix`; none where they are better hashed one after the other.
pub(super) fn digests(prefix: &[u8], messages: &[&[u8]]) -> Option<Vec<[u8; 32]>> {
    (MESSAGES_MIN <= messages.len() && *IS_OF_USE).then(|| side_by_side(prefix, messages))
}

/// The library picks its code by the processor. For other kinds than these, nobody has seen that to be faster.
fn suits_processor() -> bool {
    cfg_select! {
        target_arch = "x86_64" => { is_x86_feature_detected!("avx2") }
        _ => { false }
    }
}

fn side_by_side(prefix: &[u8], messages: &[&[u8]]) -> Vec<[u8; 32]> {
    // The library compares the prefix with itself for each message. An empty one points nowhere, and that is slow.
    let prefix = if prefix.is_empty() { [0].split_at(0).0 } else { prefix };
    let mut digests = vec![[0; 32]; messages.len()];
    tape_sha256::hash_many_prefixed(prefix, messages, &mut digests);
    digests
}

/// Tries every place at which the padding can begin, messages of one length, and each number of lanes that stay empty:
/// the library has other code for what is left of a batch.
fn agrees_with_sha2(hash: impl Fn(&[u8], &[&[u8]]) -> Vec<[u8; 32]>) -> bool {
    let bytes = Vec::from_iter(0..=u8::MAX);
    let unequal = Vec::from_iter((0..=bytes.len()).filter_map(|from| bytes.get(from..)));
    let [short, long] = [64, 196].map(|length| Vec::from_iter(bytes.windows(length)));
    [unequal, short, long].iter().all(|messages| {
        [[].as_slice(), &[1]].into_iter().all(|prefix| {
            let alone = |message| Sha256::new_with_prefix(prefix).chain_update(message).finalize().0;
            let digests = Vec::from_iter(messages.iter().map(alone));
            let mut counts = (1..=LANES_MAX).chain([messages.len()]);
            counts.all(|count| messages.get(..count).map(|some| hash(prefix, some)).as_deref() == digests.get(..count))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_library_agrees_and_is_used_where_it_suits() {
        assert!(tape_sha256::lane_width() <= LANES_MAX);
        assert!(agrees_with_sha2(side_by_side));
        assert_eq!(digests(&[], &[b"one".as_slice(); MESSAGES_MIN]).is_some(), suits_processor());
    }

    /// Records of one block are mostly about as long as each other, and some are far longer.
    #[test]
    fn it_agrees_on_messages_as_long_as_entries_too() {
        let bytes = Vec::from_iter((0..2_200_u32).flat_map(|number| Sha256::digest(number.to_be_bytes()).0));
        for (count, spread) in (1..=2 * LANES_MAX + 1).flat_map(|count| [0, 1, 37, 1_000].map(|it| (count, it))) {
            let messages = Vec::from_iter((0..count).map(|at| &bytes[at..][..900 + count + at * 7 % count * spread]));
            for prefix in [[].as_slice(), &[0]] {
                let alone = messages.iter().map(|message| Sha256::digest([prefix, message].concat()).0);
                assert_eq!(side_by_side(prefix, &messages), Vec::from_iter(alone), "{count}, {spread}");
            }
        }
    }

    #[test]
    fn a_library_that_errs_with_one_number_of_messages_is_found_out() {
        for wrong_with in [1, 13, LANES_MAX] {
            assert!(!agrees_with_sha2(|prefix, all| {
                let mut digests = side_by_side(prefix, all);
                digests[0][0] ^= u8::from(all.len() == wrong_with);
                digests
            }));
        }
    }

    #[test]
    fn a_library_with_one_wrong_bit_is_found_out() {
        // From 55 bytes on, the padding needs a block of its own; no message has 300.
        for (wrong_at, agrees) in [((1, 55), false), ((1, 300), true)] {
            let hash = |prefix: &[u8], message: &[u8]| {
                let mut digest = Sha256::digest([prefix, message].concat()).0;
                digest[31] ^= u8::from((prefix.len(), message.len()) == wrong_at);
                digest
            };
            assert_eq!(agrees_with_sha2(|prefix, all| all.iter().map(|one| hash(prefix, one)).collect()), agrees);
        }
    }
}
