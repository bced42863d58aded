//! Checks that the contracts count each asset with the decimals of the network file.

use mars_client::network::names::{FIXED_INCOME, SWAP, TREASURY};
use mars_client::protocol::list::PAGE;
use mars_client::{Error, Mars};
use mars_format::refusal::Readable;
use mars_types::swap::{self, Native, NativesResponse};
use mars_types::{AssetUnchecked, fixed_income, treasury};

use super::{Checkup, unless_broken};

/// The decimals with which an asset was registered in a contract.
pub struct Declared {
    pub contract: &'static str,
    pub asset: AssetUnchecked,
    pub decimals: u8,
}

/// Leaves out a contract that is missing or broken, which other checks report.
pub async fn declared(mars: &Mars) -> Result<Vec<Declared>, Error> {
    let after = |last: Option<&Native>| swap::QueryMsg::Natives {
        start_after: last.map(|last| last.denom.clone()),
        limit: PAGE,
    };
    let (treasury, loans) = (mars.treasury(), mars.loans());
    let (backing, collateral, natives) = tokio::join!(treasury.assets(), loans.collateral(), async {
        mars.chain().list(mars.contract(SWAP)?, after, |page: NativesResponse| page.natives).await
    });
    let mut all = vec![];
    let mut add = |contract, asset, decimals| all.push(Declared { contract, asset, decimals });
    if let Some(treasury::AssetsResponse { assets, .. }) = unless_broken(backing)? {
        assets.into_iter().for_each(|entry| add(TREASURY, entry.asset.into(), entry.decimals));
    }
    if let Some(fixed_income::CollateralResponse { collateral, .. }) = unless_broken(collateral)? {
        collateral.into_iter().for_each(|entry| add(FIXED_INCOME, entry.asset.into(), entry.decimals));
    }
    if let Some(natives) = unless_broken(natives)? {
        natives.into_iter().for_each(|entry| add(SWAP, AssetUnchecked::Native(entry.denom), entry.decimals));
    }
    Ok(all)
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
        let declared = match declared(mars).await {
            Ok(declared) => declared,
            Err(error) => return self.record("decimals", Err(error.text())),
        };
        let conflicts: Vec<String> = declared.iter().filter_map(|declared| declared.conflict(mars)).collect();
        if !conflicts.is_empty() {
            self.record_warning("decimals", conflicts.join("; "));
        }
    }
}
