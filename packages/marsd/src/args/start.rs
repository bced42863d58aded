use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, ValueEnum};
use mars_node::{Coin, coin};

use mars_client::moment::{duration, interval};

pub const FAUCET_COOLDOWN: &str = "20s";

/// Runs a local chain in this process until Ctrl-C or SIGTERM. For development only: never keep anything of
/// value on it.
#[derive(Debug, Args)]
pub struct Start {
    /// Genesis of a new chain (JSON) [default: the local test chain with its test accounts]
    #[arg(long, value_name = "FILE")]
    pub genesis: Option<PathBuf>,
    /// Delete the existing chain and start a new one
    #[arg(long, conflicts_with = "memory")]
    pub reset: bool,
    /// Keep the chain in memory only
    #[arg(long)]
    pub memory: bool,
    /// Make it safe to expose: no developer controls and no faucet
    #[arg(long, conflicts_with_all = ["faucet_port", "faucet_credit", "faucet_cooldown"])]
    pub public: bool,
    /// Produce blocks at this interval instead of one for each transaction
    #[arg(long, value_name = "DURATION", value_parser = interval)]
    pub block_time: Option<Duration>,
    /// Advance the chain's time by this much per block, independent of the system clock: the same
    /// transactions then always produce the same chain
    #[arg(long, value_name = "DURATION", value_parser = interval, conflicts_with = "block_time")]
    pub step: Option<Duration>,
    #[command(flatten)]
    pub ports: Ports,
    /// Do not run a faucet
    #[arg(long, conflicts_with_all = ["faucet_port", "faucet_credit", "faucet_cooldown"])]
    pub no_faucet: bool,
    /// Coins that the faucet sends per request, like 5000000umars,100uusdc [default: 10000000 of each coin that it has]
    #[arg(long, value_name = "COINS", value_parser = credit)]
    pub faucet_credit: Option<Credit>,
    /// Time before an address can use the faucet again
    #[arg(long, value_name = "DURATION", value_parser = duration, default_value = FAUCET_COOLDOWN)]
    pub faucet_cooldown: Duration,
    /// Write endpoints, chain id and process id to this file (JSON) once the chain is ready; removed when it stops
    #[arg(long, value_name = "FILE")]
    pub ready_file: Option<PathBuf>,
    #[command(flatten)]
    pub log: Log,
}

/// Where a local chain listens.
#[derive(Debug, Clone, Args)]
pub struct Ports {
    /// Address to listen on
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1")]
    pub host: IpAddr,
    /// Port of the CometBFT RPC; 0 picks a free port, here and for the others
    #[arg(long, value_name = "PORT", default_value_t = 26_657)]
    pub rpc_port: u16,
    /// Port of the REST API
    #[arg(long, value_name = "PORT", default_value_t = 1_317)]
    pub rest_port: u16,
    /// Port of the gRPC API
    #[arg(long, value_name = "PORT", default_value_t = 9_090)]
    pub grpc_port: u16,
    /// Port of the faucet [default: 8000, or a free port if --rpc-port is 0]
    #[arg(long, value_name = "PORT")]
    pub faucet_port: Option<u16>,
    /// Port of the Prometheus metrics [default: 26660, or a free port if --rpc-port is 0]
    #[arg(long, value_name = "PORT")]
    pub metrics_port: Option<u16>,
    /// Add N to every port that is not 0
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub port_offset: u16,
}

/// Coins that the faucet sends per request.
#[derive(Debug, Clone)]
pub struct Credit(pub Vec<Coin>);

pub fn credit(text: &str) -> Result<Credit, String> {
    let coins = coin::parse(text)?;
    match coins.iter().find(|coin| coin.amount.is_zero()) {
        Some(coin) => Err(format!("{coin} is zero")),
        None if coins.is_empty() => Err("no coins given; use --no-faucet to disable the faucet".to_string()),
        None => Ok(Credit(coins)),
    }
}

#[derive(Debug, Clone, Args)]
pub struct Log {
    /// Log level: error, warn, info, debug or trace, also by module, like warn,mars_node=debug [default: info]
    #[arg(long, env = "RUST_LOG", hide_env_values = true, value_name = "FILTER")]
    pub log_level: Option<String>,
    /// Log format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    pub log_format: Format,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Format {
    Text,
    Json,
}
