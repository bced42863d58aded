use clap::{Args, Subcommand};
use mars_client::chain::Included;
use mars_client::io::json::json_of;
use mars_client::io::moment::seconds;
use mars_client::network::names::STAKING;
use mars_types::events;
use mars_types::staking::{Cw20HookMsg, Emission, ExecuteMsg, Params, Switch};

use super::show::{claimed, staked, staker, unstaked};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::standard::roles::{Roles, delegate};
use crate::failure::Outcome;
use crate::output::Output;
use crate::receipt::event::show_event;
use crate::submit::flags::TxArgs;
use crate::submit::payment::send_xms;
use crate::submit::{Draft, execute, submit, submit_to_contract};

#[derive(Debug, Subcommand)]
pub enum Staking {
    /// Stake XMS to earn rewards and vote
    Stake(Amount),
    /// Unstake XMS; it can be withdrawn after the unbonding period
    Unstake(Amount),
    /// Restake XMS that is unbonding
    Rebond(Amount),
    /// Withdraw XMS that has finished unbonding
    Withdraw(TxArgs),
    /// Claim all rewards
    Claim {
        /// Stake the rewards instead of paying them out
        #[arg(long)]
        restake: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Delegate the voting power of your stake
    Delegate(Delegate),
    /// Collector or owner: stream XMS to stakers over a day
    BuyBack(Amount),
    /// Start the planned emission by funding its exact total
    FundEmission(Amount),
    /// Owner: plan the next emission, which starts when it is funded
    PlanEmission {
        /// Amount, like 461501XMS
        #[arg(required_unless_present = "none", requires = "over")]
        amount: Option<String>,
        /// Duration, like 180d
        #[arg(value_parser = seconds)]
        over: Option<std::time::Duration>,
        /// Cancel the planned emission
        #[arg(long, conflicts_with = "amount")]
        none: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the fee collector
    SetCollector {
        /// Contract: an address or a contract name
        collector: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the membership contract, which provides reward boosts
    SetMembership(SetMembership),
    /// Owner: replace all parameters
    UpdateParams {
        /// Time from unstaking to withdrawal, like 7d
        #[arg(long, value_parser = seconds, value_name = "DURATION")]
        unbonding: std::time::Duration,
        /// Time over which a buy-back is paid out, like 1d
        #[arg(long, value_parser = seconds, value_name = "DURATION")]
        buy_back_window: std::time::Duration,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause new stakes
    Pause(TxArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(TxArgs),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(TxArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Amount {
    /// Amount, like 100XMS
    pub amount: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct SetMembership {
    /// Contract: an address or a contract name
    #[arg(required_unless_present = "none")]
    pub contract: Option<String>,
    /// Stop accepting boosts
    #[arg(long, conflicts_with = "contract")]
    pub none: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Delegate {
    /// Account: an address, a key name or a contract name
    #[arg(required_unless_present = "back")]
    pub to: Option<String>,
    /// Revoke the delegation
    #[arg(long, conflicts_with = "to")]
    pub back: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Staking {
    pub async fn run(self, context: &Context) -> Outcome {
        let switch = Switch::Stake;
        let (msg, tx) = match self {
            Self::Stake(args) => return send(context, args, &Cw20HookMsg::Stake {}, staked).await,
            Self::BuyBack(args) => {
                return send(context, args, &Cw20HookMsg::BuyBack {}, show_event::<events::Streamed>).await;
            }
            Self::FundEmission(args) => {
                return send(context, args, &Cw20HookMsg::FundEmission {}, show_event::<events::Streamed>)
                    .await;
            }
            Self::Unstake(Amount { amount, tx }) => {
                let amount = of_token(context, &amount, "xms")?.value;
                return execute(context, &tx, STAKING, &ExecuteMsg::Unstake { amount }, Box::new(unstaked))
                    .await;
            }
            Self::Rebond(Amount { amount, tx }) => {
                let amount = of_token(context, &amount, "xms")?.value;
                return execute(context, &tx, STAKING, &ExecuteMsg::Rebond { amount }, Box::new(staked))
                    .await;
            }
            Self::Withdraw(tx) => {
                let receipt = Box::new(show_event::<events::Withdrawn>);
                return execute(context, &tx, STAKING, &ExecuteMsg::Withdraw {}, receipt).await;
            }
            Self::Claim { restake, tx } => return claim(context, restake, &tx).await,
            Self::Delegate(args) => return delegate(context, args).await,
            Self::PlanEmission { amount, over, none: _, tx } => {
                let emission = match (amount, over) {
                    (Some(amount), Some(over)) => {
                        let total = of_token(context, &amount, "xms")?.value;
                        Some(Emission { total, duration: over.as_secs() })
                    }
                    _ => None,
                };
                (ExecuteMsg::PlanEmission { emission }, tx)
            }
            Self::SetCollector { collector, tx } => {
                (ExecuteMsg::SetCollector { collector: Some(context.address(&collector)?) }, tx)
            }
            Self::SetMembership(args) => return args.run(context, STAKING).await,
            Self::UpdateParams { unbonding, buy_back_window, tx } => {
                let params =
                    Params { unbonding: unbonding.as_secs(), buy_back_window: buy_back_window.as_secs() };
                (ExecuteMsg::UpdateParams { params }, tx)
            }
            Self::Pause(tx) => (ExecuteMsg::Pause { switch }, tx),
            Self::ConfirmPause(tx) => (ExecuteMsg::ConfirmPause { switch }, tx),
            Self::Unpause(tx) => (ExecuteMsg::Unpause { switch }, tx),
            Self::Roles(roles) => return roles.run(context, STAKING).await,
        };
        submit_to_contract(context, &tx, STAKING, &msg).await
    }
}

async fn send(
    context: &Context,
    Amount { amount, tx }: Amount,
    hook: &Cw20HookMsg,
    receipt: fn(&Context, &Included) -> Option<Output>,
) -> Outcome {
    send_xms(context, &tx, STAKING, &amount, hook, Box::new(receipt)).await
}

/// Claims rewards, and shows the expected amount first.
async fn claim(context: &Context, restake: bool, tx: &TxArgs) -> Outcome {
    let sender = tx.sender(context)?;
    let address = sender.to_string();
    let response = context.staking().staker(address).await?;
    let expected = Some(Output::new(json_of(&response)?, staker(context, &response)?));
    let staking = context.contract(STAKING)?;
    let msg = ExecuteMsg::Claim { restake };
    let message = mars_client::tx::message::execute(sender.as_ref(), staking, &msg, vec![])?;
    let draft = Draft::of(vec![message]).expecting(expected).with_receipt(claimed);
    submit(context, tx, draft).await
}
