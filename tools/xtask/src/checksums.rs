//! Sets of files, and their checksums in the format of `sha256sum`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Result;
use sha2::{Digest, Sha256};

use crate::workspace::{files_in, read};

/// Contents by relative path.
pub type Files = BTreeMap<String, Vec<u8>>;

pub fn sha256(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

pub fn list(files: &Files) -> String {
    files.iter().map(|(name, content)| format!("{}  {name}\n", sha256(content))).collect()
}

/// The file names in a list.
pub fn names(list: &str) -> impl Iterator<Item = &str> {
    list.lines().filter_map(|line| Some(line.split_once("  ")?.1))
}

/// Reads the files in a folder and below it.
pub fn read_folder(folder: &Path) -> Result<Files> {
    read_below(folder, &files_in(folder)?)
}

/// Reads the files, and names each by its path in the folder.
pub fn read_below(folder: &Path, paths: &[PathBuf]) -> Result<Files> {
    let entry = |path: &Path| Ok((path.strip_prefix(folder)?.to_string_lossy().into_owned(), read(path)?));
    paths.iter().map(|path| entry(path)).collect()
}
