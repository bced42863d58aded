//! The votes and the time that a new proposal needs.

use std::time::Duration;

use cosmwasm_std::{CosmosMsg, Decimal, Uint128};
use cw20::{Cw20QueryMsg, TokenInfoResponse};
use futures_util::try_join;
use mars_client::network::names::DAO;
use mars_client::protocol::older;
use mars_client::{Error, Mars};
use mars_format::figures::span;
use mars_types::governance::{
    ConfigResponse, Params, QueryMsg, TimelockReason, TimelockResponse, WeightResponse,
};
use mars_types::voting::VotingPowerResponse;

use super::quorums;

/// How long a new stake gets to reach the next block.
const POLLS: u32 = 30;
const POLL_INTERVAL: Duration = Duration::from_millis(250);

pub struct Hurdles {
    pub weight: WeightResponse,
    /// Votes in favor, in uxms.
    pub quorum: Uint128,
    pub timelock: Option<TimelockResponse>,
    needs_staker_majority: bool,
    params: Params,
}

impl Hurdles {
    pub async fn query(
        mars: &Mars,
        messages: &[CosmosMsg],
        timelock: Option<TimelockResponse>,
    ) -> Result<Self, Error> {
        let (weight, ConfigResponse { params, xms, .. }) =
            try_join!(mars.governance().weight(messages.into()), mars.governance().config())?;
        let TokenInfoResponse { total_supply, .. } =
            mars.chain().smart(xms.as_str(), &Cw20QueryMsg::TokenInfo {}).await?;
        let usual = if weight.heavy { params.heavy_quorum } else { params.quorum };
        // A proposal that raises the heavy quorum must reach the new one.
        let raised = quorums::proposed(mars, messages, "heavy_quorum");
        let share = raised.into_iter().fold(usual.0.into(), u64::max);
        let quorum = total_supply.checked_mul_ceil(Decimal::bps(share)).unwrap_or(Uint128::MAX);
        let dao = mars.contract(DAO)?;
        let needs_staker_majority =
            weight.heavy || older::tallies_light_proposals(mars.chain(), dao, &params).await?;
        let timelock = timelock.filter(|_| !messages.is_empty());
        Ok(Self { weight, quorum, timelock, needs_staker_majority, params })
    }

    /// Seconds from submission until the proposal can be executed.
    pub fn duration(&self) -> u64 {
        let timelock = self.timelock.as_ref().map_or(self.params.timelock, |timelock| timelock.seconds);
        self.params.delay.saturating_add(self.params.voting).saturating_add(timelock)
    }

    /// `power` is the proposer's.
    pub fn text(&self, mars: &Mars, power: Option<Uint128>) -> Result<String, Error> {
        let quorum = mars.show_token("xms", self.quorum)?;
        let (weight, level) = if self.weight.heavy { ("heavy", "high ") } else { ("light", "low ") };
        let level = if self.params.quorum == self.params.heavy_quorum { "" } else { level };
        let majority =
            if self.needs_staker_majority { ", and a majority of the circulating votes" } else { "" };
        let mut lines = vec![format!("{weight}: needs the {level}quorum, {quorum} in favor{majority}")];
        if let Some(power) = power.filter(|power| *power < self.quorum) {
            let power = mars.show_token("xms", power)?;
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

/// An account's votes for a new proposal. Stake counts from the next block, so this waits for that if it is near.
pub async fn power(mars: &Mars, account: &str) -> Result<Uint128, Error> {
    let staker = mars.staking().staker(account.into()).await?;
    let query = QueryMsg::Power { address: account.into(), height: None };
    for _ in 0..POLLS {
        let VotingPowerResponse { power } = mars.governance().query(&query).await?;
        if power >= staker.power {
            return Ok(power);
        }
        if mars.chain().waits_for_txs().await? {
            break;
        }
        mars.chain().sleep(POLL_INTERVAL).await;
    }
    Ok(staker.power)
}

/// The length of a timelock, and the reason if it is longer than usual.
pub fn timelock_text(timelock: &TimelockResponse) -> String {
    let reason = match timelock.reason {
        TimelockReason::Standard => "",
        TimelockReason::Doubled => ", doubled",
        TimelockReason::Handover => ", because holders need time to leave",
        TimelockReason::BeyondVeto => ", because it cannot be vetoed",
    };
    format!("{}{reason}", span(timelock.seconds))
}
