//! The practice chain: its genesis, keys and network file, its web app and developer controls, and the demo.
//!
//! The chain itself is `mars-node`. `marsd start` and `marsd up` put these parts together.

pub mod access;
pub mod announcement;
pub mod app;
pub mod controls;
pub mod demo;
pub mod genesis;
pub mod notes;
pub mod ready_file;
pub mod restock;
