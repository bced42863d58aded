//! Commands for the protocol's contracts, one folder each: `tx` and `query` hold arguments and actions, and `show`
//! formats the results.

pub mod airdrop;
pub mod bridge;
pub mod collector;
pub mod delegator;
pub mod gateway;
pub mod gov;
pub mod hyperlane;
pub mod incentives;
pub mod membership;
pub mod notes;
pub mod oracle;
pub mod payments;
mod price;
pub mod raise;
pub mod staking;
pub mod standard;
pub mod swap;
pub mod token;
pub mod trade;
pub mod treasury;
pub mod vesting;
