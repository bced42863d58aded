//! Random farming sequences. Rewards never exceed funding, and the accounting balances after every
//! step.

use mars_testing::Actor::{Owner, Trader};
use mars_testing::{Actor, Mars, USDM_USDC, XMS_USDC};
use mars_types::incentives::{ExecuteMsg, Farm, Params, Purpose};
use mars_types::RefusalCode;
use proptest::prelude::*;

use super::{listed, DAY, MILLION, ONE};

const USERS: [Actor; 2] = [Owner, Trader];
const POOLS: [u32; 2] = [XMS_USDC, USDM_USDC];

#[derive(Clone, Debug)]
enum Step {
    Deposit(usize, usize, u128),
    Withdraw(usize, usize, u128),
    Harvest(usize, usize),
    Fund(u128),
    Weights([u16; 2], u128),
    Rate(u128),
    Boost(usize, u16),
    Advance(u64),
}

fn step() -> impl Strategy<Value = Step> {
    let (who, pool) = (|| 0..2usize, || 0..2usize);
    let lp = || prop_oneof![1..10u128, 1..100_000 * ONE];
    prop_oneof![
        3 => (who(), pool(), lp()).prop_map(|(who, pool, lp)| Step::Deposit(who, pool, lp)),
        3 => (who(), pool(), lp()).prop_map(|(who, pool, lp)| Step::Withdraw(who, pool, lp)),
        3 => (who(), pool()).prop_map(|(who, pool)| Step::Harvest(who, pool)),
        1 => (28_800 * ONE..MILLION).prop_map(Step::Fund),
        1 => (any::<[u8; 2]>(), 1..1_000u128)
            .prop_map(|(weights, min_staked)| Step::Weights(weights.map(|weight| u16::from(weight) / 60), min_staked)),
        1 => (ONE..100_000 * ONE).prop_map(Step::Rate),
        2 => (who(), 0..=2_000u16).prop_map(|(who, bps)| Step::Boost(who, bps)),
        5 => prop_oneof![1..100u64, 1..60 * DAY].prop_map(Step::Advance),
    ]
}

fn run(mars: &mut Mars, step: &Step) -> u128 {
    let done = match *step {
        Step::Deposit(who, pool, lp) => mars.deposit_lp(USERS[who], POOLS[pool], lp).map(|_| 0),
        Step::Withdraw(who, pool, lp) => mars.withdraw_lp(USERS[who], POOLS[pool], lp).map(|_| 0),
        Step::Harvest(who, pool) => mars.harvest(USERS[who], &[POOLS[pool]]),
        Step::Fund(amount) => mars.fund_rewards(Owner, Purpose::Mining, amount).map(|_| 0),
        Step::Weights(weights, min_staked) => {
            let farm =
                |(pool, weight): (&u32, u16)| Farm { pool: *pool, weight, min_staked: min_staked.into() };
            let pools = POOLS.iter().zip(weights).map(farm).collect();
            mars.tell_incentives(Owner, &ExecuteMsg::SetPools { pools }).map(|_| 0)
        }
        Step::Rate(rate) => {
            let params = Params { rate: rate.into(), ..Params::default() };
            mars.tell_incentives(Owner, &ExecuteMsg::UpdateParams { params }).map(|_| 0)
        }
        // The owner's account poses as the membership contract.
        Step::Boost(who, bps) => {
            let account = USERS[who].addr().into_string();
            mars.tell_incentives(Owner, &ExecuteMsg::Boost { account, bps }).map(|_| 0)
        }
        Step::Advance(seconds) => {
            mars.advance(seconds);
            Ok(0)
        }
    };
    done.unwrap_or_else(|refusal| {
        use RefusalCode::{Balance, InvalidInput, TooSmall};
        assert!(matches!(refusal.code, Balance | InvalidInput | TooSmall), "{refusal}");
        0
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn never_more_is_owed_than_was_funded(steps in prop::collection::vec(step(), 1..50)) {
        let mut mars = listed();
        mars.fund_rewards(Owner, Purpose::Mining, MILLION).unwrap();
        let contract = Some(Owner.addr().into_string());
        mars.tell_incentives(Owner, &ExecuteMsg::SetMembership { contract }).unwrap();
        let (mut funded, mut harvested) = (MILLION, 0);
        for step in &steps {
            let before = mars.xms_of(&mars.incentives);
            harvested += run(&mut mars, step);
            if let Step::Fund(_) = step {
                funded += mars.xms_of(&mars.incentives) - before;
            }
            mars.assert_incentives();
            prop_assert_eq!(mars.xms_of(&mars.incentives) + harvested, funded);
        }
    }
}
