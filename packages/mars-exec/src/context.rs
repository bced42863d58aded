//! The context of execution: state, gas meter, events and block.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

use mars_codec::event::{Event, Events};
use mars_codec::{address, error};

use crate::app::App;
use crate::gas::GasMeter;
use crate::overrides::Overrides;
use crate::store::{Kv, StoreKey, Working};
use crate::trace::{Action, Recorder};

/// The purpose of an execution.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// Checks whether a transaction may enter the mempool.
    Check,
    /// Estimates the gas of a transaction. Signatures are not checked, and changes are discarded.
    Simulate,
    /// Executes a transaction in a block.
    Finalize,
    /// Answers a query.
    Query,
}

/// A time in nanoseconds since 1970.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time(pub u64);

/// The current block.
#[derive(Debug, Clone)]
pub struct BlockInfo {
    /// The height.
    pub height: u64,
    /// The block time.
    pub time: Time,
    /// The gas used by the block so far.
    pub gas: GasMeter,
    /// The gas limit of the block, if it has one.
    pub max_gas: Option<u64>,
}

impl BlockInfo {
    /// A block in which nothing has run yet.
    pub fn new(height: u64, time: Time, max_gas: Option<u64>) -> Self {
        let gas = max_gas.map_or_else(GasMeter::infinite, GasMeter::limited);
        Self { height, time, gas, max_gas }
    }
}

/// The current transaction.
#[derive(Debug, Clone)]
pub struct TxInfo {
    /// The encoded transaction.
    pub bytes: Arc<[u8]>,
    /// Its hash.
    pub hash: [u8; 32],
    /// Its index among the transactions of the block that wasmd counts. Simulations have none.
    pub counter: Option<u32>,
    /// The codes it has already loaded, which are cheaper to load again. As in wasmd, all parts of the
    /// transaction share them, also after a rollback.
    pub loaded: LoadedCodes,
}

/// The checksums of codes that a transaction has loaded.
#[derive(Debug, Clone, Default)]
pub struct LoadedCodes(Arc<Mutex<BTreeSet<[u8; 32]>>>);

impl LoadedCodes {
    /// Marks a code as loaded. Returns whether it already was.
    pub fn load(&self, checksum: [u8; 32]) -> bool {
        !self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(checksum)
    }
}

/// Whose permissions apply to an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Policy {
    /// The sender's.
    Sender,
    /// Those of governance or the developer, who may do everything.
    Authority,
}

/// The context of execution. Clones share state, gas meter and events; the `with_` methods replace one of
/// them.
#[derive(Clone)]
pub struct Ctx {
    /// The application.
    pub app: Arc<App>,
    pub working: Working,
    pub gas: GasMeter,
    pub events: Events,
    pub block: Arc<BlockInfo>,
    pub tx: Option<TxInfo>,
    pub mode: Mode,
    /// The minimum gas prices for transactions that enter the mempool.
    pub min_gas_prices: Arc<[GasPrice]>,
    /// Whether contracts may instantiate any code, because governance instantiated them.
    pub may_make_any: bool,
    pub call_depth: u32,
    pub query_depth: u32,
    /// Records the steps of execution for a trace.
    pub recorder: Option<Recorder>,
}

/// The price of one unit of gas.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GasPrice {
    /// The denomination.
    pub denom: String,
    /// The amount in units of 10^-18.
    pub atomics: mars_codec::coin::Uint256,
}

impl Ctx {
    /// The store of a module, which charges this context's gas meter.
    pub fn kv(&self, store: StoreKey) -> Kv {
        Kv::new(self.working.clone(), self.gas.clone(), store)
    }

    /// The context with another gas meter.
    #[must_use]
    pub fn with_gas(&self, gas: GasMeter) -> Self {
        Self { gas, ..self.clone() }
    }

    /// The context with another event collector.
    #[must_use]
    pub fn with_events(&self, events: Events) -> Self {
        Self { events, ..self.clone() }
    }

    /// A context with its own copy of the state and its own events. [`Ctx::absorb`] applies its changes.
    #[must_use]
    pub fn fork(&self) -> Self {
        Self { working: self.working.fork(), events: Events::default(), ..self.clone() }
    }

    /// Replaces the state by that of `fork`. Events are not copied.
    pub fn absorb(&self, fork: &Self) {
        self.working.replace(&fork.working);
    }

    /// Adds an event.
    pub fn emit(&self, event: Event) {
        if let Some(recorder) = &self.recorder {
            recorder.event(&event);
        }
        self.events.emit(event);
    }

    /// Adds an event, unless nobody would read it: the events of a check are discarded.
    pub(crate) fn emit_with(&self, event: impl FnOnce() -> Event) {
        if self.mode != Mode::Check || self.recorder.is_some() {
            self.emit(event());
        }
    }

    /// Runs `work`, and records it as `action` with its gas and error if there is a recorder.
    pub fn recorded<T>(
        &self,
        action: impl FnOnce() -> Action,
        work: impl FnOnce() -> error::Result<T>,
    ) -> error::Result<T> {
        let Some(recorder) = &self.recorder else { return work() };
        recorder.begin(action());
        let before = self.gas.consumed();
        let outcome = work();
        recorder.end(self.gas.consumed().saturating_sub(before), outcome.as_ref().err());
        outcome
    }

    /// Changes the action that is being recorded.
    pub fn amend(&self, change: impl FnOnce(&mut Action)) {
        if let Some(recorder) = &self.recorder {
            recorder.amend(change);
        }
    }

    /// The developer's overrides in this state.
    pub fn overrides(&self) -> Overrides {
        Overrides::of(&self.working)
    }

    /// Whether this is a simulation.
    pub fn simulate(&self) -> bool {
        self.mode == Mode::Simulate
    }

    /// Encodes an address of this chain.
    pub fn text(&self, bytes: &[u8]) -> String {
        address::encode(&self.app.prefix, bytes)
    }

    /// Decodes an address of this chain, with the errors of wasmd's own module.
    ///
    /// # Errors
    /// Those of [`address::decode_account`].
    pub fn account_address(&self, text: &str) -> error::Result<Vec<u8>> {
        address::decode_account(&self.app.prefix, text)
    }

    /// Decodes an address of this chain.
    ///
    /// # Errors
    /// Those of [`address::decode`].
    pub fn address(&self, text: &str) -> error::Result<Vec<u8>> {
        address::decode(&self.app.prefix, text)
    }
}

impl std::fmt::Debug for Ctx {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Ctx").field("block", &self.block).field("mode", &self.mode).finish_non_exhaustive()
    }
}
