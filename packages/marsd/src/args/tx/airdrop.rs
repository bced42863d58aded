use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_client::moment::Moment;

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::schedule::ScheduleArgs;

#[derive(Debug, Subcommand)]
pub enum Airdrop {
    /// Claim your airdrop allocation
    Claim {
        /// Folder created by marsd airdrop build
        list: PathBuf,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: open and fully fund a campaign for a published list
    Open {
        /// Folder created by marsd airdrop build
        list: PathBuf,
        /// When claims open: a duration from now, or a Unix timestamp [default: now]
        #[arg(long, value_name = "TIME")]
        start: Option<Moment>,
        /// When claims close [default: 60 days after the start]
        #[arg(long, value_name = "TIME")]
        end: Option<Moment>,
        #[command(flatten)]
        schedule: ScheduleArgs,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Return an ended campaign's unclaimed XMS to the owner
    Sweep(Campaign),
    /// Owner: top up a campaign; claims then stay open for at least 7 days
    Fund {
        /// Campaign label
        label: String,
        /// Amount, like 1000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: permanently cancel a campaign and recover its unclaimed XMS
    Cancel(Campaign),
    /// Owner or guardian: pause claims; they stay open for at least 7 days after the pause
    Pause(Campaign),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Campaign),
    /// Owner: lift a pause
    Unpause(Campaign),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Campaign {
    /// Campaign label
    pub label: String,
    #[command(flatten)]
    pub tx: TxArgs,
}
