//! Members' keys and signatures: OpenSSH text, as `ssh-keygen -Y sign` writes it.
//!
//! `ssh-key` only parses. Ed25519 is verified by `keys::verify_strict`, for
//! keys in files and agents (`ssh-ed25519`) and for hardware keys
//! (`sk-ssh-ed25519@openssh.com`) alike. What browsers sign stands in `passkey`.

use std::{fmt, sync::LazyLock};

use base64::{Engine as _, prelude::BASE64_STANDARD_NO_PAD};
use ed25519_dalek::{SigningKey, VerifyingKey};
use memchr::memmem::Finder;
use sha2::{Digest as _, Sha256};
use ssh_key::{
    Algorithm, HashAlg, LineEnding, PublicKey, Signature as RawSignature, SshSig,
    public::{Ed25519PublicKey, KeyData},
};
use thiserror::Error;

use self::passkey::{Assertion, Passkey, PasskeySignature};
use crate::keys;

pub mod passkey;
mod plain;

/// The longest armoured signature of an Ed25519 key, in bytes; a hardware key's takes about 400.
pub const ARMOUR_BYTES_MAX: usize = 1_024;

/// The longest name of what a hardware key is bound to.
const APPLICATION_BYTES_MAX: usize = 64;

/// Why a key or a signature is refused.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum SignatureError {
    /// The text is no OpenSSH public key of a kind that members may use.
    #[error("the public key is not an ssh-ed25519 or sk-ssh-ed25519 key")]
    Key,
    /// The key has a comment, which often is a person's name or address.
    #[error("the public key carries a comment; leave it out, it may name a person")]
    KeyComment,
    /// The text is no SSH signature, or not in the form that `ssh-keygen` writes.
    #[error("the signature is not an SSH signature as ssh-keygen -Y sign writes it")]
    Armour,
    /// The signature was made for another purpose.
    #[error("the signature's namespace is {found:?}; {expected:?} is needed")]
    Namespace {
        /// The namespace that was signed.
        found: String,
        /// The namespace that is needed.
        expected: &'static str,
    },
    /// The signature uses another hash than SHA-512.
    #[error("the signature's hash is not sha512")]
    Hash,
    /// The signature does not fit the text and key.
    #[error("the signature by {0} does not verify")]
    Invalid(MemberKey),
}

/// A member's public key, written as OpenSSH does and without a comment.
#[derive(Clone, Eq, Ord, PartialEq, PartialOrd)]
pub struct MemberKey {
    kind: KeyKind,
    public: [u8; 32],
}

#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
enum KeyKind {
    Ed25519,
    /// A key in hardware, bound to an application such as `ssh:`.
    SecurityKey {
        application: String,
    },
    Passkey(Box<Passkey>),
}

impl From<Passkey> for MemberKey {
    fn from(passkey: Passkey) -> Self {
        Self { public: *passkey.x(), kind: KeyKind::Passkey(Box::new(passkey)) }
    }
}

impl MemberKey {
    /// The public half of `secret`.
    pub fn of(secret: &SigningKey) -> Self {
        Self { kind: KeyKind::Ed25519, public: secret.verifying_key().to_bytes() }
    }

    /// The key with these 32 bytes (RFC 8032), unless it is no sound one.
    pub fn of_public(public: &[u8; 32]) -> Option<Self> {
        keys::sound_key(public).map(|_| Self { kind: KeyKind::Ed25519, public: *public })
    }

    /// Reads one line of OpenSSH's public key format.
    pub fn parse(text: &str) -> Result<Self, SignatureError> {
        if let Some(passkey) = Passkey::parse(text) {
            return Ok(passkey.into());
        }
        let key = PublicKey::from_openssh(text).map_err(|_| SignatureError::Key)?;
        if !key.comment().is_empty() {
            return Err(SignatureError::KeyComment);
        }
        let (member, _) = Self::from_data(key.key_data())?;
        if member.to_string() == text { Ok(member) } else { Err(SignatureError::Key) }
    }

    /// The fingerprint as `ssh-keygen -l` shows it.
    pub fn fingerprint(&self) -> String {
        let plain = || PublicKey::from(self.data()).to_bytes().unwrap_or_default();
        let blob = self.passkey().map_or_else(plain, Passkey::blob);
        format!("SHA256:{}", BASE64_STANDARD_NO_PAD.encode(Sha256::digest(&blob)))
    }

    /// The passkey that it is, if it is one.
    pub fn passkey(&self) -> Option<&Passkey> {
        if let KeyKind::Passkey(passkey) = &self.kind { Some(passkey) } else { None }
    }

    /// The 32 bytes of the Ed25519 public key (RFC 8032); of a passkey, its point's X.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.public
    }

    /// The key in `data`, and the point that its bytes stand for.
    fn from_data(data: &KeyData) -> Result<(Self, VerifyingKey), SignatureError> {
        let member = if let Some(key) = data.ed25519() {
            Self { kind: KeyKind::Ed25519, public: key.0 }
        } else if let Some(key) = data.sk_ed25519() {
            let application = key.application().to_owned();
            if !is_application(&application) {
                return Err(SignatureError::Key);
            }
            Self { kind: KeyKind::SecurityKey { application }, public: key.public_key().0 }
        } else {
            return Err(SignatureError::Key);
        };
        let point = keys::sound_key(&member.public).ok_or(SignatureError::Key)?;
        Ok((member, point))
    }

    /// What a hardware key is bound to.
    fn application(&self) -> Option<&str> {
        if let KeyKind::SecurityKey { application } = &self.kind { Some(application) } else { None }
    }

    /// An Ed25519 key as the library holds it.
    fn data(&self) -> KeyData {
        let public = Ed25519PublicKey(self.public);
        match self.application() {
            None => KeyData::Ed25519(public),
            Some(application) => KeyData::SkEd25519(ssh_key::public::SkEd25519::new(public, application)),
        }
    }
}

/// Whether a text can name what a hardware key is bound to: all that people use, and what every verifier reads alike.
fn is_application(text: &str) -> bool {
    (1..=APPLICATION_BYTES_MAX).contains(&text.len()) && text.bytes().all(|byte| (b' '..=b'~').contains(&byte))
}

impl fmt::Display for MemberKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.kind {
            KeyKind::Passkey(passkey) => passkey.fmt(f),
            KeyKind::Ed25519 => f.write_str(&plain::key_text(&self.public)),
            KeyKind::SecurityKey { .. } => {
                f.write_str(&PublicKey::from(self.data()).to_openssh().map_err(|_| fmt::Error)?)
            }
        }
    }
}

impl fmt::Debug for MemberKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.fingerprint())
    }
}

/// A signature whose form has been read; `verify` says whether it is right.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Signature {
    key: MemberKey,
    scheme: Scheme,
}

#[derive(Clone, Debug, Eq, PartialEq)]
enum Scheme {
    Ed25519(Ed25519Signature),
    Passkey(PasskeySignature),
}

#[derive(Clone, Debug, Eq, PartialEq)]
struct Ed25519Signature {
    /// The key's point, which is costly to find.
    point: VerifyingKey,
    bytes: [u8; 64],
    /// A hardware key's flags and counter, which it signs as well.
    trailer: Vec<u8>,
}

impl Signature {
    /// Reads one armoured signature made for `namespace`.
    pub fn parse(armour: &str, namespace: &'static str) -> Result<Self, SignatureError> {
        if let Some(signature) = Self::parse_plain(armour, namespace) {
            return Ok(signature);
        }
        Self::parse_ed25519(armour, namespace).or_else(|error| {
            let signature = PasskeySignature::parse(armour).ok_or(error)?;
            if signature.namespace != namespace {
                return Err(SignatureError::Namespace { found: signature.namespace, expected: namespace });
            }
            Ok(Self { key: signature.key.clone().into(), scheme: Scheme::Passkey(signature) })
        })
    }

    fn parse_plain(armour: &str, namespace: &str) -> Option<Self> {
        let (public, bytes) = plain::read(armour, namespace)?;
        let scheme = Scheme::Ed25519(Ed25519Signature { point: keys::sound_key(&public)?, bytes, trailer: Vec::new() });
        Some(Self { key: MemberKey { kind: KeyKind::Ed25519, public }, scheme })
    }

    fn parse_ed25519(armour: &str, namespace: &'static str) -> Result<Self, SignatureError> {
        if armour.len() > ARMOUR_BYTES_MAX {
            return Err(SignatureError::Armour);
        }
        let sig = SshSig::from_pem(armour).map_err(|_| SignatureError::Armour)?;
        if sig.to_pem(LineEnding::LF).ok().as_deref() != Some(armour) || !sig.reserved().is_empty() {
            return Err(SignatureError::Armour);
        }
        if sig.namespace() != namespace {
            return Err(SignatureError::Namespace { found: sig.namespace().to_owned(), expected: namespace });
        }
        if sig.hash_alg() != HashAlg::Sha512 {
            return Err(SignatureError::Hash);
        }
        let (key, point) = MemberKey::from_data(sig.public_key())?;
        let (bytes, trailer) = sig.signature_bytes().split_first_chunk::<64>().ok_or(SignatureError::Armour)?;
        let expected = match key.application() {
            None => (Algorithm::Ed25519, 0),
            Some(_) => (Algorithm::SkEd25519, 5),
        };
        if (sig.algorithm(), trailer.len()) != expected {
            return Err(SignatureError::Armour);
        }
        Ok(Self { key, scheme: Scheme::Ed25519(Ed25519Signature { point, bytes: *bytes, trailer: trailer.to_vec() }) })
    }

    /// Finds among `keys` the passkey that has signed `message` at `origin`, and writes its signature.
    ///
    /// A browser does not say which key it has used.
    pub fn of_assertion(
        (assertion, origin): (&Assertion, &str),
        keys: &[MemberKey],
        message: &[u8],
        namespace: &'static str,
    ) -> Option<(MemberKey, String)> {
        keys.iter().find_map(|key| {
            let armour = key.passkey()?.armour(assertion, origin, namespace)?;
            Self::parse(&armour, namespace).ok()?.verify(message, namespace).ok()?;
            Some((key.clone(), armour))
        })
    }

    /// Splits `text` after its first armoured signature.
    pub fn split(text: &str) -> Option<(&str, &str)> {
        static END: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new(plain::END));
        let at = END.find(text.as_bytes())?.checked_add(plain::END.len())?;
        text.split_at_checked(at)
    }

    /// The key that the signature names.
    pub const fn key(&self) -> &MemberKey {
        &self.key
    }

    /// The site at which a passkey has made it.
    pub fn origin(&self) -> Option<&str> {
        match &self.scheme {
            Scheme::Passkey(signature) => Some(&signature.origin),
            Scheme::Ed25519(_) => None,
        }
    }

    /// Whether the signature is right for `message` in `namespace`.
    pub fn verify(&self, message: &[u8], namespace: &'static str) -> Result<(), SignatureError> {
        let invalid = || SignatureError::Invalid(self.key.clone());
        let signed = plain::signed_data(namespace, message).ok_or_else(invalid)?;
        let holds = match &self.scheme {
            Scheme::Ed25519(signature) => signature.holds(self.key.application(), signed),
            Scheme::Passkey(signature) => signature.holds(&signed),
        };
        if holds { Ok(()) } else { Err(invalid()) }
    }
}

impl Ed25519Signature {
    fn holds(&self, application: Option<&str>, signed: Vec<u8>) -> bool {
        let message = match application {
            None => Some(signed),
            Some(application) => self.hardware_message(application, &signed),
        };
        message.is_some_and(|message| keys::verify_with(&self.point, &message, &self.bytes))
    }

    /// What a hardware key signs (OpenSSH, `PROTOCOL.u2f`); it must attest that it was touched.
    fn hardware_message(&self, application: &str, signed: &[u8]) -> Option<Vec<u8>> {
        const USER_PRESENT: u8 = 1;
        let touched = self.trailer.first().is_some_and(|flags| flags & USER_PRESENT != 0);
        let digest = |bytes: &[u8]| -> [u8; 32] { Sha256::digest(bytes).into() };
        touched.then(|| [&digest(application.as_bytes())[..], &self.trailer, &digest(signed)].concat())
    }
}

/// Signs `message` with a key in memory; the same text as `ssh-keygen -Y sign` writes.
pub fn sign(secret: &SigningKey, message: &[u8], namespace: &'static str) -> Result<String, SignatureError> {
    let signed = SshSig::signed_data(namespace, HashAlg::Sha512, message).map_err(|_| SignatureError::Armour)?;
    let raw = RawSignature::new(Algorithm::Ed25519, keys::sign(secret, &signed).to_vec())
        .map_err(|_| SignatureError::Armour)?;
    SshSig::new(MemberKey::of(secret).data(), namespace, HashAlg::Sha512, raw)
        .and_then(|sig| sig.to_pem(LineEnding::LF))
        .map_err(|_| SignatureError::Armour)
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    const NAMESPACE: &str = "plenary-record";

    fn secret() -> SigningKey {
        SigningKey::from_bytes(&Sha256::digest(b"seed/chair").into())
    }

    #[test]
    fn a_signature_verifies_for_its_message_key_and_namespace_only() {
        let armour = sign(&secret(), b"one\n", NAMESPACE).unwrap();
        let signature = Signature::parse(&armour, NAMESPACE).unwrap();
        assert_eq!(signature.key(), &MemberKey::of(&secret()));
        assert_eq!(signature.verify(b"one\n", NAMESPACE), Ok(()));
        let invalid = Err(SignatureError::Invalid(MemberKey::of(&secret())));
        assert_eq!(signature.verify(b"two\n", NAMESPACE), invalid);
        assert_eq!(signature.verify(b"one\n", "plenary-read"), invalid);
        assert_matches!(Signature::parse(&armour, "plenary-read"), Err(SignatureError::Namespace { .. }));
    }

    #[test]
    fn only_the_form_of_ssh_keygen_is_read() {
        let armour = sign(&secret(), b"one\n", NAMESPACE).unwrap();
        let altered = [
            armour.trim_end().to_owned(),
            armour.replace('\n', "\r\n"),
            format!(" {armour}"),
            format!("{armour}\n"),
            armour.replacen("U1NIU0lH", "U1NI\nU0lH", 1),
        ];
        for text in altered {
            assert_eq!(Signature::parse(&text, NAMESPACE), Err(SignatureError::Armour), "{text}");
        }
    }

    #[test]
    fn the_short_way_reads_nothing_otherwise_than_the_library() {
        // One for each length of the padding.
        for namespace in [NAMESPACE, "plenary-read", "plenary-reads"] {
            let armour = sign(&secret(), b"one\n", namespace).unwrap();
            let key = Signature::parse_plain(&armour, namespace).unwrap().key;
            assert_eq!(key.to_string(), PublicKey::from(key.data()).to_openssh().unwrap());
            for (before, after) in (0..armour.len()).map(|at| armour.split_at(at)) {
                let others = ('\0'..='~').map(String::from).chain([String::new()]);
                for text in others.flat_map(|other| [after, &after[1..]].map(|after| [before, &other, after].concat()))
                {
                    if let Some(short) = Signature::parse_plain(&text, namespace) {
                        assert_eq!(Ok(short), Signature::parse_ed25519(&text, namespace), "{text}");
                    }
                }
            }
        }
    }

    #[test]
    fn what_is_verified_is_what_the_library_would_have_signed() {
        let bytes = Vec::from_iter(0..=u8::MAX);
        for namespace in ["", NAMESPACE, "plenary-read"] {
            for message in (0..=bytes.len()).map(|length| &bytes[..length]) {
                let signed = SshSig::signed_data(namespace, HashAlg::Sha512, message).ok();
                assert_eq!(plain::signed_data(namespace, message), signed, "{namespace:?}, {} bytes", message.len());
            }
        }
    }

    #[test]
    fn a_key_has_one_spelling() {
        let text = MemberKey::of(&secret()).to_string();
        assert_eq!(MemberKey::parse(&text), Ok(MemberKey::of(&secret())));
        assert_eq!(MemberKey::parse(&format!("{text} chair@example.org")), Err(SignatureError::KeyComment));
        assert_eq!(MemberKey::parse(&format!("{text}\n")), Err(SignatureError::Key));
        // The identity element: a key under which anyone can sign.
        let mut weak = [0; 32];
        weak[0] = 1;
        let weak = PublicKey::from(KeyData::Ed25519(Ed25519PublicKey(weak))).to_openssh().unwrap();
        assert_eq!(MemberKey::parse(&weak), Err(SignatureError::Key));
    }

    #[test]
    fn a_hardware_key_is_bound_to_a_short_plain_name() {
        //    application, is read
        check("ssh:", true);
        check(&"a".repeat(64), true);
        check(&"a".repeat(65), false);
        check("", false);
        check("ssh:\0", false);
        check("ssh:é", false);
        fn check(application: &str, is_read: bool) {
            let kind = KeyKind::SecurityKey { application: application.to_owned() };
            let key = MemberKey { kind, public: secret().verifying_key().to_bytes() };
            assert_eq!(MemberKey::parse(&key.to_string()).is_ok(), is_read, "{application:?}");
        }
    }

    #[test]
    fn a_hardware_key_must_have_been_touched() {
        //    flags, is valid
        check(1, true);
        check(5, true);
        check(0, false);
        fn check(flags: u8, is_valid: bool) {
            let key = MemberKey {
                kind: KeyKind::SecurityKey { application: "ssh:".into() },
                public: secret().verifying_key().to_bytes(),
            };
            let point = secret().verifying_key();
            let mut signature = Ed25519Signature { point, bytes: [0; 64], trailer: vec![flags, 0, 0, 0, 9] };
            let signed = SshSig::signed_data(NAMESPACE, HashAlg::Sha512, b"one\n").unwrap();
            let digest = |bytes: &[u8]| -> [u8; 32] { Sha256::digest(bytes).into() };
            let message = [&digest(b"ssh:")[..], &[flags, 0, 0, 0, 9], &digest(&signed)].concat();
            signature.bytes = keys::sign(&secret(), &message);
            let signature = Signature { key, scheme: Scheme::Ed25519(signature) };
            assert_eq!(signature.verify(b"one\n", NAMESPACE).is_ok(), is_valid, "flags {flags}");
        }
    }
}
