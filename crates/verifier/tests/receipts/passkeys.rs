//! Records that passkeys have signed: as each browser does it, and in every way that `ssh-keygen` alone would let pass.

use plenary_tests::passkey::Authenticator;

use crate::{
    forgeries::taken,
    ledger::{hardware_record, outcome},
    vector::Vector,
};

type Behaviour = (&'static str, fn(&mut Authenticator));

fn at(it: &mut Authenticator, host: &str, origin: &str) {
    (it.host, it.origin) = (host.to_owned(), origin.to_owned());
}

fn longest(it: &mut Authenticator, host: usize, tail: usize) {
    at(it, &"a".repeat(host), &format!("https://{}:65535", "a".repeat(host)));
    it.tail = format!(r#","a":"{}"}}"#, "b".repeat(tail - 8));
}

const HONEST: [Behaviour; 6] = [
    ("that-is-synced", |_| {}),
    ("without-a-word-on-frames", |it| (it.tail, it.flags, it.counter) = ("}".into(), 0x05, 7)),
    ("with-a-further-member", |it| it.tail = r#","crossOrigin":false,"other":"see https://a.example/b"}"#.into()),
    ("of-localhost", |it| at(it, "localhost", "http://localhost:8645")),
    ("at-its-longest", |it| longest(it, 100, 256)),
    ("with-a-short-integer", |it| {
        while 32 <= it.assert(&hardware_record()).signature[3] {
            it.counter += 1;
        }
    }),
];

const FORGED: [Behaviour; 19] = [
    ("with-high-s", |it| it.is_high = true),
    ("with-a-padded-integer", |it| it.padding = 1),
    ("with-reserved-bytes", |it| it.reserved = vec![1]),
    ("with-extensions", |it| (it.extensions, it.flags) = (vec![0xa0], 0x85)),
    ("not-verified", |it| it.flags = 0x01),
    ("not-present", |it| it.flags = 0x04),
    ("at-another-site", |it| it.origin = "https://other.example".into()),
    ("at-a-subdomain", |it| it.origin = "https://www.ledger.example".into()),
    ("at-a-longer-name", |it| it.origin = "https://ledger.example.other.example".into()),
    ("without-tls", |it| it.origin = "http://ledger.example".into()),
    ("of-another-host-at-localhost", |it| it.origin = "http://localhost".into()),
    ("in-a-frame", |it| it.tail = r#","crossOrigin":true}"#.into()),
    ("below-another-page", |it| it.tail = r#","crossOrigin":false,"topOrigin":"https://other.example"}"#.into()),
    ("with-a-second-origin", |it| it.tail = r#","origin":"https://other.example"}"#.into()),
    ("with-an-open-end", |it| it.tail = String::new()),
    ("with-a-host-too-long", |it| longest(it, 101, 20)),
    ("with-too-much-said", |it| longest(it, 20, 257)),
    ("while-it-was-made", |it| it.ceremony = "webauthn.create"),
    ("for-signing-in", |it| it.namespace = "plenary-read"),
];

pub(crate) fn all() -> Vec<Vector> {
    let (line, honest) = (hardware_record(), Authenticator::of("delegate@ledger.example"));
    let vector = |name: &str, code, armour: String| {
        Vector::new(name, code, taken([&line, armour.as_bytes(), &outcome("fg-dlt/meeting/1", None)].concat()))
    };
    let behaving = |prefix: &str, code, (name, behave): Behaviour| {
        let mut it = honest.clone();
        behave(&mut it);
        vector(&format!("{prefix}-{name}"), code, it.sign(&line))
    };
    // The first three lines end within the fields that follow the key.
    let [own, other] = [&honest, &Authenticator::of("other@ledger.example")].map(|it| it.sign(&line));
    let spliced = own.split_inclusive('\n').take(4).chain(other.split_inclusive('\n').skip(4)).collect();
    let mut vectors = vec![
        vector("signature-of-passkey-for-another-line", 13, honest.sign(b"other\n")),
        vector("signature-of-passkey-by-another-key", 13, spliced),
    ];
    vectors.extend(HONEST.map(|it| behaving("honest-passkey", 0, it)));
    vectors.extend(FORGED.map(|it| behaving("signature-of-passkey", 13, it)));
    vectors
}
