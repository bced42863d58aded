//! The settings of a new chain's nodes and keepers. The templates have placeholders like `{{chain_id}}`, and the
//! chain file's checks leave nothing in their values that would need quoting.

use std::collections::BTreeMap;

use cosmwasm_std::Decimal;
use mars_client::coins::max_gas_price;
use serde_json::json;

use super::file::{ChainFile, NetworkType};
use super::{USDM, XMS, faucet, peers, voucher};

const NODE: &str = include_str!("../../assets/launch/configure-node");
const KEEPER: &str = include_str!("../../assets/launch/keeper.toml");
const FEEDER: &str = include_str!("../../assets/launch/feeder.toml");
const GUARD: &str = include_str!("../../assets/launch/guard.toml");
const PEG: &str = include_str!("../../assets/launch/peg.toml");
const PROXY: &str = include_str!("../../assets/launch/nginx.conf");
const ALERTS: &str = include_str!("../../assets/launch/node-alerts.yml");

/// The highest gas price of a keeper that has to compete for room, as a multiple of the minimum.
const MAX_BID: u64 = 100;

/// A script that changes single settings, so that a node keeps its own and the defaults of its release.
pub fn node_script(file: &ChainFile) -> String {
    let snapshot_interval = if file.network_type == NetworkType::Devnet { "10" } else { "2000" };
    NODE.replace("{{chain_id}}", &file.chain_id)
        .replace("{{prefix}}", &file.bech32_prefix)
        .replace("{{gas_prices}}", &gas_prices(file))
        .replace("{{urgent_payers}}", &json!(file.urgent_payers).to_string())
        .replace("{{relayers}}", &json!(file.relayers).to_string())
        .replace("{{seeds}}", &peers::join(file.peers()))
        .replace("{{sentries}}", &peers::join(file.sentries.iter()))
        .replace("{{snapshot_interval}}", snapshot_interval)
}

/// The settings of the services that run beside a node, by the name of their file.
pub fn service_files(file: &ChainFile) -> Vec<(&'static str, String)> {
    let mut files = vec![("nginx.conf", PROXY.into()), ("node-alerts.yml", ALERTS.into())];
    files.extend(faucet::settings(file).map(|text| ("faucet.env", text)));
    files
}

fn gas_prices(file: &ChainFile) -> String {
    let own = [USDM, XMS].map(|coin| (coin.denom.to_string(), Some(Decimal::percent(coin.gas_price))));
    let mut prices = BTreeMap::from(own);
    prices.extend(file.fee_vouchers.iter().map(|path| (voucher(path), file.gas_price(path))));
    prices.extend(file.test_coins.iter().map(|coin| (coin.denom.clone(), file.gas_price(&coin.denom))));
    Vec::from_iter(prices.into_iter().filter_map(|(denom, price)| Some(format!("{}{denom}", price?))))
        .join(",")
}

/// The keeper file of each role, by its name. They suit `deploy/mainnet.toml`.
pub fn keeper_files(file: &ChainFile) -> [(&'static str, String); 4] {
    let bidding = |template: &str, multiple: u64| {
        template.replace(
            "{{max_gas_price}}",
            &format!("{}{}", Decimal::percent(XMS.gas_price * multiple), XMS.denom),
        )
    };
    let on_behalf_of = match &file.guardian {
        Some(guardian) => format!("on_behalf_of = \"{guardian}\""),
        None => "# on_behalf_of = \"ADDRESS\"".into(),
    };
    [
        ("keeper.toml", bidding(KEEPER, MAX_BID)),
        ("feeder.toml", bidding(FEEDER, if has_urgent_feeders(file) { 1 } else { MAX_BID })),
        ("guard.toml", bidding(GUARD, MAX_BID).replace("{{on_behalf_of}}", &on_behalf_of)),
        ("peg.toml", bidding(PEG, MAX_BID)),
    ]
}

fn has_urgent_feeders(file: &ChainFile) -> bool {
    file.urgent_payers.iter().any(|payer| Some(payer) != file.guardian.as_ref())
}

/// What the settings may lack because the chain file does.
pub fn warnings(file: &ChainFile) -> Vec<String> {
    let unpriced = file.fee_vouchers.iter().filter(|path| file.gas_price(path).is_none());
    let mut found: Vec<String> = unpriced
        .map(|path| format!("{path} is not in gas_prices, so the nodes will refuse it as a fee"))
        .collect();
    for path in file.fee_vouchers.iter().filter(|path| file.decimals(path).is_none()) {
        if let Some(price) = file.gas_price(path).filter(|price| *price > max_gas_price(6)) {
            found.push(format!(
                "one unit of gas costs {price} base units of {path}; clients refuse that if the coin has 6 decimals"
            ));
        }
    }
    // The chain file does not say which addresses are feeders.
    let reason = if has_urgent_feeders(file) {
        "feeder.toml offers only the minimum gas price"
    } else {
        "the chain file has no urgent_payers, so price reports must bid for crowded blocks"
    };
    found.push(format!("each feeder must be listed as an urgent payer: {reason}"));
    if file.guardian.is_none() {
        found.push("the chain file has no guardian, so each guard must set on_behalf_of itself".into());
    }
    found
}
