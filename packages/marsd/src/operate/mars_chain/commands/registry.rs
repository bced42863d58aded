//! `marsd chain registry`: turns the network file into entries for the chain registry and for Keplr's.

pub mod channels;
mod keplr;

use std::collections::BTreeMap;
use std::path::Path;

use mars_client::network::{Asset, Network};
use serde_json::{Map, Value, json};

use super::{pretty, write};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::operate::mars_chain::{USDM, XMS};
use crate::output::table::fields;
use crate::output::{Output, json_of};

pub async fn run(context: &Context, out: &Path) -> Outcome {
    let network = context.network()?;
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
    let assets = assets(network)?;

    let save = |file: &str, content: &Value| {
        let path = out.join(file);
        write(&path, &pretty(content)?).map(|()| path.display().to_string())
    };
    let chain = save("chain.json", &chain.into())?;
    let list = save("assetlist.json", &json!({"$schema": schema, "chain_name": name, "assets": assets}))?;
    let identifier = keplr::identifier(&network.chain_id);
    let keplr = save(&format!("keplr/{identifier}.json"), &keplr::entry(network, &assets))?;
    // Only these files need a node.
    let ibc = channels::files(context, name, root).await.unwrap_or_else(|failure| {
        context.say_before_asking(format!(
            "warning: the registry's _IBC files are missing: {}",
            failure.message()
        ));
        BTreeMap::new()
    });
    let ibc = ibc.iter().map(|(file, content)| save(file, content)).collect::<Result<Vec<_>, _>>()?;

    let rows = [("chain", &chain), ("assets", &list), ("Keplr", &keplr)];
    let text = fields(rows.into_iter().chain(ibc.iter().map(|file| ("channel", file))));
    Ok(Output::new(json!({"chain": chain, "assetlist": list, "keplr": keplr, "ibc": ibc}), text))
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
