use clap::{Args, Subcommand};
use mars_client::io::moment::Moment;
use mars_client::plan::Reason;
use mars_client::protocol::pauses::switches;
use mars_client::tx::authz;
use mars_client::{Any, Error};

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, submit};

#[derive(Debug, Subcommand)]
pub enum Authz {
    /// Let an account pause on your behalf and nothing else; replaces its earlier grant, so name all of its contracts
    GrantPause(GrantPause),
    /// Revoke an account's grant to execute contracts on your behalf, such as a pause grant
    Revoke {
        /// Account that has the grant
        grantee: String,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Args)]
pub struct GrantPause {
    /// Account that may pause
    pub grantee: String,
    /// Limit the grant to this contract, and any others given; a keeper's guard needs treasury and swap, and hyperlane for routes [default: all pausable contracts]
    #[arg(long, value_name = "NAME")]
    pub contract: Vec<String>,
    /// When the grant expires: a duration like 90d, or a date [default: never]
    #[arg(long, value_name = "TIME")]
    pub expires: Option<Moment>,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Authz {
    pub async fn run(self, context: &Context) -> Outcome {
        let (message, tx) = match self {
            Self::GrantPause(grant) => (grant.message(context).await?, grant.tx),
            Self::Revoke { grantee, tx } => {
                (authz::revoke(tx.sender(context)?.as_ref(), &context.address(&grantee)?), tx)
            }
        };
        submit(context, &tx, Draft::of(vec![message])).await
    }
}

impl GrantPause {
    async fn message(&self, context: &Context) -> Result<Any, Failure> {
        let network = context.network_file()?;
        let pausable = switches::contracts(network);
        if let Some(other) = self.contract.iter().find(|name| !pausable.contains(&name.as_str())) {
            let expected = pausable.join(", ");
            return Err(Failure::usage(format!("{other:?} cannot be paused; expected one of {expected}")));
        }
        let (granter, grantee) = (self.tx.sender(context)?, context.address(&self.grantee)?);
        let granted = match context.chain().granted_contracts(granter.as_ref(), &grantee).await {
            Ok(granted) => granted,
            // An unsigned transaction can be written without a node.
            Err(error @ Error::Unreachable { .. }) if !self.contract.is_empty() => {
                context.warn(format!("this replaces any earlier grant, which was not checked: {error}"));
                vec![]
            }
            // The query fails if there is no grant.
            Err(_) => vec![],
        };
        let (mut contracts, mut dropped) = (vec![], vec![]);
        for name in pausable {
            let address = context.contract(name)?;
            if self.contract.is_empty() || self.contract.iter().any(|chosen| chosen == name) {
                contracts.push(address);
            } else if granted.iter().any(|it| it == address) {
                dropped.push(name);
            }
        }
        if !dropped.is_empty() {
            return Err(context.declined(Reason::NarrowerGrant { grantee: self.grantee.clone(), dropped }));
        }
        let expires = match self.expires {
            Some(moment) => Some(context.time(moment).await?),
            None => None,
        };
        Ok(authz::grant_pause(granter.as_ref(), &grantee, &contracts, expires))
    }
}
