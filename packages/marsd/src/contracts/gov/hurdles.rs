//! The votes and the time that a new proposal needs.

use std::time::Duration;

use cosmwasm_std::{CosmosMsg, Decimal, Uint128, WasmMsg};
use cw20::{Cw20QueryMsg, TokenInfoResponse};
use mars_client::chain::Chain;
use mars_types::governance::{ConfigResponse, Params, QueryMsg, TimelockResponse, WeightResponse};
use mars_types::staking::{self, StakerResponse};
use mars_types::voting::VotingPowerResponse;
use serde_json::Value;
use tokio::time::sleep;

use super::show::timelock_text;
use crate::context::names::{DAO, STAKING};
use crate::context::{Context, ask};
use crate::failure::Failure;
use crate::output::figures::span;
use crate::output::units::token;

/// How long a new stake gets to reach the next block.
const POLLS: u32 = 30;
const POLL_INTERVAL: Duration = Duration::from_millis(250);

pub struct Hurdles {
    pub weight: WeightResponse,
    /// Votes in favor, in uxms.
    pub quorum: Uint128,
    pub timelock: Option<TimelockResponse>,
    params: Params,
}

impl Hurdles {
    pub async fn query(
        context: &Context,
        chain: &Chain,
        messages: &[CosmosMsg],
        timelock: Option<TimelockResponse>,
    ) -> Result<Self, Failure> {
        let weight: WeightResponse =
            ask(context, chain, DAO, &QueryMsg::Weight { messages: messages.into() }).await?;
        let ConfigResponse { params, xms, .. } = ask(context, chain, DAO, &QueryMsg::Config {}).await?;
        let TokenInfoResponse { total_supply, .. } =
            chain.smart(xms.as_str(), &Cw20QueryMsg::TokenInfo {}).await?;
        let usual = if weight.heavy { params.heavy_quorum } else { params.quorum };
        let share =
            messages.iter().filter_map(|message| new_quorum(context, message)).fold(usual.0.into(), u64::max);
        let quorum = total_supply.checked_mul_ceil(Decimal::bps(share)).unwrap_or(Uint128::MAX);
        Ok(Self { weight, quorum, timelock: timelock.filter(|_| !messages.is_empty()), params })
    }

    /// Seconds from submission until the proposal can be executed.
    pub fn duration(&self) -> u64 {
        let timelock = self.timelock.as_ref().map_or(self.params.timelock, |timelock| timelock.seconds);
        self.params.delay.saturating_add(self.params.voting).saturating_add(timelock)
    }

    /// `power` is the proposer's.
    pub fn text(&self, context: &Context, power: Option<Uint128>) -> Result<String, Failure> {
        let quorum = token(context, "xms", self.quorum)?;
        let mut lines = vec![match self.weight.heavy {
            true => format!(
                "heavy: needs the high quorum, {quorum} in favor, and a majority of the circulating votes"
            ),
            false => format!("light: needs the low quorum, {quorum} in favor"),
        }];
        if let Some(power) = power.filter(|power| *power < self.quorum) {
            let power = token(context, "xms", power)?;
            lines.push(format!(
                "your votes: {power}, so it needs other voters; XMS that is staked later does not count"
            ));
        }
        lines.push(format!(
            "voting: begins after {}, and lasts {}",
            span(self.params.delay),
            span(self.params.voting)
        ));
        lines.extend(self.timelock.iter().map(|timelock| format!("timelock: {}", timelock_text(timelock))));
        Ok(lines.join("\n"))
    }
}

/// A proposal that raises the heavy quorum must reach the new one.
fn new_quorum(context: &Context, message: &CosmosMsg) -> Option<u64> {
    let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { return None };
    let call: Value = serde_json::from_slice(msg).ok().filter(|_| context.name(contract_addr) == DAO)?;
    call.as_object()?.values().next()?.pointer("/params/heavy_quorum")?.as_u64()
}

/// An account's votes for a new proposal. Stake counts from the next block, so this waits for that if it is near.
pub async fn power(context: &Context, chain: &Chain, account: &str) -> Result<Uint128, Failure> {
    let staker: StakerResponse =
        ask(context, chain, STAKING, &staking::QueryMsg::Staker { address: account.into() }).await?;
    let query = QueryMsg::Power { address: account.into(), height: None };
    for _ in 0..POLLS {
        let VotingPowerResponse { power } = ask(context, chain, DAO, &query).await?;
        if power >= staker.power {
            return Ok(power);
        }
        if chain.waits_for_txs().await? {
            break;
        }
        sleep(POLL_INTERVAL).await;
    }
    Ok(staker.power)
}
