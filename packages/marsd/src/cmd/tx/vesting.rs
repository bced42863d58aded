use mars_types::events;
use mars_types::vesting::{
    ClaimReceipt, Cw20HookMsg, ExecuteMsg, Grant, GrantorUnchecked, MAX_LIMIT, PlanKey, PlansResponse,
    QueryMsg,
};

use crate::args::tx::TxArgs;
use crate::args::tx::terms::Gift;
use crate::args::tx::vesting::{PlanAmount, Vesting};
use crate::context::assets::of_token;
use crate::context::names::VESTING;
use crate::context::{Context, ask};
use crate::failure::{Failure, Outcome};
use crate::output::{Output, json_of};
use crate::render::event::show_event;
use crate::render::vesting::{claim_receipt, vested};
use crate::submit::payment::send_xms;
use crate::submit::simulated::{Asked, submit_simulated};
use crate::submit::submit_to_contract;

impl Vesting {
    pub async fn run(self, context: &Context) -> Outcome {
        let address = |who: Option<String>| who.map(|who| context.address(&who)).transpose();
        let (msg, tx) = match self {
            Self::Claim(tx) => return claim(context, &tx).await,
            Self::Delegate(args) => (ExecuteMsg::Delegate { to: address(args.to)? }, args.tx),
            Self::Offer { to, back: _, tx } => (ExecuteMsg::Offer { to: address(to)? }, tx),
            Self::Accept { account, tx } => (ExecuteMsg::Accept { from: context.address(&account)? }, tx),
            Self::Open { name, amount, schedule, tx } => {
                let schedule = schedule.schedule(context).await?;
                let schedule =
                    schedule.ok_or_else(|| Failure::usage("a plan needs --over, its vesting duration"))?;
                return put_in(context, &tx, &amount, &Cw20HookMsg::Open { name, schedule }).await;
            }
            Self::Fund(PlanAmount { name, amount, tx }) => {
                return put_in(context, &tx, &amount, &Cw20HookMsg::Fund { name }).await;
            }
            Self::Assign { name, grants, gift, tx } => {
                let grants =
                    grants.iter().map(|text| grant(context, text, gift)).collect::<Result<_, _>>()?;
                (ExecuteMsg::Assign { name, grants }, tx)
            }
            Self::Recover { plan: PlanAmount { name, amount, tx }, recipient, gift, grantor } => {
                let amount = of_token(context, &amount, "xms")?.value;
                let to = match recipient {
                    Some(recipient) => gift.payee(context, &recipient)?,
                    None => tx.sender(context)?.to_string(),
                };
                let grantor = match address(grantor)? {
                    Some(grantor) => Some(grantor),
                    // Without a chain to query, as when signing offline, the plan is the sender's.
                    None => other_grantor(context, &tx, &name).await.unwrap_or_default(),
                };
                match grantor {
                    Some(grantor) => (ExecuteMsg::RecoverFrom { grantor, name, amount, to }, tx),
                    None => (ExecuteMsg::Recover { name, amount, to }, tx),
                }
            }
            Self::Begin(tx) => (ExecuteMsg::Begin {}, tx),
            Self::SetGrantors { add, remove, tx } => {
                let known = |grantor: GrantorUnchecked| {
                    let address = context.address(&grantor.address)?;
                    Ok::<_, Failure>(GrantorUnchecked { address, role: grantor.role })
                };
                let add = add.into_iter().map(known).collect::<Result<_, _>>()?;
                let remove = remove.iter().map(|who| context.address(who)).collect::<Result<_, _>>()?;
                (ExecuteMsg::SetGrantors { add, remove }, tx)
            }
            Self::Ownership(ownership) => return ownership.run(context, VESTING).await,
        };
        submit_to_contract(context, &tx, VESTING, &msg).await
    }
}

/// The grantor of the only plan with this name, unless that is the sender.
async fn other_grantor(context: &Context, tx: &TxArgs, name: &str) -> Result<Option<String>, Failure> {
    let (chain, sender) = (context.chain()?, tx.sender(context)?.to_string());
    let (mut grantors, mut start_after) = (vec![], None);
    loop {
        let query = QueryMsg::Plans { start_after, limit: Some(MAX_LIMIT) };
        let PlansResponse { plans } = ask(context, &chain, VESTING, &query).await?;
        let Some(last) = plans.last() else { break };
        start_after = Some(PlanKey { grantor: last.grantor.to_string(), name: last.name.clone() });
        grantors.extend(plans.iter().filter(|plan| plan.name == name).map(|plan| plan.grantor.to_string()));
    }
    Ok(grantors.pop().filter(|grantor| grantors.is_empty() && *grantor != sender))
}

async fn put_in(context: &Context, tx: &TxArgs, amount: &str, hook: &Cw20HookMsg) -> Outcome {
    send_xms(context, tx, VESTING, amount, hook, Box::new(show_event::<events::PlanSet>)).await
}

fn grant(context: &Context, text: &str, gift: Gift) -> Result<Grant, Failure> {
    let (account, amount) =
        text.split_once('=').ok_or_else(|| Failure::usage(format!("{text:?} is not ACCOUNT=AMOUNT")))?;
    Ok(Grant { account: gift.holder(context, account)?, amount: of_token(context, amount, "xms")?.value })
}

async fn claim(context: &Context, tx: &TxArgs) -> Outcome {
    let address = tx.sender(context)?.to_string();
    let asked = Asked { question: QueryMsg::SimulateClaim { address }, msg: ExecuteMsg::Claim {} };
    let expected =
        |receipt: &ClaimReceipt| Ok(Output::new(json_of(receipt)?, claim_receipt(context, receipt)?));
    submit_simulated(context, tx, VESTING, &asked, expected, Box::new(vested)).await
}
