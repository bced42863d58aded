//! Builds and verifies airdrop lists, without sending transactions.

mod build;
pub mod funding;
mod verify;

use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_client::table::{Mark, Unit};

use crate::context::Context;
use crate::failure::Outcome;
use crate::input::table::TableArgs;

#[derive(Debug, Subcommand)]
pub enum Airdrop {
    /// Build a publishable airdrop list, and the proposal that funds it, from a table of addresses and
    /// amounts
    Build(Build),
    /// Verify every proof in a published list, and check that its campaign or proposal funds it in full
    Verify(Verify),
}

#[derive(Debug, Args)]
pub struct Build {
    /// Campaign label, at most 32 bytes
    #[arg(long)]
    pub label: String,
    /// Output folder [default: the label]
    #[arg(long, value_name = "DIR")]
    pub folder: Option<PathBuf>,
    #[command(flatten)]
    pub table: TableArgs,
    /// Unit of the amounts [default: XMS]
    #[arg(long, value_name = "XMS|uxms")]
    pub unit: Option<Unit>,
    /// Decimal separator of the amounts [default: detected from the table]
    #[arg(long, value_name = "point|comma")]
    pub decimal: Option<Mark>,
    /// Give each address this amount, like 50XMS; to ignore amounts in the table, add --address-column
    #[arg(long, value_name = "AMOUNT", conflicts_with_all = ["amount_column", "unit", "decimal"])]
    pub each: Option<String>,
    /// Overwrite the list and the proposal in the folder
    #[arg(long)]
    pub replace: bool,
    /// Accept this recipient, although it is a burn address or a contract that may credit nobody; repeatable. Without a
    /// value, accept all
    #[arg(long, value_name = "ACCOUNT", num_args = 0..=1, require_equals = true)]
    pub gift: Option<Vec<String>>,
}

#[derive(Debug, Args)]
pub struct Verify {
    /// Folder created by marsd airdrop build
    pub list: PathBuf,
    /// Check only the list, without querying the chain
    #[arg(long)]
    pub offline: bool,
    /// Check the campaign as it would be after this proposal [default: if the campaign does not exist yet,
    /// every proposal that would open it]
    #[arg(long, value_name = "ID", conflicts_with = "offline")]
    pub proposal: Option<u64>,
}

impl Airdrop {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Build(build) => build.run(context).await,
            Self::Verify(verify) => verify.run(context).await,
        }
    }
}
