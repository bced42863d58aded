//! Types for the launch, in which the treasury mints USDM against the genesis deposits.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Decimal, Uint128};

use crate::{Refusal, RefusalCode};

/// Ratio of the circulating XMS market cap to user-owned USDM at the opening price.
pub const OPEN_PRICE_MULTIPLE: u128 = 3;
/// Part of the bonus that is paid out immediately if the launch was before 0.16.0, in bp; the rest vests.
pub const BONUS_AT_ONCE: u128 = 2_000;
/// Minimum circulating XMS for a launch that sets the XMS price, in uxms.
pub const MIN_CIRCULATING: Uint128 = Uint128::new(10_000_000_000_000);
/// Share of the accepted deposits used to seed the USDM pool, in bp.
pub const USDM_POOL_BPS: u128 = 1_300;

/// The error for any sender other than the contract set with `SetGenesis`.
pub fn not_genesis(sender: &Addr) -> Refusal {
    Refusal::new(RefusalCode::Unauthorized, "only the genesis contract can launch", sender, "genesis")
}

/// Whether XMS already has a market.
#[cw_serde]
#[derive(Copy)]
pub enum LaunchMode {
    /// XMS has no market yet. The launch seeds its pool with treasury surplus, at a price determined by the
    /// accepted deposits.
    Fresh {
        /// Maximum opening price, in USD per XMS. Deposits that would push the price higher are refunded.
        max_open_price: Decimal,
    },
    /// XMS already trades, and its market price limits the accepted deposits.
    ExistingMarket {},
}

/// The total deposits and the terms that the genesis contract submits for the launch.
#[cw_serde]
#[derive(Copy)]
pub struct LaunchTerms {
    pub mode: LaunchMode,
    /// Total deposits, in base units of the deposit asset.
    pub deposits: Uint128,
    /// Maximum USDM to mint for the deposits, in uusdm.
    pub cap: Uint128,
    /// XMS bonus for depositors, in uxms. It is all subject to vesting, so it does not affect the opening
    /// price.
    pub bonus: Uint128,
}

/// Initial liquidity of a pool.
#[cw_serde]
pub struct LaunchPool {
    pub pool: u32,
    /// Amounts added, in base units and in the pool's asset order.
    pub amounts: Vec<Uint128>,
    /// LP tokens minted to the treasury, in base units.
    pub lp: Uint128,
}

#[cw_serde]
pub struct LaunchReceipt {
    /// Price credited for the stablecoin, in USD per whole token: at most 1.
    pub credited: Decimal,
    /// Deposits up to the event's cap, in base units of the deposit asset.
    pub wanted: Uint128,
    /// Accepted deposits, in base units. Less than `wanted` if limited by the supply cap, the asset cap or
    /// the depth of the new XMS pool.
    pub accepted: Uint128,
    /// USDM minted for the accepted deposits, in uusdm.
    pub usdm: Uint128,
    /// Opening price in USD per XMS; none if XMS already has a market.
    pub open_price: Option<Decimal>,
    /// Pools seeded by the launch.
    pub pools: Vec<LaunchPool>,
    /// Supply cap on user-owned USDM after the launch, in uusdm.
    pub cap_user: Uint128,
    /// Supply ceiling after the launch, in uusdm.
    pub ceiling: Uint128,
}
