//! Searches the other chain for burns, newest first and a part in each round.

use std::ops::Range;

use super::burns::Burns;
use super::chains::{Block, Token};
use super::error::{Result, RouteError};

/// The newest blocks are read again in every round. They may be replaced, and a provider may index their logs late.
const UNSETTLED_BLOCKS: u64 = 64;
/// Maximum number of blocks per request.
const MAX_SPAN: u64 = 2_000;
/// The most requests for logs in one round.
const MAX_REQUESTS: usize = 50;
/// A round stops reading after this many seconds.
const MAX_SECONDS: u64 = 5;

#[derive(Clone)]
pub struct History {
    pub burns: Burns,
    /// How far back to search, seconds.
    lookback: u64,
    fork: Option<Fork>,
    /// The end of the blocks that the last reorganization may have replaced.
    replaced_until: u64,
    /// Oldest first; none is empty.
    unread: Vec<Range<u64>>,
    /// For the blocks after the anchor, and for the others, whose logs a node may have pruned.
    new_span: Span,
    old_span: Span,
    /// The next round's requests for logs.
    requests: usize,
}

/// Two blocks by which a round recognizes the fork of the one before.
#[derive(Clone, Copy)]
struct Fork {
    /// While it stands, so does every known burn.
    head: Block,
    /// The newest block that will not be read again. If it is replaced, the search starts over.
    anchor: Block,
}

/// Blocks per request. It adapts to the node's limits.
#[derive(Clone, Copy)]
struct Span {
    blocks: u64,
    was_refused: bool,
}

impl History {
    pub fn new(lookback: u64) -> Self {
        let span = Span { blocks: MAX_SPAN, was_refused: false };
        Self {
            burns: Burns::default(),
            lookback,
            fork: None,
            replaced_until: 0,
            unread: vec![],
            new_span: span,
            old_span: span,
            requests: MAX_REQUESTS,
        }
    }

    /// To be called after a failure that may be due to the node's rate limit.
    pub fn slow_down(&mut self) {
        self.requests = 1;
    }

    /// Forgets all burns that might not precede `head`, and marks the unsettled and new blocks as unread. After an
    /// error, nothing has changed, and no burn may be counted.
    pub async fn follow(&mut self, token: &impl Token, head: Block) -> Result<()> {
        // Read first, so that a reorganization between the reads cannot give old burns an anchor on a new fork.
        let anchor = token.block(Some(head.number.saturating_sub(UNSETTLED_BLOCKS))).await?;
        let stands = async |block: Block| -> Result<bool> {
            Ok(block.number <= head.number && token.block(Some(block.number)).await? == block)
        };
        let mut from = self.unsettled();
        match self.fork {
            Some(last) if head.time < last.anchor.time => return Err(RouteError::FellBack(head.number)),
            Some(last) if stands(last.head).await? => {}
            Some(last) if stands(last.anchor).await? => {
                self.burns.forget(from..);
                self.replaced_until = last.head.number.saturating_add(1);
            }
            _ => (self.burns, from) = (Burns::default(), 0),
        }
        self.fork = Some(Fork { head, anchor });
        self.burns.settle_before(from);
        while let Some(adjoining) = self.unread.pop_if(|blocks| blocks.end >= from) {
            from = from.min(adjoining.start);
        }
        self.unread.extend(Some(from..head.number.saturating_add(1)).filter(|blocks| !blocks.is_empty()));
        Ok(())
    }

    /// Reads a round's share. An error says why blocks remain unread; the burns found so far are still valid.
    pub async fn search(&mut self, token: &impl Token, head: Block, clock: &impl Fn() -> u64) -> Result<()> {
        // A copy, which counts only if its logs are known to be from the fork of `head`.
        let mut next = self.clone();
        let outcome = next.read_share(token, head, clock).await;
        if token.block(Some(head.number)).await.inspect_err(|_| self.slow_down())? != head {
            return Err(RouteError::Replaced(head.number));
        }
        *self = next;
        outcome
    }

    async fn read_share(&mut self, token: &impl Token, head: Block, clock: &impl Fn() -> u64) -> Result<()> {
        let (deadline, mut last_request) = (clock().saturating_add(MAX_SECONDS), Ok(()));
        for span in [&mut self.new_span, &mut self.old_span].into_iter().filter(|span| !span.was_refused) {
            span.blocks = (span.blocks * 2).min(MAX_SPAN);
        }
        for _ in 0..self.requests {
            last_request = self.read_newest(token).await;
            let is_hopeless = last_request
                .as_ref()
                .is_err_and(|error| error.backoff().is_some() || self.span().blocks == 1);
            if self.unread.is_empty() || is_hopeless || !self.burns.has_room() || clock() > deadline {
                break;
            }
        }
        self.requests = (self.requests + 1).min(MAX_REQUESTS);
        let Some(next) = self.unread.last().map(|blocks| blocks.end - 1) else { return Ok(()) };
        if token.block(Some(next)).await?.time < head.time.saturating_sub(self.lookback) {
            self.unread.clear();
            return Ok(());
        }
        last_request.and(Err(RouteError::Searching(next)))
    }

    async fn read_newest(&mut self, token: &impl Token) -> Result<()> {
        let Some(Range { start, end }) = self.unread.last().cloned() else { return Ok(()) };
        let span = self.span();
        let from = end.saturating_sub(span.blocks).max(start);
        let found = token.burns(from..=end - 1).await;
        // Providers have no common error for a range that is too long or too full.
        span.was_refused = found.as_ref().is_err_and(|error| error.backoff().is_none());
        if span.was_refused {
            span.blocks = (end - from).div_ceil(2);
        }
        self.burns.replace(from..end, found?, self.unsettled()..self.replaced_until);
        self.unread.pop();
        self.unread.extend(Some(start..from).filter(|blocks| !blocks.is_empty()));
        Ok(())
    }

    /// The span for the newest unread block.
    fn span(&mut self) -> &mut Span {
        let is_new = self.unread.last().is_some_and(|blocks| blocks.end > self.unsettled());
        if is_new { &mut self.new_span } else { &mut self.old_span }
    }

    /// The first block that will be read again.
    fn unsettled(&self) -> u64 {
        self.fork.map_or(0, |fork| fork.anchor.number.saturating_add(1))
    }
}
