//! Parameters for new maturities, and their bounds.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::Uint128;

use super::DAY;
use crate::bps::Bps;
use crate::refusal::InvalidInput;
use crate::treasury::Level;

const USDM: u128 = 1_000_000;

/// Risk parameters for one class of collateral.
#[cw_serde]
#[derive(Copy)]
pub struct CollateralTerms {
    /// Maximum LTV for new debt, with collateral valued at the low end of its price band. At least 1,000 bp.
    pub factor: Bps,
    /// Liquidation threshold: the LTV above which a loan can be liquidated, with collateral valued at the
    /// high end of its price band. At least 500 bp above the maximum LTV (`factor`).
    pub line: Bps,
}

/// Upper bounds on the maximum LTV and the liquidation threshold, by asset class.
const MAX_TERMS: [CollateralTerms; 3] = [
    CollateralTerms { factor: Bps(8_500), line: Bps(9_000) },
    CollateralTerms { factor: Bps(7_000), line: Bps(8_500) },
    CollateralTerms { factor: Bps(6_500), line: Bps(8_000) },
];

/// Lending parameters, set by the owner. Each maturity keeps the parameters it opened with.
#[cw_serde]
#[derive(Copy)]
pub struct Params {
    /// Base rate: the annual interest rate at zero utilization. 0 to 1,000 bp.
    pub floor: Bps,
    /// Rate slope: the increase in the annual rate between zero and full utilization. 500 to 5,000 bp.
    pub slope: Bps,
    /// Trading fee, as a share of the interest (the discount to face value). 100 to 2,000 bp.
    pub fee: Bps,
    /// Share of the trading fee that goes to the reserve; the remainder stays in the pool. 0 to 10,000 bp.
    pub to_reserve: Bps,
    /// Maximum LTV and liquidation threshold for asset classes 1 to 3.
    pub levels: [CollateralTerms; 3],
    /// Liquidation bonus: the extra collateral that a liquidator receives, as a share of the repayment. 300
    /// to 800 bp. On a late loan within its liquidation threshold, it grows to this by 100 bp a day.
    pub bonus: Bps,
    /// Minimum liquidation bonus, paid when the collateral cannot cover the debt plus the full `bonus`.
    /// Between 100 bp and `bonus`.
    pub least: Bps,
    /// Late fee per day, as a share of the debt. 0 to 50 bp.
    pub late: Bps,
    /// Grace period between maturity and a loan becoming late, in seconds. 24 to 72 hours.
    pub grace: u64,
    /// Minimum debt per loan, in micro-notes. 10 to 10,000 USDM at face value.
    pub min_debt: Uint128,
    /// Reserve target, as a share of total debt across all maturities. Fee income above the target goes to
    /// the fee collector. 100 to 2,000 bp.
    pub goal: Bps,
}

impl Default for Params {
    fn default() -> Self {
        let terms = |factor, line| CollateralTerms { factor: Bps(factor), line: Bps(line) };
        Self {
            floor: Bps(200),
            slope: Bps(1_500),
            fee: Bps(500),
            to_reserve: Bps(5_000),
            levels: [terms(8_500, 9_000), terms(7_000, 8_000), terms(6_500, 7_500)],
            bonus: Bps(500),
            least: Bps(250),
            late: Bps(10),
            grace: DAY,
            min_debt: Uint128::new(100 * USDM),
            goal: Bps(500),
        }
    }
}

impl Params {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let within =
            |field, value: Bps, min, max| InvalidInput::unless_within(field, value, Bps(min), Bps(max));
        within("floor", self.floor, 0, 1_000)?;
        within("slope", self.slope, 500, 5_000)?;
        within("fee", self.fee, 100, 2_000)?;
        within("to_reserve", self.to_reserve, 0, 10_000)?;
        for (terms, max) in self.levels.iter().zip(MAX_TERMS) {
            within("factor", terms.factor, 1_000, max.factor.0)?;
            within("line", terms.line, terms.factor.0.saturating_add(500), max.line.0)?;
        }
        within("bonus", self.bonus, 300, 800)?;
        within("least", self.least, 100, self.bonus.0)?;
        within("late", self.late, 0, 50)?;
        InvalidInput::unless_within("grace", self.grace, DAY, 3 * DAY)?;
        let [min, max] = [10, 10_000].map(|usdm: u128| Uint128::new(usdm.saturating_mul(USDM)));
        InvalidInput::unless_within("min_debt", self.min_debt, min, max)?;
        within("goal", self.goal, 100, 2_000)
    }

    /// Risk parameters for an asset class, or `None` if the class is not eligible as collateral.
    pub fn of_level(&self, level: Level) -> Option<CollateralTerms> {
        let [stable, gold, layer_one] = self.levels;
        match level {
            Level::Stable => Some(stable),
            Level::Gold => Some(gold),
            Level::LayerOne => Some(layer_one),
            Level::DeFi | Level::Xms => None,
        }
    }
}
