//! A per-account outbox that forwards gateway output to other chains, so that refunds can be
//! attributed to their owner.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Coin};

/// Instantiates an outbox. The sender is stored as its gateway contract.
#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Gateway: transfers coins from the outbox to another chain over IBC.
    Send {
        coin: Coin,
        /// IBC source channel id.
        channel: String,
        /// Recipient address on the destination chain.
        receiver: String,
        /// Transfer timeout, in seconds.
        timeout: u64,
        memo: Option<String>,
    },
    /// Anyone: sends the outbox's entire balance of `denom` to its owner.
    Withdraw { denom: String },
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The gateway and owner addresses, both immutable.
    #[returns(ConfigResponse)]
    Config {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub gateway: Addr,
    pub owner: Addr,
}
