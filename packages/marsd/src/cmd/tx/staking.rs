use mars_client::chain::Included;
use mars_types::events;
use mars_types::staking::{Cw20HookMsg, Emission, ExecuteMsg, Params, QueryMsg, StakerResponse, Switch};

use crate::args::tx::TxArgs;
use crate::args::tx::staking::{Amount, Staking};
use crate::context::assets::of_token;
use crate::context::names::STAKING;
use crate::context::{Context, ask};
use crate::failure::Outcome;
use crate::output::{Output, json_of};
use crate::render::event::show_event;
use crate::render::staking::{claimed, staked, staker, unstaked};
use crate::submit::payment::send_xms;
use crate::submit::roles::delegate;
use crate::submit::{Draft, execute, submit, submit_to_contract};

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
    let chain = context.chain()?;
    let address = sender.to_string();
    let response: StakerResponse = ask(context, &chain, STAKING, &QueryMsg::Staker { address }).await?;
    let expected = Some(Output::new(json_of(&response)?, staker(context, &response)?));
    let staking = &context.network()?.contract(STAKING)?.address;
    let msg = ExecuteMsg::Claim { restake };
    let message = mars_client::message::execute(sender.as_ref(), staking, &msg, vec![])?;
    let draft = Draft { messages: vec![message], expected, receipt: Box::new(claimed) };
    submit(context, chain, tx, draft).await
}
