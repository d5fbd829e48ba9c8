//! The files that a record names, while it is passed from hand to hand.
//!
//! Whoever sends the record in the end has not chosen them. So they are left at the first signer's node, which keeps
//! them for a day, and go along in a folder beside the record, where the other signers can read them too.

use std::{
    fs,
    path::{Path, PathBuf},
};

use plenary_core::{Digest, Object};
use plenary_input::media_type;
use plenary_procedure::values::{Document, document::named};

use crate::{
    client::session::Session,
    files,
    problem::Problem,
    screen::Screen,
    submission::{document, transfer},
};

fn folder(record: &Path) -> PathBuf {
    record.with_added_extension("files")
}

fn place(record: &Path, file: &Document) -> PathBuf {
    folder(record).join(file.digest.0.to_hex() + &media_type::ending(&file.media_type.to_string()))
}

/// Puts the files of this command beside the record that names them.
pub fn enclose(record: &Path, body: &Object, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<(), Problem> {
    for file in named(body) {
        let Some(source) = session.file(&file.digest.0) else { continue };
        files::make_folder(&folder(record))?;
        let copy = place(record, &file);
        fs::copy(source, &copy).map_err(|error| Problem::file(&copy, error))?;
        screen.say(&format!("enclosed   {}: pass its folder on with the record", copy.display()));
    }
    Ok(())
}

/// Leaves them at the node as well, in case the record alone is passed on.
pub fn leave(body: &Object, session: &Session<'_>, screen: &mut Screen<'_>) {
    if let Err(problem) = transfer::put_waiting(body, session, screen) {
        screen.warn(&[format!("the files are in that folder alone: {problem}")]);
    }
}

/// Finds the files beside a record, so that they are sent with it.
pub fn find(record: &Path, body: &Object, session: &Session<'_>) -> Result<(), Problem> {
    for file in named(body).iter().filter(|file| place(record, file).exists()) {
        let path = place(record, file);
        if Digest::of(&files::read_file(&path, document::BYTES_MAX)?) != file.digest.0 {
            let what = format!("{} was changed after the record was signed", path.display());
            return Err(Problem::usage(what, "ask the first signer for the file as it was"));
        }
        session.note_file(file.digest.0, &path);
    }
    Ok(())
}

/// Fetches the files of a pending record from the node, and puts them beside it.
pub fn fetch(record: &Path, body: &Object, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<(), Problem> {
    for file in named(body).iter().filter(|file| !place(record, file).exists()) {
        files::make_folder(&folder(record))?;
        match transfer::fetch(&file.digest.0, &place(record, file), session) {
            Ok(_) => screen.say(&format!("enclosed   {}", place(record, file).display())),
            Err(problem) => screen.warn(&[format!("the file {} has not come: {problem}", file.digest)]),
        }
    }
    Ok(())
}
