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
    /// Amounts separated by commas, like 5MARS,10USDC; maxUSDC on its own sends your whole balance minus the
    /// fee
    pub amount: String,
    /// Send even if the recipient is a protocol contract that would not credit anyone
    #[arg(long)]
    pub gift: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}
