//! Pauses both directions of a Hyperlane route that has a deficit.

use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_types::hyperlane::{ExecuteMsg, QueryMsg, Switch};
use mars_types::pause::{GUARDIAN_LIFT, PauseEntry, PausesResponse};

use crate::jobs::{Call, Message, View};
use crate::routes::{CONTRACT, Route};

/// Seconds before its end at which a pause is renewed: a day before the alert `pause_ending`.
const RENEWAL: u64 = 3 * 86_400;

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

/// One block between two pauses would cost a whole day's limit, so they are renewed. A pause in its last hour is
/// not, because the guardian may have ended it.
fn needs_pause(entry: &PauseEntry<Switch>, now: u64) -> bool {
    // `now` can be a little older than the entry.
    let renewable = GUARDIAN_LIFT + 600..=RENEWAL;
    let end = entry.state.pause.and_then(|pause| pause.until);
    !entry.paused || end.is_some_and(|end| renewable.contains(&end.saturating_sub(now)))
}

#[cfg(test)]
mod tests {
    use mars_types::pause::{GUARDIAN_PAUSE, PauseSwitch};

    use super::*;

    #[test]
    fn a_pause_is_renewed_unless_it_is_the_owners_or_was_ended() {
        let needs = |state: PauseSwitch, now| {
            needs_pause(&PauseEntry { switch: Switch::Home(1), state, paused: state.paused(now) }, now)
        };
        let (open, day_11) = (PauseSwitch::default(), 11 * 86_400);
        let paused = open.by_guardian(0, GUARDIAN_PAUSE).unwrap();
        assert!(needs(open, 0));
        assert!(!needs(paused, day_11 - 1));
        assert!(needs(paused, day_11));
        assert!(!needs(open.by_owner(0), day_11));
        let ended = paused.lifted_by_guardian(100).unwrap();
        assert!(!needs(ended, 90));
        assert!(needs(ended, 100 + GUARDIAN_LIFT));
    }
}
