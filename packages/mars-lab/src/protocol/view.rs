//! The state visible to agents. Pools update immediately, and the treasury after each keeper run.

use mars_testing::Token::{Btc, Defi, Eth, Usdc, Xms};
use mars_types::oracle::{self, Market};
use mars_types::treasury::{Level, MintReceipt, QueryMsg};
use mars_types::{Asset, Simulation};

use super::keepers::dollars_at_start;
use super::{Funds, Protocol, USDM_POOL, XMS_POOL, uint, units, whole};
use crate::coin::{Exit, Redemption};
use crate::curve::StablePool;

/// Amount of the simulated exit and mint.
const SAMPLE: f64 = 1_000.0;
/// XMS paid by an exit is sold minutes later, slightly below its price.
const XMS_DISCOUNT: f64 = 0.97;

impl Protocol {
    pub(super) fn refresh_pools(&mut self) {
        for pool in [XMS_POOL, USDM_POOL] {
            self.refresh_pool(pool);
        }
    }

    pub(super) fn refresh_pool(&mut self, pool: u32) {
        let reserves = self.bench.reserves(pool);
        let (base, usdc) = (whole(reserves[0]), whole(reserves[1]));
        let view = &mut self.view;
        if pool == USDM_POOL {
            view.pool = StablePool { coins: base, usdc };
            view.price = view.pool.price();
            return;
        }
        (view.share_price, view.share_usdc) = (usdc / base, usdc);
        // Redemption never pays XMS below its spot price.
        if let Some(redemption) = &mut view.redemption {
            redemption.shares = redemption.shares.min(self.redeemed / view.share_price);
        }
    }

    pub(super) fn refresh_treasury(&mut self) {
        let (solvency, epoch) = (self.bench.solvency(), self.bench.epoch());
        let window = self.bench.exit_window();
        self.view.owned = whole(solvency.user_owned);
        self.view.assets = self.assets();
        self.view.reserve = whole(solvency.reserve);
        self.view.queue = whole(solvency.queue);
        let room = whole(epoch.room).min(whole(epoch.mint_limit.level));
        self.view.room = if room >= SAMPLE && self.can_mint() { room } else { 0.0 };
        self.view.recovery = solvency.recovery.is_some();
        self.view.shared_out = self.view.recovery && window.fee.0 == 0;
        let now = whole(epoch.epoch_budget.level).min(whole(epoch.day_budget.level));
        let daily = whole(epoch.day_budget.capacity);
        self.view.redemption = if self.view.recovery {
            None
        } else {
            match self.market() {
                Some(market) => {
                    let price = market.payout_price().atomics().u128() as f64 / 1e18;
                    let now = if self.view.queue > 0.0 { 0.0 } else { now };
                    Some(Redemption { usdc: 0.0, shares: self.redeemed / price, now, daily })
                }
                // Redemption needs a price.
                None => self.view.redemption.map(|last| Redemption { now: 0.0, ..last }),
            }
        };
        self.view.exit = self.exit_pays().map(|pays| Exit { pays, left: whole(window.left) });
    }

    /// Minting also closes in recovery, without prices, and while feeders report USDC off its peg.
    fn can_mint(&self) -> bool {
        let (asset, amount) = (self.bench.unchecked(Usdc), uint(SAMPLE));
        let query = QueryMsg::SimulateMint { asset, amount, min_out: None, deadline: None };
        self.bench.ask_treasury::<Simulation<MintReceipt>>(&query).receipt.is_some()
    }

    /// The market of XMS if redemption can use it.
    fn market(&self) -> Option<Market> {
        let question = oracle::QueryMsg::Prices { assets: vec![], market: Some(self.bench.unchecked(Xms)) };
        let answer: oracle::PricesResponse = self.bench.ask_oracle(&question);
        answer.market.and_then(|market| market.market).filter(|market| !market.stress)
    }

    /// Market value of the treasury's assets, including the USDC that it could withdraw from the USDM pool now.
    /// Its position in the XMS pool is not backing.
    fn assets(&self) -> f64 {
        let held: f64 = self
            .bench
            .assets()
            .iter()
            .filter(|entry| entry.level != Level::Xms)
            .map(|entry| self.worth(&entry.asset, entry.held.u128()))
            .sum();
        let book = self.bench.swap_pool(USDM_POOL);
        let lp = self.bench.balance_of(&self.bench.treasury, &Asset::Cw20(book.lp_token));
        let placed = self.view.pool.usdc * lp as f64 / book.lp_supply.u128().max(1) as f64;
        held + placed * self.prices.usdc
    }

    /// Market value in dollars, whatever feeders report.
    fn worth(&self, asset: &Asset, units: u128) -> f64 {
        let token = [Usdc, Btc, Eth, Defi].into_iter().find(|token| self.bench.asset(*token) == *asset);
        token.map_or(0.0, |token| {
            let price = if token == Usdc { self.prices.usdc } else { self.prices.crypto };
            dollars_at_start(token, units as f64) * price
        })
    }

    /// USDC per coin according to the treasury's own simulation.
    fn exit_pays(&self) -> Option<f64> {
        let simulated = self.bench.simulate_basket(None, Some(units(SAMPLE)), self.any_basket());
        let paid = simulated.receipt?.paid;
        let xms = self.bench.asset(Xms);
        let worth = paid.iter().map(|paid| {
            if paid.asset == xms {
                whole(paid.amount) * self.view.share_price * self.prices.usdc * XMS_DISCOUNT
            } else {
                self.worth(&paid.asset, paid.amount.u128())
            }
        });
        Some(worth.sum::<f64>() / self.prices.usdc / SAMPLE)
    }

    /// Updates the view until the next epoch.
    pub(super) fn record_exit(&mut self, funds: Funds) {
        let view = &mut self.view;
        view.owned += funds.coins;
        view.assets -= funds.usdc * self.prices.usdc + funds.crypto * self.prices.crypto;
        if let Some(exit) = &mut view.exit {
            exit.left = (exit.left + funds.coins).max(0.0);
        }
    }
}
