//! Checks that the contracts count each asset with the decimals of the network file.

use mars_client::Mars;
use mars_client::network::names::{FIXED_INCOME, SWAP, TREASURY};
use mars_client::protocol::list::PAGE;
use mars_types::swap::{self, Native, NativesResponse};
use mars_types::{AssetUnchecked, fixed_income, treasury};

use super::Checkup;

/// The decimals with which an asset was registered in a contract.
pub struct Declared {
    pub contract: &'static str,
    pub asset: AssetUnchecked,
    pub decimals: u8,
}

/// Leaves out a contract that does not answer, which other checks report.
pub async fn declared(mars: &Mars) -> Vec<Declared> {
    let mut all = vec![];
    let mut add = |contract, asset, decimals| all.push(Declared { contract, asset, decimals });
    if let Ok(treasury::AssetsResponse { assets, .. }) = mars.treasury().assets().await {
        assets.into_iter().for_each(|entry| add(TREASURY, entry.asset.into(), entry.decimals));
    }
    if let Ok(fixed_income::CollateralResponse { collateral, .. }) = mars.loans().collateral().await {
        collateral.into_iter().for_each(|entry| add(FIXED_INCOME, entry.asset.into(), entry.decimals));
    }
    let after = |last: Option<&Native>| swap::QueryMsg::Natives {
        start_after: last.map(|last| last.denom.clone()),
        limit: PAGE,
    };
    if let Ok(Ok(swap)) = mars.network_file().map(|network| network.contract(SWAP))
        && let Ok(natives) =
            mars.chain().list(&swap.address, after, |page: NativesResponse| page.natives).await
    {
        natives.into_iter().for_each(|entry| add(SWAP, AssetUnchecked::Native(entry.denom), entry.decimals));
    }
    all
}

impl Declared {
    pub fn conflict(&self, mars: &Mars) -> Option<String> {
        let Self { contract, asset, decimals } = self;
        let known = mars.file_asset(asset).filter(|known| known.decimals() != u32::from(*decimals))?;
        Some(format!(
            "{contract} counts {} with {decimals} decimals, but the network file gives it {}",
            known.symbol,
            known.decimals()
        ))
    }
}

impl Checkup {
    /// Only a warning, because the file may be the one that is wrong.
    pub(super) async fn decimals(&mut self, mars: &Mars) {
        let conflicts: Vec<String> =
            declared(mars).await.iter().filter_map(|declared| declared.conflict(mars)).collect();
        if !conflicts.is_empty() {
            self.record_warning("decimals", conflicts.join("; "));
        }
    }
}
