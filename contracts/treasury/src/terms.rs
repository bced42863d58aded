use cosmwasm_std::{Addr, Deps, Env, Uint128};
use mars_types::InvalidInput;

use crate::error::ContractError;
use crate::state::{Config, CONFIG};

/// The caller's slippage limit and deadline.
#[derive(Clone, Copy)]
pub struct Terms {
    /// Minimum output amount.
    pub min_out: Uint128,
    /// Latest block time at which the message can execute, in Unix seconds.
    pub deadline: u64,
}

impl Terms {
    /// Terms for a simulation. Omitted values are not enforced.
    pub fn of_query(env: &Env, min_out: Option<Uint128>, deadline: Option<u64>) -> Self {
        Self { min_out: min_out.unwrap_or_default(), deadline: deadline.unwrap_or(env.block.time.seconds()) }
    }

    pub fn assert_deadline(&self, env: &Env) -> Result<(), ContractError> {
        Ok(mars_access::assert_deadline(env, self.deadline)?)
    }

    pub fn assert_min_out(&self, out: Uint128) -> Result<(), ContractError> {
        Ok(mars_access::assert_min_out(out, self.min_out)?)
    }
}

/// Sender, recipient and terms of a mint or redemption.
pub struct Order {
    pub sender: Addr,
    pub recipient: Addr,
    pub terms: Terms,
}

impl Order {
    pub fn new(
        deps: Deps,
        env: &Env,
        sender: Addr,
        requested: Option<String>,
        terms: Terms,
    ) -> Result<Self, ContractError> {
        Ok(Self { recipient: recipient(deps, env, &sender, requested)?, sender, terms })
    }
}

/// Resolves the recipient, which defaults to the sender. USDM and XMS cannot be sent to the token contracts
/// themselves, so a claim owned by one could never be paid and would block the queue.
pub fn recipient(
    deps: Deps,
    env: &Env,
    sender: &Addr,
    requested: Option<String>,
) -> Result<Addr, ContractError> {
    if requested.is_none() {
        return Ok(sender.clone());
    }
    let recipient = mars_access::recipient(deps.api, env, sender, requested, "the treasury")?;
    let Config { usdm, xms, .. } = CONFIG.load(deps.storage)?;
    if [usdm, xms].contains(&recipient) {
        return Err(InvalidInput::new("recipient", recipient, "not the USDM or XMS token contract").into());
    }
    Ok(recipient)
}
