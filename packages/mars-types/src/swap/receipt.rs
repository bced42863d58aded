//! Receipts for swaps and for adding or withdrawing liquidity.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::Uint128;

use crate::asset::AssetAmount;

#[cw_serde]
pub struct HopReceipt {
    pub pool: u32,
    pub offer: AssetAmount,
    /// Output of this hop, after the fee.
    pub ask: AssetAmount,
    /// Total fee, in base units of the output asset.
    pub fee: Uint128,
    /// The protocol's share of the fee, in base units of the output asset.
    pub protocol_fee: Uint128,
}

#[cw_serde]
pub struct SwapReceipt {
    /// The input asset and the amount spent.
    pub offer: AssetAmount,
    pub ask: AssetAmount,
    pub hops: Vec<HopReceipt>,
}

#[cw_serde]
pub struct ProvideReceipt {
    pub pool: u32,
    pub amounts: Vec<Uint128>,
    /// Imbalance fee per asset, in base units.
    pub fees: Vec<Uint128>,
    /// The protocol's share of each fee, in base units.
    pub protocol_fees: Vec<Uint128>,
    /// LP tokens minted, in base units, rounded down.
    pub lp: Uint128,
    /// LP tokens permanently locked, in base units. Nonzero only for a pool's initial deposit.
    pub locked: Uint128,
    pub lp_supply: Uint128,
}

#[cw_serde]
pub struct WithdrawReceipt {
    pub pool: u32,
    /// LP tokens burned, in base units.
    pub lp: Uint128,
    /// Amount withdrawn of each asset, in base units, rounded down.
    pub amounts: Vec<Uint128>,
    pub fees: Vec<Uint128>,
    pub protocol_fees: Vec<Uint128>,
    pub lp_supply: Uint128,
}
