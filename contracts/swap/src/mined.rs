//! Tracks the fees eligible for trading rewards. Only the protocol fee counts, and only if the trader names a
//! reward account. The LP fee is excluded because providers could otherwise farm rewards by wash trading.

use cosmwasm_std::{Addr, Deps, Env, Storage, Uint128};
use mars_math::{MathError, PRICE_ONE};
use mars_types::swap::{HopReceipt, MinedDay, MinedResponse, MAX_MINED_DAYS};
use mars_types::{checked_address, ListError};

use crate::error::ContractError;
use crate::market::Market;
use crate::state::{Kind, DOLLARS, MINED};

const DAY: u64 = 86_400;
/// Account key under which the daily total is stored.
const TOTAL_KEY: &[u8] = &[];

/// Adds a swap's protocol fees to `miner`'s total for the day.
pub fn record(
    storage: &mut dyn Storage,
    env: &Env,
    miner: &[u8],
    markets: &[Market],
    hops: &[HopReceipt],
) -> Result<(), ContractError> {
    let mut paid = 0u128;
    for (market, hop) in markets.iter().zip(hops) {
        paid = mars_math::plus(paid, fee_value(storage, market, hop)?)?;
    }
    if paid == 0 {
        return Ok(());
    }
    let day = u32::try_from(env.block.time.seconds() / DAY).unwrap_or(u32::MAX);
    for account in [miner, TOTAL_KEY] {
        let before = MINED.may_load(storage, (day, account))?.unwrap_or_default();
        MINED.save(storage, (day, account), &mars_math::plus(before, paid)?)?;
    }
    Ok(())
}

/// Value of a hop's protocol fee, in µUSD, rounded down. Only fees paid in the pool's dollar asset, or in any
/// asset of a stable pool, count. Other assets could only be valued at the pool price, which its providers
/// can manipulate.
fn fee_value(storage: &dyn Storage, market: &Market, hop: &HopReceipt) -> Result<u128, ContractError> {
    let Some(dollar) = DOLLARS.may_load(storage, market.pool)? else {
        return Ok(0);
    };
    let index = market.index_of(&hop.ask.asset)?;
    if index != usize::from(dollar) && !matches!(market.terms.kind, Kind::Stable { .. }) {
        return Ok(0);
    }
    let decimals = market.terms.decimals.get(index).copied().ok_or(MathError::NoAsset { index })?;
    Ok(mars_math::value_floor(hop.protocol_fee.u128(), PRICE_ONE, decimals)?)
}

/// Returns the reward-eligible fees for each of the given days, for `account` and in total.
pub fn days(deps: Deps, days: &[u32], account: Option<String>) -> Result<MinedResponse, ContractError> {
    ListError::unless_at_most("days", days.len(), MAX_MINED_DAYS)?;
    let account = account.map(|address| checked_address(deps.api, "account", &address)).transpose()?;
    let account = account.map(|address: Addr| deps.api.addr_canonicalize(address.as_str())).transpose()?;
    let paid = |day: u32, account: &[u8]| {
        Ok::<_, ContractError>(Uint128::new(
            MINED.may_load(deps.storage, (day, account))?.unwrap_or_default(),
        ))
    };
    let day = |day: &u32| {
        let own = match &account {
            Some(account) => paid(*day, account.as_slice())?,
            None => Uint128::zero(),
        };
        Ok::<_, ContractError>(MinedDay { day: *day, own, all: paid(*day, TOTAL_KEY)? })
    };
    Ok(MinedResponse { days: days.iter().map(day).collect::<Result<_, _>>()? })
}
