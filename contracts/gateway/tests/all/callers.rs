//! Orders that accounts and contracts place on this chain.

use cosmwasm_std::{
    coin, coins, from_json, Addr, Binary, CosmosMsg, Deps, DepsMut, Empty, IbcMsg, Response, StdResult,
};
use cw_multi_test::{ContractWrapper, Executor};
use mars_testing::Actor::{Minter, Owner, Stranger};
use mars_testing::Token::Usdc;
use mars_testing::{attribute, event, message, Mars};
use mars_types::gateway::{Action, ExecuteMsg};
use mars_types::payments::Invoice;
use mars_types::RefusalCode::{InvalidInput, TooMany, WrongFunds};

use crate::{assert_only_strays, mint, opened, usdm, ONE};

#[test]
fn a_caller_mints_and_exits_in_coins() {
    let mut mars = opened();
    let response = mars.place_order(Minter, coins(100 * ONE, "uusdc"), mars.order(Stranger, mint())).unwrap();
    assert_eq!(attribute(event(&response, "mars_gateway_order"), "channel"), "none");
    let exit = Action::Exit { asset: mars.unchecked(Usdc), min_out: ONE.into() };
    mars.place_order(Stranger, vec![usdm()], mars.order(Stranger, exit)).unwrap();
    assert_eq!(["uusdm", "uusdc"].map(|denom| mars.coins_of(Stranger, denom)), [0, 99_950_000]);
    assert_only_strays(&mars);
}

#[test]
fn an_order_takes_exactly_one_coin() {
    let mut mars = opened();
    for funds in [vec![], vec![coin(100 * ONE, "ubusd"), coin(100 * ONE, "uusdc")]] {
        let refusal = mars.place_order(Minter, funds, mars.order(Minter, mint())).unwrap_err();
        assert_eq!((refusal.code, refusal.limit.as_str()), (WrongFunds, "one coin"));
    }
}

#[test]
fn forwarding_needs_a_channel() {
    let mut mars = opened();
    let (funds, mut order) = (coins(100 * ONE, "uusdc"), mars.order_and_return(Minter, mint()));
    let refusal = mars.place_order(Minter, funds.clone(), order.clone()).unwrap_err();
    assert_eq!((refusal.code, refusal.limit.as_str()), (InvalidInput, "a channel of this chain"));

    order.forward.as_mut().unwrap().channel = Some("channel-9".into());
    let response = mars.place_order(Minter, funds, order).unwrap();
    let sent = from_json(attribute(event(&response, "ibc_transfer"), "json")).unwrap();
    assert!(
        matches!(sent, IbcMsg::Transfer { channel_id, amount, .. } if channel_id == "channel-9" && amount == usdm())
    );
    assert_only_strays(&mars);
}

/// A contract that holds 100 USDC, and answers every call by ordering a mint with them.
fn reentrant_contract(mars: &mut Mars) -> Addr {
    let code = ContractWrapper::new(
        |deps: DepsMut, _, _, _: Empty| -> StdResult<Response> {
            Ok(Response::new().add_message(from_json::<CosmosMsg>(deps.storage.get(b"call").unwrap())?))
        },
        |deps: DepsMut, _, _, call: CosmosMsg| -> StdResult<Response> {
            deps.storage.set(b"call", &cosmwasm_std::to_json_vec(&call)?);
            Ok(Response::new())
        },
        |_: Deps, _, _: Empty| -> StdResult<Binary> { unreachable!() },
    );
    let funds = coins(100 * ONE, "uusdc");
    let call = message(&mars.gateway, &ExecuteMsg::Order(mars.order(Stranger, mint())), funds.clone());
    let code = mars.app.store_code(Box::new(code));
    mars.app.instantiate_contract(code, Minter.addr(), &call, &funds, "reentrant", None).unwrap()
}

#[test]
fn an_order_inside_an_order_is_refused() {
    let mut mars = opened();
    let set = ExecuteMsg::SetPayments { contract: reentrant_contract(&mut mars).into() };
    mars.transact(Owner, vec![message(&mars.gateway, &set, vec![])]).unwrap();
    let invoice = Invoice { merchant: 1, id: "A-1".into(), usdm: ONE.into(), expiry: mars.now() };
    let pay = Action::Pay { signature: mars.sign_invoice(&invoice), invoice };
    assert_eq!(mars.send_order(usdm(), mars.order(Stranger, pay)).unwrap_err().code, TooMany);
}
