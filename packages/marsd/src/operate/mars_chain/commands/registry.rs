//! `marsd chain registry`: splits the network file into the two files of the chain registry.

use std::path::Path;

use mars_client::network::{Asset, Network};
use serde_json::{Map, Value, json};

use super::{pretty, write};
use crate::failure::{Failure, Outcome};
use crate::operate::mars_chain::{USDM, XMS};
use crate::output::table::fields;
use crate::output::{Output, json_of};

pub fn run(network: &Network, out: &Path) -> Outcome {
    let name =
        network.chain_name.as_ref().ok_or_else(|| Failure::config("the network file has no chain_name"))?;
    // The registry keeps test networks one folder deeper.
    let is_mainnet = network.other.get("network_type").is_some_and(|kind| kind == "mainnet");
    let root = if is_mainnet { ".." } else { "../.." };

    let mut chain: Map<String, Value> =
        serde_json::from_value(json_of(network)?).map_err(Failure::internal)?;
    chain.retain(|field, _| field != "assets" && field != "mars");
    chain.insert("$schema".into(), format!("{root}/chain.schema.json").into());
    chain.entry("chain_type").or_insert("cosmos".into());
    chain
        .entry("status")
        .or_insert(if network.mars.contracts.is_empty() { "upcoming" } else { "live" }.into());
    let schema = format!("{root}/assetlist.schema.json");
    let assets = json!({"$schema": schema, "chain_name": name, "assets": assets(network)?});

    let (chain_file, assets_file) = (out.join("chain.json"), out.join("assetlist.json"));
    write(&chain_file, &pretty(&chain)?)?;
    write(&assets_file, &pretty(&assets)?)?;
    let [chain, assets] = [chain_file, assets_file].map(|path| path.display().to_string());
    Ok(Output::new(
        json!({"chain": chain, "assetlist": assets}),
        fields([("chain", &chain), ("assets", &assets)]),
    ))
}

/// Lists USDM and XMS only as coins, so that wallets show each of them once.
fn assets(network: &Network) -> Result<Vec<Asset>, Failure> {
    let staked = network.other.get("staking").and_then(|staking| staking.pointer("/staking_tokens/0/denom"));
    if staked.is_none_or(|denom| denom != XMS.denom) {
        return Err(Failure::config(format!(
            "{} is not a Mars chain: its network file does not name {} as the staking token",
            network.chain_id, XMS.denom
        )));
    }
    let (own, others): (Vec<Asset>, Vec<Asset>) = network
        .assets
        .iter()
        .cloned()
        .partition(|asset| [XMS.symbol, USDM.symbol].contains(&asset.symbol.as_str()));
    let coins = [XMS, USDM].map(|coin| {
        // Descriptions and logos carry over from the token.
        let token = own.iter().find(|token| token.symbol == coin.symbol);
        Asset { other: token.map(|token| token.other.clone()).unwrap_or_default(), ..coin.asset() }
    });
    Ok(coins.into_iter().chain(others).collect())
}
