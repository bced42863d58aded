//! An embedded CosmWasm chain. It executes transactions like wasmd 0.61.15 (Cosmos SDK 0.53), with the same
//! virtual machine, gas, events and errors, but without consensus. It is independent of any particular
//! protocol.
//!
//! # Layout
//! - [`Chain`] is the writer: it checks transactions ([`Chain::check_tx`]), produces blocks
//!   ([`Chain::produce_block`]), takes and restores snapshots, and allows developers to edit the state.
//! - [`Reader`] is a read-only view: blocks, transactions, searches, and a query router for gRPC paths
//!   ([`Reader::query`]). Readers are cheap to clone and never wait for the writer.
//! - [`Node`] runs a chain on its own thread, with a mempool, mining on demand or at intervals, time travel, and
//!   subscriptions. The servers (RPC, gRPC, REST) are based on it.
//! - [`app`] routes messages to the modules [`auth`], [`bank`], [`authz`], [`feegrant`] and [`wasm`], which store their
//!   state in [`store`] and charge [`gas`].
//!
//! # Example
//! ```
//! use mars_node::{Chain, Genesis, Memory, Retention};
//!
//! let genesis = Genesis::new("testing", "cosmos", "ustake");
//! let code = tempfile::tempdir().unwrap();
//! let mut chain = Chain::new(genesis, code.path(), Box::new(Memory), Retention::default()).unwrap();
//! let time = chain.reader().time().0 + 1_000_000_000;
//! let block = chain.produce_block(vec![], time).unwrap();
//! assert_eq!(block.height(), 1);
//! ```

pub mod chain;
pub mod node;

mod api;
#[cfg(any(test, feature = "fuzz"))]
pub mod fuzz;
mod testkit;

pub use api::{admission, faucet, grpc, rest, rpc, site};
pub use chain::{backend, block, index, postings, query};
pub use mars_codec::{address, coin, error, event, gojson, interface, proto, time, tx};
pub use mars_exec::{app, auth, authz, bank, context, expiry, feegrant, gas, genesis, store, wasm};

/// The developer controls, and chains for tests.
pub mod dev {
    pub use mars_exec::overrides::Overrides;
    pub use mars_exec::trace::{Action, MAX_BYTES, MAX_STEPS, Recorder, Step, Trace};

    pub use crate::node::dev::*;
    pub use crate::testkit::{Account, Builder, Dev, Endpoints};
}

/// The metrics of a node, and the server for them.
pub mod metrics {
    pub use crate::api::metrics::*;
    pub use crate::node::metrics::*;
}

pub use app::{App, TxResult};
pub use backend::{Backend, BackendError, Disk, DiskError, Memory, PendingBlock, Stored};
pub use block::Block;
pub use chain::{Chain, ChainError, Found, Included, Reader, Retention, Snapshot};
pub use coin::Coin;
pub use dev::{Controls, Dev, DevError};
pub use error::{AbciError, Error};
pub use event::{Attribute, Event};
pub use genesis::{Genesis, GenesisAccount, GenesisMetadata};
pub use index::{Query, QueryError};
pub use node::{Broadcast, ClockSource, Mining, Node, NodeError, Settings};
