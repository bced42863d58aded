use std::collections::BTreeSet;

use cosmwasm_std::{Api, CosmosMsg, Deps, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{assert_min_out, assert_not_paused, AccessError};
use mars_math::{Charged, MathError};
use mars_types::swap::{Hop, HopReceipt, SwapReceipt, Switch, MAX_HOPS};
use mars_types::{events, Asset, AssetAmount, InvalidInput, ListError};

use crate::error::ContractError;
use crate::market::Market;
use crate::order::Order;
use crate::{mined, payment};

/// The swap mode: exact input or exact output.
#[derive(Clone, Copy)]
pub enum Mode {
    /// Swaps the entire input for at least `min_out`.
    ExactIn { min_out: Uint128 },
    /// Buys exactly `amount_out` and refunds the unspent input.
    ExactOut { amount_out: Uint128 },
}

/// A validated swap and the resulting pool states.
struct Quote {
    receipt: SwapReceipt,
    markets: Vec<Market>,
}

/// Swaps a received payment along the route. The output goes to the recipient, and any unspent input is
/// refunded to the sender.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    order: Order,
    payment: AssetAmount,
    route: &[Hop],
    mode: Mode,
) -> Result<Response, ContractError> {
    let Order { sender, recipient, miner } = order;
    let Quote { receipt, markets } = quote_swap(deps.as_ref(), env, &payment, route, mode)?;
    if let Some(miner) = miner {
        mined::record(deps.storage, env, &miner, &markets, &receipt.hops)?;
    }
    for market in markets {
        market.save(deps.storage)?;
    }
    let SwapReceipt { offer, ask, hops } = receipt;
    let remaining = AssetAmount { asset: payment.asset, amount: payment.amount.checked_sub(offer.amount)? };
    let paid = ask.clone();
    let messages: Vec<CosmosMsg> = if sender == recipient {
        payment::pay(&recipient, [paid, remaining])?
    } else {
        let refund = payment::pay(&sender, [remaining])?;
        payment::pay(&recipient, [paid])?.into_iter().chain(refund).collect()
    };
    let route: Vec<String> = hops.iter().map(|hop| hop.pool.to_string()).collect();
    let swapped = events::Swapped {
        sender,
        recipient,
        offer: offer.asset,
        offered: offer.amount,
        ask: ask.asset,
        received: ask.amount,
        route: route.join(","),
    };
    Ok(Response::new()
        .add_attribute("action", "swap")
        .add_event(swapped)
        .add_events(hops.into_iter().map(|hop| events::Hopped {
            pool: hop.pool,
            offer: hop.offer.asset,
            offered: hop.offer.amount,
            ask: hop.ask.asset,
            received: hop.ask.amount,
            fee: hop.fee,
            protocol_fee: hop.protocol_fee,
        }))
        .add_messages(messages))
}

/// Simulates [`execute`] with this payment in the current block.
pub fn simulate(
    deps: Deps,
    env: &Env,
    payment: &AssetAmount,
    route: &[Hop],
    mode: Mode,
) -> Result<SwapReceipt, ContractError> {
    Ok(quote_swap(deps, env, payment, route, mode)?.receipt)
}

fn quote_swap(
    deps: Deps,
    env: &Env,
    payment: &AssetAmount,
    route: &[Hop],
    mode: Mode,
) -> Result<Quote, ContractError> {
    let mut legs = load_legs(deps.storage, deps.api, env, &payment.asset, route)?;
    match mode {
        Mode::ExactIn { .. } => {
            let mut amount = payment.amount.u128();
            for leg in &mut legs {
                amount = leg.exact_in(amount)?;
            }
        }
        Mode::ExactOut { amount_out } => {
            let mut amount = amount_out.u128();
            for leg in legs.iter_mut().rev() {
                amount = leg.exact_out(amount)?;
            }
            if amount > payment.amount.u128() {
                return Err(ContractError::MaxIn { needed: Uint128::new(amount), max: payment.amount });
            }
        }
    }
    let mut hops = Vec::with_capacity(legs.len());
    let mut markets = Vec::with_capacity(legs.len());
    for mut leg in legs {
        hops.push(leg.apply()?);
        markets.push(leg.market);
    }
    let ends = hops.first().map(|hop| hop.offer.clone()).zip(hops.last().map(|hop| hop.ask.clone()));
    let (offer, ask) = ends.ok_or_else(empty_route_error)?;
    if let Mode::ExactIn { min_out } = mode {
        assert_min_out(ask.amount, min_out)?;
    }
    Ok(Quote { receipt: SwapReceipt { offer, ask, hops }, markets })
}

/// A single hop of a swap route, with its pool state and amounts.
struct Leg {
    market: Market,
    offer: usize,
    ask: usize,
    offered: u128,
    charged: Charged,
}

/// Validates a route and loads each hop's pool. A pool may appear only once.
fn load_legs(
    storage: &dyn Storage,
    api: &dyn Api,
    env: &Env,
    offer: &Asset,
    route: &[Hop],
) -> Result<Vec<Leg>, ContractError> {
    if route.is_empty() {
        return Err(empty_route_error().into());
    }
    ListError::unless_at_most("pools in the route", route.len(), MAX_HOPS)?;
    let mut seen = BTreeSet::new();
    let mut offer = offer.clone();
    let mut legs = Vec::with_capacity(route.len());
    for hop in route {
        let pool = hop.pool;
        if !seen.insert(pool) {
            return Err(ListError::duplicate("a hop through this pool", pool).into());
        }
        assert_not_paused(storage, env, &Switch::Swap(pool).to_string())?;
        let market = Market::open(storage, pool, env.block.time.seconds())?;
        let ask = hop.ask.check(api)?;
        let indices = (market.index_of(&offer)?, market.index_of(&ask)?);
        if indices.0 == indices.1 {
            return Err(ContractError::not_in_pool(pool, &ask));
        }
        let charged = Charged { out: 0, fee: 0, protocol: 0 };
        legs.push(Leg { market, offer: indices.0, ask: indices.1, offered: 0, charged });
        offer = ask;
    }
    Ok(legs)
}

impl Leg {
    /// Computes the output, net of fees, for an input of `offered`.
    fn exact_in(&mut self, offered: u128) -> Result<u128, ContractError> {
        let gross =
            self.market.curve().out_floor(&self.market.book.reserves, self.offer, self.ask, offered)?;
        self.offered = offered;
        self.charged = self.market.fee().charge(gross)?;
        if self.charged.out == 0 {
            return Err(AccessError::TooSmall { amount: Uint128::new(offered) }.into());
        }
        Ok(self.charged.out)
    }

    /// Computes the input required to receive `out` after fees.
    fn exact_out(&mut self, out: u128) -> Result<u128, ContractError> {
        let charged = self.market.fee().gross_up(out)?;
        let reserve = self.market.reserve(self.ask)?;
        let gross = charged.out.saturating_add(charged.fee);
        if gross >= reserve {
            let (asked, reserve) = (Uint128::new(gross), Uint128::new(reserve));
            return Err(ContractError::LiquidityShort { pool: self.market.pool, asked, reserve });
        }
        self.offered =
            self.market.curve().in_ceil(&self.market.book.reserves, self.offer, self.ask, gross)?;
        self.charged = charged;
        if out == 0 || self.offered == 0 {
            return Err(AccessError::TooSmall { amount: Uint128::new(out) }.into());
        }
        Ok(self.offered)
    }

    /// Updates the pool's reserves and fees.
    fn apply(&mut self) -> Result<HopReceipt, ContractError> {
        let Charged { out, fee, protocol } = self.charged;
        let mut reserves = self.market.book.reserves.clone();
        let missing = |index| MathError::NoAsset { index };
        let reserve_in = reserves.get_mut(self.offer).ok_or(missing(self.offer))?;
        let increased = reserve_in.checked_add(self.offered);
        *reserve_in = increased.ok_or_else(|| overflow_error(format!("{reserve_in} + {}", self.offered)))?;
        let reserve_out = reserves.get_mut(self.ask).ok_or(missing(self.ask))?;
        let remaining = reserve_out.checked_sub(out).and_then(|remaining| remaining.checked_sub(protocol));
        *reserve_out =
            remaining.ok_or_else(|| overflow_error(format!("{reserve_out} - {out} - {protocol}")))?;
        let mut fees = vec![0; reserves.len()];
        *fees.get_mut(self.ask).ok_or(missing(self.ask))? = protocol;
        self.market.trade(reserves, &fees)?;
        let amount = |asset_index: usize, amount: u128| {
            let asset = self.market.terms.assets.get(asset_index).cloned().ok_or(missing(asset_index))?;
            Ok::<_, MathError>(AssetAmount { asset, amount: Uint128::new(amount) })
        };
        Ok(HopReceipt {
            pool: self.market.pool,
            offer: amount(self.offer, self.offered)?,
            ask: amount(self.ask, out)?,
            fee: Uint128::new(fee),
            protocol_fee: Uint128::new(protocol),
        })
    }
}

fn empty_route_error() -> InvalidInput {
    InvalidInput::new("route", "no pools", format!("1 to {MAX_HOPS}"))
}

fn overflow_error(formula: String) -> MathError {
    MathError::Overflow { formula }
}
