//! Finds the addresses, codes, coins and pools that messages and settings refer to.

use std::collections::BTreeSet;

use cosmwasm_std::Binary;
use mars_node::address;
use serde_json::Value;

#[derive(Default)]
pub struct Mentions {
    pub addresses: BTreeSet<String>,
    pub codes: BTreeSet<u64>,
    pub denoms: BTreeSet<String>,
    pub pools: BTreeSet<u32>,
}

impl Mentions {
    /// Searches all of `value`, including the JSON in its base64 fields. `prefix` is that of the chain's addresses.
    pub fn add(&mut self, prefix: &str, value: &Value) {
        // The parser limits the depth of each layer of base64, but not their sum, so layers wait in a list.
        let mut layers = vec![];
        self.add_field(prefix, "", value, &mut layers);
        while let Some(layer) = layers.pop() {
            self.add_field(prefix, "", &layer, &mut layers);
        }
    }

    fn add_field(&mut self, prefix: &str, name: &str, value: &Value, layers: &mut Vec<Value>) {
        match (name, value) {
            (_, Value::Object(fields)) => {
                fields.iter().for_each(|(name, it)| self.add_field(prefix, name, it, layers))
            }
            (_, Value::Array(list)) => {
                // Outside a list, `pools` is their number.
                let name = if name == "pools" { "pool" } else { name };
                list.iter().for_each(|entry| self.add_field(prefix, name, entry, layers));
            }
            ("pool" | "swap" | "provide", Value::Number(id)) => {
                self.pools.extend(id.as_u64().and_then(|id| u32::try_from(id).ok()));
            }
            (_, Value::Number(id)) if name.ends_with("code_id") || name.ends_with("_code") => {
                self.codes.extend(id.as_u64().filter(|id| *id > 0));
            }
            ("native" | "denom", Value::String(denom)) => {
                self.denoms.extend(mars_node::coin::is_denom(denom).then(|| denom.clone()));
            }
            (_, Value::String(text)) => {
                if let Ok(bytes) = address::decode_account(prefix, text) {
                    self.addresses.insert(address::encode(prefix, &bytes));
                } else if let Ok(Ok(inner)) = Binary::from_base64(text).map(|it| serde_json::from_slice(&it))
                {
                    layers.push(inner);
                }
            }
            _ => {}
        }
    }
}
