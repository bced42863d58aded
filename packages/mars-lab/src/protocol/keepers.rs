//! Feeders and keepers.

use cosmwasm_std::{Decimal, Uint128};
use mars_testing::Actor::{self, Keeper};
use mars_testing::Token::{self, Btc, Defi, Eth, Usdc, Xms};
use mars_types::oracle::{self, Report};
use mars_types::treasury::ExecuteMsg;

use super::{Protocol, USDM_POOL, XMS_POOL, uint, whole};
use crate::coin::Prices;

/// Maximum seconds between two reports.
const REPORT_INTERVAL: u64 = 120;
/// Difference between two feeders.
const SPREAD: f64 = 0.0002;
/// Share of user-owned USDM to allocate per epoch, slightly below the limit.
const SLICE: f64 = 0.0024;

#[derive(Clone)]
pub struct Feeders {
    tokens: Vec<Token>,
    last_report: u64,
    /// Until a price moves, all reports are equal, so only those that a call needs are sent.
    has_moved: bool,
}

/// Initial price of a whole token.
fn initial_price(token: Token) -> f64 {
    match token {
        Btc => 60_000.0,
        Eth => 3_000.0,
        Defi => 5.0,
        _ => 1.0,
    }
}

pub fn dollars_at_start(token: Token, units: f64) -> f64 {
    units / 10f64.powi(token.decimals().into()) * initial_price(token)
}

impl Feeders {
    pub fn of(tokens: Vec<Token>) -> Self {
        Self { tokens, last_report: 0, has_moved: false }
    }

    fn reports(&self, prices: &Prices) -> Vec<(Token, f64)> {
        let price = |token| match token {
            Usdc => prices.usdc,
            Xms => prices.shares_reported,
            volatile => initial_price(volatile) * prices.crypto,
        };
        self.tokens.iter().map(|token| (*token, price(*token))).collect()
    }
}

impl Protocol {
    /// Advances the time while feeders report, and then moves the market to `prices`.
    pub(super) fn advance(&mut self, seconds: u64, prices: &Prices) {
        let end = self.bench.now() + seconds;
        self.feeders.has_moved |= self.feeders.reports(prices) != self.feeders.reports(&self.prices);
        while self.feeders.has_moved && self.bench.now() + REPORT_INTERVAL < end {
            self.bench.advance(REPORT_INTERVAL);
            self.report_prices();
        }
        self.bench.advance(end - self.bench.now());
        self.prices = *prices;
        if self.feeders.has_moved {
            self.report_prices();
        }
    }

    /// Reports all prices, unless that happened in this second.
    pub(super) fn report_prices(&mut self) {
        let time = self.bench.now();
        if self.prices.silent || self.feeders.tokens.is_empty() || self.feeders.last_report == time {
            return;
        }
        self.feeders.last_report = time;
        let prices = self.feeders.reports(&self.prices);
        for (feeder, skew) in Actor::FEEDERS.into_iter().zip([-SPREAD, 0.0, SPREAD]) {
            let report = |(token, price): &(Token, f64)| {
                let price = if *token == Usdc { *price } else { price * (1.0 + skew) };
                Report { asset: self.bench.unchecked(*token), price: decimal(price), time }
            };
            let reports = prices.iter().map(report).collect();
            // A rejected report is simply lost, as on a real chain.
            let _ = self.bench.tell_oracle(feeder, &oracle::ExecuteMsg::Feed { reports });
        }
    }

    /// Runs the keeper jobs for one epoch. Rejected calls are retried in the next.
    pub(super) fn run_keepers(&mut self) {
        let _ = self.bench.tell_treasury(Keeper, &ExecuteMsg::Poke {});
        if self.view.recovery {
            if !self.view.shared_out {
                let _ = self.bench.tell_treasury(Keeper, &ExecuteMsg::Unwind { pool: USDM_POOL });
            }
            return;
        }
        if self.view.queue > 0.0
            && let Ok(response) = self.bench.tell_treasury(Keeper, &ExecuteMsg::Settle { limit: 30 })
        {
            self.record_settlements(&response);
        }
        for entry in self.bench.positions().positions {
            let position = entry.position;
            // The cap includes both sides.
            let missing = whole(position.cap) / 2.0 - whole(position.cost[1]);
            let mut slice = (self.view.owned * SLICE).min(missing);
            if position.pool == XMS_POOL && slice > 500.0 {
                slice = slice.min(whole(self.bench.solvency().surplus));
            }
            if slice > 500.0 {
                let (pool, amount, deadline) = (position.pool, uint(slice), self.bench.now());
                let _ = self.bench.tell_treasury(Keeper, &ExecuteMsg::Allocate { pool, amount, deadline });
            }
        }
    }
}

pub fn decimal(price: f64) -> Decimal {
    let atomics = Uint128::new(((price * 1e12) as u128).max(1) * 1_000_000);
    Decimal::new(atomics)
}
