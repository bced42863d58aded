use cosmwasm_std::{Addr, Coin, Deps, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{assert_min_out, assert_not_paused, tokens, AccessError};
use mars_types::swap::{ProvideReceipt, Switch, LOCKED_LP};
use mars_types::{events, incentives, Asset, AssetAmount, InvalidInput};

use crate::error::ContractError;
use crate::market::{check_share_limits, Market};
use crate::order::Order;
use crate::payment;
use crate::state::{self, uints, Shares, FARM, OPENERS};

/// A liquidity deposit and the minimum number of LP tokens to receive.
pub struct Provision<'a> {
    pub pool: u32,
    /// Amounts added, in base units and in the pool's asset order.
    pub amounts: &'a [Uint128],
    pub min_lp: Uint128,
}

/// How a liquidity deposit is funded.
pub enum Payment<'a> {
    /// Native coins are attached, cw20 tokens transferred by allowance.
    FromSender(&'a [Coin]),
    /// A single cw20 token that was already received.
    Received,
}

/// A validated deposit and the resulting pool state.
struct Quote {
    receipt: ProvideReceipt,
    market: Market,
    shares: Shares,
}

/// Deposits the specified amounts into the pool and mints LP tokens to the recipient.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    order: Order,
    provision: &Provision,
    payment: Payment,
) -> Result<Response, ContractError> {
    let Order { sender, recipient, .. } = order;
    let Provision { pool, amounts, .. } = *provision;
    let Quote { receipt, market, shares } = quote_deposit(deps.as_ref(), env, Some(&sender), provision)?;
    let messages = match payment {
        Payment::FromSender(funds) => {
            let assets = market.terms.assets.iter().cloned().zip(amounts);
            let taken: Vec<AssetAmount> =
                assets.map(|(asset, amount)| AssetAmount { asset, amount: *amount }).collect();
            payment::take(&env.contract.address, &sender, funds, &taken)?
        }
        Payment::Received => vec![],
    };
    market.save(deps.storage)?;
    state::save_shares(deps.storage, pool, &shares)?;
    let mut response = Response::new().add_attribute("action", "provide").add_messages(messages);
    if !receipt.locked.is_zero() {
        let locked = tokens::mint(&shares.token, &env.contract.address, receipt.locked)?;
        response = response.add_message(locked);
    }
    response = response.add_message(tokens::mint(&shares.token, &recipient, receipt.lp)?);
    if recipient != sender && FARM.may_load(deps.storage)?.is_some_and(|farm| farm == recipient) {
        let minted = incentives::ExecuteMsg::Minted { pool, staker: sender.to_string(), lp: receipt.lp };
        response = response.add_message(tokens::execute(&recipient, &minted, vec![])?);
    }
    Ok(response.add_event(events::LiquidityAdded {
        pool,
        sender,
        recipient,
        amounts: events::list(&receipt.amounts),
        fees: events::list(&receipt.fees),
        lp: receipt.lp,
        lp_supply: receipt.lp_supply,
    }))
}

/// Simulates [`execute`] with these amounts in the current block.
pub fn simulate(
    deps: Deps,
    env: &Env,
    sender: Option<&Addr>,
    provision: &Provision,
) -> Result<ProvideReceipt, ContractError> {
    Ok(quote_deposit(deps, env, sender, provision)?.receipt)
}

/// Expands a single-asset deposit into one amount per pool asset.
pub fn single_asset(deps: Deps, pool: u32, received: &AssetAmount) -> Result<Vec<Uint128>, ContractError> {
    let assets = state::terms(deps.storage, pool)?.assets;
    if !assets.contains(&received.asset) {
        return Err(ContractError::not_in_pool(pool, &received.asset));
    }
    let amount = |asset: &Asset| if *asset == received.asset { received.amount } else { Uint128::zero() };
    Ok(assets.iter().map(amount).collect())
}

fn quote_deposit(
    deps: Deps,
    env: &Env,
    sender: Option<&Addr>,
    provision: &Provision,
) -> Result<Quote, ContractError> {
    let Provision { pool, amounts, min_lp } = *provision;
    let now = env.block.time.seconds();
    let mut shares = state::shares(deps.storage, pool)?;
    // A one-sided deposit and a withdrawal amount to a swap.
    for switch in [Switch::Provide(pool), Switch::Swap(pool)] {
        assert_not_paused(deps.storage, env, &switch.to_string())?;
    }
    let terms = state::terms(deps.storage, pool)?;
    if amounts.len() != terms.assets.len() {
        return Err(InvalidInput::new("amounts", amounts.len(), terms.assets.len()).into());
    }
    let deposits: Vec<u128> = amounts.iter().map(|amount| amount.u128()).collect();
    let zeros = || vec![0; deposits.len()];
    let (market, lp, locked, fees, protocol) = if shares.supply == 0 {
        assert_initial_provider(deps.storage, pool, sender)?;
        if let Some(index) = deposits.iter().position(|amount| *amount == 0) {
            return Err(InvalidInput::new(
                "amounts",
                format!("0 at index {index}"),
                "nonzero amounts in the first deposit",
            )
            .into());
        }
        check_share_limits(&terms, pool, &[], &deposits)?;
        let market = Market::first(pool, terms, &deposits, now);
        let total_lp = market.curve().first_lp(&deposits)?;
        let lp = total_lp.saturating_sub(LOCKED_LP.u128());
        shares.opened = now;
        (market, lp, LOCKED_LP, zeros(), zeros())
    } else {
        let mut market = Market::open(deps.storage, pool, now)?;
        let reserves = &market.book.reserves;
        let provided = market.curve().provide(market.fee(), reserves, shares.supply, &deposits)?;
        market.trade(provided.reserves, &provided.protocol)?;
        (market, provided.lp, Uint128::zero(), provided.fees, provided.protocol)
    };
    if lp == 0 {
        let max = amounts.iter().max().copied().unwrap_or_default();
        return Err(AccessError::TooSmall { amount: max }.into());
    }
    let (lp, before) = (Uint128::new(lp), Uint128::new(shares.supply));
    assert_min_out(lp, min_lp)?;
    let lp_supply = before.checked_add(lp)?.checked_add(locked)?;
    shares.set_supply(lp_supply.u128(), now)?;
    let receipt = ProvideReceipt {
        pool,
        amounts: amounts.to_vec(),
        fees: uints(&fees),
        protocol_fees: uints(&protocol),
        lp,
        locked,
        lp_supply,
    };
    Ok(Quote { receipt, market, shares })
}

/// If the pool is reserved, checks that the sender is allowed to make the first deposit, which sets the
/// price.
fn assert_initial_provider(
    storage: &dyn Storage,
    pool: u32,
    sender: Option<&Addr>,
) -> Result<(), ContractError> {
    match OPENERS.may_load(storage, pool)? {
        Some(opener) if sender != Some(&opener) => {
            let sender = sender.map_or("anyone", Addr::as_str).into();
            Err(ContractError::Reserved { pool, sender, opener: opener.into_string() })
        }
        _ => Ok(()),
    }
}
