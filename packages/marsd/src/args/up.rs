use std::path::PathBuf;

use clap::Args;

use crate::args::start::{Log, Ports};

/// Starts a local chain, deploys the protocol, stores the test keys, reports prices and serves the web app, until
/// Ctrl-C or SIGTERM. The next start continues the same chain. For development only: never keep anything of value
/// on it.
#[derive(Debug, Args)]
pub struct Up {
    /// Start before the launch, with no USDM and no XMS market; the default home is then
    /// ~/.marsd/before-launch
    #[arg(long)]
    pub before_launch: bool,
    /// Deploy this file and its contracts instead of the built-in ones
    #[arg(long, value_name = "FILE")]
    pub deployment: Option<PathBuf>,
    /// Report the prices in this file, one per line like BTC=60000; edit it at any time [default:
    /// HOME/prices]
    #[arg(long, value_name = "FILE")]
    pub prices: Option<PathBuf>,
    /// Leave USDM and XMS as cw20 tokens in accounts, for programs that read cw20 balances
    #[arg(long)]
    pub no_convert: bool,
    /// Delete the existing chain and start a new one
    #[arg(long)]
    pub reset: bool,
    /// Use the local test chain that is already running on these ports, such as wasmd; --reset then only
    /// clears the saved contract addresses
    #[arg(long, conflicts_with_all = ["faucet_port", "metrics_port"])]
    pub attach: bool,
    #[command(flatten)]
    pub ports: Ports,
    /// Port of the web app [default: 8180, or a free port if --rpc-port is 0]
    #[arg(long, value_name = "PORT")]
    pub app_port: Option<u16>,
    /// Write a copy of the network file to FILE once everything is ready; removed when marsd stops
    #[arg(long, value_name = "FILE")]
    pub ready_file: Option<PathBuf>,
    #[command(flatten)]
    pub log: Log,
}
