//! Checks that other chains still hold the coins behind the protocol's vouchers, and would release them.

use futures_util::future::{join, join_all};
use mars_client::Mars;
use mars_client::interchain::escrow::{self, Probe};
use mars_format::refusal::Readable;

use super::{Checkup, NOT_CHECKED, unless_broken};

impl Checkup {
    /// Only a shortfall or a freeze is a problem: somebody else's node must not fail the checkup by being down.
    pub(super) async fn escrows(&mut self, mars: &Mars) {
        let vouchers = match unless_broken(escrow::vouchers(mars).await) {
            Ok(vouchers) => vouchers.unwrap_or_default(),
            Err(error) => return self.record("escrows", Err(error.text())),
        };
        let answers =
            vouchers.iter().map(|it| join(escrow::check(mars, &it.base), escrow::probe(mars, &it.base)));
        let answers = join_all(answers).await;
        for (voucher, (verdict, Probe { freeze, .. })) in vouchers.into_iter().zip(answers) {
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
