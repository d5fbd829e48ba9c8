//! The text of `ssh-ed25519` keys and signatures, which nearly every record has, and the bytes that are signed.
//!
//! Their fields have fixed lengths, so that they are read without the library, whose base64 is made for secrets and is
//! slow. Only what the library would write is read here; whatever else there is, it judges itself.

use base64::{Engine as _, prelude::BASE64_STANDARD};
use sha2::{Digest as _, Sha512};

const BEGIN: &str = "-----BEGIN SSH SIGNATURE-----\n";
pub(super) const END: &str = "-----END SSH SIGNATURE-----\n";

/// The characters in a line of armour.
const WIDTH: usize = 70;

/// What stands before the key, and before the signature (OpenSSH, `PROTOCOL.sshsig`); each field has its length before it.
const PREAMBLE: &[u8] = b"SSHSIG\0\0\0\x01\0\0\0\x33";
const BEFORE_KEY: &[u8] = b"\0\0\0\x0bssh-ed25519\0\0\0\x20";
const BEFORE_SIGNATURE: &[u8] = b"\0\0\0\0\0\0\0\x06sha512\0\0\0\x53\0\0\0\x0bssh-ed25519\0\0\0\x40";

/// What stands between the namespace and the message's digest in what is signed.
const BEFORE_DIGEST: &[u8] = b"\0\0\0\0\0\0\0\x06sha512\0\0\0\x40";

/// A public key as OpenSSH writes it.
pub(super) fn key_text(public: &[u8; 32]) -> String {
    let (mut blob, mut digits) = ([0; BEFORE_KEY.len() + 32], [0; (BEFORE_KEY.len() + 32) / 3 * 4]);
    let (before, key) = blob.split_at_mut(BEFORE_KEY.len());
    before.copy_from_slice(BEFORE_KEY);
    key.copy_from_slice(public);
    let digits = BASE64_STANDARD.encode_slice(blob, &mut digits).ok().and_then(|_| str::from_utf8(&digits).ok());
    ["ssh-ed25519 ", digits.unwrap_or_default()].concat()
}

/// The key and the signature in an armour for `namespace`.
pub(super) fn read(armour: &str, namespace: &str) -> Option<([u8; 32], [u8; 64])> {
    let lines = armour.strip_circumfix(BEGIN, END)?.as_bytes();
    let mut text = Vec::with_capacity(lines.len());
    for line in lines.chunks(WIDTH + 1) {
        text.extend_from_slice(line.strip_suffix(b"\n").filter(|line| !line.is_empty())?);
    }
    let blob = BASE64_STANDARD.decode(text).ok()?;
    let (public, rest) = blob.strip_prefix(PREAMBLE)?.strip_prefix(BEFORE_KEY)?.split_first_chunk()?;
    let rest = rest.strip_prefix(&length_of(namespace)?)?.strip_prefix(namespace.as_bytes())?;
    Some((*public, rest.strip_prefix(BEFORE_SIGNATURE)?.try_into().ok()?))
}

/// What a key of any kind signs for `message` in `namespace`. The library's SHA-512 takes half as long again.
pub(super) fn signed_data(namespace: &str, message: &[u8]) -> Option<Vec<u8>> {
    let digest = Sha512::digest(message);
    Some([b"SSHSIG".as_slice(), &length_of(namespace)?, namespace.as_bytes(), BEFORE_DIGEST, &digest].concat())
}

/// What stands before a namespace, which may not be empty.
fn length_of(namespace: &str) -> Option<[u8; 4]> {
    u32::try_from(namespace.len()).ok().filter(|length| 0 < *length).map(u32::to_be_bytes)
}
