//! Writes files atomically: after a crash, a file has either its old or its new content.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::Path;

use tempfile::NamedTempFile;

/// Creates `folder` and its parents, readable only by their owner.
pub(crate) fn private_folder(folder: &Path) -> io::Result<()> {
    fs::DirBuilder::new().recursive(true).mode(0o700).create(folder)
}

/// Replaces `path` by `content` with permissions `mode`.
///
/// # Errors
/// If the file cannot be written. Then `path` is unchanged.
pub fn replace(path: &Path, content: &[u8], mode: u32) -> io::Result<()> {
    write_draft(path, content, mode)?.persist(path)?;
    sync_folder(path)
}

/// Creates `path` with `content` and permissions `mode`. Fails with `AlreadyExists` if the file exists.
pub(crate) fn create(path: &Path, content: &[u8], mode: u32) -> io::Result<()> {
    write_draft(path, content, mode)?.persist_noclobber(path)?;
    sync_folder(path)
}

fn write_draft(path: &Path, content: &[u8], mode: u32) -> io::Result<NamedTempFile> {
    let folder = path.parent().ok_or(io::ErrorKind::InvalidInput)?;
    // With `tempfile_in`, errors would name the draft, which means nothing to the user.
    let open = |draft: &Path| OpenOptions::new().write(true).create_new(true).mode(mode).open(draft);
    let draft = tempfile::Builder::new().suffix(".new").make_in(folder, open)?;
    draft.as_file().write_all(content)?;
    draft.as_file().sync_all()?;
    Ok(draft)
}

fn sync_folder(path: &Path) -> io::Result<()> {
    match path.parent() {
        Some(folder) if !folder.as_os_str().is_empty() => File::open(folder)?.sync_all(),
        _ => Ok(()),
    }
}
