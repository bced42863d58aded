//! Instantiation and migration.

use mars_testing::Actor::{Minter, Stranger};
use mars_testing::{decimal, Contract, Mars, Token};
use mars_types::sale::TermsBase;
use mars_types::RefusalCode;

use super::{open, until_end, DAY, ONE};

#[test]
fn terms_stay_within_their_bounds() {
    let mut mars = Mars::deploy();
    let good = || mars.sale_terms();
    let bad = [
        TermsBase { start: good().start - 1, ..good() },
        TermsBase { duration: 3_599, ..good() },
        TermsBase { duration: 14 * DAY + 1, ..good() },
        TermsBase { supply: (ONE - 1).into(), ..good() },
        TermsBase { supply: (100_000_000 * ONE + 1).into(), ..good() },
        TermsBase { price: decimal("0.0000009"), ..good() },
        TermsBase { price: decimal("1000000.1"), ..good() },
        TermsBase { release: 7 * DAY - 1, ..good() },
        TermsBase { release: 4 * 365 * DAY + 1, ..good() },
        TermsBase { decimals: 19, ..good() },
        TermsBase { asset: mars.unchecked(Token::Xms), ..good() },
    ];
    for terms in bad {
        let refusal = mars.new_sale(terms).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::InvalidInput, "{refusal}");
    }
}

#[test]
fn migration_requires_a_newer_version_and_keeps_payments() {
    let mut mars = open();
    mars.buy(Minter, 5_000 * ONE).unwrap();
    mars.assert_migrates_only_forward(Contract::Sale);
    until_end(&mut mars);
    mars.finish_sale(Stranger).unwrap();
    mars.claim_sale(Minter, None).unwrap();
    mars.assert_invariants();
}
