//! Checks that exits can reach all backing.

use mars_client::chain::Chain;
use mars_client::network::Network;
use mars_client::network::names::TREASURY;
use mars_types::treasury::{PositionsResponse, QueryMsg};

use super::Checkup;
use crate::NetworkView;
use crate::query::ask;

const CHECK: &str = "positions";

impl Checkup {
    /// An empty position counts too, because anyone can fill it.
    pub(super) async fn positions(&mut self, view: &NetworkView, chain: &Chain, network: &Network) {
        let PositionsResponse { positions, .. } =
            match ask(view, chain, TREASURY, &QueryMsg::Positions {}).await {
                Ok(response) => response,
                Err(failure) => return self.record(CHECK, Err(failure.text())),
            };
        let pools: Vec<String> =
            positions.iter().map(|entry| format!("pool {}", entry.position.pool)).collect();
        let found = match pools.is_empty() {
            true => Ok("none, so exits reach all backing".into()),
            false => Err(format!("backing can move into {}, where exits cannot reach it", pools.join(", "))),
        };
        self.record_unless_for_tests(network, CHECK, found);
    }
}
