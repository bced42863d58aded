//! Developer controls, which change the time, state and blocks of a chain, and show details of its execution.
//!
//! [`Controls`] provides all of them for any [`Node`]. The RPC server offers them as methods that begin with
//! `dev_`, unless the node is public. `Dev` starts a chain for a test in a single line.

mod debug;
mod dump;
mod error;
mod parameters;
mod replay;
mod unsigned;

use std::time::Duration;

use mars_codec::coin::{self, Coin};
use mars_codec::error::Result as ChainResult;
use mars_codec::proto::any;
use mars_codec::proto::wasm::MsgSudoContract;
use mars_codec::tx::Tx;
use mars_codec::{address, time};
use mars_exec::app::TxResult;
use mars_exec::context::Ctx;
use mars_exec::genesis::Genesis;
use mars_exec::trace::Trace;
use mars_exec::wasm::keeper;
use mars_exec::{auth, bank};
use serde::{Deserialize, Serialize};

use crate::chain::clock::Clock;
use crate::chain::{Included, Reader};
use crate::node::{ClockSource, Mining, Node, NodeError, Worker};

pub use debug::{DebugLine, DebugLog};
pub use dump::FORMAT as DUMP_FORMAT;
pub use error::{Closed, DevError};
pub use parameters::{Access, Parameters, Permission};
pub use unsigned::unsigned_tx;

/// Maximum number of blocks per call.
pub const MAX_BLOCKS: u64 = 100_000;
/// Minimum time between two blocks at fixed intervals.
pub const MIN_INTERVAL: Duration = Duration::from_millis(1);
/// Maximum number of snapshots.
pub const MAX_SNAPSHOTS: usize = 1_000;
/// Maximum size of a key in bytes, as for contracts.
const MAX_KEY_BYTES: i128 = 64 << 10;
/// The default gas limit of `sudo` calls.
pub const SUDO_GAS: u64 = 100_000_000;

pub(crate) type Result<T, E = DevError> = std::result::Result<T, E>;

/// The state of a node, for developers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeInfo {
    pub chain_id: String,
    /// The latest block and its time.
    pub height: u64,
    pub time: String,
    /// The time of the next block if it were produced now.
    pub next_time: String,
    /// When blocks are produced: `auto`, `manual`, or `interval` with the interval in milliseconds.
    pub mining: String,
    pub interval_ms: Option<u64>,
    /// The source of block times: `system`, or `steps` with the step in milliseconds.
    pub clock: String,
    pub step_ms: Option<u64>,
    /// The offset of the chain's time from its source in milliseconds. Negative if the chain is behind.
    pub offset_ms: i64,
    /// The computer's time when this process produced the latest block.
    pub last_block_wall_time: Option<String>,
    /// Snapshots, oldest first.
    pub snapshots: Vec<u64>,
    /// The impersonated accounts, and whether all accounts are impersonated.
    pub impersonated: Vec<String>,
    pub everyone_impersonated: bool,
    /// The number of transactions in the mempool.
    pub pending: u64,
    /// The lowest stored block, and the lowest height whose state is stored.
    pub lowest_block: u64,
    pub lowest_state: u64,
}

/// A transaction in the mempool.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Waiting {
    /// The hash in upper case.
    pub hash: String,
    /// The fee payer.
    pub sender: String,
    /// The type URLs of the messages.
    pub messages: Vec<String>,
    pub gas_limit: u64,
    /// Such as `5000umars`.
    pub fee: String,
    pub bytes: u64,
}

/// The controls of a node. Cloning is cheap.
#[derive(Clone)]
pub struct Controls {
    node: Node,
}

pub(crate) fn count(number: usize) -> i128 {
    i128::try_from(number).unwrap_or(i128::MAX)
}

fn in_range(what: &'static str, given: i128, least: i128, most: i128) -> Result<()> {
    if (least..=most).contains(&given) { Ok(()) } else { Err(DevError::Range { what, given, least, most }) }
}

impl Controls {
    /// The controls of `node`, even if its servers do not offer them.
    pub fn new(node: Node) -> Self {
        Self { node }
    }

    /// The node.
    pub fn node(&self) -> &Node {
        &self.node
    }

    /// A reader of the chain.
    pub fn reader(&self) -> &Reader {
        self.node.reader()
    }

    pub(crate) fn address(&self, text: &str) -> Result<Vec<u8>> {
        address::decode(&self.reader().app().prefix, text)
            .map_err(|error| DevError::Address { given: text.to_owned(), reason: error.to_string() })
    }

    /// Decodes the address of an existing contract.
    pub(crate) fn contract(&self, text: &str) -> Result<Vec<u8>> {
        let address = self.address(text)?;
        match keeper::has_contract(&self.reader().context(), &address)? {
            true => Ok(address),
            false => Err(DevError::NoContract(text.to_owned())),
        }
    }

    async fn edit(&self, change: impl FnOnce(&Ctx) -> ChainResult<()> + Send + 'static) -> Result<()> {
        Ok(self.node.edit(change).await??)
    }

    // ---- blocks and time

    /// Produces `blocks` blocks, and returns the latest height. The first one contains the transactions in
    /// the mempool. With `step`, this is the time between the blocks.
    ///
    /// # Errors
    /// Zero or more than [`MAX_BLOCKS`] blocks, a time after [`crate::node::MAX_TIME`], or a block that
    /// cannot be stored.
    pub async fn mine(&self, blocks: u64, step: Option<Duration>) -> Result<u64> {
        in_range("the number of blocks", blocks.into(), 1, MAX_BLOCKS.into())?;
        let made = self.node.mine(blocks, step).await?;
        Ok(made.last().map_or(0, |block| block.height()))
    }

    /// Produces a block for each transaction (`on`), or only on request.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn set_automine(&self, on: bool) -> Result<()> {
        Ok(self.node.set_mining(if on { Mining::Auto } else { Mining::Manual }).await?)
    }

    /// Produces blocks at fixed intervals, with all transactions in the mempool.
    ///
    /// # Errors
    /// The interval is less than [`MIN_INTERVAL`].
    pub async fn set_interval(&self, interval: Duration) -> Result<()> {
        let (given, least) = (milliseconds(interval), milliseconds(MIN_INTERVAL));
        in_range("the interval in milliseconds", given.into(), least.into(), u64::MAX.into())?;
        Ok(self.node.set_mining(Mining::Interval(interval)).await?)
    }

    /// Moves the time of all later blocks forward by `by`.
    ///
    /// # Errors
    /// A time after [`crate::node::MAX_TIME`].
    pub async fn increase_time(&self, by: Duration) -> Result<()> {
        Ok(self.node.increase_time(by).await?)
    }

    /// Sets the time of the next block, in nanoseconds since 1970. The clock continues from there.
    ///
    /// # Errors
    /// A time not after the last block, or after [`crate::node::MAX_TIME`].
    pub async fn set_time(&self, time: u64) -> Result<()> {
        Ok(self.node.set_time(time).await?)
    }

    /// Sets the time of only the next block, in nanoseconds since 1970. If it is ahead of the clock, later
    /// blocks continue from there.
    ///
    /// # Errors
    /// A time not after the last block, or after [`crate::node::MAX_TIME`].
    pub async fn set_next_block_time(&self, time: u64) -> Result<()> {
        Ok(self.node.set_next_block_time(time).await?)
    }

    /// Sets the offset of the chain's time from the computer's clock. If that is before the last block, time
    /// continues from that block until the clock has caught up.
    ///
    /// # Errors
    /// A clock with fixed steps, or a time after [`crate::node::MAX_TIME`].
    pub async fn set_time_offset(&self, milliseconds: i64) -> Result<()> {
        let most = i64::MAX / 1_000_000;
        in_range("the offset in milliseconds", milliseconds.into(), (-most).into(), most.into())?;
        let nanos = milliseconds.saturating_mul(1_000_000);
        Ok(self.node.work(move |worker| worker.set_offset(nanos)).await??)
    }

    // ---- snapshots and dumps

    /// Takes a snapshot of state, blocks, mempool and clock, and returns its number.
    ///
    /// # Errors
    /// More than [`MAX_SNAPSHOTS`] snapshots.
    pub async fn snapshot(&self) -> Result<u64> {
        let taken = self.node.work(|worker| worker.snapshots.len()).await?;
        in_range("the number of snapshots", count(taken).saturating_add(1), 0, count(MAX_SNAPSHOTS))?;
        Ok(self.node.snapshot().await?)
    }

    /// Reverts to the snapshot `id`, and removes it and all later ones.
    ///
    /// # Errors
    /// There is no such snapshot.
    pub async fn revert(&self, id: u64) -> Result<()> {
        Ok(self.node.revert(id).await?)
    }

    /// Dumps the whole chain for [`Controls::load`]: state, blocks, past states, codes, clock and mempool.
    /// Must be called within a Tokio runtime.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn dump(&self) -> Result<Vec<u8>> {
        let image = self.node.work(|worker| dump::Image::take(worker)).await?;
        blocking(|| image.write()).await
    }

    /// Replaces the chain by the one in the dump. Snapshots are kept. Must be called within a Tokio runtime.
    ///
    /// # Errors
    /// The dump is invalid, damaged, or has another format or chain. Then nothing has changed.
    pub async fn load(&self, dump: Vec<u8>) -> Result<()> {
        let reader = self.reader().clone();
        let loaded = blocking(move || dump::Loaded::read(&reader, &dump)).await?;
        self.node.work(|worker| loaded.install(worker)).await?
    }

    /// Restarts the chain with its own genesis or another one, including the mempool and the clock. Snapshots
    /// are kept.
    ///
    /// # Errors
    /// The genesis is invalid, or has another chain ID, prefix or staking coin. Then nothing has changed.
    pub async fn reset(&self, genesis: Option<Genesis>) -> Result<()> {
        let restart = |worker: &mut Worker| -> Result<(), NodeError> {
            worker.chain.reset(genesis)?;
            worker.pending = Default::default();
            worker.set_clock(Clock::new(worker.settings.clock));
            worker.mine(Vec::new())?;
            worker.commit_and_wait()
        };
        Ok(self.node.work(restart).await??)
    }

    // ---- permissions

    /// Starts or stops accepting transactions of `account` without a valid signature. The sequence is not
    /// checked either, but is incremented as usual.
    ///
    /// # Errors
    /// An invalid address, or an address without an account.
    pub async fn impersonate(&self, account: &str, on: bool) -> Result<()> {
        let address = self.address(account)?;
        if on && !auth::has(&self.reader().context(), &address)? {
            return Err(DevError::NoAccount(account.to_owned()));
        }
        self.edit(move |ctx| ctx.overrides().impersonate(&address, on)).await
    }

    /// Like [`Controls::impersonate`], for all existing and future accounts.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn impersonate_everyone(&self, on: bool) -> Result<()> {
        self.edit(move |ctx| ctx.overrides().impersonate_everyone(on)).await
    }

    /// Ends all impersonation, and turns the controls off until the node restarts.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn lock(&self) -> Result<()> {
        self.node.lock_controls();
        self.edit(|ctx| ctx.overrides().stop_impersonating()).await
    }

    /// Calls the `sudo` entry point of a contract, with a transaction of the chain's authority in its own
    /// block, so that its events, gas and trace can be inspected as usual. Returns the transaction, which may
    /// have failed.
    ///
    /// # Errors
    /// The contract does not exist, the message is not valid JSON, or the gas exceeds the limit of a block.
    pub async fn sudo(&self, contract: &str, msg: &[u8], gas: Option<u64>) -> Result<Included> {
        self.contract(contract)?;
        keeper::validate_json(msg)
            .map_err(|_| DevError::Parameter { name: "msg", reason: "invalid JSON".to_owned() })?;
        let most = self.reader().max_block_gas().unwrap_or(mars_codec::tx::MAX_GAS_WANTED);
        let gas = gas.unwrap_or_else(|| SUDO_GAS.min(most));
        in_range("gas", gas.into(), 1, most.into())?;
        let authority = self.reader().app().authority.clone();
        let sudo = MsgSudoContract { authority, contract: contract.to_owned(), msg: msg.to_vec() };
        self.node.work(move |worker| run_sudo(worker, &sudo, gas)).await?
    }

    // ---- state

    /// Sets the balance of `account` in each of `coins` (such as `10umars,0uusdc`), and adjusts the supply.
    /// Other coins are unchanged.
    ///
    /// # Errors
    /// An invalid address or list of coins.
    pub async fn set_balance(&self, account: &str, coins: &str) -> Result<()> {
        let address = self.address(account)?;
        let refuse = |reason: String| DevError::Coins { given: coins.to_owned(), reason };
        let coins: Vec<Coin> = coin::parse(coins).map_err(refuse)?;
        if coins.is_empty() {
            return Err(refuse("the list is empty".to_owned()));
        }
        self.edit(move |ctx| coins.iter().try_for_each(|coin| bank::overwrite(ctx, &address, coin))).await
    }

    /// Sets the sequence for the next transaction of `account`.
    ///
    /// # Errors
    /// No such account.
    pub async fn set_sequence(&self, account: &str, sequence: u64) -> Result<()> {
        let address = self.address(account)?;
        let mut found = auth::get(&self.reader().context(), &address)?
            .ok_or_else(|| DevError::NoAccount(account.to_owned()))?;
        found.set_sequence(sequence);
        self.edit(move |ctx| auth::put(ctx, &address, &found)).await
    }

    /// Sets the value of `key` in the state of a contract. `None` removes it.
    ///
    /// # Errors
    /// No such contract, or an empty key.
    pub async fn set_contract_state(
        &self,
        contract: &str,
        key: Vec<u8>,
        value: Option<Vec<u8>>,
    ) -> Result<()> {
        let address = self.contract(contract)?;
        in_range("the length of the key", count(key.len()), 1, MAX_KEY_BYTES)?;
        self.edit(move |ctx| {
            let store = keeper::contract_store(ctx, &address);
            match value {
                Some(value) => store.set(&key, &value),
                None => store.delete(&key),
            }
        })
        .await
    }

    /// Changes the code of a contract without calling it.
    ///
    /// # Errors
    /// No such contract or code.
    pub async fn set_contract_code(&self, contract: &str, code_id: u64) -> Result<()> {
        let address = self.contract(contract)?;
        if keeper::code_info(&self.reader().context(), code_id)?.is_none() {
            return Err(DevError::NoCode(code_id));
        }
        self.edit(move |ctx| keeper::put_code(ctx, &address, code_id)).await
    }

    /// The current parameters.
    ///
    /// # Errors
    /// A state that cannot be read.
    pub fn parameters(&self) -> Result<Parameters> {
        Ok(Parameters::read(&self.reader().freeze())?)
    }

    /// Changes the given parameters.
    ///
    /// # Errors
    /// A parameter is invalid. Then nothing has changed.
    pub async fn set_parameters(&self, parameters: Parameters) -> Result<()> {
        parameters.validate()?;
        self.edit(move |ctx| parameters.write(ctx)).await
    }

    // ---- status and traces

    /// The transactions in the mempool, oldest first.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn mempool(&self) -> Result<Vec<Waiting>> {
        let pending = self.node.pending().await?;
        Ok(pending.iter().filter_map(|bytes| self.waiting(bytes)).collect())
    }

    fn waiting(&self, bytes: &[u8]) -> Option<Waiting> {
        let tx = Tx::decode(bytes).ok()?;
        let prefix = &self.reader().app().prefix;
        Some(Waiting {
            hash: hex::encode_upper(Tx::hash(bytes)),
            sender: address::encode(prefix, &tx.fee_payer(prefix).ok()?),
            messages: tx.packed().iter().map(|any| any.type_url.clone()).collect(),
            gas_limit: tx.fee().ok()?.gas_limit,
            fee: coin::proto_text(tx.fee_coins()),
            bytes: bytes.len().try_into().unwrap_or(u64::MAX),
        })
    }

    /// Removes a transaction from the mempool.
    ///
    /// # Errors
    /// It is not in the mempool.
    pub async fn drop_tx(&self, hash: [u8; 32]) -> Result<()> {
        match self.node.drop_pending(hash).await? {
            true => Ok(()),
            false => Err(DevError::NotPending(hex::encode_upper(hash))),
        }
    }

    /// The debug output of contracts.
    pub fn debug(&self) -> &DebugLog {
        self.node.debug()
    }

    /// Traces the transaction with that hash, by replaying its block up to it. Must be called within a Tokio
    /// runtime.
    ///
    /// # Errors
    /// No stored block contains the transaction, or the state before its block is no longer stored.
    pub async fn trace(&self, hash: [u8; 32]) -> Result<Trace> {
        let reader = self.reader().freeze();
        blocking(move || replay::included(&reader, hash)).await
    }

    /// Traces a transaction as if it were in the next block. Signatures and sequences are not checked, and
    /// changes are discarded. Must be called within a Tokio runtime.
    ///
    /// # Errors
    /// The state cannot be read. An error of the transaction is part of the trace.
    pub async fn trace_unsent(&self, bytes: Vec<u8>) -> Result<Trace> {
        let reader = self.reader().freeze();
        blocking(move || replay::unsent(&reader, &bytes)).await
    }

    /// The state of the node.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn info(&self) -> Result<NodeInfo> {
        self.node.work(|worker| node_info(worker)).await?
    }
}

async fn blocking<T: Send + 'static>(work: impl FnOnce() -> Result<T> + Send + 'static) -> Result<T> {
    let result = tokio::task::spawn_blocking(work).await;
    result.unwrap_or_else(|error| Err(DevError::System(format!("the task ended unexpectedly: {error}"))))
}

fn run_sudo(worker: &mut Worker, sudo: &MsgSudoContract, gas: u64) -> Result<Included> {
    let ctx = worker.chain.reader().context();
    let authority = ctx.address(&sudo.authority)?;
    let before = ctx.overrides().is_impersonated(&authority)?;
    let sequence = auth::get(&ctx, &authority)?.map_or(0, |account| account.sequence());
    let bytes = unsigned_tx(vec![any(sudo)], sequence, gas, &[]);
    let hash = Tx::hash(&bytes);
    let impersonate = |worker: &mut Worker, on: bool| -> Result<()> {
        Ok(worker.chain.edit(|ctx| ctx.overrides().impersonate(&authority, on))??)
    };
    if !before {
        impersonate(worker, true)?;
    }
    let mined = worker.mine(vec![bytes]).and_then(|_| worker.commit_and_wait());
    if !before {
        impersonate(worker, false)?;
    }
    worker.recheck();
    mined?;
    let included = worker.chain.reader().tx(&hash);
    included.ok_or_else(|| DevError::NoTx(hex::encode_upper(hash)))
}

fn milliseconds(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}

fn node_info(worker: &Worker) -> Result<NodeInfo> {
    let reader = worker.chain.reader().freeze();
    let ctx = reader.context();
    let (mining, interval) = match worker.settings.mining {
        Mining::Auto => ("auto", None),
        Mining::Manual => ("manual", None),
        Mining::Interval(interval) => ("interval", Some(interval)),
    };
    let (clock, step) = match worker.settings.clock {
        ClockSource::System => ("system", None),
        ClockSource::Steps(step) => ("steps", Some(step)),
    };
    let last = reader.time().0;
    Ok(NodeInfo {
        chain_id: reader.app().chain_id.clone(),
        height: reader.height(),
        time: time::rfc3339(last),
        next_time: time::rfc3339(worker.clock().next_time(last)),
        mining: mining.to_owned(),
        interval_ms: interval.map(milliseconds),
        clock: clock.to_owned(),
        step_ms: step.map(milliseconds),
        offset_ms: worker.clock().offset(last).saturating_add(500_000).div_euclid(1_000_000),
        last_block_wall_time: worker.last_wall_time.map(time::rfc3339),
        snapshots: worker.snapshots.keys().copied().collect(),
        impersonated: ctx.overrides().impersonated()?.iter().map(|address| ctx.text(address)).collect(),
        everyone_impersonated: ctx.overrides().is_everyone_impersonated()?,
        pending: worker.pending.len().try_into().unwrap_or(u64::MAX),
        lowest_block: reader.lowest(),
        lowest_state: reader.lowest_state(),
    })
}

/// Checks that a transaction succeeded.
///
/// # Errors
/// The error of the transaction.
pub fn success(result: &TxResult) -> Result<()> {
    if result.is_ok() {
        return Ok(());
    }
    let TxResult { codespace, code, log, .. } = result.clone();
    Err(DevError::Refused(mars_codec::error::AbciError { codespace, code, log }))
}
