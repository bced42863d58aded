//! Orders that buy USDM in a pool.

use cosmwasm_std::{coin, Uint128};
use mars_testing::Actor::{Guardian, Keeper, Owner, Stranger};
use mars_testing::Token::Usdc;
use mars_testing::{escrow, hop, Mars, IBC_USDC, USDM_USDC};
use mars_types::gateway::Action;
use mars_types::swap::{self, Hop};
use mars_types::treasury::{ExecuteMsg, SwitchUnchecked};
use mars_types::Asset;
use mars_types::RefusalCode::{InvalidInput, MinOut, Paused, WrongFunds};

use crate::invoices::{invoice, with_shop, DUE};
use crate::{assert_only_strays, mint, usdc, usdm, ONE};

/// Minting is paused. The route leads from the other chain's USDC to this chain's, and on to USDM.
fn with_route() -> (Mars, Vec<Hop>) {
    let mut mars = with_shop();
    let (local, depth) = (mars.asset(Usdc), 100_000 * ONE);
    mars.create_coins(Owner, coin(depth, IBC_USDC));
    mars.tell_swap(Owner, &swap::ExecuteMsg::RegisterNative { denom: IBC_USDC.into(), decimals: 6 }).unwrap();
    let pool = mars.create_stable(100, &[Asset::Native(IBC_USDC.into()), local.clone()]);
    mars.provide(Owner, pool, &[depth; 2]).unwrap();
    mars.tell_treasury(Guardian, &ExecuteMsg::Pause { switch: SwitchUnchecked::Mint }).unwrap();
    let route = vec![hop(pool, &local), hop(USDM_USDC, &Asset::Cw20(mars.usdm.clone()))];
    (mars, route)
}

fn buy(route: &[Hop], min_out: u128) -> Action {
    Action::Buy { route: route.to_vec(), min_out: Uint128::new(min_out) }
}

fn buy_and_pay(mars: &Mars, route: &[Hop]) -> Action {
    let invoice = invoice(mars);
    Action::BuyAndPay { route: route.to_vec(), signature: mars.sign_invoice(&invoice), invoice }
}

#[test]
fn usdm_is_bought_and_forwarded_while_minting_is_closed() {
    let (mut mars, route) = with_route();
    assert_eq!(mars.send_order(usdc(), mars.order(Stranger, mint())).unwrap_err().code, Paused);
    let refusal = mars.send_order(usdc(), mars.order(Stranger, buy(&route, 100 * ONE))).unwrap_err();
    assert_eq!(refusal.code, MinOut);

    let (bought, remote) = (refusal.value.parse().unwrap(), mars.coins_of(escrow(), "uusdm"));
    mars.send_order(usdc(), mars.order_and_return(Stranger, buy(&route, bought))).unwrap();
    assert_eq!(mars.coins_of(escrow(), "uusdm"), remote + bought);
    assert_only_strays(&mars);
}

#[test]
fn the_shop_gets_the_invoices_amount_and_the_owner_the_rest_of_the_purchase() {
    let (mut mars, route) = with_route();
    let (start, sent) = (mars.snapshot(), coin(DUE + ONE, IBC_USDC));
    mars.send_order(sent.clone(), mars.order(Stranger, buy(&route, 1))).unwrap();
    let bought = mars.coins_of(Stranger, "uusdm");

    mars.restore(&start);
    mars.send_order(sent, mars.order(Stranger, buy_and_pay(&mars, &route))).unwrap();
    assert_eq!((mars.usdm_of(Keeper), mars.coins_of(Stranger, "uusdm")), (DUE, bought - DUE));
    assert_only_strays(&mars);
}

#[test]
fn stray_usdm_never_makes_up_for_a_short_purchase() {
    let (mut mars, route) = with_route();
    let refusal =
        mars.send_order(coin(DUE, IBC_USDC), mars.order(Stranger, buy_and_pay(&mars, &route))).unwrap_err();
    assert_eq!((refusal.code, refusal.limit), (MinOut, DUE.to_string()));
}

#[test]
fn a_purchase_must_lead_from_another_coin_to_usdm() {
    let (mut mars, route) = with_route();
    let plenty = coin(2 * DUE, IBC_USDC);
    for (paid, route, code, limit) in [
        (&plenty, &route[..0], InvalidInput, "at least one pool"),
        (&plenty, &route[..1], InvalidInput, "the USDM token"),
        (&usdm(), &route[..], WrongFunds, "a coin other than USDM"),
    ] {
        for action in [buy(route, 1), buy_and_pay(&mars, route)] {
            let refusal = mars.send_order(paid.clone(), mars.order(Stranger, action)).unwrap_err();
            assert_eq!((refusal.code, refusal.limit.as_str()), (code, limit));
        }
    }
    let forwarded = mars.order_and_return(Stranger, buy_and_pay(&mars, &route));
    assert_eq!(mars.send_order(plenty, forwarded).unwrap_err().limit, "none when paying an invoice");
}
