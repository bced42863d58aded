//! Writes files atomically: after a failure or a crash, a file has either its old or its new content.
//!
//! The content goes to a draft beside the file, which then takes its name. So the folder must be writable, and other
//! hard links keep the old content. In other respects, this is like a write in place: symbolic links are followed, a
//! file keeps its permissions and, where possible, its owner, and a read-only file is refused. Pipes, devices and
//! open descriptors such as `/dev/stdout` cannot be replaced, and are written directly.

use std::collections::BTreeSet;
use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::{DirBuilderExt, MetadataExt, OpenOptionsExt, fchown};
use std::path::{Path, PathBuf};

use tempfile::TempPath;

use crate::{Error, Result};

/// The permissions of a new file that holds no secret.
pub const PUBLIC: u32 = 0o644;

/// Creates `folder` and its parents, readable only by their owner.
pub fn private_folder(folder: &Path) -> io::Result<()> {
    fs::DirBuilder::new().recursive(true).mode(0o700).create(folder)
}

/// Like [`replace`], for a file that holds no secret, and with an error that names it.
///
/// # Errors
/// `Config`: the file cannot be written. Then it is unchanged.
pub fn write(path: &Path, content: impl AsRef<[u8]>) -> Result<()> {
    replace(path, content.as_ref(), PUBLIC).map_err(unwritable(path))
}

/// Replaces the content of `path`. A new file gets the permissions `mode`.
///
/// # Errors
/// If the file cannot be written. Then `path` is unchanged.
pub fn replace(path: &Path, content: &[u8], mode: u32) -> io::Result<()> {
    let Some(Replacement { draft, file }) = Replacement::prepare(path, content, mode)? else { return Ok(()) };
    draft.persist(&file)?;
    sync(folder_of(&file))
}

/// Creates `path` with `content` and permissions `mode`. Fails with `AlreadyExists` if the file exists.
pub(crate) fn create(path: &Path, content: &[u8], mode: u32) -> io::Result<()> {
    write_draft(path, content, mode, None)?.persist_noclobber(path)?;
    sync(folder_of(path))
}

/// Files that belong together. None is replaced until all are on the disk, so a failed write leaves the old set whole.
/// Only a crash during the renames of [`Batch::commit`] can mix old and new files.
#[derive(Default)]
#[must_use = "nothing is replaced without a commit"]
pub struct Batch {
    replacements: Vec<Replacement>,
    obsolete: Vec<PathBuf>,
}

impl Batch {
    /// Writes the draft of a file, and creates its folder. A new file gets the permissions `mode`.
    ///
    /// # Errors
    /// `Config`: the file cannot be written.
    pub fn add(&mut self, path: &Path, content: impl AsRef<[u8]>, mode: u32) -> Result<()> {
        let prepared = fs::create_dir_all(folder_of(path))
            .and_then(|()| Replacement::prepare(path, content.as_ref(), mode));
        self.replacements.extend(prepared.map_err(unwritable(path))?);
        Ok(())
    }

    /// Deletes a file of the old set once the new one is in place.
    pub(crate) fn remove(&mut self, path: PathBuf) {
        self.obsolete.push(path);
    }

    /// # Errors
    /// `Config`: a file cannot be renamed or deleted.
    pub fn commit(self) -> Result<()> {
        let mut folders = BTreeSet::new();
        for Replacement { draft, file } in self.replacements {
            draft.persist(&file).map_err(|failed| unwritable(&file)(failed.error))?;
            folders.insert(folder_of(&file).to_owned());
        }
        folders.iter().try_for_each(|folder| sync(folder).map_err(unwritable(folder)))?;
        self.obsolete.iter().try_for_each(|file| fs::remove_file(file).map_err(unwritable(file)))
    }
}

/// A complete draft, which is deleted when dropped, and the file that it is to replace.
struct Replacement {
    draft: TempPath,
    file: PathBuf,
}

impl Replacement {
    /// Returns none if `path` is a stream, which has then received the content.
    fn prepare(path: &Path, content: &[u8], mode: u32) -> io::Result<Option<Self>> {
        // This also fails for links that form a circle.
        let old = match fs::metadata(path) {
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            old => Some(old?),
        };
        let is_descriptor = |path: &Path| path.starts_with("/dev/fd") || path.starts_with("/proc/self/fd");
        let mut file = path.to_owned();
        while !is_descriptor(&file) && file.is_symlink() {
            file = folder_of(&file).join(file.read_link()?);
        }
        if is_descriptor(&file) || old.as_ref().is_some_and(|old| !old.is_file()) {
            return fs::write(path, content).map(|()| None);
        }
        if old.as_ref().is_some_and(|old| old.permissions().readonly()) {
            return Err(io::Error::new(ErrorKind::PermissionDenied, "it is read-only"));
        }
        Ok(Some(Self { draft: write_draft(&file, content, mode, old.as_ref())?, file }))
    }
}

fn write_draft(path: &Path, content: &[u8], mode: u32, old: Option<&Metadata>) -> io::Result<TempPath> {
    // Nobody else may open the draft before it has the old file's permissions.
    let mode = if old.is_some() { 0o600 } else { mode };
    // With `tempfile_in`, errors would name the draft, which means nothing to the user.
    let open = |draft: &Path| OpenOptions::new().write(true).create_new(true).mode(mode).open(draft);
    let draft = tempfile::Builder::new().suffix(".new").make_in(folder_of(path), open);
    let (mut file, draft) = draft.map_err(blame_folder)?.into_parts();
    if let Some(old) = old {
        // Only root can give a file away, and some file systems have neither owners nor permissions.
        let _ = fchown(&file, None, Some(old.gid()));
        let _ = fchown(&file, Some(old.uid()), None);
        let _ = file.set_permissions(old.permissions());
    }
    file.write_all(content)?;
    file.sync_all()?;
    Ok(draft)
}

/// The file itself may well be writable.
fn blame_folder(error: io::Error) -> io::Error {
    match error.kind() {
        kind @ ErrorKind::PermissionDenied => io::Error::new(kind, format!("its folder: {error}")),
        _ => error,
    }
}

fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Makes the names in a folder durable, unless it is unreadable or its file system cannot do that.
pub fn sync(folder: &Path) -> io::Result<()> {
    File::open(folder).and_then(|folder| folder.sync_all()).or_else(|error| match error.kind() {
        ErrorKind::PermissionDenied | ErrorKind::InvalidInput | ErrorKind::Unsupported => Ok(()),
        _ => Err(error),
    })
}

fn unwritable(path: &Path) -> impl Fn(io::Error) -> Error {
    move |error| Error::Config(format!("{} cannot be written: {error}", path.display()))
}
