//! The settings that protect the backing and the reserve, before and after a proposal.
//!
//! An exit pays a share of every asset. With a second asset, anyone can therefore mint with one that the oracle
//! overvalues, and exit with the other. A fixed price never corrects itself, and the daily mint limit bounds the loss.

use std::collections::BTreeSet;

use cosmwasm_std::{CosmosMsg, Uint128, WasmMsg};
use futures_util::try_join;
use mars_types::oracle::{self, SourceUnchecked, SourcesResponse};
use mars_types::treasury::{self, AssetsResponse, ConfigResponse, MintLimit, Params, SolvencyResponse};
use mars_types::{AssetUnchecked, Bps, Contract};
use serde::Deserialize;
use serde_json::Value;

use crate::chain::Chain;
use crate::network::{Asset, Network};
use crate::protocol::decode;
use crate::protocol::list::PAGE;
use crate::protocol::reserve_risk::{Limits, Reserve, ReserveRisk};
use crate::{Mars, Result};

/// What backs USDM, and on which terms.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Backing {
    /// Assets with a positive cap.
    capped: BTreeSet<AssetUnchecked>,
    /// By the treasury's own records. Anyone can raise its bank balances.
    held: BTreeSet<AssetUnchecked>,
    fixed: BTreeSet<AssetUnchecked>,
    /// The parts of the daily mint limit.
    rate: Bps,
    floor: Uint128,
    /// Unknown until [`Backing::with_reserve`].
    reserve: Option<Reserve>,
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
    LowerLimits {
        limits: treasury::LowerLimits,
    },
    SetReserveLimits(Limits),
    WithdrawReserve {
        amount: Uint128,
    },
}

impl Change {
    /// The contract's own parser comes first, so that no unusual JSON can hide a change.
    fn read(contract: Contract, message: &[u8]) -> Option<Self> {
        match decode::execute(contract, message).message {
            Ok(read) => serde_json::from_value(read).ok(),
            Err(_) => serde_json::from_slice(message).ok(),
        }
    }
}

impl Backing {
    /// Queries the contracts at these addresses.
    pub async fn query(chain: &Chain, treasury: &str, oracle: &str) -> Result<Self> {
        let mut backing = Self::default();
        let query = oracle::QueryMsg::Sources { start_after: None, limit: PAGE };
        let (config, AssetsResponse { assets }, SourcesResponse { sources }) = try_join!(
            chain.smart::<ConfigResponse>(treasury, &treasury::QueryMsg::Config {}),
            chain.smart(treasury, &treasury::QueryMsg::Assets {}),
            chain.smart(oracle, &query),
        )?;
        let MintLimit { rate, floor } = config.params.mint_limit;
        backing.set_limit(Some(rate), Some(floor));
        for entry in assets {
            set(&mut backing.held, entry.asset.clone().into(), !entry.held.is_zero());
            backing.set_cap(entry.asset.into(), entry.cap);
        }
        for entry in sources {
            backing.set_fixed(entry.asset.into(), matches!(entry.source, oracle::Source::Fixed { .. }));
        }
        Ok(backing)
    }

    /// Queries the network's contracts.
    pub async fn of(mars: &Mars) -> Result<Self> {
        Self::query(mars.chain(), mars.contract("treasury")?, mars.contract("oracle")?).await
    }

    /// Also queries the reserve.
    pub async fn with_reserve(self, mars: &Mars) -> Result<Self> {
        let treasury = mars.contract("treasury")?;
        let (SolvencyResponse { reserve: xms, .. }, limits) = try_join!(
            mars.treasury().solvency(),
            crate::protocol::older::reserve_limits(mars.chain(), treasury)
        )?;
        let limits = limits.and_then(|response| response.limits);
        let limits = limits.map(|set| Limits { per_day: set.per_day.capacity, per_usdm: set.per_usdm });
        Ok(Self { reserve: Some(Reserve { xms, limits }), ..self })
    }

    /// The backing once the MarsDAO has executed these messages.
    pub fn after(mut self, network: &Network, messages: &[CosmosMsg]) -> Self {
        use Contract::{Governance, Oracle, Treasury};
        let contract_at = |address: &str| {
            [Treasury, Oracle, Governance].into_iter().find(|contract| {
                network.contract(contract.info().key).is_ok_and(|it| it.address.eq_ignore_ascii_case(address))
            })
        };
        for message in messages {
            let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { continue };
            let Some(to) = contract_at(contract_addr) else { continue };
            let Some(change) = Change::read(to, msg) else { continue };
            match (to, change, &mut self.reserve) {
                (Treasury, Change::UpdateAsset { asset, cap }, _) => self.set_cap(asset, cap),
                (Oracle, Change::SetSource { asset, source }, _) => {
                    self.set_fixed(asset, matches!(source, Some(SourceUnchecked::Fixed { .. })));
                }
                (Treasury, Change::UpdateParams { params }, _) => self.set_params(&params),
                (Governance, Change::PatchParams { contract, params }, _)
                    if contract_at(&contract) == Some(Treasury) =>
                {
                    self.set_params(&params);
                }
                (Treasury, Change::LowerLimits { limits }, _) => {
                    self.set_limit(limits.mint_rate, limits.mint_floor);
                    limits.asset_caps.into_iter().for_each(|entry| self.set_cap(entry.asset, entry.cap));
                }
                (Treasury, Change::SetReserveLimits(limits), Some(reserve)) => reserve.limits = Some(limits),
                (Treasury, Change::WithdrawReserve { amount }, Some(reserve)) => {
                    reserve.xms = reserve.xms.saturating_sub(amount);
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
        let default = Params::default().mint_limit;
        let wide = (self.rate > default.rate || self.floor > default.floor).then(|| {
            format!(
                "the daily mint limit exceeds its default although several assets back USDM ({all}): \
                 that limit bounds the loss from a wrong price"
            )
        });
        fixed.chain(wide).collect()
    }

    /// Empty if the reserve was not queried.
    pub fn reserve_risks(&self) -> Vec<ReserveRisk> {
        let can_fall = self.assets().iter().any(|asset| !self.fixed.contains(asset));
        let mint_limit = MintLimit { rate: self.rate, floor: self.floor };
        self.reserve.map(|reserve| reserve.risks(mint_limit, can_fall)).unwrap_or_default()
    }

    /// The warnings for a proposal. They leave out risks that it has no bearing on.
    pub fn risks_after(&self, network: &Network, messages: &[CosmosMsg], known: &[Asset]) -> Vec<String> {
        let after = self.clone().after(network, messages);
        let changes_backing = *self != Self { reserve: self.reserve, ..after.clone() };
        let mut risks = if changes_backing { after.risks(known) } else { vec![] };
        if after.reserve_risks() != self.reserve_risks() {
            risks.extend(after.reserve_risks().iter().map(ToString::to_string));
        }
        risks
    }

    pub fn set_cap(&mut self, asset: AssetUnchecked, cap: Uint128) {
        set(&mut self.capped, asset, !cap.is_zero());
    }

    pub fn set_fixed(&mut self, asset: AssetUnchecked, is_fixed: bool) {
        set(&mut self.fixed, asset, is_fixed);
    }

    /// Takes some or all of the treasury's parameters.
    pub fn set_params(&mut self, params: &Value) {
        self.set_limit(
            params.pointer("/mint_limit/rate").and_then(|rate| Bps::deserialize(rate).ok()),
            params.pointer("/mint_limit/floor").and_then(|floor| Uint128::deserialize(floor).ok()),
        );
    }

    fn set_limit(&mut self, rate: Option<Bps>, floor: Option<Uint128>) {
        self.rate = rate.unwrap_or(self.rate);
        self.floor = floor.unwrap_or(self.floor);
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

    /// Applies the messages of a case to stage 1.
    fn after(case: &Value) -> Backing {
        let contract =
            |name| (name, json!({"address": format!("mars1{name}"), "code_id": 1, "checksum": ""}));
        let contracts = Value::from_iter(["treasury", "oracle", "governance"].map(contract));
        let network = json!({"chain_id": "c", "bech32_prefix": "mars", "mars": {"contracts": contracts}});
        let network: Network = serde_json::from_value(network).unwrap();
        let usdc = || BTreeSet::from([AssetUnchecked::native("uusdc")]);
        let messages = field::<Vec<(String, Value)>>(case, "messages").into_iter().map(|(name, msg)| {
            let (contract_addr, msg) = (format!("mars1{name}"), msg.to_string().into_bytes().into());
            WasmMsg::Execute { contract_addr, msg, funds: vec![] }.into()
        });
        let limits = Limits { per_day: 100_000_000_000u128.into(), per_usdm: "0.6".parse().unwrap() };
        let limits = case.get("limits").is_none().then_some(limits);
        let reserve = Some(Reserve { xms: 100_000_000_000_000u128.into(), limits });
        let (rate, floor) = (Bps(10_000), 10_000_000_000_000u128.into());
        Backing { capped: usdc(), held: usdc(), fixed: usdc(), rate, floor, reserve }
            .after(&network, &messages.collect::<Vec<_>>())
    }

    #[test]
    fn risks_to_the_backing() {
        for case in cases("warnings", "backing") {
            let risks = after(&case).risks(&[]).concat();
            let found = ["fixed price", "mint limit"].into_iter().filter(|risk| risks.contains(risk));
            assert_eq!(json!(found.collect::<Vec<_>>()), case["risks"], "{case}");
        }
    }

    #[test]
    fn risks_to_the_reserve() {
        for case in cases("warnings", "reserve") {
            let found = after(&case).reserve_risks().into_iter().map(|risk| match risk {
                ReserveRisk::NoLimits => "no limits",
                ReserveRisk::Outflow(_) => "outflow",
                ReserveRisk::MintRate(_) => "mint rate",
                ReserveRisk::ExitLimit(_) => "exit limit",
            });
            assert_eq!(found.collect::<Value>(), case["risks"], "{case}");
        }
    }
}
