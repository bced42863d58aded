//! Values and sizes fee conversions using pool TWAPs.

use cosmwasm_std::{Addr, Deps, Uint128};
use mars_types::collector::{Params, MIN_AGE, WINDOWS};
use mars_types::swap::{BasePrice, Hop, ObserveResponse, PoolObservation, QueryMsg};
use mars_types::{Asset, PriceBand};

use crate::error::ContractError;

/// A route with observations of its pools as of the end of the previous block.
pub struct PricedRoute {
    steps: Vec<PricedHop>,
}

/// A single hop of a swap route, with its pool's observation.
struct PricedHop {
    observation: PoolObservation,
    /// Index of the offer asset in the pool.
    offer: usize,
    /// Index of the ask asset in the pool.
    ask: usize,
}

/// The portion of a fee balance that can be swapped in one conversion.
pub struct Slice {
    pub amount: Uint128,
    /// Value at the best average price, before fees, in uxms.
    pub fair: Uint128,
}

impl PricedRoute {
    pub fn observe(
        deps: Deps,
        swap: &Addr,
        xms: &Addr,
        asset: &Asset,
        route: &[Hop],
    ) -> Result<Self, ContractError> {
        let pools = route.iter().map(|hop| hop.pool).collect();
        let query = QueryMsg::Observe { pools, windows: WINDOWS.to_vec() };
        let response: ObserveResponse = deps
            .querier
            .query_wasm_smart(swap, &query)
            .map_err(|_| ContractError::invalid_route(asset, "one of its pools does not exist"))?;
        let mut current = asset.clone();
        let mut steps: Vec<PricedHop> = vec![];
        for (hop, observation) in route.iter().zip(response.pools) {
            if steps.iter().any(|step| step.observation.pool == hop.pool) {
                return Err(ContractError::invalid_route(asset, format!("it uses pool {} twice", hop.pool)));
            }
            let output = hop.ask.check(deps.api)?;
            let index_of =
                |target: &Asset| observation.assets.iter().position(|entry| entry.asset == *target);
            let (Some(offer), Some(ask)) = (index_of(&current), index_of(&output)) else {
                let reason = format!("pool {} does not trade {current} for {output}", hop.pool);
                return Err(ContractError::invalid_route(asset, reason));
            };
            steps.push(PricedHop { observation, offer, ask });
            current = output;
        }
        if current != Asset::Cw20(xms.clone()) || *asset == current {
            return Err(ContractError::invalid_route(asset, format!("it ends at {current}")));
        }
        Ok(Self { steps })
    }

    /// Caps `balance` so that no hop's input exceeds the allowed share of its pool's depth (R62).
    pub fn slice(&self, params: &Params, balance: Uint128) -> Result<Slice, ContractError> {
        let mut amount = balance.u128();
        for (index, step) in self.steps.iter().enumerate() {
            let hop_input = self.fair_value(index, amount)?;
            let max = mars_math::bps_of_floor(step.depth()?, params.slice.u128())?;
            if hop_input > max {
                amount = mars_math::mul_div_floor(amount, max, hop_input)?;
            }
        }
        let fair = self.fair_value(self.steps.len(), amount)?;
        Ok(Slice { amount: amount.into(), fair: fair.into() })
    }

    /// Expected output for `amount` after the first `count` hops, before fees and price impact.
    fn fair_value(&self, count: usize, amount: u128) -> Result<u128, ContractError> {
        self.steps.iter().take(count).try_fold(amount, |amount, step| step.fair_value(amount))
    }
}

impl PricedHop {
    /// Values `amount` in the ask asset at the most favorable of the spot price and the TWAPs. The longer
    /// TWAP guards against short-term manipulation, and the spot price against distorted TWAPs.
    fn fair_value(&self, amount: u128) -> Result<u128, ContractError> {
        let in_base = match self.offer {
            0 => amount,
            quote => {
                let low = self.price_range(quote)?.low.atomics().u128();
                mars_math::base_of_quote_floor(amount, low, self.decimals(quote)?)?
            }
        };
        Ok(match self.ask {
            0 => in_base,
            quote => {
                let high = self.price_range(quote)?.high.atomics().u128();
                mars_math::quote_of_base_floor(in_base, high, self.decimals(quote)?)?
            }
        })
    }

    /// Conservative pool depth in the offered asset: the minimum over spot and average prices, and
    /// over current and average liquidity.
    fn depth(&self) -> Result<u128, ContractError> {
        let reserve = self.observation.side_floor(self.offer, self.price_range(1)?)?;
        Ok(self.observation.lasting_floor(reserve)?.min(reserve))
    }

    /// Range of the base asset's spot and average prices, quoted in the asset at `index`.
    fn price_range(&self, index: usize) -> Result<PriceBand, ContractError> {
        let PoolObservation { pool, age, prices, .. } = &self.observation;
        let no_price = ContractError::NoPrice { pool: *pool, age: *age };
        if *age < MIN_AGE {
            return Err(no_price);
        }
        let entry = index.checked_sub(1).and_then(|index| prices.get(index));
        entry.map(BasePrice::span).ok_or(no_price)
    }

    /// Decimals of the base and of the asset at `index`.
    fn decimals(&self, index: usize) -> Result<[u8; 2], ContractError> {
        let PoolObservation { pool, age, assets, .. } = &self.observation;
        match (assets.first(), assets.get(index)) {
            (Some(base), Some(asset)) => Ok([base.decimals, asset.decimals]),
            _ => Err(ContractError::NoPrice { pool: *pool, age: *age }),
        }
    }
}
