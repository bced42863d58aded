//! An attacker with large amounts of every asset acts beside honest keepers, feeders and arbitrageurs, while
//! market prices stay constant. Whatever the attacker does, in the end they must not have more than before,
//! apart from rewards that are due.

use std::cell::RefCell;

use cosmwasm_std::{CosmosMsg, Decimal, Isqrt, Uint128, Uint256};
use mars_testing::Actor::{Attacker, Guardian, Keeper, Minter, Stranger, Trader};
use mars_testing::Token::{self, Busd, Usdc, Xms};
use mars_testing::{Mint, Redeem, Trade, XMS_USDC, hop, message};
use mars_types::oracle::{self, PoolRules, SourceUnchecked};
use mars_types::swap::{self, PoolKind, PoolResponse, SwapReceipt};
use mars_types::treasury::{ExecuteMsg, PositionKind};
use mars_types::{Asset, Simulation, collector};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestError;

use crate::simulation::action::Dice;
use crate::simulation::search::{Tallies, quietly, runner, simulate};
use crate::simulation::world::{DAY, MILLION, ONE, Outcome, THOUSAND, World};
use crate::totals::assert_totals;

/// Default number of steps, too few for every action to succeed.
const STEPS: u64 = 700;
const DICE: usize = 7;

/// One step: an index into [`ACTIONS`], and dice for the rest.
type Step = [u16; DICE];
type Act = fn(&mut Attack, &mut Dice) -> Outcome;

/// The actions and their weights.
const ACTIONS: &[(&str, u16, Act)] = &[
    ("block", 10, |attack, dice| attack.pass(dice.between(1, 12))),
    ("minutes", 6, |attack, dice| attack.pass(dice.between(30, 900))),
    ("epoch", 8, |attack, _| attack.pass(180 - attack.world.mars.now() % 180)),
    ("hours", 3, |attack, dice| attack.pass(dice.between(1_800, 30_000))),
    ("day", 1, |attack, _| attack.pass(DAY)),
    ("spread", 1, Attack::spread),
    ("swap", 14, Attack::swap),
    ("push", 8, Attack::push),
    ("provide", 8, Attack::provide),
    ("withdraw", 8, Attack::withdraw),
    ("withdraw_one", 4, Attack::withdraw_one),
    ("mint", 10, Attack::mint),
    ("redeem", 10, Attack::redeem),
    ("cancel", 4, Attack::cancel),
    ("settle", 4, |attack, _| attack.world.mars.settle(Attacker, 30).into()),
    ("poke", 3, |attack, _| attack.world.mars.poke(Attacker).into()),
    ("allocate", 6, Attack::allocate),
    ("basket", 8, Attack::basket),
    ("unwind", 4, Attack::unwind),
    ("stake", 2, Attack::stake),
    ("unstake", 1, Attack::unstake),
    ("claim", 1, |attack, _| attack.world.mars.claim(Attacker).into()),
    ("convert", 5, Attack::convert),
    ("distribute", 2, |attack, _| attack.world.mars.distribute(Attacker).into()),
    ("user", 4, Attack::user),
    ("recovery", 3, Attack::recovery),
    ("dao", 3, Attack::dao),
    ("guardian", 1, Attack::guardian),
];

/// The state of one simulated attack.
struct Attack {
    world: World,
    /// Initial wealth of the attacker and everything due to them since, in µUSD.
    initial: u128,
    due: u128,
    log: Vec<String>,
}

impl Attack {
    fn run(world: World, steps: &[Step]) -> Self {
        let mut attack = Self { world, initial: 0, due: 0, log: vec![] };
        attack.world.reset();
        attack.initial = attack.wealth();
        for step in steps {
            attack.step(step);
        }
        assert_totals(&attack.world.mars);
        attack
    }

    fn step(&mut self, step: &Step) {
        let whole: u16 = ACTIONS.iter().map(|(_, weight, _)| weight).sum();
        let mut at = step[0] % whole;
        let action = ACTIONS.iter().find(|(_, weight, _)| {
            let found = at < *weight;
            at = at.saturating_sub(*weight);
            found
        });
        let (name, _, act) = action.unwrap();
        let outcome = act(self, &mut Dice::of(&step[1..]));
        self.world.count(name, &outcome);
        let (wealth, max_wealth) = (self.wealth(), self.initial + self.due);
        self.log.push(format!("{name}: {outcome:?}; {wealth} of at most {max_wealth}"));
        // Rounding of their assets is worth less than a cent in total.
        assert!(wealth <= max_wealth + 10_000, "gained {}\n{}", wealth - max_wealth, self.log.join("\n"));
    }

    /// Value of everything that the attacker owns, µUSD: assets at market prices, USDM at a dollar, liquidity
    /// at its fair value, and claims in full.
    fn wealth(&self) -> u128 {
        let mars = &self.world.mars;
        let mut sum = 0;
        for asset in self.world.assets() {
            sum += self.worth(&asset, mars.balance_of(Attacker, &asset));
        }
        for pool in self.world.pools().iter().filter(|pool| !pool.lp_supply.is_zero()) {
            let lp = mars.lp_of(Attacker, pool.pool);
            sum += self.fair(pool).multiply_ratio(lp, pool.lp_supply).u128();
        }
        let claims = self.world.claims().into_iter().filter(|claim| claim.owner == Attacker.addr());
        sum += claims.map(|claim| claim.usdm.u128()).sum::<u128>();
        let staker = mars.staker(Attacker);
        let leaving: u128 = staker.unbonding.iter().map(|part| part.amount.u128()).sum();
        sum + self.worth(&mars.asset(Xms), staker.stake.u128() + staker.owed.u128() + leaving)
    }

    /// µUSD.
    fn worth(&self, asset: &Asset, amount: u128) -> u128 {
        let token = Token::ALL.into_iter().find(|token| self.world.mars.asset(*token) == *asset);
        let Some(token) = token else { return amount };
        let value = Uint128::new(amount).full_mul(self.world.market_price(token).atomics());
        let scale = Uint256::from(10u128.pow(u32::from(token.decimals()) + 12));
        Uint128::try_from(value / scale).unwrap().u128()
    }

    /// Value of a whole pool if it traded at market prices, in µUSD.
    fn fair(&self, pool: &PoolResponse) -> Uint128 {
        if let PoolKind::Stable { .. } = pool.kind {
            return Uint128::new(self.world.mars.pool_value(pool) / 10u128.pow(12));
        }
        let side = |at: usize| self.worth(&pool.assets[at].asset, pool.reserves[at].u128());
        let product = Uint128::new(side(0)).full_mul(side(1)) * Uint256::from(4u8);
        Uint128::try_from(product.isqrt()).unwrap()
    }

    fn pools(&self) -> Vec<PoolResponse> {
        let mut pools = self.world.pools();
        pools.retain(|pool| !pool.lp_supply.is_zero());
        pools
    }

    /// Advances in steps of at most five seconds, after each of which arbitrageurs act. Staking rewards are
    /// due.
    fn pass(&mut self, seconds: u64) -> Outcome {
        let owed = self.world.mars.owed(Attacker);
        for part in [seconds.min(5), seconds.saturating_sub(5)].into_iter().filter(|part| *part > 0) {
            self.world.mars.advance(part);
            self.world.feed();
            for pool in self.pools() {
                self.arbitrage(&pool);
            }
            self.world.mars.poke(Keeper).unwrap();
        }
        let streamed = self.world.mars.owed(Attacker) - owed;
        self.due += self.worth(&self.world.mars.asset(Xms), streamed) + 1;
        Outcome::Done
    }

    /// Changes how far the feeders are apart, around the same median.
    fn spread(&mut self, dice: &mut Dice) -> Outcome {
        let price = self.world.market_price(Usdc);
        self.world.set_market_price(Usdc, price, dice.between(0, 15));
        Outcome::Done
    }

    /// The trader arbitrages a pool if the profit exceeds the fee.
    fn arbitrage(&mut self, pool: &PoolResponse) {
        for (from, to) in
            (0..pool.assets.len()).flat_map(|from| (0..pool.assets.len()).map(move |to| (from, to)))
        {
            if from == to {
                continue;
            }
            let (offer, ask) = (pool.assets[from].asset.clone(), pool.assets[to].asset.clone());
            // Profit of the best of several decreasing amounts.
            let mut best: Option<(u128, u128)> = None;
            let mut amount = (pool.reserves[from].u128() * 4).min(self.world.mars.balance_of(Trader, &offer));
            for _ in 0..40 {
                if amount < 1_000 {
                    break;
                }
                let trade = Trade::of(offer.clone(), amount, vec![hop(pool.pool, &ask)]);
                let answer: Simulation<SwapReceipt> =
                    self.world.mars.ask_swap(&self.world.mars.simulation(&trade));
                let paid = self.worth(&offer, amount);
                let got = answer.receipt.map_or(0, |receipt| self.worth(&ask, receipt.ask.amount.u128()));
                let gain = got.saturating_sub(paid);
                if best.is_some_and(|(max, _)| gain < max) {
                    break;
                }
                if gain > 0 {
                    best = Some((gain, amount));
                }
                amount = amount * 2 / 3;
            }
            if let Some((_, amount)) = best {
                drop(self.world.mars.swap(Trader, &offer, amount, &[hop(pool.pool, &ask)]));
            }
        }
    }

    /// A pool and two of its assets.
    fn market(&self, dice: &mut Dice) -> (PoolResponse, Asset, Asset, usize) {
        let pools = self.pools();
        let pool = dice.pick(&pools).unwrap().clone();
        let from = dice.below(pool.assets.len());
        let to = (from + 1 + dice.below(pool.assets.len() - 1)) % pool.assets.len();
        let [offer, ask] = [from, to].map(|at| pool.assets[at].asset.clone());
        (pool, offer, ask, from)
    }

    /// With a small part of the pool.
    fn swap(&mut self, dice: &mut Dice) -> Outcome {
        let (pool, offer, ask, from) = self.market(dice);
        self.trade(&pool, &offer, &ask, dice.part(pool.reserves[from].u128() / 20))
    }

    /// With up to three times the pool's reserves.
    fn push(&mut self, dice: &mut Dice) -> Outcome {
        let (pool, offer, ask, from) = self.market(dice);
        self.trade(&pool, &offer, &ask, dice.part(pool.reserves[from].u128() * 3))
    }

    fn trade(&mut self, pool: &PoolResponse, offer: &Asset, ask: &Asset, amount: u128) -> Outcome {
        let amount = amount.min(self.world.mars.balance_of(Attacker, offer));
        if amount == 0 {
            return Outcome::Idle;
        }
        self.world.mars.swap(Attacker, offer, amount, &[hop(pool.pool, ask)]).into()
    }

    fn provide(&mut self, dice: &mut Dice) -> Outcome {
        let (pool, ..) = self.market(dice);
        let share = dice.part(2_000_000);
        let one_sided = dice.below(4);
        let amounts: Vec<u128> = (0..pool.assets.len())
            .map(|at| {
                let amount = (pool.reserves[at].u128() * share / 1_000_000)
                    .min(self.world.mars.balance_of(Attacker, &pool.assets[at].asset));
                if one_sided == at + 1 { 0 } else { amount }
            })
            .collect();
        self.world.mars.provide(Attacker, pool.pool, &amounts).into()
    }

    fn withdraw(&mut self, dice: &mut Dice) -> Outcome {
        let (pool, ..) = self.market(dice);
        let lp = dice.part(self.world.mars.lp_of(Attacker, pool.pool));
        if lp < 1_000 { Outcome::Idle } else { self.world.mars.withdraw(Attacker, pool.pool, lp).into() }
    }

    fn withdraw_one(&mut self, dice: &mut Dice) -> Outcome {
        let (pool, offer, ..) = self.market(dice);
        let lp = dice.part(self.world.mars.lp_of(Attacker, pool.pool));
        if lp < 1_000 {
            Outcome::Idle
        } else {
            self.world.mars.withdraw_one(Attacker, pool.pool, lp, &offer).into()
        }
    }

    fn mint(&mut self, dice: &mut Dice) -> Outcome {
        let token = *dice.pick(&Token::ALL).unwrap();
        let dollars = dice.part(500 * THOUSAND);
        let whole = Uint128::new(dollars).multiply_ratio(token.units(1), ONE);
        let amount = whole.mul_floor(Decimal::one() / self.world.market_price(token)).u128();
        let amount = amount.min(self.world.mars.balance(Attacker, token));
        if amount == 0 {
            return Outcome::Idle;
        }
        self.world.mars.mint_with(Attacker, Mint::of(self.world.mars.asset(token), amount)).into()
    }

    fn redeem(&mut self, dice: &mut Dice) -> Outcome {
        let usdm = dice.part(self.world.mars.usdm_of(Attacker));
        if usdm == 0 {
            return Outcome::Idle;
        }
        let redeem = Redeem::of(usdm);
        let redeem = if dice.once_in(2) { redeem } else { redeem.or_queue() };
        self.world.mars.redeem_with(Attacker, redeem).into()
    }

    fn own_claims(&self) -> Vec<u64> {
        let claims = self.world.claims().into_iter().filter(|claim| claim.owner == Attacker.addr());
        claims.map(|claim| claim.id).collect()
    }

    fn cancel(&mut self, dice: &mut Dice) -> Outcome {
        let claims = self.own_claims();
        let Some(id) = dice.pick(&claims) else { return Outcome::Idle };
        self.world.mars.cancel_claim(Attacker, *id).into()
    }

    /// The reward is due.
    fn allocate(&mut self, dice: &mut Dice) -> Outcome {
        let positions = self.world.mars.positions().positions;
        let open: Vec<u32> = positions
            .iter()
            .filter(|entry| entry.position.kind != PositionKind::Yield)
            .map(|entry| entry.position.pool)
            .collect();
        let pool = *dice.pick(&open).unwrap();
        let amount = dice.part(self.world.mars.solvency().user_owned.u128() / 400);
        let receipt = self.world.mars.allocate(Attacker, pool, amount);
        if let Ok(receipt) = &receipt {
            self.due += receipt.reward.u128();
        }
        receipt.into()
    }

    fn basket(&mut self, dice: &mut Dice) -> Outcome {
        let claims = self.own_claims();
        let terms = self.world.mars.any_basket();
        if dice.once_in(2) {
            let Some(id) = dice.pick(&claims) else { return Outcome::Idle };
            return self.world.mars.claim_basket_with(Attacker, Some(*id), None, terms).into();
        }
        let usdm = dice.part(self.world.mars.usdm_of(Attacker));
        if usdm == 0 { Outcome::Idle } else { self.world.mars.claim_basket(Attacker, usdm).into() }
    }

    fn unwind(&mut self, dice: &mut Dice) -> Outcome {
        let positions = self.world.mars.positions().positions;
        let held: Vec<u32> = positions
            .iter()
            .filter(|entry| !entry.position.lp.is_zero())
            .map(|entry| entry.position.pool)
            .collect();
        let Some(pool) = dice.pick(&held) else { return Outcome::Idle };
        self.world.mars.tell_treasury(Attacker, &ExecuteMsg::Unwind { pool: *pool }).into()
    }

    fn stake(&mut self, dice: &mut Dice) -> Outcome {
        let xms = dice.part(self.world.mars.xms_of(Attacker) / 4);
        self.world.mars.stake(Attacker, xms).into()
    }

    fn unstake(&mut self, dice: &mut Dice) -> Outcome {
        let stake = dice.part(self.world.mars.staker(Attacker).stake.u128());
        self.world.mars.unstake(Attacker, stake).into()
    }

    /// Trading around a conversion can gain as much as its slippage limit allows, and liquidity earns the
    /// fee.
    fn convert(&mut self, dice: &mut Dice) -> Outcome {
        let pools = self.pools().iter().map(|pool| pool.pool).collect();
        drop(self.world.mars.tell_swap(Attacker, &swap::ExecuteMsg::CollectFees { pools }));
        let routes: collector::RoutesResponse =
            self.world.mars.ask_collector(&collector::QueryMsg::Routes {});
        let asset = dice.pick(&routes.routes).unwrap().asset.clone();
        let receipt = self.world.mars.convert(Attacker, &asset);
        if let Ok(receipt) = &receipt {
            self.due += self.worth(&self.world.mars.asset(Xms), receipt.fair.u128()) / 60;
        }
        receipt.into()
    }

    /// Other users redeem, mint and wait.
    fn user(&mut self, dice: &mut Dice) -> Outcome {
        match dice.below(3) {
            0 => {
                let usdm = dice.part(self.world.mars.usdm_of(Minter) / 2);
                if usdm == 0 {
                    return Outcome::Idle;
                }
                self.world.mars.redeem_with(Minter, Redeem::of(usdm).or_queue()).into()
            }
            1 => self.world.mars.mint(Minter, Usdc, dice.part(500 * THOUSAND).max(1)).into(),
            _ => self.world.mars.mint(Keeper, Busd, dice.part(500 * THOUSAND)).into(),
        }
    }

    /// The DAO declares or ends recovery.
    fn recovery(&mut self, _: &mut Dice) -> Outcome {
        let (dao, running) = (self.world.dao.clone(), self.world.mars.solvency().recovery.is_some());
        let call = if running { ExecuteMsg::EndRecovery {} } else { ExecuteMsg::DeclareRecovery {} };
        self.world.mars.tell_treasury(dao, &call).into()
    }

    /// The DAO adds a pool as a source for the price of XMS, moves idle assets and withdraws liquidity, and
    /// somebody funds the reserve or the surplus.
    fn dao(&mut self, dice: &mut Dice) -> Outcome {
        let dao = self.world.dao.clone();
        let mars = &self.world.mars;
        let (treasury, oracle) = (mars.treasury.clone(), mars.oracle.clone());
        let call: CosmosMsg = match dice.below(5) {
            0 => {
                let pools = if dice.once_in(2) { vec![XMS_USDC] } else { vec![XMS_USDC, 7] };
                let source =
                    SourceUnchecked::Twap { swap: mars.swap.to_string(), pools, rules: PoolRules::default() };
                message(
                    &oracle,
                    &oracle::ExecuteMsg::SetSource { asset: mars.unchecked(Xms), source },
                    vec![],
                )
            }
            1 => {
                let amounts = vec![Uint128::new(dice.part(20 * THOUSAND)); 2];
                let deadline = mars.now();
                let deposit = ExecuteMsg::Deposit {
                    pool: crate::simulation::world::USDC_BUSD,
                    amounts,
                    min_lp: Uint128::zero(),
                    deadline,
                };
                message(&treasury, &deposit, vec![])
            }
            2 => {
                let positions = mars.positions().positions;
                let entry = dice.pick(&positions).unwrap();
                let (pool, lp) = (entry.position.pool, dice.part(entry.position.lp.u128()).into());
                message(&treasury, &ExecuteMsg::Remove { pool, lp, deadline: mars.now() }, vec![])
            }
            3 => return self.world.mars.fund_surplus(Keeper, Usdc, 5 * THOUSAND).into(),
            _ => {
                let fund =
                    mars.send_message(&mars.xms, MILLION, &mars_types::treasury::Cw20HookMsg::FundReserve {});
                return self.world.tell(Stranger, [fund]);
            }
        };
        self.world.tell(dao, [call])
    }

    /// Pauses of swaps and prices.
    fn guardian(&mut self, dice: &mut Dice) -> Outcome {
        let mars = &self.world.mars;
        let call = match dice.below(3) {
            0 => message(
                &mars.swap,
                &swap::ExecuteMsg::Pause {
                    switch: swap::Switch::Swap(u32::try_from(dice.between(1, 7)).unwrap()),
                },
                vec![],
            ),
            1 => message(
                &mars.oracle,
                &oracle::ExecuteMsg::Pause { asset: mars.unchecked(*dice.pick(&Token::ALL).unwrap()) },
                vec![],
            ),
            _ => message(
                &mars.treasury,
                &ExecuteMsg::Pause { switch: mars_types::treasury::SwitchUnchecked::Settle },
                vec![],
            ),
        };
        self.world.tell(Guardian, [call])
    }
}

/// Runs attacks from one seed. Panics with the shortest one in which the attacker gains.
fn run_attacks(seed: u64, steps: u64) -> Tallies {
    let mut runner = runner(seed, 3_000);
    let strategy = prop::collection::vec(prop::array::uniform7(any::<u16>()), 1..=150);
    let world = RefCell::new(Some(World::new()));
    let mut taken = 0;
    while taken < steps {
        let tree = strategy.new_tree(&mut runner).unwrap();
        taken += u64::try_from(tree.current().len()).unwrap();
        let result = quietly(|| {
            runner.run_one(tree, |steps: Vec<Step>| {
                let before = world.take().unwrap_or_else(World::new);
                let attack = Attack::run(before, &steps);
                world.replace(Some(attack.world));
                Ok(())
            })
        });
        if let Err(TestError::Fail(reason, steps)) = result {
            panic!("seed {seed}: {reason}\n{steps:?}");
        }
    }
    world.take().unwrap().tallies
}

#[test]
fn attackers_never_gain_more_than_they_are_due() {
    let (steps, tallies) = simulate(STEPS, run_attacks);
    let done = |name: &str| tallies.get(name).is_some_and(|tally| tally.done > 0);
    let idle: Vec<_> = ACTIONS.iter().map(|(name, ..)| *name).filter(|name| !done(name)).collect();
    assert!(steps <= STEPS || idle.is_empty(), "never succeeded: {idle:?}");
}
