use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_min_out, assert_not_paused, assert_token, AccessError};
use mars_math::Liquidity;
use mars_types::swap::{Switch, WithdrawReceipt};
use mars_types::{events, Asset, AssetAmount, AssetUnchecked, InvalidInput};

use crate::error::ContractError;
use crate::market::Market;
use crate::order::Order;
use crate::payment;
use crate::state::{self, uints, Shares};

/// The withdrawal mode and its minimum output.
pub enum Withdrawal {
    /// Pro-rata withdrawal of all assets, which cannot be paused. Only simulations may omit `min_outs`.
    All { min_outs: Option<Vec<Uint128>> },
    /// Single-sided withdrawal.
    One { asset: AssetUnchecked, min_out: Uint128 },
}

/// A validated withdrawal and the resulting pool state.
struct Quote {
    receipt: WithdrawReceipt,
    market: Market,
    shares: Shares,
}

/// Pays out the assets for `lp` tokens, which the LP token contract has already burned.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    order: Order,
    (token, lp): (&Addr, Uint128),
    pool: u32,
    mode: &Withdrawal,
) -> Result<Response, ContractError> {
    let Order { sender, recipient, .. } = order;
    assert_token(token, &state::shares(deps.storage, pool)?.token)?;
    let Quote { receipt, market, shares } = quote_withdrawal(deps.as_ref(), env, pool, lp, mode)?;
    let assets = market.terms.assets.clone();
    market.save(deps.storage)?;
    state::save_shares(deps.storage, pool, &shares)?;
    let paid = assets.into_iter().zip(&receipt.amounts);
    let paid = paid.map(|(asset, amount)| AssetAmount { asset, amount: *amount });
    Ok(Response::new()
        .add_attribute("action", "withdraw")
        .add_messages(payment::pay(&recipient, paid)?)
        .add_event(events::LiquidityRemoved {
            pool,
            sender,
            recipient,
            lp,
            amounts: events::list(&receipt.amounts),
            fees: events::list(&receipt.fees),
            lp_supply: receipt.lp_supply,
        }))
}

/// Simulates [`execute`] for `lp` tokens in the current block.
pub fn simulate(
    deps: Deps,
    env: &Env,
    pool: u32,
    lp: Uint128,
    mode: &Withdrawal,
) -> Result<WithdrawReceipt, ContractError> {
    Ok(quote_withdrawal(deps, env, pool, lp, mode)?.receipt)
}

fn quote_withdrawal(
    deps: Deps,
    env: &Env,
    pool: u32,
    lp: Uint128,
    mode: &Withdrawal,
) -> Result<Quote, ContractError> {
    let now = env.block.time.seconds();
    let mut shares = state::shares(deps.storage, pool)?;
    let units = lp.u128();
    if units > shares.supply {
        let (asked, reserve) = (lp, Uint128::new(shares.supply));
        return Err(ContractError::LiquidityShort { pool, asked, reserve });
    }
    let (market, withdrawn) = match mode {
        Withdrawal::All { min_outs } => {
            let mut market = Market::open(deps.storage, pool, now)?;
            let min = min_outs.as_deref().unwrap_or_default();
            if min_outs.is_some() && min.len() != market.terms.assets.len() {
                let (got, expected) = (min.len(), market.terms.assets.len());
                return Err(InvalidInput::new("min_outs", got, expected).into());
            }
            let withdrawn = mars_math::withdraw_floor(&market.book.reserves, shares.supply, units)?;
            market.settle(withdrawn.reserves.clone(), &withdrawn.protocol)?;
            assert_nonzero_output(&withdrawn, lp)?;
            withdrawn
                .out
                .iter()
                .zip(min)
                .try_for_each(|(out, min)| assert_min_out(Uint128::new(*out), *min))?;
            (market, withdrawn)
        }
        Withdrawal::One { asset, min_out } => {
            assert_not_paused(deps.storage, env, &Switch::Swap(pool).to_string())?;
            let mut market = Market::open(deps.storage, pool, now)?;
            let asset: Asset = asset.check(deps.api)?;
            let index = market.index_of(&asset)?;
            let reserves = &market.book.reserves;
            let withdrawn =
                market.curve().withdraw_one(market.fee(), reserves, shares.supply, units, index)?;
            market.trade(withdrawn.reserves.clone(), &withdrawn.protocol)?;
            assert_nonzero_output(&withdrawn, lp)?;
            assert_min_out(Uint128::new(withdrawn.out.get(index).copied().unwrap_or_default()), *min_out)?;
            (market, withdrawn)
        }
    };
    shares.set_supply(shares.supply.saturating_sub(units), now)?;
    let receipt = WithdrawReceipt {
        pool,
        lp,
        amounts: uints(&withdrawn.out),
        fees: uints(&withdrawn.fees),
        protocol_fees: uints(&withdrawn.protocol),
        lp_supply: Uint128::new(shares.supply),
    };
    Ok(Quote { receipt, market, shares })
}

fn assert_nonzero_output(withdrawn: &Liquidity, lp: Uint128) -> Result<(), ContractError> {
    if withdrawn.out.iter().all(|out| *out == 0) {
        return Err(AccessError::TooSmall { amount: lp }.into());
    }
    Ok(())
}
