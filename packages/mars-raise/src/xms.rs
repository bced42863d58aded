//! Tracks the unallocated XMS of a genesis event or sale.

use cosmwasm_std::{Addr, Response, StdResult, Storage, Uint128};
use mars_math::minus;
use mars_storage::PackedItem;
use mars_types::circulating::{HELD_KEY, Held};

use crate::error::ContractError;
use crate::event::{RAISE, Raise};

pub(crate) const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);

/// Funds the raise with XMS. The amount must be exactly `expected`.
pub fn fund(
    storage: &mut dyn Storage,
    sender: Addr,
    amount: Uint128,
    expected: Uint128,
) -> Result<Response, ContractError> {
    let raise = RAISE.load(storage)?;
    raise.assert_open("open")?;
    if raise.funded || amount != expected {
        let expected = if raise.funded { "no further funding".into() } else { expected.to_string() };
        return Err(ContractError::WrongFunding { amount, expected });
    }
    RAISE.save(storage, &Raise { funded: true, ..raise })?;
    HELD.save(storage, &Held { fixed: amount.u128(), ..Held::default() })?;
    Ok(Response::new()
        .add_attribute("action", "fund")
        .add_attribute("sender", sender)
        .add_attribute("amount", amount))
}

/// Returns the unallocated XMS balance, in uxms.
pub fn held(storage: &dyn Storage) -> StdResult<Uint128> {
    Ok(HELD.load(storage)?.fixed.into())
}

/// Deducts allocated or paid-out XMS from the unallocated balance.
pub fn release(storage: &mut dyn Storage, amount: Uint128) -> Result<(), ContractError> {
    let fixed = minus(HELD.load(storage)?.fixed, amount.u128())?;
    Ok(HELD.save(storage, &Held { fixed, ..Held::default() })?)
}
