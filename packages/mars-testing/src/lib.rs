//! Deploys the whole protocol on cw-multi-test.
//!
//! ```
//! use mars_testing::{Actor::Minter, Mars, Token::Usdc};
//!
//! let mut mars = Mars::deploy();
//! let receipt = mars.mint(Minter, Usdc, 100_000_000).unwrap();
//! assert_eq!(receipt.usdm.u128(), 100_000_000);
//! mars.assert_invariants();
//! ```
//!
//! The contracts are the real ones, and prices are reported by three feeders through the real
//! oracle. The methods check some invariants in every test: a call has exactly the result of its
//! simulation in the same block, errors of contracts contain a refusal, no mint exceeds the cap,
//! and no exit dilutes the remaining holders.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "test helpers fail by panicking"
)]

mod actions;
mod actors;
mod airdrop;
mod asserts;
mod bridge;
mod coins;
mod collector;
mod contract;
mod delegator;
mod deploy;
mod exits;
mod fixed_income;
mod gateway;
mod genesis;
mod governance;
mod holder;
pub mod hyperlane;
mod incentives;
mod manual;
mod market;
mod membership;
mod meter;
mod odd;
mod payments;
mod prices;
mod queries;
mod releases;
mod sale;
mod staking;
mod swap;
mod tokens;
mod vesting;

pub use actions::{Mint, Redeem, attribute, event, message};
pub use actors::{Actor, Who};
pub use airdrop::DropList;
pub use asserts::{Snapshot, assert_every_variant, refused};
pub use bridge::CHANNEL;
pub use contract::{Contract, OnBench};
pub use deploy::{Mars, MarsBuilder, START};
pub use gateway::{IBC_USDC, escrow};
pub use governance::Bill;
pub use manual::{
    Entry, Manual, Role, Stop, Switch, assert_coins_come_with, assert_senders, assert_senders_of_owned,
    fixture,
};
pub use market::Script;
pub use mars_sandbox::{Chain, SharedStorage};
pub use meter::Meter;
pub use odd::Quirk;
pub use prices::decimal;
pub use staking::EMISSION;
pub use swap::{Trade, USDM_USDC, XMS_USDC, hop};
pub use tokens::Token;
