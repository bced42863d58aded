use clap::{Args, Subcommand};

use crate::args::percent::{Percent, SLIPPAGE, slippage};
use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::terms::{Gift, ImpactArgs};

#[derive(Debug, Subcommand)]
pub enum Payments {
    /// Pay an invoice
    Pay(Pay),
    /// Merchant: refund a payment, in full or in part
    Refund {
        /// Number of the merchant
        merchant: u32,
        /// Id of the invoice
        invoice: String,
        /// Like 12.5USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Become a merchant
    Open {
        /// Up to 40 characters: letters of any script, digits, spaces and .,&'-
        name: String,
        /// Keys of tills: names in the keyring, or public keys in hexadecimal
        #[arg(long = "till", value_name = "KEY")]
        tills: Vec<String>,
        /// Who gets the payments [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Merchant: change what is given
    Update {
        merchant: u32,
        #[arg(long)]
        name: Option<String>,
        /// Replace the keys of all tills
        #[arg(long = "till", value_name = "KEY")]
        tills: Vec<String>,
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        /// Offer the merchant to another account, which has to accept it; your own account withdraws the offer
        #[arg(long, value_name = "ACCOUNT")]
        owner: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Take over a merchant that its owner has offered to you
    Accept {
        /// Number of the merchant
        merchant: u32,
        /// Who gets the payments from now on [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the fee of payments, in basis points
    SetFee {
        fee: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause payments; refunds go on
    Pause(TxArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(TxArgs),
    /// Owner: lift a pause
    Unpause(TxArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Pay {
    /// The link of the merchant
    pub link: String,
    /// The most to pay in another asset, like 0.001BTC [default: exactly the amount in USDM]
    #[arg(long, value_name = "AMOUNT")]
    pub with: Option<String>,
    /// Who gets refunds: an address, a key name or a contract name [default: the sender]
    #[arg(long, value_name = "ACCOUNT")]
    pub refund_to: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
    /// How much more than simulated another asset may cost, in percent, before the transaction fails
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    pub slippage: Percent,
    #[command(flatten)]
    pub impact: ImpactArgs,
    #[command(flatten)]
    pub tx: TxArgs,
}
