//! Runs and controls a chain on this machine.

pub mod app;
pub mod controls;
pub mod demo;
pub mod dev;
pub mod ports;
pub mod start;
pub mod test_accounts;
pub mod up;
