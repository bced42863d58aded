//! Writes the contract's JSON schema to the `schema` directory.

use cosmwasm_schema::write_api;
use mars_types::airdrop::{ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg};

fn main() {
    write_api! {
        instantiate: InstantiateMsg,
        execute: ExecuteMsg,
        query: QueryMsg,
        migrate: MigrateMsg,
    }
}
