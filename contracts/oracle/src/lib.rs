//! The oracle: reports asset prices as bands, using fixed values, feeders, pool TWAPs or a combination.
//!
//! Each asset has one source. The owner sets `Fixed` prices. For `Feeders`, several independent parties
//! report:
//! - A report is fresh while it is at most `max_age` old and within `deviation` of the median of such reports.
//! - At least `min_fresh` fresh reports are needed. `low` is the lowest, `high` the highest, and `median` the
//!   middle one.
//!
//! This is safe while less than half of the fresh feeders are dishonest, because the median is then within
//! the honest reports. A single dishonest feeder can widen the band by `deviation` or, if exactly `min_fresh`
//! feeders report, withhold the price, but cannot move it. A dishonest majority is slowed down by the limit
//! in [`speed`].
//!
//! For `Twap`, the deepest registered pool with the asset as its base provides the price. `low` is the lowest
//! of its averages over 3 minutes, 30 minutes and a day, and of the spot price if it has jumped. `high` is
//! the highest of spot and averages. Both are as of the end of the previous block, and multiplied by the band
//! of the pool's quote asset. Pools that are too shallow or too new are not used. A pool quoted in USDM is
//! used only if no other qualifies, with USDM at its own average between 0.95 and 1, and not at all below
//! 0.95. `Guarded` spans the bands of several sources and fails if they disagree.
//!
//! Emergency controls: the owner, or the guardian until its sunset, pauses an asset. It then has no price, so
//! minting with it is rejected, and everything that does not need the price still works. Feeders can continue
//! to report, so that there is a price when the pause ends.
#![deny(clippy::arithmetic_side_effects)]

pub mod assessment;
pub mod contract;
pub mod error;
pub mod feed;
pub mod feeders;
pub mod invariants;
pub mod pause;
pub mod pools;
pub mod price;
pub mod query;
pub mod redemption;
pub mod source;
pub mod speed;
pub mod state;
mod tokens;

pub use error::ContractError;
