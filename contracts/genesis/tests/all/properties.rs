//! Property tests: for any deposits, timing and fill, every claim can be paid and the rounding rule holds.

use mars_testing::Actor::{Attacker, Keeper, Minter, Stranger, Trader};
use mars_testing::{Actor, Token};
use proptest::prelude::*;

use super::{fresh, until_end, DAY, MILLION};

const PEOPLE: [Actor; 4] = [Minter, Trader, Keeper, Attacker];

proptest! {
    #![proptest_config(ProptestConfig { cases: 12, ..ProptestConfig::default() })]

    #[test]
    fn all_deposits_are_filled_pro_rata(
        deposits in prop::collection::vec((0..4usize, 1..60 * MILLION, 1..DAY / 4), 1..10),
        limit in prop_oneof![Just("10"), Just("0.2"), Just("1")],
    ) {
        let mut mars = fresh(limit);
        // Enough for a launch, whatever comes after it.
        mars.deposit_genesis(Minter, Token::Usdc, 3 * MILLION).unwrap();
        for (who, amount, seconds) in &deposits {
            mars.advance(*seconds);
            mars.deposit_genesis(PEOPLE[*who], Token::Usdc, *amount).unwrap();
            mars.assert_genesis();
        }
        until_end(&mut mars);
        let receipt = mars.launch(Stranger).unwrap();
        let (accepted, all) = (receipt.accepted.u128(), mars.genesis_event().deposits.u128());
        let mut usdm = 0;
        for who in PEOPLE {
            let deposit = mars.genesis_deposit(who).amount.u128();
            if deposit == 0 {
                continue;
            }
            let claim = mars.claim_genesis(who, None).unwrap();
            let paid_in = mars_math::mul_div_ceil(deposit, accepted, all).unwrap();
            prop_assert_eq!(claim.refund.u128(), deposit - paid_in);
            usdm += claim.usdm.u128();
            mars.assert_genesis();
        }
        prop_assert!(usdm <= receipt.usdm.u128() && receipt.usdm.u128() - usdm <= 4);
        prop_assert!(mars.balance(&mars.genesis, Token::Usdc) <= 4);
        mars.assert_invariants();
    }
}
