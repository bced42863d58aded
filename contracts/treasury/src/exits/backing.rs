//! Values USDM's backing for an exit. Direct holdings are paid out; pool liquidity counts as backing but
//! stays in the pools.

use cosmwasm_std::{Decimal, Deps, DepsMut, Env, Storage, Uint128};
use cw_storage_plus::Item;
use mars_math::{bps_of_ceil, value_ceil, value_floor, PRICE_ONE};
use mars_types::oracle::Market;
use mars_types::treasury::{
    Level, Recovery, EXIT_MAX_PREMIUM, EXIT_MAX_STABLECOIN, EXIT_PRICE_MARGIN, EXIT_XMS_FLOOR, UNWIND_WAIT,
};
use mars_types::{token, Asset, Price, RefusalCode};

use crate::error::ContractError;
use crate::limits::recovery;
use crate::state::{Listing, State, CONFIG, REGISTRY};
use crate::valuation::assets;
use crate::valuation::positions::PositionTotals;
use crate::valuation::prices::{self, Prices};

/// Snapshot from the last unwinding of an XMS position: the start time of that recovery, and the XMS price in
/// USD just before the withdrawal.
const UNWIND_PRICE_SNAPSHOT: Item<(u64, Decimal)> = Item::new("unwound_at");

/// The assets that back USDM, valued for an exit.
pub struct Backing {
    /// Balance of each external asset, priced or not, in base units.
    pub holdings: Vec<(Asset, Uint128)>,
    /// Value of the holdings, each rounded up, in µUSD: stablecoins at their median, other assets at the high
    /// price.
    pub high: Uint128,
    /// Markup on volatile assets to allow for feeder lag, in µUSD.
    pub price_margin: Uint128,
    /// Value of the backing in pools, in µUSD: the treasury's share of their fair USDM and stablecoin
    /// reserves. Stablecoins are valued at their median price, capped at $1.
    pub liquidity: Uint128,
    /// Total USDM supply, in uusdm.
    pub supply: Uint128,
    pub position_totals: PositionTotals,
    /// XMS payout price, in USD. None if XMS, the pools or any non-dust holdings cannot be valued, because
    /// the shortfall for the reserve to cover is then unknown.
    pub xms_price: Option<Decimal>,
}

impl Backing {
    pub fn query(deps: Deps, state: &State) -> Result<Self, ContractError> {
        let State { config, totals, .. } = state;
        let registry = REGISTRY.load(deps.storage)?;
        let to_price = assets::external(&registry).map(|listing| listing.asset.clone()).collect();
        let prices = Prices::query(deps, &config.oracle, to_price, Some(&config.xms));
        let position_totals = PositionTotals::query(deps, config)?;
        let mut all_known = !position_totals.swap_failed;
        // Upper bound on the value of holdings whose price is stale or capped, in µUSD.
        let mut uncertain = Uint128::zero();
        let mut backing = Self {
            holdings: vec![],
            high: Uint128::zero(),
            price_margin: Uint128::zero(),
            liquidity: position_totals.usdm_fair,
            supply: token::query_supply(&deps.querier, &config.usdm)?,
            position_totals,
            xms_price: None,
        };
        for listing in assets::external(&registry) {
            let held = assets::held(deps.storage, totals, listing)?;
            let price = prices.for_exit(&listing.asset);
            if listing.level == Level::Stable {
                let value = match price {
                    Some(price) => stablecoin_value(price),
                    None if held.is_zero() => PRICE_ONE,
                    None => prices::last_known(deps, &config.oracle, &listing.asset)
                        .map_or(PRICE_ONE, |last| stablecoin_value(last).min(PRICE_ONE)),
                };
                // A stablecoin last seen below $1 may have regained its peg, leaving no shortfall.
                if price.is_none() && value < PRICE_ONE {
                    let units = held.checked_add(backing.position_totals.of(&listing.asset)?)?;
                    uncertain = uncertain
                        .saturating_add(value_ceil(units.u128(), PRICE_ONE, listing.decimals)?.into());
                }
                backing.add_stablecoin(listing, held, value)?;
            } else if !held.is_zero() {
                match price.or_else(|| prices::last_known(deps, &config.oracle, &listing.asset)) {
                    Some(last) => {
                        backing.add_volatile(listing, held, last)?;
                        if price.is_none() || last.band.high18() > max_exit_price(last.median)? {
                            let value = value_ceil(held.u128(), last.band.high18(), listing.decimals);
                            uncertain = uncertain.saturating_add(value.unwrap_or(u128::MAX).into());
                        }
                    }
                    None => all_known = false,
                }
            }
            backing.holdings.push((listing.asset.clone(), held));
        }
        if all_known && assets::is_negligible(uncertain, backing.high)? {
            backing.xms_price = match prices.market() {
                Some(market) => Some(market.redeem.max(xms_price_floor(market)?)),
                None if prices.has_market_error(RefusalCode::PoolShallow) => {
                    price_before_unwinding(deps.storage)?
                }
                None => None,
            };
        }
        Ok(backing)
    }

    fn add_stablecoin(
        &mut self,
        listing: &Listing,
        held: Uint128,
        price18: u128,
    ) -> Result<(), ContractError> {
        self.high = self.high.checked_add(value_ceil(held.u128(), price18, listing.decimals)?.into())?;
        let pooled = self.position_totals.of(&listing.asset)?.u128();
        let pooled = value_floor(pooled, price18.min(PRICE_ONE), listing.decimals)?;
        self.liquidity = self.liquidity.checked_add(pooled.into())?;
        Ok(())
    }

    /// Values a volatile asset at the greater of its high price (capped by [`EXIT_MAX_PREMIUM`]) and its
    /// median plus the margin.
    fn add_volatile(&mut self, listing: &Listing, held: Uint128, price: Price) -> Result<(), ContractError> {
        let value = |price18| value_ceil(held.u128(), price18, listing.decimals).map(Uint128::new);
        let high18 = price.band.high18().min(max_exit_price(price.median)?);
        let (high, median) = (value(high18)?, value(price.median.atomics().u128())?);
        let with_margin = median.checked_add(bps_of_ceil(median.u128(), EXIT_PRICE_MARGIN.u128())?.into())?;
        self.high = self.high.checked_add(high)?;
        self.price_margin = self.price_margin.checked_add(with_margin.saturating_sub(high))?;
        Ok(())
    }
}

fn max_exit_price(median: Decimal) -> Result<u128, ContractError> {
    let price18 = median.atomics().u128();
    Ok(price18.saturating_add(bps_of_ceil(price18, EXIT_MAX_PREMIUM.u128())?))
}

/// Values a stablecoin at its median, which a single feeder cannot move. Below $1 the highest report is used
/// instead: the speed-limited median lags when a coin regains its peg, and the reserve must not pay for that
/// apparent shortfall.
fn stablecoin_value(price: Price) -> u128 {
    let max = Decimal::bps(EXIT_MAX_STABLECOIN.0.into()).atomics().u128();
    price.median.atomics().u128().min(max).max(price.band.high18().min(PRICE_ONE))
}

/// Floor on the XMS payout price. An attacker can depress `market.redeem` in 30 minutes, but not the
/// 24-hour TWAP.
fn xms_price_floor(market: Market) -> Result<Decimal, ContractError> {
    Ok(Decimal::raw(bps_of_ceil(market.twap_24h.atomics().u128(), EXIT_XMS_FLOOR.u128())?))
}

/// Snapshots the XMS price before an XMS position is unwound. If the withdrawal leaves the pool too shallow,
/// this price applies for the rest of the recovery, so later exits receive as much XMS as earlier ones.
///
/// The caller controls the timing, so the price is clamped using the 24-hour TWAP. If XMS has no price, the
/// call is rejected until half of the unwinding period has passed.
pub(crate) fn snapshot_xms_price(deps: DepsMut, env: &Env, recovery: &Recovery) -> Result<(), ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let prices = Prices::query(deps.as_ref(), &config.oracle, vec![], Some(&config.xms));
    let waited = env.block.time.seconds() >= recovery.since.saturating_add(UNWIND_WAIT / 2);
    match prices.market_of(&config.xms_asset()) {
        Ok(market) => {
            let price = market.redeem.min(market.twap_24h).max(xms_price_floor(market)?);
            Ok(UNWIND_PRICE_SNAPSHOT.save(deps.storage, &(recovery.since, price))?)
        }
        Err(_) if waited => Ok(()),
        Err(no_price) => Err(no_price),
    }
}

fn price_before_unwinding(storage: &dyn Storage) -> Result<Option<Decimal>, ContractError> {
    let Some((since, price)) = UNWIND_PRICE_SNAPSHOT.may_load(storage)? else {
        return Ok(None);
    };
    Ok(recovery::running(storage)?.filter(|recovery| recovery.since == since).map(|_| price))
}

/// An exit's pro rata share: `part ÷ whole` of every holding.
pub struct Share {
    /// Numerator: the USDM burned, net of fees, in uusdm.
    pub part: Uint128,
    /// Denominator: the USDM that the holdings are divided among, in uusdm.
    pub whole: Uint128,
    /// Value of the external assets, in µUSD. If it is below `whole`, XMS from the reserve makes up the
    /// difference.
    pub worth: Uint128,
}

impl Share {
    /// An exit's share during recovery: pro rata across all user-owned USDM, capped at $1 per USDM.
    pub fn in_recovery(backing: &Backing, usdm: Uint128) -> Self {
        let whole = backing.position_totals.user_owned(backing.supply).max(backing.high);
        Self { part: usdm, whole, worth: backing.high }
    }

    /// The exit's pro rata share of a balance, rounded down.
    pub fn of(&self, held: Uint128) -> Result<Uint128, ContractError> {
        if self.whole.is_zero() {
            return Ok(Uint128::zero());
        }
        let share = mars_math::mul_div_floor(held.u128(), self.part.u128(), self.whole.u128())?;
        Ok(Uint128::new(share))
    }

    /// Reserve XMS available to cover the backing shortfall at `price`, in uxms.
    pub fn xms_beside(&self, reserve: Uint128, price: Option<Decimal>) -> Result<Uint128, ContractError> {
        let Some(price) = price else {
            return Ok(Uint128::zero());
        };
        let shortfall = self.whole.saturating_sub(self.worth);
        Ok(reserve.min(mars_math::redeem_floor(shortfall.u128(), price.atomics().u128(), 0)?.into()))
    }
}
