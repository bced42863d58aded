use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_access::AccessError;
use mars_math::{minus, plus};
use mars_types::{checked_address, events};

use crate::{Electorate, Voter};

impl<V: Voter> Electorate<V> {
    /// Delegates or undelegates the sender's current and future votes. Votes delegated to the
    /// sender do not move.
    pub fn delegate(
        &self,
        deps: DepsMut,
        env: &Env,
        sender: Addr,
        to: Option<String>,
    ) -> Result<Response, AccessError> {
        let height = env.block.height;
        let to = to.map(|to| checked_address(deps.api, "delegate", &to)).transpose()?;
        let to = to.filter(|to| *to != sender);
        let mut voter = self.load(deps.storage, &sender)?;
        let mut votes = voter.votes();
        let from = votes.delegate.clone();
        if from == to {
            return Err(AccessError::SameDelegate { delegate: to.unwrap_or(sender).into_string() });
        }
        if from.is_none() || to.is_none() {
            self.checkpoint(deps.storage, height, &sender, &mut votes)?;
        }
        votes.delegate.clone_from(&to);
        let amount = votes.own;
        voter.set_votes(votes);
        self.voters.save(deps.storage, &sender, &voter)?;
        if let Some(from) = &from {
            self.update_delegated_votes(deps.storage, height, from, |delegated| minus(delegated, amount))?;
        }
        if let Some(to) = &to {
            self.update_delegated_votes(deps.storage, height, to, |delegated| plus(delegated, amount))?;
        }
        Ok(Response::new().add_attribute("action", "delegate").add_event(events::Delegated {
            from: from.unwrap_or_else(|| sender.clone()),
            to: to.unwrap_or_else(|| sender.clone()),
            staker: sender,
            amount: amount.into(),
        }))
    }
}
