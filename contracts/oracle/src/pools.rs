//! Prices from pools of the swap contract. All figures are as of the end of the previous block, so nothing in
//! this block can change them (R53).

use cosmwasm_std::{Addr, Decimal, Deps, Env, StdError, Uint128};
use mars_access::AccessError;
use mars_types::oracle::{ActionKind, Leg, Market, Peg, PoolRules, Source};
use mars_types::price::is_price;
use mars_types::swap::{BasePrice, ObserveResponse, PoolAsset, PoolObservation, QueryMsg, Switch};
use mars_types::{Asset, Price, PriceBand};
use serde::Deserialize;

use crate::assessment::Assessment;
use crate::error::ContractError;
use crate::price;
use crate::state::{SOURCES, USDM};

/// TWAP windows, in seconds.
const WINDOWS: [u64; 3] = [180, 1_800, 86_400];
/// Minimum USDM TWAP for using a price quoted in USDM. USDM is never valued above $1.
const USDM_FLOOR: Decimal = Decimal::percent(95);

/// The swap contract, pools and rules configured for a TWAP source.
pub struct Registered<'a> {
    pub swap: &'a Addr,
    pub pools: &'a [u32],
    pub rules: &'a PoolRules,
}

impl<'a> Registered<'a> {
    pub fn of(source: &'a Source) -> Option<Self> {
        match source {
            Source::Twap { swap, pools, rules } => Some(Self { swap, pools, rules }),
            _ => None,
        }
    }

    fn observe(&self, deps: Deps) -> Result<ObserveResponse, ContractError> {
        let query = QueryMsg::Observe { pools: self.pools.to_vec(), windows: WINDOWS.to_vec() };
        let failed = |error: StdError| ContractError::SwapFailed { reason: error.to_string() };
        deps.querier.query_wasm_smart(self.swap, &query).map_err(failed)
    }
}

/// The assets of a pool; empty if it does not exist.
pub fn query_pool_assets(deps: Deps, swap: &Addr, pool: u32) -> Vec<PoolAsset> {
    /// Subset of the pool response. Deserializing all of it would exceed the Wasm limit on locals per
    /// function.
    #[derive(Deserialize)]
    struct Pool {
        assets: Vec<PoolAsset>,
    }
    let response = deps.querier.query_wasm_smart::<Pool>(swap, &QueryMsg::Pool { pool });
    response.map(|response| response.assets).unwrap_or_default()
}

/// One pool's price data, with the depth, age and failed checks used to validate it.
struct PoolPrice {
    pool: u32,
    base: Asset,
    quoted_in_usdm: bool,
    spot: PriceBand,
    twaps: [PriceBand; 3],
    /// Price band of the quote asset.
    quote_price: PriceBand,
    /// The quote asset's anchor, while it is above the median.
    quote_anchor: Option<Decimal>,
    quote_age: u64,
    path: Vec<Leg>,
    failures: Vec<ContractError>,
    age: u64,
    /// 30-minute average of the fair quote reserve, valued at the low price, in µUSD.
    depth: u128,
    /// The lower of `depth` and the depth in the previous block. A nearly drained pool is cheap to
    /// manipulate.
    effective_depth: u128,
}

/// The asset's price and market data, from its best pool.
pub fn assess(
    deps: Deps,
    env: &Env,
    asset: &Asset,
    registered: &Registered,
    chain: usize,
) -> Result<Assessment, ContractError> {
    let rules = registered.rules;
    let observed = match registered.observe(deps) {
        Ok(observed) => observed,
        Err(failure) => return Ok(Assessment::failed(failure)),
    };
    // Total depth of the pools whose quote asset has a price and is not USDM.
    let mut depth = 0u128;
    let mut best: Option<PoolPrice> = None;
    for observation in &observed.pools {
        let Some(pool_price) = pool_price(deps, env, asset, registered.swap, observation, chain)? else {
            continue;
        };
        let priced = pool_price.failures.iter().all(|failure| !failure.rules_out(ActionKind::Mint));
        if !pool_price.quoted_in_usdm && priced {
            depth = depth.saturating_add(pool_price.depth);
        }
        if best.as_ref().is_none_or(|best| pool_price.rank(rules) > best.rank(rules)) {
            best = Some(pool_price);
        }
    }
    match best {
        Some(pool_price) => pool_price.into_assessment(asset, rules, depth),
        None => Ok(Assessment::failed(match observed.pools.iter().find(|observation| observation.paused) {
            Some(paused) => pause_of(deps, registered.swap, paused.pool)?,
            None => ContractError::PoolShallow { asset: asset.clone(), depth, min: rules.min_depth },
        })),
    }
}

/// The USDM price in its deepest usable pool.
pub fn peg(deps: Deps, env: &Env, chain: usize) -> Result<Option<Peg>, ContractError> {
    let usdm = Asset::Cw20(USDM.load(deps.storage)?);
    let Some(source) = SOURCES.may_load(deps.storage, &usdm.key())? else {
        return Ok(None);
    };
    let Some(registered) = source.parts().iter().find_map(Registered::of) else {
        return Ok(None);
    };
    let rules = registered.rules;
    let Ok(observed) = registered.observe(deps) else {
        return Ok(None);
    };
    let mut best: Option<PoolPrice> = None;
    // Skip paused pools, where arbitrage cannot correct the price.
    for observation in observed.pools.iter().filter(|observation| !observation.paused) {
        if let Some(pool_price) = pool_price(deps, env, &usdm, registered.swap, observation, chain)? {
            let deeper = best.as_ref().is_none_or(|best| pool_price.depth > best.depth);
            if pool_price.eligibility_error(rules).is_none() && deeper {
                best = Some(pool_price);
            }
        }
    }
    Ok(best.map(|pool_price| {
        let [_, twap_30m, _] = pool_price.twaps;
        Peg { twap_30m: twap_30m.low, age: pool_price.age }
    }))
}

/// Builds price data from a pool observation. Returns `None` if the pool or its quote asset has no price, or
/// if `asset` is not the base asset.
fn pool_price(
    deps: Deps,
    env: &Env,
    asset: &Asset,
    swap: &Addr,
    observation: &PoolObservation,
    chain: usize,
) -> Result<Option<PoolPrice>, ContractError> {
    let (Some(base), Some(price)) = (observation.assets.first(), observation.prices.first()) else {
        return Ok(None);
    };
    let BasePrice { quote, spot, twaps } = price;
    let Ok(twaps) = <[PriceBand; 3]>::try_from(twaps.as_slice()) else {
        return Ok(None);
    };
    if base.asset != *asset {
        return Ok(None);
    }
    let quoted = price::assess(deps, env, quote, chain)?;
    let Some(quote_price) = quoted.price else {
        return Ok(None);
    };
    let mut quote_anchor = quoted.lagging_anchor();
    let mut failures = quoted.failures;
    // No trades occur during a chain halt, so the pool price is stale until the next block.
    if quoted.resumed {
        failures.push(ContractError::PoolStale { pool: observation.pool });
    }
    if observation.paused {
        failures.push(pause_of(deps, swap, observation.pool)?);
    }
    let mut band = quote_price.band;
    let quoted_in_usdm = *quote == Asset::Cw20(USDM.load(deps.storage)?);
    if quoted_in_usdm {
        let twap_30m = quoted.market.map(|market| market.twap_30m);
        if twap_30m.is_none_or(|twap| twap < USDM_FLOOR) {
            failures.push(ContractError::OffPeg { twap: twap_30m, min: USDM_FLOOR });
        }
        let clamped = |price: Decimal| price.clamp(USDM_FLOOR, Decimal::one());
        band = PriceBand { low: clamped(band.low), high: clamped(band.high) };
        quote_anchor = quote_anchor.map(clamped);
    }
    let [_, twap_30m, _] = twaps;
    let price_range = PriceBand { low: twap_30m.low.min(spot.low), high: twap_30m.high.max(spot.high) };
    let quote_decimals = observation.assets.get(1).map_or(0, |quote| quote.decimals);
    let quote_reserve = observation.side_floor(1, price_range)?;
    let usd_value = |quote_reserve| mars_math::value_floor(quote_reserve, band.low18(), quote_decimals);
    let depth = usd_value(observation.lasting_floor(quote_reserve)?)?;
    Ok(Some(PoolPrice {
        pool: observation.pool,
        base: asset.clone(),
        quoted_in_usdm,
        spot: *spot,
        twaps,
        quote_price: band,
        quote_anchor,
        quote_age: quote_price.age,
        path: quoted.path,
        failures,
        age: observation.age,
        depth,
        effective_depth: usd_value(quote_reserve)?.min(depth),
    }))
}

/// The failure that reports a paused pool.
fn pause_of(deps: Deps, swap: &Addr, pool: u32) -> Result<ContractError, ContractError> {
    let switch = Switch::Swap(pool).to_string();
    Ok(AccessError::paused(&switch, &mars_access::query_switch(&deps.querier, swap, &switch)?).into())
}

impl PoolPrice {
    /// Order of preference: pools not quoted in USDM first, then the deepest.
    fn rank(&self, rules: &PoolRules) -> (u8, u128) {
        let deep = self.effective_depth >= rules.min_depth.u128();
        let class = match (self.quoted_in_usdm, self.eligibility_error(rules).is_none()) {
            (false, true) => 4,
            (false, false) if deep => 3,
            (true, true) => 2,
            (false, false) => 1,
            (true, false) => 0,
        };
        (class, self.depth)
    }

    /// Returns an error if the pool is too shallow or too new to be used for pricing.
    fn eligibility_error(&self, rules: &PoolRules) -> Option<ContractError> {
        let (asset, depth) = (self.base.clone(), self.effective_depth);
        if depth < rules.min_depth.u128() {
            return Some(ContractError::PoolShallow { asset, depth, min: rules.min_depth });
        }
        let (pool, age) = (self.pool, self.age);
        (age < rules.min_age).then_some(ContractError::PoolYoung { pool, age, min: rules.min_age })
    }

    /// Converts the pool price to USD by multiplying the bands (R54), rounding `low` down and `high` up.
    fn into_assessment(
        self,
        asset: &Asset,
        rules: &PoolRules,
        depth: u128,
    ) -> Result<Assessment, ContractError> {
        let low = |price: Decimal| multiply_prices(price, self.quote_price.low, mars_math::mul_div_floor);
        let high = |price: Decimal| multiply_prices(price, self.quote_price.high, mars_math::mul_div_ceil);
        let [twap_3m, twap_30m, twap_24h] = self.twaps;
        let redeem = mars_math::redemption_price(
            self.spot.high.atomics().u128(),
            twap_3m.high.atomics().u128(),
            twap_30m.high.atomics().u128(),
            twap_24h.high.atomics().u128(),
        )?;
        let (spot, average) = (self.spot.low.atomics().u128(), twap_30m.low.atomics().u128());
        let is_outlier = |price| Ok::<_, ContractError>(average == 0 || mars_math::stress(price, average)?);
        let jumped = is_outlier(spot)?;
        // The spot price can be manipulated in one block, so it halts redemptions only if it collapses far
        // below the TWAP. A rise never halts them; otherwise an attacker could halt them indefinitely by
        // pushing the price up and down.
        let recent = twap_3m.low.atomics().u128();
        let stress = (recent <= average && is_outlier(recent)?) || spot < average / 2;
        let windows = twap_3m.low.min(twap_30m.low).min(twap_24h.low);
        // If the spot price diverges from the TWAP, the TWAP may still be distorted by a one-block spike.
        let min = if jumped { windows.min(self.spot.low) } else { windows };
        let quoted = PriceBand { low: min, high: Decimal::raw(redeem) };
        let band = PriceBand { low: low(quoted.low)?, high: high(quoted.high)? };
        // A false report of the quote asset must not cheapen payouts of the base asset.
        let anchored =
            |price| multiply_prices(price, self.quote_anchor.unwrap_or_default(), mars_math::mul_div_floor);
        let market = Market {
            mint: band.low,
            redeem: band.high.max(anchored(quoted.high)?),
            twap_30m: low(twap_30m.low)?,
            twap_24h: low(twap_24h.low)?.max(anchored(twap_24h.low)?),
            stress,
            depth: Some(Uint128::new(depth)),
        };
        let pool_anchor = self.quote_anchor.and(Some(anchored(twap_30m.low)?));
        let mut failures: Vec<ContractError> = self.eligibility_error(rules).into_iter().collect();
        if !is_price(band.low) {
            failures.push(ContractError::InvalidPrice { price: band.low });
        }
        if stress {
            failures.push(ContractError::Stress { asset: asset.clone() });
        }
        if jumped {
            failures.push(ContractError::Jumped { asset: asset.clone() });
        }
        failures.extend(self.failures);
        let leg = Leg { asset: asset.clone(), source: "twap".into(), pool: Some(self.pool), band: quoted };
        Ok(Assessment {
            price: Some(Price { band, median: market.twap_30m, age: self.quote_age }),
            failures,
            path: std::iter::once(leg).chain(self.path).collect(),
            market: Some(market),
            pool_anchor,
            ..Assessment::default()
        })
    }
}

fn multiply_prices(
    price: Decimal,
    quote_price: Decimal,
    mul_div: fn(u128, u128, u128) -> Result<u128, mars_math::MathError>,
) -> Result<Decimal, ContractError> {
    let (price, quote_price) = (price.atomics().u128(), quote_price.atomics().u128());
    Ok(Decimal::new(Uint128::new(mul_div(price, quote_price, mars_math::PRICE_ONE)?)))
}
