//! Random vesting sequences. The accounting balances after every step. At the end, every account
//! has received exactly its grants and historical voting power is unchanged.

use std::collections::BTreeMap;

use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Trader};
use mars_testing::{Actor, Mars};
use mars_types::vesting::{ExecuteMsg, GrantorRole, Schedule, Start};
use mars_types::RefusalCode;
use proptest::prelude::*;

use super::{DAY, ONE};

const USERS: [Actor; 3] = [Minter, Trader, Attacker];

#[derive(Clone, Debug)]
enum Step {
    Open(u8, u64, u64, bool),
    Assign(u8, usize, u128),
    Harvest(usize, u128),
    Claim(usize),
    Delegate(usize, usize),
    HandOver(usize, usize),
    Begin,
    Advance(u64),
}

fn step() -> impl Strategy<Value = Step> {
    let who = || 0..USERS.len();
    let amount = || prop_oneof![1..200u128, 1..1_000 * ONE];
    prop_oneof![
        2 => (0..4u8, 1..90 * DAY, 1..40u64, any::<bool>())
            .prop_map(|(name, period, count, waits)| Step::Open(name, period, count, waits)),
        4 => (0..4u8, who(), amount()).prop_map(|(name, who, amount)| Step::Assign(name, who, amount)),
        3 => (who(), amount()).prop_map(|(who, amount)| Step::Harvest(who, amount)),
        3 => who().prop_map(Step::Claim),
        2 => (who(), who()).prop_map(|(who, to)| Step::Delegate(who, to)),
        1 => (who(), who()).prop_map(|(from, to)| Step::HandOver(from, to)),
        1 => Just(Step::Begin),
        5 => prop_oneof![1..100u64, 1..40 * DAY].prop_map(Step::Advance),
    ]
}

/// Total granted per account, adjusted for beneficiary transfers.
type Given = BTreeMap<usize, u128>;

fn run(mars: &mut Mars, given: &mut Given, step: &Step) {
    let to = |who: usize| Some(USERS[who].addr().into_string());
    let result = match *step {
        Step::Open(name, period, count, waits) => {
            let start = if waits { Start::AtLaunch } else { Start::At(mars.now()) };
            mars.open_plan(Owner, &name.to_string(), 1_000_000 * ONE, Schedule { start, period, count })
                .map(drop)
        }
        Step::Assign(name, who, amount) => {
            let done = mars.assign(Owner, &name.to_string(), &[(USERS[who].addr(), amount)]);
            done.map(|_| *given.entry(who).or_default() += amount)
        }
        Step::Harvest(who, amount) => {
            mars.harvest_to(Keeper, USERS[who], amount).map(|_| *given.entry(who).or_default() += amount)
        }
        Step::Claim(who) => mars.claim_vested(USERS[who]).map(drop),
        Step::Delegate(who, delegate) => {
            mars.tell_vesting(USERS[who], &ExecuteMsg::Delegate { to: to(delegate) }).map(drop)
        }
        Step::HandOver(from, heir) => {
            mars.tell_vesting(USERS[from], &ExecuteMsg::Offer { to: to(heir) }).and_then(|_| {
                let here = mars.vesting_account(USERS[from]);
                let here = (here.claimable + here.locked).u128();
                let from_address = USERS[from].addr().into_string();
                mars.tell_vesting(USERS[heir], &ExecuteMsg::Accept { from: from_address })?;
                *given.entry(from).or_default() -= here;
                *given.entry(heir).or_default() += here;
                Ok(())
            })
        }
        Step::Begin => mars.tell_vesting(Owner, &ExecuteMsg::Begin {}).map(drop),
        Step::Advance(seconds) => {
            mars.advance(seconds);
            Ok(())
        }
    };
    if let Err(refusal) = result {
        use RefusalCode::{Balance, Duplicate, InvalidInput, NotFound, TooSmall, WrongStatus};
        assert!(
            matches!(refusal.code, Balance | Duplicate | InvalidInput | NotFound | TooSmall | WrongStatus),
            "{refusal}"
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn everybody_gets_exactly_what_they_were_given(steps in prop::collection::vec(step(), 1..60)) {
        let mut mars = Mars::deploy();
        mars.add_grantor(Keeper, GrantorRole::Farm);
        let owned = USERS.map(|who| mars.xms_of(who));
        let (mut given, mut past) = (Given::new(), vec![]);
        for step in &steps {
            if let Step::Advance(_) = step {
                let power = USERS.map(|who| mars.vesting_account(who).power.u128());
                past.push((mars.height(), power));
            }
            run(&mut mars, &mut given, step);
            mars.assert_vesting();
        }
        for (height, powers) in past {
            prop_assert_eq!(USERS.map(|who| mars.vesting_power_at(who, height)), powers);
            prop_assert_eq!(mars.vesting_total_at(height), powers.iter().sum::<u128>());
        }
        let _ = mars.tell_vesting(Owner, &ExecuteMsg::Begin {});
        mars.advance(11 * 365 * DAY);
        for who in USERS {
            let _ = mars.claim_vested(who);
        }
        for (who, before) in owned.into_iter().enumerate() {
            let given = given.get(&who).copied().unwrap_or_default();
            prop_assert_eq!(mars.xms_of(USERS[who]), before + given);
        }
        prop_assert_eq!(mars.vesting_total_at(mars.height()), 0);
        mars.assert_vesting();
    }
}
