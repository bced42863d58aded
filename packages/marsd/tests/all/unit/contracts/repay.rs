use cosmwasm_std::Uint128;
use mars_types::Bps;
use marsd::tested::repay::late_fee;

#[test]
fn the_late_fee_grows_by_the_second() {
    let fees = [0, 1, 864].map(|seconds| late_fee(Uint128::new(20_000_000), Bps(10), seconds).u128());
    assert_eq!(fees, [0, 1, 200]);
}
