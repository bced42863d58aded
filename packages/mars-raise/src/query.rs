use cosmwasm_std::{Addr, Deps};
use mars_types::checked_address;
use mars_types::circulating::NonCirculatingResponse;
use mars_types::raise::{DEFAULT_LIMIT, DepositResponse, DepositsResponse, MAX_LIMIT};

use crate::error::ContractError;
use crate::event::{DEPOSITS, Deposit};
use crate::xms;

/// Queries an account's deposit. `parts` names the payouts in bitmask order.
pub fn account(deps: Deps, address: &str, parts: &[&str]) -> Result<DepositResponse, ContractError> {
    deposit_response(deps, checked_address(deps.api, "address", address)?, parts)
}

pub fn accounts(
    deps: Deps,
    start_after: Option<String>,
    limit: Option<u32>,
    parts: &[&str],
) -> Result<DepositsResponse, ContractError> {
    let accounts = list_depositors(deps, start_after, limit.unwrap_or(DEFAULT_LIMIT))?;
    let accounts: Result<_, _> =
        accounts.into_iter().map(|account| deposit_response(deps, account, parts)).collect();
    Ok(DepositsResponse { accounts: accounts? })
}

/// Loads a page of up to 100 deposits for the invariant checks, and reports whether it contains every
/// deposit.
pub fn deposits(
    deps: Deps,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<(Vec<Deposit>, bool), ContractError> {
    let limit = limit.unwrap_or(MAX_LIMIT).min(MAX_LIMIT);
    let is_first = start_after.is_none();
    let accounts = list_depositors(deps, start_after, limit)?;
    let is_complete = is_first && accounts.len() < page_size(limit);
    let deposit = |account: &Addr| Ok(DEPOSITS.may_load(deps.storage, account)?.unwrap_or_default());
    Ok((accounts.iter().map(deposit).collect::<Result<_, ContractError>>()?, is_complete))
}

fn list_depositors(deps: Deps, start_after: Option<String>, limit: u32) -> Result<Vec<Addr>, ContractError> {
    let after = start_after.map(|address| checked_address(deps.api, "start_after", &address)).transpose()?;
    Ok(DEPOSITS.keys_after(deps.storage, after.as_ref(), page_size(limit.min(MAX_LIMIT)))?)
}

fn page_size(limit: u32) -> usize {
    usize::try_from(limit).unwrap_or(usize::MAX)
}

fn deposit_response(deps: Deps, address: Addr, parts: &[&str]) -> Result<DepositResponse, ContractError> {
    let Deposit { amount, weight, paid } = DEPOSITS.may_load(deps.storage, &address)?.unwrap_or_default();
    let bits = (0u32..).map(|bit| 1u8.checked_shl(bit).unwrap_or_default());
    let paid = parts.iter().zip(bits).filter(|(_, bit)| paid & bit != 0);
    let paid = paid.map(|(part, _)| part.to_string()).collect();
    Ok(DepositResponse { address, amount: amount.into(), weight: weight.into(), paid })
}

pub fn non_circulating(deps: Deps) -> Result<NonCirculatingResponse, ContractError> {
    Ok(NonCirculatingResponse { amount: xms::held(deps.storage)? })
}
