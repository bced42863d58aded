use clap::{Args, Subcommand};
use mars_types::bridge::Switch;

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;

#[derive(Debug, Subcommand)]
pub enum Bridge {
    /// Pay out refunds that failed earlier
    Claim {
        /// USDM or XMS
        token: String,
        /// Account that is owed the refunds [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        owner: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: enable a token on a channel, or change its rate limits
    SetLane(SetLane),
    /// Owner or guardian: pause one direction of a channel
    Pause(Stop),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Stop),
    /// Owner: lift a pause
    Unpause(Stop),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct SetLane {
    /// Channel on this chain, like channel-0
    pub channel: String,
    /// USDM or XMS
    pub token: String,
    /// Daily limit on outbound transfers, like 1000000USDM [default: 1000000USDM or 4000000XMS]
    #[arg(long, value_name = "AMOUNT")]
    pub out: Option<String>,
    /// Floor of the daily limit on inbound transfers, at least 10000 tokens [default: 1000000USDM or
    /// 4000000XMS]
    #[arg(long, value_name = "AMOUNT")]
    pub back: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Stop {
    /// out:CHANNEL for outbound transfers, home:CHANNEL for inbound transfers
    #[arg(value_parser = switch)]
    pub switch: Switch,
    #[command(flatten)]
    pub tx: TxArgs,
}

fn switch(text: &str) -> Result<Switch, String> {
    match text.split_once(':') {
        Some(("out", channel)) => Ok(Switch::Out(channel.into())),
        Some(("home", channel)) => Ok(Switch::Home(channel.into())),
        _ => Err("expected out:CHANNEL or home:CHANNEL, like home:channel-0".into()),
    }
}
