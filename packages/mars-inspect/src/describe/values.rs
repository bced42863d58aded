//! Formats the fields of messages and configurations. Nothing is rounded, so different values never look alike.

use cosmwasm_std::{Coin, Decimal, Uint128};
use mars_client::Mars;
use mars_client::network::Asset;
use mars_client::protocol::units::{asset_beside, unit};
use mars_format::figures::{amount_text, decimal, exact_span, grouped, lp_text, percent, usd, utc};
use mars_types::AssetUnchecked;
use serde::Deserialize;
use serde_json::{Value, json};

use super::omitted;
use super::text::quoted;

/// How a configuration or a message of the chain shows a field without a value.
pub const NONE: &str = "none";

/// The last second of the year 9999.
const LAST_DATE: u64 = 253_402_300_799;

/// The path and the formatted value of every field. `contract` is a name in the network file.
pub fn leaves(mars: &Mars, contract: &str, value: &Value) -> Vec<(String, String)> {
    leaves_in(mars, contract, None, value)
}

/// Like [`leaves`], for a contract whose amounts are all of the asset `base`.
pub fn leaves_in(
    mars: &Mars,
    contract: &str,
    base: Option<&AssetUnchecked>,
    value: &Value,
) -> Vec<(String, String)> {
    Field { mars, contract, base, path: String::new(), parent: &Value::Null }.leaves(value)
}

/// Like [`leaves`], for all parameters of a contract, including those that `params` omits.
pub fn all_params(mars: &Mars, contract: &str, params: &Value) -> Vec<(String, String)> {
    let fields = leaves(mars, contract, &json!({"update_params": {"params": params}})).into_iter();
    fields.map(|(path, text)| (path.trim_start_matches("update_params.params.").into(), text)).collect()
}

/// The name of a contract of the network, a plain word such as an address, or any other text in quotes.
pub fn word(mars: &Mars, text: &str) -> String {
    let name = mars.name(text);
    let is_plain =
        !text.is_empty() && text.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '_' | '.' | '-'));
    let is_ours = text == NONE
        || omitted::is_meaning(text)
        || mars.network_file().is_ok_and(|network| network.mars.contracts.contains_key(text));
    if name != text || (is_plain && !is_ours) { name } else { quoted(text) }
}

pub fn coins(mars: &Mars, coins: &[Coin]) -> String {
    let coins = coins.iter().map(|coin| amount(mars, &AssetUnchecked::native(&coin.denom), coin.amount));
    coins.collect::<Vec<_>>().join(" and ")
}

pub fn amount(mars: &Mars, asset: &AssetUnchecked, value: Uint128) -> String {
    if let AssetUnchecked::Native(denom) = asset
        && let Some(token) = mars.token_behind(denom)
    {
        return format!("{} in coins", amount_text(value, token));
    }
    match listed(mars, asset) {
        Some(listed) => amount_text(value, listed),
        None => format!("{} base units of {}", decimal(value, 0), quoted(&asset.to_string())),
    }
}

/// The network's entry for an asset, if its symbol identifies it.
fn listed<'a>(mars: &'a Mars, asset: &AssetUnchecked) -> Option<&'a Asset> {
    let listed = mars.listed(asset)?;
    let has_twin =
        mars.file_assets().iter().any(|other| other.symbol == listed.symbol && other.base != listed.base);
    (!has_twin).then_some(listed)
}

/// A position in a message or configuration.
struct Field<'a> {
    mars: &'a Mars,
    contract: &'a str,
    base: Option<&'a AssetUnchecked>,
    path: String,
    parent: &'a Value,
}

impl Field<'_> {
    fn leaves(&self, value: &Value) -> Vec<(String, String)> {
        let children: Vec<(String, &Value)> = match value {
            Value::Object(fields) if AssetUnchecked::deserialize(value).is_err() => {
                let absent =
                    omitted::fields_in(self.contract, &self.path).filter(|name| !fields.contains_key(*name));
                let given = fields.iter().map(|(name, child)| (name.clone(), child));
                given.chain(absent.map(|name| (name.into(), &Value::Null))).collect()
            }
            Value::Array(list) if list.iter().any(|entry| entry.is_object() || entry.is_array()) => {
                list.iter().enumerate().map(|(index, child)| (index.to_string(), child)).collect()
            }
            _ => Vec::new(),
        };
        if children.is_empty() {
            return vec![(self.path.clone(), self.text(value))];
        }
        let leaves = children.into_iter().flat_map(|(name, child)| {
            let path = if self.path.is_empty() { name } else { format!("{}.{name}", self.path) };
            Field { path, parent: value, ..*self }.leaves(child)
        });
        leaves.collect()
    }

    fn text(&self, value: &Value) -> String {
        if let Ok(asset) = AssetUnchecked::deserialize(value) {
            let symbol = listed(self.mars, &asset).map(|listed| listed.symbol.clone());
            return symbol.unwrap_or_else(|| quoted(&asset.to_string()));
        }
        match value {
            Value::Null => omitted::meaning(self.contract, &self.path).unwrap_or(NONE).into(),
            Value::Array(list) => {
                format!("[{}]", list.iter().map(|entry| self.text(entry)).collect::<Vec<_>>().join(", "))
            }
            Value::String(text) => self.with_unit(text).unwrap_or_else(|| word(self.mars, text)),
            other => self.with_unit(&other.to_string()).unwrap_or_else(|| other.to_string()),
        }
    }

    fn with_unit(&self, digits: &str) -> Option<String> {
        let unit = unit(self.contract, &self.path)?;
        if let Some(symbol) = unit.strip_prefix("whole_") {
            let is_decimal = digits.parse::<Decimal>().is_ok();
            return is_decimal.then(|| format!("{} {}", grouped(digits), symbol.to_uppercase()));
        }
        let number = digits.parse::<Uint128>().ok().filter(|number| number.to_string() == digits)?;
        let small = u64::try_from(number.u128()).ok();
        let of = |asset: Option<AssetUnchecked>| match asset {
            Some(asset) => amount(self.mars, &asset, number),
            None => format!("{} base units", decimal(number, 0)),
        };
        let token = |name: &str| {
            Some(AssetUnchecked::cw20(&self.mars.network_file().ok()?.contract(name).ok()?.address))
        };
        Some(match unit {
            "number" => return None,
            "bps" => percent(Some(number)),
            "duration" => exact_span(small?),
            "time" => utc(small.filter(|time| (1..=LAST_DATE).contains(time))?),
            "nanos" => mars_codec::time::rfc3339(small?),
            "usd" => usd(number),
            "lp" => lp_text(number),
            "token" => of(token(self.contract).or_else(|| self.base.cloned())),
            name @ ("usdm" | "xms") => of(token(name)),
            other => of(asset_beside(other, self.parent).or_else(|| self.base.cloned())),
        })
    }
}
