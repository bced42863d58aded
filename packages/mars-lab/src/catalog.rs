//! The scenarios that come with the laboratory, and those in files.

use std::path::{Path, PathBuf};

use crate::error::Error;
use crate::scenario::Scenario;

#[derive(Clone, Debug)]
pub struct NamedScenario {
    /// The name of its file, without the extension.
    pub name: String,
    pub scenario: Scenario,
}

/// `NAME in stage 1` sets the stage of a file that has none, and is called `NAME-stage-1`.
macro_rules! scenarios {
    ($($name:literal $(in stage $stage:literal)?),* $(,)?) => {
        [$((
            concat!($name $(, "-stage-", $stage)?),
            concat!($("stage = ", $stage, "\n",)? include_str!(concat!("../scenarios/", $name, ".toml"))),
        )),*]
    };
}

/// In the order of the tables in packages/mars-lab/RESULTS.md.
#[rustfmt::skip]
const SCENARIOS: [(&str, &str); 30] = scenarios![
    "month", "sold-30", "2022-05-luna", "2020-03",
    "2021-05", "2021-05-xvs", "2021-11-bear", "2022-05", "2023-03-usdc" in stage 1, "2023-03-usdc",
    "slow", "sold-10", "sold-50", "at-once", "margin", "nervous", "leave", "empty",
    "halved", "both-30", "both-50", "iron", "attack", "silent", "late", "volatile-calm", "volatile", "winter",
    "launch-at-once", "launch-10s",
];
/// The scenarios that the main claims rest on, and how often they and the others are run.
const HEADLINES: [&str; 4] = ["month", "sold-30", "2022-05-luna", "2020-03"];
const HEADLINE_RUNS: u64 = 20;
const OTHER_RUNS: u64 = 1;

impl NamedScenario {
    fn parse(path: &Path, text: &str) -> Result<Self, Error> {
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        match Scenario::parse(text) {
            Ok(scenario) => Ok(Self { name, scenario }),
            Err(reason) => Err(Error::Scenario { path: path.into(), reason }),
        }
    }

    /// # Errors
    /// If a file cannot be read or is not a valid scenario.
    pub fn load(paths: &[PathBuf]) -> Result<Vec<Self>, Error> {
        let load = |path: &PathBuf| {
            let text =
                std::fs::read_to_string(path).map_err(|error| Error::File { path: path.clone(), error })?;
            Self::parse(path, &text)
        };
        paths.iter().map(load).collect()
    }

    /// The scenarios that come with the laboratory.
    ///
    /// # Errors
    /// Never: a test parses them all.
    pub fn included() -> Result<Vec<Self>, Error> {
        SCENARIOS.iter().map(|(name, text)| Self::parse(Path::new(name), text)).collect()
    }

    /// The included scenarios with these names; all of them if there are no names.
    ///
    /// # Errors
    /// If a name is unknown.
    pub fn named(names: &[String]) -> Result<Vec<Self>, Error> {
        let known = SCENARIOS.map(|(name, _)| name);
        if let Some(name) = names.iter().find(|name| !known.contains(&name.as_str())) {
            return Err(Error::UnknownScenario { name: name.clone(), known: known.join(", ") });
        }
        let mut scenarios = Self::included()?;
        scenarios.retain(|scenario| names.is_empty() || names.contains(&scenario.name));
        Ok(scenarios)
    }

    /// The seeds of its results in packages/mars-lab/RESULTS.md.
    pub fn published_seeds(&self) -> Vec<u64> {
        let runs = if HEADLINES.contains(&self.name.as_str()) { HEADLINE_RUNS } else { OTHER_RUNS };
        (1..=runs).collect()
    }
}
