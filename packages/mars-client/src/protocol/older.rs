//! All that the clients know about earlier versions of the contracts, as questions about one contract.
//!
//! From [`OLDEST_SUPPORTED`] on, everything works. Older contracts get only what a DAO needs during the weeks of an
//! upgrade: deployment, proposals, prices, exits and pauses.

use cosmwasm_std::CosmosMsg;
use mars_types::governance::{CirculatingVotesResponse, MAX_MESSAGES, Params, Tally, TimelockResponse};
use mars_types::oracle::FeederRules;
use mars_types::token::CoinsResponse;
use mars_types::treasury::ReserveLimitsResponse;
use mars_types::{gateway, governance, sale, token, treasury};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::chain::{Chain, together};
use crate::{Error, Result};

pub const OLDEST_SUPPORTED: &str = "0.23.0";

/// Loans from before 0.17.0 rely on their oracle to reject a sudden price, which later oracles do not. An
/// upgrade from before 0.16.0 needs the other three with them.
pub const MIGRATED_TOGETHER: [&str; 5] = ["oracle", "fixed-income", "treasury", "swap", "governance"];

/// Which of these contracts, by name and address, are too old, and how to upgrade them. None if all are supported. A
/// deployment has mixed versions between two proposals, so each is asked.
pub async fn unsupported(chain: &Chain, contracts: &[(&str, &str)]) -> Result<Option<String>> {
    let versions = together(contracts.iter().map(|(_, address)| chain.contract_version(address))).await?;
    let mut found = vec![];
    for ((name, _), version) in contracts.iter().zip(versions) {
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

/// Whether a sale can be finished while the treasury has paused its coin. One that was created before 0.23.0 does not
/// know the treasury, even after a migration.
pub fn sale_ignores_pauses(config: &sale::ConfigResponse) -> bool {
    config.treasury.is_none()
}

/// Names the treasury in a sale's instantiate message, unless it has one. Deployment files and sales from before
/// 0.23.0 do not.
pub fn add_treasury_to_sale(init: &mut Value, treasury: Value) {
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
pub async fn coins(chain: &Chain, token: &str) -> Result<Option<CoinsResponse>> {
    if_known(chain, token, &token::QueryMsg::Coins {}).await
}

/// None from a gateway before 0.18.0, which cannot pay invoices.
pub async fn payments(chain: &Chain, gateway: &str) -> Result<Option<gateway::PaymentsResponse>> {
    if_known(chain, gateway, &gateway::QueryMsg::Payments {}).await
}

/// Whether the guardian must wait between two pauses of this bridge's inbound transfers.
pub async fn has_inbound_cooldown(chain: &Chain, bridge: &str) -> Result<bool> {
    predates(chain, bridge, "0.22.0").await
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
}
