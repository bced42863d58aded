//! Writes the contract's JSON schema to the `schema` directory.

use cosmwasm_schema::write_api;
use mars_types::token::{ExecuteMsg, LpInstantiateMsg, MigrateMsg, QueryMsg};

fn main() {
    write_api! {
        instantiate: LpInstantiateMsg,
        execute: ExecuteMsg,
        query: QueryMsg,
        migrate: MigrateMsg,
    }
}
