//! Loads and saves an account's notes and pool shares.

use cosmwasm_std::{Addr, Storage};

use crate::error::ContractError;
use crate::state::{Holder, HOLDERS};

impl Holder {
    pub fn load(storage: &dyn Storage, maturity: u64, account: &Addr) -> Result<Self, ContractError> {
        Ok(HOLDERS.may_load(storage, (maturity, account))?.unwrap_or_default())
    }

    pub fn save(
        &self,
        storage: &mut dyn Storage,
        maturity: u64,
        account: &Addr,
    ) -> Result<(), ContractError> {
        if *self == Self::default() {
            HOLDERS.remove(storage, (maturity, account));
            return Ok(());
        }
        Ok(HOLDERS.save(storage, (maturity, account), self)?)
    }
}
