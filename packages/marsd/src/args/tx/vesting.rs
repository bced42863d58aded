use clap::{Args, Subcommand};
use mars_types::vesting::{GrantorRole, GrantorUnchecked};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Ownership;
use crate::args::tx::schedule::ScheduleArgs;
use crate::args::tx::staking::Delegate;
use crate::args::tx::terms::Gift;

#[derive(Debug, Subcommand)]
pub enum Vesting {
    /// Pay out all your XMS that is released
    Claim(TxArgs),
    /// Delegate the votes of your XMS that vests
    Delegate(Delegate),
    /// Offer all your XMS that vests, with its votes, to another account for 30 days
    Offer {
        /// Account: an address, a key name or a contract name
        #[arg(required_unless_present = "back")]
        to: Option<String>,
        /// Take the offer back
        #[arg(long, conflicts_with = "to")]
        back: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Accept what another account has offered to you
    Accept {
        /// Account: an address, a key name or a contract name
        account: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Grantor: open a plan with XMS to be assigned
    Open {
        /// Name of the plan
        name: String,
        /// Like 80000000XMS
        amount: String,
        #[command(flatten)]
        schedule: ScheduleArgs,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Grantor: add XMS to a plan
    Fund(PlanAmount),
    /// Grantor: assign XMS of a plan to accounts; this is final
    Assign {
        /// Name of the plan
        name: String,
        /// Like trader=500XMS
        #[arg(required = true, value_name = "ACCOUNT=AMOUNT")]
        grants: Vec<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Grantor, or the owner for a former grantor: withdraw XMS of a plan that is not assigned
    Recover {
        #[command(flatten)]
        plan: PlanAmount,
        /// Who gets it [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        recipient: Option<String>,
        #[command(flatten)]
        gift: Gift,
        /// Former grantor whose plan it is [default: the only one with a plan of this name, unless the sender has one]
        #[arg(long, value_name = "ACCOUNT")]
        grantor: Option<String>,
    },
    /// Owner or genesis: begin all plans that wait for the launch
    Begin(TxArgs),
    /// Owner: set who may open plans, hand in rewards or begin the launch
    SetGrantors {
        /// Like governance=plans; a role is plans, farm or genesis
        #[arg(long, value_name = "ACCOUNT=ROLE", value_parser = grantor)]
        add: Vec<GrantorUnchecked>,
        /// Account: an address, a key name or a contract name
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
    /// Name of the plan
    pub name: String,
    /// Like 1000XMS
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
