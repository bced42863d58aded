//! Results of calls, as simulations return them.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Decimal, Uint128};

use crate::asset::{Asset, AssetAmount};
use crate::refusal::Simulation;

#[cw_serde]
pub struct MintReceipt {
    pub asset: Asset,
    pub amount: Uint128,
    /// US dollars credited per whole token.
    pub price: Decimal,
    /// µUSD, rounded down.
    pub value: Uint128,
    /// uusdm not minted.
    pub fee: Uint128,
    /// uusdm minted.
    pub usdm: Uint128,
    /// `cap_user` less user-owned USDM after this mint.
    pub room: Uint128,
}

#[cw_serde]
pub struct MintRequirement {
    /// In units of the asset, rounded up; 0 if there is no price.
    pub amount: Uint128,
    pub simulation: Simulation<MintReceipt>,
}

#[cw_serde]
pub struct RedeemReceipt {
    /// uusdm burned immediately.
    pub usdm: Uint128,
    /// US dollars per whole XMS; none if XMS has no price, so that everything is queued.
    pub price: Option<Decimal>,
    /// uxms that stay in the reserve.
    pub fee: Uint128,
    /// uxms paid immediately, rounded down.
    pub xms: Uint128,
    /// uusdm queued.
    pub queued: Uint128,
    /// Id of the queued claim.
    pub claim: Option<u64>,
    /// Queued claims that were paid first.
    pub settled: Vec<Settlement>,
    /// What is left of the budgets, uusdm.
    pub epoch_budget: Uint128,
    pub day_budget: Uint128,
    /// uxms left in the reserve.
    pub reserve: Uint128,
}

/// Payment of one claim.
#[cw_serde]
pub struct Settlement {
    pub id: u64,
    pub owner: Addr,
    /// uusdm.
    pub burned: Uint128,
    /// uxms, rounded down.
    pub paid: Uint128,
    /// uusdm returned because it is too little to be paid.
    pub returned: Uint128,
    /// uusdm still waiting. The claim keeps its place.
    pub remaining: Uint128,
}

#[cw_serde]
pub struct SettleReceipt {
    /// US dollars per whole XMS.
    pub price: Decimal,
    pub claims: Vec<Settlement>,
    /// uusdm still waiting in the queue.
    pub waiting: Uint128,
    pub epoch_budget: Uint128,
    pub day_budget: Uint128,
    /// uxms left in the reserve.
    pub reserve: Uint128,
}

#[cw_serde]
pub struct CancelReceipt {
    pub id: u64,
    pub owner: Addr,
    /// uusdm returned.
    pub returned: Uint128,
    /// uusdm burned as a fee, rounded up.
    pub fee: Uint128,
}

#[cw_serde]
pub struct BasketReceipt {
    /// uusdm burned.
    pub usdm: Uint128,
    /// Amounts paid, rounded down. Assets that are skipped or would pay nothing are left out.
    pub paid: Vec<AssetAmount>,
    /// External assets before the claim, rounded up, µUSD: stablecoins at their median, others at high.
    pub external_high: Uint128,
    /// User-owned USDM before the claim, uusdm.
    pub user_owned: Uint128,
    /// uusdm still waiting in the claim; none if USDM was sent.
    pub remaining: Option<Uint128>,
}

#[cw_serde]
pub struct AllocateReceipt {
    pub pool: u32,
    /// Amounts added, in the order of the pool's assets.
    pub amounts: Vec<Uint128>,
    /// uusdm minted.
    pub usdm: Uint128,
    /// LP units received.
    pub lp: Uint128,
    /// uusdm paid to the caller; 0 if there is no surplus, no room below the cap, or a reward was already
    /// paid in this epoch.
    pub reward: Uint128,
}
