//! Issues USDM against assets, up to a supply cap tied to the XMS market cap, and redeems USDM for XMS.
//!
//! Redemptions that cannot be paid immediately can wait in a queue. If the reserve is worth less than the
//! queued USDM for a day, or USDM is off its peg for a day, recovery starts.
//!
//! At any time, USDM can also be burned for a share of the assets themselves, through the exit window for a
//! fee, or in recovery without one.
//!
//! Emergency controls: the guardian or the owner pauses `mint`, `redeem`, `settle`, `allocate` or a single
//! asset. `FundReserve`, `FundSurplus`, `Poke`, `Cancel`, `ClaimBasket`, all queries and everything that is
//! not paused still work. Assets leave the treasury only through redemptions (XMS only), claims for burned
//! USDM, allocations to pools at the oracle's price, and the owner's `WithdrawReserve`, `Deposit`, `Spend`
//! and `PayFees`, each within its limits.
//!
//! Each folder imports only those before it: [`valuation`], [`limits`], [`exits`], [`liquidity`], [`issuance`].

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
pub mod error;
pub mod exits;
pub mod issuance;
pub mod limits;
pub mod liquidity;
mod migrate;
pub mod query;
mod record;
pub mod state;
pub mod terms;
pub mod valuation;
