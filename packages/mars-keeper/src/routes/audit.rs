//! Compares the claims on a route with its escrow, although no two chains can be read at the same instant.
//!
//! Without theft, `supply + unpaid <= sent - returned`. Traffic between the reads can only widen that margin if
//!
//! 1. `returned` is older than the supply, so that whatever it paid for has been burned;
//! 2. `unpaid` covers only burns up to the supply's block, and is no older than `returned`, so nothing counts twice;
//! 3. `sent` is newer than the supply, so that it includes whatever has been minted.
//!
//! Nodes lag, so these reads can be rounds apart. Each chain's time is compared only with the keeper's clock.

use mars_client::amount::decimal_text;

use super::burns::MAX_KEPT;
use super::chains::{Escrow, Token, Totals};
use super::history::History;

/// For how long a reading waits for the other chain's node to catch up, seconds.
const MAX_LAG: u64 = 300;
/// The most requests for logs in one round.
const MAX_REQUESTS: usize = 50;

/// The result of a comparison, in uusdm.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    pub supply: u128,
    pub unpaid: u128,
    pub escrow: u128,
    pub is_retired: bool,
    /// Why `unpaid` may be too low.
    pub caveat: Option<String>,
}

impl Verdict {
    pub fn deficit(&self) -> u128 {
        self.supply.saturating_add(self.unpaid).saturating_sub(self.escrow)
    }
}

/// All of a verdict but `sent`.
struct Claims {
    read_at: u64,
    returned: u128,
    supply: u128,
    unpaid: u128,
    caveat: Option<String>,
}

pub struct Audit {
    history: History,
    /// How much of the unpaid burns may go uncounted without a caveat, in uusdm. Anyone can burn dust.
    max_uncounted: u128,
    /// The next round's requests for logs.
    requests: usize,
    /// Recent values of `returned`, each with the time at which it was read.
    returned: Vec<(u64, u128)>,
    waiting: Vec<Claims>,
    /// Time of the last block that was judged. A frozen node must not confirm its own verdict.
    judged: Option<u64>,
}

impl Audit {
    pub fn new(lookback: u64, max_uncounted: u128) -> Self {
        Self {
            history: History::new(lookback),
            max_uncounted,
            requests: MAX_REQUESTS,
            returned: vec![],
            waiting: vec![],
            judged: None,
        }
    }

    /// To be called after any failure, because that may be due to the node's rate limit.
    pub fn slow_down(&mut self) {
        self.requests = 1;
    }

    /// Reads the token and then the escrow. Returns none while it waits for a newer block of either chain.
    pub async fn round<E: Escrow>(
        &mut self,
        token: &impl Token,
        escrow: impl AsyncFnOnce() -> Result<E, String>,
        clock: impl Fn() -> u64,
    ) -> Result<Option<Verdict>, String> {
        let head = token.block(None).await?;
        let read_at = clock();
        let age = read_at.saturating_sub(head.time);
        if age > MAX_LAG {
            return Err(format!("the node's latest block is {age} s old; the limit is {MAX_LAG} s"));
        }
        let supply = token.supply(head.number).await?;
        // A copy, so that a round that fails leaves no burns of an abandoned fork behind.
        let mut history = self.history.clone();
        history.follow(token, head).await?;
        let unread = history.search(token, head, self.requests, &clock).await.err();
        if token.block(Some(head.number)).await? != head {
            return Err(format!("block {} was replaced while it was read", head.number));
        }
        let escrow = escrow().await?;
        let (totals, totals_read_at) = (escrow.totals(), clock());
        let unpaid = history.burns.refresh(&escrow).await?;
        self.history = history;
        self.requests = (self.requests + 1).min(MAX_REQUESTS);

        self.expire(read_at);
        if let Some(returned) = self.returned_before(head.time)
            && self.judged.replace(head.time) != Some(head.time)
        {
            // The minimum keeps rule 2 if the keeper has switched to a node of Mars that is behind.
            let returned = returned.min(totals.returned);
            let caveat = self.crowding().or(unread);
            self.waiting.push(Claims { read_at, returned, supply, unpaid, caveat });
        }
        self.returned.push((totals_read_at, totals.returned));
        Ok(self.conclude(totals))
    }

    fn crowding(&self) -> Option<String> {
        let uncounted = self.history.burns.uncounted();
        (uncounted > self.max_uncounted).then(|| {
            let usdm = decimal_text(uncounted.into(), 6);
            format!("up to {usdm} USDM of unpaid burns are not among the {MAX_KEPT} largest")
        })
    }

    fn expire(&mut self, now: u64) {
        self.returned.retain(|(read_at, _)| now.abs_diff(*read_at) <= MAX_LAG);
        self.waiting.retain(|claims| now.abs_diff(claims.read_at) <= MAX_LAG);
    }

    fn returned_before(&self, time: u64) -> Option<u128> {
        self.returned.iter().rfind(|(read_at, _)| *read_at < time).map(|(_, returned)| *returned)
    }

    /// Judges the newest claims that are older than this block of Mars.
    fn conclude(&mut self, Totals { time, sent, is_retired, .. }: Totals) -> Option<Verdict> {
        let newest = self.waiting.iter().rposition(|claims| claims.read_at < time)?;
        let Claims { returned, supply, unpaid, caveat, .. } = self.waiting.drain(..=newest).next_back()?;
        Some(Verdict { supply, unpaid, escrow: sent.saturating_sub(returned), is_retired, caveat })
    }
}
