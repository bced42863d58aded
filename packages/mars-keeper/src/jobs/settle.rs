use mars_client::Result;
use mars_client::contracts::queue::Waiting;
use mars_types::treasury::{ExecuteMsg, MAX_SETTLE};

use super::{Call, Message, View};

/// Messages that one transaction adds to get past cancelled claims.
const MAX_SKIPS: u64 = 10;

pub async fn due(view: View<'_>) -> Result<Vec<Call>> {
    let waiting = Waiting::query(view.chain, view.address("treasury")?).await?;
    let Some(waiting) = waiting.filter(Waiting::is_due) else { return Ok(vec![]) };
    let skips = (waiting.gaps / u64::from(MAX_SETTLE)).min(MAX_SKIPS);
    let why = match skips {
        0 => format!("{} uusdm in the queue can be paid", waiting.payable()),
        _ => format!("{} cancelled claims hold up the queue", waiting.gaps),
    };
    let settle = |_| Message::new("treasury", &ExecuteMsg::Settle { limit: MAX_SETTLE });
    Ok(vec![Call { messages: (0..=skips).map(settle).collect::<Result<_>>()?, why, reward: 0u8.into() }])
}
