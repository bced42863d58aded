//! Pro rata claims. The accepted part of a deposit is rounded up and all payments are rounded down, so the
//! last claim can always be paid. Up to one unit of each asset per depositor is left over.

use cosmwasm_std::{Addr, Event, Storage, Uint128};
use mars_access::AccessError;
use mars_math::{MathError, mul_div_ceil, mul_div_floor};
use mars_types::events;

use crate::error::ContractError;
use crate::event::{DEPOSITS, Deposit, Raise};

/// A deposit's accepted and refunded amounts.
pub struct Portion {
    /// Accepted amount, in base units.
    pub paid_in: u128,
    pub refund: u128,
}

impl Portion {
    /// Splits a deposit pro rata, given the total `accepted` amount.
    pub fn of(deposit: &Deposit, raise: &Raise, accepted: Uint128) -> Result<Self, MathError> {
        let paid_in = mul_div_ceil(deposit.amount, accepted.u128(), raise.deposits)?;
        Ok(Self { paid_in, refund: deposit.amount.saturating_sub(paid_in) })
    }

    /// The deposit's pro rata share of `whole`, by deposited amount.
    pub fn share(deposit: &Deposit, raise: &Raise, whole: Uint128) -> Result<u128, MathError> {
        mul_div_floor(whole.u128(), deposit.amount, raise.deposits)
    }

    /// The deposit's share of `whole`, in proportion to its bonus weight.
    pub fn share_by_weight(deposit: &Deposit, raise: &Raise, whole: Uint128) -> Result<u128, MathError> {
        mul_div_floor(whole.u128(), deposit.weight, raise.weights)
    }
}

/// A single payout owed to a depositor, such as a refund or a bonus.
pub struct Due<P> {
    pub part: P,
    pub amount: Uint128,
    /// This payout's flag in the [`Deposit::paid`] bitmask.
    pub bit: u8,
}

/// Returns the unpaid, nonzero payouts, limited to `requested` if given. Fails if there are none.
pub fn due<P: Copy + PartialEq + ToString>(
    deposit: &Deposit,
    parts: Vec<Due<P>>,
    requested: Option<P>,
) -> Result<Vec<Due<P>>, ContractError> {
    let requested = |due: &Due<P>| requested.is_none_or(|part| part == due.part);
    let names: Vec<String> =
        parts.iter().filter(|due| requested(due)).map(|due| due.part.to_string()).collect();
    let unpaid: Vec<Due<P>> =
        parts.into_iter().filter(|due| requested(due) && !deposit.is_paid(due.bit)).collect();
    if unpaid.is_empty() {
        return Err(ContractError::Claimed { what: names.join(", ") });
    }
    let nonzero: Vec<Due<P>> = unpaid.into_iter().filter(|due| !due.amount.is_zero()).collect();
    if nonzero.is_empty() {
        return Err(AccessError::TooSmall { amount: Uint128::zero() }.into());
    }
    Ok(nonzero)
}

/// Marks the given payouts as paid and returns a claim event for each.
pub fn settle<P: ToString>(
    storage: &mut dyn Storage,
    account: &Addr,
    deposit: &Deposit,
    due: &[Due<P>],
) -> Result<Vec<Event>, ContractError> {
    let paid = due.iter().fold(deposit.paid, |paid, due| paid | due.bit);
    DEPOSITS.save(storage, account, &Deposit { paid, ..*deposit })?;
    let event = |due: &Due<P>| {
        let (account, part) = (account.clone(), due.part.to_string());
        events::RaiseClaimed { account, part, amount: due.amount }.into()
    };
    Ok(due.iter().map(event).collect())
}
