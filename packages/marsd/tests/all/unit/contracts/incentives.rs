use cosmwasm_std::Uint128;
use mars_types::incentives::Farm;
use marsd::tested::incentives::farm;

#[test]
fn pools_that_earn_are_typed_in_three_parts() {
    let typed = farm("1:50:9000LP").unwrap();
    assert_eq!(typed, Farm { pool: 1, weight: 50, min_staked: Uint128::new(9_000_000_000) });
    for wrong in ["1:50", "1:50:9000LP:1", "x:50:9000LP", "1:10001:9000LP", "1:50:0LP", "1:50:9USDC"] {
        assert!(farm(wrong).is_err(), "{wrong}");
    }
}
