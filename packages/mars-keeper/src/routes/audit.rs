//! Compares the claims on a route with its escrow, although no two chains can be read at the same instant.
//!
//! Without theft, `supply + unpaid <= sent - returned`. Traffic between the reads can only widen that margin if
//!
//! 1. `returned` is older than the supply, so that whatever it paid for has been burned;
//! 2. `unpaid` covers only burns up to the supply's block, and is no older than `returned`, so nothing counts twice;
//! 3. `sent` is newer than the supply, so that it includes whatever has been minted.
//!
//! Nodes lag, so these reads can be rounds apart. Each chain's time is compared only with the keeper's clock.

use super::burns::MAX_KEPT;
use super::chains::{Escrow, Token, Totals};
use super::error::{Result, RouteError};
use super::history::History;

/// For how long a reading waits for the other chain's node to catch up, seconds.
const MAX_LAG: u64 = 300;

/// The result of a comparison, in uusdm.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    pub supply: u128,
    /// None if the supply was judged alone.
    pub unpaid: Option<u128>,
    pub escrow: u128,
    pub is_retired: bool,
    /// Why `unpaid` may be too low.
    pub caveat: Option<RouteError>,
}

impl Verdict {
    pub fn deficit(&self) -> u128 {
        self.supply.saturating_add(self.unpaid.unwrap_or(0)).saturating_sub(self.escrow)
    }
}

/// What the escrow must cover, as of one block of the other chain.
pub struct Claims {
    block_time: u64,
    read_at: u64,
    supply: u128,
    unpaid: Option<u128>,
    caveat: Option<RouteError>,
}

impl Claims {
    pub fn of_supply(supply: u128, block_time: u64, read_at: u64) -> Result<Self> {
        let age = read_at.saturating_sub(block_time);
        if age > MAX_LAG {
            return Err(RouteError::Stale { age, limit: MAX_LAG });
        }
        Ok(Self { block_time, read_at, supply, unpaid: None, caveat: None })
    }
}

pub struct Audit {
    history: History,
    /// How much of the unpaid burns may go uncounted without a caveat, in uusdm. Anyone can burn dust.
    max_uncounted: u128,
    /// Recent values of `returned`, each with the time at which it was read.
    returned: Vec<(u64, u128)>,
    /// Each with its `returned`. They wait for a newer `sent`.
    waiting: Vec<(Claims, u128)>,
    /// Time of the last block that was judged. A frozen node must not confirm its own verdict.
    judged: Option<u64>,
}

impl Audit {
    pub fn new(lookback: u64, max_uncounted: u128) -> Self {
        Self {
            history: History::new(lookback),
            max_uncounted,
            returned: vec![],
            waiting: vec![],
            judged: None,
        }
    }

    /// To be called after any failure, because that may be due to the node's rate limit.
    pub fn slow_down(&mut self) {
        self.history.slow_down();
    }

    /// Reads the supply, the burns and the escrow, and judges them. Once the node has given the supply, its failures
    /// only add a caveat.
    pub async fn round<E: Escrow>(
        &mut self,
        token: &impl Token,
        escrow: impl AsyncFnOnce() -> Result<E>,
        clock: impl Fn() -> u64,
    ) -> Result<Option<Verdict>> {
        let head = token.block(None).await?;
        let claims = Claims::of_supply(token.supply(head.number).await?, head.time, clock())?;
        // A copy, so that burns cannot pile up while Mars fails to say which of them are paid.
        let mut history = self.history.clone();
        if let Err(why) = history.follow(token, head).await {
            self.slow_down();
            let totals = escrow().await?.totals();
            return Ok(self.judge(Claims { caveat: Some(why), ..claims }, totals, clock()));
        }
        let unread = history.search(token, head, &clock).await.err();
        let (escrow, now) = (escrow().await?, clock());
        let unpaid = Some(history.burns.refresh(&escrow).await?);
        self.history = history;
        let caveat = self.crowding().or(unread);
        Ok(self.judge(Claims { unpaid, caveat, ..claims }, escrow.totals(), now))
    }

    /// Takes totals that were read after the claims. Returns none while it waits for a newer block of either chain.
    pub fn judge(&mut self, claims: Claims, totals: Totals, totals_read_at: u64) -> Option<Verdict> {
        self.expire(claims.read_at);
        if let Some(returned) = self.returned_before(claims.block_time)
            && self.judged.replace(claims.block_time) != Some(claims.block_time)
        {
            // The minimum keeps rule 2 if the keeper has switched to a node of Mars that is behind.
            self.waiting.push((claims, returned.min(totals.returned)));
        }
        self.returned.push((totals_read_at, totals.returned));
        self.conclude(totals)
    }

    fn crowding(&self) -> Option<RouteError> {
        let uusdm = self.history.burns.uncounted();
        (uusdm > self.max_uncounted).then_some(RouteError::TooManyBurns { uusdm, limit: MAX_KEPT })
    }

    fn expire(&mut self, now: u64) {
        self.returned.retain(|(read_at, _)| now.abs_diff(*read_at) <= MAX_LAG);
        self.waiting.retain(|(claims, _)| now.abs_diff(claims.read_at) <= MAX_LAG);
    }

    fn returned_before(&self, time: u64) -> Option<u128> {
        self.returned.iter().rfind(|(read_at, _)| *read_at < time).map(|(_, returned)| *returned)
    }

    /// Judges the newest claims that are older than this block of Mars.
    fn conclude(&mut self, Totals { time, sent, is_retired, .. }: Totals) -> Option<Verdict> {
        let newest = self.waiting.iter().rposition(|(claims, _)| claims.read_at < time)?;
        let (Claims { supply, unpaid, caveat, .. }, returned) = self.waiting.drain(..=newest).next_back()?;
        Some(Verdict { supply, unpaid, escrow: sent.saturating_sub(returned), is_retired, caveat })
    }
}
