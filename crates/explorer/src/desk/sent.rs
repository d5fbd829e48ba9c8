//! What a request brings to the desk, and what `assets/passkey.js` has added to it.

use std::fmt::Display;

use base64::{Engine as _, prelude::BASE64_STANDARD};
use plenary_core::{MemberKey, PartialRecord, Passkey, Signature, signature::passkey::Assertion};
use plenary_input::error::InputError;
use plenary_rpc::server::host::public_host;

use crate::desk::typed::Typed;

/// A form whose origin and token are right, or the query of a page.
pub(crate) struct Sent {
    pub(crate) typed: Typed,
    pub(crate) is_post: bool,
    /// The one origin at which people sign.
    pub(crate) origin: String,
    /// Whether the request names that origin's host.
    pub(crate) is_at_origin: bool,
}

/// What is wrong with a record as a whole.
pub(crate) fn malformed(error: impl Display) -> InputError {
    InputError::new(error.to_string(), "go back, and correct it")
}

impl Sent {
    pub(crate) fn bytes(&self, name: &str) -> Vec<u8> {
        BASE64_STANDARD.decode(self.typed.one(name)).unwrap_or_default()
    }

    pub(crate) fn assertion(&self) -> Assertion {
        Assertion {
            authenticator_data: self.bytes("authenticator"),
            client_data: self.bytes("client"),
            signature: self.bytes("signature"),
        }
    }

    /// The signature of `message`, if one of `keys` has made it.
    pub(crate) fn armour(
        &self,
        keys: &[MemberKey],
        message: &[u8],
        namespace: &'static str,
    ) -> Result<String, InputError> {
        let found = Signature::of_assertion((&self.assertion(), &self.origin), keys, message, namespace);
        let remedy = "go back and choose the passkey of who is to sign; if it was that one, try another device or password manager";
        found
            .map(|(_, armour)| armour)
            .ok_or_else(|| InputError::new("this was not signed by a key that may sign it", remedy))
    }

    /// The passkey that was just made, whose point ends what the browser gives of it.
    pub(crate) fn passkey(&self) -> Result<MemberKey, InputError> {
        let key = || Passkey::new(self.bytes("public").last_chunk::<65>()?, &public_host(&self.origin).ok()?);
        key()
            .map(MemberKey::from)
            .ok_or_else(|| InputError::new("the device has made no key of P-256", "use a phone, or a security key"))
    }

    /// The record, as far as it is signed.
    pub(crate) fn record(&self) -> Result<PartialRecord, InputError> {
        PartialRecord::parse(format!("{}\n", self.typed.one("record")).as_bytes()).map_err(malformed)
    }
}
