//! Builds the contracts.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use clap::Args;

use crate::archive::gzip;
use crate::checksums::{self, Files, sha256};
use crate::process::Run;
use crate::workspace::{Package, WASM_TARGET, Workspace, read, write};

/// The package with the code of all tokens.
const TOKEN_CODE: &str = "mars-cw20";
const LIST: &str = "checksums.txt";
/// The files that decide what the optimizer does.
pub const OPTIMIZER: [&str; 2] = ["scripts/tools/wasm-opt", "scripts/tools/binaryen/package-lock.json"];
pub const STANDARD_LIBRARY: &str = "scripts/tools/wasm-std";

/// Build all contracts as wasm, check that a chain accepts them, and print their sizes and checksums
///
/// The build is reproducible, see contracts/README.md. MARSD is a marsd binary to use for the check,
/// instead of building one.
#[derive(Args)]
pub struct Wasm {
    /// Folder for the .wasm files and checksums.txt [default: artifacts]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Build only, without checking sizes and running the chain's validation
    #[arg(long)]
    no_check: bool,
}

impl Wasm {
    pub fn run(self, workspace: &Workspace) -> Result<()> {
        let out = std::path::absolute(self.out.unwrap_or_else(|| workspace.root.join("artifacts")))?;
        let contracts = build(workspace)?;
        if !self.no_check {
            check(workspace, &contracts)?;
        }
        install(&contracts, &out)?;
        println!("{:<22} {:>9} {:>9}  sha256", "contract", "bytes", "gzip");
        for (name, wasm) in &contracts {
            println!("{name:<22} {:>9} {:>9}  {}", wasm.len(), gzip(wasm)?.len(), sha256(wasm));
        }
        Ok(())
    }
}

/// Compiles and optimizes the contracts, as far as they have changed.
pub fn build(workspace: &Workspace) -> Result<Files> {
    // The flags name the folders of downloaded crates, so these must exist.
    workspace.command("cargo").args(["fetch", "--quiet", "--locked", "--target", WASM_TARGET]).run()?;
    // Cargo names the repository's files relative to its root, so only the target folder needs to be hidden.
    let flags = workspace.script(STANDARD_LIBRARY).text()?.replace('\n', "\x1f")
        + &format!("--remap-path-prefix={}=/target", workspace.target.display());
    let compile = |package: &Package| {
        // Each contract is built alone and only as wasm. Otherwise cargo would not optimize across crates, and would
        // enable features of cosmwasm-std that only other contracts need.
        workspace
            .command("cargo")
            .args([
                "rustc",
                "--locked",
                "--lib",
                "--crate-type=cdylib",
                "--profile=wasm",
                "--target",
                WASM_TARGET,
            ])
            .args(["--package", &package.name])
            .env("CARGO_ENCODED_RUSTFLAGS", &flags)
            .run()?;
        optimize(workspace, &file_name(package))
    };
    let token = compile(workspace.package(TOKEN_CODE)?)?;
    let code =
        |package: &Package| if is_token(&file_name(package)) { Ok(token.clone()) } else { compile(package) };
    workspace.contracts().into_iter().map(|package| Ok((file_name(package), code(package)?))).collect()
}

fn file_name(package: &Package) -> String {
    format!("{}.wasm", package.name.replace('-', "_"))
}

fn is_token(file: &str) -> bool {
    file.ends_with("_cw20.wasm")
}

/// Runs the optimizer, unless it has already seen the same input.
fn optimize(workspace: &Workspace, name: &str) -> Result<Vec<u8>> {
    let compiled = workspace.target.join(WASM_TARGET).join("wasm").join(name);
    let optimized = workspace.target.join("wasm-opt").join(name);
    let stamp = optimized.with_extension("source");
    let mut source = sha256(&read(&compiled)?);
    for file in OPTIMIZER {
        source += &sha256(&read(workspace.root.join(file))?);
    }
    if !optimized.exists() || fs::read_to_string(&stamp).ok().as_ref() != Some(&source) {
        write(&stamp, b"")?;
        workspace.script("scripts/tools/wasm-opt").args([&compiled, &optimized]).run()?;
        write(&stamp, source.as_bytes())?;
    }
    read(optimized)
}

/// Maximum size in bytes. wasmd accepts 819,200.
fn max_size(file: &str) -> usize {
    match file {
        "mars_treasury.wasm" => 780_000,
        _ if is_token(file) => 280_000,
        _ => 550_000,
    }
}

fn check(workspace: &Workspace, contracts: &Files) -> Result<()> {
    for (name, wasm) in contracts {
        ensure!(
            wasm.len() <= max_size(name),
            "{name} has {} bytes, the limit is {}",
            wasm.len(),
            max_size(name)
        );
    }
    let folder = tempfile::tempdir()?;
    install(contracts, folder.path())?;
    let files = contracts.keys().map(|name| folder.path().join(name));
    let output = workspace.command(workspace.marsd()?).args(["wasm", "check"]).args(files).output()?;
    let report = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    ensure!(output.status.success(), "a chain would reject these contracts:\n{report}");
    Ok(())
}

/// Writes the contracts and their checksums to a folder. Deletes the files of contracts that no longer exist, so
/// that they are not deployed.
pub fn install(contracts: &Files, folder: &Path) -> Result<()> {
    let earlier = fs::read_to_string(folder.join(LIST)).unwrap_or_default();
    for name in checksums::names(&earlier).filter(|name| !contracts.contains_key(*name)) {
        if folder.join(name).exists() {
            fs::remove_file(folder.join(name))?;
        }
    }
    for (name, wasm) in contracts {
        write(folder.join(name), wasm)?;
    }
    write(folder.join(LIST), checksums::list(contracts).as_bytes())
}
