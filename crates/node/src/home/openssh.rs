//! Keys in OpenSSH's formats, as leniently as OpenSSH reads them (its `PROTOCOL.key`, and RFC 4716).
//!
//! The crate `ssh-key` takes lines of 70 characters and the shortest padding alone; PuTTYgen and Python write others.

use base64::{Engine as _, prelude::BASE64_STANDARD};
use ed25519_dalek::SigningKey;
use plenary_core::MemberKey;
use zeroize::Zeroizing;

const BEGIN: &str = "-----BEGIN OPENSSH PRIVATE KEY-----";
const END: &str = "-----END OPENSSH PRIVATE KEY-----";

/// How the private half of a key is reached.
#[derive(Debug)]
pub enum Hold {
    /// It is in memory.
    Memory(Box<SigningKey>),
    /// It needs a passphrase.
    Protected,
    /// It is in an agent or in hardware.
    Elsewhere,
}

/// Reads the text of a private key's file.
pub fn read_private(text: &str) -> Option<(MemberKey, Hold)> {
    let digits = Zeroizing::new(body(text)?.split_whitespace().collect::<String>());
    let bytes = Zeroizing::new(BASE64_STANDARD.decode(&*digits).ok()?);
    let mut rest = bytes.strip_prefix(b"openssh-key-v1\0")?;
    let [cipher, _derivation, _options] = strings(&mut rest)?;
    rest = rest.strip_prefix(&1_u32.to_be_bytes())?;
    let [blob, private] = strings(&mut rest)?;
    let public = of_blob(blob)?;
    if cipher != b"none" {
        return Some((public, Hold::Protected));
    }
    // One number twice, the public half again, and the secret with the public half once more.
    let (check, private) = private.split_at_checked(4)?;
    let mut private = private.strip_prefix(check)?.strip_prefix(blob)?;
    if public.to_string().starts_with("sk-") {
        return Some((public, Hold::Elsewhere));
    }
    let [pair, _comment] = strings(&mut private)?;
    let secret = SigningKey::from_keypair_bytes(pair.try_into().ok()?).ok()?;
    let is_padded = private.iter().zip(1..=u8::MAX).all(|(byte, count)| *byte == count);
    (is_padded && MemberKey::of(&secret) == public).then(|| (public, Hold::Memory(Box::new(secret))))
}

/// The same file with nothing around its armour, which is all that `ssh-keygen` takes.
pub fn tidied(text: &str) -> Option<String> {
    Some(format!("{BEGIN}\n{}\n{END}\n", body(text)?.trim()))
}

/// Reads a public key: a line with or without its comment, or what PuTTYgen saves.
pub fn read_public(text: &str) -> Option<MemberKey> {
    if !text.trim_start().starts_with("---- BEGIN SSH2 PUBLIC KEY ----") {
        return MemberKey::parse(&text.split_whitespace().take(2).collect::<Vec<_>>().join(" ")).ok();
    }
    let joined = text.replace("\\\n", "");
    let digits: String = joined.lines().filter(|line| !line.contains([':', '-'])).map(str::trim).collect();
    of_blob(&BASE64_STANDARD.decode(digits).ok()?)
}

fn body(text: &str) -> Option<&str> {
    Some(text.split_once(BEGIN)?.1.split_once(END)?.0)
}

fn of_blob(blob: &[u8]) -> Option<MemberKey> {
    let [kind] = strings(&mut { blob })?;
    MemberKey::parse(&format!("{} {}", str::from_utf8(kind).ok()?, BASE64_STANDARD.encode(blob))).ok()
}

/// Takes strings off the front, each of which has its length before it.
fn strings<'a, const N: usize>(rest: &mut &'a [u8]) -> Option<[&'a [u8]; N]> {
    let mut found = [[].as_slice(); N];
    for string in &mut found {
        let (length, after) = rest.split_first_chunk()?;
        (*string, *rest) = after.split_at_checked(usize::try_from(u32::from_be_bytes(*length)).ok()?)?;
    }
    Some(found)
}
