//! Valuation: the holdings, prices and token supplies that the other modules calculate with.
//!
//! [`assets`] lists assets and values the holdings at oracle [`prices`]. [`circulating`] calculates the
//! circulating XMS supply, and [`supplies`] loads both token supplies once per call. [`positions`] tracks and
//! values the treasury's LP holdings, through the client for the [`swap`] contract.

pub mod assets;
pub mod circulating;
pub mod positions;
pub mod prices;
pub mod supplies;
pub mod swap;
