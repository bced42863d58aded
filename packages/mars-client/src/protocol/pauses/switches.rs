//! All pause switches of the protocol and their state.

use crate::network::Network;
use crate::network::names::{
    AIRDROP, BRIDGE, COLLECTOR, FIXED_INCOME, HYPERLANE, INCENTIVES, MEMBERSHIP, ORACLE, PAYMENTS, STAKING,
    SWAP, TREASURY,
};
use crate::protocol::older;
use crate::{Error, Mars};
use futures_util::future::join_all;
use futures_util::try_join;
use mars_types::pause::{PauseEntry, PauseSwitch};
use serde_json::{Value, json};

/// A pause switch of a contract.
#[derive(Debug, Clone)]
pub struct Switch {
    /// The contract's name in the network file.
    pub contract: &'static str,
    /// The switch as it appears in messages of the contract.
    pub id: Value,
    pub state: PauseSwitch,
    pub paused: bool,
}

impl Switch {
    /// The end of an active pause, if it has one.
    pub fn end(&self) -> Option<u64> {
        self.state.pause.filter(|_| self.paused)?.until
    }

    /// Whether a guardian can pause it now, or renew its pause.
    pub(super) async fn may_be_paused(&self, mars: &Mars, now: u64) -> Result<bool, Error> {
        if !self.paused {
            return Ok(self.state.guardian_rests_until <= now);
        }
        Ok(self.end().is_some() && !self.has_cooldown(mars).await?)
    }

    /// Whether the guardian must wait between two and so cannot renew one. The stored state does not
    /// tell, because another release may have written it.
    pub(super) async fn has_cooldown(&self, mars: &Mars) -> Result<bool, Error> {
        Ok(self.contract == STAKING
            || (self.contract == BRIDGE
                && self.is_inbound()
                && older::has_inbound_cooldown(mars.chain(), self.address(mars)?).await?))
    }

    /// Whether it stops transfers that arrive over the bridge, or returns over a Hyperlane route.
    pub fn is_inbound(&self) -> bool {
        matches!(self.contract, BRIDGE | HYPERLANE) && self.id.get("home").is_some()
    }

    fn address<'a>(&self, mars: &'a Mars) -> Result<&'a str, Error> {
        mars.contract(self.contract)
    }

    /// Its message with this name: `pause` or `unpause`.
    pub fn message(&self, name: &str) -> Value {
        let field = match self.contract {
            ORACLE => "asset",
            AIRDROP => "label",
            _ => "switch",
        };
        json!({name: {field: self.id}})
    }
}

/// Names of the contracts that have switches.
pub fn contracts(network: &Network) -> Vec<&'static str> {
    // Not every network has these.
    let optional = [INCENTIVES, FIXED_INCOME, MEMBERSHIP, PAYMENTS, BRIDGE, HYPERLANE, AIRDROP];
    let optional = optional.into_iter().filter(|contract| network.contract(contract).is_ok());
    [TREASURY, STAKING, COLLECTOR].into_iter().chain(optional).chain([SWAP, ORACLE]).collect()
}

/// Fails if any contract does not answer.
pub async fn all(mars: &Mars) -> Result<Vec<Switch>, Error> {
    let (switches, broken) = readable(mars).await?;
    broken.into_iter().next().map_or(Ok(switches), |(_, failure)| Err(failure))
}

/// The switches of the contracts that answer, and the other contracts with their failures.
pub(super) async fn readable(mars: &Mars) -> Result<(Vec<Switch>, Vec<(&'static str, Error)>), Error> {
    let network = mars.network_file()?;
    let (mut switches, mut broken) = (vec![], vec![]);
    let contracts = contracts(network);
    let answers = join_all(contracts.iter().map(|contract| of_contract(mars, contract))).await;
    for (contract, answer) in contracts.into_iter().zip(answers) {
        match answer {
            Ok(found) => switches.extend(found),
            Err(failure) => broken.push((contract, failure)),
        }
    }
    Ok((switches, broken))
}

/// Leaves out ended airdrops, and what is not paused in pools of unknown tokens.
async fn of_contract(mars: &Mars, contract: &'static str) -> Result<Vec<Switch>, Error> {
    let mut entries = super::watched(mars, contract).await?;
    if contract == AIRDROP {
        let open = open_campaigns(mars).await?;
        entries.retain(|entry| open.contains(&entry.switch));
    }
    let switch = |PauseEntry { switch, state, paused }| Switch { contract, id: switch, state, paused };
    Ok(entries.into_iter().map(switch).collect())
}

/// Labels of the campaigns that can still be claimed from.
async fn open_campaigns(mars: &Mars) -> Result<Vec<Value>, Error> {
    let (now, campaigns) = try_join!(mars.now(), mars.airdrop().all_campaigns())?;
    let open = campaigns.into_iter().filter(|campaign| campaign.end > now);
    Ok(open.map(|campaign| campaign.label.into()).collect())
}

/// The switch's name in events: `mint`, `swap:3`, `native:uusdc`.
pub fn name(id: &Value) -> String {
    match id {
        Value::String(name) => name.clone(),
        Value::Object(fields) => match fields.iter().next() {
            Some((kind, asset)) if kind == "asset" => name(asset),
            Some((kind, Value::String(text))) => format!("{kind}:{text}"),
            Some((kind, number)) => format!("{kind}:{number}"),
            None => String::new(),
        },
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn switches_are_named_as_in_events() {
        for (id, text) in [
            (json!("mint"), "mint"),
            (json!({"asset": {"native": "uusdc"}}), "native:uusdc"),
            (json!({"cw20": "mars1xms"}), "cw20:mars1xms"),
            (json!({"provide": 3}), "provide:3"),
        ] {
            assert_eq!(name(&id), text);
        }
    }
}
