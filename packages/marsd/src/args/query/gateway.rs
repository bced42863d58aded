use std::time::Duration;

use clap::{Args, Subcommand};
use mars_client::moment::{Moment, seconds};

use crate::args::percent::{Percent, SLIPPAGE, slippage};
use crate::args::tx::terms::{Gift, ImpactArgs};

#[derive(Debug, Subcommand)]
pub enum Gateway {
    /// Write the memo of a transfer from another chain that mints USDM
    MintMemo {
        /// What will arrive, as this chain calls it, like 100USDC
        amount: String,
        #[command(flatten)]
        order: OrderArgs,
    },
    /// Write the memo of a transfer from another chain that sells USDM
    SellMemo {
        /// What will arrive, like 100USDM
        amount: String,
        /// Coin to receive, like USDC
        asset: String,
        #[command(flatten)]
        impact: ImpactArgs,
        #[command(flatten)]
        order: OrderArgs,
    },
    /// Show an account's outbox, and the refunds in it
    Outbox {
        /// Account: an address or a key name
        owner: String,
    },
    /// Show the contracts that the gateway uses
    Config,
    /// Show the owner, and a pending transfer of ownership
    Ownership,
    /// Check the contract's invariants
    Invariants,
}

#[derive(Debug, Args)]
pub struct OrderArgs {
    /// Your account on this chain: it gets the result, or the refund if forwarding fails
    #[arg(long, value_name = "ACCOUNT")]
    pub owner: String,
    /// Minimum to receive, like 99USDM [default: the quote less the slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Option<String>,
    /// How much worse than quoted the result may be, in percent, before the transfer is refunded
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    pub slippage: Percent,
    /// When the order expires: a duration from now, or seconds since 1970
    #[arg(long, value_name = "MOMENT", default_value = "30m")]
    pub deadline: Moment,
    /// Send the result on to this account of another chain
    #[arg(long, value_name = "ADDRESS")]
    pub forward: Option<String>,
    /// Channel on this chain to forward over [default: the one on which the transfer arrives]
    #[arg(long, value_name = "CHANNEL", requires = "forward")]
    pub channel: Option<String>,
    /// How long forwarding may take [default: 1h]
    #[arg(long, value_name = "DURATION", value_parser = seconds, requires = "forward")]
    pub forward_timeout: Option<Duration>,
    /// Memo of the forwarded transfer, passed on byte for byte
    #[arg(long, value_name = "TEXT", requires = "forward")]
    pub forward_memo: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
}
