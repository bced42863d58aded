//! Gas meters with the semantics of the Cosmos SDK: a charge is added before the limit is checked, so the gas
//! used can exceed the limit.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use mars_codec::error::{Error, Result};

/// A gas meter. Clones share it.
#[derive(Clone, Debug)]
pub struct GasMeter(Arc<Meter>);

#[derive(Debug)]
struct Meter {
    consumed: AtomicU64,
    limit: Option<u64>,
    /// Whether the limit is internal to the node and not reported in responses.
    hidden: bool,
}

impl GasMeter {
    /// A meter with a limit.
    pub fn limited(limit: u64) -> Self {
        Self(Arc::new(Meter { consumed: AtomicU64::new(0), limit: Some(limit), hidden: false }))
    }

    /// A meter with a limit that is not reported.
    pub fn guarded(limit: u64) -> Self {
        Self(Arc::new(Meter { consumed: AtomicU64::new(0), limit: Some(limit), hidden: true }))
    }

    /// A meter without a limit.
    pub fn infinite() -> Self {
        Self(Arc::new(Meter { consumed: AtomicU64::new(0), limit: None, hidden: false }))
    }

    /// Adds `amount`.
    ///
    /// # Errors
    /// [`Error::OutOfGas`] with `descriptor` if the total exceeds the limit. The amount is added
    /// nevertheless.
    pub fn consume(&self, amount: u64, descriptor: &'static str) -> Result<()> {
        let before = self.consumed();
        let Some(after) = before.checked_add(amount) else {
            self.0.consumed.store(u64::MAX, Ordering::Relaxed);
            return Err(Error::panic(format!("{{{descriptor}}}")));
        };
        self.0.consumed.store(after, Ordering::Relaxed);
        match self.0.limit {
            Some(limit) if after > limit => Err(Error::OutOfGas(descriptor)),
            _ => Ok(()),
        }
    }

    /// The gas used so far, which may exceed the limit.
    pub fn consumed(&self) -> u64 {
        self.0.consumed.load(Ordering::Relaxed)
    }

    /// The gas used so far, but at most the limit.
    pub fn consumed_to_limit(&self) -> u64 {
        self.0.limit.map_or_else(|| self.consumed(), |limit| self.consumed().min(limit))
    }

    /// The limit, or `u64::MAX` if there is none.
    pub fn limit(&self) -> u64 {
        self.0.limit.unwrap_or(u64::MAX)
    }

    /// The limit to report in responses.
    pub fn reported_limit(&self) -> u64 {
        if self.0.hidden { u64::MAX } else { self.limit() }
    }

    /// Whether there is a limit.
    pub fn is_limited(&self) -> bool {
        self.0.limit.is_some()
    }

    /// The remaining gas.
    pub fn remaining(&self) -> u64 {
        self.limit().saturating_sub(self.consumed())
    }

    /// Whether no gas remains.
    pub fn is_out_of_gas(&self) -> bool {
        self.0.limit.is_some_and(|limit| self.consumed() >= limit)
    }
}

/// The length as `u64`, to multiply by a gas price.
pub fn length(bytes: &[u8]) -> u64 {
    u64::try_from(bytes.len()).unwrap_or(u64::MAX)
}
