//! Membership with a listener that can fail. Files named after an attack hold attacks.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod access;
mod boosted_stakes;
mod breaking_a_listener;
mod collection;
mod drops;
mod forging;
mod lists;
mod minting_for_others;
mod paused_time;
mod pictures;
mod rewards;
mod script_in_a_picture;
mod stakes_of_earlier_releases;
mod transfers;
mod wearing;
mod world;
