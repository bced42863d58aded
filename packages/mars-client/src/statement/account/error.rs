use crate::Error;

/// Why a node cannot give a whole statement.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Incomplete {
    #[error(
        "the node has neither the state before the period nor the blocks before {oldest}; use a node with all blocks"
    )]
    Pruned { oldest: u64 },
    #[error("the node no longer has the state of block {height}")]
    NoState { height: u64 },
    #[error("the node cannot search its history ({reason}); use a node with an index")]
    NoIndex { reason: String },
    #[error(
        "{differs}. The genesis may explain that, but the node does not serve it ({reason}); give its file"
    )]
    NoGenesis { differs: String, reason: String },
    #[error(
        "the account's history adds up to {summed} {asset}, but it held {held} after block {height}: the node's index \
         has a gap, or the balance changed without an event"
    )]
    Differs { asset: String, summed: String, held: String, height: u64 },
}

impl From<Incomplete> for Error {
    fn from(error: Incomplete) -> Self {
        Self::NotFound(format!("no complete statement: {error}"))
    }
}
