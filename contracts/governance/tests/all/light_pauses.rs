//! 2.5% of the supply can pause no longer than a guardian can.

use cosmwasm_std::{
    to_json_binary, Binary, CosmosMsg, Deps, DepsMut, Empty, Env, MessageInfo, Response, StdResult, WasmMsg,
};
use cw_multi_test::{ContractWrapper, Executor};
use mars_testing::Actor::{Minter, Trader};
use mars_testing::Token::Btc;
use mars_testing::{attribute, Bill, Mars};
use mars_types::governance::{self, MemberUnchecked, Role};
use mars_types::treasury::{ExecuteMsg, Switch, SwitchUnchecked};
use mars_types::{collector, fixed_income, incentives, membership, oracle, payments, staking};

use super::{dao, DAY};

fn pause_redeem(mars: &Mars) -> CosmosMsg {
    mars.call(&mars.treasury, &ExecuteMsg::Pause { switch: SwitchUnchecked::Redeem })
}

fn redeem_is_paused(mars: &Mars) -> bool {
    mars.pauses().pauses.iter().any(|entry| entry.switch == Switch::Redeem && entry.paused)
}

#[test]
fn every_pause_of_a_light_proposal_ends() {
    let mut mars = dao();
    let pauses = [
        (pause_redeem(&mars), 14),
        (mars.call(&mars.oracle, &oracle::ExecuteMsg::Pause { asset: mars.unchecked(Btc) }), 14),
        (mars.call(&mars.treasury, &ExecuteMsg::Pause { switch: SwitchUnchecked::Mint }), 14),
        (mars.call(&mars.staking, &staking::ExecuteMsg::Pause { switch: staking::Switch::Stake }), 3),
        (
            mars.call(&mars.collector, &collector::ExecuteMsg::Pause { switch: collector::Switch::Convert }),
            14,
        ),
        (
            mars.call(
                &mars.incentives,
                &incentives::ExecuteMsg::Pause { switch: incentives::Switch::Trades },
            ),
            14,
        ),
        (
            mars.call(
                &mars.fixed_income,
                &fixed_income::ExecuteMsg::Pause { switch: fixed_income::Switch::Borrow },
            ),
            14,
        ),
        (
            mars.call(&mars.membership, &membership::ExecuteMsg::Pause { switch: membership::Switch::Mint }),
            14,
        ),
        (mars.call(&mars.payments, &payments::ExecuteMsg::Pause { switch: payments::Switch::Pay }), 14),
    ];
    let id = mars.pass(&[Minter], Bill::of(pauses.iter().map(|(pause, _)| pause.clone()).collect()));
    let response = mars.execute(id).unwrap();
    let ends = response
        .events
        .iter()
        .filter(|event| event.ty == "wasm-mars_pause")
        .map(|event| attribute(event, "until"));
    assert_eq!(ends.collect::<Vec<_>>(), pauses.map(|(_, days)| (mars.now() + days * DAY).to_string()));
    mars.advance(14 * DAY);
    assert!(!redeem_is_paused(&mars));
}

#[test]
fn a_second_light_proposal_renews_the_pause() {
    let mut mars = dao();
    let bill = Bill::of(vec![pause_redeem(&mars)]);
    let [first, second] = [(); 2].map(|()| mars.pass(&[Minter], bill.clone()));
    mars.execute(first).unwrap();
    mars.advance(3 * DAY);
    mars.execute(second).unwrap();
    mars.advance(14 * DAY - 1);
    assert!(redeem_is_paused(&mars));
}

#[test]
fn a_pause_without_an_end_takes_a_heavy_proposal() {
    let mut mars = dao();
    // A light proposal before it leaves nothing behind.
    let light = mars.pass(&[Minter], Bill::of(vec![pause_redeem(&mars)]));
    mars.execute(light).unwrap();
    let confirm = mars.call(&mars.treasury, &ExecuteMsg::ConfirmPause { switch: SwitchUnchecked::Redeem });
    let messages = vec![pause_redeem(&mars), confirm];
    assert_eq!(mars.weight(&messages).heavy_messages, [2]);
    let heavy = mars.pass(&[Trader], Bill::of(messages));
    mars.execute(heavy).unwrap();
    mars.advance(365 * DAY);
    assert!(redeem_is_paused(&mars));
}

/// Stands for foreign code that a light message reaches. It executes proposal 1.
fn execute_another(_: DepsMut, _: Env, info: MessageInfo, _: ExecuteMsg) -> StdResult<Response> {
    let msg = to_json_binary(&governance::ExecuteMsg::Execute { proposal: 1 })?;
    Ok(Response::new().add_message(WasmMsg::Execute {
        contract_addr: info.sender.into(),
        msg,
        funds: vec![],
    }))
}

#[test]
fn a_light_proposal_cannot_shed_its_limit_by_executing_another() {
    let mut mars = dao();
    let code = ContractWrapper::new(
        execute_another,
        |_: DepsMut, _: Env, _: MessageInfo, _: Empty| StdResult::Ok(Response::<Empty>::new()),
        |_: Deps, _: Env, _: Empty| StdResult::Ok(Binary::default()),
    );
    let code = mars.app.store_code(Box::new(code));
    let foreign =
        mars.app.instantiate_contract(code, Minter.addr(), &Empty {}, &[], "foreign", None).unwrap();
    let add = vec![MemberUnchecked { role: Role::Treasury, address: foreign.to_string() }];
    let register = governance::ExecuteMsg::UpdateContracts { add, remove: vec![] };
    mars.tell_governance(mars.governance.clone(), &register).unwrap();
    let inner = mars.pass(&[Minter], Bill::of(vec![mars.call(&mars.treasury, &ExecuteMsg::Poke {})]));
    let outer =
        mars.pass(&[Minter], Bill::of(vec![mars.call(&foreign, &ExecuteMsg::Poke {}), pause_redeem(&mars)]));
    let refusal = mars.execute(outer).unwrap_err();
    assert!(refusal.message.contains("a light proposal cannot execute another"), "{refusal}");
    mars.execute(inner).unwrap();
}
