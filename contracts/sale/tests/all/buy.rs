//! Payments, their error cases, and sales priced in a cw20 token.

use mars_testing::Actor::{Minter, Owner, Stranger, Trader};
use mars_testing::{refused, Mars, Token};
use mars_types::sale::{Cw20HookMsg, TermsBase};
use mars_types::RefusalCode;

use super::{open, until_end, DAY, ONE};

#[test]
fn payments_are_accepted_only_during_the_sale() {
    let mut mars = open();
    let (start, end) = (mars.now(), mars.now() + DAY);
    mars.buy(Minter, 1).unwrap();
    until_end(&mut mars);
    refused(mars.buy(Minter, 1), RefusalCode::Window, end, format!("{start} to before {end}"));
}

/// Gold has 18 decimals: a whole XMS costs 0.045 of it.
#[test]
fn a_sale_can_accept_a_cw20_token() {
    let mut mars = Mars::deploy();
    let terms = mars.sale_terms();
    let gold = mars.gold.clone();
    let in_gold = TermsBase { asset: mars.unchecked(Token::Gold), decimals: 18, ..terms.clone() };
    mars.new_sale(TermsBase { account_cap: 0u128.into(), ..in_gold.clone() }).unwrap();
    let sale = mars.sale.clone();
    mars.send_token(Trader, &gold, &sale, 45 * 10u128.pow(18), &Cw20HookMsg::Buy {}).unwrap();
    refused(mars.buy(Trader, ONE), RefusalCode::WrongFunds, "1000000uusdc", "a cw20 send");
    let xms = mars.xms.clone();
    refused(
        mars.send_token(Trader, &xms, &sale, ONE, &Cw20HookMsg::Buy {}),
        RefusalCode::WrongToken,
        &xms,
        &gold,
    );
    until_end(&mut mars);
    assert_eq!(mars.finish_sale(Stranger).unwrap().sold.u128(), 1_000 * ONE);
    mars.claim_sale(Trader, None).unwrap();
    mars.tell_sale(Owner, &mars_types::sale::ExecuteMsg::Collect {}).unwrap();
    mars.assert_invariants();
    // A wrong number of decimals would sell at another price.
    let wrong = TermsBase { decimals: 6, start: mars.now(), ..in_gold };
    assert_eq!(mars.new_sale(wrong).unwrap_err().code, RefusalCode::InvalidInput);
}
