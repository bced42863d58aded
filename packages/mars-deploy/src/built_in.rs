//! The contracts and deployment files that are compiled into marsd.

use std::path::Path;
use std::{fs, io};

use tempfile::TempDir;

/// Names and contents of the wasm files in `prebuilt/`.
pub const CONTRACTS: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/contracts.rs"));

pub const LOCAL: &str = "deploy/local.toml";
pub const BEFORE_LAUNCH: &str = "deploy/before-launch.toml";
const DEPLOYMENTS: [(&str, &str); 2] = [
    (LOCAL, include_str!("../../../deploy/local.toml")),
    (BEFORE_LAUNCH, include_str!("../../../deploy/before-launch.toml")),
];

pub const PRICES: &str = include_str!("../../../deploy/prices");

/// Writes the contracts and deployment files to a temporary folder, laid out as in a release archive.
pub fn unpack() -> io::Result<TempDir> {
    let folder = tempfile::tempdir()?;
    let write = |path: &Path, content: &[u8]| {
        let path = folder.path().join(path);
        path.parent().map(fs::create_dir_all).transpose()?;
        fs::write(path, content)
    };
    for (name, wasm) in CONTRACTS {
        write(&Path::new("artifacts").join(name), wasm)?;
    }
    for (path, text) in DEPLOYMENTS {
        write(Path::new(path), text.as_bytes())?;
    }
    Ok(folder)
}
