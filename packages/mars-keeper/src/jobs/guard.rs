//! Pauses minting and redemption where they would take value from the holders of USDM or XMS.

mod clients;
mod prices;

use mars_client::Result;
use mars_types::pause::PausesResponse;
use mars_types::treasury::{QueryMsg, Switch};
use serde_json::json;

use super::{Call, View, combine};
use crate::guard::{self, Danger};
use crate::shared::Shared;

pub async fn due(shared: &Shared, view: View<'_>) -> Result<Vec<Call>> {
    let own = shared.markets.prices(shared).await?;
    let mut parts = clients::dangers(view).await?;
    parts.push(prices::observe(view, &own).await.map(|observed| guard::dangers(&observed)));
    let mut dangers = combine(parts)?;
    let pauses: PausesResponse<Switch> = view.ask("treasury", &QueryMsg::Pauses {}).await?;
    let paused: Vec<Switch> =
        pauses.pauses.into_iter().filter(|pause| pause.paused).map(|pause| pause.switch).collect();
    if let Some(guard) = shared.guard.borrow_mut().as_mut() {
        dangers = guard.confirmed(dangers, view.now);
    }
    guard::unpaused(dangers, &paused).into_iter().map(pause).collect()
}

fn pause(Danger { switch, why }: Danger) -> Result<Call> {
    Call::new("treasury", &json!({"pause": {"switch": switch}}), why)
}
