//! Deploys the protocol: [`deployment`] compares a deployment file with a chain and sends what is missing.
//!
//! The other modules are what a deployment starts from: the released contracts, the built-in deployment files, the test
//! accounts, and the genesis and settings of the Mars chain.

pub mod built_in;
pub mod deployment;
pub mod mars_chain;
pub mod releases;
pub mod test_accounts;
