//! `marsd chain registry`: turns the network file into entries for the chain registry and for Keplr's.

pub mod channels;
mod keplr;
mod logos;

use std::collections::BTreeMap;
use std::path::Path;

use mars_client::io::atomic_file::{Batch, PUBLIC};
use mars_client::io::json::json_of;
use mars_client::network::{Asset, Network};
use mars_deploy::mars_chain::{USDM, XMS};
use serde_json::{Map, Value, json};

use super::pretty;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::fields;

pub async fn run(context: &Context, out: &Path) -> Outcome {
    let network = context.network_file()?;
    let name =
        network.chain_name.as_ref().ok_or_else(|| Failure::config("the network file has no chain_name"))?;
    // The registry keeps test networks one folder deeper.
    let is_mainnet = network.other.get("network_type").is_some_and(|kind| kind == "mainnet");
    let (root, folder) =
        if is_mainnet { ("..", name.clone()) } else { ("../..", format!("testnets/{name}")) };

    let mut chain: Map<String, Value> =
        serde_json::from_value(json_of(network)?).map_err(Failure::internal)?;
    chain.retain(|field, _| field != "assets" && field != "mars");
    chain.insert("$schema".into(), format!("{root}/chain.schema.json").into());
    chain.entry("chain_type").or_insert("cosmos".into());
    chain
        .entry("status")
        .or_insert(if network.mars.contracts.is_empty() { "upcoming" } else { "live" }.into());
    let schema = format!("{root}/assetlist.schema.json");
    let mut assets = assets(network)?;
    let mut used = Vec::from_iter(logos::CHAIN.add_to(&mut chain, &folder));
    for asset in &mut assets {
        used.extend(logos::of_coin(&asset.base).and_then(|logo| logo.add_to(&mut asset.other, &folder)));
        // Wallets would show a real price for a coin without value.
        if is_testnet(network) {
            asset.other.remove("coingecko_id");
        }
    }

    // Only these files need a node.
    let ibc = channels::files(context, name, root).await.unwrap_or_else(|failure| {
        context.warn(format!("the registry's _IBC files are missing: {}", failure.message()));
        BTreeMap::new()
    });

    let mut batch = Batch::default();
    let mut save = |file: &str, content: &[u8]| -> Result<String, Failure> {
        let path = out.join(file);
        batch.add(&path, content, PUBLIC)?;
        Ok(path.display().to_string())
    };
    let identifier = keplr::identifier(&network.chain_id);
    let images = used
        .into_iter()
        .map(|logo| ("images".to_owned(), logo))
        .chain(logos::all().map(|logo| (format!("keplr/images/{identifier}"), logo)))
        .map(|(folder, logo)| save(&format!("{folder}/{}", logo.file), logo.bytes))
        .collect::<Result<Vec<_>, _>>()?;
    let mut save_json = |file: &str, content: &Value| save(file, pretty(content)?.as_bytes());
    let chain = save_json("chain.json", &chain.into())?;
    let list =
        save_json("assetlist.json", &json!({"$schema": schema, "chain_name": name, "assets": assets}))?;
    let keplr = save_json(&format!("keplr/{identifier}.json"), &keplr::entry(network, &assets))?;
    let ibc = ibc.iter().map(|(file, content)| save_json(file, content)).collect::<Result<Vec<_>, _>>()?;
    batch.commit()?;

    let rows = [("chain", &chain), ("assets", &list), ("Keplr", &keplr)];
    let rows = rows.into_iter().chain(ibc.iter().map(|file| ("channel", file)));
    let text = fields(rows.chain(images.iter().map(|file| ("logo", file))));
    Ok(Output::new(
        json!({"chain": chain, "assetlist": list, "keplr": keplr, "ibc": ibc, "images": images}),
        text,
    ))
}

fn is_testnet(network: &Network) -> bool {
    network.other.get("network_type").is_some_and(|kind| kind != "mainnet")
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
        // Descriptions, logos and CoinGecko ids carry over from the token.
        let token = own.iter().find(|token| token.symbol == coin.symbol);
        Asset { other: token.map(|token| token.other.clone()).unwrap_or_default(), ..coin.asset() }
    });
    Ok(coins.into_iter().chain(others).collect())
}
