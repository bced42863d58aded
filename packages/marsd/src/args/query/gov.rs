use clap::Subcommand;

#[derive(Debug, Subcommand)]
pub enum Gov {
    /// List proposals, newest first
    Proposals {
        /// List only proposals with a lower id
        #[arg(long, value_name = "ID")]
        start_before: Option<u64>,
        /// Maximum number of entries to list
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show a proposal: its status, votes and messages
    Proposal {
        /// Proposal id
        proposal: u64,
    },
    /// Show how an account voted
    Vote {
        /// Proposal id
        proposal: u64,
        /// Account: an address, a key name or a contract name
        voter: String,
    },
    /// List the votes on a proposal
    Votes {
        /// Proposal id
        proposal: u64,
        /// Start after this address
        #[arg(long, value_name = "ADDRESS")]
        start_after: Option<String>,
        /// Maximum number of entries to list
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show the result of each message of an executed proposal
    Receipts {
        /// Proposal id
        proposal: u64,
    },
    /// Show an account's voting power
    Power {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Height [default: latest]
        #[arg(long, value_name = "N")]
        after_block: Option<u64>,
    },
    /// Show guardian, parameters, sources of voting power and contracts
    Config,
    /// Check the contract's invariants
    Invariants,
}
