//! The messages with which a node that has fallen behind gets certified blocks from others; a backup is made of them, too.

use plenary_consensus::CommitCertificate;
use plenary_core::{
    Block, CodecError, Height,
    codec::{self, byte_strings::ByteString},
};
use plenary_store::View;
use serde::{Deserialize, Serialize};

/// The longest request, in bytes.
const REQUEST_BYTES_MAX: usize = 64;

/// The longest answer, in bytes; a block and its certificate always fit.
pub(crate) const ANSWER_BYTES_MAX: usize = 4 * 1_048_576;

/// The most blocks of one answer.
pub(crate) const ANSWER_BLOCKS_MAX: usize = 256;

/// The bytes of two lengths.
const OVERHEAD: usize = 16;

/// "Send me the blocks from this height on."
#[derive(Clone, Copy, Debug, Eq, PartialEq, Serialize, Deserialize)]
pub(crate) struct Request {
    /// The first height wanted.
    pub(crate) from: Height,
}

impl Request {
    pub(crate) fn encode(self) -> Result<Vec<u8>, CodecError> {
        codec::encode::<REQUEST_BYTES_MAX, Self>(&self)
    }

    pub(crate) fn decode(bytes: &[u8]) -> Result<Self, CodecError> {
        codec::decode::<REQUEST_BYTES_MAX, Self>(bytes)
    }
}

/// Encoded blocks and their certificates, from the height asked for on.
#[derive(Debug, Default, Serialize)]
pub(crate) struct Answer(Vec<(ByteString, ByteString)>);

impl Answer {
    /// As many blocks of a ledger from a height on as `bytes_max` has room for, and the height after them.
    pub(crate) fn of(
        view: &View<'_>,
        from: Height,
        bytes_max: usize,
    ) -> Result<(Self, Option<Height>), plenary_store::Error> {
        let mut answer = Self::default();
        let mut next = Some(from.max(Height::GENESIS.next().unwrap_or_default()));
        while let Some(height) = next {
            let (Some(block), Some(certificate)) = (view.block(height)?, view.certificate(height)?) else { break };
            let Ok(block) = block.encode() else { break };
            if !answer.push(block, certificate, bytes_max) {
                break;
            }
            next = height.next();
        }
        Ok((answer, next))
    }

    /// Adds a block if it is the first, or if `bytes_max` has room for it; whether it did.
    pub(crate) fn push(&mut self, block: Vec<u8>, certificate: Vec<u8>, bytes_max: usize) -> bool {
        let bytes_max = if self.0.is_empty() { ANSWER_BYTES_MAX } else { bytes_max.min(ANSWER_BYTES_MAX) };
        let pair = (ByteString(block), ByteString(certificate));
        let fits = self.size().saturating_add(size(&pair)) <= bytes_max && self.0.len() < ANSWER_BLOCKS_MAX;
        if fits {
            self.0.push(pair);
        }
        fits
    }

    /// The most bytes that its encoding has.
    fn size(&self) -> usize {
        self.0.iter().map(size).fold(OVERHEAD, usize::saturating_add)
    }

    pub(crate) fn encode(&self) -> Result<Vec<u8>, CodecError> {
        let mut bytes = Vec::with_capacity(self.size());
        codec::append::<ANSWER_BYTES_MAX, Self>(self, &mut bytes).map(|()| bytes)
    }

    /// Reads an answer; the certificates are not verified yet.
    pub(crate) fn decode(bytes: &[u8]) -> Result<Vec<(Block, CommitCertificate)>, CodecError> {
        let read =
            |[block, certificate]: [&[u8]; 2]| Ok((Block::decode(block)?, CommitCertificate::decode(certificate)?));
        codec::split_pairs::<ANSWER_BYTES_MAX>(bytes)?.into_iter().map(read).collect()
    }
}

fn size((ByteString(block), ByteString(certificate)): &(ByteString, ByteString)) -> usize {
    block.len().saturating_add(certificate.len()).saturating_add(OVERHEAD)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_is_bounded() {
        for (bytes_max, blocks) in [(usize::MAX, 3), (3_000_000, 2), (1_048_576, 1)] {
            let mut answer = Answer::default();
            while answer.push(vec![0; 1_048_576], vec![0; 1_000], bytes_max) {}
            assert_eq!(answer.0.len(), blocks);
            assert!(answer.encode().unwrap().len() <= ANSWER_BYTES_MAX);
        }
        let mut small = Answer::default();
        while small.push(vec![0; 10], vec![0; 10], ANSWER_BYTES_MAX) {}
        assert_eq!(small.0.len(), ANSWER_BLOCKS_MAX);
    }

    #[test]
    fn malformed_answers_are_refused() {
        assert_eq!(Answer::decode(&[0xff; 9]).unwrap_err(), CodecError::Malformed);
        let nonsense = Answer(vec![(ByteString(vec![1, 2, 3]), ByteString(vec![4]))]).encode().unwrap();
        // Released programs write lists of numbers.
        assert_eq!(nonsense, codec::encode::<64, _>(&vec![(vec![1_u8, 2, 3], vec![4_u8])]).unwrap());
        assert_eq!(Answer::decode(&nonsense).unwrap_err(), CodecError::Malformed);
        assert_eq!(Request::decode(&[0; 9]), Err(CodecError::Trailing(1)));
    }
}
