//! Reads the files that a user names.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

/// What [`peek`] has taken from streams, which can be read only once.
static PEEKED: Mutex<BTreeMap<PathBuf, Vec<u8>>> = Mutex::new(BTreeMap::new());

/// Reads a file, or standard input if `path` is `-`.
pub fn read(path: &Path) -> io::Result<Vec<u8>> {
    if let Some(bytes) = PEEKED.lock().unwrap_or_else(PoisonError::into_inner).remove(path) {
        return Ok(bytes);
    }
    if path.as_os_str() != "-" {
        return fs::read(path);
    }
    let mut bytes = Vec::new();
    io::stdin().read_to_end(&mut bytes).map(|_| bytes)
}

/// Like [`read`]. The next read returns the same bytes, even from a pipe or after the file has changed.
pub fn peek(path: &Path) -> io::Result<Vec<u8>> {
    let bytes = read(path)?;
    PEEKED.lock().unwrap_or_else(PoisonError::into_inner).insert(path.into(), bytes.clone());
    Ok(bytes)
}
