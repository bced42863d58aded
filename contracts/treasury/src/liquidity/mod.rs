//! Protocol-owned liquidity in Mars Swap.
//!
//! [`positions`] tracks and values the treasury's LP holdings. Anyone can [`allocate`] to a USDM or XMS pool
//! if the [`pool_price`] matches the oracle, and the owner can [`deposit`] stablecoins into a yield position.
//! Both use [`provide`] to add the liquidity; [`remove`] withdraws it. [`swap`] is the client for the swap
//! contract. Only surplus can be paired with XMS.

pub mod allocate;
pub mod deposit;
pub mod pool_price;
pub mod positions;
pub mod provide;
pub mod remove;
pub(crate) mod surplus;
pub mod swap;
