use clap::{Args, Subcommand};

use crate::args::tx::TxArgs;
use crate::args::tx::terms::Gift;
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
        /// Send even if the recipient is a protocol contract that would not credit anyone
        #[arg(long, conflicts_with = "msg")]
        gift: bool,
        #[command(flatten)]
        tokens: Tokens,
    },
    /// Burn cw20 tokens
    Burn(Tokens),
    /// Increase a spender's allowance
    IncreaseAllowance(Allowance),
    /// Decrease a spender's allowance, stopping at zero
    DecreaseAllowance(Allowance),
    #[command(flatten)]
    Coins(Coins),
}

#[derive(Debug, Subcommand)]
pub enum Coins {
    /// Convert your USDM or XMS tokens to bank coins; other commands convert automatically
    #[command(name = "to-coins")]
    Lock {
        /// Like 5USDM, or USDM for all
        amount: String,
        /// Account that receives the coins [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        recipient: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Convert your USDM or XMS coins to cw20 tokens
    #[command(name = "from-coins")]
    Unlock {
        /// Amount, like 5USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Convert enough of an account's tokens to give it one whole coin for fees
    TopUp {
        /// Account: an address or a key name
        account: String,
        /// USDM or XMS
        #[arg(default_value = "USDM")]
        token: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Burn the tokens that backed slashed or burned coins
    BurnLost {
        /// USDM or XMS
        token: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Enable conversion between a token and its coin, as marsd deploy does
    #[command(name = "open-coins")]
    Open {
        /// Unissued coins to hand over, like 998500000XMS; you receive no tokens for them
        unissued: String,
        /// Maximum amount of your tokens to lock or burn to account for all other coins, like 1500000XMS
        #[arg(long, value_name = "AMOUNT")]
        max_locked: String,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Args)]
pub struct Tokens {
    /// Amount of one token, like 1.5USDM; maxUSDM is your whole balance minus the fee
    pub amount: String,
    /// Spend this account's tokens, using your allowance [default: your own]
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
    /// When the whole allowance expires: a duration from now, or a Unix timestamp [default: unchanged, even if it has passed; a new allowance never expires]
    #[arg(long, value_name = "TIME")]
    pub expires: Option<Moment>,
    #[command(flatten)]
    pub tx: TxArgs,
}
