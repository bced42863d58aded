//! The protocol owned by its DAO, with users, prices and markets.

use std::cell::Cell;
use std::collections::BTreeMap;

use cosmwasm_std::{Addr, Coin, CosmosMsg, Decimal, Order, from_json};
use cw_multi_test::Executor;
use cw_ownable::Ownership;
use cw20::AllowanceResponse;
use cw20_base::state::ALLOWANCES;
use mars_testing::Actor::{self, Attacker, Feeder, Guardian, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{self, Btc, Busd, Gold, Usdc, Xms};
use mars_testing::{Bill, Contract, DropList, Mars, Snapshot, USDM_USDC, Who, XMS_USDC, decimal};
use mars_types::fixed_income::{self, AccountResponse, LoanResponse};
use mars_types::governance::Choice;
use mars_types::oracle::{
    self, FeederRules, FeedsResponse, PoolRules, Report, SourceEntry, SourceUnchecked, SourcesResponse,
};
use mars_types::swap::PoolsResponse;
use mars_types::treasury;
use mars_types::treasury::PositionKind;
use mars_types::{
    Asset, Bps, Guardian as GuardianOf, Refusal, RefusalCode, membership, payments, staking, swap,
};

use super::action::{Action, Dice};
use super::drivers::{self, WITH_COINS};
use super::invariants::{self, State};
use super::{exit, launch};
use crate::totals::{self, assert_totals};

pub const ONE: u128 = 1_000_000;
pub const THOUSAND: u128 = 1_000 * ONE;
pub const MILLION: u128 = 1_000 * THOUSAND;
pub const DAY: u64 = 86_400;

/// Accounts that own and use tokens. [`Owner`] no longer owns any contract: it is the founder, with a large
/// amount of XMS.
pub const USERS: [Actor; 5] = [Trader, Minter, Keeper, Attacker, Owner];

/// USDC/BUSD, a stable pool for the treasury's idle assets.
pub const USDC_BUSD: u32 = 4;
const GOLD_USDC: u32 = 6;

/// Result of an action.
#[derive(Debug)]
pub enum Outcome {
    Done,
    Refused(Refusal),
    /// The action was not possible in this state.
    Idle,
}

impl<T> From<Result<T, Refusal>> for Outcome {
    fn from(result: Result<T, Refusal>) -> Self {
        match result {
            Ok(_) => Self::Done,
            Err(refusal) => Self::Refused(refusal),
        }
    }
}

/// How often an action had each result.
#[derive(Clone, Default)]
pub struct Tally {
    pub done: u64,
    pub idle: u64,
    pub refused: BTreeMap<RefusalCode, u64>,
    /// The greatest loss that it caused under each condition, in dollars.
    pub losses: BTreeMap<String, u128>,
}

/// State outside of the chain.
#[derive(Clone)]
struct Market {
    /// Market prices.
    market_price: BTreeMap<Token, Decimal>,
    /// Half the distance between the feeders, in basis points.
    spread: u64,
}

impl Tally {
    pub fn add(&mut self, other: &Self) {
        self.done += other.done;
        self.idle += other.idle;
        for (code, times) in &other.refused {
            *self.refused.entry(*code).or_default() += times;
        }
        for (condition, loss) in &other.losses {
            self.record(condition, *loss);
        }
    }

    pub fn record(&mut self, condition: &str, loss: u128) {
        let greatest = self.losses.entry(condition.into()).or_default();
        *greatest = loss.max(*greatest);
    }
}

pub struct World {
    pub mars: Mars,
    /// Owns every contract.
    pub dao: Addr,
    /// A second staking contract, which the DAO can add as a source of votes.
    pub annex: Addr,
    /// A mock of a contract that holds non-circulating XMS.
    pub holder: Addr,
    /// On a chain with coins: the bond, and a delegator of the treasury in another DAO.
    pub delegators: Vec<Addr>,
    /// Lists of airdrops.
    pub drops: Vec<DropList>,
    market: Market,
    /// Upper bound on each auction's elapsed seconds, by maturity, asset key and borrower.
    pub auctioned: BTreeMap<(u64, String, Addr), u64>,
    /// The state after the last action.
    pub seen: State,
    /// Whether the last action was by the guardian and not by the owner.
    pub guardian_acted: bool,
    /// Whether the current action has drawn a deadline in the past.
    is_late: Cell<bool>,
    beginning: (Snapshot, Market, State),
    pub tallies: BTreeMap<&'static str, Tally>,
    /// A log of the actions, if enabled.
    pub log: Option<Vec<String>>,
}

impl World {
    pub fn new() -> Self {
        let mut mars = Mars::builder().guardian_for(10 * 365 * DAY).build();
        mars.register(Xms, u128::MAX).unwrap();
        open_markets(&mut mars);
        let holder = mars.deploy_holder(MILLION);
        let annex = mars.store_code(Contract::Staking);
        let owner = mars.governance.to_string();
        let xms = mars.xms.to_string();
        let msg = staking::InstantiateMsg {
            owner,
            guardian: None,
            xms,
            collector: None,
            emission: None,
            params: None,
        };
        let annex = mars.app.instantiate_contract(annex, Owner.addr(), &msg, &[], "annex", None).unwrap();
        set_up_economy(&mut mars);
        price_by_pools(&mut mars);
        let drops = launch::begin(&mut mars);
        begin_income(&mut mars);
        mars.open_bridge();
        mars.owe_refund(&Minter.addr(), ONE);
        mars.hand_over();
        set_up_proposals(&mut mars);
        let market_price = Token::ALL.map(|token| (token, decimal(token.initial_price()))).into();
        let market = Market { market_price, spread: 0 };
        let (dao, seen) = (mars.governance.clone(), State::at(&mars));
        let beginning = (mars.snapshot(), market.clone(), seen.clone());
        let (guardian_acted, tallies, log) = (false, BTreeMap::new(), None);
        let auctioned = BTreeMap::new();
        Self {
            mars,
            dao,
            annex,
            holder,
            delegators: vec![],
            drops,
            market,
            auctioned,
            seen,
            guardian_acted,
            is_late: Cell::new(false),
            beginning,
            tallies,
            log,
        }
    }

    /// Resets everything except the tallies.
    pub fn reset(&mut self) {
        let (snapshot, market, state) = &self.beginning;
        self.mars.restore(snapshot);
        self.market = market.clone();
        self.seen = state.clone();
        self.auctioned.clear();
        // Only scenarios with coins deploy these.
        self.delegators.clear();
        for contract in [&mut self.mars.gateway, &mut self.mars.outbox, &mut self.mars.delegator] {
            *contract = Addr::unchecked("");
        }
    }

    /// Adds coins, the gateway, delegators, and a surplus for them to stake.
    fn open_coins(&mut self) {
        let mars = &mut self.mars;
        mars.open_coins();
        mars.open_gateway();
        mars.connect_gateway();
        mars.open_outbox(Trader, 5 * THOUSAND);
        mars.open_bond();
        mars.mint(Minter, Token::Defi, THOUSAND).unwrap();
        mars.fund_surplus(Owner, Usdc, 10 * THOUSAND).unwrap();
        let (venue, treasury) = (mars.deploy_other_dao(), mars.treasury.clone());
        self.delegators = vec![mars.delegator.clone(), mars.deploy_delegator(Token::Defi, &treasury, venue)];
        self.seen = State::at(mars);
    }

    /// A call or a bid adds at most an hour to an auction.
    pub fn count_auction_call(&mut self, date: u64, loan: &LoanResponse) {
        *self.auctioned.entry((date, loan.asset.key(), loan.borrower.clone())).or_default() += 3_600;
    }

    /// Runs a scenario, after which everybody withdraws everything.
    pub fn run(&mut self, life: &[Action]) {
        self.reset();
        let mut with_coins = WITH_COINS.iter().flat_map(|driver| driver.actions);
        if with_coins.any(|(name, _)| life.iter().any(|action| action.name == *name)) {
            self.open_coins();
        }
        for actions in life.chunks(totals::INTERVAL) {
            for action in actions {
                self.step(action);
            }
            assert_totals(&self.mars);
        }
        // The queries must agree with each other while the accounts are still full.
        self.mars.assert_invariants();
        let end = self.mars.snapshot();
        self.mars.advance(DAY);
        exit::assert_all_can_exit(self);
        self.mars.restore(&end);
        self.withdraw_everything();
    }

    /// Whatever happened and whatever is paused, everybody can exit: USDM is exchanged for the
    /// treasury's assets, claims are cancelled, liquidity is withdrawn, and stakes and rewards are
    /// paid.
    fn withdraw_everything(&mut self) {
        for who in USERS {
            let usdm = self.mars.usdm_of(who).min(self.mars.exit_window().left.u128());
            if let Err(refusal) = self.mars.claim_basket(who, usdm) {
                assert_eq!(refusal.code, RefusalCode::TooSmall, "{refusal}");
            }
        }
        for claim in self.claims() {
            self.mars.cancel_claim(&claim.owner, claim.id).unwrap();
        }
        self.withdraw_from_dates();
        launch::withdraw_liquidity(&mut self.mars);
        for who in USERS {
            for pool in self.pools() {
                let lp = self.mars.lp_of(who, pool.pool);
                if lp >= 1_000 {
                    self.mars.withdraw(who, pool.pool, lp).unwrap();
                }
            }
            let stake = self.mars.staker(who).stake.u128();
            if stake > 0 {
                self.mars.unstake(who, stake).unwrap();
            }
            if self.mars.owed(who) > 0 {
                self.mars.claim(who).unwrap();
            }
        }
        self.mars.advance(30 * DAY);
        for who in USERS {
            if !self.mars.staker(who).unbonding.is_empty() {
                self.mars.withdraw_stake(who).unwrap();
            }
        }
        launch::claim_all(&mut self.mars);
        assert_totals(&self.mars);
        self.mars.assert_invariants();
    }

    fn withdraw_from_dates(&mut self) {
        for date in self.mars.dates().dates.into_iter().map(|date| date.date) {
            for who in USERS {
                let query = fixed_income::QueryMsg::Account { date, address: who.addr().into_string() };
                let AccountResponse { units, .. } = self.mars.ask_fixed_income(&query);
                if units.u128() >= 1_000 {
                    let withdraw = fixed_income::ExecuteMsg::Withdraw { date, units, recipient: None };
                    self.mars.tell_fixed_income(who, &withdraw).unwrap();
                }
            }
        }
    }

    /// Executes an action and checks all invariants.
    pub fn step(&mut self, action: &Action) {
        let (contract, message) = action.name.split_once('/').unwrap();
        let driver = drivers::all().find(|driver| driver.contract == contract).unwrap();
        self.guardian_acted = false;
        self.is_late.set(false);
        let outcome = (driver.act)(self, message, &mut action.dice());
        if let Some(log) = &mut self.log {
            log.push(format!("{action}: {outcome:?}"));
        }
        self.count(action.name, &outcome);
        if let Outcome::Done = outcome {
            assert!(!driver.never.contains(&message), "this must never succeed");
            // A proposal only stores its messages.
            assert!(!self.is_late.get() || action.name == "governance/propose", "a late call succeeded");
            self.check_changes(action.name);
        } else {
            let changed = self.mars.app.storage().changed(&self.seen.storage);
            assert!(changed.is_empty(), "changed: {:?}", String::from_utf8_lossy(&changed.concat()));
            assert_eq!(self.mars.now(), self.seen.time);
        }
    }

    /// Checks all invariants after an action that succeeded.
    pub fn check_changes(&mut self, action: &str) {
        let before = std::mem::replace(&mut self.seen, State::at(&self.mars));
        invariants::check(self, action, &before);
    }

    /// Counts the result of an action. A refusal must have a code.
    pub fn count(&mut self, name: &'static str, outcome: &Outcome) {
        let tally = self.tallies.entry(name).or_default();
        match outcome {
            Outcome::Done => tally.done += 1,
            Outcome::Idle => tally.idle += 1,
            Outcome::Refused(refusal) => {
                let unforeseen = [RefusalCode::Chain, RefusalCode::Overflow, RefusalCode::NotConverged];
                assert!(!unforeseen.contains(&refusal.code), "{refusal}");
                *tally.refused.entry(refusal.code).or_default() += 1;
            }
        }
    }

    /// Sends messages in one transaction.
    pub fn tell(&mut self, who: impl Who, calls: impl IntoIterator<Item = CosmosMsg>) -> Outcome {
        let (who, calls) = (who.address(), Vec::from_iter(calls));
        if let Some(log) = &mut self.log {
            log.push(format!("  {who}: {calls:?}"));
        }
        self.mars.transact(who, calls).into()
    }

    /// Runs a call together with the steps that it needs, and undoes them all unless it succeeds.
    pub fn staged(&mut self, steps: impl FnOnce(&mut Self) -> Outcome) -> Outcome {
        let start = self.mars.snapshot();
        let outcome = steps(self);
        if !matches!(outcome, Outcome::Done) {
            self.mars.restore(&start);
        }
        outcome
    }

    /// Sends a message that only the owner and `also` are allowed to send. Others try and must be
    /// rejected.
    pub fn rule(
        &mut self,
        contract: &Addr,
        also: &[Addr],
        call: Option<CosmosMsg>,
        dice: &mut Dice,
    ) -> Outcome {
        let Some(call) = call else {
            return Outcome::Idle;
        };
        let owner = self.owner_of(contract);
        let roll = dice.below(8);
        let sender = match roll {
            0..=4 => owner.clone(),
            5 | 6 => dice.pick(also).unwrap_or(&owner).clone(),
            _ => {
                let anyone = [Attacker, Stranger, Keeper, Guardian, Feeder(0)].map(Actor::addr);
                let anyone = anyone.into_iter().chain([self.mars.treasury.clone(), self.dao.clone()]);
                let others: Vec<Addr> =
                    anyone.filter(|other| *other != owner && !also.contains(other)).collect();
                dice.pick(&others).unwrap().clone()
            }
        };
        let rightful = sender == owner || also.contains(&sender);
        self.guardian_acted = sender == Guardian.addr() && sender != owner;
        let outcome = self.tell(&sender, [call]);
        if !rightful {
            let Outcome::Refused(refusal) = &outcome else { panic!("{sender} is not the owner") };
            // A switch of something that does not exist cannot be used by anyone.
            use RefusalCode::{NotFound, NotListed, Unauthorized};
            assert!([NotFound, NotListed, Unauthorized].contains(&refusal.code), "{refusal}");
        }
        outcome
    }

    pub fn ownership(&self, contract: &Addr) -> Ownership<Addr> {
        self.raw(contract, "ownership").unwrap()
    }

    pub fn owner_of(&self, contract: &Addr) -> Addr {
        self.ownership(contract).owner.unwrap()
    }

    /// The guardian of a contract, if it has power now.
    pub fn guardian_of(&self, contract: &Addr) -> Option<Addr> {
        let guardian: GuardianOf = self.raw(contract, "guardian")?;
        (self.mars.now() < guardian.sunset).then_some(guardian.address)
    }

    pub fn raw<T: serde::de::DeserializeOwned>(&self, contract: &Addr, key: &str) -> Option<T> {
        let raw = self.mars.app.wrap().query_wasm_raw(contract, key.as_bytes()).unwrap()?;
        Some(from_json(raw).unwrap())
    }

    /// A user; the trader if the dice are zero.
    pub fn user(&self, dice: &mut Dice) -> Actor {
        *dice.pick(&USERS).unwrap()
    }

    /// Usually none, sometimes another recipient of the result.
    pub fn recipient(&self, dice: &mut Dice) -> Option<Addr> {
        let others = [Stranger, Keeper, Minter].map(Actor::addr);
        if dice.once_in(6) { dice.pick(&others).cloned() } else { None }
    }

    /// A deadline, usually in an hour, sometimes now or a second ago. In the last case, the action must fail.
    pub fn deadline(&self, dice: &mut Dice) -> u64 {
        match dice.below(16) {
            0..=11 => self.mars.now() + 3_600,
            12..=14 => self.mars.now(),
            _ => {
                self.is_late.set(true);
                self.mars.now() - 1
            }
        }
    }

    pub fn usdm(&self) -> Asset {
        Asset::Cw20(self.mars.usdm.clone())
    }

    /// Assets traded on the market.
    pub fn assets(&self) -> Vec<Asset> {
        Token::ALL.map(|token| self.mars.asset(token)).into_iter().chain([self.usdm()]).collect()
    }

    /// Market price in US dollars per whole token. USDM should be worth one.
    pub fn market_price(&self, token: Token) -> Decimal {
        self.market.market_price[&token]
    }

    pub fn set_market_price(&mut self, token: Token, price: Decimal, spread: u64) {
        self.market.market_price.insert(token, price);
        self.market.spread = spread;
    }

    pub fn pools(&self) -> Vec<swap::PoolResponse> {
        let query = swap::QueryMsg::Pools { start_after: None, limit: Some(30) };
        self.mars.ask_swap::<PoolsResponse>(&query).pools
    }

    /// Owner, spender and amount of every allowance of a token.
    pub fn allowances(&self, token: &Addr) -> Vec<((Addr, Addr), AllowanceResponse)> {
        let storage = self.mars.app.contract_storage(token);
        let entries = ALLOWANCES.range(&*storage, None, None, Order::Ascending);
        entries.map(Result::unwrap).collect()
    }

    pub fn sources(&self) -> Vec<SourceEntry> {
        let query = oracle::QueryMsg::Sources { start_after: None, limit: Some(40) };
        self.mars.ask_oracle::<SourcesResponse>(&query).sources
    }

    /// The report of one feeder. The first of three is below the market price, the last above it.
    pub fn report(&self, token: Token, feeder: usize) -> Report {
        let bps = 10_000 + u64::try_from(feeder.min(2)).unwrap() * self.market.spread - self.market.spread;
        let price = self.market_price(token) * Decimal::bps(bps);
        Report { asset: self.mars.unchecked(token), price, time: self.mars.now() }
    }

    /// Reports the prices of all feeders that did not report in this second.
    pub fn feed(&mut self) {
        let now = self.mars.now();
        let sources = self.sources();
        let mut reports: BTreeMap<Addr, Vec<Report>> = BTreeMap::new();
        for token in Token::ALL {
            let asset = self.mars.asset(token);
            let Some(entry) = sources.iter().find(|entry| entry.asset == asset) else { continue };
            let Some((feeders, _)) = entry.source.feeders() else { continue };
            let said: FeedsResponse = self.mars.ask_oracle(&oracle::QueryMsg::Feeds { asset: asset.into() });
            let spoke = |feeder| said.feeds.iter().any(|said| said.feeder == feeder && said.time == now);
            for (number, feeder) in feeders.iter().enumerate().filter(|(_, feeder)| !spoke(*feeder)) {
                reports.entry(feeder.clone()).or_default().push(self.report(token, number));
            }
        }
        for (feeder, reports) in reports {
            self.mars.tell_oracle(&feeder, &oracle::ExecuteMsg::Feed { reports }).unwrap();
        }
    }

    /// The source set by the deployment.
    pub fn usual_source(&self, asset: &Asset) -> SourceUnchecked {
        usual_source(&self.mars, asset)
    }

    pub fn claims(&self) -> Vec<treasury::ClaimEntry> {
        let query = treasury::QueryMsg::Claims { owner: None, start_after: None, limit: Some(30) };
        self.mars.ask_treasury::<treasury::ClaimsResponse>(&query).claims
    }
}

/// USDM is priced by its pool, XMS and gold by their pools guarded by feeders, everything else by feeders.
fn usual_source(mars: &Mars, asset: &Asset) -> SourceUnchecked {
    let pool = |pool| {
        let swap = mars.swap.to_string();
        SourceUnchecked::Twap { swap, pools: vec![pool], rules: PoolRules::default() }
    };
    let feeders = SourceUnchecked::Feeders { feeders: feeders(3), rules: FeederRules::default() };
    if *asset == Asset::Cw20(mars.usdm.clone()) {
        return pool(USDM_USDC);
    }
    let guarded =
        [(Xms, XMS_USDC), (Gold, GOLD_USDC)].into_iter().find(|(token, _)| mars.asset(*token) == *asset);
    match guarded {
        Some((_, id)) => SourceUnchecked::Guarded { sources: vec![pool(id), feeders], bound: Bps(500) },
        None => feeders,
    }
}

/// Addresses of the first `count` feeders.
pub fn feeders(count: usize) -> Vec<String> {
    (0..count).map(|number| Feeder(number).addr().into_string()).collect()
}

/// Creates XMS/USDC, USDM/USDC stable, XMS/USDM, USDC/BUSD stable, USDM/USDC/BUSD stable, GOLD/USDC and
/// XMS/BUSD. Every user has some USDM and some liquidity.
fn open_markets(mars: &mut Mars) {
    mars.open_pools();
    mars.mint(Minter, Busd, 100 * THOUSAND).unwrap();
    mars.mint(Minter, Usdc, 150 * THOUSAND).unwrap();
    for who in [Trader, Keeper, Attacker, Owner] {
        mars.give_usdm(Minter, who, 50 * THOUSAND);
    }
    let usdm = Asset::Cw20(mars.usdm.clone());
    let [xms, usdc, busd, gold] = [Xms, Usdc, Busd, Gold].map(|token| mars.asset(token));
    mars.create_pool(&[xms.clone(), usdm.clone()]);
    assert_eq!(mars.create_stable(200, &[usdc.clone(), busd.clone()]), USDC_BUSD);
    mars.create_stable(100, &[usdm, usdc.clone(), busd.clone()]);
    mars.create_pool(&[gold, usdc]);
    mars.create_pool(&[xms, busd]);
    mars.provide(Trader, 3, &[80 * THOUSAND, 20 * THOUSAND]).unwrap();
    mars.provide(Keeper, USDC_BUSD, &[MILLION, MILLION]).unwrap();
    mars.provide(Minter, 5, &[20 * THOUSAND; 3]).unwrap();
    mars.provide(Keeper, 6, &[Gold.units(300), 600 * THOUSAND]).unwrap();
    mars.provide(Attacker, 7, &[MILLION, 250 * THOUSAND]).unwrap();
    for who in [Trader, Attacker, Minter] {
        mars.provide(who, XMS_USDC, &[200 * THOUSAND, 50 * THOUSAND]).unwrap();
        mars.provide(who, USDM_USDC, &[5 * THOUSAND, 5 * THOUSAND]).unwrap();
    }
}

/// Hands the contracts over to the DAO and its heir, and sets up positions, the registry of non-circulating
/// XMS, the path of fees to stakers, and stakes.
fn set_up_economy(mars: &mut Mars) {
    let dao = mars.governance.clone();
    mars.give(Owner, &dao, Xms, MILLION);
    mars.give(Owner, Stranger, Xms, MILLION);
    mars.connect_collector();
    for (pool, kind) in
        [(USDM_USDC, PositionKind::Usdm), (XMS_USDC, PositionKind::Xms), (USDC_BUSD, PositionKind::Yield)]
    {
        mars.register_position(pool, kind).unwrap();
    }
    let add = [&mars.staking, &mars.collector].map(Addr::to_string).into();
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::UpdateNonCirculating { add, remove: vec![] }).unwrap();
    mars.fund_emission();
    for (who, millions) in [(Owner, 150), (Trader, 60), (Minter, 20), (Keeper, 5), (Attacker, 4)] {
        mars.stake(who, millions * MILLION).unwrap();
    }
    mars.advance_fresh(DAY);
    let [usdc, usdm] = [mars.asset(Usdc), Asset::Cw20(mars.usdm.clone())];
    let xms = mars.asset(Xms);
    let last = mars_testing::hop(XMS_USDC, &xms);
    mars.set_route(&usdc, vec![last.clone()]).unwrap();
    mars.set_route(&usdm, vec![mars_testing::hop(USDM_USDC, &usdc), last]).unwrap();
}

/// Maturities with loans and lenders, tokens of which some are equipped or have unclaimed rewards,
/// and a shop.
fn begin_income(mars: &mut Mars) {
    mars.accept_collateral();
    for date in mars.dates().can_open {
        mars.provide_term(Minter, date, 5 * THOUSAND).unwrap();
        mars.borrow(Trader, date, Coin::new(5 * THOUSAND, "uusdc"), 2 * THOUSAND).unwrap();
        mars.borrow(Minter, date, Coin::new(Btc.units(1) / 40, "sats"), THOUSAND).unwrap();
        for who in [Minter, Trader] {
            mars.lend(who, date, 200 * ONE).unwrap();
        }
    }
    mars.connect_membership();
    for who in USERS {
        for drop in [1, 3, 3] {
            let mint = membership::ExecuteMsg::Mint { drop, proof: None, limit: None };
            mars.tell_membership(who, &mint).unwrap();
        }
        let token_id = mars.tokens_of(who).remove(0);
        mars.tell_membership(who, &membership::ExecuteMsg::Wear { token_id }).unwrap();
    }
    let reward = membership::Cw20HookMsg::Reward { drop: 1, each: ONE.into(), until: mars.now() + 7 * DAY };
    let (contract, all) = (mars.membership.clone(), u128::try_from(USERS.len()).unwrap() * ONE);
    mars.send_xms(Owner, &contract, all, &reward).unwrap();
    let keys = vec![mars.till_key()];
    let open = payments::ExecuteMsg::OpenMerchant { name: "Mars Cafe".into(), payout: None, keys };
    mars.tell_payments(Keeper, &open).unwrap();
}

/// Submits three proposals supported by the founder: two in voting, and one that can be queued.
fn set_up_proposals(mars: &mut Mars) {
    let poke = mars.call(&mars.treasury, &treasury::ExecuteMsg::Poke {});
    for who in [Minter, Trader, Keeper] {
        let proposal = mars.propose(who, Bill::of(vec![poke.clone()])).unwrap();
        mars.advance(DAY);
        mars.vote(Owner, proposal, Choice::For).unwrap();
        mars.advance(2 * DAY);
    }
    // After days without reports, pools provide prices from the second block on.
    mars.advance_fresh(180);
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
}

/// Prices XMS, gold and USDM by their pools, which are a day old.
fn price_by_pools(mars: &mut Mars) {
    for asset in [mars.asset(Xms), mars.asset(Gold), Asset::Cw20(mars.usdm.clone())] {
        let source = usual_source(mars, &asset);
        mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset: asset.into(), source }).unwrap();
    }
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
}
