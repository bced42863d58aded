//! The keeper: a process that makes the calls of the protocol that are open to anyone.
//!
//! It reports prices, closes epochs, settles the redemption queue, collects fees, adds liquidity and holds the
//! peg. It stores only the day's fees and its open alerts. What is due follows from the chain, so it can be restarted at
//! any time, and several keepers can run for the same protocol. Transactions expire after about 15 seconds, so none is
//! executed twice.

mod account;
mod alerts;
mod check;
pub mod config;
mod environment;
mod example;
mod feed;
mod foreign;
mod gauges;
mod grant;
pub mod guard;
mod health;
mod jobs;
mod keeper;
mod loans;
mod markets;
mod metrics;
mod node;
mod pool;
pub mod price_list;
mod prices;
mod rounds;
mod routes;
mod shared;
mod source;
mod spending;
pub mod spikes;
mod tick;
mod turns;
mod watch;
mod watcher;
mod web;

pub use config::Config;
pub use example::example;
pub use jobs::Job;
pub use keeper::{Finding, Keeper, Keys, Planned};
pub use loans::liquidatable;
pub use watcher::{Scope, Watcher};
