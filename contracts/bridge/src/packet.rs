//! ICS-20 packets, byte-compatible with cw20-ics20.

use cosmwasm_std::{from_json, to_json_binary, Addr, Binary, StdResult, Uint128};
use mars_types::InvalidInput;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

use crate::error::ContractError;

/// IBC channel version.
pub const VERSION: &str = "ics20-1";
const CW20_PREFIX: &str = "cw20:";
/// Memo keys that request an action on the receiving chain.
const MEMO_ACTIONS: [&str; 3] = ["wasm", "forward", "dest_callback"];

/// ICS-20 packet data for an inbound or outbound transfer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Packet {
    /// The amount as a decimal string. [`Packet::units`] parses it strictly, because other
    /// implementations accept more formats.
    pub amount: String,
    pub denom: String,
    pub receiver: String,
    pub sender: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memo: Option<String>,
}

/// An ICS-20 acknowledgement.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Acknowledgement {
    Result(Binary),
    Error(String),
}

impl Acknowledgement {
    /// The success acknowledgement: byte 0x01, as ICS-20 specifies. cw20-ics20 writes ASCII `1`
    /// instead.
    pub fn success() -> StdResult<Binary> {
        to_json_binary(&Self::Result([1].into()))
    }
}

/// The ICS-20 denom of a cw20 token: `cw20:<address>`.
pub fn denom(token: &Addr) -> String {
    format!("{CW20_PREFIX}{token}")
}

impl Packet {
    pub fn parse(data: &Binary) -> Result<Self, ContractError> {
        let invalid = |_| InvalidInput::new("packet", format!("{} bytes", data.len()), "an ICS-20 transfer");
        Ok(from_json(data).map_err(invalid)?)
    }

    /// Extracts the token address from the denom. `prefix` is empty for outbound packets, and the
    /// counterparty port and channel for inbound ones.
    pub fn token(&self, prefix: &str) -> Option<Addr> {
        let token = self.denom.strip_prefix(prefix)?.strip_prefix(CW20_PREFIX)?;
        Some(Addr::unchecked(token))
    }

    /// Parses the amount, accepting only digits with no leading zero. The counterparty also accepts
    /// `0x10`, `010` and `1_000`, and could interpret them differently.
    pub fn units(&self) -> Result<Uint128, InvalidInput> {
        let canonical =
            !self.amount.starts_with('0') && self.amount.bytes().all(|byte| byte.is_ascii_digit());
        let amount = self.amount.parse().ok().filter(|_| canonical).map(Uint128::new);
        amount.ok_or_else(|| {
            InvalidInput::new("amount", self.amount.escape_debug(), "a positive decimal number")
        })
    }

    /// Rejects a memo that requests a contract call or forwarding, since ignoring it would strand
    /// the funds in a contract that is never called. Malformed JSON objects are rejected too.
    pub fn assert_plain_memo(&self) -> Result<(), ContractError> {
        let Some(memo) = self.memo.as_deref().filter(|memo| memo.trim_start().starts_with('{')) else {
            return Ok(());
        };
        let fields = from_json::<BTreeMap<String, IgnoredAny>>(memo);
        if fields.is_ok_and(|fields| !MEMO_ACTIONS.iter().any(|action| fields.contains_key(*action))) {
            return Ok(());
        }
        Err(ContractError::MemoAsks { bytes: memo.len() })
    }
}
