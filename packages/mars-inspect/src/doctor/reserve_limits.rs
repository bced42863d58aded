//! Checks that no price can drain the reserve (G11).

use mars_client::proposal::backing_settings::Backing;
use mars_client::protocol::reserve_risk::ReserveRisk::NoLimits;
use mars_client::{Error, Mars};
use mars_format::refusal::Readable;

use super::Checkup;
use crate::treasury::reserve_limits;

const CHECK: &str = "reserve limits";

impl Checkup {
    pub(super) async fn reserve_limits(&mut self, mars: &Mars) {
        if let Err(failure) = self.check_reserve_limits(mars).await {
            self.record(CHECK, Err(failure.text()));
        }
    }

    async fn check_reserve_limits(&mut self, mars: &Mars) -> Result<(), Error> {
        let backing = async { Backing::of(mars).await?.with_reserve(mars).await };
        let (limits, backing) = tokio::join!(reserve_limits::query(mars), backing);
        let found = match limits? {
            Some(limits) => {
                let mut found = reserve_limits::summary(mars, &limits)?;
                // Weak limits are the DAO's choice, so they do not change the exit code.
                for risk in backing?.reserve_risks() {
                    self.warn(CHECK, risk.to_string());
                    found += &format!("; weak: {risk}");
                }
                Ok(found)
            }
            None => Err(format!("{NoLimits}; see marsd tx gov template reserve-limits")),
        };
        self.record_unless_for_practice(mars.network(), CHECK, found);
        Ok(())
    }
}
