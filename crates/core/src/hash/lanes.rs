//! SHA-256 of many messages at once, each in a lane of the processor's vectors.
//!
//! The library is young, and validators must agree on every digest. So it is compared with `sha2` before its first use
//! in a process, and left alone if one digest differs (`docs/decisions/0035-hashing-side-by-side.md`).

use std::sync::LazyLock;

use sha2::{Digest as _, Sha256};

/// Fewer messages leave too many lanes empty.
const MESSAGES_MIN: usize = 4;

static IS_OF_USE: LazyLock<bool> = LazyLock::new(|| suits_processor() && agrees_with_sha2(side_by_side));

/// The digest of each message behind `prefix`; none where they are better hashed one after the other.
pub(super) fn digests(prefix: &[u8], messages: &[&[u8]]) -> Option<Vec<[u8; 32]>> {
    (MESSAGES_MIN <= messages.len() && *IS_OF_USE).then(|| side_by_side(prefix, messages))
}

/// The library is built for AVX2 alone, and does not ask whether that is there. SHA instructions are faster.
fn suits_processor() -> bool {
    cfg_select! {
        target_arch = "x86_64" => { is_x86_feature_detected!("avx2") && !is_x86_feature_detected!("sha") }
        _ => { false }
    }
}

fn side_by_side(prefix: &[u8], messages: &[&[u8]]) -> Vec<[u8; 32]> {
    let mut digests = vec![[0; 32]; messages.len()];
    tape_sha256::hash_many_prefixed(prefix, messages, &mut digests);
    digests
}

/// Tries every place at which the padding can begin, messages of one length, and lanes that stay empty.
fn agrees_with_sha2(hash: impl Fn(&[u8], &[&[u8]]) -> Vec<[u8; 32]>) -> bool {
    let bytes = Vec::from_iter(0..=u8::MAX);
    let unequal = Vec::from_iter((0..=bytes.len()).filter_map(|from| bytes.get(from..)));
    let [short, long] = [64, 196].map(|length| Vec::from_iter(bytes.windows(length)));
    [unequal, short, long].iter().all(|messages| {
        [[].as_slice(), &[1]].into_iter().all(|prefix| {
            let alone = |message| Sha256::new_with_prefix(prefix).chain_update(message).finalize().0;
            hash(prefix, messages).into_iter().eq(messages.iter().map(alone))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Left to itself it would take sixteen with AVX-512, which lowers the clock for all else that runs on the core.
    #[cfg(target_arch = "x86_64")]
    #[test]
    fn the_library_keeps_to_eight_lanes_and_is_used_where_it_suits() {
        assert_eq!(tape_sha256::lane_width(), 8);
        assert_eq!(digests(&[], &[b"one".as_slice(); MESSAGES_MIN]).is_some(), suits_processor());
        if is_x86_feature_detected!("avx2") {
            assert!(agrees_with_sha2(side_by_side));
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
