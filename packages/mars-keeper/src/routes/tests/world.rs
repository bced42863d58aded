//! Two simulated chains, whose nodes can lag and fail. Traffic can occur between any two reads.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::rc::Rc;

use futures_util::FutureExt;
use mars_types::hyperlane::{Word, padded};
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use reqwest::StatusCode;
use tokio::time::Instant;

use crate::routes::audit::{Audit, Verdict};
use crate::routes::chains::{Block, Burn, Escrow, Token, Totals};
use crate::routes::error::{RequestError, Result, RouteError};
use crate::web::{Backoff, WebError};

pub const BAD_RANGE: RequestError = RequestError::Rpc(-32_602);

pub fn failure(cause: impl Into<RequestError>) -> RouteError {
    RouteError::Request { method: "any", node: "the node".into(), cause: cause.into() }
}

/// A block of Mars.
#[derive(Clone, Default)]
pub struct Mars {
    pub totals: Totals,
    rests: Rc<BTreeMap<Word, u128>>,
    pub queries: Rc<Cell<usize>>,
}

pub struct World {
    rng: StdRng,
    now: u64,
    pub mars: Mars,
    past: Vec<Mars>,
    /// Each with the total minted so far.
    blocks: Vec<(Block, u128)>,
    pub minted: u128,
    burns: Vec<Burn>,
    /// Mars has paid a burn in this block, so no reorganization reaches it.
    signed: u64,
    /// Whether traffic and failures occur at random.
    pub is_busy: bool,
    /// For Mars and the other chain: how many blocks its node can lag, and how far its clock is ahead.
    pub lag: [usize; 2],
    pub skew: [u64; 2],
    /// The node refuses to search more blocks than this.
    pub max_span: u64,
    /// A burn of an abandoned fork, which the next logs still show.
    pub orphan: Option<Burn>,
    /// The node has pruned the logs before this block.
    pub oldest_logs: u64,
    /// The node throttles all requests of a round beyond this number.
    pub max_requests: usize,
    /// In the last round.
    pub requests: usize,
    pub is_frozen: bool,
}

impl World {
    /// A route with 1,000,000 sent and minted.
    pub fn new(seed: u64) -> Self {
        let mut world = Self {
            rng: StdRng::seed_from_u64(seed),
            now: 1_000_000,
            mars: Mars::default(),
            past: vec![],
            blocks: vec![],
            minted: 1_000_000,
            burns: vec![],
            signed: 0,
            is_busy: false,
            lag: [0; 2],
            skew: [0; 2],
            max_span: u64::MAX,
            orphan: None,
            oldest_logs: 0,
            max_requests: usize::MAX,
            requests: 0,
            is_frozen: false,
        };
        world.mars.totals.sent = world.minted;
        world.pass(1);
        world
    }

    /// Each chain makes a block per second.
    pub fn pass(&mut self, seconds: u64) {
        for _ in 0..seconds {
            self.now += 1;
            self.mars.totals.time = self.now + self.skew[0];
            self.past.push(self.mars.clone());
            if !self.is_frozen {
                self.mine();
            }
        }
    }

    fn mine(&mut self) {
        let block = Block { number: self.height(), time: self.now + self.skew[1], hash: self.word() };
        self.blocks.push((block, self.minted));
    }

    /// The number of the next block.
    fn height(&self) -> u64 {
        self.blocks.len().try_into().unwrap()
    }

    fn word(&mut self) -> Word {
        padded(&self.rng.gen_range(0..u64::MAX).to_be_bytes()).unwrap()
    }

    pub fn burn(&mut self, amount: u128) -> Burn {
        let burn = Burn { id: self.word(), block: self.height(), amount };
        self.burns.push(burn);
        burn
    }

    pub fn pay(&mut self, burn: Burn, at_most: u128) {
        let rest = Rc::make_mut(&mut self.mars.rests).entry(burn.id).or_insert(burn.amount);
        let paid = at_most.min(*rest);
        *rest -= paid;
        self.mars.totals.returned += paid;
        self.signed = self.signed.max(burn.block);
    }

    /// Replaces the newest blocks with ones that have no burns.
    pub fn reorganize(&mut self, depth: u64) {
        let height = self.height();
        let from = height.saturating_sub(depth).max(self.signed + 1);
        self.burns.retain(|burn| burn.block < from);
        self.blocks.truncate(from.try_into().unwrap());
        (from..height).for_each(|_| self.mine());
    }

    fn before_request(&mut self) -> Result<()> {
        self.requests += 1;
        if self.requests > self.max_requests {
            let backoff = Backoff { status: StatusCode::TOO_MANY_REQUESTS, until: Instant::now() };
            return Err(failure(WebError::Throttled(backoff)));
        }
        self.before_read()
    }

    /// Transfers are minted at once, so that none in transit can mask a false deficit.
    fn before_read(&mut self) -> Result<()> {
        while self.is_busy && self.rng.gen_ratio(1, 2) {
            let amount = self.rng.gen_range(1..1_000);
            match self.rng.gen_range(0..40) {
                0 => return Err(failure(WebError::Timeout)),
                1 => {
                    self.mars.totals.sent += amount;
                    self.minted += amount;
                }
                2..=5 => _ = self.burn(amount),
                6 | 7 if !self.burns.is_empty() => {
                    let age = self.rng.gen_range(1..=self.burns.len().min(3));
                    self.pay(self.burns[self.burns.len() - age], amount);
                }
                8 => self.reorganize((amount % 100).try_into().unwrap()),
                _ => {}
            }
            self.pass(1);
        }
        Ok(())
    }
}

/// A keeper's audit of a [`World`].
pub struct Bench {
    world: RefCell<World>,
    pub audit: Audit,
}

impl Bench {
    pub fn new(seed: u64) -> Self {
        Self { world: World::new(seed).into(), audit: Audit::new(u64::MAX, 0) }
    }

    pub fn world(&mut self) -> &mut World {
        self.world.get_mut()
    }

    pub fn round(&mut self) -> Result<Option<Verdict>> {
        self.world().pass(2);
        self.world().requests = 0;
        let world = &self.world;
        let escrow = async || {
            let world = &mut *world.borrow_mut();
            world.before_read()?;
            let lag = world.rng.gen_range(0..=world.lag[0]);
            Ok(world.past[world.past.len().saturating_sub(lag + 1)].clone())
        };
        let outcome = self.audit.round(world, escrow, || world.borrow().now).now_or_never().unwrap();
        outcome.inspect_err(|_| self.audit.slow_down())
    }

    /// The verdict on the present state, whose reads span three rounds.
    pub fn verdict(&mut self) -> Verdict {
        self.round().and(self.round()).and(self.round()).unwrap().unwrap()
    }
}

impl Token for RefCell<World> {
    async fn block(&self, number: Option<u64>) -> Result<Block> {
        let world = &mut *self.borrow_mut();
        world.before_request()?;
        let latest = world.blocks.len().saturating_sub(world.rng.gen_range(0..=world.lag[1]) + 1);
        Ok(world.blocks[number.map_or(latest, |number| number.try_into().unwrap())].0)
    }

    async fn supply(&self, block: u64) -> Result<u128> {
        let mut world = self.borrow_mut();
        world.before_request()?;
        let burned: u128 =
            world.burns.iter().filter(|burn| burn.block <= block).map(|burn| burn.amount).sum();
        Ok(world.blocks[usize::try_from(block).unwrap()].1 - burned)
    }

    async fn burns(&self, blocks: RangeInclusive<u64>) -> Result<Vec<Burn>> {
        let mut world = self.borrow_mut();
        world.before_request()?;
        if blocks.end() - blocks.start() >= world.max_span || *blocks.start() < world.oldest_logs {
            return Err(failure(BAD_RANGE));
        }
        let orphan = world.orphan.take();
        Ok(world.burns.iter().chain(&orphan).filter(|burn| blocks.contains(&burn.block)).copied().collect())
    }
}

impl Escrow for Mars {
    fn totals(&self) -> Totals {
        self.totals
    }

    async fn unpaid(&self, id: Word) -> Result<Option<u128>> {
        self.queries.set(self.queries.get() + 1);
        Ok(self.rests.get(&id).copied())
    }
}
