//! Settings that are safe only while one coin backs USDM.
//!
//! An exit pays a share of every asset. With a second asset, anyone can therefore mint with one that the oracle
//! overvalues, and exit with the other. A fixed price never corrects itself, and the daily mint limit bounds the loss.

use std::collections::BTreeSet;

use cosmwasm_std::{CosmosMsg, Uint128, WasmMsg};
use mars_types::oracle::{self, SourceUnchecked, SourcesResponse};
use mars_types::treasury::{self, AssetsResponse, ConfigResponse, MintLimit, Params};
use mars_types::{AssetUnchecked, Bps};
use serde::Deserialize;
use serde_json::Value;

use crate::Result;
use crate::chain::Chain;
use crate::list::PAGE;
use crate::network::{Asset, Network};

/// What backs USDM, and on which terms.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Backing {
    /// Assets with a positive cap.
    capped: BTreeSet<AssetUnchecked>,
    /// By the treasury's own records. Anyone can raise its bank balances.
    held: BTreeSet<AssetUnchecked>,
    fixed: BTreeSet<AssetUnchecked>,
    /// Whether these parts of the daily mint limit exceed their defaults.
    wide_rate: bool,
    wide_floor: bool,
}

/// The parts of the contracts' messages that change a [`Backing`].
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Change {
    #[serde(alias = "register_asset")]
    UpdateAsset {
        asset: AssetUnchecked,
        cap: Uint128,
    },
    #[serde(alias = "remove_source")]
    SetSource {
        asset: AssetUnchecked,
        source: Option<SourceUnchecked>,
    },
    UpdateParams {
        params: Value,
    },
    PatchParams {
        contract: String,
        params: Value,
    },
}

impl Backing {
    /// Queries the contracts at these addresses.
    pub async fn query(chain: &Chain, treasury: &str, oracle: &str) -> Result<Self> {
        let mut backing = Self::default();
        let config: ConfigResponse = chain.smart(treasury, &treasury::QueryMsg::Config {}).await?;
        let MintLimit { rate, floor } = config.params.mint_limit;
        backing.set_limit(Some(rate), Some(floor));
        let AssetsResponse { assets } = chain.smart(treasury, &treasury::QueryMsg::Assets {}).await?;
        for entry in assets {
            set(&mut backing.held, entry.asset.clone().into(), !entry.held.is_zero());
            backing.set_cap(entry.asset.into(), entry.cap);
        }
        let query = oracle::QueryMsg::Sources { start_after: None, limit: PAGE };
        for entry in chain.smart::<SourcesResponse>(oracle, &query).await?.sources {
            backing.set_fixed(entry.asset.into(), matches!(entry.source, oracle::Source::Fixed { .. }));
        }
        Ok(backing)
    }

    /// Queries the network's contracts.
    pub async fn of(chain: &Chain, network: &Network) -> Result<Self> {
        Self::query(chain, &network.contract("treasury")?.address, &network.contract("oracle")?.address).await
    }

    /// The backing once the MarsDAO has executed these messages.
    pub fn after(mut self, network: &Network, messages: &[CosmosMsg]) -> Self {
        let is = |name: &str, address: &str| {
            network.contract(name).is_ok_and(|contract| contract.address.eq_ignore_ascii_case(address))
        };
        for message in messages {
            let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr: to, msg, .. }) = message else { continue };
            match serde_json::from_slice(msg) {
                Ok(Change::UpdateAsset { asset, cap }) if is("treasury", to) => self.set_cap(asset, cap),
                Ok(Change::SetSource { asset, source }) if is("oracle", to) => {
                    self.set_fixed(asset, matches!(source, Some(SourceUnchecked::Fixed { .. })));
                }
                Ok(Change::UpdateParams { params }) if is("treasury", to) => self.set_params(&params),
                Ok(Change::PatchParams { contract, params })
                    if is("governance", to) && is("treasury", &contract) =>
                {
                    self.set_params(&params);
                }
                _ => {}
            }
        }
        self
    }

    /// The assets that back USDM, or can.
    pub fn assets(&self) -> Vec<&AssetUnchecked> {
        self.capped.union(&self.held).collect()
    }

    /// Describes each unsafe setting, with the symbols of the `known` assets.
    pub fn risks(&self, known: &[Asset]) -> Vec<String> {
        let assets = self.assets();
        if assets.len() < 2 {
            return vec![];
        }
        let symbol = |id: &&AssetUnchecked| {
            let found = known.iter().find(|asset| AssetUnchecked::from(*asset) == **id);
            found.map_or_else(|| id.to_string(), |asset| asset.symbol.clone())
        };
        let all = assets.iter().map(symbol).collect::<Vec<_>>().join(", ");
        let fixed = assets.iter().filter(|asset| self.fixed.contains(**asset)).map(symbol).map(|name| {
            format!(
                "{name} has a fixed price although several assets back USDM ({all}): \
                 if it falls, anyone can mint with it and exit with the others"
            )
        });
        let wide = (self.wide_rate || self.wide_floor).then(|| {
            format!(
                "the daily mint limit exceeds its default although several assets back USDM ({all}): \
                 that limit bounds the loss from a wrong price"
            )
        });
        fixed.chain(wide).collect()
    }

    pub(crate) fn set_cap(&mut self, asset: AssetUnchecked, cap: Uint128) {
        set(&mut self.capped, asset, !cap.is_zero());
    }

    pub(crate) fn set_fixed(&mut self, asset: AssetUnchecked, is_fixed: bool) {
        set(&mut self.fixed, asset, is_fixed);
    }

    /// Takes some or all of the treasury's parameters.
    pub(crate) fn set_params(&mut self, params: &Value) {
        self.set_limit(
            params.pointer("/mint_limit/rate").and_then(|rate| Bps::deserialize(rate).ok()),
            params.pointer("/mint_limit/floor").and_then(|floor| Uint128::deserialize(floor).ok()),
        );
    }

    fn set_limit(&mut self, rate: Option<Bps>, floor: Option<Uint128>) {
        let default = Params::default().mint_limit;
        self.wide_rate = rate.map_or(self.wide_rate, |rate| rate > default.rate);
        self.wide_floor = floor.map_or(self.wide_floor, |floor| floor > default.floor);
    }
}

fn set(assets: &mut BTreeSet<AssetUnchecked>, asset: AssetUnchecked, is_member: bool) {
    if is_member {
        assets.insert(asset);
    } else {
        assets.remove(&asset);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        let contract =
            |name| (name, json!({"address": format!("mars1{name}"), "code_id": 1, "checksum": ""}));
        let contracts = Value::from_iter(["treasury", "oracle", "governance"].map(contract));
        let network = json!({"chain_id": "c", "bech32_prefix": "mars", "mars": {"contracts": contracts}});
        let network: Network = serde_json::from_value(network).unwrap();
        let usdc = || BTreeSet::from([AssetUnchecked::native("uusdc")]);
        for case in cases("warnings", "backing") {
            let messages = field::<Vec<(String, Value)>>(&case, "messages").into_iter().map(|(name, msg)| {
                let (contract_addr, msg) = (format!("mars1{name}"), msg.to_string().into_bytes().into());
                WasmMsg::Execute { contract_addr, msg, funds: vec![] }.into()
            });
            let stage_1 =
                Backing { capped: usdc(), held: usdc(), fixed: usdc(), wide_rate: true, wide_floor: true };
            let risks = stage_1.after(&network, &messages.collect::<Vec<_>>()).risks(&[]).concat();
            let found = ["fixed price", "mint limit"].into_iter().filter(|risk| risks.contains(risk));
            assert_eq!(json!(found.collect::<Vec<_>>()), case["risks"], "{case}");
        }
    }
}
