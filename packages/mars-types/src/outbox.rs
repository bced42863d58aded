//! A per-account outbox that forwards gateway output to other chains, so that refunds can be
//! attributed to their owner.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Coin};

/// The sender becomes the outbox's gateway.
#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
}

#[cw_serde]
pub enum ExecuteMsg {
    /// The gateway: forwards the coins it just deposited to another chain.
    Send {
        coin: Coin,
        /// Channel on this chain.
        channel: String,
        /// Account on the other chain.
        receiver: String,
        /// Transfer timeout, in seconds.
        timeout: u64,
        memo: Option<String>,
    },
    /// Anyone: pays all coins of a denom to the owner.
    Withdraw { denom: String },
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The gateway and the owner, which are permanent.
    #[returns(ConfigResponse)]
    Config {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub gateway: Addr,
    pub owner: Addr,
}
