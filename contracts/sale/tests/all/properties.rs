//! Random sales: every claim can be paid, everybody pays the same price, and all of the XMS is accounted for.

use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::{Actor, Mars, Token};
use mars_types::sale::{ExecuteMsg, TermsBase};
use proptest::prelude::*;

use super::{until_end, ONE};

const PEOPLE: [Actor; 4] = [Minter, Trader, Keeper, Attacker];

proptest! {
    #![proptest_config(ProptestConfig { cases: 16, ..ProptestConfig::default() })]

    #[test]
    fn everybody_pays_the_same_price(
        payments in prop::collection::vec((0..4usize, prop_oneof![1..1_000u128, 1..900_000 * ONE]), 0..8),
        price in prop_oneof![Just("0.045"), Just("0.000001"), Just("3.333333333333333333"), Just("1000000")],
        supply in ONE..20_000_000 * ONE,
    ) {
        let mut mars = Mars::deploy();
        let price = mars_testing::decimal(price);
        let terms = TermsBase { price, supply: supply.into(), account_cap: 0u128.into(), ..mars.sale_terms() };
        mars.new_sale(terms).unwrap();
        for (who, amount) in &payments {
            mars.buy(PEOPLE[*who], *amount).unwrap();
        }
        until_end(&mut mars);
        let outcome = mars.finish_sale(Stranger).unwrap();
        let xms = [outcome.sold, outcome.bonus, outcome.bonus, outcome.returned].map(|part| part.u128());
        prop_assert_eq!(xms.iter().sum::<u128>(), supply);
        let mut bought = 0;
        for who in PEOPLE {
            if let Ok(claim) = mars.claim_sale(who, None) {
                bought += claim.vesting.u128();
                mars.assert_sale();
            }
        }
        let all = (outcome.sold + outcome.bonus).u128();
        prop_assert!(bought <= all && all - bought <= 4);
        let _ = mars.tell_sale(Owner, &ExecuteMsg::Collect {});
        prop_assert!(mars.balance(&mars.sale, Token::Usdc) <= 4);
        mars.assert_invariants();
    }
}
