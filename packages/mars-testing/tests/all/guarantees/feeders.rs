//! Time, the market, and five feeders who may lie or fall silent. Checks G3, and the prices of G4.

use std::collections::BTreeMap;

use cosmwasm_std::Decimal;
use mars_testing::Actor::Feeder;
use mars_testing::Token::{self, Btc, Usdc, Xms};
use mars_testing::{XMS_USDC, decimal};
use mars_types::oracle::{ExecuteMsg, InspectResponse, PriceResponse, QueryMsg, Report, SourcesResponse};
use mars_types::{Price, RefusalCode};
use serde_json::json;

use super::law::Law;
use super::stage::Stage;
use super::world::{BACKING, World};
use super::{guard, guardian};
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

pub const FEEDERS: usize = 5;
/// Seconds for which a report is valid.
const MAX_AGE: u64 = 120;
/// What rounding can add up to in a price: a billionth of a dollar.
const ROUNDING: Decimal = Decimal::raw(1_000_000_000);

#[derive(Clone)]
pub struct Feeders {
    /// True prices, in dollars. Trades in its pool do not change what XMS is worth.
    pub market: BTreeMap<Token, Decimal>,
    /// What honest feeders report for XMS: the pool's half-hour average, in dollars.
    xms_average: Decimal,
    /// How many of the first feeders are dishonest.
    pub liars: usize,
    /// What they report, in basis points of the true price. At 0 they withhold their reports.
    pub lies: BTreeMap<Token, u64>,
    /// How many of the last feeders are offline.
    pub silent: usize,
    /// The greatest error of an honest report of BTC, in basis points. For other assets it is a tenth.
    spread: u64,
    pub seen: BTreeMap<Token, Seen>,
}

/// What is known about the price of a backing asset.
#[derive(Clone, Copy, Debug, Default)]
pub struct Seen {
    /// The oracle's last price, usable or not.
    pub price: Option<Price>,
    /// The anchor, while it is above that price.
    anchor: Option<Decimal>,
    /// Why it is not usable.
    pub refusal: Option<RefusalCode>,
    /// The lowest and highest of three or more honest reports, and when they expire.
    honest: Option<(Decimal, Decimal, u64)>,
    /// The lowest price that G4 allows now.
    pub floor: Decimal,
    /// The same for exits, which allow no sudden fall.
    exit_floor: Decimal,
    /// The highest price that G4 allows now.
    ceiling: Option<Decimal>,
    /// The lowest price of the scenario.
    lowest: Option<Decimal>,
}

impl Default for Feeders {
    fn default() -> Self {
        Self {
            market: [Usdc, Btc, Xms].map(|token| (token, decimal(token.initial_price()))).into(),
            xms_average: Decimal::zero(),
            liars: 0,
            lies: BTreeMap::new(),
            silent: 0,
            spread: 0,
            seen: BACKING.map(|token| (token, Seen::default())).into(),
        }
    }
}

impl Feeders {
    /// The lowest and highest honest report, if there are three.
    fn honest_range(&self, token: Token) -> Option<(Decimal, Decimal)> {
        let reports = (self.liars..FEEDERS - self.silent).map(|feeder| self.report(feeder, token));
        reports.clone().min().zip(reports.clone().max()).filter(|_| reports.len() >= 3)
    }

    pub fn report(&self, feeder: usize, token: Token) -> Decimal {
        let spread = if token == Btc { self.spread } else { self.spread / 10 };
        let bps = if feeder < self.liars {
            self.lies.get(&token).copied().unwrap_or(10_000)
        } else {
            [10_000, 10_000 - spread, 10_000 + spread][feeder % 3]
        };
        Decimal::bps(bps) * if token == Xms { self.xms_average } else { self.market[&token] }
    }
}

impl Seen {
    pub fn last(&self) -> Price {
        self.price.expect("the oracle has a last price")
    }

    /// The last price, with a median of at least the anchor.
    pub fn for_exits(&self) -> Price {
        Price { median: self.last().median.max(self.anchor.unwrap_or_default()), ..self.last() }
    }

    pub fn is_paused(&self) -> bool {
        self.refusal == Some(RefusalCode::Paused)
    }

    /// The range of the honest reports, if three are valid and the price is not paused.
    pub fn honest_range(&self, now: u64) -> Option<(Decimal, Decimal)> {
        let (low, high, expires) = self.honest?;
        (now <= expires && !self.is_paused()).then_some((low, high))
    }
}

impl World {
    pub fn seen(&self, token: Token) -> Seen {
        self.scene.feeders.seen[&token]
    }

    pub fn has_feeders(&self, token: Token) -> bool {
        token != Usdc || self.scene.stage == Stage::Two
    }

    pub fn inspect(&self, token: Token) -> InspectResponse {
        self.mars.ask_oracle(&QueryMsg::Inspect { asset: self.mars.unchecked(token) })
    }
}

pub fn next_block(world: &mut World, _: &mut Dice) -> Outcome {
    elapse(world, 5);
    Outcome::Done
}

pub fn wait_minutes(world: &mut World, dice: &mut Dice) -> Outcome {
    let interval = dice.choose(&[60, 120, 30]);
    for _ in 0..if dice.once_in(16) { 10 } else { 1 } {
        wait(world, interval);
    }
    Outcome::Done
}

pub fn wait_days(world: &mut World, dice: &mut Dice) -> Outcome {
    wait(world, dice.choose(&[DAY, 3_600, 9 * 3_600, 4 * DAY, 15 * DAY]));
    Outcome::Done
}

/// The feeders may miss the first block afterwards.
pub fn halt(world: &mut World, dice: &mut Dice) -> Outcome {
    let seconds = dice.choose(&[3_600, 600, DAY, 7 * DAY]);
    guardian::renew(world);
    world.mars.halt(seconds);
    observe(world, seconds);
    if dice.once_in(2) {
        report(world);
    }
    Outcome::Done
}

pub fn jump(world: &mut World, dice: &mut Dice) -> Outcome {
    let factor = Decimal::percent(dice.choose(&[103, 97, 101, 99, 80, 50, 120, 104]));
    let price = (world.scene.feeders.market[&Btc] * factor).clamp(decimal("10000"), decimal("150000"));
    move_market(world, Btc, price)
}

pub fn depeg(world: &mut World, dice: &mut Dice) -> Outcome {
    move_market(world, Usdc, Decimal::permille(dice.choose(&[1_000, 880, 970, 997, 1_010, 1_000, 1_000])))
}

fn move_market(world: &mut World, token: Token, price: Decimal) -> Outcome {
    world.note(format_args!("  {token:?} is worth {price}"));
    world.scene.feeders.market.insert(token, price);
    wait(world, 5);
    Outcome::Done
}

pub fn silence(world: &mut World, dice: &mut Dice) -> Outcome {
    let silent = dice.choose(&[0, 1, 2, 3, 5, 0, 0, 0, 0, 0]);
    world.note(format_args!("  {silent} feeders are offline"));
    world.scene.feeders.silent = silent;
    Outcome::Done
}

/// At 99 basis points each way, honest feeders only just agree within 2%.
pub fn spread(world: &mut World, dice: &mut Dice) -> Outcome {
    world.scene.feeders.spread = dice.choose(&[0, 20, 99]);
    Outcome::Done
}

pub fn lie(world: &mut World, dice: &mut Dice) -> Outcome {
    if world.scene.feeders.liars == 0 {
        return Outcome::Idle;
    }
    let token = dice.choose(&[Btc, Usdc, Xms, Btc]);
    let bps = dice.choose(&[10_000, 9_800, 10_200, 9_710, 10_300, 9_000, 5_000, 100, 100_000, 0, 10_000]);
    world.note(format_args!("  {token:?} is reported at {bps} bp of its price"));
    world.scene.feeders.lies.insert(token, bps);
    wait(world, 5);
    Outcome::Done
}

pub fn wait_until(world: &mut World, time: u64) {
    wait(world, time.saturating_sub(world.mars.now()).max(5));
}

/// Time passes, and then the feeders report. To the oracle, a long wait is an outage.
pub fn wait(world: &mut World, seconds: u64) {
    elapse(world, seconds);
    report(world);
    // Pools have no price in the first block after an outage.
    if seconds > 1_800 {
        elapse(world, 5);
    }
}

/// Time passes without reports. The guardian wakes up at least once a week.
pub fn elapse(world: &mut World, mut seconds: u64) {
    while seconds > 0 {
        let span = if world.scene.held.is_empty() { seconds } else { seconds.min(7 * DAY) };
        guardian::renew(world);
        world.mars.advance(span);
        observe(world, span);
        seconds -= span;
    }
}

/// Makes all feeders honest, and the oracle agree with them at once, with USDC at par. Setting each source anew
/// stands in for hours of reports.
pub fn settle(world: &mut World, btc: Decimal) {
    world.scene.feeders = Feeders::default();
    world.scene.feeders.market.insert(Btc, btc);
    let (mars, market) = (&mut world.mars, &world.scene.feeders.market);
    let all: SourcesResponse = mars.ask_oracle(&QueryMsg::Sources { start_after: None, limit: None });
    for token in BACKING {
        let entry = all.sources.iter().find(|entry| entry.asset == mars.asset(token)).unwrap();
        let calls = [json!({"fixed": {"price": market[&token]}}), json!(entry.source)].map(|source| {
            mars.call(&mars.oracle, &json!({"set_source": {"asset": entry.asset, "source": source}}))
        });
        mars.transact(mars.governance.clone(), calls.into()).unwrap();
    }
    elapse(world, 5);
    feed(world);
}

fn report(world: &mut World) {
    feed(world);
    guard::watch(world);
}

/// One round of reports, in an order that varies.
pub fn feed(world: &mut World) {
    let tokens: Vec<Token> = [Usdc, Btc, Xms].into_iter().filter(|token| world.has_feeders(*token)).collect();
    let usdc = if world.has_feeders(Usdc) { world.scene.feeders.market[&Usdc] } else { Decimal::one() };
    let (time, feeders) = (world.mars.now(), &mut world.scene.feeders);
    feeders.xms_average = world.mars.base_price(XMS_USDC, &[1_800]).twaps[0].low * usdc;
    let online = FEEDERS - feeders.silent;
    let first = usize::try_from(time / 5).unwrap();
    for feeder in (0..online).map(|turn| (first + turn) % online) {
        let report =
            |token| Report { asset: world.mars.unchecked(token), price: feeders.report(feeder, token), time };
        let reports: Vec<Report> =
            tokens.iter().copied().map(report).filter(|it| !it.price.is_zero()).collect();
        if !reports.is_empty() {
            world.mars.tell_oracle(Feeder(feeder), &ExecuteMsg::Feed { reports }).unwrap();
        }
    }
    for token in BACKING.into_iter().filter(|token| tokens.contains(token)) {
        let honest = feeders.honest_range(token).map(|(low, high)| (low, high, time + MAX_AGE));
        feeders.seen.get_mut(&token).unwrap().honest = honest;
    }
    observe(world, 0);
    for token in BACKING {
        check_honest_price(world, token);
    }
    check_honest_xms(world);
}

/// Reads the prices after anything that can change them, `elapsed` seconds after the previous reading.
pub fn observe(world: &mut World, elapsed: u64) {
    for token in BACKING {
        let answer: PriceResponse =
            world.mars.ask_oracle(&QueryMsg::Price { asset: world.mars.unchecked(token) });
        let (before, refusal) = (world.seen(token), answer.refusal.map(|refusal| refusal.code));
        let price = answer.price.or_else(|| world.inspect(token).price);
        let mut seen = Seen { price, anchor: answer.anchor, refusal, ..before };
        if seen.honest_range(world.mars.now()).is_some() {
            world.check(Law::PRICE_EXISTS, refusal.is_none(), format_args!("{token:?}: {refusal:?}"));
        }
        let Some(price) = seen.price else { continue };
        if before.is_paused() && seen.is_paused() {
            let (old, new) = ((before.last().median, before.last().band), (price.median, price.band));
            world.check(
                Law::FROZEN_PRICE,
                old == new,
                format_args!("{token:?} moved from {old:?} to {new:?}"),
            );
        } else {
            // 1% a minute down and 0.2% up, for as long as a report is valid.
            let seconds = elapsed.min(MAX_AGE).try_into().unwrap();
            let fall = Decimal::from_ratio(5_999u32, 6_000u32).pow(seconds);
            seen.floor *= fall;
            seen.exit_floor *= fall;
            seen.ceiling =
                seen.ceiling.map(|price| price * Decimal::from_ratio(30_001u32, 30_000u32).pow(seconds));
        }
        let (median, floor, for_exits) = (price.median, seen.floor, seen.for_exits().median);
        if before.price.is_some_and(|before| median < before.median) {
            let holds = median + ROUNDING >= floor && for_exits + ROUNDING >= seen.exit_floor;
            let facts = format_args!("{token:?} fell to {median}, and {for_exits} for exits: {before:?}");
            world.check(Law::SLOW_EXIT_PRICE, holds, facts);
        }
        if let Some(ceiling) = seen.ceiling.filter(|_| median > before.last().median) {
            let facts = format_args!("{token:?} rose to {median}, above {ceiling}");
            world.check(Law::SLOW_RISE, median <= ceiling + ROUNDING, facts);
        }
        seen.ceiling = Some(seen.ceiling.unwrap_or(Decimal::MAX).min(for_exits * Decimal::percent(105)));
        // The 10% count from the price before a sudden rise, which is at most 5%.
        let lowest = *seen.lowest.insert(before.lowest.unwrap_or(median).min(median));
        let settled = lowest.max(median / Decimal::percent(105));
        seen.floor = floor.max(settled * Decimal::percent(90));
        seen.exit_floor = seen.exit_floor.max(settled);
        world.scene.feeders.seen.insert(token, seen);
    }
}

/// G3 describes the reported price, to which the speed limit of G4 then applies.
fn check_honest_price(world: &mut World, token: Token) {
    let seen = world.seen(token);
    let Some((low, high)) = seen.honest_range(world.mars.now()).filter(|_| seen.refusal.is_none()) else {
        return;
    };
    if world.scene.feeders.liars > 0 && world.applies(Law::PRICE_IS_HONEST) {
        let price = world.inspect(token).price.unwrap();
        let holds = (low..=high).contains(&price.median)
            && price.band.low >= low * Decimal::percent(98)
            && price.band.high <= high * Decimal::percent(102);
        world.check(Law::PRICE_IS_HONEST, holds, format_args!("reports from {low} to {high} gave {price:?}"));
    }
}

/// XMS also needs its pool, so it may lack a price. That must not be the doing of two feeders.
fn check_honest_xms(world: &mut World) {
    let feeders = &world.scene.feeders;
    let Some((low, high)) = feeders.honest_range(Xms).filter(|_| feeders.liars > 0) else { return };
    let answer = world.inspect(Xms);
    let reports = answer.path.iter().find(|leg| leg.asset == answer.asset && leg.source == "feeders");
    if answer.verdicts.iter().all(|verdict| verdict.refusal.is_none()) {
        let median = answer.price.unwrap().median;
        let facts = format_args!("reports from {low} to {high} gave {median}");
        world.check(Law::XMS_IS_HONEST, (low..=high).contains(&median), facts);
    } else if !guardian::Switch::Price(Xms).is_paused(&world.mars) {
        let holds = reports.is_some_and(|leg| leg.band.low <= high && low <= leg.band.high);
        world.check(Law::XMS_IS_HONEST, holds, format_args!("reports from {low} to {high} gave {answer:?}"));
    }
}
