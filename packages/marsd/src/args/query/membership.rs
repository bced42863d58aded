use clap::Subcommand;

use crate::args::query::contract::ContractQuery;

#[derive(Debug, Subcommand)]
pub enum Membership {
    /// List drops
    Drops,
    /// Show a drop
    Drop {
        /// Drop id
        drop: u32,
    },
    /// List an account's membership tokens
    Tokens {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// Show a token; JSON output includes its artwork
    Token {
        /// Token id
        token: String,
    },
    /// Show the tokens that an account is wearing
    Worn {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}
