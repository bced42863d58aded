//! Searches the other chain for burns, newest first and a part in each round.

use std::ops::Range;

use super::burns::Burns;
use super::chains::{Block, Token};

/// The newest blocks are read again in every round. They may be replaced, and a provider may index their logs late.
const UNSETTLED_BLOCKS: u64 = 64;
/// Maximum number of blocks per request.
const MAX_SPAN: u64 = 2_000;
/// A round stops reading after this many seconds.
const MAX_SECONDS: u64 = 5;

#[derive(Clone)]
pub struct History {
    pub burns: Burns,
    /// How far back to search, seconds.
    lookback: u64,
    /// The newest block that will not be read again. If it is replaced, the search starts over.
    anchor: Option<Block>,
    /// Oldest first; none is empty.
    unread: Vec<Range<u64>>,
    /// Blocks per request. It adapts to the node's limits.
    span: u64,
}

impl History {
    pub fn new(lookback: u64) -> Self {
        Self { burns: Burns::default(), lookback, anchor: None, unread: vec![], span: MAX_SPAN }
    }

    /// Forgets all burns that might not precede `head`, and marks their blocks and the new ones as unread.
    pub async fn follow(&mut self, token: &impl Token, head: Block) -> Result<(), String> {
        let mut from = match self.anchor {
            Some(anchor) if head.time < anchor.time => {
                return Err(format!("the node has fallen back to block {}", head.number));
            }
            Some(anchor)
                if anchor.number <= head.number && token.block(Some(anchor.number)).await? == anchor =>
            {
                anchor.number.saturating_add(1)
            }
            _ => 0,
        };
        self.anchor = Some(token.block(Some(head.number.saturating_sub(UNSETTLED_BLOCKS))).await?);
        self.burns.forget_from(from);
        while let Some(adjoining) = self.unread.pop_if(|blocks| blocks.end >= from) {
            from = from.min(adjoining.start);
        }
        self.unread.extend(Some(from..head.number.saturating_add(1)).filter(|blocks| !blocks.is_empty()));
        Ok(())
    }

    /// Reads a round's share. An error says why blocks remain unread; the burns found so far are still valid.
    pub async fn search(
        &mut self,
        token: &impl Token,
        head: Block,
        requests: usize,
        clock: &impl Fn() -> u64,
    ) -> Result<(), String> {
        let (deadline, mut last_request) = (clock().saturating_add(MAX_SECONDS), Ok(()));
        self.span = (self.span * 2).min(MAX_SPAN);
        for _ in 0..requests {
            last_request = self.read_newest(token).await;
            let is_hopeless = last_request.is_err() && self.span == 1;
            if self.unread.is_empty() || is_hopeless || !self.burns.has_room() || clock() > deadline {
                break;
            }
        }
        let Some(next) = self.unread.last().map(|blocks| blocks.end - 1) else { return Ok(()) };
        if token.block(Some(next)).await?.time < head.time.saturating_sub(self.lookback) {
            self.unread.clear();
            return Ok(());
        }
        last_request.and(Err(format!("the search for burns has yet to reach block {next}")))
    }

    async fn read_newest(&mut self, token: &impl Token) -> Result<(), String> {
        let Some(blocks) = self.unread.last_mut() else { return Ok(()) };
        let from = blocks.end.saturating_sub(self.span).max(blocks.start);
        // Providers have no common error for a range that is too long or too full.
        let found = token.burns(from..=blocks.end - 1).await;
        self.burns.add(found.inspect_err(|_| self.span = (blocks.end - from).div_ceil(2))?);
        blocks.end = from;
        self.unread.retain(|blocks| !blocks.is_empty());
        Ok(())
    }
}
