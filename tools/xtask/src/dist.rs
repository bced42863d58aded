//! The release archive of marsd.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use clap::Args;

use crate::checksums::{self, Files, read_folder};
use crate::process::Run;
use crate::workspace::{Workspace, read, write};
use crate::{archive, glibc, manual, prebuilt};

/// Shells, and where each looks for the completions of a binary that is installed under a prefix.
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "share/bash-completion/completions/marsd"),
    ("fish", "share/fish/vendor_completions.d/marsd.fish"),
    ("zsh", "share/zsh/site-functions/_marsd"),
];

/// Write the release archive of marsd for this machine's system, and print its path
///
/// It has an optimized marsd with the web app, the contracts and their schemas, the deployment files, the
/// keeper's service file, alert rules and dashboard, the manual with all runbooks, shell completions, man pages,
/// the licenses and the checksums of all of them.
#[derive(Args)]
pub struct Dist {
    #[command(flatten)]
    out: Out,
}

impl Dist {
    pub fn run(self, workspace: &Workspace) -> Result<()> {
        // marsd embeds these contracts, so they must be those of the sources.
        let contracts = prebuilt::current(workspace).context("run scripts/generate checksums first")?;
        // Callers read the archive's path from our output, and npm prints there on its first run.
        workspace.script("app/build").stdout(std::io::stderr()).bytes()?;
        workspace.command("cargo").args(["build", "--locked", "--release", "--package=marsd"]).run()?;
        let marsd = workspace.target.join("release/marsd");
        glibc::require_supported(&marsd)?;

        let mut files = generated_by(workspace, &marsd)?;
        files.insert("bin/marsd".into(), read(&marsd)?);
        files.insert("artifacts/checksums.txt".into(), checksums::list(&contracts).into());
        files.extend(within("artifacts", contracts));
        files.extend(manual::files(&workspace.root)?);
        for folder in ["deploy", "examples", "packages/mars-lab/results", "schema", "sdk/dist", "sdk/shop"] {
            files.extend(within(folder, read_folder(&workspace.root.join(folder))?));
        }
        for name in ["LICENSE", "LICENSE.singlepass", "sdk/package.json"] {
            files.insert(name.into(), read(workspace.root.join(name))?);
        }

        let name = format!("marsd-{}", workspace.package("marsd")?.version);
        println!("{}", self.out.write(workspace, &name, files)?.display());
        Ok(())
    }
}

/// Where archives go.
#[derive(Args)]
pub struct Out {
    /// Folder for the archive and its checksum [default: target/dist]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
}

impl Out {
    /// Packs the files and their checksums for this machine's system. Those in `bin` are executable.
    pub fn write(self, workspace: &Workspace, name: &str, mut files: Files) -> Result<PathBuf> {
        files.insert("SHA256SUMS".into(), checksums::list(&files).into());
        let system = workspace.command("rustc").args(["--print", "host-tuple"]).text()?;
        let name = format!("{name}-{}", system.trim());
        let programs = format!("{name}/bin/");
        let packed =
            archive::gzip(&archive::pack(&within(&name, files), |path| path.starts_with(&programs))?)?;
        let (out, file) =
            (self.out.unwrap_or_else(|| workspace.target.join("dist")), format!("{name}.tar.gz"));
        write(out.join(&file), &packed)?;
        let checksum = checksums::list(&Files::from([(file.clone(), packed)]));
        write(out.join(format!("{file}.sha256")), checksum.as_bytes())?;
        Ok(out.join(file))
    }
}

/// The man pages and shell completions.
fn generated_by(workspace: &Workspace, marsd: &Path) -> Result<Files> {
    let pages = tempfile::tempdir()?;
    workspace.command(marsd).arg("man").arg(pages.path()).bytes()?;
    let mut files = within("share/man/man1", read_folder(pages.path())?);
    for (shell, path) in COMPLETIONS {
        files.insert(
            path.into(),
            workspace.command(marsd).args(["completions", shell, "--output=text"]).bytes()?,
        );
    }
    Ok(files)
}

/// Moves the files into a folder.
fn within(folder: &str, files: Files) -> Files {
    files.into_iter().map(|(name, content)| (format!("{folder}/{name}"), content)).collect()
}
