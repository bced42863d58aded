//! An outbox: sends the gateway's results to other chains for one account, so that refunds have an owner.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Coin};

/// The sender becomes the outbox's gateway.
#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
}

#[cw_serde]
pub enum ExecuteMsg {
    /// The gateway: sends coins that it has just paid in to another chain.
    Send {
        coin: Coin,
        /// Channel on this chain.
        channel: String,
        /// Account on the other chain.
        receiver: String,
        /// Seconds that the transfer has to arrive.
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
