//! Sends each call to the best of a chain's nodes, and repeats it if that node fails or lags.

mod line;
mod node;
#[cfg(test)]
mod tests;

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures_util::future::join_all;
use futures_util::stream::FuturesUnordered;
use futures_util::{StreamExt, TryStreamExt, stream};
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::time::{Instant, sleep, timeout};

use self::line::{BATCH, Line, OPEN_REQUESTS};
use self::node::{Link, Node};
use crate::chain::rpc::{Fault, FaultKind, Responder, RpcClient};
use crate::{Error, Result};

/// Time for a call with all its attempts.
const BUDGET: Duration = Duration::from_secs(40);
/// Time for the first attempt at a node. Each further one gets three times as long.
const FIRST_TIMEOUT: Duration = Duration::from_secs(10);
/// Failed attempts at one node in one call.
const MAX_FAULTS: u32 = 8;
const MAX_BACKOFF: Duration = Duration::from_secs(3);
/// How long a call waits for nodes that are behind, and how long between two attempts.
const LAG_PATIENCE: Duration = Duration::from_secs(5);
const MAX_LAG_BACKOFF: Duration = Duration::from_millis(400);
/// Attempts beyond one per node when looking for something, because one address can stand for several nodes.
const EXTRA_LOOKS: usize = 3;
/// How often the heights of the nodes are compared, and how long the others may take after the first response.
const SURVEY_PERIOD: Duration = Duration::from_secs(10);
const SURVEY_GRACE: Duration = Duration::from_millis(500);
/// The number of nodes that [`Transport::spread`] reaches, and the time that they get.
const SPREAD: usize = 3;
const SPREAD_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Debug)]
pub(crate) struct Transport {
    first: Node,
    others: Vec<Node>,
    surveyed: Mutex<Option<Instant>>,
    /// The highest block that a node has executed.
    height: AtomicU64,
}

#[derive(Clone)]
pub(crate) struct Call<'a> {
    pub method: &'a str,
    pub params: Value,
    pub budget: Duration,
    /// Whether to try again after a node may have received the call.
    pub repeat_if_lost: bool,
    pub travel: Travel,
    /// Whether the answer to an equal call that is already on its way will do.
    pub may_share: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Travel {
    Batched,
    /// In a request of its own.
    Alone,
    /// Alone, and within the proxy's limit for simulations.
    Simulation,
    /// Alone, and without waiting for other requests.
    AtOnce,
}

impl<'a> Call<'a> {
    pub fn new(method: &'a str, params: Value) -> Self {
        let travel = match method {
            "broadcast_tx_sync" => Travel::AtOnce,
            // Their responses can be large, and the proxy slows a response down after its first megabyte.
            "tx_search" | "block_search" | "block" | "block_results" | "genesis_chunked" => Travel::Alone,
            _ => Travel::Batched,
        };
        Self { method, params, budget: BUDGET, repeat_if_lost: true, travel, may_share: false }
    }

    /// The same for equal calls.
    pub fn key(&self) -> String {
        format!("{} {}", self.method, self.params)
    }
}

/// Awaits a list of reads together, so that they share batches. The results keep their order, and the error is that of
/// the first read that failed. For a few reads of different types, use `try_join!`.
pub fn together<T, E, F: Future<Output = Result<T, E>>>(
    reads: impl IntoIterator<Item = F>,
) -> impl Future<Output = Result<Vec<T>, E>> {
    stream::iter(Vec::from_iter(reads)).buffered(BATCH * OPEN_REQUESTS).try_collect()
}

/// What a caller makes of a node's response. If no node has a better one, it gets the last.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Verdict {
    Accept,
    /// Another node may know more.
    Elsewhere,
    /// Another node may know more, and this one soon will.
    Behind,
}

/// No node responded.
pub(crate) struct Unanswered {
    pub error: Error,
    /// Whether a node may have received the call all the same.
    pub maybe_received: bool,
}

impl From<Unanswered> for Error {
    fn from(unanswered: Unanswered) -> Self {
        unanswered.error
    }
}

/// The attempts of one call at one node.
struct Attempts<'a> {
    node: &'a Node,
    made: u32,
    faults: u32,
    last_fault: Option<Fault>,
}

impl Attempts<'_> {
    /// An address that has never worked is probably wrong, and fails at once.
    fn may_repeat(&self, start: Instant) -> bool {
        let (kind, responded) = (self.last_fault.as_ref().map(|fault| fault.kind), self.node.last_response());
        match kind {
            // While the node serves other calls, this one only waits for its turn.
            Some(FaultKind::Throttled) if responded > Some(start) => true,
            Some(FaultKind::Offline | FaultKind::Garbled) if responded.is_none() => false,
            Some(FaultKind::Denied) => false,
            _ => self.faults < MAX_FAULTS,
        }
    }
}

impl Transport {
    /// Leaves out addresses that are not valid, unless all are.
    pub fn new(addresses: &[&str], chain_id: Option<&str>) -> Result<Self> {
        // With one node there is no choice to make.
        let chain_id = chain_id.filter(|_| addresses.len() > 1);
        let mut nodes: Vec<Node> = vec![];
        let mut error = Error::Config("there is no address of a node".into());
        for address in addresses {
            match RpcClient::sharing(address, BUDGET, nodes.iter().filter_map(Node::rpc)) {
                Ok(rpc) => nodes.push(Node::new(address, Link::Http(Line::new(rpc)), chain_id)),
                Err(invalid) => error = invalid,
            }
        }
        let mut nodes = nodes.into_iter();
        let first = nodes.next().ok_or(error)?;
        Ok(Self { first, others: nodes.collect(), surveyed: Mutex::new(None), height: AtomicU64::new(0) })
    }

    pub fn in_process(name: &str, node: Arc<dyn Responder>) -> Self {
        let first = Node::new(name, Link::InProcess(node), None);
        Self { first, others: vec![], surveyed: Mutex::new(None), height: AtomicU64::new(0) }
    }

    fn nodes(&self) -> impl Iterator<Item = &Node> {
        std::iter::once(&self.first).chain(&self.others)
    }

    /// The address of the node that gets the next call.
    pub fn address(&self) -> &str {
        &self.nodes().min_by_key(|node| node.rank(0)).unwrap_or(&self.first).address
    }

    pub fn height(&self) -> u64 {
        self.height.load(Ordering::Relaxed)
    }

    pub fn saw_height(&self, height: u64) {
        self.height.fetch_max(height, Ordering::Relaxed);
    }

    /// Gives up on a height that no node has any more, as after `marsd dev revert`.
    pub fn rewind(&self, height: u64) {
        self.height.store(height, Ordering::Relaxed);
    }

    /// Makes a call. The inner result is a node's response.
    pub async fn call<T: DeserializeOwned>(
        &self,
        call: &Call<'_>,
        judge: impl Fn(&Result<T>) -> Verdict,
    ) -> Result<Result<T>, Unanswered> {
        self.survey().await;
        let mut call = call.clone();
        let budget = call.budget;
        let start = Instant::now();
        let left = || budget.saturating_sub(start.elapsed());
        let mut all: Vec<_> =
            self.nodes().map(|node| Attempts { node, made: 0, faults: 0, last_fault: None }).collect();
        let mut looks = self.others.len() + EXTRA_LOOKS;
        let (mut last, mut lagged, mut maybe_received) = (None, Duration::ZERO, false);
        loop {
            let open = all.iter_mut().filter(|at| at.may_repeat(start) && at.node.rest() < left());
            let Some(at) = open.min_by_key(|at| at.node.rank(at.made)) else { break };
            let delay = at.last_fault.take().map(|it| backoff(at.faults + 1, MAX_BACKOFF) * it.jitter / 100);
            pause(at.node.rest().max(delay.unwrap_or_default())).await;
            at.made += 1;
            let limit = FIRST_TIMEOUT.saturating_mul(3u32.saturating_pow(at.faults)).min(left());
            let attempt = at.node.call(&call, limit).await;
            call.may_share = false;
            // Its batch may have been too slow, or more than a gateway takes. But a client that is throttled first waits,
            // instead of sending more requests.
            let is_first_throttle = |fault: &Fault| fault.kind == FaultKind::Throttled && at.faults == 0;
            if call.travel == Travel::Batched
                && attempt.as_ref().map_or_else(|fault| !is_first_throttle(fault), Result::is_err)
            {
                call.travel = Travel::Alone;
            }
            let response = match attempt {
                Ok(response) => response,
                Err(fault) => {
                    maybe_received |= matches!(fault.kind, FaultKind::Lost | FaultKind::Garbled);
                    at.faults += 1;
                    at.last_fault = Some(fault);
                    if maybe_received && !call.repeat_if_lost {
                        return Err(Unanswered { error: failure(all), maybe_received });
                    }
                    continue;
                }
            };
            match judge(&response) {
                Verdict::Elsewhere if looks > 0 => looks -= 1,
                Verdict::Behind if lagged < LAG_PATIENCE => {
                    let wait = backoff(at.made - 1, MAX_LAG_BACKOFF);
                    lagged += wait;
                    sleep(wait).await;
                }
                _ => return Ok(response),
            }
            last = Some(response);
        }
        last.ok_or_else(|| Unanswered { error: failure(all), maybe_received })
    }

    /// Makes a call once at each of the best nodes, and returns the responses that arrive.
    pub async fn spread<T: DeserializeOwned>(&self, call: &Call<'_>) -> Vec<Result<T>> {
        let mut nodes: Vec<&Node> = self.nodes().filter(|node| node.rest().is_zero()).collect();
        nodes.sort_by_cached_key(|node| node.rank(0));
        let calls: Vec<_> =
            nodes.into_iter().take(SPREAD).map(|node| node.call(call, SPREAD_TIMEOUT)).collect();
        join_all(calls).await.into_iter().flatten().collect()
    }

    /// Finds out which node is furthest ahead, unless that was done recently. Calls that arrive during the first survey
    /// take part in it, and share its requests.
    async fn survey(&self) {
        {
            let mut surveyed = locked(&self.surveyed);
            if self.others.is_empty() || surveyed.is_some_and(|time| time.elapsed() < SURVEY_PERIOD) {
                return;
            }
            *surveyed = surveyed.map(|_| Instant::now());
        }
        let mut probes: FuturesUnordered<_> =
            self.nodes().filter(|node| node.rest().is_zero()).map(Node::probe).collect();
        while probes.next().await.is_some_and(|probed| probed.is_err()) {}
        // A node that is too slow keeps its former height, and so falls behind.
        let _ = timeout(SURVEY_GRACE, probes.count()).await;
        self.saw_height(self.nodes().filter_map(Node::height).max().unwrap_or(0).saturating_sub(1));
        *locked(&self.surveyed) = Some(Instant::now());
    }
}

/// One error with the reason of each node.
fn failure(all: Vec<Attempts<'_>>) -> Error {
    let errors = all.into_iter().filter_map(|at| at.node.failure(at.last_fault));
    match <[Error; 1]>::try_from(errors.collect::<Vec<_>>()) {
        Ok([only]) => only,
        Err(errors) => {
            let reasons: Vec<String> = errors.iter().map(Error::to_string).collect();
            Error::Unreachable { node: "any node".into(), reason: reasons.join("; ") }
        }
    }
}

fn backoff(step: u32, max: Duration) -> Duration {
    Duration::from_millis(25).saturating_mul(2u32.saturating_pow(step)).min(max)
}

/// Unlike `sleep`, does not round zero up to a millisecond.
async fn pause(time: Duration) {
    if !time.is_zero() {
        sleep(time).await;
    }
}

pub(crate) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
