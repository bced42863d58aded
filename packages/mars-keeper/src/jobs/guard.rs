//! Pauses minting and redemption where they would take value from the holders of USDM or XMS.

mod clients;
mod prices;

use std::time::Duration;

use mars_client::{Error, Result};
use mars_types::Asset;
use mars_types::pause::PausesResponse;
use mars_types::treasury::{Level, QueryMsg, Switch};
use serde_json::json;

use super::{Call, View, combine};
use crate::alerts::Alert;
use crate::guard::{self, CONFIRMATION, Danger, Observation};
use crate::shared::Shared;

pub async fn due(shared: &Shared, view: View<'_>) -> Result<Vec<Call>> {
    let (mut dangers, errors) = find(shared, view).await?;
    let pauses: PausesResponse<Switch> = view.ask("treasury", &QueryMsg::Pauses {}).await?;
    let paused: Vec<Switch> =
        pauses.pauses.into_iter().filter(|pause| pause.paused).map(|pause| pause.switch).collect();
    if dangers.iter().any(|danger| !paused.contains(&danger.switch)) {
        // After an honest jump, the wrong price is that of a source with a long interval.
        shared.markets.expire(Duration::from_secs(CONFIRMATION / 2)).await;
    }
    if let Some(guard) = shared.guard.borrow_mut().as_mut() {
        dangers = guard.confirmed(dangers, view.now);
    }
    let alert = |Danger { switch, why }: &Danger| match switch {
        Switch::Asset(asset) => Alert::new("guard", view.symbol(asset), why),
        _ => Alert::new("guard", switch.to_string(), why),
    };
    shared.health.dangers.replace(dangers.iter().map(alert).collect());
    let calls = guard::unpaused(dangers, &paused).into_iter().map(pause).collect();
    combine(errors.into_iter().map(Err).chain([calls]))
}

/// The current dangers, and why some assets could not be checked.
async fn find(shared: &Shared, view: View<'_>) -> Result<(Vec<Danger>, Vec<Error>)> {
    let own = shared.markets.prices(shared).await?;
    let (observed, mut errors) = prices::observe(view, &own).await?;
    shared.health.unguarded.replace(unguarded(&observed, &own));
    let mut dangers = vec![];
    for part in clients::dangers(view).await? {
        match part {
            Ok(found) => dangers.extend(found),
            Err(error) => errors.push(error),
        }
    }
    dangers.extend(guard::dangers(&observed));
    errors.extend(own.iter().filter(|(_, price)| price.is_none()).map(|(asset, _)| {
        Error::NotFound(format!("{} was not checked: its sources give no price", view.symbol(asset)))
    }));
    Ok((dangers, errors))
}

/// An alert for each backing asset that the keeper file omits, such as one that the DAO has just listed.
fn unguarded(observed: &Observation, own: &[(Asset, Option<u128>)]) -> Vec<Alert> {
    let backing = observed
        .assets
        .iter()
        .filter(|fed| fed.entry.level != Level::Xms && (fed.entry.listed || !fed.entry.held.is_zero()));
    backing
        .filter(|fed| own.iter().all(|(asset, _)| *asset != fed.entry.asset))
        .map(|fed| {
            Alert::new("price", &fed.name, "the guard cannot check it: the file has no such [[asset]]")
        })
        .collect()
}

fn pause(Danger { switch, why }: Danger) -> Result<Call> {
    Call::new("treasury", &json!({"pause": {"switch": switch}}), why)
}
