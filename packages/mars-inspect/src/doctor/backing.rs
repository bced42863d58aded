//! Checks that settings for a single backing coin have not met a second asset.

use mars_client::chain::Chain;
use mars_client::network::Network;
use mars_client::proposal::backing_settings::Backing;
use mars_types::AssetUnchecked;

use super::Checkup;
use crate::{InspectError, NetworkView};

const CHECK: &str = "backing";

impl Checkup {
    /// Returns the asset that backs USDM, if there is only one.
    pub(super) async fn backing(
        &mut self,
        view: &NetworkView,
        chain: &Chain,
        network: &Network,
    ) -> Option<AssetUnchecked> {
        let backing = Backing::of(chain, network).await;
        let backing =
            backing.map_err(|error| self.record(CHECK, Err(InspectError::from(error).text()))).ok()?;
        let (assets, risks) = (backing.assets(), backing.risks(view.assets()));
        let symbols: Vec<String> = assets.iter().map(|asset| view.symbol(asset)).collect();
        let found = if risks.is_empty() { Ok(symbols.join(", ")) } else { Err(risks.join("; ")) };
        self.record_unless_for_practice(network, CHECK, found);
        assets.first().filter(|_| assets.len() == 1).copied().cloned()
    }
}
