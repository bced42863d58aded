//! The repository, as cargo sees it.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde::Deserialize;
use serde_json::Value;

use crate::process::{Run, command};

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// The output of `cargo metadata`, for the target of the contracts.
#[derive(Deserialize)]
pub struct Workspace {
    #[serde(rename = "workspace_root")]
    pub root: PathBuf,
    #[serde(rename = "target_directory")]
    pub target: PathBuf,
    packages: Vec<Package>,
    resolve: Graph,
}

#[derive(Deserialize)]
pub struct Package {
    id: String,
    pub name: String,
    pub version: String,
    /// None for the packages of this repository.
    source: Option<String>,
    manifest_path: PathBuf,
    /// As the manifest declares them, with what it inherits from the workspace.
    pub dependencies: Vec<Value>,
}

#[derive(Deserialize)]
struct Graph {
    nodes: Vec<Node>,
}

#[derive(Deserialize)]
struct Node {
    id: String,
    deps: Vec<Edge>,
}

#[derive(Deserialize)]
struct Edge {
    pkg: String,
    dep_kinds: Vec<EdgeKind>,
}

#[derive(Deserialize)]
struct EdgeKind {
    kind: Option<String>,
}

impl Package {
    pub fn folder(&self) -> &Path {
        self.manifest_path.parent().unwrap_or(&self.manifest_path)
    }

    pub fn is_local(&self) -> bool {
        self.source.is_none()
    }
}

impl Workspace {
    pub fn find() -> Result<Self> {
        // Read at run time, because several checkouts may share a target folder.
        let own = std::env::var_os("CARGO_MANIFEST_DIR").context("run this program with cargo xtask")?;
        let metadata = command("cargo")
            .args(["metadata", "--quiet", "--locked", "--format-version=1", "--filter-platform", WASM_TARGET])
            .current_dir(own)
            .bytes()?;
        serde_json::from_slice(&metadata).context("cannot read cargo's metadata")
    }

    /// A command that runs in the root of the repository.
    pub fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = command(program);
        command.current_dir(&self.root);
        command
    }

    /// A script of the repository.
    pub fn script(&self, path: &str) -> Command {
        self.command(self.root.join(path))
    }

    /// The path of the marsd that `MARSD` names, or else of the one that this builds.
    pub fn marsd(&self) -> Result<PathBuf> {
        Ok(self.script("scripts/tools/marsd").text()?.trim_end().into())
    }

    pub fn package(&self, name: &str) -> Result<&Package> {
        let found = self.packages.iter().find(|package| package.is_local() && package.name == name);
        found.with_context(|| format!("the workspace has no package {name}"))
    }

    /// The packages in `contracts/`, in the order of their folders.
    pub fn contracts(&self) -> Vec<&Package> {
        let folder = self.root.join("contracts");
        let mut contracts: Vec<&Package> =
            self.packages.iter().filter(|package| package.folder().parent() == Some(&folder)).collect();
        contracts.sort_by_key(|package| package.folder());
        contracts
    }

    /// The contracts and all packages that they need to build, ordered by name and version.
    pub fn contracts_and_dependencies(&self) -> Vec<&Package> {
        let mut found = BTreeSet::new();
        let mut next: Vec<&str> = self.contracts().iter().map(|package| package.id.as_str()).collect();
        while let Some(id) = next.pop() {
            if found.insert(id) {
                let edges =
                    self.resolve.nodes.iter().filter(|node| node.id == id).flat_map(|node| &node.deps);
                let is_built =
                    |edge: &&Edge| edge.dep_kinds.iter().any(|kind| kind.kind.as_deref() != Some("dev"));
                next.extend(edges.filter(is_built).map(|edge| edge.pkg.as_str()));
            }
        }
        let mut packages: Vec<&Package> =
            self.packages.iter().filter(|package| found.contains(package.id.as_str())).collect();
        packages.sort_by_key(|package| (&package.name, &package.version));
        packages
    }
}

/// Reads a file, and names it if that fails.
pub fn read(path: impl AsRef<Path>) -> Result<Vec<u8>> {
    fs::read(&path).with_context(|| format!("cannot read {}", path.as_ref().display()))
}

/// Writes a file unless it has this content already, so that its time only changes with its content.
pub fn write(path: impl AsRef<Path>, content: &[u8]) -> Result<()> {
    let path = path.as_ref();
    if fs::read(path).is_ok_and(|known| known == content) {
        return Ok(());
    }
    let folder = path.parent().map_or(Ok(()), fs::create_dir_all);
    folder.and_then(|()| fs::write(path, content)).with_context(|| format!("cannot write {}", path.display()))
}

/// The files in a folder and below it, sorted. It skips hidden folders, installed packages and builds, such as those
/// that trying an example leaves behind.
pub fn files_in(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("cannot list {}", folder.display()))? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if !path.is_dir() {
            files.push(path);
        } else if !(name.starts_with('.') || name == "node_modules" || name == "target") {
            files.extend(files_in(&path)?);
        }
    }
    files.sort();
    Ok(files)
}
