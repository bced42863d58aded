//! Small models of other stablecoins, with pools of the same size and the same agents.

use std::collections::VecDeque;

use crate::coin::{Agent, Coin, Exit, Funds, Prices, Redemption, View};
use crate::curve::StablePool;
use crate::scenario::Start;

const SWAP_FEE: f64 = 0.003;
/// What UST's backers could spend on its peg, as a share of all coins: about $3 bn for 18.7 bn.
const UST_RESERVE: f64 = 0.16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// This protocol in 2021: redeems for XMS at a slow average, without limits, queue or recovery.
    Mars2021,
    /// Redeems for $0.75 in USDC and $0.25 in new share tokens at a 10-minute average.
    Iron,
    /// Redeems for $1 in new share tokens, limited by a virtual pool in proportion to Terra's. Its backers
    /// buy coins for $1 until their reserve is spent.
    Ust,
    /// Redeems for $0.995 of its assets, as FEI did from September 2021.
    Fei,
    /// A peg stability module, as DAI has: exchanges coins and USDC one for one, without a fee or a limit.
    Dai,
}

impl Kind {
    pub const ALL: [Self; 5] = [Self::Mars2021, Self::Iron, Self::Ust, Self::Fei, Self::Dai];

    pub fn name(self) -> &'static str {
        match self {
            Self::Mars2021 => "Mars 2021",
            Self::Iron => "IRON",
            Self::Ust => "UST",
            Self::Fei => "FEI",
            Self::Dai => "DAI",
        }
    }

    /// USDC that the vault pays for a coin, if it pays in USDC alone.
    fn pays(self) -> Option<f64> {
        match self {
            Self::Dai | Self::Ust => Some(1.0),
            Self::Fei => Some(0.995),
            Self::Mars2021 | Self::Iron => None,
        }
    }
}

pub struct Rival {
    kind: Kind,
    view: View,
    /// Supply of coins, and circulating share tokens.
    coins: f64,
    shares: f64,
    /// Share tokens in their pool.
    pooled_shares: f64,
    /// USDC held outside of pools, now and at the start.
    vault: f64,
    initial_vault: f64,
    /// Seconds since the start.
    now: f64,
    /// Prices of the share token with the time from which they applied, for averages.
    past: VecDeque<(f64, f64)>,
    /// UST: coins recently taken by the virtual pool, and its size.
    taken: f64,
    base: f64,
    /// Share of the initial liquidity that is still there.
    liquidity: f64,
}

impl Rival {
    pub fn new(kind: Kind, start: &Start) -> Self {
        let side = start.pool_users + start.pool_treasury;
        let vault = match kind {
            Kind::Ust => UST_RESERVE * start.usdm,
            Kind::Iron => 0.75 * start.usdm,
            Kind::Mars2021 | Kind::Fei | Kind::Dai => start.usdm,
        };
        let view = View {
            pool: StablePool { coins: side, usdc: side },
            share_usdc: start.xms_pool,
            reserve: if kind == Kind::Mars2021 { start.reserve } else { 0.0 },
            pays_assets: matches!(kind, Kind::Iron | Kind::Fei | Kind::Dai),
            ..View::default()
        };
        let mut rival = Self {
            kind,
            view,
            coins: start.usdm,
            shares: start.xms_circulating,
            pooled_shares: start.xms_pool / start.xms_price,
            vault,
            initial_vault: vault,
            now: 0.0,
            past: VecDeque::from([(-1e9, start.xms_price)]),
            taken: 0.0,
            // 50 M SDR for 18.7 bn UST.
            base: 0.0036 * start.usdm,
            liquidity: 1.0,
        };
        rival.refresh();
        rival
    }

    /// Average price of the share token over the last `window` seconds.
    fn average(&self, window: f64) -> f64 {
        let (from, mut sum, mut until) = (self.now - window, 0.0, self.now);
        for (time, price) in self.past.iter().rev() {
            let since = time.max(from);
            sum += price * (until - since);
            until = since;
            if *time <= from {
                break;
            }
        }
        sum / window
    }

    /// Recomputes what agents see.
    fn refresh(&mut self) {
        let (view, kind) = (self.view, self.kind);
        let share_price = view.share_usdc / self.pooled_shares;
        let owned = self.coins;
        let assets = match kind {
            // What holders regarded as backing: share tokens worth more than the coins.
            Kind::Ust => (share_price * self.shares / owned.max(1.0) - 1.0).clamp(0.0, 1.0) * owned,
            _ => self.vault,
        };
        let slow = self.average(1_200.0);
        let redemption = match kind {
            Kind::Ust => {
                let paid = (self.base / (self.base + self.taken)).powi(2).min(0.995);
                Some((0.0, paid / share_price, 0.05 * self.base))
            }
            Kind::Iron if self.vault > 1.0 && share_price > 1e-7 => {
                Some((0.75 * 0.996, 0.25 * 0.996 / self.average(600.0), self.vault / 0.75))
            }
            Kind::Mars2021 if view.reserve > 1.0 => Some((0.0, 0.999 / slow, view.reserve * slow)),
            _ => None,
        };
        self.view = View {
            price: view.pool.price(),
            share_price,
            owned,
            assets,
            redemption: redemption.map(|(usdc, shares, now)| Redemption { usdc, shares, now, daily: now }),
            exit: kind.pays().map(|pays| Exit { pays, left: self.vault / pays }),
            room: match kind {
                Kind::Mars2021 => (slow * self.shares / 2.5 - owned).max(0.0),
                _ => f64::MAX,
            },
            ..view
        };
    }

    /// Withdraws this share of the liquidity from both pools, or adds it if negative.
    fn scale(&mut self, part: f64) -> Funds {
        let view = &mut self.view;
        let out = Funds {
            coins: view.pool.coins * part,
            usdc: (view.pool.usdc + view.share_usdc) * part,
            shares: self.pooled_shares * part,
            crypto: 0.0,
        };
        self.liquidity *= 1.0 - part;
        for side in [&mut view.pool.coins, &mut view.pool.usdc, &mut view.share_usdc, &mut self.pooled_shares]
        {
            *side *= 1.0 - part;
        }
        self.refresh();
        out
    }

    fn trade(&mut self, coins: f64, usdc: f64) -> Option<Funds> {
        self.refresh();
        Some(Funds { coins, usdc, ..Funds::default() })
    }

    fn trade_shares(&mut self, shares: f64, usdc: f64) -> Option<Funds> {
        self.pooled_shares -= shares;
        self.view.share_usdc -= usdc;
        self.refresh();
        Some(Funds { shares, usdc, ..Funds::default() })
    }
}

/// What a constant-product pool pays.
fn product(reserve: f64, paid: f64, asked: f64) -> f64 {
    let paid = paid * (1.0 - SWAP_FEE);
    asked * paid / (reserve + paid)
}

impl Coin for Rival {
    fn tick(&mut self, seconds: u64, _prices: &Prices) {
        let seconds = seconds as f64;
        self.past.push_back((self.now, self.view.share_price));
        self.now += seconds;
        while self.past.len() > 3 && self.past[1].0 < self.now - 3_600.0 {
            self.past.pop_front();
        }
        // The virtual pool recovers within 36 blocks of 6.5 seconds.
        self.taken *= libm::exp(-seconds / 234.0);
        self.refresh();
    }

    fn view(&self) -> &View {
        &self.view
    }

    fn sell(&mut self, _who: Agent, coins: f64) -> Option<Funds> {
        let pool = self.view.pool;
        let usdc = pool.sell(coins);
        self.view.pool = StablePool { coins: pool.coins + coins, usdc: pool.usdc - usdc };
        self.trade(-coins, usdc)
    }

    fn buy(&mut self, _who: Agent, usdc: f64) -> Option<Funds> {
        let pool = self.view.pool;
        let coins = pool.buy(usdc);
        self.view.pool = StablePool { coins: pool.coins - coins, usdc: pool.usdc + usdc };
        self.trade(coins, -usdc)
    }

    fn sell_shares(&mut self, _who: Agent, shares: f64) -> Option<Funds> {
        let usdc = product(self.pooled_shares, shares, self.view.share_usdc);
        self.trade_shares(-shares, usdc)
    }

    fn buy_shares(&mut self, _who: Agent, usdc: f64) -> Option<Funds> {
        let shares = product(self.view.share_usdc, usdc, self.pooled_shares);
        self.trade_shares(shares, -usdc)
    }

    fn mint(&mut self, _who: Agent, dollars: f64) -> Option<Funds> {
        let coins = dollars.min(self.view.room);
        let usdc = match self.kind {
            // The backers first sell the coins that they have bought.
            Kind::Ust => coins.min(self.initial_vault - self.vault),
            Kind::Iron => 0.75 * coins,
            Kind::Mars2021 | Kind::Fei | Kind::Dai => coins,
        };
        let shares = (coins - usdc) / self.view.share_price;
        self.coins += coins;
        self.shares -= shares;
        self.vault += usdc;
        self.refresh();
        Some(Funds { coins, usdc: -usdc, shares: -shares, crypto: 0.0 })
    }

    fn redeem(&mut self, _who: Agent, coins: f64, _queue: bool) -> Option<Funds> {
        let redemption = self.view.redemption?;
        let burned = coins.min(redemption.now);
        let (usdc, mut shares) = (redemption.usdc * burned, redemption.shares * burned);
        match self.kind {
            Kind::Ust => {
                let (base, taken) = (self.base, self.taken);
                let paid = base * base / (base + taken) - base * base / (base + taken + burned);
                shares = paid.min(0.995 * burned) / self.view.share_price;
                self.taken += burned;
            }
            Kind::Mars2021 => self.view.reserve -= shares,
            Kind::Iron | Kind::Fei | Kind::Dai => {}
        }
        self.coins -= burned;
        self.shares += shares;
        self.vault -= usdc;
        self.refresh();
        Some(Funds { coins: -burned, usdc, shares, crypto: 0.0 })
    }

    fn collect(&mut self, _who: Agent) -> Funds {
        Funds::default()
    }

    fn exit(&mut self, _who: Agent, coins: f64) -> Option<Funds> {
        let exit = self.view.exit?;
        let burned = coins.min(exit.left);
        self.coins -= burned;
        self.vault -= burned * exit.pays;
        self.trade(-burned, burned * exit.pays)
    }

    fn exit_queue(&mut self, _who: Agent) -> Funds {
        Funds::default()
    }

    fn waiting(&self, _who: Agent) -> f64 {
        0.0
    }

    fn withdraw_liquidity(&mut self, part: f64) -> Funds {
        // A fifth stays unless the scenario withdraws it.
        if self.liquidity <= 0.2 && part <= 0.2 {
            return Funds::default();
        }
        self.scale(part)
    }

    fn provide_liquidity(&mut self, part: f64) -> Funds {
        let missing = 1.0 - self.liquidity;
        if missing < 1e-9 {
            return Funds::default();
        }
        self.scale(-part.min(missing) / self.liquidity.max(0.01))
    }

    fn held_by_agents(&self) -> Funds {
        let view = self.view();
        Funds {
            coins: self.coins - view.pool.coins,
            usdc: -(self.vault + view.pool.usdc + view.share_usdc),
            shares: self.shares - self.pooled_shares,
            crypto: 0.0,
        }
    }
}
