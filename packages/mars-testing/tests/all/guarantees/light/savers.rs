//! Honest users who stake, farm, lend and borrow, and the laws that light proposals take nothing that they put in.

use std::collections::BTreeMap;

use cosmwasm_std::Uint128;
use mars_testing::Actor::{self, Keeper};
use mars_testing::Token::Btc;
use mars_testing::{Mars, USDM_USDC, XMS_USDC};
use mars_types::bridge;
use mars_types::fixed_income::{ExecuteMsg, QueryMsg, ReserveResponse};

use crate::ONE;
use crate::guarantees::law::Law;
use crate::guarantees::loans::{BORROWER, LENDER, PROVIDER};
use crate::guarantees::world::World;
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

/// Stakes, farms and lends.
pub const SAVER: Actor = LENDER;

#[derive(Clone, Default)]
pub struct Holdings {
    /// What leaving paid at the start.
    savings: BTreeMap<&'static str, u128>,
    /// The DAO's share of each pool's invariant after the last move.
    liquidity: [u128; 2],
}

impl Holdings {
    pub fn of(world: &mut World) -> Self {
        Self { savings: world.fork(leave), liquidity: liquidity(&world.mars) }
    }
}

/// Closes the loans that could mature during the next vote and timelock.
pub fn repay_in_time(world: &mut World) {
    repay_until(world, world.mars.now() + 11 * DAY);
}

/// Closes the loans that mature by `time`.
fn repay_until(world: &mut World, time: u64) {
    for key in world.scene.loans.clone().into_iter().filter(|key| key.date <= time) {
        let (loan, asset) = (key.load(&world.mars), world.mars.unchecked(key.token));
        let take =
            ExecuteMsg::Take { date: key.date, asset, amount: loan.collateral.into(), recipient: None };
        let calls =
            vec![key.repay(world, loan.debt, loan.due + 1), world.mars.call(&world.mars.fixed_income, &take)];
        world.mars.transact(BORROWER, calls).expect("a borrower can always repay");
    }
    world.scene.loans.retain(|key| key.date > time);
}

/// Everybody withdraws everything, under the pauses of the moment where there is no need to wait.
fn leave(world: &mut World) -> BTreeMap<&'static str, u128> {
    repay_until(world, u64::MAX);
    let mars = &mut world.mars;
    mars.withdraw_lp(SAVER, USDM_USDC, mars.farmed(SAVER, USDM_USDC).lp.u128()).unwrap();
    mars.tell_bridge(SAVER, &bridge::ExecuteMsg::Claim { token: mars.usdm.to_string(), owner: None })
        .unwrap();
    mars.unstake(SAVER, mars.staker(SAVER).stake.u128()).unwrap();
    mars.advance(30 * DAY);
    mars.withdraw_stake(SAVER).unwrap();
    // The last maturity is at most 180 days away.
    mars.advance(150 * DAY);
    for maturity in mars.dates().dates {
        for who in [LENDER, PROVIDER] {
            drop(mars.claim_notes(who, maturity.date));
        }
    }
    mars.tell_fixed_income(Keeper, &ExecuteMsg::Collect {}).unwrap();
    BTreeMap::from([
        ("staked XMS", mars.xms_of(SAVER)),
        ("farmed LP tokens", mars.lp_of(SAVER, USDM_USDC)),
        ("lent and bridged USDM", mars.usdm_of(LENDER)),
        // Each maturity locks a thousandth of a USDM for good.
        ("whole USDM in lending pools", mars.usdm_of(PROVIDER) / ONE),
        ("collateral", mars.balance(BORROWER, Btc)),
        ("the loss reserve", mars.ask_fixed_income::<ReserveResponse>(&QueryMsg::Reserve {}).reserve.u128()),
        ("the airdrop", mars.xms_of(&mars.airdrop)),
    ])
}

pub fn check_savings(world: &mut World, _: &mut Dice) -> Outcome {
    for (what, now) in world.fork(leave) {
        let before = world.scene.light.savers.savings[what];
        world.check(Law::DEPOSITS_STAY, now >= before, format_args!("{what} went from {before} to {now}"));
    }
    Outcome::Done
}

fn liquidity(mars: &Mars) -> [u128; 2] {
    [XMS_USDC, USDM_USDC].map(|id| {
        let pool = mars.swap_pool(id);
        Uint128::new(mars.pool_value(&pool))
            .multiply_ratio(mars.lp_of(&mars.governance, id), pool.lp_supply)
            .u128()
    })
}

/// An invariant measures what a pool holds once it is back at the true price. Rounding may cost a billionth.
pub fn check_liquidity(world: &mut World) {
    let now = liquidity(&world.mars);
    let before = std::mem::replace(&mut world.scene.light.savers.liquidity, now);
    let holds = before.iter().zip(now).all(|(before, now)| now >= before - before / 1_000_000_000);
    world.check(Law::LIQUIDITY_STAYS, holds, format_args!("the pools went from {before:?} to {now:?}"));
}
