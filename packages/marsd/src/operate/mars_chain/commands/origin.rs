//! Describes the chain that a coin comes from, under `mars.chains` in the network file.

use std::path::Path;

use mars_client::json;
use mars_client::network::{Asset, Mars, Network};
use serde::Deserialize;
use serde_json::Map;

use super::AddCoin;
use crate::failure::Failure;

/// What clients need of a `chain.json`, besides the fields that [`Network`] names.
const KEPT: [&str; 5] = ["pretty_name", "network_type", "slip44", "key_algos", "extra_codecs"];

#[derive(Deserialize)]
struct AssetList {
    assets: Vec<Asset>,
}

impl AddCoin {
    /// Lists the other chain with this coin, whose denom there is `base`. Returns a warning, if there is one.
    pub fn list_origin(&self, chains: &mut Vec<Network>, base: &str) -> Result<Option<String>, Failure> {
        let Self { symbol, origin_id, decimals, .. } = self;
        let listed = chains.iter_mut().find(|chain| chain.chain_id == *origin_id);
        let mut origin = match (&self.origin_folder, listed.as_deref()) {
            (Some(folder), None) => self.read(folder, base, &[])?,
            // The operator may have removed nodes that they do not trust.
            (Some(folder), Some(listed)) => {
                Network { apis: listed.apis.clone(), ..self.read(folder, base, &listed.assets)? }
            }
            (None, Some(listed)) => listed.clone(),
            (None, None) => {
                return Ok(Some(format!(
                    "the web app cannot offer {symbol} on {origin_id}, and its addresses cannot be checked, \
                     until you run this again with --origin-folder"
                )));
            }
        };
        let mut warning = None;
        match origin.native_asset(base).map(Asset::decimals) {
            Some(found) if found == *decimals => {}
            // Without the registry, a later run corrects an earlier one.
            _ if self.origin_folder.is_none() => origin.put_asset(Asset::native(base, symbol, *decimals)),
            Some(found) => {
                return Err(Failure::usage(format!(
                    "{base} has {found} decimals on {origin_id}, not {decimals}"
                )));
            }
            None => {
                origin.assets.push(Asset::native(base, symbol, *decimals));
                warning = Some(format!(
                    "the registry lists no {base} on {origin_id}; check its spelling and its case"
                ));
            }
        }
        match listed {
            Some(listed) => *listed = origin,
            None => chains.push(origin),
        }
        Ok(warning)
    }

    /// The chain in a folder of the registry. Its assets are the `earlier` ones, `base` and its first fee coin.
    fn read(&self, folder: &Path, base: &str, earlier: &[Asset]) -> Result<Network, Failure> {
        let described: Network = json::load("registry file", &folder.join("chain.json"))?;
        let AssetList { assets } = json::load("registry file", &folder.join("assetlist.json"))?;
        let name = described.chain_name.as_deref().unwrap_or_default();
        if name != self.origin || described.chain_id != self.origin_id {
            return Err(Failure::usage(format!(
                "{} describes {name} ({}), not {} ({})",
                folder.display(),
                described.chain_id,
                self.origin,
                self.origin_id
            )));
        }
        let mut origin = Network { assets: earlier.to_vec(), mars: Mars::default(), ..described };
        origin.other.retain(|field, _| KEPT.contains(&field.as_str()));
        let fee = origin.fees.fee_tokens.first().map(|token| token.denom.clone());
        for asset in
            assets.into_iter().filter(|asset| asset.base == base || Some(&asset.base) == fee.as_ref())
        {
            origin.put_asset(Asset { other: Map::new(), ..asset });
        }
        Ok(origin)
    }
}
