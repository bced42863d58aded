//! Instantiation and migration.

use mars_testing::Actor::{Minter, Owner, Stranger};
use mars_testing::{Contract, Mars, Token};
use mars_types::genesis::{TermsBase, TermsUnchecked};
use mars_types::launch::{not_genesis, LaunchMode};
use mars_types::{treasury, RefusalCode};

use super::{fresh, fresh_terms, until_end, DAY, MILLION, ONE};

#[test]
fn terms_stay_within_their_bounds() {
    let mut mars = Mars::deploy();
    let good = fresh_terms(&mars, "10");
    let whole = |tokens: u128| (tokens * ONE).into();
    let price = |text: &str| LaunchMode::Fresh { max_open_price: mars_testing::decimal(text) };
    let change = |change: fn(&mut TermsUnchecked)| {
        let mut terms = good.clone();
        change(&mut terms);
        terms
    };
    let bad = [
        change(|terms| terms.start -= 1),
        change(|terms| terms.duration = DAY - 1),
        change(|terms| terms.duration = 14 * DAY + 1),
        TermsBase { cap: whole(999_999), ..good.clone() },
        TermsBase { cap: whole(1_000_000_001), ..good.clone() },
        TermsBase { minimum: whole(99_999), ..good.clone() },
        TermsBase { minimum: whole(100_000_001), ..good.clone() },
        TermsBase { bonus: whole(100_000_001), ..good.clone() },
        TermsBase { mode: price("0.00009"), ..good.clone() },
        TermsBase { mode: price("100.1"), ..good.clone() },
        TermsBase { asset: mars.unchecked(Token::Xms), ..good.clone() },
    ];
    for terms in bad {
        let refusal = mars.new_genesis(terms).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::InvalidInput, "{refusal}");
    }
    mars.new_genesis(good).unwrap();
}

#[test]
fn migration_requires_a_newer_version_and_keeps_deposits() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    mars.assert_migrates_only_forward(Contract::Genesis);
    until_end(&mut mars);
    mars.launch(Stranger).unwrap();
    mars.set_stored_version(Contract::Treasury, Contract::Treasury.name(), "0.2.0");
    mars.migrate(Contract::Treasury).unwrap();
    mars.claim_genesis(Minter, None).unwrap();
    mars.assert_invariants();
}

#[test]
fn the_simulation_checks_that_genesis_is_authorized() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut mars);
    let other = Some(mars.sale.to_string());
    for contract in [None, other] {
        mars.tell_treasury(Owner, &treasury::ExecuteMsg::SetGenesis { contract }).unwrap();
        assert_eq!(mars.launch(Stranger).unwrap_err(), not_genesis(&mars.genesis));
    }
}
