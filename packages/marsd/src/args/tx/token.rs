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
    #[command(flatten)]
    Coins(Coins),
}

#[derive(Debug, Subcommand)]
pub enum Coins {
    /// Turn your USDM or XMS tokens into bank coins; other commands convert by themselves
    #[command(name = "to-coins")]
    Lock {
        /// Like 5USDM, or USDM for all
        amount: String,
        /// Who receives the coins [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        recipient: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Turn your USDM or XMS coins into cw20 tokens
    #[command(name = "from-coins")]
    Unlock {
        /// Like 5USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Convert an account's own tokens until it has one coin for fees
    TopUp {
        /// Account: an address or a key name
        account: String,
        /// USDM or XMS
        #[arg(default_value = "USDM")]
        token: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Burn the tokens behind coins that were slashed or burned
    BurnLost {
        /// USDM or XMS
        token: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Open the conversion between a token and its coin, as marsd deploy does
    #[command(name = "open-coins")]
    Open {
        /// Your coins that are not in circulation, like 998500000XMS; you get nothing for them
        unissued: String,
        /// Maximum of your tokens to lock or burn for all other coins, like 1500000XMS
        #[arg(long, value_name = "AMOUNT")]
        max_locked: String,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Args)]
pub struct Tokens {
    /// An amount of one token, like 1.5USDM; maxUSDM is all that the fee leaves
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
