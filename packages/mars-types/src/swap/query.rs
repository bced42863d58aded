//! Query messages and responses of the swap contract.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Decimal, Uint128};

use super::{Fee, Hop, Params};
use crate::asset::{Asset, AssetAmount, AssetUnchecked};
use crate::bps::Bps;
use crate::guardian::Guardian;
use crate::price::PriceBand;

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The fee collector, the LP token code id, the accounts that can pause, and the parameters of new pools.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// A pool's current state.
    #[returns(PoolResponse)]
    Pool { pool: u32 },
    /// Looks up a pool by its type and ordered list of assets.
    #[returns(PoolResponse)]
    PoolOf { stable: bool, assets: Vec<AssetUnchecked> },
    /// Pools in order of creation. `limit` defaults to 10 and is capped at 30.
    #[returns(PoolsResponse)]
    Pools { start_after: Option<u32>, limit: Option<u32> },
    /// Decimals of registered native coins, ordered by denom. `limit` defaults to 10 and is capped at 30.
    #[returns(NativesResponse)]
    Natives { start_after: Option<String>, limit: Option<u32> },
    /// Simulates a swap of `amount` in the current block. `min_out` and `deadline` are checked if given.
    #[returns(crate::refusal::Simulation<super::SwapReceipt>)]
    SimulateSwap {
        offer: AssetUnchecked,
        amount: Uint128,
        route: Vec<Hop>,
        min_out: Option<Uint128>,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: Option<u64>,
    },
    /// Simulates buying exactly `amount_out` in the current block. `max_in` and `deadline` are checked if
    /// given.
    #[returns(crate::refusal::Simulation<super::SwapReceipt>)]
    SimulateSwapExactOut {
        offer: AssetUnchecked,
        amount_out: Uint128,
        route: Vec<Hop>,
        max_in: Option<Uint128>,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: Option<u64>,
    },
    /// Simulates adding liquidity in the current block. `sender` is required for the initial deposit into a
    /// reserved pool.
    #[returns(crate::refusal::Simulation<super::ProvideReceipt>)]
    SimulateProvide {
        pool: u32,
        amounts: Vec<Uint128>,
        min_lp: Option<Uint128>,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: Option<u64>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        sender: Option<String>,
    },
    /// Simulates a proportional liquidity withdrawal in the current block.
    #[returns(crate::refusal::Simulation<super::WithdrawReceipt>)]
    SimulateWithdraw {
        pool: u32,
        lp: Uint128,
        min_outs: Option<Vec<Uint128>>,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: Option<u64>,
    },
    /// Simulates withdrawing a single asset in the current block.
    #[returns(crate::refusal::Simulation<super::WithdrawReceipt>)]
    SimulateWithdrawOne {
        pool: u32,
        lp: Uint128,
        asset: AssetUnchecked,
        min_out: Option<Uint128>,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: Option<u64>,
    },
    /// A snapshot of each pool at the end of the previous block, which no transaction in this block can
    /// change. TWAP windows are in seconds, up to one day.
    #[returns(super::ObserveResponse)]
    Observe { pools: Vec<u32>, windows: Vec<u64> },
    /// Fees eligible for trading rewards on each of up to 31 days, for one account and in total.
    #[returns(MinedResponse)]
    Mined { days: Vec<u32>, account: Option<String> },
    /// Pause switches of each pool, in order of creation. `limit` defaults to 10 pools and is capped at 30.
    #[returns(crate::pause::PausesResponse<super::Switch>)]
    Pauses { start_after: Option<u32>, limit: Option<u32> },
    /// Checks every pool's invariants, and that the contract holds all reserves and fees. Reads every pool,
    /// so with enough pools it exceeds the chain's query gas limit.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// What the owner has set for a pool with `set_mined` and `reserve_pool`.
    #[returns(PoolSettingsResponse)]
    PoolSettings { pool: u32 },
}

#[cw_serde]
pub struct ConfigResponse {
    pub fee_collector: Addr,
    pub lp_code_id: u64,
    pub creation_fee: Option<AssetAmount>,
    pub guardian: Option<Guardian>,
    pub pauser: Option<Addr>,
    /// The farm contract, which is notified when LP tokens are minted to it on a provider's behalf.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub farm: Option<Addr>,
    pub params: Params,
    /// Number of pools; their ids start at 1.
    pub pools: u32,
}

#[cw_serde]
pub struct PoolAsset {
    pub asset: Asset,
    pub decimals: u8,
}

#[cw_serde]
pub enum PoolKind {
    ConstantProduct {},
    Stable {
        /// Current amplification coefficient, with two decimals.
        amplification: Decimal,
        /// The current or most recent amplification ramp.
        ramp: Ramp,
        /// Maximum share of each asset in the pool, in bp.
        share_limits: Vec<Bps>,
    },
}

/// A linear change in the amplification coefficient. `from` equals `to` if there is no ramp.
#[cw_serde]
#[derive(Copy)]
pub struct Ramp {
    /// Amplification at the start of the ramp, × 100.
    pub from: u32,
    /// Amplification at the end of the ramp, × 100.
    pub to: u32,
    pub start: u64,
    pub end: u64,
}

#[cw_serde]
pub struct PoolResponse {
    pub pool: u32,
    pub kind: PoolKind,
    /// The pool's assets. The first is the base asset.
    pub assets: Vec<PoolAsset>,
    pub fee: Fee,
    pub lp_token: Addr,
    /// Current LP token supply, in base units.
    pub lp_supply: Uint128,
    pub reserves: Vec<Uint128>,
    /// Uncollected protocol fees per asset, in base units. Not included in the reserves.
    pub fees_owed: Vec<Uint128>,
    /// Time at which the pool first received liquidity, in Unix seconds.
    pub opened: Option<u64>,
    /// Spot price of the base asset in each other asset, in whole tokens and before fees. `low` is rounded
    /// down and `high` up, and both are clamped between 10^-18 and 10^11. Trades in this block move it, so
    /// never use it for valuation. Empty if the pool has no price.
    pub prices: Vec<PriceBand>,
}

#[cw_serde]
pub struct PoolSettingsResponse {
    /// The asset that trading rewards value at $1. Without one, the pool's fees earn no rewards.
    pub dollar: Option<Asset>,
    /// The only account that can make the initial deposit. Without one, anyone can.
    pub opener: Option<Addr>,
}

#[cw_serde]
pub struct PoolsResponse {
    pub pools: Vec<PoolResponse>,
}

#[cw_serde]
pub struct Native {
    pub denom: String,
    pub decimals: u8,
}

#[cw_serde]
pub struct NativesResponse {
    pub natives: Vec<Native>,
}

/// One day's fees that are eligible for trading rewards, in µUSD.
#[cw_serde]
#[derive(Copy)]
pub struct MinedDay {
    /// Day number: block time ÷ 86,400, rounded down.
    pub day: u32,
    /// Eligible fees credited to the account, in µUSD.
    pub own: Uint128,
    /// Eligible fees credited to all accounts, in µUSD.
    pub all: Uint128,
}

#[cw_serde]
pub struct MinedResponse {
    /// One entry per day, in request order.
    pub days: Vec<MinedDay>,
}
