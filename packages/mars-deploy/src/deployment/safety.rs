//! Keeps test settings off production networks.

use mars_client::network::amount::{Amount, find_asset};
use mars_client::network::{Asset, Network};
use mars_client::proposal::backing_settings::Backing;
use mars_client::{Error, Result};
use mars_types::treasury::Level;
use serde_json::Value;

use super::file::{ContractSpec, Deployment};
use super::placeholder;

/// With the oracle's minimum of three reports, five feeders keep a price when two fail or lie.
pub const MIN_FEEDERS: usize = 5;
/// Minimum seconds between a deployment and the start of its genesis or sale.
const MIN_NOTICE: u64 = 3_600;
const LOCAL_CHAIN_ID: &str = "mars-local-1";

/// Whether nothing on the network has value: its `network_type` is `devnet` or `testnet`, or it has none and uses
/// the published test keys.
pub fn is_for_tests(network: &Network) -> bool {
    match network.other.get("network_type").and_then(Value::as_str) {
        Some(kind) => matches!(kind, "devnet" | "testnet"),
        None => allows_test_keys(network),
    }
}

/// Whether the published test keys may be used on the network.
pub fn allows_test_keys(network: &Network) -> bool {
    network.chain_id == LOCAL_CHAIN_ID || network.mars.keyring_backend.as_deref() == Some("test")
}

/// Rejects test periods in `new` contracts, unless the network is for tests. Returns warnings.
pub(super) fn review(file: &Deployment, new: &[&ContractSpec], network: &Network) -> Result<Vec<String>> {
    let periods: Vec<String> = new.iter().copied().filter_map(test_period).collect();
    if is_for_tests(network) {
        return Ok(if allows_test_keys(network) { vec![] } else { periods });
    }
    if periods.is_empty() {
        return Ok([weak_prices(file, &network.assets), kept_rights(file), unsafe_pools(file)].concat());
    }
    Err(Error::Config(format!(
        "the deployment file has settings for tests: {}. Start from deploy/mainnet.toml; or, if nothing on {} has \
         value, set network_type to \"testnet\" in its network file",
        periods.join("; "),
        network.chain_id
    )))
}

fn test_period(spec: &ContractSpec) -> Option<String> {
    let name = &spec.name;
    if spec.init.get("pace").and_then(Value::as_str) == Some("test") {
        return Some(format!(
            "{name} has pace = \"test\", which permanently allows votes and timelocks that last only seconds"
        ));
    }
    let notice = placeholder::earliest_time(spec.init.pointer("/terms/start")?, 0)?;
    (notice < MIN_NOTICE).then(|| format!("{name} starts after {notice} s, the minimum is {MIN_NOTICE} s"))
}

/// The risks of the current `backing` once the file has been applied to it.
pub(super) fn unsafe_backing(
    file: &Deployment,
    mut backing: Backing,
    assets: &[Asset],
) -> Result<Vec<String>> {
    for spec in &file.assets {
        let cap = Amount::parse(&spec.cap, assets)?;
        backing.set_cap((&cap.asset).into(), cap.value);
    }
    for source in &file.sources {
        let mut parts = file.sources.iter().filter(|other| other.asset == source.asset);
        backing.set_fixed(find_asset(&source.asset, assets)?.into(), parts.all(|part| part.fixed.is_some()));
    }
    let treasury = file.contracts.iter().find(|spec| spec.name == "treasury");
    if let Some(params) = treasury.and_then(|spec| spec.init.get("params")) {
        backing.set_params(params);
    }
    Ok(backing.risks(assets))
}

/// A stablecoin that backs USDM may have a fixed price, unless [`unsafe_backing`] objects.
fn weak_prices(file: &Deployment, assets: &[Asset]) -> Vec<String> {
    let is_backing_coin = |name: &str| {
        let stable = file.assets.iter().filter(|spec| spec.level == Level::Stable);
        let mut caps = stable.filter_map(|spec| Amount::parse(&spec.cap, assets).ok());
        caps.any(|cap| !cap.value.is_zero() && find_asset(name, &[cap.asset]).is_ok())
    };
    let mut found = vec![];
    for source in &file.sources {
        let asset = &source.asset;
        if let Some(feeders) = source.feeders.as_ref().filter(|feeders| feeders.len() < MIN_FEEDERS) {
            found.push(format!("{asset} has {} feeders, fewer than {MIN_FEEDERS}", feeders.len()));
        }
        let is_alone = file.sources.iter().filter(|other| other.asset == *asset).count() == 1;
        if is_alone && (asset == "XMS" || (source.fixed.is_some() && !is_backing_coin(asset))) {
            found.push(format!("no second source guards the price of {asset}"));
        }
    }
    found
}

fn kept_rights(file: &Deployment) -> Vec<String> {
    let deployer = format!("${{{}}}", file.deployer);
    let is_kept = |spec: &&ContractSpec| {
        let owner = spec.init.get("owner").and_then(Value::as_str).filter(|_| file.hand_over.is_none());
        spec.kind().is_some() && [owner, spec.admin.as_deref()].contains(&Some(deployer.as_str()))
    };
    let kept = file.contracts.iter().filter(is_kept);
    kept.map(|spec| format!("the deployer stays the owner or wasm admin of {}", spec.name)).collect()
}

fn unsafe_pools(file: &Deployment) -> Vec<String> {
    let mut found = vec![];
    for pool in &file.pools {
        if pool.position.is_some() {
            found.push(format!("{} has a treasury position, whose assets exits cannot reach", pool.name()));
        }
        if !pool.seed.is_empty() && file.lp_recipient.is_none() {
            found
                .push(format!("without lp_recipient, the deployer can withdraw the seed of {}", pool.name()));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::deployment::shipped;

    fn network(chain_id: &str, kind: Option<&str>, keyring: Option<&str>) -> Network {
        serde_json::from_value(json!({"chain_id": chain_id, "bech32_prefix": "mars", "network_type": kind,
            "assets": [Asset::native("uusdc", "USDC", 6)], "mars": {"keyring_backend": keyring}}))
        .unwrap()
    }

    fn reviewed(file: &Deployment, network: &Network) -> Result<Vec<String>> {
        review(file, &file.contracts.iter().collect::<Vec<_>>(), network)
    }

    #[test]
    fn test_periods_are_refused_unless_the_network_is_known_to_be_for_tests() {
        let local = shipped::local();
        for real in [
            network("public-1", None, None),
            network("public-1", Some("mainnet"), Some("test")),
            network(LOCAL_CHAIN_ID, Some("mainnet"), None),
        ] {
            let refused = reviewed(&local, &real).unwrap_err().to_string();
            for part in ["governance has pace", "genesis starts after 30 s", "sale starts after 30 s"] {
                assert!(refused.contains(part), "{refused}");
            }
        }
        assert_eq!(reviewed(&local, &network("public-1", Some("testnet"), None)).unwrap().len(), 3);
        assert!(reviewed(&local, &network("staging-1", None, Some("test"))).unwrap().is_empty());
    }

    #[test]
    fn weak_settings_of_an_existing_deployment_are_warnings() {
        let file = Deployment { hand_over: None, ..shipped::local() };
        let warnings = review(&file, &[], &network("public-1", None, None)).unwrap().join("\n");
        for part in [
            "BTC has 3 feeders",
            "guards the price of XMS",
            "admin of treasury",
            "USDM/USDC has a treasury position",
            "the seed of XMS/USDC",
        ] {
            assert!(warnings.contains(part), "{warnings}");
        }
    }

    #[test]
    fn the_file_for_real_networks_gets_no_warning() {
        let warnings = reviewed(&shipped::mainnet(), &network("public-1", None, None)).unwrap();
        assert!(warnings.is_empty(), "{warnings:?}");
    }
}
