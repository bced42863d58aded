use clap::{Args, Subcommand};
use cosmwasm_std::Uint128;
use cw_ownable::Action;
use mars_client::chain::Included;
use mars_client::tx::message;
use mars_types::delegator::{ConfigResponse, ExecuteMsg, QueryMsg};
use mars_types::events::{GivenBack, VenueDecided, VenueStaked, VenueUnstaked, VenueVoted};

use crate::context::Context;
use crate::context::assets::amount_of_asset;
use crate::contracts::standard::roles::TransferOwnership;
use crate::contracts::treasury::args::VoteArg;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::receipt::event::show_moved;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, submit};

#[derive(Debug, Subcommand)]
pub enum Delegator {
    /// Cast the owner's decision on a proposal; without a decision, the DAO's stake votes no
    Vote {
        #[command(flatten)]
        name: Name,
        proposal: u64,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Claim staking rewards, or unbonded assets from another DAO
    Claim(Call),
    /// Return idle assets to the treasury or the DAO
    GiveBack {
        #[command(flatten)]
        name: Name,
        /// Symbol or denom [default: the staked asset]
        asset: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: stake assets that were transferred to the delegator
    Stake(Stake),
    /// Owner, and in recovery anyone: start unbonding
    Unstake(Stake),
    /// Owner: return assets that were never staked, regardless of the treasury's caps and pauses
    Release {
        #[command(flatten)]
        name: Name,
        /// Amount, such as 1000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: move stake to another validator
    Redelegate {
        #[command(flatten)]
        name: Name,
        /// Amount, such as 1000XMS
        amount: String,
        /// Operator address of the validator that has the stake
        source: String,
        /// Operator address of the validator that gets it
        destination: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: decide how to vote on a proposal
    Decide {
        #[command(flatten)]
        name: Name,
        proposal: u64,
        option: VoteArg,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: offer the ownership to another account
    #[group(skip)]
    TransferOwnership {
        #[command(flatten)]
        name: Name,
        #[command(flatten)]
        transfer: TransferOwnership,
    },
    /// Accept the ownership that was offered to you
    AcceptOwnership(Call),
}

#[derive(Debug, Args)]
pub struct Name {
    /// bond, delegator-NAME or an address; marsd query delegator list shows them
    pub delegator: String,
}

#[derive(Debug, Args)]
pub struct Call {
    #[command(flatten)]
    pub name: Name,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Stake {
    #[command(flatten)]
    pub name: Name,
    /// Amount, such as 1000XMS
    pub amount: String,
    /// Operator address of the validator, if the venue is the chain
    #[arg(long, value_name = "ADDRESS")]
    pub validator: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Delegator {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, name, tx) = match self {
            Self::Vote { name, proposal, tx } => (ExecuteMsg::Vote { proposal }, name, tx),
            Self::Claim(Call { name, tx }) => (ExecuteMsg::Claim {}, name, tx),
            Self::GiveBack { name, asset, tx } => {
                let asset = asset.map(|asset| context.asset_id(&asset)).transpose()?;
                (ExecuteMsg::GiveBack { asset }, name, tx)
            }
            Self::Stake(Stake { name, amount, validator, tx }) => {
                (ExecuteMsg::Stake { amount: name.units(context, &amount).await?, validator }, name, tx)
            }
            Self::Unstake(Stake { name, amount, validator, tx }) => {
                (ExecuteMsg::Unstake { amount: name.units(context, &amount).await?, validator }, name, tx)
            }
            Self::Release { name, amount, tx } => {
                (ExecuteMsg::Release { amount: name.units(context, &amount).await? }, name, tx)
            }
            Self::Redelegate { name, amount, source, destination, tx } => {
                let amount = name.units(context, &amount).await?;
                (ExecuteMsg::Redelegate { amount, from: source, to: destination }, name, tx)
            }
            Self::Decide { name, proposal, option, tx } => {
                (ExecuteMsg::Decide { proposal, option: option.into() }, name, tx)
            }
            Self::TransferOwnership { name, transfer } => {
                (ExecuteMsg::UpdateOwnership(transfer.action(context)?), name, transfer.tx)
            }
            Self::AcceptOwnership(Call { name, tx }) => {
                (ExecuteMsg::UpdateOwnership(Action::AcceptOwnership), name, tx)
            }
        };
        let address = context.delegator(&name.delegator).await?;
        let messages = vec![message::execute(tx.sender(context)?.as_ref(), &address, &msg, vec![])?];
        submit(context, &tx, Draft::of(messages).with_receipt(receipt)).await
    }
}

impl Name {
    /// Parses an amount, which must be of the asset that this delegator stakes.
    async fn units(&self, context: &Context, amount: &str) -> Result<Uint128, Failure> {
        let address = context.delegator(&self.delegator).await?;
        let config: ConfigResponse = context.chain().smart(&address, &QueryMsg::Config {}).await?;
        amount_of_asset(context, amount, &config.asset.into())
    }
}

fn receipt(context: &Context, tx: &Included) -> Option<Output> {
    show_moved::<VenueStaked>(context, tx)
        .or_else(|| show_moved::<VenueUnstaked>(context, tx))
        .or_else(|| show_moved::<VenueDecided>(context, tx))
        .or_else(|| show_moved::<VenueVoted>(context, tx))
        .or_else(|| show_moved::<GivenBack>(context, tx))
}
