use clap::Subcommand;

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Ownership;
use crate::args::tx::terms::Gift;

#[derive(Debug, Subcommand)]
pub enum Gateway {
    /// Pay out the refunds in an account's outbox
    Withdraw {
        /// Account: an address or a key name [default: the sender]
        owner: Option<String>,
        /// Only this coin, by symbol or denom [default: every coin listed on the network]
        #[arg(long, value_name = "COIN")]
        only: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: send out the gateway's whole balance of a coin that arrived without an order
    Sweep {
        /// Symbol or denom
        coin: String,
        /// Account: an address, a key name or a contract name
        recipient: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    #[command(flatten)]
    Ownership(Ownership),
}
