//! Issues USDM against assets, up to what the market value of XMS supports, and redeems USDM for XMS.
//!
//! Redemptions that cannot be paid immediately can wait in a queue. If the reserve is worth less than the
//! queue for a day, or USDM is off its peg for a day, recovery starts.
//!
//! At any time, USDM can also be burned for a share of the assets themselves, through the exit window for a
//! fee and within a daily budget, or in recovery without either.
//!
//! How to stop it: the guardian or the owner pauses `mint`, `redeem`, `settle`, `allocate` or a single asset.
//! `FundReserve`, `FundSurplus`, `Poke`, `Cancel`, `ClaimBasket`, all queries and everything that is not
//! paused still work. Assets leave the treasury only through redemptions (XMS only), claims for burned USDM,
//! allocations to pools at the oracle's price, and the owner's `WithdrawReserve`, `Deposit` and `Spend`, each
//! within its limits.

#![deny(clippy::arithmetic_side_effects)]

pub mod allocate;
pub mod assets;
pub mod backing;
pub mod basket;
mod budget;
pub mod cancel;
pub mod circulating;
pub mod contract;
pub mod control_ratio;
pub mod deposit;
pub mod epoch;
pub mod error;
pub mod exit_window;
pub mod first_liquidity;
mod first_market;
pub mod launch;
pub mod limits;
mod migrate;
pub mod mint;
pub mod pause;
pub mod payout;
pub mod plan;
pub mod pool_price;
pub mod positions;
pub mod prices;
pub mod provide;
pub mod query;
pub mod queue;
mod record;
pub mod recovery;
pub mod redeem;
pub mod remove;
pub mod reserve;
pub mod settle;
pub mod spend;
pub mod spend_limit;
pub mod state;
pub mod supplies;
mod surplus;
pub mod swap;
pub mod terms;
