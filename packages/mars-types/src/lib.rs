//! Messages, responses, events and shared types of every contract of the Mars protocol.
//!
//! Contracts share these types and never depend on each other. Types received from outside hold plain strings
//! and are called *unchecked*; one `check` function validates each, including all of its bounds, and returns
//! the checked type.
//!
//! Units: amounts of USDM and XMS are in 10^-6 tokens (`uusdm`, `uxms`), values in 10^-6 US dollars (µUSD),
//! prices in US dollars per whole token with 18 decimals, times in Unix seconds, ratios in basis points.

pub mod address;
pub mod airdrop;
pub mod asset;
pub mod bps;
pub mod bridge;
pub mod bucket;
pub mod circulating;
pub mod collector;
pub mod contract;
pub mod delegator;
pub mod epoch;
pub mod events;
pub mod fixed_income;
pub mod gateway;
pub mod genesis;
pub mod governance;
pub mod guardian;
pub mod hyperlane;
pub mod incentives;
pub mod invariant;
pub mod launch;
pub mod membership;
pub mod oracle;
pub mod outbox;
pub mod pause;
pub mod payments;
pub mod price;
pub mod raise;
pub mod refusal;
pub mod sale;
pub mod staking;
pub mod stream;
pub mod swap;
pub mod token;
pub mod treasury;
pub mod vesting;
pub mod voting;

pub use address::checked_address;
pub use asset::{Asset, AssetAmount, AssetUnchecked};
pub use bps::Bps;
pub use bucket::TokenBucket;
pub use contract::{Contract, ContractInfo};
pub use epoch::Epoch;
pub use guardian::{Guardian, GuardianUnchecked};
pub use invariant::{Invariant, InvariantsResponse};
pub use pause::{Pause, PauseSwitch};
pub use price::{Price, PriceBand};
pub use refusal::{InvalidInput, ListError, Refusal, RefusalCode, Simulation};
