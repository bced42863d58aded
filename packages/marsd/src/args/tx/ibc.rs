use std::time::Duration;

use clap::{Args, Subcommand};
use mars_client::moment::seconds;

use crate::args::tx::TxArgs;

#[derive(Debug, Subcommand)]
pub enum Ibc {
    /// Send a coin, USDM or XMS to an account on another chain
    Transfer(Transfer),
}

#[derive(Debug, Args)]
pub struct Transfer {
    /// Recipient's address on the other chain
    pub to: String,
    /// Amount of one coin or token, like 100USDM; maxUSDM is your whole balance minus the fee
    pub amount: String,
    /// Channel on this chain, like channel-0; marsd query ibc channels lists them
    #[arg(long, value_name = "CHANNEL")]
    pub channel: String,
    /// Transfer timeout; a transfer that does not arrive in time is refunded
    #[arg(long, value_name = "DURATION", value_parser = seconds, default_value = "30m")]
    #[arg(default_value_if("generate_only", "true", "1d30m"))]
    pub expires: Duration,
    /// Public memo for the destination chain, which may act on it
    #[arg(long, value_name = "TEXT")]
    pub memo: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}
