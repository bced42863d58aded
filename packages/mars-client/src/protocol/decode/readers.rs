//! The type that each contract reads for each form of message.

use cosmwasm_schema::schemars::{JsonSchema, schema_for};
use mars_types::{
    Contract, airdrop, bridge, collector, delegator, fixed_income, gateway, genesis, governance, hyperlane,
    incentives, membership, oracle, outbox, payments, sale, staking, swap, token, treasury, vesting,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

pub(super) struct Reader {
    /// Uses only the contract's parser. If ours were stricter, a proposer could evade decoding.
    pub parse: fn(&[u8]) -> Result<Value, String>,
    pub schema: fn() -> Value,
}

impl Reader {
    fn of<T: DeserializeOwned + Serialize + JsonSchema>() -> Self {
        let parse = |message: &[u8]| match cosmwasm_std::from_json::<T>(message) {
            Ok(read) => serde_json::to_value(read).map_err(|error| error.to_string()),
            Err(cosmwasm_std::StdError::ParseErr { msg, .. }) => Err(msg),
            Err(other) => Err(other.to_string()),
        };
        Self { parse, schema: schema_of::<T> }
    }
}

pub(super) fn schema_of<T: JsonSchema>() -> Value {
    serde_json::to_value(schema_for!(T)).unwrap_or_default()
}

pub(super) fn execute(contract: Contract) -> Reader {
    match contract {
        Contract::Usdm | Contract::Xms | Contract::Lp => Reader::of::<token::ExecuteMsg>(),
        Contract::Oracle => Reader::of::<oracle::ExecuteMsg>(),
        Contract::Treasury => Reader::of::<treasury::ExecuteMsg>(),
        Contract::Swap => Reader::of::<swap::ExecuteMsg>(),
        Contract::Staking => Reader::of::<staking::ExecuteMsg>(),
        Contract::Collector => Reader::of::<collector::ExecuteMsg>(),
        Contract::Vesting => Reader::of::<vesting::ExecuteMsg>(),
        Contract::Airdrop => Reader::of::<airdrop::ExecuteMsg>(),
        Contract::Incentives => Reader::of::<incentives::ExecuteMsg>(),
        Contract::Genesis => Reader::of::<genesis::ExecuteMsg>(),
        Contract::Sale => Reader::of::<sale::ExecuteMsg>(),
        Contract::FixedIncome => Reader::of::<fixed_income::ExecuteMsg>(),
        Contract::Membership => Reader::of::<membership::ExecuteMsg>(),
        Contract::Payments => Reader::of::<payments::ExecuteMsg>(),
        Contract::Bridge => Reader::of::<bridge::ExecuteMsg>(),
        Contract::Governance => Reader::of::<governance::ExecuteMsg>(),
        Contract::Gateway => Reader::of::<gateway::ExecuteMsg>(),
        Contract::Outbox => Reader::of::<outbox::ExecuteMsg>(),
        Contract::Delegator => Reader::of::<delegator::ExecuteMsg>(),
        Contract::Hyperlane => Reader::of::<hyperlane::ExecuteMsg>(),
    }
}

pub(super) fn query_schema(contract: Contract) -> Value {
    match contract {
        Contract::Usdm | Contract::Xms | Contract::Lp => schema_of::<token::QueryMsg>(),
        Contract::Oracle => schema_of::<oracle::QueryMsg>(),
        Contract::Treasury => schema_of::<treasury::QueryMsg>(),
        Contract::Swap => schema_of::<swap::QueryMsg>(),
        Contract::Staking => schema_of::<staking::QueryMsg>(),
        Contract::Collector => schema_of::<collector::QueryMsg>(),
        Contract::Vesting => schema_of::<vesting::QueryMsg>(),
        Contract::Airdrop => schema_of::<airdrop::QueryMsg>(),
        Contract::Incentives => schema_of::<incentives::QueryMsg>(),
        Contract::Genesis => schema_of::<genesis::QueryMsg>(),
        Contract::Sale => schema_of::<sale::QueryMsg>(),
        Contract::FixedIncome => schema_of::<fixed_income::QueryMsg>(),
        Contract::Membership => schema_of::<membership::QueryMsg>(),
        Contract::Payments => schema_of::<payments::QueryMsg>(),
        Contract::Bridge => schema_of::<bridge::QueryMsg>(),
        Contract::Governance => schema_of::<governance::QueryMsg>(),
        Contract::Gateway => schema_of::<gateway::QueryMsg>(),
        Contract::Outbox => schema_of::<outbox::QueryMsg>(),
        Contract::Delegator => schema_of::<delegator::QueryMsg>(),
        Contract::Hyperlane => schema_of::<hyperlane::QueryMsg>(),
    }
}

pub(super) fn hook(contract: Contract) -> Option<Reader> {
    Some(match contract {
        Contract::Treasury => Reader::of::<treasury::Cw20HookMsg>(),
        Contract::Swap => Reader::of::<swap::Cw20HookMsg>(),
        Contract::Staking => Reader::of::<staking::Cw20HookMsg>(),
        Contract::Vesting => Reader::of::<vesting::Cw20HookMsg>(),
        Contract::Airdrop => Reader::of::<airdrop::Cw20HookMsg>(),
        Contract::Incentives => Reader::of::<incentives::Cw20HookMsg>(),
        Contract::Genesis => Reader::of::<genesis::Cw20HookMsg>(),
        Contract::Sale => Reader::of::<sale::Cw20HookMsg>(),
        Contract::FixedIncome => Reader::of::<fixed_income::Cw20HookMsg>(),
        Contract::Membership => Reader::of::<membership::Cw20HookMsg>(),
        Contract::Payments => Reader::of::<payments::Cw20HookMsg>(),
        Contract::Bridge => Reader::of::<bridge::TransferMsg>(),
        Contract::Usdm
        | Contract::Xms
        | Contract::Lp
        | Contract::Oracle
        | Contract::Collector
        | Contract::Governance
        | Contract::Gateway
        | Contract::Outbox
        | Contract::Delegator
        | Contract::Hyperlane => return None,
    })
}

/// Also returns the default parameters.
pub(super) fn params(contract: Contract) -> Option<(Reader, Value)> {
    Some(match contract {
        Contract::Treasury => with_defaults(treasury::Params::default().complete()),
        Contract::Swap => with_defaults(swap::Params::default()),
        Contract::Staking => with_defaults(staking::Params::default()),
        Contract::Collector => with_defaults(collector::Params::default()),
        Contract::Incentives => with_defaults(incentives::Params::default()),
        Contract::FixedIncome => with_defaults(fixed_income::Params::default()),
        Contract::Governance => with_defaults(governance::Params::default()),
        _ => return None,
    })
}

fn with_defaults<T: DeserializeOwned + Serialize + JsonSchema>(defaults: T) -> (Reader, Value) {
    (Reader::of::<T>(), json!(defaults))
}
