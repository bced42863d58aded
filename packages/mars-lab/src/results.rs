//! The figures of a scenario, as the manual and the web app show them.

use serde::{Deserialize, Serialize};

use crate::catalog::NamedScenario;
use crate::jobs::{DAI_WITH_KEEPER, Record, USDM, USDM_WITH_KEEPER};
use crate::reserve_limits::Setting;
use crate::rivals::Kind;
use crate::simulation::Outcome;
use crate::stage::Stage;
use crate::statistics::Sample;

#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Results {
    pub name: String,
    pub title: String,
    pub stage: Stage,
    /// Whether the treasury has no reserve limits.
    pub unlimited: bool,
    /// Number of runs of each coin.
    pub runs: usize,
    /// The worst of those runs: with the usual arbitrageurs alone, and with a keeper's `peg` job beside them.
    pub usual: Figures,
    pub keeper: Figures,
    /// None for a single run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub median: Option<Medians>,
    /// Empty if their models do not support the scenario.
    pub rivals: Vec<RivalFigures>,
}

#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub struct Medians {
    pub usual: Figures,
    pub keeper: Figures,
}

/// The figures of [`Outcome`] over several runs, each taken on its own and rounded unfavorably.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub struct Figures {
    pub lowest: f64,
    /// None in results that were stored without it.
    pub lowest_average: Option<f64>,
    pub highest: f64,
    pub in_band: f64,
    pub sellers_got: Option<f64>,
    pub trade_got: Option<f64>,
    pub hours_below_99: f64,
    pub hours_without_mint: f64,
    pub assets: f64,
    /// Millions of XMS.
    pub reserve: f64,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct RivalFigures {
    pub coin: String,
    pub lowest: f64,
    pub hours_below_99: f64,
}

/// Names of the rivals, in the order of the tables.
pub fn rivals() -> impl Iterator<Item = &'static str> {
    [DAI_WITH_KEEPER].into_iter().chain(Kind::ALL.into_iter().rev().map(Kind::name))
}

impl Results {
    pub fn of(NamedScenario { name, scenario }: &NamedScenario, records: &[Record]) -> Self {
        let runs = |coin: &str| -> Vec<&Outcome> {
            let own = records.iter().filter(|record| record.scenario == *name && record.coin == coin);
            own.map(|record| &record.outcome).collect()
        };
        let rivals = rivals().filter(|coin| !runs(coin).is_empty()).map(|coin| {
            let Figures { lowest, hours_below_99, .. } = Figures::worst(&runs(coin));
            RivalFigures { coin: coin.into(), lowest, hours_below_99 }
        });
        let (usual, keeper) = (runs(USDM), runs(USDM_WITH_KEEPER));
        Self {
            name: name.clone(),
            title: scenario.title.clone(),
            stage: scenario.stage,
            unlimited: scenario.reserve_limits() == Setting::UNLIMITED,
            runs: usual.len(),
            usual: Figures::worst(&usual),
            keeper: Figures::worst(&keeper),
            median: (usual.len() > 1)
                .then(|| Medians { usual: Figures::median(&usual), keeper: Figures::median(&keeper) }),
            rivals: rivals.collect(),
        }
    }
}

type Statistic = fn(&Sample) -> Option<f64>;

impl Figures {
    fn worst(runs: &[&Outcome]) -> Self {
        Self::of(runs, Sample::min, Sample::max)
    }

    fn median(runs: &[&Outcome]) -> Self {
        Self::of(runs, Sample::median, Sample::median)
    }

    /// `low` summarizes the figures that are bad when low, and `high` the others.
    fn of(runs: &[&Outcome], low: Statistic, high: Statistic) -> Self {
        let all = |statistic: Statistic, value: fn(&Outcome) -> f64| {
            statistic(&Sample::of(runs.iter().map(|run| value(run)))).unwrap_or(f64::NAN)
        };
        let got = |value: fn(&Outcome) -> Option<f64>| {
            low(&Sample::of(runs.iter().filter_map(|run| value(run)))).map(|got| down(got, 1e4))
        };
        Self {
            lowest: down(all(low, |run| run.lowest), 1e4),
            lowest_average: Some(down(all(low, |run| run.lowest_average), 1e4)),
            highest: up(all(high, |run| run.highest), 1e4),
            in_band: down(all(low, |run| run.in_band), 1e2),
            sellers_got: got(|run| run.sellers_got),
            trade_got: got(|run| run.trade_got),
            hours_below_99: up(all(high, |run| run.hours_below_99), 1.0),
            hours_without_mint: up(all(high, |run| run.hours_without_mint), 1.0),
            assets: down(all(low, |run| run.assets), 1e3),
            reserve: down(all(low, |run| run.reserve / 1e6), 1.0),
        }
    }
}

/// Sums of many steps are off by less than this, in units of their last digit shown.
const NOISE: f64 = 1e-6;

fn down(value: f64, scale: f64) -> f64 {
    (value * scale + NOISE).floor() / scale
}

fn up(value: f64, scale: f64) -> f64 {
    // Without `abs`, 0 would become -0.
    (value * scale - NOISE).ceil().abs() / scale
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_figure_is_that_of_the_worst_run_and_never_rounded_in_our_favor() {
        let first = Outcome { lowest: 0.994_99, highest: 1.001, in_band: 0.999, ..Outcome::default() };
        let second = Outcome {
            lowest: 0.999,
            highest: 1.002_01,
            in_band: 1.0,
            sellers_got: Some(0.997_77),
            hours_below_99: 0.02,
            ..Outcome::default()
        };
        let worst = Figures::worst(&[&first, &second]);
        assert_eq!((worst.lowest, worst.highest, worst.in_band), (0.9949, 1.0021, 0.99));
        assert_eq!((worst.sellers_got, worst.hours_below_99), (Some(0.9977), 1.0));
        assert_eq!(worst.hours_without_mint.to_string(), "0");
    }

    #[test]
    fn each_median_is_taken_on_its_own_and_never_rounded_in_our_favor() {
        let runs = [(0.9, 3.0, None), (0.9952, 500.0, None), (0.9955, 0.0, Some(0.9995)), (0.999, 8.0, None)]
            .map(|(lowest_average, hours_without_mint, trade_got)| Outcome {
                lowest_average,
                hours_without_mint,
                trade_got,
                ..Outcome::default()
            });
        let median = Figures::median(&runs.each_ref());
        // 0.99535 and 5.5 before rounding. Only one run used `trade`.
        assert_eq!((median.lowest_average, median.hours_without_mint), (Some(0.9953), 6.0));
        assert_eq!((median.trade_got, median.sellers_got), (Some(0.9995), None));
    }

    #[test]
    fn results_without_averages_and_medians_can_be_read() {
        let figures = serde_json::json!({
            "lowest": 0.9955, "highest": 1.0101, "in_band": 0.33, "sellers_got": 0.9968, "trade_got": null,
            "hours_below_99": 0.0, "hours_without_mint": 547.0, "assets": 1.0, "reserve": 100.0,
        });
        let stored = serde_json::json!({
            "name": "month", "title": "A month", "stage": 1, "unlimited": false, "runs": 20,
            "usual": figures, "keeper": figures, "rivals": [],
        });
        let Results { usual, median, .. } = serde_json::from_value(stored).unwrap();
        assert_eq!((usual.lowest, usual.lowest_average, median.is_none()), (0.9955, None, true));
    }
}
