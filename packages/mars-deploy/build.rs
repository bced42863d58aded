//! Embeds the contracts of `prebuilt/`.

use std::env;
use std::error::Error;
use std::fs::{self, File};
use std::io::BufReader;
use std::path::{Path, PathBuf};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

fn main() -> Result<()> {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("../..");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    Ok(fs::write(out.join("contracts.rs"), contracts(&root, &out)?)?)
}

/// Unpacks the contracts, and returns a Rust slice with the name and content of each.
fn contracts(root: &Path, out: &Path) -> Result<String> {
    let archive = root.join("prebuilt/contracts.tar.xz");
    println!("cargo:rerun-if-changed={}", archive.display());
    let folder = out.join("contracts");
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    fs::create_dir(&folder)?;
    let tar = lzma_rust2::XzReader::new(BufReader::new(File::open(archive)?), false);
    let mut code = String::from("&[\n");
    for entry in tar::Archive::new(tar).entries()? {
        let mut entry = entry?;
        entry.unpack_in(&folder)?;
        let name = entry.path()?;
        code += &format!("({name:?}, include_bytes!({:?})),\n", folder.join(&name));
    }
    Ok(code + "]")
}
