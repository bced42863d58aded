//! Finds the web app, which marsd embeds.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs, io};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// What `app/build` writes beside the app: a Rust slice with the path and content of each file.
const APP_FILES: &str = ".files.rs";

fn main() -> Result<()> {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("../..");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    println!("cargo:rustc-env=APP_FILES={}", find_app(&root, &out)?.join(APP_FILES).display());
    Ok(())
}

/// The folder with the web app. In a checkout, `app/build` has written it. `cargo install` runs no script first, so
/// a release build, or one with the feature `web-app`, makes the app itself if it can. Without the app, marsd says how
/// to get it.
fn find_app(root: &Path, out: &Path) -> Result<PathBuf> {
    let dist = root.join("app/dist");
    if dist.join(APP_FILES).exists() {
        // rustc watches the files themselves. Running this script again would recompile the whole package.
        println!("cargo:rerun-if-changed={}", dist.join(".built").display());
        return Ok(dist);
    }
    // Not `dist`: Cargo takes a missing path for a changed one, and would compile the package in every build.
    println!("cargo:rerun-if-changed={}", root.join("app").display());
    let folder = empty_folder(out.join("app"))?;
    fs::write(folder.join(APP_FILES), "&[]")?;
    if cfg!(feature = "web-app") || env::var("PROFILE")? == "release" {
        println!("cargo:rerun-if-changed={}", root.join("sdk/src").display());
        // Cargo reads the standard output of this build script.
        let built =
            Command::new(root.join("app/build")).arg("--out").arg(&folder).stdout(Stdio::null()).status();
        if !built.is_ok_and(|status| status.success()) {
            println!(
                "cargo:warning=marsd is built without the web app, which needs Node.js 20.19+ or 22.12+"
            );
        }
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
