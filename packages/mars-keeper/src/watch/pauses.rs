//! Running pauses, and those that are about to end.

use futures_util::future::join_all;
use mars_client::io::moment::utc;
use mars_client::protocol::pauses;

use super::or_unanswered;
use crate::alerts::{Alert, AlertKind};
use crate::gauges;
use crate::metrics::Metrics;
use crate::tick::Tick;

/// The time that the guardian's signers get to renew a pause, seconds.
const NOTICE: u64 = 2 * 86_400;

pub async fn alerts(
    tick: Tick<'_>,
    contracts: impl IntoIterator<Item = &str>,
    metrics: &Metrics,
) -> Vec<Alert> {
    let (mut alerts, mut ends) = (vec![], vec![]);
    let contracts = Vec::from_iter(contracts);
    let switches = join_all(contracts.iter().map(|contract| pauses::watched(tick.mars, contract))).await;
    for (contract, entries) in contracts.into_iter().zip(switches) {
        let found = entries.map(|entries| {
            let mut found = vec![];
            for entry in entries.into_iter().filter(|entry| entry.paused) {
                let about = format!("{contract} {}", entry.switch);
                found.push(Alert::new(AlertKind::Pause, &about, "it is paused"));
                let Some(until) = entry.state.pause.and_then(|pause| pause.until) else { continue };
                if until.saturating_sub(tick.now) <= NOTICE {
                    found.push(Alert::new(
                        AlertKind::PauseEnding,
                        &about,
                        format!("the pause ends at {}", utc(until)),
                    ));
                }
                ends.push((about, until));
            }
            found
        });
        alerts.extend(or_unanswered(&format!("pauses of {contract}"), found));
    }
    metrics.replace(gauges::PAUSE_END, ends);
    alerts
}
