use clap::{Args, Subcommand};

use crate::args::tx::TxArgs;
use mars_client::moment::Moment;

#[derive(Debug, Args)]
pub struct TransferOwnership {
    /// New owner, who must accept: an address, a key name or a contract name
    pub new_owner: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct SetGuardian {
    /// Account: an address, a key name or a contract name
    #[arg(required_unless_present = "none", requires = "sunset")]
    pub guardian: Option<String>,
    /// When the guardian's powers expire: a duration from now, or a Unix timestamp
    #[arg(long, value_name = "TIME")]
    pub sunset: Option<Moment>,
    /// Remove the guardian
    #[arg(long, conflicts_with_all = ["guardian", "sunset"])]
    pub none: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

/// The two steps of an ownership transfer.
#[derive(Debug, Subcommand)]
pub enum Ownership {
    /// Owner: offer ownership to another account
    TransferOwnership(TransferOwnership),
    /// Accept a pending ownership transfer
    AcceptOwnership(TxArgs),
}

/// Role commands for contracts that have an owner and a guardian.
#[derive(Debug, Subcommand)]
pub enum Roles {
    /// Owner: set the guardian
    SetGuardian(SetGuardian),
    #[command(flatten)]
    Ownership(Ownership),
}
