use std::time::Duration;

use clap::{Args, Subcommand};
use cosmwasm_std::Decimal;
use mars_client::decimal;

use crate::args::tx::roles::Roles;
use crate::args::tx::{TxArgs, TxFlags};
use mars_client::moment::{interval, seconds};

#[derive(Debug, Subcommand)]
pub enum Oracle {
    /// Feeder: report prices, once or at an interval
    Feed(Feed),
    /// Owner: set an asset's price source
    SetSource(SetSource),
    /// Owner: remove an asset's price source
    RemoveSource(OneAsset),
    /// Owner or guardian: pause an asset's price
    Pause(OneAsset),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(OneAsset),
    /// Owner: lift a pause
    Unpause(OneAsset),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Feed {
    /// Prices in US dollars per whole token, like XMS=0.25
    #[arg(required = true, value_name = "ASSET=PRICE")]
    pub prices: Vec<String>,
    /// Feeder keys to sign the reports with
    #[arg(long, required = true, value_name = "KEY")]
    pub from: Vec<String>,
    /// Keep reporting at this interval until SIGTERM or Ctrl-C
    #[arg(long, value_name = "DURATION", value_parser = interval, conflicts_with_all = ["dry_run", "generate_only"])]
    pub every: Option<Duration>,
    #[command(flatten)]
    pub flags: TxFlags,
}

#[derive(Debug, Args)]
pub struct OneAsset {
    /// Symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("source").required(true).multiple(true))]
pub struct SetSource {
    /// Symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    /// Fixed price in US dollars
    #[arg(long, value_name = "PRICE", value_parser = decimal::parse, group = "source", conflicts_with_all = ["feeders", "pools"])]
    pub fixed: Option<Decimal>,
    /// Feeder accounts, separated by commas
    #[arg(long, value_name = "ACCOUNTS", value_delimiter = ',', group = "source")]
    pub feeders: Vec<String>,
    /// Pools whose average prices to use, separated by commas; the asset must be each pool's first asset
    #[arg(long, value_name = "POOLS", value_delimiter = ',', group = "source")]
    pub pools: Vec<u32>,
    /// With both feeders and pools: maximum difference between their prices, in basis points
    #[arg(long, value_name = "BP", default_value_t = 500)]
    pub bound: u16,
    /// Maximum age of a report
    #[arg(long, value_name = "DURATION", value_parser = seconds, default_value = "120s")]
    pub max_age: Duration,
    /// Maximum deviation of a report from the last accepted median, in basis points
    #[arg(long, value_name = "BP", default_value_t = 200)]
    pub deviation: u16,
    /// How long new reports are checked against the last accepted median
    #[arg(long, value_name = "DURATION", value_parser = seconds, default_value = "600s")]
    pub memory: Duration,
    /// Minimum number of valid reports
    #[arg(long, value_name = "N", default_value_t = 3)]
    pub min_fresh: u8,
    #[command(flatten)]
    pub tx: TxArgs,
}
