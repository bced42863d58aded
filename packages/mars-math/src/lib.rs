//! Fixed-point arithmetic for the protocol, independent of chain types. Function names state the rounding
//! direction.
//!
//! All amounts are `u128` in base units: µUSD, uusdm and uxms have 6 decimals, other assets their own. Prices
//! are US dollars per whole token with 18 decimals, ratios are in basis points. Each formula is an exact
//! fraction of integers that is rounded once, with 256 bits for products that need them.
//!
//! Nothing here panics. Functions fail if the exact result does not fit into 128 bits, on a division by zero,
//! or if a parameter makes no sense, such as a fee above 100%.
#![deny(clippy::arithmetic_side_effects)]

mod bps;
mod bucket;
mod cap;
mod checked;
mod constant_product;
mod curve;
mod error;
mod exchange;
mod fair;
mod launch;
mod liquidation;
mod liquidity;
mod mint;
mod muldiv;
mod note;
mod pool_fee;
mod price;
mod redeem;
mod reward;
mod share;
mod stable;
mod twap;
mod wide;

pub use bps::{BPS, bps_of_ceil, bps_of_floor, ratio_bps_floor};
pub use bucket::{redemption_budget, refill_floor};
pub use cap::{Ceiling, CeilingRules, price_term_floor, raw_cap, room};
pub use checked::{minus, plus, times};
pub use curve::{Curve, POOL_PRICE_RANGE, Pool};
pub use error::MathError;
pub use exchange::{base_of_quote_floor, quote_of_base_ceil, quote_of_base_floor};
pub use fair::FairPool;
pub use launch::{Fill, open_price_floor, open_room_floor, units_of_value_floor};
pub use liquidation::{AuctionPrice, payment_ceil, reward_value_floor, seized_floor};
pub use liquidity::{Liquidity, withdraw_floor};
pub use mint::{Minted, mint_floor, mint_required_ceil};
pub use muldiv::{mul_div_ceil, mul_div_floor};
pub use note::{NOTE_YEAR, NotePool, late_debt_ceil, yearly_bps_floor};
pub use pool_fee::{Charged, PoolFee};
pub use price::{MIN_PRICE, PRICE_ONE, deviates, median, value_ceil, value_floor};
pub use redeem::{redeem_floor, redeemable_floor, redemption_price, stress};
pub use reward::{
    INDEX_ONE, YEAR_OF_360_DAYS, accrued_floor, apr_bps_floor, index_growth_floor, stepped_floor,
    streamed_floor,
};
pub use share::{coverage_bps_floor, share_room_floor, within_share};
pub use stable::{AMPLIFICATION_SCALE, pool_share_bps_ceil};
pub use twap::{Average, Point, average, follow, limited_step, point_between};
