//! Control: the limits that apply to the other modules, and the powers of the owner and the guardian.
//!
//! Each [`epoch`] close recalculates the supply cap and records the [`control_ratio`]. [`limits`] updates
//! parameters, and [`pause`] stops individual operations. The owner can [`spend`] assets within the daily
//! [`spend_limit`].

pub mod control_ratio;
pub mod epoch;
pub mod limits;
pub mod pause;
pub mod spend;
pub mod spend_limit;
