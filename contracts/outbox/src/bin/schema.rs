//! Writes the contract's JSON schema into the folder `schema`.

use cosmwasm_schema::write_api;
use mars_types::outbox::{ExecuteMsg, InstantiateMsg, QueryMsg};

fn main() {
    write_api! {
        instantiate: InstantiateMsg,
        execute: ExecuteMsg,
        query: QueryMsg,
    }
}
