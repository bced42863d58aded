//! The time of the chain, and whether a node keeps up with it.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use mars_client::chain::Status;

/// Seconds since 1970 by the clock of this machine.
pub fn clock() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.as_secs())
}

/// The time of the chain between blocks. A local chain may produce blocks only for transactions, and its time may be
/// ahead of the clock of this machine.
#[derive(Clone, Copy, Debug)]
pub struct BlockClock {
    block_time: u64,
    /// When this block was first seen.
    seen: Instant,
}

impl BlockClock {
    pub fn new() -> Self {
        Self { block_time: 0, seen: Instant::now() }
    }

    pub fn update(&mut self, block_time: u64) {
        if block_time != self.block_time {
            *self = Self { block_time, seen: Instant::now() };
        }
    }

    pub fn now(&self) -> u64 {
        self.block_time.saturating_add(self.seen.elapsed().as_secs())
    }
}

/// Checks that a node follows the chain.
pub fn check(status: &Status, chain_id: &str, max_age: Duration, now: u64) -> Result<(), String> {
    if status.chain_id != chain_id {
        return Err(format!("it runs chain {:?}, not {chain_id:?}", status.chain_id));
    }
    if status.catching_up {
        return Err("it is catching up".into());
    }
    match now.saturating_sub(status.block_time) {
        age if age > max_age.as_secs() => Err(format!("its latest block is {age} s old")),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_that_lag_are_not_used() {
        let status = |chain_id: &str, catching_up, block_time| Status {
            chain_id: chain_id.into(),
            moniker: String::new(),
            version: String::new(),
            height: 5,
            block_time,
            block_hash: String::new(),
            catching_up,
        };
        let check = |status: &Status| check(status, "mars-1", Duration::from_secs(30), 1_000);
        assert_eq!(check(&status("mars-1", false, 970)), Ok(()));
        assert!(check(&status("mars-1", false, 969)).unwrap_err().contains("31 s old"));
        assert!(check(&status("mars-1", true, 1_000)).unwrap_err().contains("catching up"));
        assert!(check(&status("orbit-1", false, 1_000)).unwrap_err().contains("orbit-1"));
    }
}
