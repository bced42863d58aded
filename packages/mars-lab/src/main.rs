//! `scripts/lab` builds and runs it. packages/mars-lab/RESULTS.md explains the results.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, Parser, Subcommand};

use mars_lab::catalog::NamedScenario;
use mars_lab::chain::LiveChain;
use mars_lab::commands::Lab;
use mars_lab::error::Error;
use mars_lab::page;
use mars_lab::param_change::ParamChange;

/// Simulates runs and crashes: agents trade against the real USDM contracts, and against models of other
/// stablecoins. Without a command, runs every scenario.
#[derive(Parser)]
#[command(name = "scripts/lab", version)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    options: Options,
    /// Fail if the figures in packages/mars-lab/RESULTS.md are outdated
    #[arg(long, conflicts_with = "update")]
    check: bool,
    /// Write the figures in packages/mars-lab/RESULTS.md
    #[arg(long)]
    update: bool,
    /// Run only these built-in scenarios, such as month,sold-30 [default: all]
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    only: Vec<String>,
}

#[derive(Args)]
struct Options {
    /// One run of each scenario per seed [default: 1,2,3; without a command, those of the published results]
    #[arg(long, global = true, value_delimiter = ',')]
    seeds: Vec<u64>,
    /// Parallel runs [default: number of processors]
    #[arg(long, global = true)]
    jobs: Option<usize>,
    /// Folder for outcomes and plots
    #[arg(long, global = true, default_value = "target/lab")]
    out: PathBuf,
}

#[derive(Subcommand)]
enum Command {
    /// Run your own scenarios
    Run {
        /// TOML files, like those in packages/mars-lab/scenarios
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Compare the results before and after a change of treasury parameters
    Try {
        /// TOML or JSON: the parameters to change, or a message or proposal with `update_params` or `patch_params`
        #[arg(required_unless_present = "proposal")]
        change: Option<PathBuf>,
        /// A proposal on a live chain, compared with the parameters in force there
        #[arg(long, conflicts_with = "change")]
        proposal: Option<u64>,
        /// RPC address of the node [default: that of marsd's network file]
        #[arg(long, requires = "proposal")]
        node: Option<String>,
        /// Only these scenarios [default: all]
        #[arg(long = "scenario", value_name = "FILE")]
        files: Vec<PathBuf>,
    },
    /// Print a scenario that starts from the current state of a live chain
    FromChain {
        /// RPC address of the node [default: that of marsd's network file]
        node: Option<String>,
    },
}

fn main() -> ExitCode {
    match Cli::parse().run() {
        Ok(text) => {
            print!("{text}");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("lab: {error}");
            ExitCode::FAILURE
        }
    }
}

impl Cli {
    fn run(self) -> Result<String, Error> {
        let Options { seeds, jobs, out } = self.options;
        let threads = jobs.unwrap_or_else(|| std::thread::available_parallelism().map_or(1, usize::from));
        let seeds = if seeds.is_empty() && self.command.is_some() { vec![1, 2, 3] } else { seeds };
        let lab = Lab { seeds, threads, out };
        match self.command {
            Some(Command::Run { files }) => lab.run(&NamedScenario::load(&files)?),
            Some(Command::Try { change, proposal, node, files }) => {
                let change = match (change, proposal) {
                    (Some(file), _) => ParamChange::load(&file)?,
                    (None, Some(proposal)) => ParamChange::proposed(&LiveChain { node }, proposal)?,
                    (None, None) => ParamChange::default(),
                };
                let scenarios =
                    if files.is_empty() { NamedScenario::included()? } else { NamedScenario::load(&files)? };
                lab.compare(&change, &scenarios)
            }
            Some(Command::FromChain { node }) => LiveChain { node }.scenario(),
            None if self.check || self.update => {
                page::write_only(&lab, &NamedScenario::named(&self.only)?, self.check)
            }
            None => lab.run(&NamedScenario::named(&self.only)?),
        }
    }
}
