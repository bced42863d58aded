//! Checks that settings for a single backing coin have not met a second asset.

use mars_client::Mars;
use mars_client::proposal::backing_settings::Backing;
use mars_format::refusal::Readable;
use mars_types::AssetUnchecked;

use super::Checkup;

const CHECK: &str = "backing";

impl Checkup {
    /// Returns the asset that backs USDM, if there is only one.
    pub(super) async fn backing(&mut self, mars: &Mars) -> Option<AssetUnchecked> {
        let backing = Backing::of(mars).await;
        let backing = backing.map_err(|error| self.record(CHECK, Err(error.text()))).ok()?;
        let (assets, risks) = (backing.assets(), backing.risks(mars.assets()));
        let symbols: Vec<String> = assets.iter().map(|asset| mars.symbol(asset)).collect();
        let found = if risks.is_empty() { Ok(symbols.join(", ")) } else { Err(risks.join("; ")) };
        self.record_unless_for_practice(mars.network(), CHECK, found);
        assets.first().filter(|_| assets.len() == 1).copied().cloned()
    }
}
