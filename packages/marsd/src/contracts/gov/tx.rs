use mars_client::chain::Included;
use mars_types::events;
use mars_types::governance::{ExecuteMsg, QueryMsg};

use super::args::{Gov, ProposalArgs, SourceArgs, StepArgs, VoteArgs};
use super::schedule::Step;
use super::show::{queued, voted};
use super::template;
use crate::context::names::DAO;
use crate::context::{Context, ask};
use crate::contracts::standard::roles::delegate;
use crate::describe;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::event::show_event;
use crate::submit::execute;
use crate::submit::flags::TxArgs;

impl Gov {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Template { kind, about } => template::template(context, kind, about).await,
            Self::Propose(args) => args.run(context).await,
            Self::Vote(VoteArgs { proposal, choice, wait, sources, tx }) => {
                Step::Vote.when_possible(context, proposal, wait, &tx).await?;
                warn(context, proposal, &tx).await;
                let (sources, choice) = (sources.excluded(context)?, choice.into());
                let vote = match sources.is_empty() {
                    true => ExecuteMsg::Vote { proposal, choice },
                    false => ExecuteMsg::VoteWithout { sources, proposal, choice },
                };
                send(context, &tx, &vote, voted).await
            }
            Self::Queue(StepArgs { proposal, wait, tx }) => {
                Step::Queue.when_possible(context, proposal, wait, &tx).await?;
                send(context, &tx, &ExecuteMsg::Queue { proposal }, queued).await
            }
            Self::Execute(StepArgs { proposal, wait, tx }) => {
                Step::Execute.when_possible(context, proposal, wait, &tx).await?;
                warn(context, proposal, &tx).await;
                send(context, &tx, &ExecuteMsg::Execute { proposal }, show_event::<events::Executed>).await
            }
            Self::Veto { proposal, reason, tx } => {
                send(context, &tx, &ExecuteMsg::Veto { proposal, reason }, show_event::<events::Vetoed>).await
            }
            Self::Cancel(ProposalArgs { proposal, tx }) => {
                send(context, &tx, &ExecuteMsg::Cancel { proposal }, show_event::<events::Cancelled>).await
            }
            Self::Delegate(args) => delegate(context, args).await,
            Self::AcceptOwnership { contract, tx } => {
                let accept = ExecuteMsg::AcceptOwnership { contract: context.address(&contract)? };
                send(context, &tx, &accept, show_event::<events::OwnershipChanged>).await
            }
        }
    }
}

impl SourceArgs {
    /// Addresses of the ignored sources of voting power.
    pub fn excluded(&self, context: &Context) -> Result<Vec<String>, Failure> {
        self.without.iter().map(|source| context.address(source)).collect()
    }
}

/// Repeats the warnings of `query gov proposal`, which may be newer than the sender's last look at it.
/// It cannot fail, so that nobody can block a vote by making the checks fail.
async fn warn(context: &Context, proposal: u64, tx: &TxArgs) {
    if !tx.flags.simulates() {
        return;
    }
    let described = async {
        let found = ask(context, &context.chain()?, DAO, &QueryMsg::Proposal { proposal }).await?;
        describe::proposal(context, &found).await
    };
    let descriptions = described.await.unwrap_or_else(|failure| {
        context.say_before_asking(format_args!("warning: the messages were not checked: {}", failure.text()));
        Vec::new()
    });
    for (number, description) in (1u64..).zip(descriptions) {
        for warning in description.warnings {
            context.say_before_asking(format_args!("warning: message {number}: {warning}"));
        }
    }
}

/// Sends one message to the DAO.
async fn send(
    context: &Context,
    tx: &TxArgs,
    msg: &ExecuteMsg,
    receipt: fn(&Context, &Included) -> Option<Output>,
) -> Outcome {
    execute(context, tx, DAO, msg, Box::new(receipt)).await
}
