use mars_client::{Any, authz};

use crate::args::tx::authz::{Authz, GrantPause};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::submit::{Draft, submit};
use crate::switches;

impl Authz {
    pub async fn run(self, context: &Context) -> Outcome {
        let (message, tx) = match self {
            Self::GrantPause(grant) => (grant.message(context).await?, grant.tx),
            Self::Revoke { grantee, tx } => {
                (authz::revoke(tx.sender(context)?.as_ref(), &context.address(&grantee)?), tx)
            }
        };
        submit(context, context.chain()?, &tx, Draft::of(vec![message])).await
    }
}

impl GrantPause {
    async fn message(&self, context: &Context) -> Result<Any, Failure> {
        let network = context.network()?;
        let pausable = switches::contracts(network);
        if let Some(other) = self.contract.iter().find(|name| !pausable.contains(&name.as_str())) {
            let expected = pausable.join(", ");
            return Err(Failure::usage(format!("{other:?} cannot be paused; expected one of {expected}")));
        }
        let mut contracts = Vec::new();
        for name in pausable {
            if self.contract.is_empty() || self.contract.iter().any(|chosen| chosen == name) {
                contracts.push(network.contract(name)?.address.as_str());
            }
        }
        let expires = match self.expires {
            Some(moment) => Some(moment.after(context.now().await?)),
            None => None,
        };
        let (granter, grantee) = (self.tx.sender(context)?, context.address(&self.grantee)?);
        Ok(authz::grant_pause(granter.as_ref(), &grantee, &contracts, expires))
    }
}
