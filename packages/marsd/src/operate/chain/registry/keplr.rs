//! The chain's entry in Keplr's own registry. Keplr never refreshes a chain that only a web app has suggested.

use mars_client::network::{Api, Asset, FeeToken, Network};
use mars_deploy::mars_chain::XMS;
use serde::Serialize;
use serde_json::{Value, json};

use super::is_testnet;
use super::logos::{self, Logo};

const IMAGES: &str = "https://raw.githubusercontent.com/chainapsis/keplr-chain-registry/main/images";

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Currency<'a> {
    coin_denom: &'a str,
    coin_minimal_denom: &'a str,
    coin_decimals: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    coin_image_url: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    coin_gecko_id: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    gas_price_step: Option<Value>,
}

/// The chain id without its revision, after which Keplr names the entry.
pub fn identifier(chain_id: &str) -> &str {
    chain_id
        .rsplit_once('-')
        .filter(|(_, revision)| revision.parse::<u64>().is_ok())
        .map_or(chain_id, |(name, _)| name)
}

/// `assets` has USDM and XMS as coins.
pub fn entry(network: &Network, assets: &[Asset]) -> Value {
    let prefix = &network.bech32_prefix;
    let first = |apis: &[Api]| apis.first().map(|api| api.address.clone());
    // Keplr discovers vouchers itself, and accepts them only as fee coins.
    let own = assets.iter().filter(|asset| asset.cw20_address().is_none() && !asset.base.starts_with("ibc/"));
    let fees = network.fees.fee_tokens.iter().filter_map(|token| {
        let asset = assets.iter().find(|asset| asset.base == token.denom)?;
        Some(Currency { gas_price_step: steps(token), ..currency(network, asset) })
    });
    let staked = assets.iter().find(|asset| asset.base == XMS.denom);
    let mut entry = json!({
        "chainId": network.chain_id,
        "chainName": network.other.get("pretty_name").and_then(Value::as_str).or(network.chain_name.as_deref()),
        "chainSymbolImageUrl": image_url(network, logos::CHAIN),
        "rpc": first(&network.apis.rpc),
        "rest": first(&network.apis.rest),
        "bip44": {"coinType": network.other.get("slip44")},
        "bech32Config": {
            "bech32PrefixAccAddr": prefix,
            "bech32PrefixAccPub": format!("{prefix}pub"),
            "bech32PrefixValAddr": format!("{prefix}valoper"),
            "bech32PrefixValPub": format!("{prefix}valoperpub"),
            "bech32PrefixConsAddr": format!("{prefix}valcons"),
            "bech32PrefixConsPub": format!("{prefix}valconspub"),
        },
        "currencies": own.map(|asset| currency(network, asset)).collect::<Vec<_>>(),
        "feeCurrencies": fees.collect::<Vec<_>>(),
        "stakeCurrency": staked.map(|asset| currency(network, asset)),
        "features": ["cosmwasm"],
    });
    if is_testnet(network)
        && let Some(fields) = entry.as_object_mut()
    {
        fields.insert("isTestnet".into(), true.into());
    }
    entry
}

fn image_url(network: &Network, logo: Logo) -> String {
    format!("{IMAGES}/{}/{}", identifier(&network.chain_id), logo.file)
}

fn currency<'a>(network: &Network, asset: &'a Asset) -> Currency<'a> {
    Currency {
        coin_denom: &asset.symbol,
        coin_minimal_denom: &asset.base,
        coin_decimals: asset.decimals(),
        coin_image_url: logos::of_coin(&asset.base).map(|logo| image_url(network, logo)),
        coin_gecko_id: asset.other.get("coingecko_id").and_then(Value::as_str).filter(|id| !id.is_empty()),
        gas_price_step: None,
    }
}

fn steps(token: &FeeToken) -> Option<Value> {
    let (low, high) = (token.low_gas_price.as_ref(), token.high_gas_price.as_ref());
    let average = token.average_gas_price.as_ref().or(low).or(token.fixed_min_gas_price.as_ref())?;
    Some(json!({"low": low.unwrap_or(average), "average": average, "high": high.unwrap_or(average)}))
}
