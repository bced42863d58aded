//! The launch: how genesis has the treasury mint USDM for its deposits.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Decimal, Uint128};

use crate::{Refusal, RefusalCode};

/// Market value of circulating XMS per USDM at the opening price.
pub const OPEN_PRICE_MULTIPLE: u128 = 3;
/// Part of the bonus that is paid out immediately if the launch was before 0.16.0, in bp; the rest vests.
pub const BONUS_AT_ONCE: u128 = 2_000;
/// Minimum circulating uxms for a launch that sets the price of XMS.
pub const MIN_CIRCULATING: Uint128 = Uint128::new(10_000_000_000_000);
/// Part of the accepted deposits that opens a pool with USDM, in bp.
pub const USDM_POOL_BPS: u128 = 1_300;
/// Bounds of the deposits that opened the XMS pool before 0.16.0.
#[doc(hidden)]
pub const XMS_POOL_BPS: [u128; 2] = [300, 1_200];
#[doc(hidden)]
pub const XMS_POOL_FLOOR: u128 = 500_000_000_000;

/// The refusal for everyone but the contract set with `SetGenesis`.
pub fn not_genesis(sender: &Addr) -> Refusal {
    Refusal::new(RefusalCode::Unauthorized, "only the genesis contract can launch", sender, "genesis")
}

/// Whether XMS already has a market.
#[cw_serde]
#[derive(Copy)]
pub enum LaunchMode {
    /// No: the launch opens it with the treasury's surplus, at a price determined by the accepted deposits.
    Fresh {
        /// Maximum US dollars per whole XMS, which limits the accepted deposits.
        max_open_price: Decimal,
    },
    /// Yes: its price limits the accepted deposits.
    ExistingMarket {},
}

/// Deposits and the terms of their launch.
#[cw_serde]
#[derive(Copy)]
pub struct LaunchTerms {
    pub mode: LaunchMode,
    /// All deposits, in units of the asset.
    pub deposits: Uint128,
    /// Maximum uusdm to mint for them.
    pub cap: Uint128,
    /// uxms for depositors. All of it vests, so it does not affect the opening price.
    pub bonus: Uint128,
}

/// First liquidity of a pool.
#[cw_serde]
pub struct LaunchPool {
    pub pool: u32,
    /// In the order of the pool's assets.
    pub amounts: Vec<Uint128>,
    /// LP units of the treasury.
    pub lp: Uint128,
}

#[cw_serde]
pub struct LaunchReceipt {
    /// US dollars credited per whole token, at most 1.
    pub credited: Decimal,
    /// Deposits within the cap, in units of the asset.
    pub wanted: Uint128,
    /// Accepted deposits in units of the asset. Less than `wanted` if the supply cap, the cap of the asset or
    /// the depth of the new XMS pool does not allow more.
    pub accepted: Uint128,
    /// uusdm minted for them.
    pub usdm: Uint128,
    /// Opening price in US dollars per whole XMS; none if XMS already has a market.
    pub open_price: Option<Decimal>,
    /// Pools that get their first liquidity.
    pub pools: Vec<LaunchPool>,
    /// Maximum user-owned uusdm after the launch.
    pub cap_user: Uint128,
    pub ceiling: Uint128,
}
