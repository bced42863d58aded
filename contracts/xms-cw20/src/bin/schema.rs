//! Writes the contract's JSON schema to the `schema` directory.

use cosmwasm_schema::write_api;
use mars_types::token::{ExecuteMsg, MigrateMsg, QueryMsg, WithCoin, XmsInstantiateMsg};

fn main() {
    write_api! {
        instantiate: WithCoin<XmsInstantiateMsg>,
        execute: ExecuteMsg,
        query: QueryMsg,
        migrate: WithCoin<MigrateMsg>,
    }
}
