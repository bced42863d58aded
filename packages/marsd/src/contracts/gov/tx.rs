use futures_util::join;
use mars_client::Error;
use mars_client::chain::Included;
use mars_client::network::names::DAO;
use mars_client::protocol::governance::is_open;
use mars_inspect::describe::{self, risks};
use mars_inspect::governance::standing::Standing;
use mars_types::governance::ExecuteMsg;
use mars_types::{RefusalCode, events};

use super::args::{Gov, ProposalArgs, SourceArgs, StepArgs, VoteArgs};
use super::choice::Chosen;
use super::schedule::Step;
use super::show::{queued, voted};
use super::template;
use crate::context::Context;
use crate::contracts::standard::roles::delegate;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::receipt::event::show_event;
use crate::submit::execute;
use crate::submit::flags::TxArgs;

impl Gov {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Template { kind, about, funds } => template::template(context, kind, about, &funds).await,
            Self::Propose(args) => args.run(context).await,
            Self::Vote(VoteArgs { proposal, choice, wait, sources, tx }) => {
                on_proposal(context, proposal, &tx, async |proposal| {
                    Step::Vote.when_possible(context, proposal, wait, &tx).await?;
                    warn(context, proposal, &tx).await;
                    let (sources, choice) = (sources.excluded(context)?, choice.into());
                    let vote = match sources.is_empty() {
                        true => ExecuteMsg::Vote { proposal, choice },
                        false => ExecuteMsg::VoteWithout { sources, proposal, choice },
                    };
                    send(context, &tx, &vote, voted).await
                })
                .await
            }
            Self::Queue(StepArgs { proposal, wait, tx }) => {
                on_proposal(context, proposal, &tx, async |proposal| {
                    Step::Queue.when_possible(context, proposal, wait, &tx).await?;
                    send(context, &tx, &ExecuteMsg::Queue { proposal }, queued).await
                })
                .await
            }
            Self::Execute(StepArgs { proposal, wait, tx }) => {
                on_proposal(context, proposal, &tx, async |proposal| {
                    Step::Execute.when_possible(context, proposal, wait, &tx).await?;
                    warn(context, proposal, &tx).await;
                    send(context, &tx, &ExecuteMsg::Execute { proposal }, show_event::<events::Executed>)
                        .await
                })
                .await
            }
            Self::Veto { proposal, reason, tx } => {
                send(context, &tx, &ExecuteMsg::Veto { proposal, reason }, show_event::<events::Vetoed>).await
            }
            Self::Cancel(ProposalArgs { proposal, tx }) => {
                on_proposal(context, proposal, &tx, async |proposal| {
                    send(context, &tx, &ExecuteMsg::Cancel { proposal }, show_event::<events::Cancelled>)
                        .await
                })
                .await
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

/// Takes a step that depends on the proposal's status.
async fn on_proposal(
    context: &Context,
    chosen: Chosen,
    tx: &TxArgs,
    step: impl AsyncFnOnce(u64) -> Outcome,
) -> Outcome {
    let id = chosen.id(context, tx).await?;
    match step(id).await {
        Err(failure) => Err(explain_status(context, id, &failure).await.unwrap_or(failure)),
        done => done,
    }
}

/// Adds the reason and the tally to a refusal because of the proposal's status.
async fn explain_status(context: &Context, id: u64, failure: &Failure) -> Option<Failure> {
    let Failure::Client(error) = failure else { return None };
    let Error::Rejected(refused) = error.as_ref() else { return None };
    let refusal = refused.refusal().filter(|refusal| refusal.code == RefusalCode::WrongStatus)?;
    let standing = Standing::query(context, id).await.ok()?;
    Some(Failure::WouldRefuse { refusal: Box::new(refusal), advice: standing.explain(context).ok() })
}

/// Repeats the chain proposals and warnings of `query gov proposal`, which may be newer than the sender's last look at it.
/// It cannot fail, so that nobody can block a vote by making the checks fail.
async fn warn(context: &Context, proposal: u64, tx: &TxArgs) {
    if tx.flags.simulates()
        && let Err(failure) = remark(context, proposal).await
    {
        context.warn(format!("the messages were not checked: {}", failure.text()));
    }
}

async fn remark(context: &Context, proposal: u64) -> Result<(), Failure> {
    let standing = Standing::query(context, proposal).await?;
    if !is_open(standing.proposal.status) {
        return Ok(());
    }
    let (descriptions, risks) =
        join!(describe::proposal(context, &standing), risks::warnings(context, &standing.proposal.messages));
    for (number, description) in (1u64..).zip(descriptions?) {
        for text in &description.details {
            context.printer.before_asking(format!("message {number} is about {text}"));
        }
        description.warnings.iter().for_each(|text| context.warn(format!("message {number}: {text}")));
    }
    risks.iter().for_each(|risk| context.warn(risk));
    Ok(())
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
