//! A file that exists while the chain is ready for requests.

use std::fs;
use std::path::{Path, PathBuf};

use mars_client::Error;
use mars_client::io::atomic_file;
use serde_json::Value;

pub struct ReadyFile(PathBuf);

impl ReadyFile {
    /// Removes the file of an earlier run that was killed.
    pub fn clear(path: &Path) -> Result<(), Error> {
        match fs::remove_file(path) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(file_error(path, &error)),
            _ => Ok(()),
        }
    }

    pub fn write(path: &Path, content: &Value) -> Result<Self, Error> {
        let text = format!("{content:#}\n");
        atomic_file::replace(path, text.as_bytes(), atomic_file::PUBLIC)
            .map_err(|error| file_error(path, &error))?;
        Ok(Self(path.to_owned()))
    }
}

pub fn file_error(path: &Path, error: &std::io::Error) -> Error {
    Error::config(format!("ready file {}: {error}", path.display()))
}

impl Drop for ReadyFile {
    fn drop(&mut self) {
        // It may have been deleted already.
        let _ = fs::remove_file(&self.0);
    }
}
