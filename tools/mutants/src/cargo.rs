//! Asks cargo which crates to mutate, and has it build their tests.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde::Deserialize;

use crate::process::output;

/// The crate with the tests that span contracts.
const HARNESS: &str = "mars-testing";

#[derive(Deserialize)]
pub struct Workspace {
    workspace_root: PathBuf,
    packages: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    manifest_path: PathBuf,
    dependencies: Vec<Dependency>,
    targets: Vec<Target>,
}

#[derive(Deserialize)]
struct Dependency {
    name: String,
    /// `None` for a normal dependency.
    kind: Option<String>,
}

#[derive(Deserialize)]
pub struct Target {
    pub name: String,
    kind: Vec<String>,
}

/// A compiled binary of integration tests.
#[derive(Deserialize)]
pub struct Program {
    pub target: Target,
    pub manifest_path: PathBuf,
    pub executable: PathBuf,
}

impl Workspace {
    pub fn load() -> Result<Self> {
        let metadata = output(Command::new("cargo").args(["metadata", "--no-deps", "--format-version=1"]))?;
        serde_json::from_str(&metadata).context("cannot read cargo's metadata")
    }

    /// The contracts, and our libraries that are compiled into them.
    fn mutated(&self) -> impl Iterator<Item = &Package> {
        let contracts = self.workspace_root.join("contracts");
        let mut next: Vec<&Package> =
            self.packages.iter().filter(|package| package.manifest_path.starts_with(&contracts)).collect();
        let mut found = BTreeSet::new();
        while let Some(package) = next.pop() {
            if found.insert(&package.name) {
                let needed = package.dependencies.iter().filter(|dependency| dependency.kind.is_none());
                next.extend(needed.filter_map(|dependency| self.package(&dependency.name)));
            }
        }
        self.packages.iter().filter(move |package| found.contains(&package.name))
    }

    fn package(&self, name: &str) -> Option<&Package> {
        self.packages.iter().find(|package| package.name == name)
    }

    /// The folders of the crates to mutate, relative to the root.
    pub fn mutated_folders(&self) -> Vec<&Path> {
        self.mutated()
            .filter_map(|package| package.manifest_path.parent()?.strip_prefix(&self.workspace_root).ok())
            .collect()
    }

    /// Builds the integration tests in a copy of this workspace.
    pub fn build_tests(&self, copy: &Path, target: &Path) -> Result<Vec<Program>> {
        let targets = self.mutated().chain(self.package(HARNESS)).flat_map(|package| &package.targets);
        let messages = output(
            Command::new("cargo")
                .args(["build", "--profile=node", "--workspace", "--keep-going"])
                .args(["--config=profile.node.package.mutant-switches.opt-level=2"])
                .args(["--message-format=json-render-diagnostics"])
                .args(targets.filter(|it| it.kind == ["test"]).map(|test| format!("--test={}", test.name)))
                .env("CARGO_TARGET_DIR", target)
                .current_dir(copy),
        )?;
        let programs = messages.lines().filter_map(|line| serde_json::from_str::<Program>(line).ok());
        Ok(programs.filter(|program| program.target.kind == ["test"]).collect())
    }
}
