//! How many signatures a core verifies in a second of its time: the yardstick of the other figures.
//!
//! On a shared machine that changes by a third from one second to the next, so it is also taken while records flow.

use std::{
    hint::black_box,
    sync::mpsc::{self, RecvTimeoutError},
    thread::{self, JoinHandle},
    time::Duration,
};

use ed25519_dalek::{Signature, Signer as _, SigningKey, VerifyingKey};
use plenary_core::Digest;

use super::host::thread_time;
use crate::problem::Problem;

/// Bytes of a message that is verified.
const MESSAGE_BYTES: usize = 300;

/// How many keys sign.
const KEYS: u16 = 256;

/// In a build without frame pointers, where in a page of memory the stack stands changes the time by up to a fifth,
/// and is chance. So the page is tried in as many places, and the fastest counts.
const PLACES: usize = 4;
const PAGE_BYTES: usize = 4_096;

/// The signatures that are verified in one place at a time.
const IN_A_ROW: u64 = 4;

/// How long they are verified on a machine that does nothing else.
const ALONE: Duration = Duration::from_secs(1);

/// The pause between two rounds beside other work, which thus loses less than a hundredth of a core.
const PAUSE: Duration = Duration::from_millis(100);

/// Verifies now and then, until it is read or dropped.
pub struct Gauge {
    stop: mpsc::Sender<()>,
    thread: JoinHandle<Result<u64, Problem>>,
}

impl Gauge {
    /// Begins to.
    pub fn start() -> Self {
        let (stop, stopped) = mpsc::channel();
        let goes_on = move |_| stopped.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout);
        Self { stop, thread: thread::spawn(move || measure(goes_on)) }
    }

    /// The signatures that a core has verified in a second since.
    pub fn read(self) -> Result<u64, Problem> {
        drop(self.stop);
        self.thread.join().map_err(|_| Problem::Defect("a thread that verifies was lost"))?
    }
}

/// The same of the next second.
pub fn verified_per_second() -> Result<u64, Problem> {
    measure(|spent| spent < ALONE)
}

/// Verifies round after round; `goes_on` is told the time that they have taken.
fn measure(goes_on: impl Fn(Duration) -> bool) -> Result<u64, Problem> {
    let signed = Vec::from_iter((0..KEYS).map(sign));
    let (mut next, mut spent, mut verified) = (signed.iter().cycle(), [Duration::ZERO; PLACES], 0_u64);
    let mut verify = |count| {
        let mut some = (0..count).zip(&mut next);
        let are_right =
            some.all(|(_, (key, message, signature))| black_box(key).verify_strict(message, signature).is_ok());
        if are_right { Ok(()) } else { Err(Problem::Defect("a signature of the benchmark does not verify")) }
    };
    while verified == 0 || goes_on(spent.iter().sum()) {
        // The first after a pause has to fetch the code and its tables.
        verify(1)?;
        for (place, spent) in spent.iter_mut().enumerate() {
            let begun = thread_time();
            lower(place, &mut || verify(IN_A_ROW))?;
            *spent = spent.saturating_add(thread_time().saturating_sub(begun));
        }
        verified = verified.saturating_add(IN_A_ROW);
    }
    let least = spent.iter().min().map_or(0, Duration::as_nanos);
    let per_second = u128::from(verified).saturating_mul(1_000_000_000).checked_div(least);
    Ok(per_second.and_then(|rate| u64::try_from(rate).ok()).unwrap_or_default())
}

fn sign(number: u16) -> (VerifyingKey, Vec<u8>, Signature) {
    let secret = SigningKey::from_bytes(Digest::of(&number.to_be_bytes()).as_bytes());
    let message: Vec<u8> = number.to_be_bytes().into_iter().cycle().take(MESSAGE_BYTES).collect();
    let signature = secret.sign(&message);
    (secret.verifying_key(), message, signature)
}

/// Does `work` so many places further down the stack.
#[inline(never)]
fn lower<T>(places: usize, work: &mut dyn FnMut() -> T) -> T {
    let room = [0_u8; PAGE_BYTES / PLACES];
    black_box(&room);
    let done = match places.checked_sub(1) {
        Some(fewer) => lower(fewer, work),
        None => work(),
    };
    black_box(&room);
    done
}
