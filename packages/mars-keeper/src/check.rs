//! Checks of a keeper's nodes, sources, roles and balances.

use mars_client::amount::find_asset;
use mars_client::{Error, Result};
use mars_types::AssetUnchecked;
use mars_types::treasury::{ConfigResponse, ExecuteMsg, QueryMsg as TreasuryQuery, SwitchUnchecked};

use crate::account::Account;
use crate::feed::{self, Feed};
use crate::jobs::{Call, View, peg};
use crate::keeper::Finding;
use crate::node::{self, clock};
use crate::shared::Shared;

fn finding(about: impl Into<String>, found: Result<String, String>) -> Finding {
    let is_problem = found.is_err();
    let (Ok(text) | Err(text)) = found;
    Finding { about: about.into(), text, is_problem }
}

/// `accounts` are roles with their addresses.
pub async fn check(
    shared: &Shared,
    feed: &Feed,
    accounts: &[(&str, &str)],
    guard: Option<&Account>,
) -> Result<Vec<Finding>> {
    let mut found = nodes(shared).await;
    for (source, price) in feed.read_all().await {
        found.push(finding(source, price.map(|price| format!("{price} USD"))));
    }
    let (chain, status) = shared.node().await?;
    let view = shared.view(&chain, status.block_time);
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

/// Checks each node, and that all of them have the same block.
async fn nodes(shared: &Shared) -> Vec<Finding> {
    let mut found = vec![];
    let mut lowest = None::<u64>;
    for chain in &shared.nodes {
        let status = chain.status().await.map_err(|error| error.to_string());
        let state = status.and_then(|status| {
            node::check(&status, &shared.network.chain_id, shared.config.chain.max_block_age, clock())?;
            lowest = Some(lowest.map_or(status.height, |height| height.min(status.height)));
            Ok(format!("at block {}", status.height))
        });
        found.push(finding(chain.node(), state));
    }
    let mut hashes = vec![];
    for chain in &shared.nodes {
        if let Ok(block) = chain.block(lowest).await {
            hashes.push(block.block_id.hash);
        }
    }
    if hashes.windows(2).any(|pair| matches!(pair, [first, second] if first != second)) {
        found.push(finding("nodes", Err("they do not agree on the same block".into())));
    }
    found
}
