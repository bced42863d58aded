//! Price history in two ring buffers: a fast one for short windows, and a slow one that covers more than a
//! day.

use cosmwasm_std::{StdResult, Storage};
use mars_math::{Average, MathError, Point};

use crate::error::ContractError;
use crate::state::{Book, Record, Ring, POINTS};

/// A ring buffer's minimum interval between points, in seconds, and its capacity.
struct RingSpec {
    id: u8,
    interval: u64,
    slots: u32,
}

const FAST: RingSpec = RingSpec { id: 0, interval: 15, slots: 128 };
const SLOW: RingSpec = RingSpec { id: 1, interval: 900, slots: 100 };

/// Price observations waiting to be written to the ring buffers.
#[derive(Default)]
pub struct NewPoints {
    keys: Vec<(u8, u8)>,
    record: Option<Record>,
}

/// Adds a price observation to each ring buffer whose interval has elapsed, or that is still empty.
pub fn push(book: &mut Book, now: u64) -> NewPoints {
    let mut keys = vec![];
    for (ring, spec) in [(&mut book.fast, FAST), (&mut book.slow, SLOW)] {
        if ring.count == 0 || now.saturating_sub(ring.time) >= spec.interval {
            keys.push((spec.id, slot_index(ring.count, &spec)));
            *ring = Ring { count: ring.count.saturating_add(1), time: now };
        }
    }
    let cumulative = || book.series.iter().map(|series| series.cumulative).collect();
    let record = (!keys.is_empty()).then(|| Record { time: now, cumulative: cumulative() });
    NewPoints { keys, record }
}

pub fn save(storage: &mut dyn Storage, pool: u32, points: NewPoints) -> StdResult<()> {
    let Some(record) = points.record else {
        return Ok(());
    };
    points
        .keys
        .iter()
        .try_for_each(|(ring, slot)| POINTS.save(storage, storage_key(pool, *ring, *slot), &record))
}

/// Interpolates the cumulative price of a series at `time`, which must precede `latest`. Returns the oldest
/// observation if the history does not go back that far.
pub fn at(
    storage: &dyn Storage,
    pool: u32,
    book: &Book,
    series: usize,
    latest: Point,
    time: u64,
) -> Result<Average, ContractError> {
    let fast = RingReader { storage, pool, series, ring: book.fast, spec: FAST };
    let oldest_fast = fast.get(fast.oldest_index())?;
    if oldest_fast.time <= time {
        return fast.interpolate(latest, time);
    }
    RingReader { storage, pool, series, ring: book.slow, spec: SLOW }.interpolate(oldest_fast, time)
}

struct RingReader<'a> {
    storage: &'a dyn Storage,
    pool: u32,
    series: usize,
    ring: Ring,
    spec: RingSpec,
}

impl RingReader<'_> {
    /// Index of the oldest usable point. The one before it is still stored, but the next trade may overwrite
    /// it, and no trade may change an average in its own block.
    fn oldest_index(&self) -> u32 {
        self.ring.count.saturating_sub(self.spec.slots.saturating_sub(1))
    }

    fn get(&self, number: u32) -> Result<Point, ContractError> {
        let key = storage_key(self.pool, self.spec.id, slot_index(number, &self.spec));
        let missing =
            || cosmwasm_std::StdError::not_found(format!("observation {number} of pool {}", self.pool));
        let record = POINTS.may_load(self.storage, key)?.ok_or_else(missing)?;
        let cumulative = record.cumulative.get(self.series).copied();
        Ok(Point {
            time: record.time,
            cumulative: cumulative.ok_or(MathError::NoAsset { index: self.series })?,
        })
    }

    /// Interpolates the cumulative price at `time`, using binary search to find the surrounding observations.
    /// `later` must be an observation after `time`.
    fn interpolate(&self, later: Point, time: u64) -> Result<Average, ContractError> {
        let (mut low, mut high) = (self.oldest_index(), self.ring.count);
        let mut later = later;
        while low < high {
            let middle = u32::midpoint(low, high);
            let point = self.get(middle)?;
            if point.time > time {
                // Keep the earliest observation after `time`; `later` may come from the other buffer.
                if point.time < later.time {
                    later = point;
                }
                high = middle;
            } else {
                low = middle.saturating_add(1);
            }
        }
        let Some(number) = low.checked_sub(1).filter(|number| *number >= self.oldest_index()) else {
            return Ok(Average { floor: later.cumulative, ceil: later.cumulative });
        };
        Ok(mars_math::point_between(self.get(number)?, later, time)?)
    }
}

fn slot_index(number: u32, spec: &RingSpec) -> u8 {
    let slot = number.checked_rem(spec.slots).unwrap_or_default();
    u8::try_from(slot).unwrap_or_default()
}

fn storage_key(pool: u32, ring: u8, slot: u8) -> (u32, u16) {
    (pool, u16::from_be_bytes([ring, slot]))
}
