//! Checks the Hyperlane contract and its routes. Only a keeper compares their escrows with the remote supply.

use mars_client::chain::Chain;
use mars_client::interchain::hyperlane::Hyperlane;
use mars_client::interchain::hyperlane::registry::is_registered;
use mars_client::network::Network;
use mars_client::network::names::HYPERLANE;
use mars_format::figures::{count, length};
use mars_types::hyperlane::RouteResponse;

use super::Checkup;
use crate::view::token;
use crate::{InspectError, NetworkView};

const CHECK: &str = "Hyperlane routes";

impl Checkup {
    pub(super) async fn routes(&mut self, view: &NetworkView, chain: &Chain, network: &Network) {
        if network.contract(HYPERLANE).is_ok()
            && let Err(failure) = self.check_routes(view, chain, network).await
        {
            self.record(CHECK, Err(failure.text()));
        }
    }

    async fn check_routes(
        &mut self,
        view: &NetworkView,
        chain: &Chain,
        network: &Network,
    ) -> Result<(), InspectError> {
        let Hyperlane { config, state, .. } = Hyperlane::query(chain, network).await?;
        // The proposal for the first route registers the contract.
        let found = match state.routes.is_empty() || is_registered(chain, network).await? {
            true => {
                Ok(format!("{} from domain {}", count(length(state.routes.len()), "route"), config.domain))
            }
            false => {
                Err("the contract is not registered with the MarsDAO, so its guardian can veto its own \
                          replacement; see marsd tx gov template contracts"
                    .into())
            }
        };
        self.record_unless_for_practice(network, CHECK, found);
        for RouteResponse { terms, escrow, .. } in state.routes {
            let (domain, escrow) = (terms.domain, token(view, "usdm", escrow)?);
            let found = match terms.threshold {
                1 => Err(format!("a single validator can take the escrow of {escrow}")),
                threshold => Ok(format!(
                    "domain {domain}, {escrow} in escrow, {threshold} of {} validators",
                    terms.validators.len()
                )),
            };
            self.record_unless_for_practice(network, &format!("route to {}", terms.name), found);
        }
        Ok(())
    }
}
