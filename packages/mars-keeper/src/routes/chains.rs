//! What an audit reads from the two chains, as traits so that tests can simulate both. Amounts are in uusdm.

use std::ops::RangeInclusive;

use mars_types::hyperlane::Word;

use super::error::Result;

/// A route's token on an EVM chain.
pub trait Token {
    /// The latest block by default. Validators sign before finality, so the finalized block would be too old.
    async fn block(&self, number: Option<u64>) -> Result<Block>;
    async fn supply(&self, block: u64) -> Result<u128>;
    async fn burns(&self, blocks: RangeInclusive<u64>) -> Result<Vec<Burn>>;
}

/// A route's escrow, as of one block of Mars.
pub trait Escrow {
    fn totals(&self) -> Totals;
    /// The unpaid rest of a message; none before its first installment.
    async fn unpaid(&self, id: Word) -> Result<Option<u128>>;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Block {
    pub number: u64,
    pub time: u64,
    pub hash: Word,
}

/// Tokens that were burned to return to Mars.
#[derive(Clone, Copy, Debug)]
pub struct Burn {
    pub id: Word,
    pub block: u64,
    pub amount: u128,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    /// Time of the block.
    pub time: u64,
    pub sent: u128,
    pub returned: u128,
    /// Whether the DAO has set `out` to 0.
    pub is_retired: bool,
}
