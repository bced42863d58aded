//! Price sources: a known service, any server, a file, a program or a pool.

mod fields;
mod origin;
mod preset;
mod settings;
#[cfg(test)]
mod tests;

use std::time::Duration;

use cosmwasm_std::Decimal;
use tokio::sync::Mutex;
use tokio::time::Instant;

pub use self::origin::Clients;
use self::origin::Origin;
pub use self::preset::Endpoints;
pub use self::settings::Source;

/// A [`Source`] in use. It is queried at most once per interval.
#[derive(Debug)]
pub struct Reader {
    /// For logs, metrics and alerts, so it has no part of the settings that could be a secret.
    pub name: String,
    /// The currency of its prices; none: US dollars.
    pub quote: Option<String>,
    origin: Origin,
    interval: Duration,
    /// Whether its service has a monthly quota, and the operator has left the timing to the keeper.
    pub is_rationed: bool,
    /// Maximum difference between the time of a price and the clock, seconds.
    max_age: u64,
    last: Mutex<Option<(Instant, Result<Reading, String>)>>,
}

#[derive(Debug, Clone, Copy)]
pub struct Reading {
    /// Per whole token.
    pub price: Decimal,
    pub fetched: Instant,
    /// Seconds since 1970.
    time: u64,
}

impl Reader {
    /// Whether both read the same number from the same place.
    pub fn repeats(&self, other: &Self) -> bool {
        self.origin.identity() == other.origin.identity()
    }

    pub async fn read(&self, clients: &Clients, now: u64) -> Result<Reading, String> {
        let mut last = self.last.lock().await;
        let reading = match &*last {
            Some((fetched, reading)) if fetched.elapsed() < self.interval => reading.clone(),
            _ => {
                let fetched = Instant::now();
                let found = self.origin.fetch(clients).await;
                let reading =
                    found.map(|(price, time)| Reading { price, fetched, time: time.unwrap_or(now) });
                last.insert((fetched, reading)).1.clone()
            }
        }?;
        let age = reading.time.abs_diff(now);
        if age > self.max_age {
            let when = if reading.time < now { "old" } else { "in the future" };
            return Err(format!("the price is {age} s {when}, the limit is {}", self.max_age));
        }
        if reading.price.is_zero() { Err("the price is 0".into()) } else { Ok(reading) }
    }

    /// Ends the interval if it began at least this long ago.
    pub async fn expire(&self, age: Duration) {
        self.last.lock().await.take_if(|(fetched, _)| fetched.elapsed() >= age);
    }
}

/// Slows the rationed readers down, so that together they stay within the free quota.
pub fn share_quota<'a>(readers: impl Iterator<Item = &'a mut Reader>) {
    let rationed: Vec<&mut Reader> = readers.filter(|reader| reader.is_rationed).collect();
    let interval: Duration = rationed.iter().map(|_| preset::FREE_INTERVAL).sum();
    for reader in rationed {
        reader.max_age += interval.saturating_sub(reader.interval).as_secs();
        reader.interval = interval;
    }
}
