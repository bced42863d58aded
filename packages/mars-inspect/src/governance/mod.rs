//! Where a proposal of the MarsDAO stands, and what it needs to pass.

pub mod hurdles;
pub mod latest;
pub mod quorums;
pub mod simulation;
pub mod standing;
