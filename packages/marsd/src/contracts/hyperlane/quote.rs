//! The checks of an outbound transfer, which `send` and `quote` share.

use clap::Args;
use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::hyperlane::{Hyperlane, Quote};
use mars_types::RefusalCode;
use mars_types::hyperlane::RouteResponse;

use crate::context::Context;
use crate::failure::Failure;

#[derive(Debug, Args)]
pub struct Destination {
    /// Name or domain of the other chain, like ethereum; marsd query hyperlane routes lists them
    pub chain: String,
    /// Recipient's address on that chain
    pub address: String,
}

impl Destination {
    /// Finds the route, and warns if USDM could not come back over it.
    pub fn route<'a>(
        &self,
        context: &Context,
        contract: &'a Hyperlane,
    ) -> Result<&'a RouteResponse, Failure> {
        let route = contract.route(&self.chain)?;
        if route.home_paused {
            context.warn(format!(
                "returns from {} are paused, so this USDM cannot come back until the pause ends",
                route.terms.name
            ));
        }
        Ok(route)
    }

    pub async fn quote(
        &self,
        chain: &Chain,
        contract: &Hyperlane,
        route: &RouteResponse,
        amount: Uint128,
    ) -> Result<Quote, Failure> {
        contract.quote(chain, route, &self.address, amount).await?.map_err(|refusal| {
            // The usual advice is to wait for the limit to refill.
            let is_closed = refusal.code == RefusalCode::RouteLimit && route.terms.out.is_zero();
            let advice = is_closed.then(|| {
                format!("the route to {} is closed; only the MarsDAO can open it", route.terms.name)
            });
            Failure::WouldRefuse { refusal: Box::new(refusal), advice }
        })
    }
}
