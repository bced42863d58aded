//! Attack: claim the same allocation twice. Each index has its own bit in the claim bitmap.

use mars_testing::{refused, DropList, Mars};
use mars_types::RefusalCode;

use super::ONE;

#[test]
fn each_index_is_claimed_once_and_independently() {
    let mut mars = Mars::deploy();
    let account = |number: u32| (mars.app.api().addr_make(&format!("{number}")), ONE);
    let many = DropList::new(&mars, "many", &(0..300).map(account).collect::<Vec<_>>());
    // Overfund the campaign, so that only the bitmap prevents a second claim.
    mars.open_drop(&many, 1_000 * ONE, None).unwrap();
    for index in [0, 127, 128, 129, 255, 256, 299, 1] {
        mars.claim_drop(&many, index).unwrap();
        refused(mars.claim_drop(&many, index), RefusalCode::Claimed, index, "once");
    }
    assert_eq!(mars.campaign("many").left.u128(), 992 * ONE);
    mars.assert_invariants();
}
