//! Attack: a failing reward payment locks in LP tokens.

use mars_testing::Actor::{Guardian, Owner, Trader};
use mars_testing::{Mars, XMS_USDC};
use mars_types::incentives::{ExecuteMsg, Switch};
use mars_types::{vesting, RefusalCode};

use super::{funded, DAY, ONE};

fn leaves(mars: &mut Mars) {
    mars.withdraw_lp(Trader, XMS_USDC, ONE).unwrap();
}

#[test]
fn withdrawals_work_when_reward_payments_fail() {
    let mut mars = funded();
    mars.deposit_lp(Trader, XMS_USDC, 3 * ONE).unwrap();
    mars.advance(DAY);
    for switch in [Switch::Deposit, Switch::Trades] {
        mars.tell_incentives(Guardian, &ExecuteMsg::Pause { switch }).unwrap();
    }
    leaves(&mut mars);
    // The farm is removed as a vesting grantor.
    let remove = vec![mars.incentives.to_string()];
    mars.tell_vesting(Owner, &vesting::ExecuteMsg::SetGrantors { add: vec![], remove }).unwrap();
    let harvest = ExecuteMsg::Harvest { pools: vec![XMS_USDC] };
    assert_eq!(mars.tell_incentives(Trader, &harvest).unwrap_err().code, RefusalCode::Unauthorized);
    leaves(&mut mars);
    // The oracle and the swap contract are gone.
    for contract in [mars.swap.clone(), mars.oracle.clone()] {
        mars.break_contract(&contract);
    }
    let withdraw = ExecuteMsg::Withdraw { pool: XMS_USDC, lp: ONE.into() };
    mars.tell_incentives(Trader, &withdraw).unwrap();
}
