//! Checks that no price can drain the reserve (G11).

use mars_client::chain::Chain;
use mars_client::contracts::reserve_risk::ReserveRisk::NoLimits;
use mars_client::network::Network;
use mars_client::proposal::backing_settings::Backing;

use super::Checkup;
use crate::treasury::reserve_limits;
use crate::{InspectError, NetworkView};

const CHECK: &str = "reserve limits";

impl Checkup {
    pub(super) async fn reserve_limits(&mut self, view: &NetworkView, chain: &Chain, network: &Network) {
        if let Err(failure) = self.check_reserve_limits(view, chain, network).await {
            self.record(CHECK, Err(failure.text()));
        }
    }

    async fn check_reserve_limits(
        &mut self,
        view: &NetworkView,
        chain: &Chain,
        network: &Network,
    ) -> Result<(), InspectError> {
        let found = match reserve_limits::query(view, chain).await? {
            Some(limits) => {
                let mut found = reserve_limits::summary(view, &limits)?;
                // Weak limits are the DAO's choice, so they do not change the exit code.
                for risk in
                    Backing::of(chain, network).await?.with_reserve(chain, network).await?.reserve_risks()
                {
                    self.warn(CHECK, risk.to_string());
                    found += &format!("; weak: {risk}");
                }
                Ok(found)
            }
            None => Err(format!("{NoLimits}; see marsd tx gov template reserve-limits")),
        };
        self.record_unless_for_practice(network, CHECK, found);
        Ok(())
    }
}
