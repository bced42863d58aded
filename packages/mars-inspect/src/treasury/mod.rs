//! The treasury's backing and the limits of its reserve.

pub mod backing;
pub mod reserve_limits;
