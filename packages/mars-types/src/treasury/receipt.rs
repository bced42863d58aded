//! Receipts returned by the treasury's simulation queries.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Decimal, Uint128};

use crate::asset::{Asset, AssetAmount};
use crate::refusal::Simulation;

#[cw_serde]
pub struct MintReceipt {
    pub asset: Asset,
    pub amount: Uint128,
    /// Price credited for the deposit, in USD per whole token.
    pub price: Decimal,
    /// Value of the deposit, in µUSD, rounded down.
    pub value: Uint128,
    /// Mint fee, in uusdm, deducted from the amount minted.
    pub fee: Uint128,
    /// USDM minted, in uusdm.
    pub usdm: Uint128,
    /// Headroom under the supply cap after this mint, in uusdm.
    pub room: Uint128,
}

#[cw_serde]
pub struct MintRequirement {
    /// Required deposit, in base units, rounded up; 0 if the asset has no price.
    pub amount: Uint128,
    pub simulation: Simulation<MintReceipt>,
}

#[cw_serde]
pub struct RedeemReceipt {
    /// USDM burned immediately, in uusdm.
    pub usdm: Uint128,
    /// Redemption price, in USD per XMS. None if XMS has no usable price, in which case the full amount is
    /// queued.
    pub price: Option<Decimal>,
    /// Redemption fee, in uxms. It stays in the reserve.
    pub fee: Uint128,
    /// XMS paid immediately, in uxms, rounded down.
    pub xms: Uint128,
    /// USDM added to the queue, in uusdm.
    pub queued: Uint128,
    /// Id of the queued claim.
    pub claim: Option<u64>,
    /// Queued claims settled ahead of this redemption.
    pub settled: Vec<Settlement>,
    /// Remaining redemption budget for the epoch, in uusdm.
    pub epoch_budget: Uint128,
    /// Remaining daily redemption budget, in uusdm. At most what the reserve's daily limit still pays for.
    pub day_budget: Uint128,
    /// XMS remaining in the reserve, in uxms.
    pub reserve: Uint128,
}

/// A full or partial payment of one queued claim.
#[cw_serde]
pub struct Settlement {
    pub id: u64,
    pub owner: Addr,
    /// USDM burned, in uusdm.
    pub burned: Uint128,
    /// XMS paid, in uxms, rounded down.
    pub paid: Uint128,
    /// USDM refunded as too small to redeem, in uusdm.
    pub returned: Uint128,
    /// Unpaid remainder, in uusdm. The claim keeps its position in the queue.
    pub remaining: Uint128,
}

#[cw_serde]
pub struct SettleReceipt {
    /// Redemption price, in USD per XMS.
    pub price: Decimal,
    pub claims: Vec<Settlement>,
    /// USDM remaining in the queue, in uusdm.
    pub waiting: Uint128,
    pub epoch_budget: Uint128,
    pub day_budget: Uint128,
    /// XMS remaining in the reserve, in uxms.
    pub reserve: Uint128,
}

#[cw_serde]
pub struct CancelReceipt {
    pub id: u64,
    pub owner: Addr,
    /// USDM refunded, in uusdm.
    pub returned: Uint128,
    /// Cancellation fee, in uusdm, rounded up. It is burned.
    pub fee: Uint128,
}

#[cw_serde]
pub struct BasketReceipt {
    /// USDM burned, in uusdm.
    pub usdm: Uint128,
    /// Amounts paid, in base units, rounded down. Skipped assets and zero amounts are omitted.
    pub paid: Vec<AssetAmount>,
    /// Value of external assets before the exit, in µUSD, rounded up. Stablecoins are valued at their median
    /// price, other assets at their high price.
    pub external_high: Uint128,
    /// User-owned USDM before the exit, in uusdm.
    pub user_owned: Uint128,
    /// Remainder of the queued claim, in uusdm; none if the USDM was sent directly.
    pub remaining: Option<Uint128>,
}

#[cw_serde]
pub struct AllocateReceipt {
    pub pool: u32,
    /// Amounts added, in base units and in the pool's asset order.
    pub amounts: Vec<Uint128>,
    /// USDM minted for the pool, in uusdm.
    pub usdm: Uint128,
    /// LP tokens received, in base units.
    pub lp: Uint128,
    /// Keeper reward paid to the caller, in uusdm. It is 0 if the surplus or the supply cap headroom is
    /// insufficient, or if this epoch's reward was already paid.
    pub reward: Uint128,
}
