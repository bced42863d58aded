//! Instantiation, migration and pauses.

use cw_multi_test::Executor;
use mars_testing::Actor::{Guardian, Owner, Trader};
use mars_testing::{refused, Contract, XMS_USDC};
use mars_types::incentives::{ExecuteMsg, InstantiateMsg, Params, Switch};
use mars_types::{Refusal, RefusalCode};

use super::trades::traded;
use super::{funded, DAY, ONE};

#[test]
fn invalid_instantiations_are_rejected() {
    let mut mars = funded();
    let code = mars.store_code(Contract::Incentives);
    let good = || InstantiateMsg {
        owner: Owner.addr().into_string(),
        guardian: None,
        xms: mars.xms.to_string(),
        swap: mars.swap.to_string(),
        oracle: mars.oracle.to_string(),
        vesting: mars.vesting.to_string(),
        params: None,
    };
    let params = Some(Params { rate: 0u128.into(), ..Params::default() });
    let bad = [
        InstantiateMsg { owner: "Mars".into(), ..good() },
        InstantiateMsg { swap: "?".into(), ..good() },
        InstantiateMsg { params, ..good() },
    ];
    for msg in bad {
        let error =
            mars.app.instantiate_contract(code, Owner.addr(), &msg, &[], "x", None).expect_err("refused");
        let refusal = Refusal::find(&format!("{error:#}")).unwrap();
        assert_eq!(refusal.code, RefusalCode::InvalidInput, "{refusal}");
    }
}

#[test]
fn only_to_a_newer_version_and_every_stake_stays() {
    let mut mars = funded();
    mars.deposit_lp(Trader, XMS_USDC, ONE).unwrap();
    mars.advance(DAY);
    mars.assert_migrates_only_forward(Contract::Incentives);
    assert_eq!(mars.harvest(Trader, &[XMS_USDC]).unwrap(), 14_400 * ONE);
    mars.withdraw_lp(Trader, XMS_USDC, ONE).unwrap();
    mars.assert_invariants();
}

#[test]
fn a_pause_stops_its_switch_alone() {
    let (mut mars, day) = traded(&[(Trader, ONE)]);
    mars.deposit_lp(Trader, XMS_USDC, ONE).unwrap();
    mars.advance(60);
    for switch in [Switch::Deposit, Switch::Trades] {
        mars.tell_incentives(Guardian, &ExecuteMsg::Pause { switch }).unwrap();
    }
    let lapses = mars.now() + 14 * DAY;
    refused(mars.deposit_lp(Trader, XMS_USDC, 1), RefusalCode::Paused, "deposit", lapses);
    refused(mars.claim_trades(Trader, &[day]), RefusalCode::Paused, "trades", lapses);
    mars.harvest(Trader, &[XMS_USDC]).unwrap();
    mars.withdraw_lp(Trader, XMS_USDC, ONE).unwrap();
}
