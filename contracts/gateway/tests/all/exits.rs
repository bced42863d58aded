//! Exits for one asset.

use mars_testing::Actor::{Guardian, Minter, Stranger};
use mars_testing::Token::{Busd, Gold, Usdc, Xms};
use mars_testing::{escrow, Mars, Token, IBC_USDC};
use mars_types::gateway::{Action, Order};
use mars_types::treasury::{BasketReceipt, BasketTerms, ExecuteMsg, QueryMsg, SwitchUnchecked};
use mars_types::RefusalCode::{DeadlinePassed, InvalidInput, MinOut, WrongFunds};
use mars_types::{AssetUnchecked, Simulation};

use crate::{assert_only_strays, opened, usdc, usdm, ONE};

fn exit(denom: &str, min_out: u128) -> Action {
    Action::Exit { asset: AssetUnchecked::native(denom), min_out: min_out.into() }
}

/// What an exit in the treasury itself pays of a token.
fn share(mars: &Mars, token: Token) -> u128 {
    let basket = BasketTerms { min_out: vec![], skip: vec![], deadline: mars.now(), recipient: None };
    let query = QueryMsg::SimulateClaimBasket { id: None, amount: Some(usdm().amount), basket };
    let paid = mars.ask_treasury::<Simulation<BasketReceipt>>(&query).result().unwrap().paid;
    paid.iter().find(|each| each.asset == mars.asset(token)).map_or(0, |each| each.amount.u128())
}

#[test]
fn an_exit_costs_only_its_fee_even_while_the_treasury_is_paused() {
    let mut mars = opened();
    for switch in [SwitchUnchecked::Mint, SwitchUnchecked::Redeem] {
        mars.tell_treasury(Guardian, &ExecuteMsg::Pause { switch }).unwrap();
    }
    mars.send_order(usdm(), mars.order_and_return(Stranger, exit("uusdc", 99_950_000))).unwrap();
    assert_eq!(mars.coins_of(escrow(), "uusdc"), 99_950_000);
    assert_only_strays(&mars);
}

#[test]
fn other_assets_and_the_reserves_xms_stay_in_the_treasury() {
    let mut mars = opened();
    mars.mint(Minter, Busd, 100_000 * ONE).unwrap();
    mars.mint(Minter, Gold, Gold.units(1)).unwrap();
    mars.move_price(Busd, "0.95");
    let others = [Busd, Gold, Xms];
    assert_eq!(others.map(|token| share(&mars, token) > 0), [true; 3]);
    let held = |mars: &Mars| others.map(|token| mars.balance(&mars.treasury, token));
    let (before, expected) = (held(&mars), share(&mars, Usdc));

    mars.send_order(usdm(), mars.order(Stranger, exit("uusdc", 1))).unwrap();
    assert_eq!((mars.balance(Stranger, Usdc), held(&mars)), (expected, before));
    assert_only_strays(&mars);
}

#[test]
fn exits_are_refused_on_their_terms() {
    let mut mars = opened();
    let order = |action| mars.order(Stranger, action);
    let cases = [
        (usdm(), order(exit("uusdc", 0)), InvalidInput),
        (usdm(), order(exit("uusdc", 99_950_001)), MinOut),
        (usdm(), order(exit(IBC_USDC, 1)), MinOut),
        (usdm(), order(exit("unlisted", 1)), MinOut),
        (usdm(), order(exit("uusdm", 1)), InvalidInput),
        (usdm(), order(Action::Exit { asset: mars.unchecked(Gold), min_out: 1u8.into() }), InvalidInput),
        (usdm(), Order { deadline: mars.now() - 1, ..order(exit("uusdc", 1)) }, DeadlinePassed),
        (usdc(), order(exit("uusdc", 1)), WrongFunds),
    ];
    for (paid, order, code) in cases {
        assert_eq!(mars.send_order(paid, order.clone()).unwrap_err().code, code, "{order:?}");
    }
}
