use std::time::Duration;

use clap::{Args, Subcommand};
use mars_client::moment::{Moment, seconds};

use crate::args::percent::{Percent, SLIPPAGE, slippage};
use crate::args::tx::terms::{Gift, ImpactArgs};

#[derive(Debug, Subcommand)]
pub enum Gateway {
    /// Print the memo for an inbound IBC transfer that mints USDM
    MintMemo {
        /// Amount transferred, using this chain's name for the coin, like 100USDC
        amount: String,
        #[command(flatten)]
        order: OrderArgs,
    },
    /// Print the memo for an inbound IBC transfer that sells USDM
    SellMemo {
        /// Amount transferred, like 100USDM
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
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}

#[derive(Debug, Args)]
pub struct OrderArgs {
    /// Your account on this chain; it receives the output, or the refund if forwarding fails
    #[arg(long, value_name = "ACCOUNT")]
    pub owner: String,
    /// Minimum to receive, like 99USDM [default: the quote minus slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Option<String>,
    /// Slippage tolerance, in percent; the transfer is refunded if it is exceeded
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    pub slippage: Percent,
    /// When the order expires: a duration from now, or a Unix timestamp
    #[arg(long, value_name = "TIME", default_value = "30m")]
    pub deadline: Moment,
    /// Forward the output to this address on another chain
    #[arg(long, value_name = "ADDRESS")]
    pub forward: Option<String>,
    /// Channel on this chain to forward over [default: the one on which the transfer arrives]
    #[arg(long, value_name = "CHANNEL", requires = "forward")]
    pub channel: Option<String>,
    /// Timeout of the forwarded transfer [default: 1h]
    #[arg(long, value_name = "DURATION", value_parser = seconds, requires = "forward")]
    pub forward_timeout: Option<Duration>,
    /// Memo of the forwarded transfer, passed on byte for byte
    #[arg(long, value_name = "TEXT", requires = "forward")]
    pub forward_memo: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
}
