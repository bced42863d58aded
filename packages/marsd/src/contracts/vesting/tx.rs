use clap::{Args, Subcommand};
use mars_client::io::json::json_of;
use mars_client::network::names::VESTING;
use mars_types::events;
use mars_types::vesting::{
    ClaimReceipt, Cw20HookMsg, ExecuteMsg, Grant, GrantorRole, GrantorUnchecked, QueryMsg,
};

use super::query::all_plans;
use super::show::{claim_receipt, vested};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::staking::tx::Delegate;
use crate::contracts::standard::roles::Ownership;
use crate::failure::{Failure, Outcome};
use crate::input::schedule::ScheduleArgs;
use crate::output::Output;
use crate::receipt::event::show_event;
use crate::submit::flags::TxArgs;
use crate::submit::payment::send_xms;
use crate::submit::simulated::{Asked, submit_simulated};
use crate::submit::submit_to_contract;
use crate::submit::terms::Gift;

#[derive(Debug, Subcommand)]
pub enum Vesting {
    /// Claim all your vested XMS
    Claim(TxArgs),
    /// Delegate the voting power of your vesting XMS
    Delegate(Delegate),
    /// Offer all your vesting XMS and its votes to another account, which has 30 days to accept
    Offer {
        /// Account: an address, a key name or a contract name
        #[arg(required_unless_present = "back")]
        to: Option<String>,
        /// Withdraw the offer
        #[arg(long, conflicts_with = "to")]
        back: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Accept the vesting XMS that another account has offered you
    Accept {
        /// Account: an address, a key name or a contract name
        account: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Grantor: open and fund a vesting plan
    Open {
        /// Plan name
        name: String,
        /// Amount, like 80000000XMS
        amount: String,
        #[command(flatten)]
        schedule: ScheduleArgs,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Grantor: add XMS to a plan
    Fund(PlanAmount),
    /// Grantor: assign a plan's XMS to accounts; this cannot be undone
    Assign {
        /// Plan name
        name: String,
        /// Grants, like trader=500XMS
        #[arg(required = true, value_name = "ACCOUNT=AMOUNT")]
        grants: Vec<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Grantor, or the owner for a former grantor: withdraw a plan's unassigned XMS
    Recover {
        #[command(flatten)]
        plan: PlanAmount,
        /// Account that receives the XMS [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        recipient: Option<String>,
        #[command(flatten)]
        gift: Gift,
        /// Former grantor who opened the plan [default: the only one with a plan of this name, unless the
        /// sender has one]
        #[arg(long, value_name = "ACCOUNT")]
        grantor: Option<String>,
    },
    /// Owner or genesis: start all plans that vest from the launch
    Begin(TxArgs),
    /// Owner: set who may open plans, deposit rewards or start the launch plans
    SetGrantors {
        /// Grantor to add, like governance=plans; the roles are plans, farm and genesis
        #[arg(long, value_name = "ACCOUNT=ROLE", value_parser = grantor)]
        add: Vec<GrantorUnchecked>,
        /// Grantor to remove: an address, a key name or a contract name
        #[arg(long, value_name = "ACCOUNT")]
        remove: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    #[command(flatten)]
    Ownership(Ownership),
}

#[derive(Debug, Args)]
pub struct PlanAmount {
    /// Plan name
    pub name: String,
    /// Amount, like 1000XMS
    pub amount: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

fn grantor(text: &str) -> Result<GrantorUnchecked, String> {
    let wrong = || format!("{text:?} is not ACCOUNT=ROLE with a role of plans, farm or genesis");
    let (address, role) = text.split_once('=').ok_or_else(wrong)?;
    let role = match role {
        "plans" => GrantorRole::Plans,
        "farm" => GrantorRole::Farm,
        "genesis" => GrantorRole::Genesis,
        _ => return Err(wrong()),
    };
    Ok(GrantorUnchecked { address: address.into(), role })
}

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
                let grants = grants.iter().map(|text| grant(context, text)).collect::<Result<_, _>>()?;
                (ExecuteMsg::Assign { name, grants }, tx.accepting(gift))
            }
            Self::Recover { plan: PlanAmount { name, amount, tx }, recipient, gift, grantor } => {
                let amount = of_token(context, &amount, "xms")?.value;
                let to = match recipient {
                    Some(recipient) => context.address(&recipient)?,
                    None => tx.sender(context)?.to_string(),
                };
                let grantor = match address(grantor)? {
                    Some(grantor) => Some(grantor),
                    // Without a chain to query, as when signing offline, the plan is the sender's.
                    None => other_grantor(context, &tx, &name).await.unwrap_or_default(),
                };
                match grantor {
                    Some(grantor) => {
                        (ExecuteMsg::RecoverFrom { grantor, name, amount, to }, tx.accepting(gift))
                    }
                    None => (ExecuteMsg::Recover { name, amount, to }, tx.accepting(gift)),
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
    let sender = tx.sender(context)?.to_string();
    let plans = all_plans(context).await?.plans;
    let mut grantors: Vec<_> =
        plans.iter().filter(|plan| plan.name == name).map(|plan| plan.grantor.to_string()).collect();
    Ok(grantors.pop().filter(|grantor| grantors.is_empty() && *grantor != sender))
}

async fn put_in(context: &Context, tx: &TxArgs, amount: &str, hook: &Cw20HookMsg) -> Outcome {
    send_xms(context, tx, VESTING, amount, hook, Box::new(show_event::<events::PlanSet>)).await
}

fn grant(context: &Context, text: &str) -> Result<Grant, Failure> {
    let (account, amount) =
        text.split_once('=').ok_or_else(|| Failure::usage(format!("{text:?} is not ACCOUNT=AMOUNT")))?;
    Ok(Grant { account: context.address(account)?, amount: of_token(context, amount, "xms")?.value })
}

async fn claim(context: &Context, tx: &TxArgs) -> Outcome {
    let address = tx.sender(context)?.to_string();
    let asked = Asked { question: QueryMsg::SimulateClaim { address }, msg: ExecuteMsg::Claim {} };
    let expected =
        |receipt: &ClaimReceipt| Ok(Output::new(json_of(receipt)?, claim_receipt(context, receipt)?));
    submit_simulated(context, tx, VESTING, &asked, expected, Box::new(vested)).await
}
