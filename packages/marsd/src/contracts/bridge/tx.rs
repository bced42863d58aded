use clap::{Args, Subcommand};
use cosmwasm_std::Uint128;
use mars_client::network::names::BRIDGE;
use mars_types::bridge::{DEFAULT_USDM_LIMIT, DEFAULT_XMS_LIMIT, ExecuteMsg, Switch};

use crate::context::Context;
use crate::context::assets::{bridged, of_token};
use crate::contracts::standard::roles::Roles;
use crate::failure::{Failure, Outcome};
use crate::submit::flags::TxArgs;
use crate::submit::submit_to_contract;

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
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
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

impl Bridge {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Claim { token, owner, tx } => {
                let (_, token) = bridged(context, &token)?;
                let owner = owner.map(|owner| context.address(&owner)).transpose()?;
                (ExecuteMsg::Claim { token, owner }, tx)
            }
            Self::SetLane(args) => (args.msg(context)?, args.tx),
            Self::Pause(Stop { switch, tx }) => (ExecuteMsg::Pause { switch }, tx),
            Self::ConfirmPause(Stop { switch, tx }) => (ExecuteMsg::ConfirmPause { switch }, tx),
            Self::Unpause(Stop { switch, tx }) => (ExecuteMsg::Unpause { switch }, tx),
            Self::Roles(roles) => return roles.run(context, BRIDGE).await,
        };
        submit_to_contract(context, &tx, BRIDGE, &msg).await
    }
}

impl SetLane {
    fn msg(&self, context: &Context) -> Result<ExecuteMsg, Failure> {
        let (name, token) = bridged(context, &self.token)?;
        let usual = if name == "usdm" { DEFAULT_USDM_LIMIT } else { DEFAULT_XMS_LIMIT };
        let limit = |text: &Option<String>| -> Result<Uint128, Failure> {
            text.as_ref().map_or(Ok(usual), |text| Ok(of_token(context, text, name)?.value))
        };
        let (out, home) = (limit(&self.out)?, limit(&self.back)?);
        Ok(ExecuteMsg::SetLane { channel: self.channel.clone(), token, out, home })
    }
}
