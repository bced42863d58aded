//! The generated files of the repository.

use std::fs;

use anyhow::{Context, Result, bail, ensure};
use clap::{Args, ValueEnum};

use crate::checksums::{self, Files};
use crate::process::Run;
use crate::workspace::{Workspace, write};
use crate::{figures, prebuilt, wasm};

/// Regenerate the generated files; CI fails if one is outdated, and names its PART
#[derive(Args)]
pub struct Generate {
    /// What to generate [default: everything, in this order]
    #[arg(value_name = "PART")]
    parts: Vec<Part>,
    /// Change nothing, but fail if a file is outdated
    #[arg(long)]
    check: bool,
}

#[derive(Clone, Copy, ValueEnum)]
enum Part {
    /// schema/, from the messages of the contracts
    Schema,
    /// docs/reference/parameters.md and meanings.md, from packages/mars-types/meanings
    Parameters,
    /// docs/reference/messages.md, from the behavior of the contracts
    Messages,
    /// packages/marsd/tests/all/tree.txt, the list of marsd's commands
    Commands,
    /// The traces in tests/node/tests/golden
    Trace,
    /// docs/reference/gas/actions.md, and our side of peers.md
    Gas,
    /// The headline figures in README.md and the manual, from the results of the benchmarks and the lab
    Figures,
    /// docs/reference/checksums.txt and prebuilt/
    Checksums,
    /// The output of the commands in the manual, except in parts that are long or have their own job
    Story,
}

impl Generate {
    pub fn run(self, workspace: &Workspace) -> Result<()> {
        let parts = if self.parts.is_empty() { Part::value_variants() } else { &self.parts };
        for part in parts {
            let value = part.to_possible_value().context("every part has a name")?;
            let name = value.get_name();
            eprintln!("xtask: {name}");
            match self.part(workspace, *part) {
                Err(error) if self.check => bail!("{error:#}; to update it, run scripts/generate {name}"),
                done => done?,
            }
        }
        Ok(())
    }

    fn part(&self, workspace: &Workspace, part: Part) -> Result<()> {
        match part {
            Part::Schema => self.schema(workspace),
            Part::Parameters => {
                let check = self.check.then_some("--check");
                workspace.command("node").arg("app/tools/parameters.mjs").args(check).run()?;
                workspace.command("node").arg("app/tools/meanings.mjs").args(check).run()
            }
            Part::Messages => self.snapshots(workspace, "package(mars-testing) & test(messages::)"),
            Part::Commands => self.snapshots(workspace, "package(marsd) & test(help::)"),
            Part::Trace => self.snapshots(workspace, "package(mars-node-tests) & test(dev_trace::)"),
            Part::Gas => {
                let mode = if self.check { "--check" } else { "--update" };
                workspace.script("scripts/bench").args(["gas", "--part", "actions", mode]).run()
            }
            Part::Figures => figures::generate(workspace, self.check),
            Part::Checksums => self.checksums(workspace),
            Part::Story => {
                workspace.marsd()?;
                wasm::install(&wasm::build(workspace)?, &workspace.root.join("artifacts"))?;
                workspace.script("tests/manual/run").args((!self.check).then_some("--update")).run()
            }
        }
    }

    fn snapshots(&self, workspace: &Workspace, tests: &str) -> Result<()> {
        let mut nextest = workspace.script("scripts/nextest");
        nextest.args(["--filterset", tests]);
        nextest.envs((!self.check).then_some(("UPDATE_SNAPSHOTS", "1"))).run()
    }

    fn schema(&self, workspace: &Workspace) -> Result<()> {
        let (folder, schemas) = (workspace.root.join("schema"), schemas(workspace)?);
        if self.check {
            ensure!(checksums::read_folder(&folder)? == schemas, "schema/ is outdated");
            return Ok(());
        }
        fs::remove_dir_all(&folder)?;
        schemas.iter().try_for_each(|(name, schema)| write(folder.join(name), schema))
    }

    fn checksums(&self, workspace: &Workspace) -> Result<()> {
        let contracts = wasm::build(workspace)?;
        if self.check {
            let packed = prebuilt::current(workspace)?;
            let differing = contracts.keys().filter(|name| packed.get(*name) != contracts.get(*name));
            let differing: Vec<&str> = differing.map(String::as_str).collect();
            ensure!(
                packed == contracts,
                "these prebuilt contracts are not what the sources build: {differing:?}"
            );
            return Ok(());
        }
        write(workspace.root.join(prebuilt::CHECKSUMS), checksums::list(&contracts).as_bytes())?;
        prebuilt::pack(workspace, &contracts)
    }
}

/// The JSON schemas of all contracts, and their combined description for clients.
fn schemas(workspace: &Workspace) -> Result<Files> {
    workspace
        .command("cargo")
        .args(["build", "--quiet", "--locked", "--workspace", "--profile=node", "--example=schema"])
        .run()?;
    let print = |arguments: &[&str]| {
        workspace.command(workspace.target.join("node/examples/schema")).args(arguments).bytes()
    };
    let mut schemas = Files::from([("protocol.json".into(), print(&["protocol"])?)]);
    for contract in workspace.contracts() {
        schemas.insert(format!("{}.json", contract.name), print(&[&contract.name, &contract.version])?);
    }
    Ok(schemas)
}
