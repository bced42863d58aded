//! Protocol-owned liquidity in Mars Swap.
//!
//! The owner can [`register`] positions. Anyone can [`allocate`] to a USDM or XMS pool if the [`pool_price`]
//! matches the oracle, and the owner can [`deposit`] stablecoins into a yield position. Both use [`provide`]
//! to add the liquidity; [`remove`] withdraws it. Only surplus can be paired with XMS.

pub mod allocate;
pub mod deposit;
pub mod pool_price;
pub mod provide;
pub mod register;
pub mod remove;
pub(crate) mod surplus;
