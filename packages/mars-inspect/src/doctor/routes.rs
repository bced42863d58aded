//! Checks the Hyperlane contract and its routes. Only a keeper compares their escrows with the remote supply.

use mars_client::interchain::hyperlane::Hyperlane;
use mars_client::interchain::hyperlane::registry::is_registered;
use mars_client::network::names::HYPERLANE;
use mars_client::{Error, Mars};
use mars_format::figures::{count, length};
use mars_format::refusal::Readable;
use mars_types::hyperlane::RouteResponse;

use super::Checkup;

const CHECK: &str = "Hyperlane routes";

impl Checkup {
    pub(super) async fn routes(&mut self, mars: &Mars) {
        if mars.has(HYPERLANE)
            && let Err(failure) = self.check_routes(mars).await
        {
            self.record(CHECK, Err(failure.text()));
        }
    }

    async fn check_routes(&mut self, mars: &Mars) -> Result<(), Error> {
        let Hyperlane { config, state, .. } = Hyperlane::query(mars).await?;
        // The proposal for the first route registers the contract.
        let found = match state.routes.is_empty() || is_registered(mars).await? {
            true => {
                Ok(format!("{} from domain {}", count(length(state.routes.len()), "route"), config.domain))
            }
            false => {
                Err("the contract is not registered with the MarsDAO, so its guardian can veto its own \
                          replacement; see marsd tx gov template contracts"
                    .into())
            }
        };
        self.record_unless_for_practice(mars.network(), CHECK, found);
        for RouteResponse { terms, escrow, .. } in state.routes {
            let (domain, escrow) = (terms.domain, mars.show_token("usdm", escrow)?);
            let found = match terms.threshold {
                1 => Err(format!("a single validator can take the escrow of {escrow}")),
                threshold => Ok(format!(
                    "domain {domain}, {escrow} in escrow, {threshold} of {} validators",
                    terms.validators.len()
                )),
            };
            self.record_unless_for_practice(mars.network(), &format!("route to {}", terms.name), found);
        }
        Ok(())
    }
}
