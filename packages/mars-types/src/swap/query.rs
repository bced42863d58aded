//! Queries of the swap contract and their responses.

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
    /// The fee collector, the code of the LP token, the accounts that can pause, and the parameters of new
    /// pools.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// One pool as of this block.
    #[returns(PoolResponse)]
    Pool { pool: u32 },
    /// The pool with exactly these assets in this order.
    #[returns(PoolResponse)]
    PoolOf { stable: bool, assets: Vec<AssetUnchecked> },
    /// Pools in order of creation. Limit 10 by default, 30 at most.
    #[returns(PoolsResponse)]
    Pools { start_after: Option<u32>, limit: Option<u32> },
    /// Decimals of registered native coins, ordered by denom. Limit 10 by default, 30 at most.
    #[returns(NativesResponse)]
    Natives { start_after: Option<String>, limit: Option<u32> },
    /// What a swap of `amount` would do in this block. `min_out` and `deadline` are checked if given.
    #[returns(crate::refusal::Simulation<super::SwapReceipt>)]
    SimulateSwap {
        offer: AssetUnchecked,
        amount: Uint128,
        route: Vec<Hop>,
        min_out: Option<Uint128>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: Option<u64>,
    },
    /// What buying exactly `amount_out` would do in this block. `max_in` and `deadline` are checked if given.
    #[returns(crate::refusal::Simulation<super::SwapReceipt>)]
    SimulateSwapExactOut {
        offer: AssetUnchecked,
        amount_out: Uint128,
        route: Vec<Hop>,
        max_in: Option<Uint128>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: Option<u64>,
    },
    /// What adding these amounts would do in this block. The first liquidity of a reserved pool requires the
    /// `sender`.
    #[returns(crate::refusal::Simulation<super::ProvideReceipt>)]
    SimulateProvide {
        pool: u32,
        amounts: Vec<Uint128>,
        min_lp: Option<Uint128>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: Option<u64>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        sender: Option<String>,
    },
    /// What withdrawing a share of every asset would do in this block.
    #[returns(crate::refusal::Simulation<super::WithdrawReceipt>)]
    SimulateWithdraw {
        pool: u32,
        lp: Uint128,
        min_outs: Option<Vec<Uint128>>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: Option<u64>,
    },
    /// What withdrawing a single asset would do in this block.
    #[returns(crate::refusal::Simulation<super::WithdrawReceipt>)]
    SimulateWithdrawOne {
        pool: u32,
        lp: Uint128,
        asset: AssetUnchecked,
        min_out: Option<Uint128>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: Option<u64>,
    },
    /// Consistent figures for each pool as of the end of the previous block, so nothing in this block can
    /// change them. Windows are in seconds, up to a day.
    #[returns(super::ObserveResponse)]
    Observe { pools: Vec<u32>, windows: Vec<u64> },
    /// Fees that count for trading rewards on these days, 31 at most: those of an account and of all.
    #[returns(MinedResponse)]
    Mined { days: Vec<u32>, account: Option<String> },
    /// Switches of the pools in order of creation. Limit 10 pools by default, 30 at most.
    #[returns(crate::pause::PausesResponse<super::Switch>)]
    Pauses { start_after: Option<u32>, limit: Option<u32> },
    /// Whether the contract holds all reserves and fees, and the invariants of every pool. Reads every pool,
    /// so it fails once there are more than the chain's query gas limit allows.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub fee_collector: Addr,
    pub lp_code_id: u64,
    pub creation_fee: Option<AssetAmount>,
    pub guardian: Option<Guardian>,
    pub pauser: Option<Addr>,
    /// The contract that is notified of liquidity provided with it as recipient.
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
        /// Current value, with two decimals.
        amplification: Decimal,
        /// The current ramp, or the last one.
        ramp: Ramp,
        /// Maximum share of each asset.
        share_limits: Vec<Bps>,
    },
}

/// A linear change of the amplification. Without one, both ends are equal.
#[cw_serde]
#[derive(Copy)]
pub struct Ramp {
    /// Amplification × 100.
    pub from: u32,
    pub to: u32,
    pub start: u64,
    pub end: u64,
}

#[cw_serde]
pub struct PoolResponse {
    pub pool: u32,
    pub kind: PoolKind,
    /// The first one is the base.
    pub assets: Vec<PoolAsset>,
    pub fee: Fee,
    pub lp_token: Addr,
    /// As of this block, like all amounts here.
    pub lp_supply: Uint128,
    pub reserves: Vec<Uint128>,
    /// The protocol's fees that have not been collected yet, not part of the reserves.
    pub fees_owed: Vec<Uint128>,
    /// Block time of the first liquidity.
    pub opened: Option<u64>,
    /// Price of the first asset in each of the others, without fees: whole tokens per whole token, `low`
    /// rounded down and `high` rounded up, limited to 10^-18 to 10^11. Trades in this block change it, so it
    /// must not be used to value anything. Empty for a pool without a price.
    pub prices: Vec<PriceBand>,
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

/// Fees that count for trading rewards on one day, µUSD.
#[cw_serde]
#[derive(Copy)]
pub struct MinedDay {
    /// Block time ÷ 86,400, rounded down.
    pub day: u32,
    /// Those of the account.
    pub own: Uint128,
    /// Those of all accounts.
    pub all: Uint128,
}

#[cw_serde]
pub struct MinedResponse {
    /// In the order of the query.
    pub days: Vec<MinedDay>,
}
