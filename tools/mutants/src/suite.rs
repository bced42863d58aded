//! Runs single tests of the copy, with some mutants active.

use std::fs;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};

use crate::cargo::Program;
use crate::mutant::Id;
use crate::process::{on_all_cores, output};
use crate::search::{Run, Test};

const LEFT_OUT: [&str; 5] = [
    // These take minutes, and what they catch depends on their seed.
    "testing simulation::",
    "testing guarantees::",
    // This only compares the contracts with a page that was generated from them.
    "testing messages::",
    // These read the sources, or run the prebuilt contracts.
    "testing audit::",
    "testing pages::",
];

/// A mutant may loop for ever, so a test gets this many times as long as it normally takes, plus a margin.
const PATIENCE: u32 = 10;
const MARGIN: Duration = Duration::from_secs(10);
const MAX_UNMUTATED: Duration = Duration::from_mins(10);
const MAX_MEMORY_KIB: u64 = 4 << 20;

pub struct Suite {
    pub programs: Vec<Program>,
}

impl Suite {
    /// Runs every test without mutants, to learn which ones it triggers.
    pub fn trace(&self) -> Result<Vec<Test>> {
        let mut names = vec![];
        for program in &self.programs {
            let listed = output(Command::new(&program.executable).arg("--list"))?;
            let tests = listed.lines().filter_map(|line| line.strip_suffix(": test"));
            names.extend(tests.map(|test| format!("{} {test}", program.target.name)));
        }
        names.retain(|name| !LEFT_OUT.iter().any(|start| name.starts_with(start)));
        on_all_cores(&names, |name| {
            let start = Instant::now();
            let run = self.execute(name, &[], MAX_UNMUTATED)?;
            ensure!(run.passed, "a test fails without a mutant: scripts/nextest --test {name}");
            Ok(Test {
                name: name.clone(),
                time: start.elapsed(),
                triggers: run.triggered.into_iter().collect(),
            })
        })
    }

    pub fn run(&self, test: &Test, active: &[Id]) -> Result<Run> {
        self.execute(&test.name, active, test.time * PATIENCE + MARGIN)
    }

    /// The limit is on processor time, so that a busy machine kills no mutant.
    fn execute(&self, name: &str, active: &[Id], limit: Duration) -> Result<Run> {
        let found = name.split_once(' ').and_then(|(target, test)| {
            let program = self.programs.iter().find(|program| program.target.name == target)?;
            Some((&program.executable, program.manifest_path.parent()?, test))
        });
        let (executable, folder, test) = found.with_context(|| format!("no program has the test {name}"))?;
        let trace = tempfile::NamedTempFile::new()?;
        let limits = format!("ulimit -c 0; ulimit -t {}; ulimit -d {MAX_MEMORY_KIB}", limit.as_secs());
        let status = Command::new("sh")
            .args(["-c", &format!("{limits}; exec \"$0\" --exact \"$1\"")])
            .arg(executable)
            .arg(test)
            .current_dir(folder)
            .env(mutant_switches::ACTIVE, active.iter().map(Id::to_string).collect::<Vec<_>>().join(" "))
            .env(mutant_switches::TRACE, trace.path())
            .env("CARGO_MANIFEST_DIR", folder)
            .envs([("RUST_BACKTRACE", "0"), ("PROPTEST_RNG_SEED", "1"), ("PROPTEST_MAX_SHRINK_ITERS", "0")])
            .env("PROPTEST_DISABLE_FAILURE_PERSISTENCE", "1")
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .status()
            .with_context(|| format!("cannot run {name}"))?;
        let triggered = fs::read_to_string(trace)?.lines().map(str::parse).collect::<Result<_, _>>()?;
        Ok(Run { passed: status.success(), triggered })
    }
}
