//! Checks that exits can reach all backing.

use mars_client::Mars;
use mars_format::refusal::Readable;
use mars_types::treasury::PositionsResponse;

use super::Checkup;

const CHECK: &str = "positions";

impl Checkup {
    /// An empty position counts too, because anyone can fill it.
    pub(super) async fn positions(&mut self, mars: &Mars) {
        let PositionsResponse { positions, .. } = match mars.treasury().positions().await {
            Ok(response) => response,
            Err(failure) => return self.record(CHECK, Err(failure.text())),
        };
        let pools: Vec<String> =
            positions.iter().map(|entry| format!("pool {}", entry.position.pool)).collect();
        let found = match pools.is_empty() {
            true => Ok("none, so exits reach all backing".into()),
            false => Err(format!("backing can move into {}, where exits cannot reach it", pools.join(", "))),
        };
        self.record_unless_for_tests(mars.network(), CHECK, found);
    }
}
