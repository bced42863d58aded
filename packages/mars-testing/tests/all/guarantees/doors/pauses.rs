//! What the guard and `marsd tx pause-all` pause for a failed coin.

use cosmwasm_std::CosmosMsg;
use mars_testing::Actor::Guardian;
use mars_testing::{Contract, Mars};
use mars_types::pause::PausesResponse;
use mars_types::{RefusalCode, fixed_income, oracle};
use serde_json::{Value, json};

use super::samples::Surroundings;
use super::situations::address;
use crate::guarantees::guard;
use crate::guarantees::guardian::Switch;

/// A set of pauses.
pub struct Closure {
    pauses: fn(&Mars, &Surroundings) -> Vec<CosmosMsg>,
    left_out: Option<CosmosMsg>,
}

impl Closure {
    pub fn none() -> Self {
        Self { pauses: |_, _| vec![], left_out: None }
    }

    pub fn pause_all() -> Self {
        Self { pauses: |mars, _| everything(mars), left_out: None }
    }

    pub fn guard() -> Self {
        Self { pauses: of_the_guard, left_out: None }
    }

    /// The only exception: the guard leaves a failed coin's pools open unless they price XMS, so the guardian must
    /// pause them. In production that is USDM/USDC, where the DAO can lose 448,000 of its 500,000 USDM. In stage 1,
    /// each of those is only a claim on one failed USDC, but it still repays a loan or pays for a liquidation. In
    /// stage 2, it also claims the sound backing.
    pub fn guard_and_other_pools() -> Self {
        let pauses = |mars: &Mars, around: &Surroundings| {
            let pools = (1..).zip(&around.pools).filter(|(_, assets)| assets.contains(&around.coin.asset));
            // Not those with XMS, which are the guard's task.
            let xms = mars_types::Asset::Cw20(mars.xms.clone());
            let others = pools.filter(|(_, assets)| !assets.contains(&xms));
            let others = others.map(|(pool, _)| Switch::Swap(pool).message(mars, "pause"));
            of_the_guard(mars, around).into_iter().chain(others).collect()
        };
        Self { pauses, left_out: None }
    }

    pub fn without(self, pause: CosmosMsg) -> Self {
        Self { left_out: Some(pause), ..self }
    }

    /// Sends the pauses, or renews them.
    pub fn send(&self, mars: &mut Mars, around: &Surroundings) {
        for pause in (self.pauses)(mars, around).into_iter().filter(|it| Some(it) != self.left_out.as_ref()) {
            if let Err(refusal) = mars.transact(Guardian, vec![pause.clone()]) {
                // A pause of staking cannot be renewed.
                let is_staking = pause == mars.call(&mars.staking, &json!({"pause": {"switch": "stake"}}));
                assert!(is_staking && refusal.code != RefusalCode::Unauthorized, "{pause:?}: {refusal}");
            }
        }
    }
}

fn of_the_guard(mars: &Mars, around: &Surroundings) -> Vec<CosmosMsg> {
    guard::pauses_for_failure(mars, &around.coin.asset, around.coin.has_fixed_price)
}

/// Every switch that a contract lists, and the prices of all assets that secure no debt.
fn everything(mars: &Mars) -> Vec<CosmosMsg> {
    let loans: fixed_income::CollateralResponse =
        mars.ask_fixed_income(&fixed_income::QueryMsg::Collateral {});
    let prices: oracle::SourcesResponse =
        mars.ask_oracle(&oracle::QueryMsg::Sources { start_after: None, limit: None });
    let assets = (prices.sources.into_iter().map(|entry| entry.asset))
        .filter(|asset| loans.collateral.iter().all(|it| it.asset != *asset || it.debt.is_zero()));
    let mut pauses: Vec<CosmosMsg> =
        assets.map(|asset| mars.call(&mars.oracle, &json!({"pause": {"asset": asset}}))).collect();
    for contract in Contract::ALL.into_iter().filter(|contract| *contract != Contract::Oracle) {
        let (address, field) =
            (address(mars, contract), if contract == Contract::Airdrop { "label" } else { "switch" });
        let listed = mars.app.wrap().query_wasm_smart(&address, &json!({"pauses": {}}));
        for entry in listed.map_or(vec![], |listed: PausesResponse<Value>| listed.pauses) {
            pauses.push(mars.call(&address, &json!({"pause": {field: entry.switch}})));
        }
    }
    pauses
}
