//! Checks that other chains still hold the coins behind the protocol's vouchers.

use mars_client::chain::Chain;
use mars_client::interchain::escrow;
use mars_client::network::Network;

use super::{Checkup, NOT_CHECKED};

impl Checkup {
    /// Only a shortfall is a problem: somebody else's node must not fail the checkup by being down.
    pub(super) async fn escrows(&mut self, chain: &Chain, network: &Network) {
        // Other checks report a contract that does not answer.
        for voucher in escrow::vouchers(chain, network).await.unwrap_or_default() {
            let found = match escrow::check(chain, network, &voucher.base).await {
                Ok(verdict) if verdict.figures.shortfall().is_zero() => Ok(verdict.describe(&voucher)),
                Ok(verdict) => Err(verdict.describe(&voucher)),
                Err(why) => Ok(format!("{NOT_CHECKED}: {why}")),
            };
            self.record(format!("escrow of {}", voucher.symbol), found);
        }
    }
}
