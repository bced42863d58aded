use clap::Subcommand;

#[derive(Debug, Subcommand)]
pub enum Token {
    /// Show an account's balance of a token
    Balance {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Token symbol
        token: String,
    },
    /// Show a spender's allowance
    Allowance {
        /// Account: an address, a key name or a contract name
        owner: String,
        /// Account: an address, a key name or a contract name
        spender: String,
        /// Token symbol
        token: String,
    },
    /// List the allowances that an account has given
    Allowances {
        /// Account: an address, a key name or a contract name
        owner: String,
        /// Token symbol
        token: String,
        /// Start after this spender
        #[arg(long, value_name = "ACCOUNT")]
        start_after: Option<String>,
        /// Maximum number of entries to list
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show a token's bank coin and its backing
    Coins {
        /// USDM or XMS
        token: String,
    },
    /// Show a token's name, decimals and supply
    Info {
        /// Token symbol
        token: String,
    },
}
