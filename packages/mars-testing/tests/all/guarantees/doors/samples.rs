//! Fills in a message from its schema. Fields with known names and types get values that can succeed, and all others
//! get simple ones.

use mars_testing::{CHANNEL, Mars, hop};
use mars_types::Asset;
use mars_types::payments::Invoice;
use mars_types::swap::{self, Hop};
use serde_json::{Map, Value, json};

use super::situations::{Coin, holder};
use crate::simulation::action::Dice;
use crate::{MILLION, ONE, THOUSAND};

/// Lists and options are empty from this depth on, because a type can contain itself.
const MAX_DEPTH: usize = 6;

/// What messages can refer to.
pub struct Surroundings {
    pub coin: Coin,
    /// The assets of each pool, from the first.
    pub pools: Vec<Vec<Asset>>,
    /// USDM, XMS and the treasury's.
    pub assets: Vec<Asset>,
    /// The routes of one or two hops that start with the coin.
    routes: Vec<Vec<Hop>>,
    dates: Vec<u64>,
}

impl Surroundings {
    pub fn of(mars: &Mars, coin: &Coin) -> Self {
        let all: swap::PoolsResponse =
            mars.ask_swap(&swap::QueryMsg::Pools { start_after: None, limit: None });
        let pools: Vec<Vec<Asset>> =
            all.pools.iter().map(|pool| pool.assets.iter().map(|it| it.asset.clone()).collect()).collect();
        let hops = |offer: &Asset| -> Vec<(Hop, Asset)> {
            let is_open = |pool: u32| all.pools.iter().any(|it| it.pool == pool && it.opened.is_some());
            let own = (1..).zip(&pools).filter(|(pool, assets)| is_open(*pool) && assets.contains(offer));
            let asks = own.flat_map(|(pool, assets)| assets.iter().map(move |ask| (pool, ask)));
            asks.filter(|(_, ask)| ![offer, &coin.asset].contains(ask))
                .map(|(pool, ask)| (hop(pool, ask), ask.clone()))
                .collect()
        };
        let mut routes = vec![];
        for (first, ask) in hops(&coin.asset) {
            routes.extend(hops(&ask).into_iter().map(|(second, _)| vec![first.clone(), second]));
            routes.push(vec![first]);
        }
        let own = [&mars.usdm, &mars.xms].map(|token| Asset::Cw20(token.clone()));
        let assets = own.into_iter().chain(mars.assets().into_iter().map(|entry| entry.asset)).collect();
        let dates = mars.dates().dates.iter().map(|date| date.date).collect();
        Self { coin: coin.clone(), pools, assets, routes, dates }
    }
}

pub struct Sampler<'a> {
    pub mars: &'a Mars,
    pub around: &'a Surroundings,
    pub definitions: &'a Value,
    /// How much of the coin comes with the message.
    pub paid: u128,
    pub dice: Dice<'a>,
}

impl Sampler<'_> {
    /// `field` is the name of the nearest field.
    pub fn value(&mut self, schema: &Value, field: &str, depth: usize) -> Value {
        if let Some(reference) = schema["$ref"].as_str() {
            return self.named(reference.trim_start_matches("#/definitions/"), field, depth);
        }
        if let Some(choices) = ["allOf", "anyOf", "oneOf"].iter().find_map(|key| schema[key].as_array()) {
            let choice = self.dice.pick(choices).unwrap();
            return self.value(choice, field, depth);
        }
        if let Some(words) = schema["enum"].as_array() {
            return self.dice.pick(words).unwrap().clone();
        }
        let kind = match schema["type"].as_array() {
            Some(_) if depth >= MAX_DEPTH || !self.dice.once_in(3) => return Value::Null,
            Some(kinds) => &kinds[0],
            None => &schema["type"],
        };
        match kind.as_str() {
            Some("object") => self.object(schema, depth),
            Some("array") => self.list(schema, field, depth),
            Some("integer") => json!(self.number(field)),
            Some("string") => json!(self.text(field)),
            Some("boolean") => json!(self.dice.once_in(2)),
            Some("null") => Value::Null,
            _ => json!(1),
        }
    }

    fn named(&mut self, name: &str, field: &str, depth: usize) -> Value {
        match name {
            "Uint128" | "Uint256" => json!(self.amount(field).to_string()),
            "Uint64" | "Decimal" => json!("1"),
            "Binary" => json!("e30="),
            "HexBinary" => json!("11".repeat(32)),
            "AssetBase_for_String" if self.dice.once_in(3) => json!(self.dice.pick(&self.around.assets)),
            "AssetBase_for_String" => json!(self.around.coin.asset),
            "Invoice" => {
                let id = format!("{}-{}", self.mars.now(), self.dice.roll());
                json!(Invoice { merchant: 1, id, usdm: (100 * ONE).into(), expiry: self.mars.now() })
            }
            _ => self.value(&self.definitions[name], field, depth),
        }
    }

    fn object(&mut self, schema: &Value, depth: usize) -> Value {
        let properties = schema["properties"].as_object().into_iter().flatten();
        let mut fields: Map<String, Value> =
            properties.map(|(name, inner)| (name.clone(), self.value(inner, name, depth + 1))).collect();
        if fields.contains_key("signature")
            && let Some(Ok(invoice)) = fields.get("invoice").cloned().map(serde_json::from_value::<Invoice>)
        {
            fields["signature"] = json!(self.mars.sign_invoice(&invoice));
        }
        if fields.contains_key("amounts")
            && let Some(pool) = fields.get("pool").and_then(Value::as_u64)
        {
            let assets = &self.around.pools[usize::try_from(pool).unwrap() - 1];
            let paid = |asset: &Asset| if *asset == self.around.coin.asset { self.paid } else { 0 };
            fields["amounts"] = assets.iter().map(|asset| paid(asset).to_string()).collect();
        }
        fields.into()
    }

    fn list(&mut self, schema: &Value, field: &str, depth: usize) -> Value {
        let items = &schema["items"];
        if let Some(tuple) = items.as_array() {
            return tuple.iter().map(|item| self.value(item, field, depth + 1)).collect();
        }
        if let Some(length) = schema["minItems"].as_u64() {
            return (0..length).map(|_| self.value(items, field, depth + 1)).collect();
        }
        if field == "assets" {
            return json!([&self.around.coin.asset, self.dice.pick(&self.around.assets[..2]).unwrap()]);
        }
        if field == "route"
            && let Some(route) = self.dice.pick(&self.around.routes)
        {
            return json!(route);
        }
        if depth >= MAX_DEPTH || field == "messages" || self.dice.once_in(3) {
            return json!([]);
        }
        json!([self.value(items, field, depth + 1)])
    }

    fn amount(&mut self, field: &str) -> u128 {
        match field {
            _ if field.starts_with("min_") || field == "least" => 0,
            _ if field.starts_with("max_") => MILLION * MILLION,
            _ => self.dice.choose(&[THOUSAND, THOUSAND, ONE, 0]),
        }
    }

    fn number(&mut self, field: &str) -> u64 {
        match field {
            "deadline" | "expiry" | "start" | "end" | "until" => self.mars.now() + 60,
            "date" | "from" | "to" => self.dice.pick(&self.around.dates).copied().unwrap_or_default(),
            "pool" | "pools" => self.dice.between(1, self.around.pools.len().try_into().unwrap()),
            "timeout" => 600,
            _ => self.dice.choose(&[1, 1, 0, 2]),
        }
    }

    fn text(&mut self, field: &str) -> String {
        match (field, &self.around.coin.asset) {
            ("denom", Asset::Native(denom)) => denom.clone(),
            ("channel", _) => CHANNEL.into(),
            ("token_id" | "token_ids" | "keep" | "burn", _) => "1".into(),
            // The farm stakes LP tokens for their provider.
            ("recipient", _) if self.dice.once_in(4) => self.mars.incentives.to_string(),
            _ => holder().into_string(),
        }
    }
}
