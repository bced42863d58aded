//! The figures of a scenario, as the manual and the web app show them.

use serde::{Deserialize, Serialize};

use crate::catalog::NamedScenario;
use crate::jobs::{DAI_WITH_KEEPER, Record, USDM, USDM_WITH_KEEPER};
use crate::reserve_limits::Setting;
use crate::rivals::Kind;
use crate::simulation::Outcome;
use crate::stage::Stage;

#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Results {
    pub name: String,
    pub title: String,
    pub stage: Stage,
    /// Whether the treasury has no reserve limits.
    pub unlimited: bool,
    /// Number of runs of each coin.
    pub runs: usize,
    /// USDM with the usual arbitrageurs alone, and with a keeper's `peg` job beside them.
    pub usual: Figures,
    pub keeper: Figures,
    /// Empty if their models do not support the scenario.
    pub rivals: Vec<RivalFigures>,
}

/// The worst value that any run had for each figure of [`Outcome`], rounded unfavorably.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub struct Figures {
    pub lowest: f64,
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
        Self {
            name: name.clone(),
            title: scenario.title.clone(),
            stage: scenario.stage,
            unlimited: scenario.reserve_limits() == Setting::UNLIMITED,
            runs: runs(USDM).len(),
            usual: Figures::worst(&runs(USDM)),
            keeper: Figures::worst(&runs(USDM_WITH_KEEPER)),
            rivals: rivals.collect(),
        }
    }
}

impl Figures {
    fn worst(runs: &[&Outcome]) -> Self {
        let min = |value: fn(&Outcome) -> f64| runs.iter().map(|run| value(run)).fold(f64::MAX, f64::min);
        let max = |value: fn(&Outcome) -> f64| runs.iter().map(|run| value(run)).fold(0.0, f64::max);
        let got = |value: fn(&Outcome) -> Option<f64>| {
            runs.iter().filter_map(|run| value(run)).min_by(f64::total_cmp).map(|got| down(got, 1e4))
        };
        Self {
            lowest: down(min(|run| run.lowest), 1e4),
            highest: up(max(|run| run.highest), 1e4),
            in_band: down(min(|run| run.in_band), 1e2),
            sellers_got: got(|run| run.sellers_got),
            trade_got: got(|run| run.trade_got),
            hours_below_99: up(max(|run| run.hours_below_99), 1.0),
            hours_without_mint: up(max(|run| run.hours_without_mint), 1.0),
            assets: down(min(|run| run.assets), 1e3),
            reserve: down(min(|run| run.reserve / 1e6), 1.0),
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
}
