//! Commands that launch, check and run a deployment.

pub mod chain;
pub mod deploy;
pub mod doctor;
pub mod keeper;
pub mod network;
pub mod pauses;
