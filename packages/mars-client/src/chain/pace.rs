//! Converts a time to a number of blocks.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use cosmrs::tendermint::Time;
use serde_json::json;

use super::{Chain, Status};
use crate::chain::response::Blockchain;

/// Assumed if the node does not tell.
const DEFAULT_INTERVAL: Duration = Duration::from_secs(1);
/// Limits for slow chains, and for local ones that produce a block per transaction.
const MIN_BLOCKS: u64 = 5;
const MAX_BLOCKS: u64 = 1_000;

impl Chain {
    /// How many blocks will follow that of `status` until `time` from now. Includes those by which the node lags.
    pub(crate) async fn blocks_within(&self, status: &Status, time: Duration) -> u64 {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs();
        let lag = Duration::from_secs(now.saturating_sub(status.block_time));
        blocks(&self.recent_times().await, time.saturating_add(lag))
    }

    /// The height that the chain will have at `time`, in seconds since 1970, if it keeps its pace.
    pub async fn height_at(&self, status: &Status, time: u64) -> u64 {
        let ahead = Duration::from_secs(time.saturating_sub(status.block_time));
        status.height.saturating_add(at_pace(&self.recent_times().await, ahead))
    }

    /// The times of the latest blocks, newest first. Without them, the pace is assumed.
    pub async fn recent_times(&self) -> Vec<Time> {
        let ask = async {
            let Blockchain { block_metas } = self.call("blockchain", json!({})).await?;
            Ok(block_metas.iter().map(|meta| meta.header.time).collect())
        };
        self.recall("recent times".into(), ask).await.unwrap_or_default()
    }
}

fn blocks(times: &[Time], time: Duration) -> u64 {
    at_pace(times, time).clamp(MIN_BLOCKS, MAX_BLOCKS)
}

/// `times` are those of the latest blocks, newest first. The median of their intervals ignores a halt.
fn at_pace(times: &[Time], time: Duration) -> u64 {
    let pairs = times.iter().zip(times.iter().skip(1));
    let mut intervals: Vec<Duration> = pairs.filter_map(|(new, old)| new.duration_since(*old).ok()).collect();
    intervals.sort_unstable();
    let interval = intervals.get(intervals.len() / 2).unwrap_or(&DEFAULT_INTERVAL);
    let count = time.as_millis().div_ceil(interval.as_millis().max(1));
    u64::try_from(count).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_time_is_more_blocks_on_a_faster_chain() {
        let count = |millis: &[u64]| {
            let at = |millis: &u64| Time::unix_epoch().checked_add(Duration::from_millis(*millis)).unwrap();
            blocks(&millis.iter().map(at).collect::<Vec<_>>(), Duration::from_secs(15))
        };
        assert_eq!(count(&[1_500, 1_000, 500, 0]), 30);
        assert_eq!(count(&[9_000_000, 1_000, 500, 0]), 30, "after a halt");
        assert_eq!(count(&[4_000, 2_000, 0]), 8);
        assert_eq!([count(&[60_000, 0]), count(&[7, 7]), count(&[])], [MIN_BLOCKS, MAX_BLOCKS, 15]);
    }
}
