//! The chain's present time.

use mars_client::Error;
use mars_types::swap::{ObserveResponse, QueryMsg};

use super::Context;
use super::names::SWAP;
use crate::failure::Failure;
use crate::local::controls::DevClient;

impl Context {
    /// The time that contracts see now, in seconds since 1970. Deadlines count from it, because the latest block
    /// of a chain that waits for transactions can be of any age.
    pub async fn now(&self) -> Result<u64, Failure> {
        let chain = self.chain()?;
        if let Some(swap) = self.network.as_ref().and_then(|network| network.mars.contracts.get(SWAP)) {
            let query = QueryMsg::Observe { pools: vec![], windows: vec![] };
            match chain.smart::<ObserveResponse>(&swap.address, &query).await {
                Ok(observed) => return Ok(observed.time),
                Err(error @ Error::Unreachable { .. }) => return Err(error.into()),
                Err(_) => {}
            }
        }
        // Without the protocol there is no contract to query.
        match DevClient::open(self)?.next_time().await {
            Ok(nanoseconds) => Ok(nanoseconds / 1_000_000_000),
            Err(_) => Ok(chain.status().await?.block_time),
        }
    }
}
