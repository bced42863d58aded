//! Parameters of new dates and their bounds.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::Uint128;

use super::DAY;
use crate::bps::Bps;
use crate::refusal::InvalidInput;
use crate::treasury::Level;

const USDM: u128 = 1_000_000;

/// How much debt collateral of one level supports.
#[cw_serde]
#[derive(Copy)]
pub struct CollateralTerms {
    /// Maximum debt when it is made, as a part of the value at `low`: from 1,000 bp.
    pub factor: Bps,
    /// A loan can be liquidated when its debt exceeds this part of the value at `high`: at least 500 bp above the
    /// factor.
    pub line: Bps,
}

/// Greatest factors and lines, by level.
const MAX_TERMS: [CollateralTerms; 3] = [
    CollateralTerms { factor: Bps(8_500), line: Bps(9_000) },
    CollateralTerms { factor: Bps(7_000), line: Bps(8_500) },
    CollateralTerms { factor: Bps(6_500), line: Bps(8_000) },
];

/// Parameters set by the owner. `check` enforces the bounds. A date keeps those with which it opened.
#[cw_serde]
#[derive(Copy)]
pub struct Params {
    /// Yearly rate while nothing of a pool is lent: 0 to 1,000 bp.
    pub floor: Bps,
    /// How much higher it would be if everything were lent: 500 to 5,000 bp.
    pub slope: Bps,
    /// Fee of a trade, as a part of the discount: 100 to 2,000 bp.
    pub fee: Bps,
    /// Part of the fee that goes to the reserve: 0 to 10,000 bp. The rest stays in the pool.
    pub to_reserve: Bps,
    /// By level of the collateral, 1 to 3.
    pub levels: [CollateralTerms; 3],
    /// What a liquidator gets on top of the payment: 300 to 800 bp.
    pub bonus: Bps,
    /// The same where the collateral does not suffice for that: from 100 bp to the bonus.
    pub least: Bps,
    /// Daily fee of a debt while it is late: 0 to 50 bp.
    pub late: Bps,
    /// Seconds after the date in which a loan is not late yet: 24 to 72 hours.
    pub grace: u64,
    /// Minimum debt of a loan in 10^-6 notes: 10 to 10,000 USDM.
    pub min_debt: Uint128,
    /// Reserve as a part of all debt, above which earned fees are paid out: 100 to 2,000 bp. Applies to all dates.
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
        let [least, most] = [10, 10_000].map(|usdm: u128| Uint128::new(usdm.saturating_mul(USDM)));
        InvalidInput::unless_within("min_debt", self.min_debt, least, most)?;
        within("goal", self.goal, 100, 2_000)
    }

    /// Terms for collateral of a level; none if it is not accepted.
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
