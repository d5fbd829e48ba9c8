//! SHA-256 of bytes that come in parts, by whichever library is faster on this processor.
//!
//! `sha2` uses the processor's SHA instructions. Xeons before Ice Lake have none, and there `ring`'s assembly takes
//! little more than half its time. It is behind a feature, so that others can use this crate without a C compiler.

use sha2::Digest as _;

/// A SHA-256 in the making.
#[derive(Clone)]
pub struct Sha256(Library);

#[derive(Clone)]
enum Library {
    Sha2(sha2::Sha256),
    #[cfg(feature = "ring")]
    Ring(ring::digest::Context),
}

impl Default for Sha256 {
    #[inline]
    fn default() -> Self {
        #[cfg(feature = "ring")]
        if is_ring_faster() {
            return Self::by_ring();
        }
        Self::by_sha2()
    }
}

impl Sha256 {
    #[inline]
    fn by_sha2() -> Self {
        Self(Library::Sha2(sha2::Sha256::new()))
    }

    #[cfg(feature = "ring")]
    fn by_ring() -> Self {
        Self(Library::Ring(ring::digest::Context::new(&ring::digest::SHA256)))
    }

    /// Takes in the next bytes.
    #[inline]
    pub fn update(&mut self, bytes: &[u8]) {
        match &mut self.0 {
            Library::Sha2(state) => state.update(bytes),
            #[cfg(feature = "ring")]
            Library::Ring(state) => state.update(bytes),
        }
    }

    /// The SHA-256 of all that was taken in.
    #[inline]
    pub fn finish(self) -> [u8; 32] {
        match self.0 {
            Library::Sha2(state) => state.finalize().into(),
            #[cfg(feature = "ring")]
            Library::Ring(state) => {
                let mut bytes = [0; 32];
                bytes.copy_from_slice(state.finish().as_ref());
                bytes
            }
        }
    }
}

#[cfg(feature = "ring")]
#[inline]
fn is_ring_faster() -> bool {
    cfg_select! {
        target_arch = "x86_64" => { !std::arch::is_x86_feature_detected!("sha") }
        _ => { false }
    }
}

#[cfg(all(test, feature = "ring"))]
mod tests {
    use super::*;

    /// Validators with different processors must agree, so both run here, whichever this one would take.
    #[test]
    fn both_libraries_give_the_same_wherever_the_bytes_are_cut() {
        let bytes = Vec::from_iter(0..=u8::MAX);
        for whole in (0..=bytes.len()).map(|length| &bytes[..length]) {
            for (beginning, rest) in (0..=whole.len()).map(|cut| whole.split_at(cut)) {
                for mut state in [Sha256::by_sha2(), Sha256::by_ring()] {
                    state.update(beginning);
                    assert_eq!(state.clone().finish(), sha2::Sha256::digest(beginning).0);
                    state.update(rest);
                    assert_eq!(state.finish(), sha2::Sha256::digest(whole).0);
                }
            }
        }
    }
}
