//! The pause switches of the protocol's contracts.

mod emergency;
pub mod switches;

use futures_util::try_join;
use mars_types::oracle::{self, SourcesResponse};
use mars_types::pause::{PauseEntry, PausesResponse};
use mars_types::treasury::{self, SwitchUnchecked};
use mars_types::{AssetUnchecked, Contract, airdrop};
use serde::Serialize;
use serde_json::{Value, json};

use crate::protocol::list::PAGE;
use crate::protocol::pools;
use crate::{Error, Mars, Result};

pub use self::emergency::{PausedPrices, Unlifted};
pub use self::switches::Switch;

/// Queries all switches of the contract `name` in the network file, each as it appears in the contract's
/// messages. Those of the oracle are its assets. Some contracts have none.
pub async fn query(mars: &Mars, name: &str) -> Result<Vec<PauseEntry<Value>>> {
    let address = mars.contract(name)?;
    match Contract::from_key(name) {
        Some(
            Contract::Usdm
            | Contract::Xms
            | Contract::Lp
            | Contract::Governance
            | Contract::Gateway
            | Contract::Outbox
            | Contract::Delegator,
        ) => Ok(vec![]),
        Some(Contract::Oracle) => {
            let query = oracle::QueryMsg::Sources { start_after: None, limit: PAGE };
            let (status, SourcesResponse { sources }) =
                try_join!(mars.chain().status(), mars.chain().smart(address, &query))?;
            untyped(sources.into_iter().map(|entry| PauseEntry {
                switch: entry.asset,
                state: entry.switch,
                paused: entry.switch.paused(status.block_time),
            }))
        }
        Some(Contract::Swap) => untyped(mars.swap().all_pauses().await?),
        Some(Contract::Airdrop) => {
            let after = |last: Option<&PauseEntry<String>>| airdrop::QueryMsg::Pauses {
                start_after: last.map(|entry| entry.switch.clone()),
                limit: PAGE,
            };
            untyped(mars.chain().list(address, after, |page: PausesResponse<_>| page.pauses).await?)
        }
        _ => Ok(mars.chain().smart::<PausesResponse<Value>>(address, &json!({"pauses": {}})).await?.pauses),
    }
}

/// Like [`query`], but leaves out the switches of unknown pools, unless they are paused.
pub async fn watched(mars: &Mars, name: &str) -> Result<Vec<PauseEntry<Value>>> {
    match Contract::from_key(name) {
        Some(Contract::Swap) => untyped(pools::watched_switches(mars).await?),
        _ => query(mars, name).await,
    }
}

/// Whether the treasury has paused this asset, which may then be worth far less than its price.
pub async fn is_asset_paused(mars: &Mars, asset: AssetUnchecked) -> Result<bool> {
    let response: PausesResponse<SwitchUnchecked> =
        mars.treasury().query(&treasury::QueryMsg::Pauses {}).await?;
    let switch = SwitchUnchecked::Asset(asset);
    Ok(response.pauses.iter().any(|entry| entry.paused && entry.switch == switch))
}

fn untyped<S: Serialize>(entries: impl IntoIterator<Item = PauseEntry<S>>) -> Result<Vec<PauseEntry<Value>>> {
    let convert = |PauseEntry { switch, state, paused }: PauseEntry<S>| {
        let switch = serde_json::to_value(switch).map_err(|error| Error::Internal(error.to_string()))?;
        Ok(PauseEntry { switch, state, paused })
    };
    entries.into_iter().map(convert).collect()
}
