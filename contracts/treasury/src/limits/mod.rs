//! The limits that apply to the other modules, and the powers of the owner and the guardian.
//!
//! Each [`epoch`] close recalculates the supply cap, records the [`control_ratio`], and decides on [`recovery`]
//! from prices and the redemption [`queue`]. [`params`] updates parameters, and [`pause`] names the switches.
//! If [`solvency`] allows it, the owner can [`spend`] assets within the daily [`spend_limit`].
//! The [`reserve_limits`] bound the XMS that holders can take.

mod budget;
pub mod control_ratio;
pub mod epoch;
pub mod params;
pub mod pause;
pub mod queue;
pub mod recovery;
pub mod reserve_limits;
pub mod solvency;
pub mod spend;
pub mod spend_limit;
