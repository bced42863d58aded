//! One node, and how well it has served.

use std::cmp::Reverse;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde_json::json;
use tokio::time::Instant;

use super::line::Line;
use super::{Call, locked};
use crate::chain::response::NodeStatus;
use crate::chain::rpc::{Fault, FaultKind, METHOD_NOT_FOUND, Responder, RpcClient, RpcError, read_result};
use crate::io::http::redact;
use crate::{Error, Result};

const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
/// For this long after a fault, a node ranks as if it had been tried [`PENALTY`] times.
const PENALTY_PERIOD: Duration = Duration::from_secs(60);
const PENALTY: u64 = 2;
/// A longer `Retry-After` must not silence a keeper for good.
const MAX_REST: Duration = Duration::from_secs(120);
/// Messages of CometBFT for unknown transactions and blocks.
const NOT_FOUND: [&str; 4] = [
    "not found",
    "must be less than or equal",
    "must be greater than 0",
    "is not available, lowest height is",
];

/// How calls reach a node.
#[derive(Debug)]
pub(super) enum Link {
    Http(Arc<Line>),
    InProcess(Arc<dyn Responder>),
}

#[derive(Debug)]
pub(super) struct Node {
    pub address: String,
    link: Link,
    /// The chain that it must be seen to run before it gets a call.
    chain_id: Option<String>,
    state: Mutex<State>,
}

#[derive(Debug, Default)]
struct State {
    /// None unless its last probe succeeded.
    height: Option<u64>,
    /// When it last did.
    responded: Option<Instant>,
    failed: Option<Instant>,
    rests_until: Option<Instant>,
}

impl Node {
    pub fn new(address: &str, link: Link, chain_id: Option<&str>) -> Self {
        Self { address: address.into(), link, chain_id: chain_id.map(Into::into), state: Mutex::default() }
    }

    pub fn rpc(&self) -> Option<&RpcClient> {
        match &self.link {
            Link::Http(line) => Some(&line.rpc),
            Link::InProcess(_) => None,
        }
    }

    pub fn height(&self) -> Option<u64> {
        locked(&self.state).height
    }

    pub fn last_response(&self) -> Option<Instant> {
        locked(&self.state).responded
    }

    /// What is left of its `Retry-After`.
    pub fn rest(&self) -> Duration {
        let until = locked(&self.state).rests_until;
        until.map_or(Duration::ZERO, |until| until.saturating_duration_since(Instant::now()))
    }

    /// The lowest rank gets the next attempt of a call. A second of rest weighs as much as an attempt.
    pub fn rank(&self, attempts: u32) -> (u64, Duration, Reverse<Option<u64>>) {
        let rest = self.rest();
        let state = locked(&self.state);
        let is_suspect =
            state.height.is_none() || state.failed.is_some_and(|at| at.elapsed() < PENALTY_PERIOD);
        let penalty = if is_suspect { PENALTY } else { 0 };
        (u64::from(attempts) + penalty + rest.as_secs(), rest, Reverse(state.height))
    }

    /// Checks its chain and notes its height.
    pub async fn probe(&self) -> Result<(), Fault> {
        let denied = |reason| Fault::new(FaultKind::Denied, RpcError::Protocol(reason));
        let call = Call { may_share: true, ..Call::new("status", json!({})) };
        let status = self.attempt(&call, PROBE_TIMEOUT).await?;
        let height = match (status, &self.chain_id) {
            (Ok(NodeStatus { node_info, .. }), Some(expected)) if node_info.network != *expected => {
                Err(denied(format!("it runs chain {:?}, not {expected:?}", node_info.network)))
            }
            (Ok(NodeStatus { sync_info, .. }), _) if sync_info.catching_up => Ok(0),
            (Ok(NodeStatus { sync_info, .. }), _) => Ok(sync_info.latest_block_height),
            (Err(error), _) => Err(denied(error.to_string())),
        };
        locked(&self.state).height = height.as_ref().ok().copied();
        height.map(drop)
    }

    /// Makes one attempt. The inner result is the node's response.
    pub async fn call<T: DeserializeOwned>(
        &self,
        call: &Call<'_>,
        limit: Duration,
    ) -> Result<Result<T>, Fault> {
        if self.chain_id.is_some() && self.height().is_none() {
            self.probe().await?;
        }
        let response = self.attempt(call, limit).await?;
        locked(&self.state).failed = None;
        Ok(response.map_err(|error| self.error(error)))
    }

    async fn attempt<T: DeserializeOwned>(
        &self,
        call: &Call<'_>,
        limit: Duration,
    ) -> Result<Result<T, RpcError>, Fault> {
        let response = match &self.link {
            Link::Http(line) => line.attempt(call, limit).await.and_then(|response| match response {
                Ok(result) => read_result(call.method, &result)
                    .map(Ok)
                    .map_err(|error| Fault::new(FaultKind::Garbled, error)),
                Err(error) => Ok(Err(error)),
            }),
            Link::InProcess(node) => {
                Ok(node.respond(call.method, &call.params).and_then(|it| read_result(call.method, &it)))
            }
        };
        let (mut state, now) = (locked(&self.state), Instant::now());
        match &response {
            Ok(_) => state.responded = Some(now),
            Err(Fault { retry_after: Some(rest), .. }) => state.rests_until = Some(now + MAX_REST.min(*rest)),
            Err(_) => state.failed = Some(now),
        }
        response
    }

    /// Why it did not serve a call; none if it was not needed.
    pub fn failure(&self, fault: Option<Fault>) -> Option<Error> {
        let error = match (fault, self.rest().as_secs()) {
            (fault, 0) => fault?.error,
            (Some(fault), rest) => RpcError::Protocol(format!("{}; it asks to wait {rest} s", fault.error)),
            (None, rest) => RpcError::Protocol(format!("it has asked to wait another {rest} s")),
        };
        Some(self.error(error))
    }

    fn error(&self, error: RpcError) -> Error {
        let node = redact(&self.address);
        let lacks_method = matches!(error, RpcError::Refused { code: METHOD_NOT_FOUND, .. });
        let reason = match error {
            RpcError::Unreachable(reason) => return Error::Unreachable { node, reason },
            RpcError::Protocol(reason) => return Error::Protocol { node, reason },
            // CometBFT uses this message for most errors, so only `data` is useful.
            RpcError::Refused { message, data, .. } if message == "Internal error" && !data.is_empty() => {
                data
            }
            RpcError::Refused { message, data, .. } if data.is_empty() => message,
            refused => refused.to_string(),
        };
        match !lacks_method && NOT_FOUND.iter().any(|words| reason.contains(words)) {
            true => Error::NotFound(reason),
            false => Error::Protocol { node, reason },
        }
    }
}
