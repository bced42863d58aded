//! Reads messages as the protocol's contracts do: with their parser, into their types.

mod unknown;

use cosmwasm_schema::schemars::JsonSchema;
use mars_types::{
    Contract, airdrop, bridge, collector, delegator, fixed_income, gateway, genesis, governance, hyperlane,
    incentives, membership, oracle, outbox, payments, sale, staking, swap, token, treasury, vesting,
};
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

pub use unknown::UnknownField;
use unknown::unknown_fields;

use crate::json;

/// A message as the contract would parse it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Decoded {
    /// The parsed message, or the decoding error.
    pub message: Result<Value, String>,
    pub unknown: Vec<UnknownField>,
    /// An irregularity in the JSON, such as a duplicate field. Contracts tolerate these inside ignored
    /// fields, so `unknown` may then be incomplete.
    pub irregular: Option<json::JsonError>,
}

impl Decoded {
    fn failed(reason: impl ToString) -> Self {
        Self { message: Err(reason.to_string()), unknown: Vec::new(), irregular: None }
    }
}

/// Decodes a message that executes a contract.
pub fn execute(contract: Contract, message: &[u8]) -> Decoded {
    match contract {
        Contract::Usdm | Contract::Xms | Contract::Lp => decode::<token::ExecuteMsg>(message),
        Contract::Oracle => decode::<oracle::ExecuteMsg>(message),
        Contract::Treasury => decode::<treasury::ExecuteMsg>(message),
        Contract::Swap => decode::<swap::ExecuteMsg>(message),
        Contract::Staking => decode::<staking::ExecuteMsg>(message),
        Contract::Collector => decode::<collector::ExecuteMsg>(message),
        Contract::Vesting => decode::<vesting::ExecuteMsg>(message),
        Contract::Airdrop => decode::<airdrop::ExecuteMsg>(message),
        Contract::Incentives => decode::<incentives::ExecuteMsg>(message),
        Contract::Genesis => decode::<genesis::ExecuteMsg>(message),
        Contract::Sale => decode::<sale::ExecuteMsg>(message),
        Contract::FixedIncome => decode::<fixed_income::ExecuteMsg>(message),
        Contract::Membership => decode::<membership::ExecuteMsg>(message),
        Contract::Payments => decode::<payments::ExecuteMsg>(message),
        Contract::Bridge => decode::<bridge::ExecuteMsg>(message),
        Contract::Governance => decode::<governance::ExecuteMsg>(message),
        Contract::Gateway => decode::<gateway::ExecuteMsg>(message),
        Contract::Outbox => decode::<outbox::ExecuteMsg>(message),
        Contract::Delegator => decode::<delegator::ExecuteMsg>(message),
        Contract::Hyperlane => decode::<hyperlane::ExecuteMsg>(message),
    }
}

/// Decodes the message that a contract receives with cw20 tokens.
pub fn hook(contract: Contract, message: &[u8]) -> Decoded {
    match contract {
        Contract::Treasury => decode::<treasury::Cw20HookMsg>(message),
        Contract::Swap => decode::<swap::Cw20HookMsg>(message),
        Contract::Staking => decode::<staking::Cw20HookMsg>(message),
        Contract::Vesting => decode::<vesting::Cw20HookMsg>(message),
        Contract::Airdrop => decode::<airdrop::Cw20HookMsg>(message),
        Contract::Incentives => decode::<incentives::Cw20HookMsg>(message),
        Contract::Genesis => decode::<genesis::Cw20HookMsg>(message),
        Contract::Sale => decode::<sale::Cw20HookMsg>(message),
        Contract::FixedIncome => decode::<fixed_income::Cw20HookMsg>(message),
        Contract::Membership => decode::<membership::Cw20HookMsg>(message),
        Contract::Payments => decode::<payments::Cw20HookMsg>(message),
        Contract::Bridge => decode::<bridge::TransferMsg>(message),
        Contract::Usdm
        | Contract::Xms
        | Contract::Lp
        | Contract::Oracle
        | Contract::Collector
        | Contract::Governance
        | Contract::Gateway
        | Contract::Outbox
        | Contract::Delegator
        | Contract::Hyperlane => Decoded::failed("the contract has no cw20 receive hook"),
    }
}

/// Decodes the `params` of the DAO's `patch_params` as some of this contract's parameters.
pub fn patch(contract: Contract, params: &Value) -> Decoded {
    match contract {
        Contract::Treasury => decode_patch(treasury::Params::default().complete(), params),
        Contract::Swap => decode_patch(swap::Params::default(), params),
        Contract::Staking => decode_patch(staking::Params::default(), params),
        Contract::Collector => decode_patch(collector::Params::default(), params),
        Contract::Incentives => decode_patch(incentives::Params::default(), params),
        Contract::FixedIncome => decode_patch(fixed_income::Params::default(), params),
        Contract::Governance => decode_patch(governance::Params::default(), params),
        _ => Decoded::failed("the contract has no parameters"),
    }
}

/// Deserializes a type of the contracts, but rejects the fields that a contract would ignore.
///
/// # Errors
/// If there is such a field, or the value is not a `T`.
pub fn strictly<'de, T: DeserializeOwned + JsonSchema, D: Deserializer<'de>>(from: D) -> Result<T, D::Error> {
    let value = Value::deserialize(from)?;
    match unknown_fields::<T>(&value).first() {
        Some(field) => Err(D::Error::custom(field)),
        None => serde_json::from_value(value).map_err(D::Error::custom),
    }
}

/// The parameters after applying the DAO's `patch_params`.
pub(crate) fn patched(params: &impl Serialize, patch: &Value) -> serde_json::Result<Value> {
    let params: governance::ParamValue = serde_json::from_value(serde_json::to_value(params)?)?;
    let patch = governance::ParamValue::deserialize(patch)?;
    serde_json::to_value(params.patched(patch).map_err(serde_json::Error::custom)?)
}

fn decode<T: DeserializeOwned + Serialize + JsonSchema>(message: &[u8]) -> Decoded {
    // Use only the contract's parser. If ours were stricter, a proposer could evade decoding.
    let irregular = json::parse::<Value>(&String::from_utf8_lossy(message)).err();
    let written: Value = serde_json::from_slice(message).unwrap_or_default();
    let read = cosmwasm_std::from_json::<T>(message).map_err(|error| match error {
        cosmwasm_std::StdError::ParseErr { msg, .. } => msg,
        other => other.to_string(),
    });
    let message = read.and_then(|read| serde_json::to_value(read).map_err(|error| error.to_string()));
    let is_read_whole = message.as_ref() == Ok(&written);
    Decoded {
        message,
        unknown: if is_read_whole { Vec::new() } else { unknown_fields::<T>(&written) },
        irregular,
    }
}

/// The contract reads only complete parameters, so `defaults` stands in for those that the patch does not name.
fn decode_patch<T: DeserializeOwned + Serialize + JsonSchema>(defaults: T, patch: &Value) -> Decoded {
    let all = patched(&defaults, patch).map_err(|error| error.to_string());
    let all = all.and_then(|all| decode::<T>(all.to_string().as_bytes()).message);
    Decoded {
        message: all.map(|all| named_by(patch, all)),
        unknown: unknown_fields::<T>(patch),
        irregular: None,
    }
}

fn named_by(patch: &Value, params: Value) -> Value {
    let Value::Object(group) = params else { return params };
    let named = |(name, value): (String, Value)| patch.get(&name).map(|patch| (name, named_by(patch, value)));
    Value::Object(group.into_iter().filter_map(named).collect())
}
