//! Documents as the node's own pages read and keep them for a member, under the limits that hold over HTTP.

use plenary_core::Digest;
use tokio::time::Instant;

use super::Documents;
use crate::{challenge::Requester, fault::Fault, reason::Reason, view::DocumentView};

impl Documents {
    /// The size of a document, if it is here and `reader` may have it.
    ///
    /// One that no record names is for whoever knows its digest: they could name it in a record of their own.
    pub fn size_for(&self, reader: &Requester, digest: &Digest) -> Option<u64> {
        let size = self.shelf.size(digest)?;
        let readable = self.find(digest, &self.known(digest).ok()?).ok()?;
        readable.is_none_or(|it| it.may_be_read_by(reader, self.view.as_ref()).unwrap_or(false)).then_some(size)
    }

    /// The same document's bytes, unless they are more than `limit`.
    pub fn read_for(&self, reader: &Requester, digest: &Digest, limit: usize) -> Option<Vec<u8>> {
        let size = usize::try_from(self.size_for(reader, digest)?).ok().filter(|size| *size <= limit)?;
        self.shelf.read(digest, 0, size).ok()?
    }

    /// The files themselves, for who sees to it that only their readers learn of them.
    pub fn shelf(&self) -> &plenary_shelf::Shelf {
        &self.shelf
    }

    /// Keeps what a member has written, until a record names it or it is forgotten.
    pub fn keep_for(&self, writer: &Requester, bytes: &[u8]) -> Result<Digest, Fault> {
        let (digest, size) = (Digest::of(bytes), u64::try_from(bytes.len()).unwrap_or(u64::MAX));
        let cannot_keep = |_| Fault::new(Reason::NO_ROOM, "the node cannot keep the text");
        let known = self.view.document(&digest)?;
        if known.erased_by.is_some() {
            return Err(Fault::new(Reason::DOCUMENT_ERASED, "the same text was erased by a record"));
        }
        if self.holds(&digest, known.named.is_empty().then_some(writer)).map_err(cannot_keep)? {
            return Ok(digest);
        }
        if !self.uploads.allows(writer, size, Instant::now()) {
            return Err(Fault::new(Reason::NO_ROOM, "you have sent as much as a node keeps in a day without a record"));
        }
        self.uploads.count(writer, size, Instant::now());
        let kept = self
            .shelf
            .arrive(&digest, size, 0)
            .and_then(|mut arrival| arrival.write(bytes).and_then(|()| arrival.finish()));
        kept.map(|()| digest).map_err(cannot_keep)
    }

    /// Destroys a file that was sent only to be read once, unless a record names it, or one that is unread may.
    pub fn discard(&self, digest: &Digest) {
        let is_pending = || self.pending.iter().flat_map(|it| it.documents()).any(|it| it.digest.0 == *digest);
        let is_unnamed = |known: DocumentView| known.named.is_empty() && known.awaited.is_none() && !known.is_partial;
        // What stays is forgotten within a day.
        drop(self.shelf.forget(digest, |_| !is_pending() && self.known(digest).is_ok_and(is_unnamed)));
    }
}
