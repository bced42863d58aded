//! The built contracts in `prebuilt/` (ARCHITECTURE.md#decision-18).

use std::io::Read;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use clap::Subcommand;
use lzma_rust2::XzReader;
use serde_json::{Value, json};

use crate::checksums::{self, Files, sha256};
use crate::process::Run;
use crate::workspace::{Workspace, files_in, read, write};
use crate::{archive, wasm};

const ARCHIVE: &str = "prebuilt/contracts.tar.xz";
const SOURCES: &str = "prebuilt/sources.sha256";
pub const CHECKSUMS: &str = "docs/reference/checksums.txt";

/// Manage prebuilt/, which has the wasm files of the contracts so that nobody has to compile them
#[derive(Subcommand)]
pub enum Prebuilt {
    /// Write the contracts to DIR; fails if they were built from other sources than these
    Unpack { dir: PathBuf },
    /// Replace the contracts by those in DIR, which `cargo xtask wasm` has just written
    Pack { dir: PathBuf },
}

impl Prebuilt {
    pub fn run(self, workspace: &Workspace) -> Result<()> {
        match self {
            Self::Unpack { dir } => wasm::install(&current(workspace)?, &dir),
            Self::Pack { dir } => {
                let list = String::from_utf8(read(workspace.root.join(CHECKSUMS))?)?;
                let contracts = checksums::names(&list).map(|name| Ok((name.into(), read(dir.join(name))?)));
                let contracts: Files = contracts.collect::<Result<_>>()?;
                require_listed(workspace, &contracts, &dir)?;
                pack(workspace, &contracts)
            }
        }
    }
}

/// The prebuilt contracts, if they were built from the sources as they are now.
pub fn current(workspace: &Workspace) -> Result<Files> {
    ensure!(
        read(workspace.root.join(SOURCES))? == hash_sources(workspace)?.as_bytes(),
        "the sources of the contracts differ from those of {ARCHIVE}"
    );
    let unreadable = || format!("{ARCHIVE} cannot be unpacked");
    let tar = decompress(workspace).with_context(unreadable)?;
    let contracts = archive::unpack(&tar).with_context(unreadable)?;
    require_listed(workspace, &contracts, Path::new(ARCHIVE))?;
    // Otherwise another tool, such as the images' `tar`, could find other contracts in it.
    ensure!(tar == to_tar(&contracts)?, "{ARCHIVE} holds more than the contracts");
    Ok(contracts)
}

pub fn pack(workspace: &Workspace, contracts: &Files) -> Result<()> {
    let tar = to_tar(contracts)?;
    // Another version of xz would write other bytes for the same contracts.
    if !decompress(workspace).is_ok_and(|packed| packed == tar) {
        let file = tempfile::NamedTempFile::new()?;
        write(&file, &tar)?;
        let packed = workspace.command("xz").args(["--stdout", "--threads=1"]).arg(file.path()).bytes()?;
        write(workspace.root.join(ARCHIVE), &packed)?;
    }
    write(workspace.root.join(SOURCES), hash_sources(workspace)?.as_bytes())
}

fn to_tar(contracts: &Files) -> Result<Vec<u8>> {
    archive::pack(contracts, |_| false)
}

/// Reads all streams of the archive, as `xz` does.
fn decompress(workspace: &Workspace) -> Result<Vec<u8>> {
    let mut tar = Vec::new();
    XzReader::new(read(workspace.root.join(ARCHIVE))?.as_slice(), true).read_to_end(&mut tar)?;
    Ok(tar)
}

fn require_listed(workspace: &Workspace, contracts: &Files, origin: &Path) -> Result<()> {
    let listed = read(workspace.root.join(CHECKSUMS))?;
    ensure!(
        checksums::list(contracts).as_bytes() == listed,
        "{} does not match {CHECKSUMS}",
        origin.display()
    );
    Ok(())
}

/// Hashes everything that can change a contract, and nothing else: not the version of marsd, for example.
fn hash_sources(workspace: &Workspace) -> Result<String> {
    let tools = [wasm::STANDARD_LIBRARY, "rust-toolchain.toml", "tools/xtask/src/wasm.rs"];
    let mut paths: Vec<PathBuf> =
        tools.iter().chain(&wasm::OPTIMIZER).map(|path| workspace.root.join(path)).collect();
    let mut text = String::new();
    for package in workspace.contracts_and_dependencies() {
        text += &format!("{} {}\n", package.name, package.version);
        if package.is_local() {
            paths.push(package.folder().join("Cargo.toml"));
            paths.extend(files_in(&package.folder().join("src"))?.into_iter().filter(|path| is_rust(path)));
            for dependency in
                package.dependencies.iter().filter(|dependency| dependency.get("kind") != Some(&json!("dev")))
            {
                let inherited: [Option<&Value>; 3] =
                    ["name", "features", "uses_default_features"].map(|field| dependency.get(field));
                text += &format!("{}\n", json!(inherited));
            }
        }
    }
    for path in paths {
        text += &format!("{} {}\n", path.strip_prefix(&workspace.root)?.display(), sha256(&read(&path)?));
    }
    let manifest: Value = toml::from_slice(&read(workspace.root.join("Cargo.toml"))?)?;
    let settings = ["/profile/release", "/profile/wasm", "/workspace/package/edition"]
        .map(|path| manifest.pointer(path));
    text += &json!(settings).to_string();
    Ok(sha256(text.as_bytes()) + "\n")
}

fn is_rust(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "rs")
}
