//! The line to one node. Reads that are awaited together leave together, as JSON-RPC batches.
//!
//! The limits are those of a public node's proxy (`nginx.conf` of the launch). It delays requests beyond its rate, and
//! refuses only a client that has too many open, so a bound on those is enough.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::{Shared, WeakShared, join_all};
use serde_json::Value;
use tokio::sync::{Semaphore, oneshot};
use tokio::task::yield_now;
use tokio::time::{Instant, timeout};

use super::{Call, Travel, locked};
use crate::chain::rpc::{Fault, FaultKind, RpcClient, RpcError};

/// The most calls that a Mars node takes in a batch, and CometBFT's default.
pub(super) const BATCH: usize = 20;
const DEFAULT_BATCH: usize = 10;
/// The proxy refuses a body of more than 256 kB.
const MAX_BATCHED_BYTES: usize = 10_000;
/// How long batches stay smaller after a refusal, which may have had a passing cause.
const SMALLER_FOR: Duration = Duration::from_secs(60);
/// Half of the proxy's limit, because another command may run at the same address.
pub(super) const OPEN_REQUESTS: usize = 16;
const OPEN_SIMULATIONS: usize = 2;

/// The inner result is the node's response.
pub(super) type Answer = Result<Result<Arc<Value>, RpcError>, Fault>;

#[derive(Debug)]
pub(super) struct Line {
    pub rpc: RpcClient,
    state: Mutex<State>,
    requests: Semaphore,
    simulations: Semaphore,
}

#[derive(Debug, Default)]
struct State {
    waiting: Vec<Entry>,
    /// The answers that somebody still awaits, by their calls.
    awaited: HashMap<String, WeakShared<oneshot::Receiver<Answer>>>,
    /// The size of batches since the node has refused one.
    smaller: Option<(usize, Instant)>,
}

#[derive(Debug)]
struct Entry {
    method: String,
    params: Value,
    travel: Travel,
    limit: Duration,
    answer: oneshot::Sender<Answer>,
}

impl Line {
    pub fn new(rpc: RpcClient) -> Arc<Self> {
        let (requests, simulations) = (Semaphore::new(OPEN_REQUESTS), Semaphore::new(OPEN_SIMULATIONS));
        Arc::new(Self { rpc, state: Mutex::default(), requests, simulations })
    }

    /// Makes one attempt, which takes at most `limit`.
    pub async fn attempt(self: &Arc<Self>, call: &Call<'_>, limit: Duration) -> Answer {
        if call.travel == Travel::AtOnce {
            return Ok(self.rpc.attempt(call.method, &call.params, limit).await?.map(Arc::new));
        }
        let answer = self.enqueue(call, limit);
        // Every future that is awaited beside this one gets its turn to add a call.
        let (mut counted, waiting) = (0, || locked(&self.state).waiting.len());
        while waiting() > counted {
            counted = waiting();
            yield_now().await;
        }
        let entries = std::mem::take(&mut locked(&self.state).waiting);
        self.dispatch(entries);
        let lost = |reason: &str| Err(Fault::new(FaultKind::Lost, RpcError::Unreachable(reason.into())));
        match timeout(limit, answer).await {
            Ok(answer) => answer.unwrap_or_else(|_| lost("the request was cancelled")),
            Err(_) => lost("operation timed out"),
        }
    }

    fn enqueue(&self, call: &Call<'_>, limit: Duration) -> Shared<oneshot::Receiver<Answer>> {
        let (key, mut state) = (call.key(), locked(&self.state));
        if call.may_share
            && let Some(answer) = state.awaited.get(&key).and_then(WeakShared::upgrade)
        {
            return answer;
        }
        let (sender, receiver) = oneshot::channel();
        let answer = receiver.shared();
        let is_large = call.travel == Travel::Batched && key.len() > MAX_BATCHED_BYTES;
        let travel = if is_large { Travel::Alone } else { call.travel };
        state.waiting.push(Entry {
            method: call.method.into(),
            params: call.params.clone(),
            travel,
            limit,
            answer: sender,
        });
        state.awaited.extend(answer.downgrade().filter(|_| call.may_share).map(|answer| (key, answer)));
        answer
    }

    /// Each request runs as a task, so that it depends on none of the callers that share it.
    fn dispatch(self: &Arc<Self>, entries: Vec<Entry>) {
        if entries.is_empty() {
            return;
        }
        let (batched, alone): (Vec<_>, Vec<_>) =
            entries.into_iter().partition(|entry| entry.travel == Travel::Batched);
        let size = {
            let mut state = locked(&self.state);
            state.awaited.retain(|_, answer| answer.upgrade().is_some());
            match state.smaller.filter(|(_, since)| since.elapsed() < SMALLER_FOR) {
                Some((size, _)) => size,
                // A second request costs less than the round trip of a refusal.
                None if batched.len() <= BATCH => DEFAULT_BATCH,
                None => BATCH,
            }
        };
        let mut batched = batched.into_iter().peekable();
        while batched.peek().is_some() {
            tokio::spawn(self.clone().send(batched.by_ref().take(size).collect()));
        }
        for entry in alone {
            tokio::spawn(self.clone().send(vec![entry]));
        }
    }

    async fn send(self: Arc<Self>, mut entries: Vec<Entry>) {
        let is_simulation = entries.iter().any(|entry| entry.travel == Travel::Simulation);
        let limit = entries.iter().map(|entry| entry.limit).max().unwrap_or_default();
        let (calls, mut senders): (Vec<_>, Vec<_>) = entries
            .iter_mut()
            .map(|Entry { method, params, answer, .. }| ((method.as_str(), &*params), answer))
            .unzip();
        let request = async {
            let _turn = if is_simulation { &self.simulations } else { &self.requests }.acquire().await;
            match calls.as_slice() {
                [(method, params)] => Some(vec![self.rpc.attempt(method, params, limit).await]),
                calls => self.rpc.attempt_batch(calls, limit).await,
            }
        };
        let answers = tokio::select! {
            biased;
            _ = join_all(senders.iter_mut().map(|sender| sender.closed())) => return,
            answers = request => answers,
        };
        let Some(answers) = answers else {
            let size = if entries.len() > DEFAULT_BATCH { DEFAULT_BATCH } else { 1 };
            locked(&self.state).smaller = Some((size, Instant::now()));
            return self.dispatch(entries);
        };
        for (entry, answer) in entries.into_iter().zip(answers) {
            // This fails only if nobody waits any more.
            let _ = entry.answer.send(answer.map(|response| response.map(Arc::new)));
        }
    }
}
