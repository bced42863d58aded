//! The outside market. Prices follow the scenario, random noise, and the agents' own trades of the share token.

use crate::agents::Behaviour;
use crate::coin::{Funds, Prices};
use crate::random::Random;
use crate::scenario::{Change, Scenario};

/// Bounds for the effect of the agents' own trades on the share token's price, as a logarithm.
const IMPACT: std::ops::RangeInclusive<f64> = -12.0..=1.0;

pub struct Market {
    random: Random,
    /// Effects on the share token's price as logarithms: noise, recent trades, and doubt after a lost peg.
    walk: f64,
    impact: f64,
    doubt: f64,
    /// Price of the share token without recent trades.
    undisturbed: f64,
    /// Share tokens paid out by the protocol.
    paid_out: f64,
    /// The share token's price after every step, for late feeders.
    history: Vec<f64>,
    pub usdc: f64,
    pub crypto: f64,
    /// Circulating share tokens at the start, and the share of them whose sale divides the price by e.
    circulating: f64,
    depth: f64,
    /// Net receipts of the market from the agents.
    pub funds: Funds,
}

impl Market {
    pub fn new(scenario: &Scenario, seed: u64) -> Self {
        Self {
            random: Random::new(seed, 1),
            walk: 0.0,
            impact: 0.0,
            doubt: 0.0,
            undisturbed: scenario.start.xms_price,
            paid_out: 0.0,
            history: vec![],
            usdc: 1.0,
            crypto: 1.0,
            circulating: scenario.start.xms_circulating,
            depth: scenario.agents.depth,
            funds: Funds::default(),
        }
    }

    /// `average` is the coin's average price over the last hour.
    pub fn advance(&mut self, scenario: &Scenario, hour: f64, hours: f64, average: f64) -> Prices {
        let Behaviour { forget, doubt, .. } = scenario.agents;
        let deviation = scenario.volatility * (hours / 24.0).sqrt();
        self.walk += deviation * self.random.normal() - deviation * deviation / 2.0;
        self.impact *= libm::exp(-hours / forget);
        self.doubt = (self.doubt - doubt * (0.98 - average).max(0.0) * hours).max(-1.6);
        let diluted = self.circulating / (self.circulating + self.paid_out);
        let outside = Change::factor(&scenario.xms, hour) * libm::exp(self.walk + self.doubt);
        self.undisturbed = scenario.start.xms_price * outside * diluted;
        self.usdc = Change::factor(&scenario.usdc, hour);
        self.crypto = Change::factor(&scenario.crypto, hour);
        self.history.push(self.share_price());
        let late = (scenario.late * 60.0 / scenario.step as f64) as usize;
        let reported = self.history.iter().rev().nth(late).or(self.history.first()).copied();
        Prices {
            shares: self.share_price(),
            usdc: self.usdc,
            crypto: self.crypto,
            shares_reported: reported.unwrap_or(self.undisturbed),
            silent: scenario.silent.iter().any(|one| hour > one.at && hour <= one.at + one.hours),
        }
    }

    /// Dollars per share token.
    pub fn share_price(&self) -> f64 {
        (self.undisturbed * libm::exp(self.impact)).max(1e-9)
    }

    /// USDC per share token.
    pub fn share_usdc(&self) -> f64 {
        self.share_price() / self.usdc
    }

    /// Share tokens whose sale divides the price by e.
    pub fn depth(&self) -> f64 {
        self.depth * (self.circulating + self.paid_out).max(1.0)
    }
}

/// Trades of the agents with the market outside.
impl Market {
    /// Sells `shares`, or buys them if negative. The price moves along the way.
    pub fn sell_shares(&mut self, shares: f64) -> Funds {
        let price = self.share_usdc();
        let before = self.impact;
        self.impact = (before - shares / self.depth()).clamp(*IMPACT.start(), *IMPACT.end());
        let moved = before - self.impact;
        let average = if moved.abs() < 1e-9 { 1.0 } else { (1.0 - libm::exp(-moved)) / moved };
        self.settle(Funds { shares: -shares, usdc: shares * price * average, ..Funds::default() })
    }

    /// Proceeds of selling `shares`, relative to their price now.
    pub fn slip(&self, shares: f64) -> f64 {
        let moved = shares / self.depth() + 0.01;
        (1.0 - libm::exp(-moved)) / moved
    }

    pub fn sell_crypto(&mut self, crypto: f64) -> Funds {
        let usdc = crypto * self.crypto / self.usdc;
        self.settle(Funds { crypto: -crypto, usdc, ..Funds::default() })
    }

    pub fn enter_circulation(&mut self, shares: f64) {
        self.paid_out += shares;
    }

    fn settle(&mut self, agent: Funds) -> Funds {
        self.funds += -agent;
        agent
    }
}
