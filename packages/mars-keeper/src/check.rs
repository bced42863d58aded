//! Checks of a keeper's nodes, sources, roles and balances.

use std::collections::BTreeSet;
use std::os::unix::fs::MetadataExt;

use cosmwasm_std::Decimal;
use futures_util::future::join_all;
use futures_util::{join, try_join};
use mars_client::chain::{Chain, together};
use mars_client::io::http;
use mars_client::network::GasPrice;
use mars_client::network::amount::find_asset;
use mars_client::protocol::older;
use mars_client::{Error, Result};

use crate::account::Account;
use crate::jobs::{guard, peg};
use crate::keeper::Finding;
use crate::markets::Sample;
use crate::node::{self, clock};
use crate::prices::is_beyond;
use crate::routes::{self, Route};
use crate::shared::Shared;
use crate::tick::{Tick, asset_of};
use crate::{feed, grant};

/// How far a source may be from the oracle, or from the other sources, bp.
const TOLERANCE: u128 = 500;
/// How many blocks a node may be behind the best one.
const MAX_LAG: u64 = 3;

fn finding(about: impl Into<String>, found: Result<String, String>) -> Finding {
    let is_problem = found.is_err();
    let (Ok(text) | Err(text)) = found;
    Finding { about: about.into(), text, is_problem }
}

/// `accounts` are the keys with their roles.
pub async fn check(
    shared: &Shared,
    accounts: &[(&str, &Account)],
    guard: Option<&Account>,
) -> Result<Vec<Finding>> {
    let (mut found, tick) = join!(nodes(shared), shared.tick());
    let tick = tick?;
    let of_role = |wanted: &'static str| {
        let accounts = accounts.iter().filter(move |(role, _)| *role == wanted);
        accounts.map(|(_, account)| AsRef::<str>::as_ref(&account.address))
    };
    let feeders = Vec::from_iter(of_role("feeder"));
    let (versions, markets, gas_price, keys, guard, peg, assets) = try_join!(
        versions(tick),
        markets(shared, tick),
        gas_price(shared),
        together(accounts.iter().map(|(role, account)| key(shared, tick, role, account))),
        together(guard.map(|guard| Box::pin(guardian(shared, tick, guard)))),
        together(shared.peg.iter().zip(of_role("key")).map(|(limits, payer)| peg(tick, limits, payer))),
        assets(shared, tick, &feeders),
    )?;
    found.extend(versions.into_iter().chain(duplicates(shared)).chain(markets).chain([gas_price]));
    found.extend(shared.config.watch.alert.first().map(|program| alert_program(program)));
    found.extend([keys, guard, peg].into_iter().flatten().flatten().chain(assets));
    found.extend(join_all(shared.routes.iter().map(|route| escrow(shared, route))).await);
    Ok(found)
}

async fn versions(tick: Tick<'_>) -> Result<Option<Finding>> {
    let contracts: Vec<_> =
        tick.network().mars.contracts.iter().map(|(name, it)| (name.as_str(), it.address.as_str())).collect();
    Ok(older::unsupported(tick.chain(), &contracts).await?.map(|problem| finding("versions", Err(problem))))
}

async fn key(shared: &Shared, tick: Tick<'_>, role: &str, account: &Account) -> Result<Vec<Finding>> {
    let (address, denom): (&str, _) = (account.address.as_ref(), &shared.config.chain.max_gas_price.denom);
    let record = account.check_record(tick.now).err();
    let record = record.map(|error| finding(format!("fees of {address}"), Err(error.to_string())));
    let amount = tick.chain().balance(address, denom).await?.amount;
    let balance =
        if amount == "0" { Err(format!("it has no {denom}")) } else { Ok(format!("{amount}{denom}")) };
    Ok(record.into_iter().chain([finding(format!("{role} {address}"), balance)]).collect())
}

async fn guardian(shared: &Shared, tick: Tick<'_>, guard: &Account) -> Result<Vec<Finding>> {
    let (role, pegs, routes) = try_join!(
        grant::check(shared, tick, guard),
        unguarded_pegs(shared, tick),
        routes::unwatched(tick, &shared.routes)
    )?;
    let routes =
        routes.into_iter().map(|alert| finding(format!("guard of {}", alert.about), Err(alert.text)));
    Ok([finding("role of the guardian", role)].into_iter().chain(pegs).chain(routes).collect())
}

async fn peg(tick: Tick<'_>, limits: &peg::Limits, payer: &str) -> Result<Vec<Finding>> {
    let (pool, balance) = join!(peg::pool(tick, limits), tick.balance(payer, &limits.coin.asset));
    let pool = pool.map(|pool| format!("pool {pool}")).map_err(|error| error.to_string());
    let funds = match mars_math::value_floor(balance?, mars_math::PRICE_ONE, limits.coin.decimals) {
        Ok(value) if value >= limits.min_trade => Ok("enough for peg.min_trade".into()),
        _ => Err(format!("{payer} has too little of peg.coin for peg.min_trade")),
    };
    Ok(vec![finding("pool of peg", pool), finding("funds of peg", funds)])
}

async fn escrow(shared: &Shared, route: &Route) -> Finding {
    // First, because the audit's search may use up the node's rate limit.
    let logs = route.check_logs(&shared.watcher).await;
    let verdict = route.audit_once(&shared.watcher).await.map_err(|error| error.to_string());
    let found = verdict.and_then(|verdict| {
        let caveat = logs.as_ref().err().or(verdict.caveat.as_ref());
        let caveat = caveat.map(|why| format!(", but {why}")).unwrap_or_default();
        let text = format!("{verdict}{caveat}");
        if route.danger().is_none() { Ok(text) } else { Err(text) }
    });
    finding(format!("route {}", route.domain), found)
}

/// Compares the assets of the file with those of the oracle, in both directions.
async fn assets(shared: &Shared, tick: Tick<'_>, feeders: &[&str]) -> Result<Vec<Finding>> {
    let sources = feed::sources(tick).await?;
    let fed = sources.sources.iter().filter(|entry| entry.source.feeders().is_some());
    let (mut found, mut omitted) = (vec![], fed.map(|entry| entry.asset.clone()).collect::<Vec<_>>());
    for name in shared.markets.names() {
        let asset = find_asset(name, &tick.network().assets)?;
        omitted.retain(|other| *other != asset_of(asset));
        for feeder in feeders {
            let text = if feed::may_report(&sources, &asset.into(), feeder) {
                Ok("may report".into())
            } else if feed::is_fixed(&sources, &asset.into()) {
                Ok("needs no reports while its price is fixed".into())
            } else {
                Err("is not a feeder of this asset".into())
            };
            found.push(finding(format!("{name} by {feeder}"), text));
        }
    }
    for asset in omitted {
        let (name, asset) = (tick.symbol(&asset), asset.into());
        for feeder in feeders.iter().filter(|feeder| feed::may_report(&sources, &asset, feeder)) {
            let text = "the oracle expects its reports, but the file has no such [[asset]]";
            found.push(finding(format!("{name} by {feeder}"), Err(text.into())));
        }
        if shared.config.guard.is_some() {
            let text = "only against silent feeders: the file has no such [[asset]]";
            found.push(finding(format!("guard of {name}"), Ok(text.into())));
        }
    }
    Ok(found)
}

/// Only the guard's own sources can show that a coin with a fixed price has lost its peg.
async fn unguarded_pegs(shared: &Shared, tick: Tick<'_>) -> Result<Vec<Finding>> {
    let listed = shared.markets.names().filter_map(|name| find_asset(name, &tick.network().assets).ok());
    let listed: Vec<_> = listed.map(asset_of).collect();
    let assets = guard::assets::query(tick).await?;
    let omitted = assets.iter().filter(|it| it.fixed_price().is_some() && !listed.contains(&it.entry.asset));
    let text = "its price is fixed, so a depeg would go unnoticed: the file has no such [[asset]]";
    Ok(omitted
        .map(|it| finding(format!("guard of {}", tick.symbol(&it.entry.asset)), Err(text.into())))
        .collect())
}

fn alert_program(program: &str) -> Finding {
    let path = if program.contains('/') { ".".into() } else { std::env::var_os("PATH").unwrap_or_default() };
    let mut files = std::env::split_paths(&path).filter_map(|folder| folder.join(program).metadata().ok());
    let exists = files.any(|file| file.is_file() && file.mode() & 0o111 != 0);
    finding(
        "watch.alert",
        if exists { Ok(program.into()) } else { Err(format!("{program} is not an executable file")) },
    )
}

async fn gas_price(shared: &Shared) -> Result<Finding> {
    let [listed, GasPrice { amount: max, denom }] = shared.gas_prices()?;
    let price = shared.watcher.mars.chain().quoted_gas_price(&denom).await?.unwrap_or(listed.amount);
    let text = format!("the network asks for {price}{denom}, and max_gas_price is {max}{denom}");
    Ok(finding("gas price", if price <= max { Ok(text) } else { Err(text) }))
}

fn duplicates(shared: &Shared) -> Vec<Finding> {
    fn repeated(list: &[String]) -> impl Iterator<Item = &String> {
        let mut seen = BTreeSet::new();
        list.iter().filter(move |entry| !seen.insert(*entry))
    }
    let feeders =
        shared.config.feed.iter().flat_map(|feed| repeated(&feed.keys)).map(|key| format!("feeder {key}"));
    let nodes = repeated(&shared.watcher.nodes).map(|node| http::redact(node));
    let all = shared.markets.duplicates.iter().cloned().chain(feeders).chain(nodes);
    all.map(|about| finding(about, Err("it is listed twice, but counts once".into()))).collect()
}

/// Reads every source, and compares it with the oracle.
async fn markets(shared: &Shared, tick: Tick<'_>) -> Result<Vec<Finding>> {
    shared.markets.forget().await;
    let (assets, currencies) = shared.markets.sample().await;
    let compare = async |sample: &Sample<'_>| {
        let asset = find_asset(&sample.market.name, &tick.network().assets)?.into();
        match tick.oracle().inspect(asset).await {
            Ok(inspected) => Ok(market(sample, inspected.price.map(|price| price.median))),
            // The oracle does not know the asset.
            Err(Error::Rejected(_)) => Ok(market(sample, None)),
            Err(error) => Err(error),
        }
    };
    let compared = together(assets.iter().map(compare)).await?;
    Ok(currencies.iter().map(|sample| market(sample, None)).chain(compared).flatten().collect())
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
        node::check(
            &status,
            &shared.watcher.mars.network().chain_id,
            shared.config.chain.max_block_age,
            clock(),
        )?;
        Ok::<_, String>((chain, status.height))
    };
    let probed = join_all(shared.watcher.nodes.iter().map(probe)).await;
    let heights = || probed.iter().flatten().map(|(_, height)| *height);
    let best = heights().max().unwrap_or(0);
    let mut found = vec![];
    for (address, node) in shared.watcher.nodes.iter().zip(&probed) {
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
