//! Pauses minting and redemption where they would take value from the holders of USDM or XMS, the pools that
//! sell XMS for a failed coin, and routes that have been robbed.

pub mod assets;
mod clients;
pub mod pools;
mod prices;
mod routes;

use std::time::Duration;

use cosmwasm_std::{Addr, Decimal};
use mars_client::{Error, Result};
use mars_types::Asset;
use mars_types::pause::PausesResponse;
use mars_types::treasury::Switch;
use serde_json::json;

use self::assets::Guarded;
use super::combine;
use crate::alerts::{Alert, AlertKind};
use crate::guard::{self, CONFIRMATION, Danger};
use crate::markets::OwnPrice;
use crate::pool;
use crate::shared::Shared;
use crate::tick::{Call, Tick};

/// The treasury's pauses come first, each in its own transaction, so that they never depend on the others.
pub async fn due(shared: &Shared, tick: Tick<'_>) -> Result<Vec<Call>> {
    let (treasury, pools) = match treasury(shared, tick).await {
        Ok((calls, confirmed)) => (calls, pools::due(tick, &confirmed).await),
        Err(error) => (Err(error), Ok(vec![])),
    };
    combine([treasury, pools, routes::due(&shared.routes, tick).await])
}

/// The treasury's pauses, and all confirmed dangers. An asset that cannot be checked fails only the pauses, and only
/// if there are none.
async fn treasury(shared: &Shared, tick: Tick<'_>) -> Result<(Result<Vec<Call>>, Vec<Danger>)> {
    let (mut dangers, errors) = find(shared, tick).await?;
    let PausesResponse::<Switch> { pauses } = tick.treasury().pauses().await?;
    let paused: Vec<Switch> = pauses
        .into_iter()
        .filter(|entry| !guard::needs_pause(entry, tick.now))
        .map(|entry| entry.switch)
        .collect();
    if dangers.iter().any(|danger| !paused.contains(&danger.switch)) {
        // After an honest jump, the wrong price is that of a source with a long interval.
        shared.markets.expire(Duration::from_secs(CONFIRMATION / 2)).await;
    }
    if let Some(guard) = shared.guard.borrow_mut().as_mut() {
        dangers = guard.confirmed(dangers, tick.now);
    }
    let alert = |Danger { switch, why, .. }: &Danger| match switch {
        Switch::Asset(asset) => Alert::new(AlertKind::Guard, tick.symbol(asset), why),
        _ => Alert::new(AlertKind::Guard, switch.to_string(), why),
    };
    shared.health.dangers.replace(dangers.iter().map(alert).collect());
    let calls =
        guard::unpaused(dangers.clone(), &paused).into_iter().map(|danger| pause(tick, danger)).collect();
    Ok((combine(errors.into_iter().map(Err).chain([calls])), dangers))
}

/// The current dangers, and why some assets could not be checked.
async fn find(shared: &Shared, tick: Tick<'_>) -> Result<(Vec<Danger>, Vec<Error>)> {
    let own = shared.markets.prices(&shared.watcher, &shared.health).await?;
    let assets = assets::query(tick).await?;
    let (observed, mut errors) = prices::observe(tick, &assets, &own).await?;
    shared.health.unguarded.replace(unguarded(tick, &assets, &own));
    let mut dangers = vec![];
    for asset in &assets {
        match clients::dangers(tick, asset).await {
            Ok(found) => dangers.extend(found),
            Err(error) => errors.push(error),
        }
        if let Some((fixed, own)) =
            asset.fixed_price().zip(asset.price_among(&own).and_then(|own| own.ceiling))
        {
            let name = tick.symbol(&asset.entry.asset);
            dangers.extend(guard::depegged(&name, &asset.entry, fixed, Decimal::raw(own)));
        }
    }
    dangers.extend(guard::dangers(&observed));
    let xms = Asset::Cw20(Addr::unchecked(tick.contract("xms")?));
    match pool::averages(tick.mars, &xms).await {
        Ok(averages) => {
            dangers.extend(averages.into_iter().flat_map(|it| guard::xms_fall(it.half_hour, it.day)))
        }
        Err(error) => errors.push(error),
    }
    errors.extend(own.iter().filter(|own| own.agreed.is_none()).map(|OwnPrice { asset, .. }| {
        Error::NotFound(format!("{} was not checked: its sources give no price", tick.symbol(asset)))
    }));
    Ok((dangers, errors))
}

/// An alert for each asset that the keeper file omits, such as one that the DAO has just listed.
fn unguarded(tick: Tick<'_>, assets: &[Guarded], own: &[OwnPrice]) -> Vec<Alert> {
    let needed = assets.iter().filter(|asset| asset.needs_own_price()).map(|asset| &asset.entry.asset);
    needed
        .filter(|asset| own.iter().all(|own| own.asset != **asset))
        .map(|asset| {
            Alert::new(
                AlertKind::Price,
                tick.symbol(asset),
                "the guard cannot check it: the file has no such [[asset]]",
            )
        })
        .collect()
}

fn pause(tick: Tick<'_>, Danger { switch, why, .. }: Danger) -> Result<Call> {
    tick.call("treasury", &json!({"pause": {"switch": switch}}), why)
}
