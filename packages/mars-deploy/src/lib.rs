//! What a deployment starts from: the released contracts, the built-in deployment files, the test accounts, and the
//! genesis and settings of the Mars chain.
//!
//! [`mars_client::deploy`] compares a deployment file with a chain and sends what is missing.

pub mod built_in;
pub mod mars_chain;
pub mod releases;
pub mod test_accounts;
