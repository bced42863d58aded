//! The packets of ICS-20, byte by byte those of cw20-ics20.

use cosmwasm_std::{from_json, to_json_binary, Addr, Binary, StdResult, Uint128};
use mars_types::InvalidInput;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

use crate::error::ContractError;

/// Version of the channels.
pub const VERSION: &str = "ics20-1";
const CW20: &str = "cw20:";
/// Fields of a memo that ask the receiving chain to do something.
const REQUESTS: [&str; 3] = ["wasm", "forward", "dest_callback"];

/// A transfer in either direction.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Packet {
    /// A decimal number. It is not parsed here, because other languages accept more than Rust.
    pub amount: String,
    pub denom: String,
    pub receiver: String,
    pub sender: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memo: Option<String>,
}

/// What the other chain says about a packet.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Acknowledgement {
    Result(Binary),
    Error(String),
}

impl Acknowledgement {
    /// The byte 1, as ICS-20 specifies. cw20-ics20 writes the digit instead.
    pub fn success() -> StdResult<Binary> {
        to_json_binary(&Self::Result([1].into()))
    }
}

pub fn denom(token: &Addr) -> String {
    format!("{CW20}{token}")
}

impl Packet {
    pub fn parse(data: &Binary) -> Result<Self, ContractError> {
        let invalid =
            |_| InvalidInput::new("packet", format!("{} bytes", data.len()), "a transfer of ICS-20");
        Ok(from_json(data).map_err(invalid)?)
    }

    /// The token whose denom follows `prefix`: empty for what left from here, and port and channel of the other
    /// chain for what returns.
    pub fn token(&self, prefix: &str) -> Option<Addr> {
        let token = self.denom.strip_prefix(prefix)?.strip_prefix(CW20)?;
        Some(Addr::unchecked(token))
    }

    /// Only digits without a leading zero: the other chain also accepts `0x10`, `010` and `1_000`, and reads some
    /// of them differently.
    pub fn units(&self) -> Result<Uint128, InvalidInput> {
        let plain = !self.amount.starts_with('0') && self.amount.bytes().all(|byte| byte.is_ascii_digit());
        let amount = self.amount.parse().ok().filter(|_| plain).map(Uint128::new);
        amount.ok_or_else(|| {
            InvalidInput::new("amount", self.amount.escape_debug(), "a positive decimal number")
        })
    }

    /// Refuses a memo that asks for a contract call or for forwarding. Ignored, it would leave the money in a
    /// contract that nobody called. An object that cannot be read is refused too.
    pub fn assert_plain_memo(&self) -> Result<(), ContractError> {
        let Some(memo) = self.memo.as_deref().filter(|memo| memo.trim_start().starts_with('{')) else {
            return Ok(());
        };
        let fields = from_json::<BTreeMap<String, IgnoredAny>>(memo);
        if fields.is_ok_and(|fields| !REQUESTS.iter().any(|request| fields.contains_key(*request))) {
            return Ok(());
        }
        Err(ContractError::MemoAsks { bytes: memo.len() })
    }
}
