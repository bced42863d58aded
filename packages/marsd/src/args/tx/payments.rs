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
        /// Merchant id
        merchant: u32,
        /// Invoice id
        invoice: String,
        /// Amount, like 12.5USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Register as a merchant
    Open {
        /// Merchant name, up to 40 characters: letters of any script, digits, spaces and .,&'-
        name: String,
        /// Till keys, which sign invoices: key names, or public keys in hexadecimal
        #[arg(long = "till", value_name = "KEY")]
        tills: Vec<String>,
        /// Account that receives the payments [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Merchant: update the name, tills, payout account or owner
    Update {
        /// Merchant id
        merchant: u32,
        /// New merchant name
        #[arg(long)]
        name: Option<String>,
        /// Replace all till keys
        #[arg(long = "till", value_name = "KEY")]
        tills: Vec<String>,
        /// Account that receives the payments
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        /// Offer ownership to another account, which must accept it; pass your own account to withdraw the
        /// offer
        #[arg(long, value_name = "ACCOUNT")]
        owner: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Accept ownership of a merchant account
    Accept {
        /// Merchant id
        merchant: u32,
        /// Account that receives the payments [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the payment fee, in basis points
    SetFee {
        /// Fee, in basis points
        fee: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause payments; refunds are not affected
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
    /// Payment link from the merchant
    pub link: String,
    /// Maximum to pay in another asset, like 0.001BTC [default: exactly the amount in USDM]
    #[arg(long, value_name = "AMOUNT")]
    pub with: Option<String>,
    /// Refund recipient: an address, a key name or a contract name [default: the sender]
    #[arg(long, value_name = "ACCOUNT")]
    pub refund_to: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
    /// Slippage tolerance when paying in another asset, in percent
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    pub slippage: Percent,
    #[command(flatten)]
    pub impact: ImpactArgs,
    #[command(flatten)]
    pub tx: TxArgs,
}
