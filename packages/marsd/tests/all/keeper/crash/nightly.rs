//! As many loans as the launch's debt cap allows. `scripts/bench keeper` measures the time that they take.

use super::counts::Counts;
use super::{Crash, SMALL};

const LOANS: u32 = 2_500;

/// In three minutes, the launch's proxy lets 3,600 requests and 360 simulations pass.
#[test]
fn the_most_loans_of_the_launch_fit_into_the_limits_of_its_proxy() {
    let crash = Crash::new();
    crash.borrow(1..LOANS + 1, SMALL);
    crash.fall();
    crash.keeper("keeper", LOANS * 110, 250_000, "");
    let counts = crash.liquidate_counting();
    println!("{counts:?}");
    assert_eq!(crash.debt(), 0);
    let Counts { requests, loan_quotes, sale_quotes, simulations, transactions, .. } = counts;
    assert!(transactions <= 75 && simulations <= 85, "{counts:?}");
    assert!(requests <= 1_800 && loan_quotes <= 2_750 && sale_quotes <= 600, "{counts:?}");
}
