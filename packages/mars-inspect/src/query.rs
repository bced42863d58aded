//! Queries contracts, and says so if one is too old for a request.

use mars_client::Error;
use mars_client::chain::Chain;
use mars_client::io::json::json_of;
use mars_client::tx::message;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::{InspectError, NetworkView};

/// Queries the contract at `address`, which an error calls `name`.
pub async fn query<T: DeserializeOwned>(
    chain: &Chain,
    name: &str,
    address: &str,
    query: &impl Serialize,
) -> Result<T, InspectError> {
    match chain.smart(address, query).await {
        Err(Error::Rejected(refused)) if refused.does_not_know(&json_of(query)?) => {
            Err(InspectError::Outdated {
                message: lacks(chain, name, address, "query", &json_of(query)?).await,
                refused,
            })
        }
        response => Ok(response?),
    }
}

pub async fn lacks(chain: &Chain, name: &str, address: &str, kind: &str, call: &Value) -> String {
    let version = chain.contract_version(address).await.ok().flatten();
    let version = version.map_or("an earlier version".into(), |version| format!("version {version}"));
    let call = message::name_of(call).unwrap_or_default();
    format!("the {name} contract of this network is {version}, which has no {kind} {call:?}")
}

/// Queries a contract of the protocol by its name in the network file.
pub async fn ask<T: DeserializeOwned>(
    view: &NetworkView,
    chain: &Chain,
    contract: &str,
    request: &impl Serialize,
) -> Result<T, InspectError> {
    query(chain, contract, &view.network()?.contract(contract)?.address, request).await
}
