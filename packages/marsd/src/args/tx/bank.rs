use clap::{Args, Subcommand};

use crate::args::tx::TxArgs;

#[derive(Debug, Subcommand)]
pub enum Bank {
    /// Send coins to an account
    Send(Send),
}

#[derive(Debug, Args)]
pub struct Send {
    /// Account: an address, a key name or a contract name
    pub to: String,
    /// Amounts separated by commas, like 5MARS,10USDC; maxUSDC alone is all that the fee leaves
    pub amount: String,
    /// Send it even to a contract of the protocol that would not credit anyone
    #[arg(long)]
    pub gift: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}
