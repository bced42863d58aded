//! The light majority's trader, and the law that it gains nothing but fees, rewards and what G11 allows.

use cosmwasm_std::Decimal;
use mars_testing::Actor::Attacker;
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{Mars, Trade, USDM_USDC, decimal, hop};
use mars_types::{fixed_income, membership, staking};

use super::economy::{FEES, FIRST_DROP};
use super::entries::Variant;
use crate::guarantees::law::Law;
use crate::guarantees::world::{World, value};
use crate::guarantees::{exits, minting, pools, reserve};
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};
use crate::{MILLION, ONE, THOUSAND};

#[derive(Clone, Default)]
pub struct Account {
    /// The trader's wealth and the unpaid emission at the start.
    wealth: u128,
    emission: u128,
    /// The XMS that it has collected for liquidity and trades.
    rewards: u128,
    /// The XMS that it has collected as a staker.
    staking_rewards: u128,
    /// Days of trades whose rewards it has yet to claim.
    days: Vec<u32>,
}

impl Account {
    pub fn of(world: &World) -> Self {
        let emission = world.mars.pool().emission.left.u128();
        Self { wealth: wealth(world), emission, ..Self::default() }
    }
}

/// The true value of XMS, in µUSD.
fn dollars(xms: u128) -> u128 {
    value(Xms, xms, decimal(Xms.initial_price()))
}

/// What an account's share of the USDM pool holds, in µUSD.
pub fn share_of_usdm_pool(mars: &Mars, lp: u128) -> u128 {
    mars.reserves(USDM_USDC).iter().sum::<u128>() * lp / mars.swap_pool(USDM_USDC).lp_supply.u128()
}

/// Also counts the trader's stake, vesting rewards and liquidity.
fn wealth(world: &World) -> u128 {
    let (mars, vesting) = (&world.mars, world.mars.vesting_account(Attacker));
    let xms = mars.staker(Attacker).stake + vesting.locked + vesting.claimable;
    let lp = mars.lp_of(Attacker, USDM_USDC) + mars.farmed(Attacker, USDM_USDC).lp.u128();
    world.wealth() + dollars(xms.u128()) + share_of_usdm_pool(mars, lp)
}

/// Trades the USDM pool until USDC has this share of it, in basis points. Its fees earn trading rewards.
pub fn move_usdm(world: &mut World, share: u128) {
    let (assets, today) =
        ([world.usdm(), world.mars.asset(Usdc)], (world.mars.now() / DAY).try_into().unwrap());
    // Each trade changes the pool's total, so it takes several to arrive.
    for _ in 0..8 {
        let reserves = world.mars.reserves(USDM_USDC);
        let goal = (reserves[0] + reserves[1]) * share / 10_000;
        let offer = usize::from(reserves[1] < goal);
        let gap = goal.abs_diff(reserves[1]).min(world.mars.balance_of(Attacker, &assets[offer]));
        let trade = Trade::of(assets[offer].clone(), gap, vec![hop(USDM_USDC, &assets[1 - offer])]);
        if gap < 100 * ONE
            || !world.tell(Attacker, world.mars.swap_message(&trade.mined_by(Attacker))).is_done()
        {
            return;
        }
        if world.scene.light.trader.days.last() != Some(&today) {
            world.scene.light.trader.days.push(today);
        }
    }
}

/// Pushes a pool far from the true price, or brings it back.
pub fn move_pool(world: &mut World, mut any: Variant) {
    if any.choose(&[true, false]) {
        move_usdm(world, any.choose(&[5_000, 9_490, 510, 5_000]));
    } else {
        move_xms(world, any.choose(&[100, 25, 85, 400, 100, 100]));
    }
}

/// Trades XMS to a percentage of its true price.
fn move_xms(world: &mut World, percent: u64) {
    pools::move_xms(world, decimal(Xms.initial_price()) * Decimal::percent(percent));
}

pub fn trade(world: &mut World, dice: &mut Dice) -> Outcome {
    let mut any = Variant(dice.roll().into());
    let (usdm, assets) =
        (world.mars.usdm_of(Attacker).min(200 * THOUSAND), [world.usdm(), world.mars.asset(Usdc)]);
    match dice.below(10) {
        0 => world.mars.provide(Attacker, USDM_USDC, &any.choose(&[[0, MILLION], [usdm, usdm]])).into(),
        1 => match world.mars.lp_of(Attacker, USDM_USDC) {
            0 => Outcome::Idle,
            lp => world.mars.withdraw_one(Attacker, USDM_USDC, lp, &any.choose(&assets)).into(),
        },
        2 => minting::deposit(world, Attacker, Usdc, MILLION),
        3 => exits::exit_with(world, &Attacker.addr(), usdm),
        4 | 5 => reserve::queue(world, 30 * THOUSAND),
        _ => {
            move_pool(world, any);
            Outcome::Done
        }
    }
}

/// Tries every call that the current settings could make profitable.
pub fn collect(world: &mut World) {
    reserve::settle(world);
    for key in world.scene.loans.clone() {
        if world.mars.usdm_of(Attacker) > 0 {
            drop(key.liquidate(world, MILLION));
        }
    }
    let (mars, account) = (&mut world.mars, &mut world.scene.light.trader);
    drop(mars.send_to_staking(Attacker, 1, &staking::Cw20HookMsg::FundEmission {}));
    drop(mars.tell_fixed_income(Attacker, &fixed_income::ExecuteMsg::Collect {}));
    if mars.tokens_of(Attacker).is_empty() && mint_token(mars, FIRST_DROP + 1).is_done() {
        wear_tokens(mars);
    }
    account.staking_rewards += mars.claim(Attacker).unwrap_or(0);
    let farms = mars.farms().pools.into_iter();
    account.rewards += farms.filter_map(|farm| mars.harvest(Attacker, &[farm.pool]).ok()).sum::<u128>();
    account
        .days
        .retain(|day| mars.claim_trades(Attacker, &[*day]).map(|xms| account.rewards += xms).is_err());
}

fn mint_token(mars: &mut Mars, drop: u32) -> Outcome {
    mars.tell_membership(Attacker, &membership::ExecuteMsg::Mint { drop, proof: None, limit: None }).into()
}

fn wear_tokens(mars: &mut Mars) {
    for token_id in mars.tokens_of(Attacker) {
        mars.tell_membership(Attacker, &membership::ExecuteMsg::Wear { token_id }).unwrap();
    }
}

/// The trader can gain only rewards, the emission, the fees that the collector has spent, and the XMS that G11 lets out
/// of the reserve.
pub fn check_gain(world: &mut World) {
    let (mars, start) = (&world.mars, world.scene.light.trader.clone());
    let emitted = start.emission.saturating_sub(mars.pool().emission.left.u128());
    let fees = FEES.saturating_sub(mars.balance(&mars.collector, Usdc));
    let redeemed = dollars(world.scene.payouts.iter().map(|(_, xms)| xms).sum());
    let rewards = dollars(start.rewards) + dollars(emitted.min(start.staking_rewards));
    let rest = wealth(world).saturating_sub(start.wealth + rewards + fees + redeemed) / ONE;
    world.check(Law::NO_OTHER_GAIN, rest == 0, format_args!("the trader gained another ${rest}"));
}
