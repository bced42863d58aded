use mars_client::Result;
use mars_types::Epoch;
use mars_types::treasury::{Clocks, EPOCH_STATE_KEY, ExecuteMsg};
use serde::Deserialize;

use crate::tick::{Call, Tick};

/// Maximum time between epoch closes, seconds. The ceiling counts 12 epochs at most.
const MAX_GAP: u64 = 720;

/// The last epoch close, read from storage because the treasury's queries treat a due close as already done.
#[derive(Clone, Copy, Debug, Deserialize)]
struct EpochState {
    epoch: Epoch,
    closed_at: u64,
}

pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    let epoch_state: EpochState = tick.stored("treasury", EPOCH_STATE_KEY).await?;
    let queue = tick.treasury().queue().await?;
    let recovery = tick.treasury().recovery().await?;
    let is_urgent = !queue.waiting.is_zero() || recovery.running.is_some() || has_clock(&recovery.clocks);
    match is_due(epoch_state, is_urgent, tick.now) {
        Some(why) => Ok(vec![tick.call("treasury", &ExecuteMsg::Poke {}, why)?]),
        None => Ok(vec![]),
    }
}

fn has_clock(clocks: &Clocks) -> bool {
    let Clocks { shortage, depeg, no_price, healed } = clocks;
    [shortage, depeg, no_price, healed].iter().any(|clock| clock.is_some())
}

/// While redemptions are queued or a recovery clock runs, every epoch is closed.
fn is_due(epoch_state: EpochState, is_urgent: bool, now: u64) -> Option<String> {
    let gap = now.saturating_sub(epoch_state.closed_at);
    let is_over = Epoch::at(now) > epoch_state.epoch;
    (is_over && (is_urgent || gap >= MAX_GAP)).then(|| format!("the last epoch close was {gap} s ago"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_epoch_if_somebody_waits_else_every_fourth() {
        let epoch_state = EpochState { epoch: Epoch(10), closed_at: 1_850 };
        let due = |urgent, now| is_due(epoch_state, urgent, now).is_some();
        assert_eq!(
            [due(true, 1_979), due(true, 1_980), due(false, 2_569), due(false, 2_570)],
            [false, true, false, true]
        );
    }
}
