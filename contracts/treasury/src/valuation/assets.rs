use cosmwasm_std::{Addr, Deps, DepsMut, Response, Storage, Uint128};
use cw20::{Cw20QueryMsg, TokenInfoResponse};
use mars_access::assert_owner;
use mars_types::treasury::{Level, PerLevel, MAX_ASSETS, MAX_DECIMALS};
use mars_types::{events, token, Asset, AssetUnchecked, Bps, InvalidInput, ListError, Refusal};

use crate::error::ContractError;
use crate::state::{Listing, State, Totals, CONFIG, HELD, REGISTRY};
use crate::valuation::positions::PositionTotals;
use crate::valuation::prices::{self, Prices};

/// Registers an asset permanently. Class 5 is reserved for XMS, which must use it. USDM cannot be registered.
pub fn register(
    deps: DepsMut,
    sender: &Addr,
    asset: AssetUnchecked,
    level: Level,
    decimals: u8,
    cap: Uint128,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let config = CONFIG.load(deps.storage)?;
    let asset = asset.check(deps.api)?;
    let mut registry = REGISTRY.load(deps.storage)?;
    if registry.iter().any(|listing| listing.asset == asset) {
        return Err(ContractError::AlreadyListed { asset: asset.to_string() });
    }
    ListError::unless_at_most("assets", registry.len().saturating_add(1), MAX_ASSETS)?;
    InvalidInput::unless_within("decimals", decimals, 0, MAX_DECIMALS)?;
    if asset == config.usdm_asset() {
        return Err(InvalidInput::new("asset", asset, "any asset except USDM").into());
    }
    for own in [&config.usdm, &config.xms] {
        if token::query_coin(&deps.querier, own)?.map(Asset::Native).as_ref() == Some(&asset) {
            return Err(InvalidInput::new("asset", asset, "not a coin of USDM or XMS").into());
        }
    }
    if (asset == config.xms_asset()) != (level == Level::Xms) {
        return Err(InvalidInput::new("level", level.number(), "5 for XMS, 1 to 4 for anything else").into());
    }
    if let Asset::Cw20(token) = &asset {
        let info: TokenInfoResponse = mars_access::query(deps.querier, token, &Cw20QueryMsg::TokenInfo {})?;
        if info.decimals != decimals {
            return Err(InvalidInput::new(
                "decimals",
                decimals,
                format!("{} as reported by the token", info.decimals),
            )
            .into());
        }
    }
    let listing = Listing { asset, level, decimals, cap, listed: true };
    let event = listing_event(&listing);
    registry.push(listing);
    REGISTRY.save(deps.storage, &registry)?;
    Ok(Response::new().add_attribute("action", "register_asset").add_event(event))
}

/// Changes an asset's cap, or delists or relists it. Delisted holdings still count as backing (R20).
pub fn update(
    deps: DepsMut,
    sender: &Addr,
    asset: AssetUnchecked,
    cap: Option<Uint128>,
    listed: Option<bool>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let asset = asset.check(deps.api)?;
    let mut registry = REGISTRY.load(deps.storage)?;
    let listing = registered(&mut registry, &asset)?;
    listing.cap = cap.unwrap_or(listing.cap);
    listing.listed = listed.unwrap_or(listing.listed);
    let event = listing_event(listing);
    REGISTRY.save(deps.storage, &registry)?;
    Ok(Response::new().add_attribute("action", "update_asset").add_event(event))
}

/// Looks up a registered asset's listing, even if the asset is delisted.
pub fn registered<'a>(registry: &'a mut [Listing], asset: &Asset) -> Result<&'a mut Listing, ContractError> {
    registry
        .iter_mut()
        .find(|listing| listing.asset == *asset)
        .ok_or_else(|| ListError::not_found("asset", asset).into())
}

/// The external assets: classes 1 to 4, which excludes XMS.
pub fn external(registry: &[Listing]) -> impl Iterator<Item = &Listing> {
    registry.iter().filter(|listing| listing.level != Level::Xms)
}

/// The recorded balance of an asset, in base units. Deposited XMS is part of the reserve, so it is capped at
/// the reserve balance.
pub fn held(storage: &dyn Storage, totals: &Totals, listing: &Listing) -> Result<Uint128, ContractError> {
    let held = HELD.may_load(storage, &listing.asset.key())?.unwrap_or_default();
    Ok(match listing.level {
        Level::Xms => held.min(totals.reserve),
        _ => held,
    })
}

/// Caps the recorded XMS deposits at the reserve balance. Call this before topping up the reserve, or the new
/// XMS would count as deposited. Payouts can skip it because [`held`] applies the same cap.
pub fn forget_spent_xms(storage: &mut dyn Storage, xms: &Addr, totals: &Totals) -> Result<(), ContractError> {
    let key = Asset::Cw20(xms.clone()).key();
    if HELD.may_load(storage, &key)?.is_some_and(|held| held > totals.reserve) {
        HELD.save(storage, &key, &totals.reserve)?;
    }
    Ok(())
}

/// A treasury holding with no current oracle price.
pub struct Unpriced {
    pub asset: Asset,
    pub level: Level,
    pub reason: Refusal,
    held: Uint128,
    decimals: u8,
}

/// Maximum share of the external assets that counts as negligible.
const DUST_THRESHOLD: Bps = Bps(1);

impl Unpriced {
    /// Whether the holding was dust at its last known price. Anyone can deposit a single base unit, and a
    /// later feed outage for that asset must not block operations that need all prices. `external` is in
    /// µUSD.
    pub fn is_dust(&self, deps: Deps, oracle: &Addr, external: Uint128) -> Result<bool, ContractError> {
        let Some(last) = prices::last_known(deps, oracle, &self.asset) else {
            return Ok(false);
        };
        let last_value = mars_math::value_ceil(self.held.u128(), last.band.high18(), self.decimals)?;
        is_negligible(last_value.into(), external)
    }
}

/// Whether `value` is dust relative to the `external` assets. Both are in µUSD.
pub fn is_negligible(value: Uint128, external: Uint128) -> Result<bool, ContractError> {
    Ok(value.u128() <= mars_math::bps_of_floor(external.u128(), DUST_THRESHOLD.u128())?)
}

/// Value of the treasury's assets, including its share of pools (R15), in µUSD. Low valuations round down and
/// high valuations round up.
pub struct External {
    /// Value of each asset class at its low prices. Includes XMS (class 5), although it is not an external
    /// asset.
    pub by_level: PerLevel<Uint128>,
    /// Total value of external assets (classes 1 to 4) at their low prices, in µUSD.
    pub low: Uint128,
    /// Total value of external assets (classes 1 to 4) at their high prices, in µUSD.
    pub high: Uint128,
    /// Assets counted as 0 because they have no price (R17).
    pub unpriced: Vec<Unpriced>,
}

impl External {
    /// Values the assets at current oracle prices.
    pub fn query(deps: Deps, state: &State, position_totals: &PositionTotals) -> Result<Self, ContractError> {
        let registry = REGISTRY.load(deps.storage)?;
        let to_price = external(&registry).map(|listing| listing.asset.clone()).collect();
        let prices = Prices::query(deps, &state.config.oracle, to_price, None);
        Self::at(deps.storage, &state.totals, &registry, &prices, position_totals)
    }

    /// Whether every asset has a price, except for negligible amounts.
    pub fn all_priced(&self, deps: Deps, oracle: &Addr) -> Result<bool, ContractError> {
        for missing in &self.unpriced {
            if !missing.is_dust(deps, oracle, self.high)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Values the treasury's assets at the given prices.
    pub fn at(
        storage: &dyn Storage,
        totals: &Totals,
        registry: &[Listing],
        prices: &Prices,
        position_totals: &PositionTotals,
    ) -> Result<Self, ContractError> {
        let zero = Uint128::zero();
        let mut external = Self {
            by_level: PerLevel { stable: zero, gold: zero, layer_one: zero, defi: zero, xms: zero },
            low: zero,
            high: zero,
            unpriced: vec![],
        };
        for listing in registry {
            let held = held(storage, totals, listing)?.checked_add(position_totals.of(&listing.asset)?)?;
            if held.is_zero() {
                continue;
            }
            let band = match listing.level {
                Level::Xms => prices.market_of(&listing.asset).map(|market| (market.mint, market.redeem)),
                _ => prices.of(&listing.asset).map(|price| (price.band.low, price.band.high)),
            };
            let (low, high) = match band {
                Ok((low, high)) => (low.atomics().u128(), high.atomics().u128()),
                Err(error) => {
                    let (asset, reason) = (listing.asset.clone(), error.refusal());
                    let Listing { level, decimals, .. } = *listing;
                    external.unpriced.push(Unpriced { asset, level, reason, held, decimals });
                    continue;
                }
            };
            let low = Uint128::new(mars_math::value_floor(held.u128(), low, listing.decimals)?);
            let class = external.by_level.get_mut(listing.level);
            *class = class.checked_add(low)?;
            if listing.level != Level::Xms {
                let high = Uint128::new(mars_math::value_ceil(held.u128(), high, listing.decimals)?);
                external.low = external.low.checked_add(low)?;
                external.high = external.high.checked_add(high)?;
            }
        }
        Ok(external)
    }
}

/// Deducts a payout from the asset's recorded balance.
pub fn spend_held(storage: &mut dyn Storage, asset: &Asset, amount: Uint128) -> Result<(), ContractError> {
    let key = asset.key();
    let held = HELD.may_load(storage, &key)?.unwrap_or_default();
    let short = |_| ContractError::HeldShort { asset: asset.to_string(), amount, held };
    HELD.save(storage, &key, &held.checked_sub(amount).map_err(short)?)?;
    Ok(())
}

fn listing_event(listing: &Listing) -> events::AssetSet {
    let Listing { asset, level, decimals, cap, listed } = listing.clone();
    events::AssetSet { asset, level: level.number(), decimals, cap, listed }
}
