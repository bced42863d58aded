//! Attack: a registered contract fails to report at a launch that sets the XMS price, so that less seems
//! to circulate.

use mars_testing::Actor::{Minter, Owner, Stranger};
use mars_testing::{refused, Mars, Token};
use mars_types::genesis::TermsBase;
use mars_types::{treasury, RefusalCode};

use super::{fresh, fresh_terms, let_circulate, reserve_pools, until_end, MILLION};

#[test]
fn every_registered_contract_must_report() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    let silent = mars.deploy_holder(0);
    mars.set_holder(&silent, None);
    let update =
        |add: Vec<String>, remove: Vec<String>| treasury::ExecuteMsg::UpdateNonCirculating { add, remove };
    mars.tell_treasury(Owner, &update(vec![silent.to_string()], vec![])).unwrap();
    until_end(&mut mars);
    let limit = "a report from every registered contract";
    refused(mars.launch(Stranger), RefusalCode::LaunchTerms, "no report", limit);
    mars.tell_treasury(Owner, &update(vec![], vec![silent.to_string()])).unwrap();
    mars.launch(Stranger).unwrap();
}

#[test]
fn ten_million_xms_must_circulate() {
    let mut mars = Mars::deploy();
    mars.remove_price(Token::Xms);
    reserve_pools(&mut mars);
    // The bonus vests, so it does not count.
    let terms = TermsBase { bonus: (40 * MILLION).into(), ..fresh_terms(&mars, "10") };
    mars.new_genesis(terms).unwrap();
    let_circulate(&mut mars, 10 * MILLION - 1);
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut mars);
    refused(mars.launch(Stranger), RefusalCode::LaunchTerms, 10 * MILLION - 1, 10 * MILLION);
}
