//! Feeders and keepers.

use cosmwasm_std::{Decimal, Uint128};
use mars_testing::Actor::{self, Keeper};
use mars_testing::Token::{self, Btc, Defi, Eth, Usdc, Xms};
use mars_types::oracle::{self, Report};
use mars_types::treasury::ExecuteMsg;

use super::{Protocol, USDM_POOL, XMS_POOL, uint, whole};
use crate::coin::Prices;

/// The oracle rejects a median more than 2 % away from one of the last ten minutes.
const MAX_STEP: f64 = 0.019;
const MEMORY: u64 = 600;
/// Difference between two feeders.
const SPREAD: f64 = 0.0002;
/// Share of user-owned USDM to allocate per epoch, slightly below the limit.
const SLICE: f64 = 0.0024;

#[derive(Clone)]
struct LastReport {
    token: Token,
    price: f64,
    time: u64,
}

#[derive(Clone)]
pub struct Feeders {
    reports: Vec<LastReport>,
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
    pub fn of(tokens: impl IntoIterator<Item = Token>) -> Self {
        let report = |token| LastReport { token, price: 0.0, time: 0 };
        Self { reports: tokens.into_iter().map(report).collect() }
    }

    /// Prices to report now.
    fn next(&mut self, now: u64, prices: &Prices) -> Vec<(Token, f64)> {
        for LastReport { token, price, time } in &mut self.reports {
            let market = match token {
                Usdc => prices.usdc,
                Xms => prices.shares_reported,
                volatile => initial_price(*volatile) * prices.crypto,
            };
            let limited = now - *time < MEMORY;
            *price = if limited {
                market.clamp(*price * (1.0 - MAX_STEP), *price * (1.0 + MAX_STEP))
            } else {
                market
            };
            *time = now;
        }
        self.reports.iter().map(|report| (report.token, report.price)).collect()
    }
}

impl Protocol {
    /// Reports all prices, unless that happened in this second.
    pub(super) fn report_prices(&mut self) {
        let time = self.bench.now();
        if self.prices.silent || self.feeders.reports.iter().any(|report| report.time == time) {
            return;
        }
        let prices = self.feeders.next(time, &self.prices);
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
