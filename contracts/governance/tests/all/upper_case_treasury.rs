//! The treasury's address in upper case, which the chain accepts as the same address.

use cosmwasm_std::{CosmosMsg, WasmMsg};
use mars_testing::Actor::{Minter, Trader};
use mars_testing::Token::Usdc;
use mars_testing::{attribute, event, refused, Bill};
use mars_types::treasury::{ExecuteMsg, Params};
use mars_types::{Bps, RefusalCode};

use super::{dao, slow_dao, succeeded, ONE};

fn in_capitals(message: CosmosMsg) -> CosmosMsg {
    let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) = message else {
        panic!("{message:?}");
    };
    WasmMsg::Execute { contract_addr: contract_addr.to_uppercase(), msg, funds }.into()
}

/// R29.
#[test]
fn lowering_the_support_ratio_still_doubles_the_timelock() {
    let mut mars = slow_dao();
    let params = Params { support_ratio: Bps(24_999), ..Params::default() };
    let lower = mars.call(&mars.treasury, &ExecuteMsg::UpdateParams { params });
    let id = succeeded(&mut mars, Bill::of(vec![in_capitals(lower)]));
    let response = mars.queue(id).unwrap();
    assert_eq!(attribute(event(&response, "mars_queue"), "doubled"), "true");
}

#[test]
fn assets_cannot_be_moved_while_the_control_ratio_is_low() {
    let mut mars = dao();
    mars.mint(Minter, Usdc, 1_000 * ONE).unwrap();
    let usdc = mars.asset(Usdc).into();
    let spend = ExecuteMsg::Spend { asset: usdc, amount: 1u128.into(), recipient: Trader.addr().into() };
    let spend = mars.call(&mars.treasury, &spend);
    let id = succeeded(&mut mars, Bill::of(vec![in_capitals(spend)]));
    // The prices are too old at the epoch close, so the ratio is unknown.
    mars.advance(200);
    mars.poke(Trader).unwrap();
    refused(mars.queue(id), RefusalCode::ControlRatio, "unknown", 20_000);
}

#[test]
fn messages_keep_their_weight() {
    let mars = dao();
    let poke = mars.call(&mars.treasury, &ExecuteMsg::Poke {});
    assert!(!mars.weight(&[in_capitals(poke)]).heavy);
}
