//! What is drawn for a person: pseudonyms and salts.

use plenary_procedure::values::Pid;

use crate::error::InputError;

/// Random bytes.
pub fn bytes<const N: usize>() -> Result<[u8; N], InputError> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(|_| InputError::defect("the system gives no random numbers"))?;
    Ok(bytes)
}

/// A pid that nobody has.
pub fn pid() -> Result<Pid, InputError> {
    let digits = format!("{:032x}", u128::from_be_bytes(bytes()?));
    Pid::parse(&digits).ok_or_else(|| InputError::defect("random digits are no pid"))
}
