//! Balance updates. Debit and credit each read the stored balance, so self-transfers are safe.

use cosmwasm_std::{Addr, Api, Env, Storage, Uint128};
use mars_types::checked_address;

use crate::error::ContractError;
use crate::state::BALANCES;

pub fn balance(storage: &dyn Storage, account: &Addr) -> Result<Uint128, ContractError> {
    Ok(BALANCES.may_load(storage, account)?.unwrap_or_default())
}

pub fn debit(storage: &mut dyn Storage, account: &Addr, amount: Uint128) -> Result<(), ContractError> {
    BALANCES.update(storage, account, |balance| {
        let balance = balance.unwrap_or_default();
        balance.checked_sub(amount).map_err(|_| ContractError::Balance { amount, balance })
    })?;
    Ok(())
}

pub fn credit(storage: &mut dyn Storage, account: &Addr, amount: Uint128) -> Result<(), ContractError> {
    BALANCES.update(storage, account, |balance| checked_sum(balance.unwrap_or_default(), amount))?;
    Ok(())
}

pub fn checked_sum(left: Uint128, right: Uint128) -> Result<Uint128, ContractError> {
    left.checked_add(right).map_err(|_| ContractError::Overflow { left, right })
}

/// Validates a recipient, which cannot be the token's own contract.
pub fn checked_recipient(api: &dyn Api, env: &Env, field: &str, text: &str) -> Result<Addr, ContractError> {
    let recipient = checked_address(api, field, text)?;
    if recipient == env.contract.address {
        return Err(ContractError::TokenItself { recipient });
    }
    Ok(recipient)
}
