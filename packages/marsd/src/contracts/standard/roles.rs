//! Owner and guardian, which every contract of the protocol has, and vote delegation.

use clap::{Args, Subcommand};
use cw_ownable::Action;
use mars_client::io::moment::Moment;
use mars_client::network::names::STAKING;
use mars_types::{GuardianUnchecked, staking};
use serde_json::json;

use crate::context::Context;
use crate::contracts::staking::tx::{Delegate, SetMembership};
use crate::failure::{Failure, Outcome};
use crate::submit::flags::TxArgs;
use crate::submit::submit_to_contract;

#[derive(Debug, Args)]
pub struct TransferOwnership {
    /// New owner, who must accept: an address, a key name or a contract name
    pub new_owner: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct SetGuardian {
    /// Account: an address, a key name or a contract name
    #[arg(required_unless_present = "none", requires = "sunset")]
    pub guardian: Option<String>,
    /// When the guardian's powers expire: a duration from now, or a Unix timestamp
    #[arg(long, value_name = "TIME")]
    pub sunset: Option<Moment>,
    /// Remove the guardian
    #[arg(long, conflicts_with_all = ["guardian", "sunset"])]
    pub none: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

/// The two steps of an ownership transfer.
#[derive(Debug, Subcommand)]
pub enum Ownership {
    /// Owner: offer ownership to another account
    TransferOwnership(TransferOwnership),
    /// Accept a pending ownership transfer
    AcceptOwnership(TxArgs),
}

/// Role commands for contracts that have an owner and a guardian.
#[derive(Debug, Subcommand)]
pub enum Roles {
    /// Owner: set the guardian
    SetGuardian(SetGuardian),
    #[command(flatten)]
    Ownership(Ownership),
}

impl TransferOwnership {
    pub fn action(&self, context: &Context) -> Result<Action, Failure> {
        Ok(Action::TransferOwnership { new_owner: context.address(&self.new_owner)?, expiry: None })
    }
}

impl SetGuardian {
    async fn guardian(&self, context: &Context) -> Result<Option<GuardianUnchecked>, Failure> {
        let (Some(guardian), Some(sunset)) = (&self.guardian, self.sunset) else {
            return Ok(None);
        };
        let now = context.now().await?;
        Ok(Some(GuardianUnchecked { address: context.address(guardian)?, sunset: sunset.after(now) }))
    }
}

/// Delegates the votes of a stake, or takes them back. The command exists under staking and governance, where
/// voters look for it.
pub async fn delegate(context: &Context, args: Delegate) -> Outcome {
    let to = args.to.as_deref().map(|to| context.address(to)).transpose()?;
    submit_to_contract(context, &args.tx, STAKING, &staking::ExecuteMsg::Delegate { to }).await
}

impl SetMembership {
    pub async fn run(self, context: &Context, contract: &str) -> Outcome {
        let membership = self.contract.as_deref().map(|contract| context.address(contract)).transpose()?;
        let msg = staking::ExecuteMsg::SetMembership { contract: membership };
        submit_to_contract(context, &self.tx, contract, &msg).await
    }
}

impl Ownership {
    pub async fn run(self, context: &Context, contract: &str) -> Outcome {
        let (action, tx) = match self {
            Self::TransferOwnership(args) => (args.action(context)?, args.tx),
            Self::AcceptOwnership(tx) => (Action::AcceptOwnership, tx),
        };
        submit_to_contract(context, &tx, contract, &json!({"update_ownership": action})).await
    }
}

impl Roles {
    pub async fn run(self, context: &Context, contract: &str) -> Outcome {
        match self {
            Self::Ownership(ownership) => ownership.run(context, contract).await,
            Self::SetGuardian(args) => {
                let msg = json!({"set_guardian": {"guardian": args.guardian(context).await?}});
                submit_to_contract(context, &args.tx, contract, &msg).await
            }
        }
    }
}
