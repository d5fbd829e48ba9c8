//! The office's own files: for their owner alone, and replaced in one step.

use std::{
    fs::{self, DirBuilder, File},
    io,
    os::unix::fs::DirBuilderExt as _,
    path::Path,
};

use serde::{Serialize, de::DeserializeOwned};

use crate::error::OfficeError;

fn failed(path: &Path, error: impl Into<io::Error>) -> OfficeError {
    OfficeError::File { path: path.to_owned(), error: error.into() }
}

pub(crate) fn read(path: &Path) -> Result<Option<String>, OfficeError> {
    match fs::read_to_string(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        read => read.map(Some).map_err(|error| failed(path, error)),
    }
}

pub(crate) fn write(path: &Path, text: &str) -> Result<(), OfficeError> {
    let (folder, new) = (path.parent().unwrap_or(path), path.with_added_extension("new"));
    let write = || {
        if !folder.exists() {
            DirBuilder::new().recursive(true).mode(0o700).create(folder)?;
            File::open(folder.join(".."))?.sync_all()?;
        }
        fs::write(&new, text)?;
        File::open(&new)?.sync_all()?;
        fs::rename(&new, path)?;
        File::open(folder)?.sync_all()
    };
    write().map_err(|error| failed(path, error))
}

pub(crate) fn load<T: DeserializeOwned>(path: &Path) -> Result<Option<T>, OfficeError> {
    // The reader's own message would quote the file, which may hold a secret.
    read(path)?
        .map(|text| serde_json::from_str(&text).map_err(|_| failed(path, io::ErrorKind::InvalidData)))
        .transpose()
}

pub(crate) fn save(path: &Path, value: &impl Serialize) -> Result<(), OfficeError> {
    write(path, &serde_json::to_string(value).map_err(|error| failed(path, error))?)
}
