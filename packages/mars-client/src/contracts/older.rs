//! All that the clients know about earlier versions of the contracts, as questions about one contract.
//!
//! From [`OLDEST_SUPPORTED`] on, everything works, and the clients make up for the safeguards that a contract lacks
//! until it is migrated. Older contracts get only what a DAO needs during the weeks of an upgrade: deployment,
//! proposals, prices, exits and pauses.

use cosmwasm_std::{CosmosMsg, Decimal};
use mars_types::governance::{CirculatingVotesResponse, MAX_MESSAGES, Params, Tally, TimelockResponse};
use mars_types::oracle::{FeedEntry, FeederRules, RedemptionPausesResponse};
use mars_types::pause::GUARDIAN_EXIT_PAUSE;
use mars_types::token::CoinsResponse;
use mars_types::treasury::ReserveLimitsResponse;
use mars_types::{Contract, gateway, governance, oracle, sale, token, treasury};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::chain::Chain;
use crate::network::Network;
use crate::{Error, Result};

pub const OLDEST_SUPPORTED: &str = "0.22.0";

/// Loans from before 0.17.0 rely on their oracle to reject a sudden price, which later oracles do not. An
/// upgrade from before 0.16.0 needs the other three with them.
pub(crate) const MIGRATED_TOGETHER: [&str; 5] = ["oracle", "fixed-income", "treasury", "swap", "governance"];

/// Which of these contracts, by name and address, are too old, and how to upgrade them. None if all are supported. A
/// deployment has mixed versions between two proposals, so each is asked.
pub async fn unsupported(chain: &Chain, contracts: &[(&str, &str)]) -> Result<Option<String>> {
    let mut found = vec![];
    for (name, address) in contracts {
        let version = chain.contract_version(address).await?;
        found.extend(version.filter(|it| is_before(it, OLDEST_SUPPORTED)).map(|it| format!("{name} {it}")));
    }
    Ok((!found.is_empty()).then(|| {
        format!(
            "marsd needs contracts of {OLDEST_SUPPORTED} or later, but found {}. The guarantees and the other checks \
             may not hold. Run marsd deploy with your deployment file, and pass the proposals that it writes: \
             docs/operate/upgrade.md#upgrade-the-contracts",
            found.join(", ")
        )
    }))
}

/// Whether this gateway lacks some of the orders that clients quote. It would refund them, but only after the
/// transfer has travelled.
pub async fn gateway_lacks_orders(chain: &Chain, gateway: &str) -> Result<bool> {
    predates(chain, gateway, "0.19.0").await
}

/// Whether the loans must be migrated in the same proposal as their oracle.
pub async fn loans_rely_on_their_oracle(chain: &Chain, loans: &str) -> Result<bool> {
    predates(chain, loans, "0.17.0").await
}

/// Whether a light proposal can pass against the stakers while this DAO's quorums differ.
pub async fn needs_equal_quorums(chain: &Chain, dao: &str) -> Result<bool> {
    predates(chain, dao, "0.23.0").await
}

/// Whether a new light proposal needs the stakers' majority, as a heavy one does.
pub async fn tallies_light_proposals(chain: &Chain, dao: &str, params: &Params) -> Result<bool> {
    Ok(!needs_equal_quorums(chain, dao).await?
        || (params.quorum == params.heavy_quorum && !predates(chain, dao, "0.22.0").await?))
}

/// How many messages a proposal to this DAO can have.
pub async fn max_messages(chain: &Chain, dao: &str) -> Result<usize> {
    Ok(if predates(chain, dao, "0.23.0").await? { 10 } else { MAX_MESSAGES })
}

/// Whether a pool takes deposits while its swaps are paused. A one-sided deposit and a withdrawal amount to a swap,
/// so such a pool needs both pauses.
pub async fn paused_pools_take_deposits(chain: &Chain, swap: &str) -> Result<bool> {
    predates(chain, swap, "0.23.0").await
}

/// Whether these loans foreclose collateral that the treasury has paused, after an auction. If the coin has failed,
/// that costs the lenders the loss reserve.
pub async fn forecloses_paused_collateral(chain: &Chain, loans: &str) -> Result<bool> {
    predates(chain, loans, "0.23.0").await
}

/// Whether anyone can pair a paused coin with new USDM in a pool, where that coin then buys it.
pub async fn allocates_paused_assets(chain: &Chain, treasury: &str) -> Result<bool> {
    predates(chain, treasury, "0.23.0").await
}

/// Whether a sale can be finished while the treasury has paused its coin. One that was created before 0.23.0 does not
/// know the treasury, even after a migration.
pub fn sale_ignores_pauses(config: &sale::ConfigResponse) -> bool {
    config.treasury.is_none()
}

/// Names the treasury in a sale's instantiate message, unless it has one. Deployment files and sales from before
/// 0.23.0 do not.
pub(crate) fn add_treasury_to_sale(init: &mut Value, treasury: Value) {
    if let Some(fields) = init.as_object_mut() {
        fields.entry("treasury").or_insert(treasury);
    }
}

/// Adds `memory` to the feeders' rules of a price source. An oracle before 0.23.0 requires it, and later ones default
/// to the same value, so the message suits whichever runs when a proposal is executed.
pub(crate) fn add_feeder_memory(source: &mut Value) {
    if let Some(Value::Object(rules)) = source.pointer_mut("/feeders/rules") {
        rules.entry("memory").or_insert(FeederRules::default().memory.into());
    }
    if let Some(Value::Array(parts)) = source.pointer_mut("/guarded/sources") {
        parts.iter_mut().for_each(add_feeder_memory);
    }
}

/// None from a DAO before 0.16.0, which has only one timelock. Also none if the DAO rejects the messages, because
/// simulating them gives a more useful error.
pub async fn timelock(chain: &Chain, dao: &str, messages: &[CosmosMsg]) -> Result<Option<TimelockResponse>> {
    match chain.smart(dao, &governance::QueryMsg::Timelock { messages: messages.into() }).await {
        Err(Error::Rejected(_)) => Ok(None),
        response => response.map(Some),
    }
}

/// The votes of circulating XMS, if they need a majority of their own. Before 0.16.0, they never do.
pub async fn circulating_votes(chain: &Chain, dao: &str, proposal: u64) -> Result<Option<Tally>> {
    let response = if_known(chain, dao, &governance::QueryMsg::CirculatingVotes { proposal }).await?;
    Ok(response.and_then(|response: CirculatingVotesResponse| response.tally))
}

/// None from a treasury before 0.19.0, which cannot have limits.
pub async fn reserve_limits(chain: &Chain, treasury: &str) -> Result<Option<ReserveLimitsResponse>> {
    if_known(chain, treasury, &treasury::QueryMsg::ReserveLimits {}).await
}

/// None from a token before 0.16.0, which cannot have a coin.
pub(crate) async fn coins(chain: &Chain, token: &str) -> Result<Option<CoinsResponse>> {
    if_known(chain, token, &token::QueryMsg::Coins {}).await
}

/// None from a gateway before 0.18.0, which cannot pay invoices.
pub(crate) async fn payments(chain: &Chain, gateway: &str) -> Result<Option<gateway::PaymentsResponse>> {
    if_known(chain, gateway, &gateway::QueryMsg::Payments {}).await
}

/// Whether the guardian can renew and lift the pauses of this contract.
pub async fn has_adjustable_pauses(chain: &Chain, contract: &str) -> Result<bool> {
    Ok(!predates(chain, contract, "0.17.0").await?)
}

/// Whether the guardian must wait between two pauses of this bridge's inbound transfers.
pub async fn has_inbound_cooldown(chain: &Chain, bridge: &str) -> Result<bool> {
    predates(chain, bridge, "0.22.0").await
}

/// In 0.16.0, the switches that stop redemptions share one cooldown, including those that were not paused.
pub struct SharedCooldown(RedemptionPausesResponse);

impl SharedCooldown {
    /// None unless it is running at `now`.
    pub async fn query(chain: &Chain, network: &Network, now: u64) -> Result<Option<Self>> {
        let oracle = &network.contract(Contract::Oracle.info().key)?.address;
        // Later oracles report no cooldown. A failure of this query must not keep the guardian from pausing.
        let response = chain.smart(oracle, &oracle::QueryMsg::RedemptionPauses {}).await;
        Ok(response.ok().and_then(|response| Self::running(response, now)))
    }

    fn running(response: RedemptionPausesResponse, now: u64) -> Option<Self> {
        let start = response.rests_until.saturating_sub(GUARDIAN_EXIT_PAUSE.rest);
        (start..response.rests_until).contains(&now).then_some(Self(response))
    }

    /// Its end, if it applies to this switch, which is named as in events.
    pub fn end_for(&self, contract: Contract, switch: &str) -> Option<u64> {
        let RedemptionPausesResponse { assets, pools, rests_until } = &self.0;
        let applies = match contract {
            Contract::Treasury => switch == "redeem" || switch == "settle",
            Contract::Oracle => assets.iter().any(|asset| asset.key() == switch),
            Contract::Swap => pools.iter().any(|pool| format!("swap:{}", pool.pool) == switch),
            _ => false,
        };
        applies.then_some(*rests_until)
    }
}

/// Whether most feeders report this price, and the oracle has yet to count them. Before 0.17.0, it keeps its last
/// median for ten minutes after an honest jump, which a guard must not take for a false price.
pub fn is_price_pending(price: Decimal, reports: &[FeedEntry], rules: &FeederRules, now: u64) -> bool {
    let band = rules.deviation.u128() / 2;
    let pending = reports.iter().filter(|report| {
        !report.fresh
            && now.saturating_sub(report.time) <= rules.max_age
            && mars_math::deviates(report.price.atomics().u128(), price.atomics().u128(), band) == Ok(false)
    });
    pending.count() >= usize::from(rules.min_fresh).max(reports.len() / 2 + 1)
}

/// The response, or none if the contract does not have the query.
async fn if_known<T: DeserializeOwned>(
    chain: &Chain,
    contract: &str,
    query: &impl Serialize,
) -> Result<Option<T>> {
    match chain.smart(contract, query).await {
        Err(Error::Rejected(refused))
            if serde_json::to_value(query).is_ok_and(|query| refused.does_not_know(&query)) =>
        {
            Ok(None)
        }
        response => response.map(Some),
    }
}

/// A contract without a version predates nothing.
async fn predates(chain: &Chain, contract: &str, release: &str) -> Result<bool> {
    Ok(chain.contract_version(contract).await?.is_some_and(|version| is_before(&version, release)))
}

fn is_before(version: &str, release: &str) -> bool {
    let numbers = |text: &str| -> Vec<u32> {
        text.split(['.', '-', '+']).map_while(|number| number.parse().ok()).collect()
    };
    numbers(version) < numbers(release)
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Addr;
    use mars_types::Asset;
    use serde_json::json;

    use super::*;

    #[test]
    fn versions_are_compared_by_their_numbers() {
        let versions = ["0.3.0", "0.21.9", "0.22.0", "0.22.0-rc.1", "0.100.0", "1.0.0"];
        assert_eq!(versions.map(|it| is_before(it, "0.22.0")), [true, true, false, false, false, false]);
    }

    #[test]
    fn feeders_get_a_memory_unless_they_have_one() {
        let feeders = |rules: Value| json!({"feeders": {"feeders": [], "rules": rules}});
        let guarded = |part: Value| json!({"guarded": {"sources": [{"twap": {"rules": {}}}, part]}});
        let completed = |mut source: Value| {
            add_feeder_memory(&mut source);
            source
        };
        let [none, default, own] = [json!({}), json!({"memory": 600}), json!({"memory": 60})].map(feeders);
        assert_eq!(completed(none.clone()), default);
        assert_eq!(completed(guarded(none)), guarded(default));
        assert_eq!(completed(own.clone()), own);
    }

    #[test]
    fn a_shared_cooldown_covers_the_switches_that_stop_redemption_once_their_pause_has_ended() {
        let rests_until = 1_000_000;
        let response = RedemptionPausesResponse {
            assets: vec![Asset::Native("uusdc".into())],
            pools: vec![oracle::SwapPool { swap: Addr::unchecked("mars1swap"), pool: 1 }],
            rests_until,
        };
        let resting = |now| {
            let cooldown = SharedCooldown::running(response.clone(), now);
            [
                (Contract::Treasury, "settle"),
                (Contract::Oracle, "native:uusdc"),
                (Contract::Swap, "swap:1"),
                (Contract::Treasury, "native:uusdc"),
                (Contract::Swap, "swap:2"),
            ]
            .map(|(contract, switch)| cooldown.as_ref().and_then(|it| it.end_for(contract, switch)).is_some())
        };
        let start = rests_until - GUARDIAN_EXIT_PAUSE.rest;
        assert_eq!(resting(start - 1), [false; 5]);
        assert_eq!(resting(start), [true, true, true, false, false]);
        assert_eq!(resting(rests_until), [false; 5]);
    }

    #[test]
    fn only_current_reports_of_the_true_price_excuse_an_old_median() {
        let pending = |prices: &[u128], now| {
            let report = |price: &u128| FeedEntry {
                feeder: Addr::unchecked("f"),
                price: Decimal::raw(*price),
                time: 0,
                fresh: false,
            };
            let reports: Vec<_> = prices.iter().map(report).collect();
            is_price_pending(Decimal::raw(1_030), &reports, &FeederRules::default(), now)
        };
        assert!(pending(&[1_029, 1_030, 1_031, 5, 5], 120));
        assert!(!pending(&[1_030; 5], 121), "an outage");
        assert!(!pending(&[1_030, 1_030, 1_030, 5, 5, 5, 5], 0), "a false majority");
    }
}
