#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects
)]

mod access;
mod bands;
mod coins;
mod colluding_feeders;
mod drift_attack;
mod false_depth;
mod feed;
mod freshness;
mod guarded;
mod lifecycle;
mod outage;
mod pause;
mod pools;
mod properties;
mod queries;
mod redemption;
mod roles;
mod setup;
mod source;
mod xms_needs_a_pool;
