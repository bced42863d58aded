use clap::{Args, Subcommand};
use mars_types::vesting::{GrantorRole, GrantorUnchecked};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Ownership;
use crate::args::tx::schedule::ScheduleArgs;
use crate::args::tx::staking::Delegate;
use crate::args::tx::terms::Gift;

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
