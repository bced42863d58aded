use mars_client::Result;
use mars_client::protocol::queue::Waiting;
use mars_types::treasury::{ExecuteMsg, MAX_SETTLE};

use crate::tick::{Call, Tick};

/// Messages that one transaction adds to get past cancelled claims.
const MAX_SKIPS: u64 = 10;

pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    let waiting = Waiting::query(tick.chain(), tick.contract("treasury")?).await?;
    let Some(waiting) = waiting.filter(Waiting::is_due) else { return Ok(vec![]) };
    let skips = (waiting.gaps / u64::from(MAX_SETTLE)).min(MAX_SKIPS);
    let why = match skips {
        0 => format!("{} uusdm in the queue can be paid", waiting.payable()),
        _ => format!("{} cancelled claims hold up the queue", waiting.gaps),
    };
    let settle = |_| tick.message("treasury", &ExecuteMsg::Settle { limit: MAX_SETTLE });
    Ok(vec![Call::new((0..=skips).map(settle).collect::<Result<_>>()?, why)])
}
