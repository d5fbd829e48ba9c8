//! A file that a record names: what it is, its fingerprint, and where this node hands it out.

use plenary_core::Digest;
use plenary_procedure::values::{Document, document};
use plenary_rpc::answer::RecordLine;

use crate::page::{PageError, PageRequest, request::params};

/// The longest text that a page shows in place.
const SHOWN_BYTES_MAX: usize = 8 << 10;

/// A file, known by its fingerprint.
pub(crate) struct File {
    /// Its name, if it has one.
    pub(crate) name: String,
    /// Its media type.
    pub(crate) media_type: String,
    /// Its size.
    pub(crate) size: String,
    /// SHA-256 of its bytes.
    pub(crate) digest: String,
    /// Where the visitor gets it from this node; none if it is not here, or not for them.
    pub(crate) path: Option<String>,
    /// The page of the redaction that has erased it, which names what stands in its place.
    pub(crate) redaction: Option<String>,
    /// What it says, if it is a short text and the visitor has signed in.
    pub(crate) text: Option<String>,
}

impl File {
    /// The file as a record names it.
    pub(crate) fn of(document: &Document, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let (digest, visitor) = (&document.digest.0, request.address.visitor.as_ref());
        let is_offered = request.offers(digest)?
            || visitor.is_some_and(|it| it.workplace.documents.size_for(it.member(), digest).is_some());
        let reader = visitor.filter(|_| document.media_type.0.as_str() == "text/plain");
        let bytes = reader.and_then(|it| it.workplace.documents.read_for(it.member(), digest, SHOWN_BYTES_MAX));
        let erased_by = if is_offered { None } else { request.reader.view().erased_by(digest)? };
        Ok(Self {
            // It is gone from the pages of the past too, which do not have that record.
            redaction: erased_by.map(|record| request.paths.at(None).to("records", record)),
            name: document.name.as_ref().map_or_else(|| "File without a name".to_owned(), ToString::to_string),
            media_type: document.media_type.to_string(),
            size: size(document.bytes),
            digest: document.digest.to_string(),
            text: bytes.and_then(|bytes| String::from_utf8(bytes).ok()),
            path: is_offered.then(|| format!("/documents/{}", document.digest)),
        })
    }

    /// The file with this fingerprint, as the first record that names it does.
    pub(crate) fn find(digest: &Digest, request: &PageRequest<'_>) -> Result<Option<Self>, PageError> {
        let naming = params([("document", digest.to_string().into())]);
        let Some(first) = request.first::<RecordLine>("ledger_listRecords", naming, 1)?.items.pop() else {
            return Ok(None);
        };
        let named = request.record(first.id)?.map_or_default(|record| document::named(&record.body));
        named
            .iter()
            .find(|document| document.digest.0 == *digest)
            .map(|document| Self::of(document, request))
            .transpose()
    }

    /// The fingerprint's digits in groups of eight, to be compared by eye.
    pub(crate) fn groups(&self) -> Vec<&str> {
        let digits = self.digest.strip_prefix("sha256:").unwrap_or(&self.digest);
        (0..digits.len()).step_by(8).filter_map(|at| digits.get(at..at.saturating_add(8))).collect()
    }
}

/// A size as people read it.
fn size(bytes: u64) -> String {
    match bytes {
        0..10_000 => format!("{bytes} bytes"),
        10_000..10_000_000 => format!("{} kB", bytes.div_euclid(1_000)),
        _ => format!("{} MB", bytes.div_euclid(1_000_000)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_rounded_down() {
        for (bytes, words) in [(9_999, "9999 bytes"), (84_213, "84 kB"), (12_900_000, "12 MB")] {
            assert_eq!(size(bytes), words);
        }
    }
}
