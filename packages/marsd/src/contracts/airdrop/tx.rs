use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use mars_client::io::json::json_of;
use mars_client::io::moment::Moment;
use mars_client::network::names::AIRDROP;
use mars_client::protocol::airdrop::Published;
use mars_types::airdrop::{ClaimReceipt, Cw20HookMsg, ExecuteMsg, QueryMsg};
use mars_types::events;

use super::campaigns::published;
use super::show::{airdropped, claim_receipt};
use crate::context::Context;
use crate::contracts::standard::roles::Roles;
use crate::failure::{Failure, Outcome};
use crate::input::schedule::ScheduleArgs;
use crate::output::Output;
use crate::receipt::event::show_event;
use crate::submit::flags::TxArgs;
use crate::submit::payment::send_xms;
use crate::submit::simulated::{Asked, submit_simulated};
use crate::submit::submit_to_contract;

#[derive(Debug, Subcommand)]
pub enum Airdrop {
    /// Claim your airdrop allocation, or somebody else's for them
    Claim {
        /// Folder created by marsd airdrop build
        list: PathBuf,
        /// The listed account, which receives the XMS while you pay the fee [default: the sender]
        #[arg(long = "for", value_name = "ACCOUNT")]
        account: Option<String>,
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
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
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

impl Airdrop {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Claim { list, account, tx } => return claim(context, &list, account.as_deref(), &tx).await,
            Self::Open { list, start, end, schedule, tx } => {
                let (summary, _) = published(context, &list)?;
                let now = context.now().await?;
                let amount = format!("{}uxms", summary.total);
                let hook = Cw20HookMsg::Open {
                    label: summary.label,
                    root: cosmwasm_std::HexBinary::from_hex(&summary.root)
                        .map_err(|error| Failure::config(format!("root of the list: {error}")))?,
                    leaves: summary.leaves,
                    start: start.map(|start| start.after(now)),
                    end: end.map(|end| end.after(now)),
                    schedule: schedule.schedule(context).await?,
                };
                let receipt = Box::new(show_event::<events::CampaignSet>);
                return send_xms(context, &tx, AIRDROP, &amount, &hook, receipt).await;
            }
            Self::Fund { label, amount, tx } => {
                let receipt = Box::new(show_event::<events::CampaignSet>);
                return send_xms(context, &tx, AIRDROP, &amount, &Cw20HookMsg::Fund { label }, receipt).await;
            }
            Self::Cancel(Campaign { label, tx }) => (ExecuteMsg::Cancel { label }, tx),
            Self::Sweep(Campaign { label, tx }) => (ExecuteMsg::Sweep { label }, tx),
            Self::Pause(Campaign { label, tx }) => (ExecuteMsg::Pause { label }, tx),
            Self::ConfirmPause(Campaign { label, tx }) => (ExecuteMsg::ConfirmPause { label }, tx),
            Self::Unpause(Campaign { label, tx }) => (ExecuteMsg::Unpause { label }, tx),
            Self::Roles(roles) => return roles.run(context, AIRDROP).await,
        };
        submit_to_contract(context, &tx, AIRDROP, &msg).await
    }
}

async fn claim(context: &Context, list: &Path, account: Option<&str>, tx: &TxArgs) -> Outcome {
    let published = Published::open(list)?;
    let sender = tx.sender(context)?.to_string();
    let account = context.address(account.unwrap_or(&sender))?;
    let label = published.summary.label.clone();
    let claim = published
        .claim(&account)?
        .ok_or_else(|| mars_client::Error::NotFound(format!("{account} is not on the list of {label}")))?;
    let (index, amount) = (claim.index, claim.amount.into());
    let proof: Vec<_> = claim.proof.iter().map(|hash| hash.to_vec().into()).collect();
    let asked = Asked {
        question: QueryMsg::SimulateClaim {
            label: label.clone(),
            account: account.clone(),
            index,
            amount,
            proof: proof.clone(),
        },
        msg: match account == sender {
            true => ExecuteMsg::Claim { label, index, amount, proof },
            false => ExecuteMsg::ClaimFor { account, label, index, amount, proof },
        },
    };
    let expected =
        |receipt: &ClaimReceipt| Ok(Output::new(json_of(receipt)?, claim_receipt(context, receipt)?));
    submit_simulated(context, tx, AIRDROP, &asked, expected, Box::new(airdropped)).await
}
