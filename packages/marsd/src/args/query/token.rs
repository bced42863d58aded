use clap::Subcommand;

#[derive(Debug, Subcommand)]
pub enum Token {
    /// Show an account's balance of a token
    Balance {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Symbol of the token
        token: String,
    },
    /// Show how much one account may spend of another's tokens
    Allowance {
        /// Account: an address, a key name or a contract name
        owner: String,
        /// Account: an address, a key name or a contract name
        spender: String,
        /// Symbol of the token
        token: String,
    },
    /// List the allowances that an account has given
    Allowances {
        /// Account: an address, a key name or a contract name
        owner: String,
        /// Symbol of the token
        token: String,
        /// Start after this spender
        #[arg(long, value_name = "ACCOUNT")]
        start_after: Option<String>,
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show the bank coin of a token, and what backs it
    Coins {
        /// USDM or XMS
        token: String,
    },
    /// Show name, decimals and supply of a token
    Info {
        /// Symbol of the token
        token: String,
    },
}
