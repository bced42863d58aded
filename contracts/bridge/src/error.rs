use cosmwasm_std::Uint128;
use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Errors returned by the bridge, each with its value and limit.
///
/// An error displays as the [`Refusal`] that it converts to.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// The token is not listed on this channel.
    NotListed {
        token: String,
        channel: String,
    },
    /// The amount exceeds the lane's remaining rate limit.
    BridgeLimit {
        amount: Uint128,
        left: Uint128,
    },
    /// The memo requests a contract call or forwarding, which the bridge does not support.
    MemoAsks {
        bytes: usize,
    },
    /// Only the counterparty can close a channel.
    CloseForbidden {
        channel: String,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::NotListed { token, channel } => {
                Refusal::new(Code::NotListed, "the token is not listed on this channel", token, channel)
            }
            Self::BridgeLimit { amount, left } => {
                Refusal::new(Code::BridgeLimit, "the amount exceeds the lane's rate limit", amount, left)
            }
            Self::MemoAsks { bytes } => Refusal::new(
                Code::MemoAsks,
                "the memo requests an unsupported action",
                format!("{bytes} bytes"),
                "a memo without wasm, forward or dest_callback",
            ),
            Self::CloseForbidden { channel } => Refusal::new(
                Code::Unauthorized,
                "only the counterparty can close a channel",
                channel,
                "the other chain",
            ),
            Self::Access(error) => error.into(),
        }
    }
}

mars_access::contract_error!(ContractError);
