//! Writes the contract's JSON schema to the `schema` directory.

use cosmwasm_schema::write_api;
use mars_types::outbox::{ExecuteMsg, InstantiateMsg, QueryMsg};

fn main() {
    write_api! {
        instantiate: InstantiateMsg,
        execute: ExecuteMsg,
        query: QueryMsg,
    }
}
