//! Tests of the sale with the whole protocol deployed. Each attack scenario has its own file.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

use mars_testing::Mars;
use mars_types::sale::TermsBase;

/// One USDC or XMS.
pub const ONE: u128 = 1_000_000;
pub const DAY: u64 = 86_400;

/// Opens a one-day sale of 15,772,948 XMS at 0.045, with no per-address cap.
pub fn open() -> Mars {
    let mut mars = Mars::deploy();
    let terms = mars.sale_terms();
    mars.new_sale(TermsBase { account_cap: 0u128.into(), ..terms }).unwrap();
    mars
}

pub fn until_end(mars: &mut Mars) {
    let end = mars.sale_event().end;
    mars.advance(end - mars.now());
}

mod access;
mod buy;
mod claim;
mod invariants;
mod lifecycle;
mod many_addresses;
mod only_buyer;
mod outcome;
mod paused_coin;
mod payouts;
mod properties;
