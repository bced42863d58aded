//! What programs and people need to know about a running chain.

use std::path::PathBuf;

use mars_deploy::test_accounts::TestAccount;

/// Endpoints and accounts of a running chain.
pub struct Announcement {
    pub chain_id: String,
    pub height: u64,
    pub mining: String,
    pub rpc: String,
    pub rest: String,
    pub grpc: String,
    pub faucet: Option<String>,
    pub metrics: Option<String>,
    /// Where the chain is stored, or none if it is only in memory.
    pub home: Option<PathBuf>,
    /// The network file that points other commands to this chain.
    pub network: Option<PathBuf>,
    /// The published test accounts, if the chain has them.
    pub accounts: Vec<TestAccount>,
}
