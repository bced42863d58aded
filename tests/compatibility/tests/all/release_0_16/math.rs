//! What 0.16.0 added to `mars-math`.

use std::fmt::Debug;

use mars_math::{AuctionPrice, MathError};

constructs! {
    AuctionPrice { debt: u128, collateral: u128, elapsed: u64, left: u64 }
}

implements! {
    [Copy + Debug + Eq] AuctionPrice;
}

calls! {
    AuctionPrice::cost_ceil(&AuctionPrice, u128) -> Result<u128, MathError>;
    AuctionPrice::units_floor(&AuctionPrice, u128) -> Result<u128, MathError>;
}
