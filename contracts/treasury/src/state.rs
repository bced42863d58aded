use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Decimal, StdResult, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_types::treasury::{
    CapTerm, Clocks, ControlRatio, Level, Params, EPOCH_STATE_KEY, PARAMS_KEY, REGISTRY_KEY,
};
use mars_types::{Asset, Epoch, TokenBucket};
use serde::Serialize;

use crate::record::impl_compact_deserialize;

/// Addresses of other contracts, which never change.
#[cw_serde]
pub struct Config {
    pub usdm: Addr,
    pub xms: Addr,
    pub oracle: Addr,
}

impl Config {
    pub fn usdm_asset(&self) -> Asset {
        Asset::Cw20(self.usdm.clone())
    }

    pub fn xms_asset(&self) -> Asset {
        Asset::Cw20(self.xms.clone())
    }
}

/// A registered asset. Its class and decimals are permanent.
#[cw_serde]
pub struct Listing {
    pub asset: Asset,
    pub level: Level,
    pub decimals: u8,
    /// Asset cap: the maximum that the treasury can hold, in base units.
    pub cap: Uint128,
    /// Whether deposits are accepted. Existing holdings of a delisted asset are still valued.
    pub listed: bool,
}

/// Result of closing an epoch, written once per epoch.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EpochState {
    /// The epoch in which this record was written. Its limits apply until the next epoch close.
    pub epoch: Epoch,
    /// Block time of the epoch close.
    pub closed_at: u64,
    /// XMS price used for the supply cap, if one was available.
    pub xms_price: Option<Decimal>,
    /// Circulating XMS, in uxms.
    pub circulating: Uint128,
    /// XMS depth reported by the oracle, in µUSD. Carried over from the previous close if XMS had no price or
    /// was under stress.
    pub depth_reported: Option<Uint128>,
    /// Effective depth: the lower of the last two reported values. Unchanged if XMS had no price or was under
    /// stress, although `raw` then uses the current depth.
    pub depth: Option<Uint128>,
    /// Market value of circulating XMS ÷ support ratio, in uusdm.
    pub price_term: Option<Uint128>,
    /// Supply cap before the ceiling is applied, in uusdm: min(price term, depth multiple × depth).
    pub raw: Option<Uint128>,
    /// The supply ceiling, in uusdm.
    pub ceiling: Uint128,
    /// UTC day of the epoch close. `day_base` is the ceiling at the start of that day (R25).
    pub day: u64,
    pub day_base: Uint128,
    /// Supply cap: the maximum user-owned USDM after a mint, in uusdm.
    pub cap_user: Uint128,
    pub binding: CapTerm,
    /// User-owned USDM (uusdm) at the epoch close, based on the fair reserves of pools.
    pub user_owned: Uint128,
    /// Treasury-owned USDM (uusdm) for the cap: the lower of minted USDM and its fair value at the epoch
    /// close, adjusted by what was minted or withdrawn since.
    pub treasury_owned: Uint128,
    /// How long the recovery conditions have held, as of this epoch close.
    pub clocks: Clocks,
    /// The control ratio, read by the MarsDAO directly from storage. None if unknown.
    pub control: Option<ControlRatio>,
}

impl_compact_deserialize!(EpochState {
    epoch,
    closed_at,
    xms_price,
    circulating,
    depth_reported,
    depth,
    price_term,
    raw,
    ceiling,
    day,
    day_base,
    cap_user,
    binding,
    user_owned,
    treasury_owned,
    clocks,
    control,
});

impl EpochState {
    /// Headroom under the supply cap given `user_owned`, in uusdm.
    pub fn room(&self, user_owned: Uint128) -> Uint128 {
        Uint128::new(mars_math::room(self.cap_user.u128(), user_owned.u128()))
    }
}

/// Running totals of the treasury.
#[cw_serde]
#[derive(Copy, Default)]
pub struct Totals {
    /// XMS in the redemption reserve, in uxms.
    pub reserve: Uint128,
    /// Cumulative USDM minted, in uusdm.
    pub minted: Uint128,
    /// Cumulative USDM redeemed for XMS, in uusdm.
    pub redeemed: Uint128,
    /// Cumulative mint fees, in uusdm. Fees are collected by minting less USDM.
    pub fees: Uint128,
    /// Cumulative USDM burned in exits, in uusdm.
    pub claimed: Uint128,
    /// Cumulative USDM withdrawn from pools and burned, in uusdm.
    pub returned: Uint128,
}

/// Cumulative exit fees, and fees of any kind paid out, in µUSD. Mint fees are in [`Totals`].
#[cw_serde]
#[derive(Default)]
pub struct Fees {
    pub exit: Uint128,
    pub paid: Uint128,
}

/// State that every mint, redemption and epoch close needs, loaded once per call.
pub struct State {
    pub config: Config,
    pub params: Params,
    pub totals: Totals,
}

impl State {
    pub fn load(storage: &dyn Storage) -> StdResult<Self> {
        Ok(Self {
            config: CONFIG.load(storage)?,
            params: PARAMS.load(storage)?,
            totals: TOTALS.load(storage)?,
        })
    }
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const PARAMS: Item<Params> = Item::new(PARAMS_KEY);
/// Block time of the last increase of the support ratio.
pub const RATIO_RAISED: Item<u64> = Item::new("ratio_raised");
/// Registered assets in order of registration; at most `MAX_ASSETS`. Rarely written, because amounts are in
/// `HELD`.
pub const REGISTRY: Item<Vec<Listing>> = Item::new(REGISTRY_KEY);
/// Asset key → recorded balance, in base units. For XMS, this is the amount deposited through mints, which is
/// part of the reserve.
pub const HELD: Map<&str, Uint128> = Map::new("held");
/// Contracts that hold non-circulating XMS; at most `MAX_NON_CIRCULATING`.
pub const NON_CIRCULATING: Item<Vec<Addr>> = Item::new("non_circulating");
pub const TOTALS: Item<Totals> = Item::new("books");
pub const FEES: Item<Fees> = Item::new("fees");
/// The last epoch in which a keeper reward was paid for an allocation.
pub const REWARDED: Item<Epoch> = Item::new("rewarded");
pub const EPOCH_STATE: Item<EpochState> = Item::new(EPOCH_STATE_KEY);
/// The genesis contract, which is authorized to perform the launch.
pub const GENESIS: Item<Addr> = Item::new("genesis");
/// Block time of the launch.
pub const LAUNCHED: Item<u64> = Item::new("launched");
/// USDM that may be minted, refilled over a day.
pub const MINT_LIMIT: Item<TokenBucket> = Item::new("mint_limit");
/// Share of the external assets that may be spent, with 18 decimals, refilled over a day.
pub const SPEND_LIMIT: Item<TokenBucket> = Item::new("spend_limit");
/// The epoch and daily budgets as of the last redemption, in uusdm. Unset before the first redemption.
pub const EPOCH_BUDGET: Item<TokenBucket> = Item::new("epoch_budget");
pub const DAY_BUDGET: Item<TokenBucket> = Item::new("day_budget");
