//! Mutation tests of the contracts (tools/mutants/README.md). `scripts/mutants` runs this binary in the root of
//! the checkout, as `mutants FOLDER [PATH...]`, and it writes only to that folder.

mod cargo;
mod copy;
mod harmless;
mod mutant;
mod process;
mod report;
mod rewrite;
mod search;
mod suite;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

use anyhow::{Context, Result, ensure};

use crate::cargo::Workspace;
use crate::mutant::{Id, Mutant};
use crate::report::Outcome;
use crate::suite::Suite;

fn main() -> ExitCode {
    match run(&env::args_os().skip(1).map(PathBuf::from).collect::<Vec<_>>()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("mutants: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &[PathBuf]) -> Result<()> {
    let (folder, paths) = arguments.split_first().context("run this program with scripts/mutants")?;
    let (workspace, copy) = (Workspace::load()?, folder.join("copy"));
    let all = copy::update(&copy, &workspace.mutated_folders())?;
    let (mutants, harmless) = (select(&all, paths)?, harmless::load(&all)?);
    let suite = Suite { programs: workspace.build_tests(&copy, &folder.join("build"))? };

    eprintln!("mutants: running the tests without mutants");
    let fates = search::search(&mutants, &harmless, suite.trace()?, |test, active| suite.run(test, active))?;
    let outcomes: Vec<Outcome> = std::iter::zip(mutants, fates)
        .map(|((id, mutant), fate)| Outcome { id, mutant, fate, is_listed: harmless.contains(&id) })
        .collect();

    let survivors: String = outcomes.iter().filter(|it| it.is_unexplained()).map(Outcome::line).collect();
    print!("{survivors}\n{}", report::table(&outcomes));
    fs::write(folder.join("results.tsv"), outcomes.iter().map(Outcome::line).collect::<String>())?;
    let failures = report::failures(&outcomes);
    ensure!(failures.is_empty(), "failed:\n{}", failures.join("\n"));
    Ok(())
}

/// The mutants in these files or folders, or all of them if none is given.
fn select<'a>(all: &'a [Mutant], paths: &[PathBuf]) -> Result<Vec<(Id, &'a Mutant)>> {
    let is_in = |mutant: &Mutant, path: &Path| Path::new(&mutant.file).starts_with(path);
    for path in paths {
        let shown = path.display();
        ensure!(all.iter().any(|mutant| is_in(mutant, path)), "{shown} has no mutants; try contracts/swap");
    }
    let is_selected = |mutant: &Mutant| paths.is_empty() || paths.iter().any(|path| is_in(mutant, path));
    Ok(all.iter().enumerate().filter(|(_, mutant)| is_selected(mutant)).collect())
}
