//! The commands of `scripts/lab`.

use std::fs;
use std::path::{Path, PathBuf};

use crate::catalog::NamedScenario;
use crate::error::Error;
use crate::jobs::{DAI_WITH_KEEPER, Job, Record, Subject, USDM_WITH_KEEPER, run};
use crate::param_change::ParamChange;
use crate::plot;
use crate::protocol::parameters;
use crate::report::{self, Runs};
use crate::results::Results;
use crate::rivals::Kind;

/// Maximum trade of the keeper, dollars, unless a scenario sets it: the default of `marsd keeper`.
const KEEPER_TRADE: f64 = 100_000.0;

pub struct Lab {
    /// If empty, the seeds of the published results; see [`NamedScenario::published_seeds`].
    pub seeds: Vec<u64>,
    pub threads: usize,
    pub out: PathBuf,
}

impl Lab {
    /// Runs every scenario with USDM and with the rivals that support it. USDM and DAI also run with a keeper.
    ///
    /// # Errors
    /// See [`Error`].
    pub fn records(&self, scenarios: &[NamedScenario]) -> Result<Vec<Record>, Error> {
        let variants = scenarios.iter().map(|scenario| {
            let [mut usual, mut kept] = [scenario.clone(), scenario.clone()];
            usual.scenario.agents.keeper = 0.0;
            if kept.scenario.agents.keeper <= 0.0 {
                kept.scenario.agents.keeper = KEEPER_TRADE;
            }
            let seeds = if self.seeds.is_empty() { scenario.published_seeds() } else { self.seeds.clone() };
            (usual, kept, seeds)
        });
        let variants: Vec<_> = variants.collect();
        let mut jobs = vec![];
        for (usual, kept, seeds) in &variants {
            let job = |scenario, subject| Job { scenario, subject, seeds };
            jobs.extend([job(usual, Subject::Usdm(None)), job(kept, Subject::Usdm(None))]);
            if usual.scenario.suits_rivals() {
                jobs.extend(Kind::ALL.map(|kind| job(usual, Subject::Rival(kind))));
                jobs.push(job(kept, Subject::Rival(Kind::Dai)));
            }
        }
        run(&jobs, self.threads)
    }

    /// Returns the tables, and writes plots and outcomes to the output folder.
    ///
    /// # Errors
    /// See [`Error`].
    pub fn run(&self, scenarios: &[NamedScenario]) -> Result<String, Error> {
        let records = self.records(scenarios)?;
        for NamedScenario { name, scenario } in scenarios {
            let plot = plot::draw(&scenario.title, &first_seed(&records, name));
            write(&self.out.join(format!("{name}.svg")), &plot)?;
        }
        let outcomes = serde_json::to_string_pretty(&records).unwrap_or_default();
        write(&self.out.join("outcomes.json"), &outcomes)?;
        let results: Vec<Results> =
            scenarios.iter().map(|scenario| Results::of(scenario, &records)).collect();
        let table = report::tables(&results);
        Ok(format!("{table}\nPlots and outcomes.json are in {}.\n", self.out.display()))
    }

    /// Compares the treasury's parameters with a proposed change.
    ///
    /// # Errors
    /// See [`Error`].
    pub fn compare(&self, change: &ParamChange, scenarios: &[NamedScenario]) -> Result<String, Error> {
        let mut jobs = vec![];
        for scenario in scenarios {
            let stage = scenario.scenario.stage.params();
            let layers = [&stage, &change.before, &scenario.scenario.params, &change.change];
            for params in [parameters(&layers[..3])?, parameters(&layers)?] {
                jobs.push(Job { scenario, subject: Subject::Usdm(Some(params)), seeds: &self.seeds });
            }
        }
        let records = run(&jobs, self.threads)?;
        Ok(report::comparison(scenarios.iter().zip(records.chunks(2 * self.seeds.len())).map(
            |(scenario, records)| {
                let (before, after) = records.split_at(self.seeds.len());
                (scenario, Runs::all(before), Runs::all(after))
            },
        )))
    }
}

/// Writes a file, and creates its folder if necessary.
pub fn write(path: &Path, text: &str) -> Result<(), Error> {
    let folder = path.parent().unwrap_or(Path::new("."));
    let written = fs::create_dir_all(folder).and_then(|()| fs::write(path, text));
    written.map_err(|error| Error::File { path: path.into(), error })
}

/// USDM and its rivals in one scenario, with the first seed and without a keeper.
pub fn first_seed<'a>(records: &'a [Record], scenario: &str) -> Vec<&'a Record> {
    let seed = records.first().map(|record| record.seed);
    let first = records.iter().filter(|record| record.scenario == scenario && Some(record.seed) == seed);
    first.filter(|record| ![USDM_WITH_KEEPER, DAI_WITH_KEEPER].contains(&record.coin)).collect()
}
