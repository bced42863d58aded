//! The chain's present time.

use std::time::Duration;

use mars_types::swap::{ObserveResponse, QueryMsg};
use serde_json::{Value, json};

use crate::chain::rpc::RpcClient;
use crate::io::moment::{self, Moment};
use crate::network::names::SWAP;
use crate::{Error, Mars};

/// The node may be busy with a dump.
const TIMEOUT: Duration = Duration::from_secs(600);

impl Mars {
    /// A moment in seconds since 1970. Only a duration from now needs the node.
    pub async fn time(&self, moment: Moment) -> Result<u64, Error> {
        match moment {
            Moment::At(time) => Ok(time),
            Moment::After(_) => Ok(moment.after(self.now().await?)),
        }
    }

    /// The time that contracts see now, in seconds since 1970. Deadlines count from it, because the latest block
    /// of a chain that waits for transactions can be of any age.
    pub async fn now(&self) -> Result<u64, Error> {
        let chain = &self.chain;
        if let Ok(swap) = self.contract(SWAP) {
            let query = QueryMsg::Observe { pools: vec![], windows: vec![] };
            match chain.smart::<ObserveResponse>(swap, &query).await {
                Ok(observed) => return Ok(observed.time),
                Err(error @ Error::Unreachable { .. }) => return Err(error),
                Err(_) => {}
            }
        }
        // Without the protocol there is no contract to query.
        match next_block_time(chain.node()).await {
            Some(nanoseconds) => Ok(nanoseconds / 1_000_000_000),
            None => Ok(chain.status().await?.block_time),
        }
    }
}

/// Only the embedded chain tells it.
async fn next_block_time(node: &str) -> Option<u64> {
    let info: Value = RpcClient::new(node, TIMEOUT).ok()?.call("dev_nodeInfo", json!({})).await.ok()?;
    moment::date(info.get("next_time")?.as_str()?).ok()
}
