//! A sound input, changed a little in many ways: what the property tests of parsers are fed.

use crate::random::Random;

/// What parsers stumble over.
const PIECES: [&[u8]; 16] = [
    b"\n",
    b"\r",
    b" ",
    b"\0",
    b"\"",
    b"\\",
    b",",
    b"=",
    b"-",
    b"0",
    b"[",
    b"{",
    b"\xff\xff\xff\xff",
    b"\xcc\x81",
    b"\xef\xbb\xbf",
    b"99999999999999999999",
];

/// `count` inputs, each one to three changes away from `sound`; they follow from `SEED`.
pub fn mutations(sound: &[u8], count: usize) -> impl Iterator<Item = Vec<u8>> {
    let mut random = Random::new(std::env::var("SEED").map_or(1, |seed| seed.parse().unwrap()));
    (0..count).map(move |_| {
        let mut bytes = sound.to_vec();
        for _ in 0..*random.pick(&[1, 1, 2, 3]) {
            let at = random.below(bytes.len() + 1);
            let end = bytes.len().min(at + *random.pick(&[0, 1, 1, 1, 4, 64]));
            let other = random.below(sound.len());
            let piece = match random.below(5) {
                0 => Vec::new(),
                1 => random.pick(&PIECES).to_vec(),
                2 => bytes[at..end].repeat(2),
                3 => sound[other..].iter().copied().take(end - at).collect(),
                _ => bytes[at..end].iter().map(|byte| byte ^ 1).collect(),
            };
            bytes.splice(at..end, piece);
        }
        bytes
    })
}
