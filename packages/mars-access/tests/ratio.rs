//! The control ratio that the DAO needs to move external assets.

use cosmwasm_std::Uint128;
use mars_access::{AccessError, assert_control_ratio};

#[test]
fn external_assets_move_only_at_a_known_ratio_of_at_least_two() {
    let [two, less] = [20_000, 19_999].map(|bp| Some(Uint128::new(bp)));
    let refused = |ratio| Err(AccessError::ControlRatio { ratio });
    for (external, all_priced, ratio, expected) in [
        (1, true, two, Ok(())),
        (1, true, less, refused(less)),
        (1, true, None, refused(None)),
        (1, false, two, refused(None)),
        // The treasury is known to be empty only if no asset lacks a price.
        (0, true, None, Ok(())),
        (0, false, None, refused(None)),
    ] {
        let verdict = assert_control_ratio(Uint128::new(external), all_priced, ratio);
        assert_eq!(verdict, expected, "{external}, {all_priced}, {ratio:?}");
    }
}
