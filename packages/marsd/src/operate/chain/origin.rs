//! Describes the chain that a coin comes from, under `mars.chains` in the network file.

use std::path::Path;

use mars_client::interchain::erc20;
use mars_client::io::json;
use mars_client::network::{Asset, Network, Settings};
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
                warning = Some(format!("the registry lists no {base} on {origin_id}; check its spelling"));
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
        // The registry can be the one that is wrong.
        let is_recased =
            |asset: &&Asset| asset.base.eq_ignore_ascii_case(base) && erc20::check(&asset.base).is_ok();
        if let Some(listed) = assets.iter().find(is_recased)
            && assets.iter().all(|asset| asset.base != base)
        {
            return Err(Failure::usage(format!(
                "the registry spells {base} as {}, and a denom's case matters",
                listed.base
            )));
        }
        let mut origin = Network { assets: earlier.to_vec(), mars: Settings::default(), ..described };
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use tempfile::TempDir;

    use super::*;

    const USDC: &str = "erc20:0xAb";

    fn registry() -> TempDir {
        let chain = json!({
            "chain_name": "injective", "chain_id": "injective-1", "bech32_prefix": "inj", "slip44": 60,
            "key_algos": ["ethsecp256k1"], "extra_codecs": ["injective"], "peers": {},
            "apis": {"rpc": [{"address": "https://a.example"}, {"address": "https://b.example"}]},
            "fees": {"fee_tokens": [{"denom": "inj", "average_gas_price": 700_000_000}]},
        });
        let assets = [("inj", "INJ", 18), ("peggy0x1", "USDT", 6), (USDC, "USDC", 6)]
            .map(|(denom, symbol, decimals)| Asset::native(denom, symbol, decimals));
        let folder = tempfile::tempdir().unwrap();
        for (name, content) in [("chain.json", chain), ("assetlist.json", json!({"assets": assets}))] {
            std::fs::write(folder.path().join(name), content.to_string()).unwrap();
        }
        folder
    }

    fn command(folder: &TempDir) -> AddCoin {
        AddCoin {
            symbol: "USDC".into(),
            channel: "channel-0".into(),
            denom: USDC.into(),
            decimals: 6,
            origin: "injective".into(),
            origin_id: "injective-1".into(),
            origin_folder: Some(folder.path().into()),
            gas_price: None,
        }
    }

    #[test]
    fn a_chain_is_listed_once_with_its_keys_its_fee_coin_and_every_added_coin() {
        let (folder, mut chains) = (registry(), vec![]);
        for base in [USDC, "peggy0x1", USDC] {
            assert_eq!(command(&folder).list_origin(&mut chains, base).unwrap(), None);
        }
        let [chain] = chains.as_slice() else { panic!("{chains:?}") };
        assert_eq!(
            chain.assets.iter().map(|asset| &asset.symbol).collect::<Vec<_>>(),
            ["INJ", "USDC", "USDT"]
        );
        let keys = json!({"slip44": 60, "key_algos": ["ethsecp256k1"], "extra_codecs": ["injective"]});
        assert_eq!(json!(chain.other), keys);
    }

    #[test]
    fn a_second_run_does_not_restore_removed_nodes() {
        let (folder, mut chains) = (registry(), Vec::<Network>::new());
        command(&folder).list_origin(&mut chains, USDC).unwrap();
        chains[0].apis.rpc.pop().unwrap();
        command(&folder).list_origin(&mut chains, "peggy0x1").unwrap();
        assert_eq!(chains[0].apis.rpc.len(), 1);
    }

    #[test]
    fn arguments_are_checked_against_the_registry() {
        let folder = registry();
        let error = |command: AddCoin| command.list_origin(&mut vec![], USDC).unwrap_err().message();
        assert!(error(AddCoin { decimals: 18, ..command(&folder) }).contains("has 6 decimals"));
        assert!(
            error(AddCoin { origin_id: "noble-1".into(), ..command(&folder) })
                .contains("describes injective")
        );
        let recased = command(&folder).list_origin(&mut vec![], "Peggy0x1").unwrap_err().message();
        assert!(recased.starts_with("the registry spells Peggy0x1 as peggy0x1"), "{recased}");
        let warning = |command: AddCoin| command.list_origin(&mut vec![], "erc20:0xab").unwrap().unwrap();
        assert!(warning(command(&folder)).contains("the registry lists no erc20:0xab"));
        assert!(warning(AddCoin { origin_folder: None, ..command(&folder) }).contains("--origin-folder"));
    }
}
