//! Runs and controls a chain on this machine.

pub mod app;
pub mod dev;
pub mod ports;
pub mod start;
pub mod up;
