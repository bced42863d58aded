//! The assets behind USDM when some of it is burned for a share of them: the treasury's own holdings, which
//! are paid out, and its liquidity in pools, which is not.

use cosmwasm_std::{Decimal, Deps, DepsMut, Env, Storage, Uint128};
use cw_storage_plus::Item;
use mars_math::{bps_of_ceil, value_ceil, value_floor, PRICE_ONE};
use mars_types::oracle::Market;
use mars_types::treasury::{
    Level, Recovery, EXIT_MAX_PREMIUM, EXIT_MAX_STABLECOIN, EXIT_PRICE_MARGIN, EXIT_XMS_FLOOR, UNWIND_WAIT,
};
use mars_types::{token, Asset, Price, RefusalCode};

use crate::error::ContractError;
use crate::exits::recovery;
use crate::liquidity::positions::PositionTotals;
use crate::state::{Listing, State, CONFIG, REGISTRY};
use crate::valuation::assets;
use crate::valuation::prices::{self, Prices};

/// Start of the recovery that last withdrew a position in an XMS pool, and US dollars per whole XMS before that.
const UNWOUND_AT: Item<(u64, Decimal)> = Item::new("unwound_at");

pub struct Backing {
    /// Units of each external asset, with or without a price.
    pub holdings: Vec<(Asset, Uint128)>,
    /// Value of the holdings, each rounded up, µUSD: stablecoins at their median, other assets at high.
    pub high: Uint128,
    /// Additional value that volatile assets could have because their feeders may lag, µUSD.
    pub price_margin: Uint128,
    /// Value of the backing in pools, µUSD: fair USDM, and fair stablecoins at their median, at most $1.
    pub liquidity: Uint128,
    /// uusdm.
    pub supply: Uint128,
    pub totals: PositionTotals,
    /// US dollars per whole XMS when it is paid out. None if XMS, the pools or more than dust of the
    /// holdings have no current value, because then it is unknown how much the reserve has to add.
    pub xms_price: Option<Decimal>,
}

impl Backing {
    pub fn query(deps: Deps, state: &State) -> Result<Self, ContractError> {
        let State { config, books, .. } = state;
        let registry = REGISTRY.load(deps.storage)?;
        let asked = assets::external(&registry).map(|listing| listing.asset.clone()).collect();
        let prices = Prices::query(deps, &config.oracle, asked, Some(&config.xms));
        let totals = PositionTotals::query(deps, config)?;
        let mut all_known = !totals.swap_failed;
        // The most that holdings without a current, uncapped price could be worth, µUSD.
        let mut uncertain = Uint128::zero();
        let mut backing = Self {
            holdings: vec![],
            high: Uint128::zero(),
            price_margin: Uint128::zero(),
            liquidity: totals.usdm_fair,
            supply: token::query_supply(&deps.querier, &config.usdm)?,
            totals,
            xms_price: None,
        };
        for listing in assets::external(&registry) {
            let held = assets::held(deps.storage, books, listing)?;
            let price = prices.of(&listing.asset).ok();
            if listing.level == Level::Stable {
                let value = match price {
                    Some(price) => stablecoin_value(price),
                    None if held.is_zero() => PRICE_ONE,
                    None => prices::last_known(deps, &config.oracle, &listing.asset)
                        .map_or(PRICE_ONE, |last| stablecoin_value(last).min(PRICE_ONE)),
                };
                // A coin that was last seen below a dollar may have recovered, and then nothing is missing.
                if price.is_none() && value < PRICE_ONE {
                    let units = held.checked_add(backing.totals.of(&listing.asset)?)?;
                    uncertain = uncertain
                        .saturating_add(value_ceil(units.u128(), PRICE_ONE, listing.decimals)?.into());
                }
                backing.add_stablecoin(listing, held, value)?;
            } else if !held.is_zero() {
                match price.or_else(|| prices::last_known(deps, &config.oracle, &listing.asset)) {
                    Some(last) => {
                        backing.add_volatile(listing, held, last)?;
                        if price.is_none() || last.band.high18() > with_premium(last.median)? {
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
                Some(market) => Some(market.redeem.max(xms_floor(market)?)),
                None if prices.market_refused(RefusalCode::PoolShallow) => {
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
        let pooled = self.totals.of(&listing.asset)?.u128();
        let pooled = value_floor(pooled, price18.min(PRICE_ONE), listing.decimals)?;
        self.liquidity = self.liquidity.checked_add(pooled.into())?;
        Ok(())
    }

    /// A volatile asset counts at high within [`EXIT_MAX_PREMIUM`], or at its median plus the margin if that is more.
    fn add_volatile(&mut self, listing: &Listing, held: Uint128, price: Price) -> Result<(), ContractError> {
        let value = |price18| value_ceil(held.u128(), price18, listing.decimals).map(Uint128::new);
        let high18 = price.band.high18().min(with_premium(price.median)?);
        let (high, median) = (value(high18)?, value(price.median.atomics().u128())?);
        let with_margin = median.checked_add(bps_of_ceil(median.u128(), EXIT_PRICE_MARGIN.u128())?.into())?;
        self.high = self.high.checked_add(high)?;
        self.price_margin = self.price_margin.checked_add(with_margin.saturating_sub(high))?;
        Ok(())
    }
}

fn with_premium(median: Decimal) -> Result<u128, ContractError> {
    let price18 = median.atomics().u128();
    Ok(price18.saturating_add(bps_of_ceil(price18, EXIT_MAX_PREMIUM.u128())?))
}

/// A stablecoin counts at its median, which a single feeder cannot move. Up to a dollar, it counts at its highest
/// report: the speed limit holds the median back when a coin regains its peg, and the reserve must not pay for that.
fn stablecoin_value(price: Price) -> u128 {
    let max = Decimal::bps(EXIT_MAX_STABLECOIN.0.into()).atomics().u128();
    price.median.atomics().u128().min(max).max(price.band.high18().min(PRICE_ONE))
}

/// Half an hour is enough to push the redemption price down, but not the daily average.
fn xms_floor(market: Market) -> Result<Decimal, ContractError> {
    Ok(Decimal::raw(bps_of_ceil(market.twap_24h.atomics().u128(), EXIT_XMS_FLOOR.u128())?))
}

/// Call before a recovery withdraws a position in an XMS pool. If that leaves the pool too shallow, the present
/// price applies for the rest of the recovery, so that later claims get as much XMS as earlier ones.
///
/// The caller chooses the moment. So the daily average bounds the price on both sides, and without a market the call
/// is refused until half of the wait for unwinding is over.
pub(crate) fn remember_xms_price(deps: DepsMut, env: &Env, recovery: &Recovery) -> Result<(), ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let prices = Prices::query(deps.as_ref(), &config.oracle, vec![], Some(&config.xms));
    let waited = env.block.time.seconds() >= recovery.since.saturating_add(UNWIND_WAIT / 2);
    match prices.market_of(&config.xms_asset()) {
        Ok(market) => {
            let price = market.redeem.min(market.twap_24h).max(xms_floor(market)?);
            Ok(UNWOUND_AT.save(deps.storage, &(recovery.since, price))?)
        }
        Err(_) if waited => Ok(()),
        Err(no_price) => Err(no_price),
    }
}

fn price_before_unwinding(storage: &dyn Storage) -> Result<Option<Decimal>, ContractError> {
    let Some((since, price)) = UNWOUND_AT.may_load(storage)? else {
        return Ok(None);
    };
    Ok(recovery::running(storage)?.filter(|recovery| recovery.since == since).map(|_| price))
}

/// Pays `part ÷ whole` of every holding.
pub struct Share {
    /// uusdm.
    pub part: Uint128,
    /// uusdm.
    pub whole: Uint128,
    /// Value of the external assets, µUSD. If it is below `whole`, XMS from the reserve makes up the
    /// difference.
    pub worth: Uint128,
}

impl Share {
    /// A share of all user-owned USDM, worth at most a dollar per USDM.
    pub fn in_recovery(backing: &Backing, usdm: Uint128) -> Self {
        let whole = backing.totals.user_owned(backing.supply).max(backing.high);
        Self { part: usdm, whole, worth: backing.high }
    }

    pub fn of(&self, held: Uint128) -> Result<Uint128, ContractError> {
        if self.whole.is_zero() {
            return Ok(Uint128::zero());
        }
        let share = mars_math::mul_div_floor(held.u128(), self.part.u128(), self.whole.u128())?;
        Ok(Uint128::new(share))
    }

    /// uxms of the reserve that are added to the external assets, at this price per whole XMS.
    pub fn xms_beside(&self, reserve: Uint128, price: Option<Decimal>) -> Result<Uint128, ContractError> {
        let Some(price) = price else {
            return Ok(Uint128::zero());
        };
        let short = self.whole.saturating_sub(self.worth);
        Ok(reserve.min(mars_math::redeem_floor(short.u128(), price.atomics().u128(), 0)?.into()))
    }
}
