//! What the tests of the loop's parts share.

use ed25519_dalek::SigningKey;
use plenary_core::{Digest, Moment, Name, Object, Record, Signer, VerifiedRecord};
use plenary_net::PeerName;

/// The `number`-th record of the signer `who`, which no rule would take.
pub(super) fn record(who: &str, number: u64) -> VerifiedRecord {
    let moment = |text| Moment::parse(text).unwrap();
    let record = Record {
        at: moment("2017-06-07T00:00:00Z"),
        body: Object::from_iter([("number".to_owned(), number.into())]),
        expires: moment("2017-06-08T00:00:00Z"),
        group: None,
        ledger: Digest::ZERO,
        signed: moment("2017-06-07T00:00:00Z"),
        signers: vec![Signer { role: Name::parse("participant").unwrap(), who: Name::parse(who).unwrap() }],
        record_type: "test".into(),
    };
    record.sign([&SigningKey::from_bytes(&[1; 32])]).unwrap().verify().unwrap()
}

pub(super) fn peer(seed: u8) -> PeerName {
    PeerName::of_key(&SigningKey::from_bytes(&[seed; 32]).verifying_key().to_bytes()).unwrap()
}
