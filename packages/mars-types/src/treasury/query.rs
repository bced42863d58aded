//! Queries of the treasury and their responses.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Decimal, Uint128};

use super::{BasketTerms, Clocks, Level, Params, PerLevel, Position, Recovery};
use crate::asset::{Asset, AssetUnchecked};
use crate::bps::Bps;
use crate::bucket::TokenBucket;
use crate::epoch::Epoch;
use crate::guardian::Guardian;
use crate::launch::LaunchTerms;

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Addresses, the guardian, parameters, and the contracts that hold non-circulating XMS.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// What a mint of `amount` would do in this block. `min_out` and `deadline` are checked if given.
    #[returns(crate::refusal::Simulation<super::MintReceipt>)]
    SimulateMint {
        asset: AssetUnchecked,
        amount: Uint128,
        min_out: Option<Uint128>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: Option<u64>,
    },
    /// The minimum amount of the asset that mints at least `usdm`, and what minting with it would do.
    #[returns(super::MintRequirement)]
    RequiredForMint { asset: AssetUnchecked, usdm: Uint128 },
    /// What a redemption of `usdm` would do in this block.
    #[returns(crate::refusal::Simulation<super::RedeemReceipt>)]
    SimulateRedeem {
        usdm: Uint128,
        #[serde(default)]
        queue: bool,
        min_out: Option<Uint128>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: Option<u64>,
    },
    /// What settling up to `limit` places would do in this block.
    #[returns(crate::refusal::Simulation<super::SettleReceipt>)]
    SimulateSettle { limit: u32 },
    /// What cancelling this claim would do in this block.
    #[returns(crate::refusal::Simulation<super::CancelReceipt>)]
    SimulateCancel { id: u64 },
    /// What claiming a share of the assets would do in this block: for USDM sent to the treasury, or for the
    /// claim `id`, by default all of it.
    #[returns(crate::refusal::Simulation<super::BasketReceipt>)]
    SimulateClaimBasket { id: Option<u64>, amount: Option<Uint128>, basket: BasketTerms },
    /// Totals of the redemption queue.
    #[returns(Queue)]
    Queue {},
    /// One claim in the queue. Refused if it was paid or cancelled, or never existed.
    #[returns(ClaimEntry)]
    Claim { id: u64 },
    /// Claims by id, of one owner or of all. Limit 10 by default, 30 at most.
    #[returns(ClaimsResponse)]
    Claims { owner: Option<String>, start_after: Option<u64>, limit: Option<u32> },
    /// What `Allocate` would do in this block.
    #[returns(crate::refusal::Simulation<super::AllocateReceipt>)]
    SimulateAllocate {
        pool: u32,
        amount: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: Option<u64>,
    },
    /// What a launch by the genesis contract would do in this block, including how much of the asset it has to send.
    #[returns(crate::refusal::Simulation<crate::launch::LaunchReceipt>)]
    SimulateLaunch { asset: AssetUnchecked, terms: LaunchTerms },
    /// All positions, with their fair value.
    #[returns(PositionsResponse)]
    Positions {},
    /// The fee for leaving with `ClaimBasket`, and how much may leave now.
    #[returns(ExitWindowResponse)]
    ExitWindow {},
    /// Whether the protocol is in recovery, and how long its conditions have held, as if the epoch were
    /// closed in this block if it is due.
    #[returns(super::RecoveryResponse)]
    Recovery {},
    /// The balance sheet, and what limits the supply.
    #[returns(SolvencyResponse)]
    Solvency {},
    /// Limits of this epoch, as if it were closed in this block if it is due.
    #[returns(EpochResponse)]
    Epoch {},
    /// All registered assets with their holdings, in order of registration; at most 20.
    #[returns(AssetsResponse)]
    Assets {},
    /// All switches.
    #[returns(crate::pause::PausesResponse<super::Switch>)]
    Pauses {},
    /// The invariants of the books, recomputed.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub xms: Addr,
    pub oracle: Addr,
    pub guardian: Option<Guardian>,
    pub params: Params,
    pub non_circulating: Vec<Addr>,
    /// The contract that can launch, or has launched.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub genesis: Option<Addr>,
}

#[cw_serde]
pub struct ExitWindowResponse {
    /// 0 once the assets can be claimed in recovery.
    pub fee: Bps,
    /// Maximum uusdm that may leave now: what is left of the daily budget, but no more than the USDM that the
    /// assets have to cover.
    pub left: Uint128,
    /// Daily budget in uusdm, refilled up to now. Does not apply once the assets can be claimed in recovery.
    pub budget: TokenBucket,
}

#[cw_serde]
pub struct PositionEntry {
    pub position: Position,
    /// Fair share of each asset at the 30-minute average price, in the order of the pool's assets.
    pub fair: Vec<Uint128>,
}

#[cw_serde]
pub struct PositionsResponse {
    pub positions: Vec<PositionEntry>,
    /// Treasury-owned USDM for the supply cap, fixed at the last closing.
    pub treasury_owned_cap: Uint128,
    /// Treasury-owned USDM for coverage, the exit budget and claims on the assets.
    pub treasury_owned_now: Uint128,
}

/// Totals of the redemption queue.
#[cw_serde]
#[derive(Copy, Default)]
pub struct Queue {
    /// First place that can hold a claim.
    pub head: u64,
    /// Id of the next claim.
    pub next: u64,
    /// uusdm waiting: submitted − paid − cancelled − returned − claimed.
    pub waiting: Uint128,
    /// uusdm ever queued.
    pub submitted: Uint128,
    /// uusdm burned for XMS.
    pub paid: Uint128,
    /// uusdm of cancelled claims, fees included.
    pub cancelled: Uint128,
    /// uusdm returned because it was too little to be paid.
    pub returned: Uint128,
    /// uusdm burned for a share of the assets.
    pub claimed: Uint128,
}

#[cw_serde]
pub struct ClaimEntry {
    pub id: u64,
    pub owner: Addr,
    /// uusdm waiting.
    pub usdm: Uint128,
    /// Block time at which it was queued.
    pub since: u64,
    /// First block time at which cancelling is free.
    pub free_from: u64,
}

#[cw_serde]
pub struct ClaimsResponse {
    pub claims: Vec<ClaimEntry>,
}

#[cw_serde]
#[derive(Copy, Default)]
pub enum CapTerm {
    /// Market value of circulating XMS ÷ support ratio.
    Price,
    /// λ × XMS depth.
    Depth,
    /// Maximum growth.
    Ceiling,
    /// XMS has no price: the cap cannot rise, and minting is refused.
    #[default]
    NoPrice,
}

#[cw_serde]
pub struct EpochResponse {
    pub epoch: Epoch,
    /// Block time of the closing that set these limits; the current time if a closing is due.
    pub closed_at: u64,
    /// XMS price used by the closing.
    pub xms_price: Option<Decimal>,
    pub circulating: Uint128,
    /// µUSD; none if depth does not limit the supply.
    pub depth: Option<Uint128>,
    pub price_term: Option<Uint128>,
    pub raw: Option<Uint128>,
    pub ceiling: Uint128,
    /// Maximum user-owned USDM after a mint, uusdm.
    pub cap_user: Uint128,
    pub binding: CapTerm,
    /// As of this block.
    pub user_owned: Uint128,
    /// `cap_user` less `user_owned`, at least 0.
    pub room: Uint128,
    /// Refilled up to now, like the budgets.
    pub mint_limit: TokenBucket,
    pub epoch_budget: TokenBucket,
    pub day_budget: TokenBucket,
}

#[cw_serde]
pub struct SolvencyResponse {
    /// External assets by level, valued at low, µUSD. `xms` is the value of deposited XMS, which is not an
    /// external asset.
    pub external: PerLevel<Uint128>,
    /// Sum of levels 1–4 at low.
    pub external_low: Uint128,
    /// Sum of levels 1–4 at high.
    pub external_high: Uint128,
    /// Assets held without a price, valued at 0. Negligible amounts are not listed.
    pub unpriced: Vec<Asset>,
    /// uxms in the redemption reserve.
    pub reserve: Uint128,
    /// uusdm.
    pub usdm_supply: Uint128,
    /// Supply less `treasury_owned_now`.
    pub user_owned: Uint128,
    /// Treasury-owned USDM for the supply cap, fixed at the last closing.
    pub treasury_owned_cap: Uint128,
    /// Treasury-owned USDM for coverage, the exit budget and claims on the assets.
    pub treasury_owned_now: Uint128,
    /// External assets at low less the USDM that they have to cover, at least 0.
    pub surplus: Uint128,
    /// What can be spent now, µUSD. Refills over a day.
    pub spend_left: Uint128,
    /// External assets at low ÷ the USDM that they have to cover, in bp, rounded down; none if there is no
    /// such USDM. This is the supply less the treasury's USDM in pools, counted at its fair value or its
    /// actual amount, whichever is lower: USDM that users sold to a pool still has to be covered.
    pub coverage: Option<Uint128>,
    /// Market value of XMS ÷ external assets at high, in bp, rounded down; none without a price or without
    /// assets.
    pub control_ratio: Option<Uint128>,
    pub cap_user: Uint128,
    pub room: Uint128,
    pub binding: CapTerm,
    /// Total mint fees, as uusdm not minted.
    pub fees_captured: Uint128,
    pub minted: Uint128,
    /// Total uusdm burned for XMS.
    pub redeemed: Uint128,
    /// Total uusdm burned for a share of the assets.
    pub claimed: Uint128,
    /// uusdm waiting in the redemption queue. It is user-owned.
    pub queue: Uint128,
    pub recovery: Option<Recovery>,
    pub clocks: Clocks,
}

#[cw_serde]
pub struct AssetEntry {
    pub asset: Asset,
    pub level: Level,
    pub decimals: u8,
    /// Maximum holding, in units of the asset.
    pub cap: Uint128,
    pub listed: bool,
    /// Holding on the treasury's ledger, in units of the asset.
    pub held: Uint128,
}

#[cw_serde]
pub struct AssetsResponse {
    pub assets: Vec<AssetEntry>,
}
