//! Pauses both directions of a Hyperlane route that has a deficit.

use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_types::hyperlane::{ExecuteMsg, QueryMsg, Switch};
use mars_types::pause::PausesResponse;

use crate::guard::needs_pause;
use crate::jobs::{Call, Message, View};
use crate::routes::{CONTRACT, Route};

pub async fn due(routes: &[Route], view: View<'_>) -> Result<Vec<Call>> {
    let mut calls = vec![];
    for route in routes {
        let Some(why) = route.danger() else { continue };
        let PausesResponse::<Switch> { pauses } = view.ask(CONTRACT, &QueryMsg::Pauses {}).await?;
        let messages: Vec<Message> = pauses
            .iter()
            .filter(|entry| entry.switch.domain() == route.domain && needs_pause(entry, view.now))
            .map(|entry| Message::new(CONTRACT, &ExecuteMsg::Pause { switch: entry.switch }))
            .collect::<Result<_>>()?;
        if !messages.is_empty() {
            calls.push(Call { messages, why, reward: Uint128::zero() });
        }
    }
    Ok(calls)
}
