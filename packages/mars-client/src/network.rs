//! The network file, `network.json`: fields of the chain registry that clients use, the chain's assets, and
//! the protocol's settings under `mars`. Command line, tests and app read the same file. Unknown fields are
//! preserved.

pub mod amount;
pub mod names;

use std::collections::BTreeMap;
use std::path::Path;

use cosmwasm_std::{Decimal, Uint128};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Number, Value};

use self::amount::{AmountError, find_unit};
use crate::io::{atomic_file, decimal, json};
use crate::{Error, Result};

/// A network file.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Network {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chain_name: Option<String>,
    pub chain_id: String,
    pub bech32_prefix: String,
    #[serde(default)]
    pub fees: Fees,
    #[serde(default)]
    pub apis: Apis,
    #[serde(default)]
    pub assets: Vec<Asset>,
    #[serde(default)]
    pub mars: Settings,
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

/// The coins accepted for fees.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Fees {
    #[serde(default)]
    pub fee_tokens: Vec<FeeToken>,
}

/// Gas prices in units of `denom`.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct FeeToken {
    pub denom: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fixed_min_gas_price: Option<Number>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub low_gas_price: Option<Number>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub average_gas_price: Option<Number>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub high_gas_price: Option<Number>,
}

/// API servers, the preferred one first.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Apis {
    #[serde(default)]
    pub rpc: Vec<Api>,
    #[serde(default)]
    pub rest: Vec<Api>,
    #[serde(default)]
    pub grpc: Vec<Api>,
}

/// An API server.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Api {
    pub address: String,
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

/// An asset, as in the asset lists of the chain registry.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Asset {
    pub denom_units: Vec<DenomUnit>,
    /// Denom of the bank module, or `cw20:ADDRESS`.
    pub base: String,
    /// The denom unit used for display.
    pub display: String,
    pub name: String,
    pub symbol: String,
    /// `sdk.coin`, `ics20` or `cw20`.
    #[serde(default = "sdk_coin", skip_serializing_if = "String::is_empty")]
    pub type_asset: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

/// A unit of an asset: 10^`exponent` base units.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DenomUnit {
    pub denom: String,
    pub exponent: u32,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub aliases: Vec<String>,
}

/// The protocol's settings.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Settings {
    /// `test` on networks without value.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keyring_backend: Option<String>,
    /// By name: `usdm`, `xms`, `oracle`, `treasury`.
    #[serde(default)]
    pub contracts: BTreeMap<String, Contract>,
    /// Connected chains from which the web app brings tokens back, as in the chain registry.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chains: Vec<Network>,
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

/// A contract on this network.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contract {
    pub address: String,
    pub code_id: u64,
    /// SHA-256 of the wasm, lower-case hexadecimal.
    pub checksum: String,
}

fn sdk_coin() -> String {
    "sdk.coin".into()
}

impl Network {
    /// Loads a network file. Fails with `Config` if it is missing or invalid.
    pub fn load(path: &Path) -> Result<Self> {
        json::load("network file", path)
    }

    /// Replaces the file atomically.
    pub fn save(&self, path: &Path) -> Result<()> {
        let mut text = serde_json::to_string_pretty(self).map_err(|e| Error::Internal(e.to_string()))?;
        text.push('\n');
        atomic_file::replace(path, text.as_bytes(), atomic_file::PUBLIC)
            .map_err(|e| Error::Config(format!("network file {} cannot be written: {e}", path.display())))
    }

    /// Address of the first RPC server.
    pub fn rpc(&self) -> Option<&str> {
        self.apis.rpc.first().map(|api| api.address.as_str())
    }

    /// Addresses of all RPC servers.
    pub fn rpcs(&self) -> Vec<&str> {
        self.apis.rpc.iter().map(|api| api.address.as_str()).collect()
    }

    /// Finds a contract of the protocol by name.
    pub fn contract(&self, name: &str) -> Result<&Contract> {
        self.mars.contracts.get(name).ok_or_else(|| {
            let cause = match self.mars.contracts.is_empty() {
                true => "deploy the protocol first",
                false => "this deployment does not include it, or the file is out of date",
            };
            Error::Config(format!(
                "the network file of {} has no contract {name:?} under mars.contracts; {cause}",
                self.chain_id
            ))
        })
    }

    /// The name of the protocol's contract at this address.
    pub fn name_of(&self, address: &str) -> Option<&str> {
        self.mars.contracts.iter().find(|(_, it)| it.address == address).map(|(name, _)| name.as_str())
    }

    /// Finds a coin of the bank module.
    pub fn native_asset(&self, denom: &str) -> Option<&Asset> {
        self.assets.iter().find(|asset| asset.base == denom)
    }

    /// Finds a cw20 token by its contract's address.
    pub fn cw20_asset(&self, address: &str) -> Option<&Asset> {
        self.assets.iter().find(|asset| asset.cw20_address() == Some(address))
    }

    /// Adds an asset, replacing one with the same base or, for cw20 tokens, the same symbol.
    pub fn put_asset(&mut self, asset: Asset) {
        let is_same = |old: &Asset| {
            old.base == asset.base
                || (old.cw20_address().is_some()
                    && asset.cw20_address().is_some()
                    && old.symbol == asset.symbol)
        };
        match self.assets.iter_mut().find(|old| is_same(old)) {
            Some(old) => *old = asset,
            None => self.assets.push(asset),
        }
    }

    /// Like [`Self::put_asset`], but an asset with the same base keeps the extra fields that `asset` lacks, such as
    /// `coingecko_id`.
    pub fn update_asset(&mut self, asset: Asset) {
        let listed = self.assets.iter().find(|old| old.base == asset.base);
        let mut other = listed.map(|old| old.other.clone()).unwrap_or_default();
        other.extend(asset.other);
        self.put_asset(Asset { other, ..asset });
    }
}

impl FeeToken {
    /// The fixed minimum, if the file has a valid one.
    pub(crate) fn min_gas_price(&self) -> Option<GasPrice> {
        Self { average_gas_price: None, low_gas_price: None, ..self.clone() }.gas_price().ok()
    }

    /// The default price: the average price, otherwise the low price or the fixed minimum.
    pub fn gas_price(&self) -> Result<GasPrice> {
        let number = self
            .average_gas_price
            .as_ref()
            .or(self.low_gas_price.as_ref())
            .or(self.fixed_min_gas_price.as_ref());
        let number =
            number.ok_or_else(|| Error::Config(format!("fee token {} has no gas price", self.denom)))?;
        let wrong =
            |why: String| Error::Config(format!("gas price {number} of fee token {}: {why}", self.denom));
        // Without an exponent, which JSON numbers can have.
        let text = match number.as_u64() {
            Some(whole) => whole.to_string(),
            None => number.as_f64().ok_or_else(|| wrong("not a number".into()))?.to_string(),
        };
        let amount = decimal::parse(&text).map_err(|e| wrong(e.to_string()))?;
        Ok(GasPrice { amount, denom: self.denom.clone() })
    }
}

/// The price per unit of gas.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GasPrice {
    pub amount: Decimal,
    pub denom: String,
}

impl std::str::FromStr for GasPrice {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let wrong = |why: &str| {
            Error::Usage(format!("{text:?} is not a gas price, a number and a denom like 0.025umars: {why}"))
        };
        // The e in 2.5e-2 is part of the number.
        let starts_denom = |(at, c): (usize, char)| {
            let exponent =
                text.get(at..).is_some_and(|rest| rest.starts_with("e-") || rest.starts_with("E-"));
            c.is_alphabetic() && !exponent
        };
        let split = text.char_indices().find(|at| starts_denom(*at)).ok_or_else(|| wrong("no denom"))?.0;
        let (number, denom) = text.split_at(split);
        let amount = decimal::parse(number).map_err(|e| wrong(&e.to_string()))?;
        Ok(Self { amount, denom: denom.into() })
    }
}

impl GasPrice {
    /// Converts the price to the base denom used by the chain: 0.000000025MARS becomes 0.025umars. Unlisted
    /// denoms are left unchanged.
    ///
    /// # Errors
    /// `Usage` if the denom is ambiguous or the price is too large.
    pub fn in_base_units(self, assets: &[Asset]) -> Result<Self> {
        let (asset, exponent) = match find_unit(&self.denom, assets) {
            Err(AmountError::Unknown { .. }) => return Ok(self),
            found => found?,
        };
        let wrong = |why: &str| Error::Usage(format!("gas price {}{}: {why}", self.amount, self.denom));
        if asset.cw20_address().is_some() {
            return Err(wrong("fees are paid in coins, and this is a cw20 token"));
        }
        let units = 10u128.checked_pow(exponent).map(Uint128::new);
        let atomics = units.and_then(|units| self.amount.atomics().checked_mul(units).ok());
        let amount = Decimal::new(atomics.ok_or_else(|| wrong("too large"))?);
        Ok(Self { amount, denom: asset.base.clone() })
    }
}

impl Asset {
    /// A coin of the bank module. Its display unit is the symbol in lower case.
    pub fn native(denom: &str, symbol: &str, decimals: u32) -> Self {
        Self::new(denom.into(), vec![], symbol, decimals, None)
    }

    /// A cw20 token. Its base unit has an alias made of `u` and the symbol in lower case.
    pub fn cw20(address: &str, symbol: &str, decimals: u32) -> Self {
        let alias = format!("u{}", symbol.to_lowercase());
        Self::new(format!("cw20:{address}"), vec![alias], symbol, decimals, Some(address.into()))
    }

    /// An asset that has no symbol but its id, and is counted in base units.
    pub fn unnamed(id: &mars_types::AssetUnchecked) -> Self {
        let symbol = id.to_string();
        match id {
            mars_types::AssetUnchecked::Native(denom) => Self::native(denom, &symbol, 0),
            mars_types::AssetUnchecked::Cw20(address) => {
                Self::new(symbol.clone(), vec![], &symbol, 0, Some(address.clone()))
            }
        }
    }

    fn new(base: String, aliases: Vec<String>, symbol: &str, decimals: u32, address: Option<String>) -> Self {
        let display = if decimals == 0 { base.clone() } else { symbol.to_lowercase() };
        let mut denom_units = vec![DenomUnit { denom: base.clone(), exponent: 0, aliases }];
        if decimals > 0 {
            denom_units.push(DenomUnit { denom: display.clone(), exponent: decimals, aliases: vec![] });
        }
        Self {
            denom_units,
            base,
            display,
            name: symbol.into(),
            symbol: symbol.into(),
            type_asset: if address.is_some() { "cw20".into() } else { sdk_coin() },
            address,
            other: Map::new(),
        }
    }

    /// The contract's address, if this is a cw20 token.
    pub fn cw20_address(&self) -> Option<&str> {
        if self.type_asset == "cw20" {
            self.address.as_deref().or(self.base.strip_prefix("cw20:"))
        } else {
            None
        }
    }

    /// Decimals of the display unit.
    pub fn decimals(&self) -> u32 {
        self.denom_units.iter().find(|unit| unit.denom == self.display).map_or(0, |unit| unit.exponent)
    }

    /// All names of the asset's units, with their exponents.
    pub fn units(&self) -> impl Iterator<Item = (&str, u32)> {
        let named = self.denom_units.iter().flat_map(|unit| {
            std::iter::once(&unit.denom).chain(&unit.aliases).map(|name| (name.as_str(), unit.exponent))
        });
        named.chain([(self.base.as_str(), 0), (self.symbol.as_str(), self.decimals())])
    }
}

impl From<&Asset> for mars_types::AssetUnchecked {
    fn from(asset: &Asset) -> Self {
        match asset.cw20_address() {
            Some(address) => Self::cw20(address),
            None => Self::native(&asset.base),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    const FILE: &str = r#"{
        "$schema": "../chain.schema.json", "chain_name": "marslocal", "chain_id": "mars-local-1", "bech32_prefix": "mars", "slip44": 118,
        "fees": {"fee_tokens": [{"denom": "umars", "fixed_min_gas_price": 0.00001, "average_gas_price": 0.025}]},
        "apis": {"rpc": [{"address": "http://127.0.0.1:26657", "provider": "local"}]},
        "assets": [{"base": "uusdc", "denom_units": [{"denom": "uusdc", "exponent": 0}, {"denom": "usdc", "exponent": 6}],
                    "display": "usdc", "name": "USD Coin", "symbol": "USDC", "logo_URIs": {}}],
        "mars": {"keyring_backend": "test", "contracts": {"usdm": {"address": "mars1usdm", "code_id": 1, "checksum": "ab"}}, "note": 1}
    }"#;

    #[test]
    fn unknown_fields_are_preserved() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("network.json");
        fs::write(&path, FILE).unwrap();
        let network = Network::load(&path).unwrap();
        network.save(&path).unwrap();
        let before: Value = serde_json::from_str(FILE).unwrap();
        let after: Value = serde_json::from_str(&fs::read_to_string(&path).unwrap()).unwrap();
        for pointer in [
            "/$schema",
            "/slip44",
            "/apis/rpc/0/provider",
            "/assets/0/logo_URIs",
            "/mars/note",
            "/mars/contracts",
        ] {
            assert_eq!(after.pointer(pointer), before.pointer(pointer), "{pointer}");
            assert!(after.pointer(pointer).is_some());
        }
        assert_eq!(network.rpc(), Some("http://127.0.0.1:26657"));
        assert_eq!(network.contract("usdm").unwrap().code_id, 1);
        assert!(network.contract("treasury").unwrap_err().to_string().contains("treasury"));
    }

    #[test]
    fn gas_prices_are_exact() {
        let network: Network = serde_json::from_str(FILE).unwrap();
        let mut token = network.fees.fee_tokens[0].clone();
        assert_eq!(token.gas_price().unwrap().amount, Decimal::permille(25));
        token.average_gas_price = None;
        assert_eq!(token.gas_price().unwrap().amount.to_string(), "0.00001");
        assert_eq!(
            "0.025umars".parse::<GasPrice>().unwrap(),
            GasPrice { amount: Decimal::permille(25), denom: "umars".into() }
        );
        for wrong in ["umars", "0.025", "-1umars", "1..2umars", ".umars"] {
            assert!(wrong.parse::<GasPrice>().is_err(), "{wrong}");
        }
        let in_base_units = |text: &str| text.parse::<GasPrice>().unwrap().in_base_units(&network.assets);
        let price = |amount, denom: &str| GasPrice { amount, denom: denom.into() };
        for text in ["0.000000025USDC", "2.5e-8usdc", "0.025uusdc", "2.5e-2uusdc"] {
            assert_eq!(in_base_units(text).unwrap(), price(Decimal::permille(25), "uusdc"), "{text}");
        }
        assert_eq!(in_base_units("0.025umars").unwrap(), price(Decimal::permille(25), "umars"), "not listed");
        assert!(in_base_units("340282366920938463463USDC").is_err());
    }

    #[test]
    fn an_address_does_not_make_an_asset_a_cw20_token() {
        let coin =
            Asset { address: Some("osmo1pool".into()), ..Asset::native("factory/osmo1pool/btc", "BTC", 8) };
        for kind in ["sdk.coin", "ics20", "erc20"] {
            let asset = Asset { type_asset: kind.into(), ..coin.clone() };
            assert_eq!(mars_types::AssetUnchecked::from(&asset).to_string(), "native:factory/osmo1pool/btc");
        }
        assert_eq!(Asset { type_asset: "cw20".into(), ..coin }.cw20_address(), Some("osmo1pool"));
    }

    #[test]
    fn new_token_replaces_the_old_one() {
        let mut network: Network = serde_json::from_str(FILE).unwrap();
        network.put_asset(Asset::cw20("mars1old", "USDM", 6));
        network.put_asset(Asset::cw20("mars1new", "USDM", 6));
        assert_eq!(network.assets.len(), 2);
        assert!(network.cw20_asset("mars1old").is_none());
        assert_eq!(network.cw20_asset("mars1new").unwrap().symbol, "USDM");
    }

    #[test]
    fn extra_fields_stay_with_their_token() {
        let mut network: Network = serde_json::from_str(FILE).unwrap();
        network.update_asset(Asset::cw20("mars1old", "USDM", 6));
        network.assets[1].other.insert("coingecko_id".into(), "example".into());
        network.update_asset(Asset::cw20("mars1old", "USDM", 6));
        assert_eq!(network.assets[1].other["coingecko_id"], "example");
        network.update_asset(Asset::cw20("mars1new", "USDM", 6));
        assert!(network.assets[1].other.is_empty());
    }

    #[test]
    fn errors_name_missing_and_invalid_files() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("network.json");
        assert!(Network::load(&path).unwrap_err().to_string().contains("does not exist"));
        fs::write(&path, "{\"chain_id\": 7}").unwrap();
        assert!(Network::load(&path).unwrap_err().to_string().contains("network.json"));
        fs::write(&path, FILE.replace("\"mars\": {", "\"mars\": {}, \"mars\": {")).unwrap();
        assert!(Network::load(&path).unwrap_err().to_string().contains("\"mars\" appears twice"));
    }
}
