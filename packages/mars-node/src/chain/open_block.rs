//! A block whose transactions are being executed.

use std::sync::Arc;

use mars_codec::error::Result;
use mars_codec::event::Event;
use mars_exec::app::{App, TxResult};
use mars_exec::context::{BlockInfo, Ctx, Mode, Time};
use mars_exec::store::{Change, State, Working};

use super::tip::{Tip, next_app_hash};
use crate::chain::block::{Block, Proposal, Validator};

/// The next block, with the transactions that were executed so far. Dropping it leaves the chain unchanged.
pub(super) struct OpenBlock {
    /// The chain before the block.
    base: Arc<Tip>,
    ctx: Ctx,
    events: Vec<Event>,
    txs: Vec<Vec<u8>>,
    results: Vec<TxResult>,
}

impl OpenBlock {
    /// Begins the block after `base` at `time`.
    pub fn begin(app: &Arc<App>, base: Arc<Tip>, time: Time) -> Result<Self> {
        let height =
            if base.height == 0 { base.origin.genesis.initial_height } else { base.height.saturating_add(1) };
        let info = Arc::new(BlockInfo::new(height, time, base.max_block_gas()));
        let ctx = app.context(Working::new(base.state.clone()), info, Mode::Finalize, base.prices());
        let events = app.begin_block(&ctx)?;
        Ok(Self { base, ctx, events, txs: Vec::new(), results: Vec::new() })
    }

    /// Whether this is the block after `base` at `time`.
    pub fn follows(&self, base: &Arc<Tip>, time: Time) -> bool {
        Arc::ptr_eq(&self.base, base) && self.ctx.block.time == time
    }

    /// The transactions that were executed.
    pub fn txs(&self) -> &[Vec<u8>] {
        &self.txs
    }

    /// Executes the next transaction.
    pub fn execute(&mut self, tx: Vec<u8>) {
        self.results.push(self.ctx.app.run_tx(&self.ctx, &tx));
        self.txs.push(tx);
    }

    /// Ends and signs the block. Also returns the state after it, and its changes.
    pub fn seal(self, validator: &Validator) -> Result<(Block, State, Vec<Change>)> {
        let Self { base, ctx, events, mut txs, mut results } = self;
        ctx.app.end_block(&ctx)?;
        // Blocks stay in memory, so they get no room to grow.
        txs.shrink_to_fit();
        results.shrink_to_fit();
        let block = validator.make(Proposal {
            chain_id: &base.origin.genesis.chain_id,
            height: ctx.block.height,
            time: ctx.block.time.0,
            previous: base.blocks.get(&base.height).map(Arc::as_ref),
            app_hash: &base.app_hash,
            txs,
            max_block_gas: ctx.block.max_gas,
        })?;
        let (state, changes) = ctx.working.settle();
        let app_hash = next_app_hash(&base.app_hash, &changes);
        Ok((Block { results, events, app_hash, ..block }, state, changes))
    }
}
