//! The maturity schedule.

use cosmwasm_std::{Env, Storage};
use mars_types::fixed_income::DAY;

use crate::error::ContractError;
use crate::market::Market;
use crate::state::{Term, PARAMS, TERMS};

const MONTH: u64 = 30 * DAY;
const QUARTER: u64 = 90 * DAY;

/// Upcoming maturities: the next multiple of 30 days and the next two multiples of 90 days, in Unix seconds.
pub fn next(now: u64) -> Vec<u64> {
    let month = (now / MONTH).saturating_add(1).saturating_mul(MONTH);
    let quarter = (now / QUARTER).saturating_add(1).saturating_mul(QUARTER);
    let mut dates = vec![month, quarter, quarter.saturating_add(QUARTER)];
    dates.dedup();
    dates
}

/// Loads the market for a liquidity deposit, or creates it on the first deposit for a maturity.
pub fn load_or_new(storage: &dyn Storage, env: &Env, maturity: u64) -> Result<Market, ContractError> {
    let now = env.block.time.seconds();
    if TERMS.has(storage, maturity) || !next(now).contains(&maturity) {
        let market = Market::load(storage, env, maturity)?;
        market.assert_open()?;
        return Ok(market);
    }
    let params = PARAMS.load(storage)?;
    let term = Term {
        params,
        cash: 0,
        notes: 0,
        units: 0,
        issued: 0,
        debt: 0,
        paid: 0,
        lost: 0,
        late: 0,
        claimed: 0,
    };
    let market = Market { date: maturity, now, term };
    market.assert_time()?;
    Ok(market)
}
