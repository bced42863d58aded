//! What release 0.1.0 offers under other names or with other signatures than 0.15.0. The program of 0.15.0
//! covers the rest, and docs/operate/upgrade-older.md lists what the two releases cannot share.

mod contracts;
mod node;
mod node_names;
mod testing;

use cosmrs::proto::cosmos::base::v1beta1::Coin;
use mars_client::chain::Chain;
use mars_client::deploy::{self, Means, Plan};
use mars_client::message::{self, Instance};
use mars_client::network::Network;
use mars_client::{Result, moment, tx};
use mars_types::swap::PoolResponse;
use serde_json::Value;

constants! {
    moment::LAST: u64;
    tx::GAS_AFTER_RUNNING_OUT: cosmwasm_std::Decimal;
}

constructs! {
    Instance { admin: Option<String>, code_id: u64, label: String, msg: Value, funds: Vec<Coin> }
}

calls! {
    Plan::apply(Plan, &Means, &mut Network, &(dyn Fn(&Network) -> Result<()> + Sync)).await -> Result<()>;
    deploy::all_pools(&Chain, &str).await -> Result<Vec<PoolResponse>>;
    message::instantiate(&str, Instance);
    message::instantiate2(&str, Instance, &[u8]);
    message::migrate(&str, &str, u64, &Value);
}
