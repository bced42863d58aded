//! Writes the result of a deployment into the network file.

use mars_client::network::{Contract, Network};
use mars_client::{Error, Result};
use serde_json::{Map, Value, json};

use super::plan::Plan;

/// Fields under `mars`: contracts that a later deployment replaced, open coins by token, and codes by name.
const FORMER_CONTRACTS: &str = "former_contracts";
const COINS: &str = "coins";
const CODES: &str = "codes";

impl Plan {
    /// Records contracts and tokens, which must all exist on the chain, in `network`. Also records the coins that
    /// are open and the named codes that are stored.
    pub fn record(&self, network: &mut Network) -> Result<()> {
        // Coins that were listed for these names belong to other contracts.
        let mut replaced: Vec<&str> = self.instances.iter().map(|new| new.name.as_str()).collect();
        for contract in &self.contracts {
            let entry = Contract {
                address: contract.address.clone(),
                code_id: contract.code_id.map_or_else(|| self.code_id(&contract.checksum), Ok)?,
                checksum: contract.checksum.clone(),
            };
            let before = network.mars.contracts.insert(contract.name.clone(), entry);
            if before.is_none_or(|before| before.address != contract.address) {
                replaced.push(&contract.name);
            }
        }
        network.mars.contracts.retain(|name, _| !self.omitted.contains(name));
        self.tokens.iter().cloned().for_each(|token| network.update_asset(token));
        edit(network, COINS, |coins| {
            coins.retain(|token, _| !replaced.contains(&token.as_str()));
            for coin in &self.coins {
                match coin.opening {
                    None => coins.insert(coin.token.clone(), coin.denom.clone().into()),
                    Some(_) => coins.remove(&coin.token),
                };
            }
        });
        edit(network, CODES, |codes| {
            for (name, checksum) in &self.named_codes {
                if let Some(code_id) = self.codes.get(checksum) {
                    codes.insert(name.clone(), json!({"code_id": code_id, "checksum": checksum}));
                }
            }
        });
        if !self.former.is_empty() {
            let former = serde_json::to_value(&self.former).map_err(|e| Error::Internal(e.to_string()))?;
            let list = network.mars.other.entry(FORMER_CONTRACTS).or_insert_with(|| Value::Array(vec![]));
            match list {
                Value::Array(list) if !list.contains(&former) => list.push(former),
                _ => {}
            }
        }
        Ok(())
    }
}

/// Changes an object under `mars`, which the file has only while it is not empty.
fn edit(network: &mut Network, field: &str, change: impl FnOnce(&mut Map<String, Value>)) {
    let fields = &mut network.mars.other;
    let mut entries = fields.get(field).and_then(Value::as_object).cloned().unwrap_or_default();
    change(&mut entries);
    if entries.is_empty() {
        fields.remove(field);
    } else {
        fields.insert(field.into(), entries.into());
    }
}
