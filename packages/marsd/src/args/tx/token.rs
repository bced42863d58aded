use clap::{Args, Subcommand};

use crate::args::tx::TxArgs;
use mars_client::moment::Moment;

#[derive(Debug, Subcommand)]
pub enum Token {
    /// Send cw20 tokens to an account, or to a contract together with a message
    Send {
        /// Account: an address, a key name or a contract name
        to: String,
        /// Message for the receiving contract, JSON
        #[arg(long, value_name = "JSON")]
        msg: Option<String>,
        /// Send them even to a contract of the protocol that would not credit anyone
        #[arg(long, conflicts_with = "msg")]
        gift: bool,
        #[command(flatten)]
        tokens: Tokens,
    },
    /// Burn cw20 tokens
    Burn(Tokens),
    /// Let another account spend this much more of your cw20 tokens
    IncreaseAllowance(Allowance),
    /// Let another account spend this much less of your cw20 tokens, down to nothing
    DecreaseAllowance(Allowance),
}

#[derive(Debug, Args)]
pub struct Tokens {
    /// An amount of one token, like 1.5USDM
    pub amount: String,
    /// Spend tokens of this account, using your allowance [default: your own]
    #[arg(long, value_name = "ACCOUNT")]
    pub owner: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Allowance {
    /// Account: an address, a key name or a contract name
    pub spender: String,
    /// An amount of one token, like 1.5USDM
    pub amount: String,
    /// When the whole allowance expires: a duration from now, or seconds since 1970 [default: unchanged, even if it has passed; a new allowance never expires]
    #[arg(long, value_name = "MOMENT")]
    pub expires: Option<Moment>,
    #[command(flatten)]
    pub tx: TxArgs,
}
