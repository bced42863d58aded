//! Checks that other chains still hold the coins behind the protocol's vouchers, and would release them.

use mars_client::Mars;
use mars_client::interchain::escrow::{self, Probe};

use super::{Checkup, NOT_CHECKED};

impl Checkup {
    /// Only a shortfall or a freeze is a problem: somebody else's node must not fail the checkup by being down.
    pub(super) async fn escrows(&mut self, mars: &Mars) {
        // Other checks report a contract that does not answer.
        for voucher in escrow::vouchers(mars).await.unwrap_or_default() {
            let (verdict, Probe { freeze, .. }) =
                tokio::join!(escrow::check(mars, &voucher.base), escrow::probe(mars, &voucher.base));
            let is_short = verdict.as_ref().is_ok_and(|verdict| !verdict.figures.shortfall().is_zero());
            let holds_coins = verdict.as_ref().is_ok_and(|verdict| !verdict.figures.escrow.is_zero());
            let figures = verdict
                .map_or_else(|why| format!("{NOT_CHECKED}: {why}"), |verdict| verdict.describe(&voucher));
            let text = match &freeze {
                Ok(Some(freeze)) => format!("{freeze}. Its figures: {figures}"),
                Ok(None) => format!("{figures}; not frozen"),
                Err(why) if holds_coins => format!("{figures}; freeze {NOT_CHECKED}: {why}"),
                Err(_) => figures,
            };
            let found = if is_short || matches!(freeze, Ok(Some(_))) { Err(text) } else { Ok(text) };
            self.record(format!("escrow of {}", voucher.symbol), found);
        }
    }
}
