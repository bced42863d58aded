//! Fixed income against an oracle and a treasury that say what a test wants. Files named after an attack hold attacks.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod access;
mod auctions;
mod borrowing_at_a_pushed_price;
mod claiming_first;
mod collateral;
mod dates;
mod dear_units;
mod dear_usdm;
mod falling_collateral;
mod filling_the_pool;
mod foreclosures;
mod lifecycle;
mod liquidating_oneself;
mod liquidations;
mod loans;
mod losses;
mod payouts;
mod properties;
mod provisions;
mod repaid_before_a_liquidation;
mod repayments;
mod reserve;
mod sandwich;
mod trades;
mod trades_within_a_block;
mod unsafe_collateral;
mod world;
