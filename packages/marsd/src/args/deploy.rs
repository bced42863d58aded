use std::path::PathBuf;

use clap::Args;

use crate::args::tx::TxFlags;

/// Compares the file with the chain and applies only what is missing or different, so a second run changes
/// nothing. Changes that only the MarsDAO can make are written to a proposal file. Saves the addresses in the
/// network file.
///
/// With --generate-only, prints the next transaction. Sign and broadcast it, and repeat until none are left.
#[derive(Debug, Args)]
pub struct Deploy {
    /// Deployment file (TOML)
    pub file: PathBuf,
    /// Key of the file's deployer; can be any address with --generate-only or --dry-run
    #[arg(long, value_name = "KEY")]
    pub from: Option<String>,
    /// If the contracts in the file have changed, instantiate new ones; the old ones keep their funds
    #[arg(long)]
    pub new_contracts: bool,
    /// Where to write the proposal [default: deployment-proposal.toml next to the network file]
    #[arg(long, value_name = "FILE")]
    pub proposal: Option<PathBuf>,
    #[command(flatten)]
    pub flags: TxFlags,
}
