//! Reads the protocol's contracts. A query that takes more than one call of [`Chain`](crate::chain::Chain) belongs here.

pub mod airdrop;
pub mod debts;
pub mod decode;
pub mod delegations;
pub mod delegator;
pub mod drop_list;
pub mod guardian;
pub mod invariants;
pub mod list;
pub mod listed_assets;
pub mod notes;
pub mod older;
pub mod pauses;
pub mod pools;
pub mod queue;
pub mod reserve_risk;
pub mod units;
pub mod value;
