//! A passkey for tests, written apart from the program's own reader, that signs well or in any wrong way.

use base64::{
    Engine as _,
    prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD},
};
use p256::ecdsa::{Signature, SigningKey, signature::Signer as _};
use plenary_core::{Digest, signature::passkey::Assertion};
use sha2::{Digest as _, Sha512};

const KIND: &str = "sk-ecdsa-sha2-nistp256@openssh.com";

/// A passkey, and how it and its browser behave.
#[derive(Clone)]
pub struct Authenticator {
    secret: SigningKey,
    /// The host of the key.
    pub host: String,
    /// The page that asks.
    pub origin: String,
    /// What the signature is for.
    pub namespace: &'static str,
    /// What the browser says that it did.
    pub ceremony: &'static str,
    /// What it writes after the origin.
    pub tail: String,
    /// The authenticator's flags.
    pub flags: u8,
    /// Its counter.
    pub counter: u32,
    /// What it appends.
    pub extensions: Vec<u8>,
    /// What stands where nothing belongs.
    pub reserved: Vec<u8>,
    /// Whether S is the greater of the two that verify.
    pub is_high: bool,
    /// How many zeros too many stand before R.
    pub padding: usize,
}

fn strings(parts: &[&[u8]]) -> Vec<u8> {
    parts.iter().flat_map(|part| [&u32::try_from(part.len()).unwrap().to_be_bytes(), *part].concat()).collect()
}

impl Authenticator {
    /// An honest one, whose secret follows from a name such as `anna@ledger.example`.
    pub fn of(name: &str) -> Self {
        let host = name.rsplit('@').next().unwrap();
        Self {
            secret: SigningKey::from_slice(Digest::of(format!("passkey/{name}").as_bytes()).as_bytes()).unwrap(),
            host: host.to_owned(),
            origin: format!("https://{host}"),
            namespace: "plenary-record",
            ceremony: "webauthn.get",
            tail: r#","crossOrigin":false}"#.to_owned(),
            flags: 0x1d,
            counter: 0,
            extensions: Vec::new(),
            reserved: Vec::new(),
            is_high: false,
            padding: 0,
        }
    }

    /// The public point: `04`, X and Y.
    pub fn point(&self) -> Vec<u8> {
        self.secret.verifying_key().to_sec1_point(false).as_bytes().to_vec()
    }

    /// The public key, as OpenSSH writes it.
    pub fn key(&self) -> String {
        format!("{KIND} {}", BASE64_STANDARD.encode(self.blob()))
    }

    fn blob(&self) -> Vec<u8> {
        strings(&[KIND.as_bytes(), b"nistp256", &self.point(), self.host.as_bytes()])
    }

    /// What a browser answers when it is to sign a message.
    pub fn assert(&self, message: &[u8]) -> Assertion {
        let Self { ceremony, origin, tail, .. } = self;
        let signed = strings(&[self.namespace.as_bytes(), b"", b"sha512", &Sha512::digest(message)]);
        let challenge = BASE64_URL_SAFE_NO_PAD.encode([b"SSHSIG", &signed[..]].concat());
        let client_data =
            format!(r#"{{"type":"{ceremony}","challenge":"{challenge}","origin":"{origin}"{tail}"#).into_bytes();
        let host = Digest::of(self.host.as_bytes());
        let authenticator_data =
            [&host.as_bytes()[..], &[self.flags], &self.counter.to_be_bytes(), &self.extensions].concat();
        let made: Signature =
            self.secret.sign(&[&authenticator_data[..], Digest::of(&client_data).as_bytes()].concat());
        let low = made.normalize_s();
        let signature = if self.is_high { Signature::from_scalars(low.r(), -low.s()).unwrap() } else { low };
        Assertion { authenticator_data, client_data, signature: signature.to_der().as_bytes().to_vec() }
    }

    /// The same as an SSH signature.
    pub fn sign(&self, message: &[u8]) -> String {
        let Assertion { authenticator_data, client_data, signature } = self.assert(message);
        // DER and SSH spell integers alike.
        let (r, s) = signature[4..].split_at(signature[3].into());
        let numbers = strings(&[&[&vec![0; self.padding], r].concat(), &s[2..]]);
        let inner = [
            strings(&[format!("webauthn-{KIND}").as_bytes(), &numbers]),
            authenticator_data[32..37].to_vec(),
            strings(&[self.origin.as_bytes(), &client_data, &self.extensions]),
        ];
        let fields = strings(&[&self.blob(), self.namespace.as_bytes(), &self.reserved, b"sha512", &inner.concat()]);
        let text = BASE64_STANDARD.encode([b"SSHSIG\0\0\0\x01", &fields[..]].concat());
        let lines: Vec<&str> = text.as_bytes().chunks(70).map(|line| str::from_utf8(line).unwrap()).collect();
        format!("-----BEGIN SSH SIGNATURE-----\n{}\n-----END SSH SIGNATURE-----\n", lines.join("\n"))
    }
}
