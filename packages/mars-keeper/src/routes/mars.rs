//! Reads a route from the contract on Mars.

use mars_client::Error;
use mars_client::chain::Chain;
use mars_types::hyperlane::{QueryMsg, RouteResponse, RoutesResponse, UnpaidResponse, Word};

use super::CONTRACT;
use super::chains::{Escrow, Totals};
use super::error::Result;
use crate::tick::Tick;

/// All of its queries see the same block.
pub struct Snapshot {
    pub route: RouteResponse,
    time: u64,
    chain: Chain,
    contract: String,
}

impl Snapshot {
    pub async fn take(tick: Tick<'_>, domain: u32) -> Result<Self> {
        let (chain, contract) = (tick.chain().pinned().await?, tick.contract(CONTRACT)?.to_string());
        let RoutesResponse { time, routes } = chain.smart(&contract, &QueryMsg::Routes {}).await?;
        let route = routes.into_iter().find(|route| route.terms.domain == domain);
        let route = route.ok_or_else(|| Error::NotFound(format!("there is no route to domain {domain}")))?;
        Ok(Self { route, time, chain, contract })
    }
}

impl Escrow for Snapshot {
    fn totals(&self) -> Totals {
        let RouteResponse { sent, returned, terms, .. } = &self.route;
        Totals {
            time: self.time,
            sent: sent.u128(),
            returned: returned.u128(),
            is_retired: terms.out.is_zero(),
        }
    }

    async fn unpaid(&self, id: Word) -> Result<Option<u128>> {
        let UnpaidResponse { unpaid } =
            self.chain.smart(&self.contract, &QueryMsg::Unpaid { id: id.into() }).await?;
        Ok(unpaid.map(u128::from))
    }
}
