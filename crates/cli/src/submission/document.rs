//! Documents: a file on this machine, as a record names it.

use std::path::{Path, PathBuf};

use plenary_input::media_type;
use plenary_procedure::values::{Document, Text, Title};
use plenary_verifier::receipt::FileIdentity;

use crate::{
    args::values::parse, client::session::Session, files::read_file, problem::Problem, screen::Screen,
    submission::hygiene, text::plain,
};

/// The largest document that is hashed, in bytes.
pub const BYTES_MAX: usize = 1 << 30;

/// Hashes a file that a record is to name, and that is sent once the record is final.
///
/// The digest stands for ever and the file goes to every node, so it is said before what should not be in it.
pub fn read(file: &Path, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Document, Problem> {
    let bytes = read_file(file, BYTES_MAX)?;
    let limit = session.document_limit()?;
    if limit < u64::try_from(bytes.len()).unwrap_or(u64::MAX) {
        let what = format!("{} has {} bytes, and the node keeps files of {limit}", file.display(), bytes.len());
        let remedy = "give a smaller file, or ask who runs the nodes to raise documents.largest_mib";
        return Err(Problem::usage(what, remedy));
    }
    hygiene::warn(file, &bytes, screen);
    take(file, &bytes, session, screen)
}

/// Hashes what is in a file, or will be once the record is sent.
pub fn take(file: &Path, bytes: &[u8], session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Document, Problem> {
    let document = describe(file, bytes, screen)?;
    session.note_file(document.digest.0, file);
    Ok(document)
}

/// Hashes a file, and says so.
pub fn hash(file: &Path, screen: &mut Screen<'_>) -> Result<Document, Problem> {
    describe(file, &read_file(file, BYTES_MAX)?, screen)
}

/// A file as a record names it: its name stays here, since file names often hold those of people.
fn describe(file: &Path, bytes: &[u8], screen: &mut Screen<'_>) -> Result<Document, Problem> {
    let identity = FileIdentity::of(bytes);
    screen.say(&format!("hashed     {}: {identity}", plain(&file.display().to_string())));
    let media_type: Title = parse("the media type", media_type::of(file))?;
    Ok(Document { digest: Text(identity.digest), bytes: identity.bytes, media_type: Text(media_type), name: None })
}

/// Hashes several files, in their order.
pub fn read_all(files: &[PathBuf], session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Vec<Document>, Problem> {
    files.iter().map(|file| read(file, session, screen)).collect()
}

/// Hashes a file, if one is given.
pub fn read_optional(
    file: Option<&Path>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Option<Document>, Problem> {
    file.map(|file| read(file, session, screen)).transpose()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::screen::Form;

    #[test]
    fn a_file_is_named_by_its_digest_and_not_by_its_name() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("Jane Doe.PDF");
        std::fs::write(&path, "abc").unwrap();
        let (mut data, mut talk) = (Vec::new(), Vec::new());
        let document = hash(&path, &mut Screen::new(&mut data, &mut talk, Form::default())).unwrap();
        assert_eq!(
            serde_json::to_string(&document).unwrap(),
            "{\"digest\":\"sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad\",\"bytes\":3,\
             \"media_type\":\"application/pdf\"}"
        );
    }
}
