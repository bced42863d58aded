//! Adding the treasury's assets to a pool.

use cosmwasm_std::{Coin, CosmosMsg, Deps, Uint128};
use mars_access::tokens;
use mars_types::treasury::Position;
use mars_types::Asset;

use crate::error::ContractError;
use crate::valuation::{positions, swap};

/// Loads a position, failing if it is exit-only.
pub fn open_position(deps: Deps, pool: u32) -> Result<Position, ContractError> {
    let position = positions::of_pool(deps.storage, pool)?;
    if position.exit_only {
        return Err(ContractError::ExitOnly { pool });
    }
    Ok(position)
}

/// LP tokens that the pool would mint for these amounts in this block.
pub fn simulate(deps: Deps, position: &Position, amounts: &[Uint128]) -> Result<Uint128, ContractError> {
    let Position { swap, pool, .. } = position;
    Ok(swap::simulate_provide(deps.querier, swap, *pool, amounts, None)?.lp)
}

/// Builds the allowance and `provide` messages for exactly these amounts.
pub fn messages(
    position: &Position,
    amounts: &[Uint128],
    min_lp: Uint128,
    deadline: u64,
) -> Result<Vec<CosmosMsg>, ContractError> {
    let mut messages = vec![];
    let mut funds = vec![];
    for (asset, amount) in position.assets.iter().zip(amounts) {
        match asset {
            Asset::Native(denom) if !amount.is_zero() => funds.push(Coin::new(*amount, denom)),
            Asset::Cw20(token) if !amount.is_zero() => {
                messages.push(tokens::increase_allowance(token, &position.swap, *amount)?);
            }
            _ => {}
        }
    }
    funds.sort_by(|one, other| one.denom.cmp(&other.denom));
    messages.push(swap::provide(&position.swap, position.pool, amounts, min_lp, deadline, funds)?);
    Ok(messages)
}
