//! Why a route has no verdict, or an incomplete one. No error quotes the node, which could echo an API key.

use mars_client::network::amount::decimal_text;

use crate::web::{Backoff, WebError};

pub type Result<T, E = RouteError> = std::result::Result<T, E>;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RouteError {
    /// A query to Mars failed.
    #[error("{0}")]
    Mars(String),
    #[error("{method} at {node}: {cause}")]
    Request { method: &'static str, node: String, cause: RequestError },
    #[error("{node} has no {what} at {address}; is it on another chain?")]
    Missing { node: String, what: &'static str, address: String },
    #[error("{node} serves domain {found}, not {expected}")]
    WrongDomain { node: String, found: u128, expected: u32 },
    #[error("the token has {0} decimals, but USDM has 6")]
    Decimals(u8),
    #[error("the node's latest block is {age} s old; the limit is {limit} s")]
    Stale { age: u64, limit: u64 },
    #[error("one of the two chains has no new block")]
    NoNewBlock,
    #[error("the node has fallen back to block {0}")]
    FellBack(u64),
    #[error("block {0} was replaced while it was read")]
    Replaced(u64),
    #[error("the node must serve the logs of {blocks} blocks at once: {cause}")]
    ShortLogs { blocks: u64, cause: Box<Self> },
    #[error("the search for burns has yet to reach block {0}")]
    Searching(u64),
    #[error("up to {} USDM of unpaid burns are not among the {limit} largest", decimal_text((*.uusdm).into(), 6))]
    TooManyBurns { uusdm: u128, limit: usize },
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RequestError {
    #[error(transparent)]
    Web(#[from] WebError),
    #[error("JSON-RPC error {0}")]
    Rpc(i64),
    #[error("the response is malformed")]
    Malformed,
    #[error("the response has no result")]
    NoResult,
}

impl RouteError {
    /// Set if the node refused a request because of its rate limit.
    pub fn backoff(&self) -> Option<Backoff> {
        match self {
            Self::Request { cause: RequestError::Web(WebError::Throttled(backoff)), .. } => Some(*backoff),
            _ => None,
        }
    }
}

impl From<mars_client::Error> for RouteError {
    fn from(error: mars_client::Error) -> Self {
        Self::Mars(error.to_string())
    }
}
