//! Pays out refunds from the gateway's outboxes. Their owners may have nothing here to pay a fee with.

use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::{AccountId, Error, Result};
use mars_types::gateway::{OutboxResponse, OutboxesResponse};
use mars_types::outbox::ExecuteMsg;
use sha2::{Digest, Sha256};

use crate::tick::{Call, Tick};

const CONTRACT: &str = "gateway";
/// Outboxes that one round scans. Anyone can create more, and they must not hold up the other jobs.
const SAMPLE: u8 = 30;
/// Refunds in one round. Each takes a block.
const MAX_CALLS: usize = 3;
/// Minimum refund in base units, which is a dime of a stablecoin.
const MIN_REFUND: u128 = 100_000;

pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    if !tick.has(CONTRACT) {
        return Ok(vec![]);
    }
    let mut calls = vec![];
    for OutboxResponse { owner, address, .. } in sample(tick).await? {
        for coin in listed_coins(tick, address.as_str()).await? {
            if coin.amount.parse().is_ok_and(|amount: u128| amount >= MIN_REFUND) {
                let why = format!("{} {} are in the outbox of {owner}", coin.amount, coin.denom);
                calls.push(tick.call_at(
                    address.as_str(),
                    &ExecuteMsg::Withdraw { denom: coin.denom },
                    why,
                )?);
            }
        }
    }
    calls.truncate(MAX_CALLS);
    Ok(calls)
}

/// The coins of the network file that an account holds.
async fn listed_coins(tick: Tick<'_>, address: &str) -> Result<Vec<Coin>> {
    let coins = tick.coins();
    let denoms = || tick.network().assets.iter().filter_map(|asset| coins.denom(&asset.into())).collect();
    let mut balances = tick.chain().balances_including(address, denoms).await?;
    balances.retain(|coin| coins.asset(&coin.denom).is_some());
    Ok(balances)
}

/// The outboxes after an address that changes with every block, continued from the first. So each has its turn,
/// although the keeper stores nothing.
async fn sample(tick: Tick<'_>) -> Result<Vec<OutboxResponse>> {
    let start = AccountId::new(&tick.network().bech32_prefix, &Sha256::digest(tick.now.to_be_bytes()))
        .map_err(|error| Error::Config(format!("bech32_prefix in the network file: {error}")))?;
    let mut sample = vec![];
    for start_after in [Some(start.to_string()), None] {
        let OutboxesResponse { mut outboxes } =
            tick.gateway().outboxes(start_after, Some(SAMPLE.into())).await?;
        outboxes.retain(|outbox| !sample.contains(outbox));
        sample.extend(outboxes);
    }
    sample.truncate(SAMPLE.into());
    Ok(sample)
}
