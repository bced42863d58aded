//! The JSON schemas of the contracts' messages.

use cosmwasm_schema::{Api, generate_api};
use mars_types::outbox;
use mars_types::token;

/// The schema of a contract whose messages have the usual names in their module.
macro_rules! contract {
    ($module:ident) => {
        generate_api! {
            instantiate: mars_types::$module::InstantiateMsg,
            execute: mars_types::$module::ExecuteMsg,
            query: mars_types::$module::QueryMsg,
            migrate: mars_types::$module::MigrateMsg,
        }
    };
}

/// The schema of the contract in this package.
pub fn api(package: &str) -> Option<Api> {
    Some(match package {
        "mars-airdrop" => contract!(airdrop),
        "mars-bridge" => contract!(bridge),
        "mars-collector" => contract!(collector),
        "mars-delegator" => contract!(delegator),
        "mars-fixed-income" => contract!(fixed_income),
        "mars-gateway" => contract!(gateway),
        "mars-genesis" => contract!(genesis),
        "mars-governance" => contract!(governance),
        "mars-hyperlane" => contract!(hyperlane),
        "mars-incentives" => contract!(incentives),
        "mars-membership" => contract!(membership),
        "mars-oracle" => contract!(oracle),
        "mars-payments" => contract!(payments),
        "mars-sale" => contract!(sale),
        "mars-staking" => contract!(staking),
        "mars-swap" => contract!(swap),
        "mars-treasury" => contract!(treasury),
        "mars-vesting" => contract!(vesting),
        "mars-outbox" => generate_api! {
            instantiate: outbox::InstantiateMsg,
            execute: outbox::ExecuteMsg,
            query: outbox::QueryMsg,
        },
        "lp-cw20" => generate_api! {
            instantiate: token::LpInstantiateMsg,
            execute: token::ExecuteMsg,
            query: token::QueryMsg,
            migrate: token::MigrateMsg,
        },
        "usdm-cw20" => generate_api! {
            instantiate: token::UsdmInstantiateMsg,
            execute: token::ExecuteMsg,
            query: token::QueryMsg,
            migrate: token::MigrateMsg,
        },
        "xms-cw20" => generate_api! {
            instantiate: token::XmsInstantiateMsg,
            execute: token::ExecuteMsg,
            query: token::QueryMsg,
            migrate: token::MigrateMsg,
        },
        _ => return None,
    })
}
