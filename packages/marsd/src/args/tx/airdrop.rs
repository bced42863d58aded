use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_client::moment::Moment;

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::schedule::ScheduleArgs;

#[derive(Debug, Subcommand)]
pub enum Airdrop {
    /// Claim your part of a published list
    Claim {
        /// Folder that marsd airdrop build made
        list: PathBuf,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: open a campaign for a published list, with all the XMS that it gives
    Open {
        /// Folder that marsd airdrop build made
        list: PathBuf,
        /// When it can be claimed: a duration from now, or seconds since 1970 [default: now]
        #[arg(long, value_name = "MOMENT")]
        start: Option<Moment>,
        /// When it ends [default: 60 days after the start]
        #[arg(long, value_name = "MOMENT")]
        end: Option<Moment>,
        #[command(flatten)]
        schedule: ScheduleArgs,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send what nobody claimed until the end to the owner
    Sweep(Campaign),
    /// Owner: top up a campaign; at least 7 days to claim are left afterwards
    Fund {
        /// Label of the campaign
        label: String,
        /// Like 1000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: end a campaign for good, and take back what nobody has claimed
    Cancel(Campaign),
    /// Owner or guardian: pause claims; at least 7 days to claim are left afterwards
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
    /// Label of the campaign
    pub label: String,
    #[command(flatten)]
    pub tx: TxArgs,
}
