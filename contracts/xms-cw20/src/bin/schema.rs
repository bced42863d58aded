//! Writes the contract's JSON schema into the folder `schema`.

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
