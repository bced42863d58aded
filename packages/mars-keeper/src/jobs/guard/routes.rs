//! Pauses both directions of a Hyperlane route that has a deficit.

use mars_client::{Any, Result};
use mars_types::hyperlane::{ExecuteMsg, Switch};
use mars_types::pause::PausesResponse;

use crate::guard::needs_pause;
use crate::routes::{CONTRACT, Route};
use crate::tick::{Call, Tick};

pub async fn due(routes: &[Route], tick: Tick<'_>) -> Result<Vec<Call>> {
    let mut calls = vec![];
    for route in routes {
        let Some(why) = route.danger() else { continue };
        let PausesResponse::<Switch> { pauses } = tick.hyperlane().pauses().await?;
        let messages: Vec<Any> = pauses
            .iter()
            .filter(|entry| entry.switch.domain() == route.domain && needs_pause(entry, tick.now))
            .map(|entry| tick.message(CONTRACT, &ExecuteMsg::Pause { switch: entry.switch }))
            .collect::<Result<_>>()?;
        if !messages.is_empty() {
            calls.push(Call::new(messages, why));
        }
    }
    Ok(calls)
}
