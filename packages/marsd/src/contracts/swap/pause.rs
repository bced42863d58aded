//! Warns of a pause that leaves a pool open to trading: a one-sided deposit and a withdrawal amount to a swap.

use mars_types::pause::PausesResponse;
use mars_types::swap::{ExecuteMsg, QueryMsg, Switch};

use crate::context::names::SWAP;
use crate::context::{Context, ask};

/// Warns if `msg` pauses a pool's swaps while its deposits may be open. A failed query never stops a pause.
pub async fn warn_of_open_deposits(context: &Context, msg: &ExecuteMsg) {
    if let ExecuteMsg::Pause { switch } | ExecuteMsg::ConfirmPause { switch } = *msg
        && let Switch::Swap(pool) = switch
        && are_deposits_paused(context, pool).await != Some(true)
    {
        context.warn(format!(
            "while deposits are open, anyone can still trade in pool {pool} by depositing one asset and withdrawing; \
             to stop that, also run marsd tx swap pause provide:{pool}"
        ));
    }
}

async fn are_deposits_paused(context: &Context, pool: u32) -> Option<bool> {
    let query = QueryMsg::Pauses { start_after: pool.checked_sub(1), limit: Some(1) };
    let response: PausesResponse<Switch> = ask(context, &context.chain().ok()?, SWAP, &query).await.ok()?;
    Some(response.pauses.iter().any(|entry| entry.switch == Switch::Provide(pool) && entry.paused))
}
