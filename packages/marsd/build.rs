//! Embeds the contracts of `prebuilt/` and the web app in marsd.

use std::error::Error;
use std::fs::{self, File};
use std::io::BufReader;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, io};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

fn main() -> Result<()> {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("../..");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    embed(&unpack_contracts(&root, &out)?, &out.join("contracts.rs"))?;
    embed(&find_app(&root, &out)?, &out.join("app_files.rs"))
}

fn unpack_contracts(root: &Path, out: &Path) -> Result<PathBuf> {
    let archive = root.join("prebuilt/contracts.tar.xz");
    println!("cargo:rerun-if-changed={}", archive.display());
    let folder = empty_folder(out.join("contracts"))?;
    let tar = lzma_rust2::XzReader::new(BufReader::new(File::open(archive)?), false);
    tar::Archive::new(tar).unpack(&folder)?;
    Ok(folder)
}

/// The folder with the web app. In a checkout, `app/build` has written it. `cargo install` runs no script first, so
/// a release build makes the app itself if it can. Without the app, marsd says how to get it.
fn find_app(root: &Path, out: &Path) -> Result<PathBuf> {
    let dist = root.join("app/dist");
    println!("cargo:rerun-if-changed={}", dist.display());
    if dist.join("index.html").exists() || env::var("PROFILE")? != "release" {
        return Ok(dist);
    }
    println!("cargo:rerun-if-changed={}", root.join("app/src").display());
    println!("cargo:rerun-if-changed={}", root.join("sdk/src").display());
    let folder = empty_folder(out.join("app"))?;
    // Cargo reads the standard output of this program.
    let built = Command::new(root.join("app/build")).arg("--out").arg(&folder).stdout(Stdio::null()).status();
    if !built.is_ok_and(|status| status.success()) {
        println!("cargo:warning=marsd is built without the web app, which needs Node.js 20 or newer");
    }
    Ok(folder)
}

fn empty_folder(path: PathBuf) -> io::Result<PathBuf> {
    if path.exists() {
        fs::remove_dir_all(&path)?;
    }
    fs::create_dir(&path)?;
    Ok(path)
}

/// Writes a Rust slice with the relative path and the content of every file in `folder`.
fn embed(folder: &Path, source: &Path) -> Result<()> {
    let mut files = vec![];
    if folder.exists() {
        collect(folder, &mut files)?;
    }
    files.sort();
    let mut code = String::from("&[\n");
    for file in &files {
        code += &format!("({:?}, include_bytes!({:?})),\n", file.strip_prefix(folder)?, file.canonicalize()?);
    }
    Ok(fs::write(source, code + "]")?)
}

/// Collects all files in a folder except hidden ones, and only the compressed version of those that have one.
fn collect(folder: &Path, files: &mut Vec<PathBuf>) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if name.starts_with('.') {
            continue;
        }
        if path.is_dir() {
            collect(&path, files)?;
        } else if !path.with_file_name(format!("{name}.gz")).exists() {
            files.push(path);
        }
    }
    Ok(())
}
