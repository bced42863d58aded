use clap::{Args, Subcommand};
use mars_types::collector::Switch;

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::terms::Gift;
use mars_client::moment::seconds;

#[derive(Debug, Subcommand)]
pub enum Collector {
    /// Swap part of an asset's collected fees for XMS, at most once per interval
    Convert {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Distribute the collected XMS, at most once per interval
    Distribute(TxArgs),
    /// Owner: set an asset's route to XMS
    SetRoute {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
        /// Pools in order, each with its output asset, like 2:USDC 1:XMS; omit them to keep the asset
        /// unconverted
        #[arg(value_name = "POOL:ASSET")]
        hops: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: replace all parameters
    UpdateParams(UpdateParams),
    /// Owner: withdraw assets without a route, or retained XMS
    Withdraw {
        /// Amount, like 5MARS
        amount: String,
        /// Account: an address, a key name or a contract name
        recipient: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause convert or distribute
    Pause(SwitchArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(SwitchArgs),
    /// Owner: lift a pause
    Unpause(SwitchArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct UpdateParams {
    /// Time between two conversions of an asset, like 20h
    #[arg(long, value_parser = seconds, value_name = "DURATION")]
    pub interval: std::time::Duration,
    /// Largest conversion, as a share of the depth of each pool on its route, in basis points
    #[arg(long, value_name = "BP")]
    pub slice: u16,
    /// Maximum slippage from the average price, in basis points
    #[arg(long, value_name = "BP")]
    pub slippage: u16,
    /// Share of the distributed XMS to burn, in basis points
    #[arg(long, value_name = "BP")]
    pub burn: u16,
    /// Share of the distributed XMS to retain for the owner, in basis points
    #[arg(long, value_name = "BP")]
    pub retain: u16,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct SwitchArgs {
    /// Operation to pause or unpause
    pub switch: SwitchArg,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub enum SwitchArg {
    Convert,
    Distribute,
}

impl From<SwitchArg> for Switch {
    fn from(switch: SwitchArg) -> Self {
        match switch {
            SwitchArg::Convert => Self::Convert,
            SwitchArg::Distribute => Self::Distribute,
        }
    }
}
