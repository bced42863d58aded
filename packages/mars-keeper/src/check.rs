//! Checks of a keeper's nodes, sources, roles and balances.

use std::collections::BTreeSet;

use cosmwasm_std::Decimal;
use futures_util::future::join_all;
use mars_client::amount::find_asset;
use mars_client::chain::Chain;
use mars_client::{Error, Result, http};
use mars_types::AssetUnchecked;
use mars_types::oracle::{InspectResponse, QueryMsg as OracleQuery};
use mars_types::treasury::{ConfigResponse, ExecuteMsg, QueryMsg as TreasuryQuery, SwitchUnchecked};

use crate::account::Account;
use crate::feed;
use crate::jobs::{Call, View, peg};
use crate::keeper::Finding;
use crate::markets::Sample;
use crate::node::{self, clock};
use crate::prices::is_beyond;
use crate::shared::Shared;

/// How far a source may be from the oracle, or from the other sources, bp.
const TOLERANCE: u128 = 500;
/// How many blocks a node may be behind the best one.
const MAX_LAG: u64 = 3;

fn finding(about: impl Into<String>, found: Result<String, String>) -> Finding {
    let is_problem = found.is_err();
    let (Ok(text) | Err(text)) = found;
    Finding { about: about.into(), text, is_problem }
}

/// `accounts` are roles with their addresses.
pub async fn check(
    shared: &Shared,
    accounts: &[(&str, &str)],
    guard: Option<&Account>,
) -> Result<Vec<Finding>> {
    let mut found = nodes(shared).await;
    let (chain, status) = shared.node().await?;
    let view = shared.view(&chain, status.block_time);
    found.extend(duplicates(shared));
    found.extend(markets(shared, view).await?);
    let denom = &shared.config.chain.max_gas_price.denom;
    for (role, address) in accounts {
        let amount = chain.balance(address, denom).await?.amount;
        let balance =
            if amount == "0" { Err(format!("it has no {denom}")) } else { Ok(format!("{amount}{denom}")) };
        found.push(finding(format!("{role} {address}"), balance));
    }
    let of_role = |wanted: &'static str| {
        accounts.iter().filter(move |(role, _)| *role == wanted).map(|(_, address)| *address)
    };
    if let Some(guard) = guard {
        found.push(finding("role of the guardian", may_pause(view, guard).await?));
    }
    for (limits, payer) in shared.peg.iter().zip(of_role("key")) {
        let pool = peg::pool(view, limits).await.map(|pool| format!("pool {pool}"));
        found.push(finding("pool of peg", pool.map_err(|error| error.to_string())));
        let balance = view.balance(payer, &limits.coin.asset).await?;
        let funds = match mars_math::value_floor(balance, mars_math::PRICE_ONE, limits.coin.decimals) {
            Ok(value) if value >= limits.min_trade => Ok("enough for peg.min_trade".into()),
            _ => Err(format!("{payer} has too little of peg.coin for peg.min_trade")),
        };
        found.push(finding("funds of peg", funds));
    }
    let sources = feed::sources(view).await?;
    for feeder in of_role("feeder") {
        for asset in &shared.config.assets {
            let id = AssetUnchecked::from(find_asset(&asset.name, &shared.network.assets)?);
            let known = feed::may_report(&sources, &id, feeder);
            let text =
                if known { Ok("may report".into()) } else { Err("is not a feeder of this asset".into()) };
            found.push(finding(format!("{} by {feeder}", asset.name), text));
        }
    }
    Ok(found)
}

/// Whether the account is the treasury's guardian, or has its grant.
async fn may_pause(view: View<'_>, guard: &Account) -> Result<Result<String, String>> {
    let config: ConfigResponse = view.ask("treasury", &TreasuryQuery::Config {}).await?;
    let sender = guard.sender();
    if !config.guardian.is_some_and(|known| known.address.as_str() == sender && view.now < known.sunset) {
        return Ok(Err(format!("{sender} is not the treasury's guardian")));
    }
    let pause = Call::new("treasury", &ExecuteMsg::Pause { switch: SwitchUnchecked::Mint }, "")?;
    Ok(match guard.cost(view.chain, &guard.messages(view.chain, view.network, &pause).await?).await {
        Ok(_) => Ok("may pause".into()),
        // The call has reached the treasury, where minting is paused already.
        Err(Error::Rejected(refused)) if refused.refusal().is_some() => Ok("may pause".into()),
        Err(error) => Err(format!("cannot pause for {sender}: {error}")),
    })
}

fn duplicates(shared: &Shared) -> Vec<Finding> {
    fn repeated(list: &[String]) -> impl Iterator<Item = &String> {
        let mut seen = BTreeSet::new();
        list.iter().filter(move |entry| !seen.insert(*entry))
    }
    let feeders =
        shared.config.feed.iter().flat_map(|feed| repeated(&feed.keys)).map(|key| format!("feeder {key}"));
    let nodes = repeated(&shared.nodes).map(|node| http::redact(node));
    let all = shared.markets.duplicates.iter().cloned().chain(feeders).chain(nodes);
    all.map(|about| finding(about, Err("it is listed twice, but counts once".into()))).collect()
}

/// Reads every source, and compares it with the oracle.
async fn markets(shared: &Shared, view: View<'_>) -> Result<Vec<Finding>> {
    shared.markets.forget().await;
    let (assets, currencies) = shared.markets.sample().await;
    let mut found: Vec<Finding> = currencies.iter().flat_map(|sample| market(sample, None)).collect();
    for sample in &assets {
        let asset = find_asset(&sample.market.name, &shared.network.assets)?.into();
        let oracle = match view.ask::<InspectResponse>("oracle", &OracleQuery::Inspect { asset }).await {
            Ok(inspected) => inspected.price.map(|price| price.median),
            // The oracle does not know the asset.
            Err(Error::Rejected(_)) => None,
            Err(error) => return Err(error),
        };
        found.extend(market(sample, oracle));
    }
    Ok(found)
}

fn market(sample: &Sample<'_>, oracle: Option<Decimal>) -> Vec<Finding> {
    let (name, agreed) = (&sample.market.name, sample.price());
    let reference = oracle
        .map(|price| ("the oracle's", price))
        .or(agreed.clone().ok().map(|price| ("the median of", price)));
    let compared = |price: Decimal| match reference {
        Some((whose, other)) if is_beyond(price.atomics().u128(), other.atomics().u128(), TOLERANCE) => {
            Err(format!("{price} USD, more than {} % from {whose} {other}", TOLERANCE / 100))
        }
        _ => Ok(format!("{price} USD")),
    };
    let sources = sample.readings.iter().map(|(reader, reading)| {
        finding(
            format!("{name} from {}", reader.name),
            reading.clone().and_then(|reading| compared(reading.price)),
        )
    });
    let oracle = oracle.map_or("none".into(), |price| price.to_string());
    let agreed = agreed.map(|price| format!("{price} USD; the oracle has {oracle}"));
    sources.chain([finding(format!("price of {name}"), agreed)]).collect()
}

/// Checks each node, and that all of them have the same block.
async fn nodes(shared: &Shared) -> Vec<Finding> {
    let probe = async |address: &String| {
        let chain = Chain::new(address).map_err(|_| "the address is not valid")?;
        let status = chain.status().await.map_err(|error| error.to_string())?;
        node::check(&status, &shared.network.chain_id, shared.config.chain.max_block_age, clock())?;
        Ok::<_, String>((chain, status.height))
    };
    let probed = join_all(shared.nodes.iter().map(probe)).await;
    let heights = || probed.iter().flatten().map(|(_, height)| *height);
    let best = heights().max().unwrap_or(0);
    let mut found = vec![];
    for (address, node) in shared.nodes.iter().zip(&probed) {
        let state = node.clone().and_then(|(_, height)| match best - height {
            0..=MAX_LAG => Ok(format!("at block {height}")),
            lag => Err(format!("at block {height}, {lag} behind the best node")),
        });
        found.push(finding(http::redact(address), state));
    }
    let blocks = join_all(probed.iter().flatten().map(|(chain, _)| chain.block(heights().min()))).await;
    let hashes: BTreeSet<_> = blocks.iter().flatten().map(|block| block.block_id.hash).collect();
    if hashes.len() > 1 {
        found.push(finding("nodes", Err("they do not agree on the same block".into())));
    }
    found
}
