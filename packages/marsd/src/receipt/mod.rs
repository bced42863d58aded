//! Shows transactions and their events, with the network's names and units.

pub mod event;
pub mod pauses;
pub mod tx;
pub mod tx_file;
