//! A validator's keys for the next epoch: a new one for cosignatures, and what publishes it with the others.

use std::path::PathBuf;

use plenary_core::{
    hash::Digest,
    keys::ValidatorKey,
    note::{CosignerKey, KeyName, LogKey},
    record::Name,
    seat::{SeatKeys, SeatSecrets},
};
use plenary_procedure::{
    validators::preparation::{KeyProofs, ValidatorsPrepare},
    values::text::{PublicKey, Text},
};

use crate::{error::NodeError, home::Home};

/// Makes the next cosigning key in a home, and the body of the record that publishes the validator's keys.
///
/// `ledger` is its identity and its origin, and `validator` the node's name and who runs it.
pub fn prepare(
    home: &Home,
    (ledger, origin): (&Digest, &str),
    (name, organization): (Name, Name),
) -> Result<(PathBuf, ValidatorsPrepare), NodeError> {
    let keys = home.keys()?;
    let (number, cosigner) = home.add_cosigner()?;
    let key_name = |text: &str| KeyName::parse(text).ok_or(NodeError::Unsound("the origin names no keys"));
    let seat = SeatKeys {
        key: ValidatorKey::of(&keys.validator),
        peer: keys.peer.verifying_key().to_bytes(),
        log: LogKey::of(key_name(origin)?, &keys.log),
        cosigner: CosignerKey::of(key_name(&format!("{origin}/validator/{name}/{number}"))?, &cosigner),
        name,
        organization,
    };
    let secrets = SeatSecrets { validator: &keys.validator, peer: &keys.peer, log: &keys.log, cosigner: &cosigner };
    let proofs = KeyProofs::of(seat.prove(ledger, secrets));
    let body = ValidatorsPrepare {
        validator: Text(seat.name),
        organization: Text(seat.organization),
        key: Text(PublicKey::from_bytes(*seat.key.as_bytes())),
        peer: Text(PublicKey::from_bytes(seat.peer)),
        log: Text(seat.log),
        cosigner: Text(seat.cosigner),
        proofs,
    };
    Ok((home.cosigner(number), body))
}
