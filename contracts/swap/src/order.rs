use cosmwasm_std::{Addr, CanonicalAddr, Deps, Env};
use mars_access::{assert_deadline, recipient};
use mars_types::checked_address;

use crate::error::ContractError;

/// Sender, recipient and reward account of a call.
pub struct Order {
    pub sender: Addr,
    pub recipient: Addr,
    /// Account that earns trading rewards for this swap. If omitted, the swap earns none.
    pub miner: Option<CanonicalAddr>,
}

impl Order {
    /// Checks the deadline and resolves the recipient. The swap contract cannot be the recipient, because the
    /// funds would be stuck.
    pub fn new(
        deps: Deps,
        env: &Env,
        sender: Addr,
        requested: Option<String>,
        deadline: u64,
    ) -> Result<Self, ContractError> {
        assert_deadline(env, deadline)?;
        let recipient = recipient(deps.api, env, &sender, requested, "the swap contract")?;
        Ok(Self { sender, recipient, miner: None })
    }

    /// Sets the account that earns trading rewards for this swap.
    pub fn mined_by(self, deps: Deps, miner: Option<String>) -> Result<Self, ContractError> {
        let Some(miner) = miner else {
            return Ok(self);
        };
        let miner = checked_address(deps.api, "miner", &miner)?;
        Ok(Self { miner: Some(deps.api.addr_canonicalize(miner.as_str())?), ..self })
    }
}
