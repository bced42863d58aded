use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use mars_client::moment::duration;

#[derive(Debug, Args)]
pub struct Show {
    /// Transaction in Cosmos SDK JSON, signed or unsigned, or - for standard input
    pub file: PathBuf,
}

#[derive(Debug, Args)]
pub struct Broadcast {
    /// The output of wasmd tx sign or wasmd tx multisign, or - for standard input
    pub file: PathBuf,
    /// Return once the node has accepted the transaction, before it is in a block
    #[arg(long)]
    pub no_wait: bool,
    /// How long to wait for the transaction to be included in a block
    #[arg(long, default_value = "60s", value_name = "DURATION", value_parser = duration)]
    pub timeout: Duration,
}
