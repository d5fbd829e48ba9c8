//! SHA-256 of many messages at once, each in a lane of the processor's vectors.
//!
//! The library has other code for each family of processors, and tests meet only that of the machine which runs them.
//! So it is compared with `sha2` before its first use in a process, and left alone if one digest differs.

use std::sync::LazyLock;

use sha2::{Digest as _, Sha256};

/// Fewer messages leave too many lanes empty.
const MESSAGES_MIN: usize = 8;

static IS_OF_USE: LazyLock<bool> = LazyLock::new(|| 1 < tape_sha256::lane_width() && agrees_with_sha2(side_by_side));

/// The digest of each message behind `prefix`; none where they are better hashed one after the other.
pub(super) fn digests(prefix: &[u8], messages: &[&[u8]]) -> Option<Vec<[u8; 32]>> {
    (MESSAGES_MIN <= messages.len() && *IS_OF_USE).then(|| side_by_side(prefix, messages))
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

    #[test]
    fn a_library_with_one_wrong_bit_is_found_out() {
        assert!(agrees_with_sha2(side_by_side));
        // From this length on, the padding needs a block of its own.
        let is_hard = |prefix: &[u8], message: &[u8]| (prefix.len(), message.len()) == (1, 55);
        assert!(!agrees_with_sha2(|prefix, messages| {
            let mut digests = side_by_side(prefix, messages);
            for (digest, message) in digests.iter_mut().zip(messages) {
                digest[31] ^= u8::from(is_hard(prefix, message));
            }
            digests
        }));
    }
}
