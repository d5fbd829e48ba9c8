//! Passkeys: what a browser signs with, spelled as OpenSSH spells it (`PROTOCOL.u2f`, "webauthn signatures").
//!
//! `ssh-keygen` takes many spellings of one signature, and asks neither who was verified nor which site asked. Here a
//! signature is read by taking it apart and writing it again, so that one spelling passes.

use std::fmt;

use base64::{
    Engine as _,
    prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD},
};
use p256::ecdsa::{Signature, VerifyingKey, signature::Verifier as _};

use crate::hash::Digest;

/// The longest armoured signature of a passkey, in bytes; browsers add to what is signed, and at random.
pub const ARMOUR_BYTES_MAX: usize = 2_048;

/// What OpenSSH calls such a key.
pub const KIND: &str = "sk-ecdsa-sha2-nistp256@openssh.com";

/// The one host whose pages sign without TLS; every program of a computer can serve it.
pub const LOCALHOST: &str = "localhost";

const SIGNATURE_KIND: &str = "webauthn-sk-ecdsa-sha2-nistp256@openssh.com";
const MAGIC: &[u8] = b"SSHSIG\0\0\0\x01";
const ARMOUR: (&str, &str) = ("-----BEGIN SSH SIGNATURE-----\n", "-----END SSH SIGNATURE-----\n");
const HOST_BYTES_MAX: usize = 100;

/// The most that a browser may write after the origin, in bytes.
const TAIL_BYTES_MAX: usize = 256;

/// The flags that are looked at, and which of them are set: the person is present and verified, and nothing is appended.
const FLAGS: (u8, u8) = (0xc5, 0x05);

/// The public half of a passkey: a point of P-256, and the host whose pages may ask it to sign.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct Passkey {
    x: [u8; 32],
    y: [u8; 32],
    host: String,
}

/// What a browser answers when it is asked to sign (WebAuthn, `AuthenticatorAssertionResponse`).
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Assertion {
    /// The hash of the host, the flags and the counter.
    pub authenticator_data: Vec<u8>,
    /// What the browser says of the request, as JSON.
    pub client_data: Vec<u8>,
    /// The signature, in DER.
    pub signature: Vec<u8>,
}

/// A passkey's signature whose form has been read.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(super) struct PasskeySignature {
    pub(super) key: Passkey,
    pub(super) namespace: String,
    signature: Signature,
    /// Flags and counter.
    trailer: [u8; 5],
    pub(super) origin: String,
    client_data: String,
}

impl Passkey {
    /// The key with this point, `04`, X and Y, for `host`; none if either is no such thing.
    pub fn new(point: &[u8], host: &str) -> Option<Self> {
        let (x, y) = point.strip_prefix(&[4])?.split_first_chunk()?;
        let is_plain = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'.' | b'-');
        let is_host = (1..=HOST_BYTES_MAX).contains(&host.len()) && host.bytes().all(is_plain);
        VerifyingKey::from_sec1_bytes(point).ok().filter(|_| is_host)?;
        Some(Self { x: *x, y: y.try_into().ok()?, host: host.to_owned() })
    }

    /// Reads a key as OpenSSH writes it, without a comment.
    pub fn parse(text: &str) -> Option<Self> {
        let blob = BASE64_STANDARD.decode(text.strip_prefix(KIND)?.strip_prefix(' ')?).ok()?;
        Self::from_blob(&blob)
    }

    /// The host whose pages it signs for.
    pub fn host(&self) -> &str {
        &self.host
    }

    /// The one spelling of what a browser has signed at `origin`, taken to be by this key; nothing is verified.
    pub(super) fn armour(&self, assertion: &Assertion, origin: &str, namespace: &str) -> Option<String> {
        let signature = Signature::from_der(&assertion.signature).ok()?;
        let signed = PasskeySignature {
            key: self.clone(),
            namespace: namespace.to_owned(),
            signature,
            trailer: assertion.authenticator_data.get(32..)?.try_into().ok()?,
            origin: origin.to_owned(),
            client_data: String::from_utf8(assertion.client_data.clone()).ok()?,
        };
        Some(signed.armour())
    }

    pub(super) const fn x(&self) -> &[u8; 32] {
        &self.x
    }

    pub(super) fn blob(&self) -> Vec<u8> {
        strings(&[KIND.as_bytes(), b"nistp256", &self.point(), self.host.as_bytes()])
    }

    fn from_blob(blob: &[u8]) -> Option<Self> {
        let ([_, _, point, host], _) = split(blob)?;
        Self::new(point, str::from_utf8(host).ok()?).filter(|key| key.blob() == blob)
    }

    fn point(&self) -> Vec<u8> {
        [&[4][..], &self.x, &self.y].concat()
    }

    /// Whether a page of `origin` is the host's own: browsers let its subdomains and related sites sign as well.
    fn is_own(&self, origin: &str) -> bool {
        let plain = || origin.strip_prefix("http://").filter(|_| self.host == LOCALHOST);
        let port = origin.strip_prefix("https://").or_else(plain).and_then(|rest| rest.strip_prefix(&self.host));
        let is_port = |port: &str| (1..=5).contains(&port.len()) && port.bytes().all(|byte| byte.is_ascii_digit());
        port.is_some_and(|port| port.is_empty() || port.strip_prefix(':').is_some_and(is_port))
    }
}

impl fmt::Display for Passkey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{KIND} {}", BASE64_STANDARD.encode(self.blob()))
    }
}

impl PasskeySignature {
    pub(super) fn parse(armour: &str) -> Option<Self> {
        let lines = armour.strip_circumfix(ARMOUR.0, ARMOUR.1).filter(|_| armour.len() <= ARMOUR_BYTES_MAX)?;
        let blob = BASE64_STANDARD.decode(lines.replace('\n', "")).ok()?;
        let ([key, namespace, _, _, inner], _) = split(blob.strip_prefix(MAGIC)?)?;
        let ([_, numbers], rest) = split(inner)?;
        let ([r, s], _) = split(numbers)?;
        let (trailer, rest) = rest.split_first_chunk()?;
        let ([origin, client_data], _) = split(rest)?;
        let text = |bytes| str::from_utf8(bytes).ok().map(str::to_owned);
        let read = Self {
            key: Passkey::from_blob(key)?,
            namespace: text(namespace)?,
            signature: Signature::from_scalars(scalar(r)?, scalar(s)?).ok()?,
            trailer: *trailer,
            origin: text(origin)?,
            client_data: text(client_data)?,
        };
        (read.armour() == armour).then_some(read)
    }

    /// Whether a verified person has signed `signed` on a page of the key's own host, which stood in no other site's frame.
    pub(super) fn holds(&self, signed: &[u8]) -> bool {
        let (challenge, origin, [flags, ..]) = (BASE64_URL_SAFE_NO_PAD.encode(signed), &self.origin, self.trailer);
        let head = format!(r#"{{"type":"webauthn.get","challenge":"{challenge}","origin":"{origin}""#);
        let [host, client_data] = [&self.key.host, &self.client_data].map(|text| Digest::of(text.as_bytes()));
        let message = [&host.as_bytes()[..], &self.trailer, client_data.as_bytes()].concat();
        flags & FLAGS.0 == FLAGS.1
            && self.key.is_own(origin)
            && self.client_data.strip_prefix(&head).is_some_and(is_tail)
            && VerifyingKey::from_sec1_bytes(&self.key.point())
                .is_ok_and(|key| key.verify(&message, &self.signature).is_ok())
    }

    fn armour(&self) -> String {
        // Anybody can turn S into its negative, which verifies too.
        let (r, s) = self.signature.normalize_s().split_bytes();
        let numbers = strings(&[SIGNATURE_KIND.as_bytes(), &strings(&[&integer(&r), &integer(&s)])]);
        let asked = strings(&[self.origin.as_bytes(), self.client_data.as_bytes(), b""]);
        let inner = [&numbers[..], &self.trailer, &asked].concat();
        let fields = strings(&[&self.key.blob(), self.namespace.as_bytes(), b"", b"sha512", &inner]);
        let text = BASE64_STANDARD.encode([MAGIC, &fields].concat());
        let lines = text.as_bytes().chunks(70).flat_map(|line| line.iter().map(|byte| char::from(*byte)).chain(['\n']));
        format!("{}{}{}", ARMOUR.0, lines.collect::<String>(), ARMOUR.1)
    }
}

/// Whether this may follow the origin: Safari says nothing of frames, and Chromium sometimes adds a sentence.
fn is_tail(tail: &str) -> bool {
    let rest = tail.trim_prefix(r#","crossOrigin":false"#);
    tail.len() <= TAIL_BYTES_MAX
        && rest.bytes().all(|byte| (b' '..=b'~').contains(&byte))
        && (rest == "}" || (rest.starts_with(',') && rest.ends_with('}')))
        // The end of `origin`, `topOrigin` and `crossOrigin`.
        && !rest.contains("rigin\"")
}

/// Strings as SSH writes them: each after its length.
fn strings(parts: &[&[u8]]) -> Vec<u8> {
    parts
        .iter()
        .flat_map(|part| [&u32::try_from(part.len()).unwrap_or(u32::MAX).to_be_bytes(), *part].concat())
        .collect()
}

/// So many strings, and what follows them.
fn split<const N: usize>(mut bytes: &[u8]) -> Option<([&[u8]; N], &[u8])> {
    let mut parts = [bytes; N];
    for part in &mut parts {
        let (length, rest) = bytes.split_first_chunk()?;
        (*part, bytes) = rest.split_at_checked(usize::try_from(u32::from_be_bytes(*length)).ok()?)?;
    }
    Some((parts, bytes))
}

/// A positive number in its shortest form (RFC 4251, `mpint`).
fn integer(scalar: &[u8]) -> Vec<u8> {
    let digits = scalar.iter().copied().skip_while(|byte| *byte == 0);
    let sign = digits.clone().next().filter(|first| 0x80 <= *first).map(|_| 0);
    sign.into_iter().chain(digits).collect()
}

fn scalar(integer: &[u8]) -> Option<[u8; 32]> {
    [&[0; 32], integer].concat().last_chunk().copied()
}
