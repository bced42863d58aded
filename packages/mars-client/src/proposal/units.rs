//! Converts between the numbers that contracts read and texts like `100000XMS`, `7d` and `0.5%`.
//!
//! A message's schema decides which fields are numbers, so no name or description is ever converted.

use std::collections::BTreeMap;

use mars_types::{AssetUnchecked, Contract, delegator};
use serde_json::{Value, json};

use super::Names;
use super::quantity::Quantity;
use crate::network::Asset;
use crate::network::amount::{find_asset, find_unit};
use crate::protocol::decode::Form;
use crate::protocol::decode::schema::{Number, Schema};
use crate::protocol::listed_assets::is_lp_token;
use crate::protocol::units::{asset_beside, unit};
use crate::{Error, Result};

/// The field in which serde keeps a TOML date that has no quotes.
const TOML_DATE: &str = "$__toml_private_datetime";

/// The names and assets of a network.
pub struct Units<'a> {
    pub(super) names: &'a Names<'a>,
    pub(super) assets: &'a [Asset],
    /// What delegators stake, by their names in the proposal file.
    pub(super) staked: BTreeMap<String, AssetUnchecked>,
}

/// Returns the replacement for a number, if it gets one.
type Convert<'a> = dyn Fn(&str, &Quantity, Number, &Value) -> Result<Option<Value>> + 'a;

impl<'a> Units<'a> {
    pub fn new(names: &'a Names<'a>, assets: &'a [Asset]) -> Self {
        Self { names, assets, staked: BTreeMap::new() }
    }

    /// A message for the contract with this name or address, as the contract reads it.
    pub(super) fn read(&self, name: &str, form: Form, message: &Value) -> Result<Value> {
        let mut message = message.clone();
        if let Some(contract) = self.contract(name) {
            self.identify_assets(&Schema::new(&form.schema(contract)), "", &mut message)?;
        }
        self.convert(name, form, &message, &|path, quantity, number, value| {
            let Some(text) = value.get(TOML_DATE).unwrap_or(value).as_str().map(str::trim) else {
                return Ok(None);
            };
            let unsigned = text.strip_prefix('+').unwrap_or(text);
            let is_bare =
                unsigned.chars().all(|c| c.is_ascii_digit() || (c == '.' && number == Number::Decimal));
            if is_bare {
                return Ok(None);
            }
            let digits =
                quantity.parse(text).map_err(|error| Error::InvalidField(format!("{path}: {error}")))?;
            let integer = digits.parse::<u64>().ok().filter(|_| number == Number::Integer);
            Ok(Some(integer.map_or(digits.into(), Value::from)))
        })
    }

    /// Replaces a name like `"USDC"` by the asset's id, wherever the schema expects one.
    fn identify_assets(&self, schema: &Schema<'_>, path: &str, value: &mut Value) -> Result<()> {
        let visit = |schema: Option<Schema<'_>>, step: &str, value: &mut Value| {
            schema.map_or(Ok(()), |schema| self.identify_assets(&schema, &format!("{path}.{step}"), value))
        };
        match value {
            Value::String(name) if schema.field_names().into_iter().eq(["cw20", "native"]) => {
                let asset = find_asset(name.trim(), self.assets).map_err(|error| {
                    Error::InvalidField(format!("{}: {error}", path.trim_start_matches('.')))
                })?;
                *value = json!(AssetUnchecked::from(asset));
                Ok(())
            }
            Value::Object(fields) => {
                fields.iter_mut().try_for_each(|(name, field)| visit(schema.field(name), name, field))
            }
            Value::Array(list) => list
                .iter_mut()
                .enumerate()
                .try_for_each(|(index, entry)| visit(schema.entry(index), &index.to_string(), entry)),
            _ => Ok(()),
        }
    }

    /// A message for that contract, as an author would write it.
    pub fn written(&self, name: &str, form: Form, message: &Value) -> Result<Value> {
        self.convert(name, form, message, &|_, quantity, _, value| {
            Ok(quantity.format(value.to_string().trim_matches('"')).map(Value::from))
        })
    }

    fn convert(&self, name: &str, form: Form, message: &Value, convert: &Convert<'_>) -> Result<Value> {
        let Some(contract) = self.contract(name) else { return Ok(message.clone()) };
        let walk = Walk { units: self, name, contract: contract.info().key, convert };
        let mut converted =
            walk.value(Some(Schema::new(&form.schema(contract))), "", &Value::Null, message)?;
        if let Some(Value::String(target)) = message.pointer("/patch_params/contract")
            && let Some(params) = converted.pointer_mut("/patch_params/params")
        {
            *params = self.convert(target, Form::Params, params, convert)?;
        }
        Ok(converted)
    }

    pub(super) fn contract(&self, name: &str) -> Option<Contract> {
        if self.staked.contains_key(name) {
            return Some(Contract::Delegator);
        }
        if self.lp_token(name).is_some() {
            return Some(Contract::Lp);
        }
        Contract::from_key(name).or_else(|| {
            let keys = Contract::ALL.map(|contract| contract.info().key);
            let is_there =
                |key: &&str| (self.names)(key).is_ok_and(|address| address.eq_ignore_ascii_case(name));
            Contract::from_key(keys.into_iter().chain([delegator::BOND]).find(is_there)?)
        })
    }

    fn lp_token(&self, address: &str) -> Option<&Asset> {
        self.assets.iter().find(|asset| asset.cw20_address() == Some(address) && is_lp_token(asset))
    }

    fn asset(&self, id: &AssetUnchecked) -> Option<Asset> {
        // The coins of USDM and XMS are named like the base units of their tokens.
        let token_behind = || {
            let AssetUnchecked::Native(denom) = id else { return None };
            let (token, exponent) = find_unit(denom, self.assets).ok()?;
            (exponent == 0).then_some(token)
        };
        // The templates must convert even if the caller does not list the coins of their examples.
        let examples = [Asset::native("sats", "BTC", 8), Asset::native("ubusd", "BUSD", 6)];
        self.assets
            .iter()
            .chain(&examples)
            .find(|asset| AssetUnchecked::from(*asset) == *id)
            .or_else(token_behind)
            .cloned()
    }
}

struct Walk<'a> {
    units: &'a Units<'a>,
    name: &'a str,
    contract: &'static str,
    convert: &'a Convert<'a>,
}

impl Walk<'_> {
    fn value(&self, schema: Option<Schema<'_>>, path: &str, parent: &Value, value: &Value) -> Result<Value> {
        let Some(schema) = schema else { return Ok(value.clone()) };
        if let Some(number) = schema.number()
            && let Some(quantity) = self.quantity(path, parent, value)
        {
            let converted = (self.convert)(path.trim_start_matches('.'), &quantity, number, value)?;
            return Ok(converted.unwrap_or_else(|| value.clone()));
        }
        let field = |(name, field): (&String, &Value)| {
            Ok((name.clone(), self.value(schema.field(name), &format!("{path}.{name}"), value, field)?))
        };
        let entry =
            |(index, entry)| self.value(schema.entry(index), &format!("{path}.{index}"), parent, entry);
        match value {
            Value::Object(fields) => fields.iter().map(field).collect(),
            Value::Array(list) => list.iter().enumerate().map(entry).collect(),
            other => Ok(other.clone()),
        }
    }

    fn quantity(&self, path: &str, parent: &Value, value: &Value) -> Option<Quantity> {
        let Self { units, name, contract, .. } = *self;
        let named = |symbol: &str, decimals| Asset::native("", symbol, decimals);
        let token = |key: &str| Asset::cw20(key, &key.to_uppercase(), 6);
        Some(match unit(contract, path)? {
            "number" => return None,
            "bps" => Quantity::BasisPoints,
            "duration" => Quantity::Seconds,
            "time" => Quantity::Time,
            "nanos" => Quantity::Nanos,
            "whole_usd" => Quantity::Price(named("USD", 18)),
            "whole_xms" => Quantity::Price(token("xms")),
            "usd" => Quantity::Amount(Some(named("USD", 6))),
            "lp" => Quantity::Amount(Some(named("LP", 6))),
            "token" => {
                // An LP token has its own symbol, like `MLP-1`, besides `LP`.
                let is_named = |lp: &&Asset| value.as_str().is_some_and(|text| text.contains(&lp.symbol));
                Quantity::Amount(Some(
                    units.lp_token(name).filter(is_named).cloned().unwrap_or(token(contract)),
                ))
            }
            key @ ("usdm" | "xms") => Quantity::Amount(Some(token(key))),
            "base" if name == delegator::BOND => Quantity::Amount(Some(token("xms"))),
            other => {
                let id = asset_beside(other, parent).or_else(|| units.staked.get(name).cloned());
                // A new coin has no symbol yet, but the message that registers it gives its decimals.
                let decimals = parent.get("decimals").and_then(|value| u8::try_from(value.as_u64()?).ok());
                let coins = decimals.map(|decimals| named("coins", decimals.into()));
                let says_coins =
                    coins.is_some() && value.as_str().is_some_and(|text| text.ends_with("coins"));
                match (id.and_then(|id| units.asset(&id)).filter(|_| !says_coins), decimals) {
                    (Some(asset), Some(stated)) if asset.decimals() != u32::from(stated) => {
                        Quantity::Conflicting { asset, stated }
                    }
                    (asset, _) => Quantity::Amount(asset.or(coins)),
                }
            }
        })
    }
}
