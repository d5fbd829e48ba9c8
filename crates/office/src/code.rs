//! Codes that people read aloud and type from paper, in Crockford's alphabet, which has no two signs that look alike.

use plenary_core::{Digest, MemberKey};
use plenary_input::{error::InputError, random};
use plenary_procedure::values::Pid;
use serde::{Deserialize, Serialize};

const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// The signs of an invitation's code: 100 bits.
const SECRET_SIGNS: usize = 20;

/// The signs of a key's code: a key with the same 60 bits is not found in the days that an invitation has.
const KEY_SIGNS: usize = 12;

/// The secret of an invitation.
#[derive(Clone, Deserialize, Serialize)]
pub struct Code(String);

impl Code {
    /// One that nobody has.
    pub fn fresh() -> Result<Self, InputError> {
        Ok(Self(spelled(random::bytes::<SECRET_SIGNS>()?.into_iter())))
    }

    /// Reads one as it was typed, or out of its link.
    pub fn parse(text: &str) -> Option<Self> {
        let typed = text.rsplit('#').next()?.to_uppercase().replace('O', "0").replace(['I', 'L'], "1");
        let value = |sign: u8| u8::try_from(ALPHABET.iter().position(|it| *it == sign)?).ok();
        let values: Vec<u8> = typed.bytes().filter(u8::is_ascii_alphanumeric).map(value).collect::<Option<_>>()?;
        (values.len() == SECRET_SIGNS).then(|| Self(spelled(values.into_iter())))
    }

    /// As it is printed.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The pseudonym of who joins with it, so that an invitation that was used is known as such once it is destroyed.
    pub fn pid(&self) -> Result<Pid, InputError> {
        let digest = Digest::of_parts(&[b"plenary/invitation/v1\n", self.0.as_bytes()]);
        Pid::parse(&format!("{:.32}", digest.to_hex())).ok_or_else(|| InputError::defect("a code has no pid"))
    }
}

/// What a person and the secretariat compare in order to know that they mean the same key.
pub fn of_key(key: &MemberKey) -> String {
    spelled(Digest::of(key.to_string().as_bytes()).as_bytes().iter().copied().take(KEY_SIGNS))
}

/// A sign for the last five bits of each byte, in groups of four.
fn spelled(bytes: impl Iterator<Item = u8>) -> String {
    let signs: Vec<char> =
        bytes.filter_map(|byte| ALPHABET.get(usize::from(byte & 31)).copied().map(char::from)).collect();
    signs.chunks(4).map(String::from_iter).collect::<Vec<_>>().join("-")
}

#[cfg(test)]
mod tests {
    use super::Code;

    #[test]
    fn a_code_is_read_as_people_type_it() {
        let read = |text| Code::parse(text).map(|code| code.0);
        for typed in
            ["0123-4567-89AB-CDEF-GHJ1", "ol23 4567 89ab cdef ghji", "https://a.example/join#0123–456789ABCDEFGHJ1"]
        {
            assert_eq!(read(typed).as_deref(), Some("0123-4567-89AB-CDEF-GHJ1"));
        }
        assert_eq!([read("0123-4567-89AB-CDEF-GHJ"), read("0123-4567-89AB-CDEF-GHJU")], [None, None]);
    }
}
