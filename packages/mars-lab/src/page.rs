//! Writes or checks the published results: the tables of packages/mars-lab/RESULTS.md, its plots, and all
//! figures as JSON, which the web app reads.

use std::fs;
use std::path::{Path, PathBuf};

use crate::catalog::NamedScenario;
use crate::commands::{self, Lab, first_seed};
use crate::error::Error;
use crate::results::Results;
use crate::{plot, report};

const PAGE: &str = "packages/mars-lab/RESULTS.md";
const FOLDER: &str = "packages/mars-lab/results";
/// Scenarios whose plots are on the page.
const PLOTS: [&str; 3] = ["sold-30", "2022-05-luna", "iron"];
/// Scenarios in the page's tables of backing and of rivals. Its table of prices has all of them.
const BACKING_SCENARIOS: [&str; 5] = ["month", "2020-03", "2021-11-bear", "late", "winter"];
const RIVAL_SCENARIOS: [&str; 5] = ["month", "sold-30", "2022-05-luna", "2023-03-usdc-stage-1", "at-once"];
const BEGIN: &str = "<!-- written by scripts/lab --update -->\n";
const END: &str = "<!-- end -->\n";

/// Measures every scenario, and returns the tables.
///
/// # Errors
/// If `check` is set and a file differs: [`Error::Outdated`].
pub fn write(lab: &Lab, check: bool) -> Result<String, Error> {
    write_only(lab, &NamedScenario::included()?, check)
}

/// Like [`write()`], but measures only these scenarios. The others keep their published figures.
///
/// # Errors
/// If `check` is set and a file differs: [`Error::Outdated`].
pub fn write_only(lab: &Lab, scenarios: &[NamedScenario], check: bool) -> Result<String, Error> {
    let page = Page::read(PAGE)?;
    let records = lab.records(scenarios)?;
    let measured: Vec<Results> = scenarios.iter().map(|scenario| Results::of(scenario, &records)).collect();

    let json = Path::new(FOLDER).join("results.json");
    let published: Vec<Results> = serde_json::from_str(&read(&json)?)
        .map_err(|error| Error::File { path: json.clone(), error: error.into() })?;
    let latest = |scenario: &NamedScenario| {
        measured.iter().chain(&published).find(|results| results.name == scenario.name).cloned()
    };
    let all: Vec<Results> = NamedScenario::included()?.iter().filter_map(latest).collect();

    let excerpt = |names: &[&str]| -> Vec<Results> {
        all.iter().filter(|results| names.contains(&results.name.as_str())).cloned().collect()
    };
    let tables = report::tables_of(&all, &excerpt(&BACKING_SCENARIOS), &excerpt(&RIVAL_SCENARIOS));
    let mut files: Vec<(PathBuf, String)> = vec![
        (json, serde_json::to_string_pretty(&all).unwrap_or_default() + "\n"),
        (PAGE.into(), page.with(&tables)),
    ];
    for NamedScenario { name, scenario } in scenarios.iter().filter(|of| PLOTS.contains(&of.name.as_str())) {
        let plot = plot::draw(&scenario.title, &first_seed(&records, name));
        files.push((Path::new(FOLDER).join(format!("{name}.svg")), plot));
    }
    for (path, text) in files {
        if !check {
            commands::write(&path, &text)?;
        } else if read(&path)? != text {
            return Err(Error::Outdated { path });
        }
    }
    Ok(report::tables(&measured))
}

/// The handwritten text around a Markdown file's generated section.
struct Page {
    before: String,
    after: String,
}

impl Page {
    fn read(path: &str) -> Result<Self, Error> {
        let text = read(Path::new(path))?;
        let no_table = || Error::NoTable { path: path.into(), begin: BEGIN.trim_end() };
        let (before, rest) = text.split_once(BEGIN).ok_or_else(no_table)?;
        let (_, after) = rest.split_once(END).ok_or_else(no_table)?;
        Ok(Self { before: before.into(), after: after.into() })
    }

    fn with(&self, section: &str) -> String {
        format!("{}{BEGIN}{section}{END}{}", self.before, self.after)
    }
}

fn read(path: &Path) -> Result<String, Error> {
    fs::read_to_string(path).map_err(|error| Error::File { path: path.into(), error })
}
