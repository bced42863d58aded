//! Keeps compiled code on disk across restarts.
//!
//! The code cache neither writes atomically nor syncs, and it executes what it reads. A crash can therefore
//! leave a file that it rejects forever, or one with holes. So a file that has been loaded once gets a seal
//! with its CRC, and a start deletes every file that does not match its seal. Those are compiled again on use.

use std::collections::HashSet;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use cosmwasm_std_vm::Checksum;
use flate2::CrcWriter;

/// The extension that the code cache gives to compiled code.
const MODULE: &str = "module";
const SEAL: &str = "crc";

/// The folder with compiled code.
pub(super) struct Compiled {
    folder: PathBuf,
    /// The codes that have been loaded since the start.
    loaded: Mutex<HashSet<Checksum>>,
}

impl Compiled {
    /// Deletes everything in `folder` except intact compiled code.
    pub(super) fn open(folder: PathBuf) -> io::Result<Self> {
        let files = files(&folder)?;
        let intact: HashSet<&PathBuf> = files.iter().filter(|file| is_intact(file)).collect();
        for file in files.iter().filter(|file| !intact.contains(&file.with_extension(MODULE))) {
            fs::remove_file(file)?;
        }
        Ok(Self { folder, loaded: Mutex::default() })
    }

    /// Keeps a code that the cache has loaded successfully for the next start.
    pub(super) fn keep(&self, checksum: Checksum) {
        if self.loaded.lock().unwrap_or_else(PoisonError::into_inner).insert(checksum) {
            // Without a seal, the code is only compiled again.
            let _ = self.seal(&checksum);
        }
    }

    fn seal(&self, checksum: &Checksum) -> io::Result<()> {
        let name = Path::new(&checksum.to_hex()).with_extension(MODULE);
        for module in files(&self.folder)?.iter().filter(|file| file.ends_with(&name)) {
            let seal = module.with_extension(SEAL);
            if !seal.exists() {
                fs::write(seal, crc(module)?)?;
            }
        }
        Ok(())
    }
}

fn is_intact(file: &Path) -> bool {
    let matches = |seal: Vec<u8>| crc(file).is_ok_and(|crc| seal == crc);
    file.extension().is_some_and(|extension| extension == MODULE)
        && fs::read(file.with_extension(SEAL)).is_ok_and(matches)
}

fn crc(file: &Path) -> io::Result<[u8; 4]> {
    let mut writer = CrcWriter::new(io::sink());
    io::copy(&mut File::open(file)?, &mut writer)?;
    Ok(writer.crc().sum().to_be_bytes())
}

/// All files below `folder`, which need not exist. The cache has a subfolder for each compiler and processor.
fn files(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let entries = match fs::read_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?,
    };
    let mut found = Vec::new();
    for entry in entries {
        let entry = entry?;
        match entry.file_type()?.is_dir() {
            true => found.extend(files(&entry.path())?),
            false => found.push(entry.path()),
        }
    }
    Ok(found)
}
