use cosmwasm_std::{Addr, Coin, Decimal, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_not_paused, tokens, AccessError};
use mars_types::treasury::{Level, MintReceipt, MintRequirement, Params, Switch};
use mars_types::{events, token, Asset, AssetUnchecked, Bps, Simulation};

use crate::error::ContractError;
use crate::limits::epoch::CurrentEpoch;
use crate::limits::recovery;
use crate::state::{Config, Listing, State, Totals, HELD, REGISTRY, TOTALS};
use crate::terms::{Order, Terms};
use crate::valuation::assets::{self, held, External};
use crate::valuation::positions::{self, PositionTotals};
use crate::valuation::prices::Prices;

/// The payment for a mint.
pub enum Payment {
    /// All attached coins.
    Native(Vec<Coin>),
    /// cw20 tokens, as reported by the token contract's hook.
    Cw20(Addr, Uint128),
}

/// A validated mint and the resulting state.
struct Quote {
    receipt: MintReceipt,
    held: Uint128,
    totals: Totals,
    epoch: CurrentEpoch,
}

/// Takes the payment and mints USDM to the recipient.
pub fn execute(deps: DepsMut, env: &Env, order: Order, payment: Payment) -> Result<Response, ContractError> {
    let Order { sender, recipient, terms } = order;
    assert_not_paused(deps.storage, env, &Switch::Mint.to_string())?;
    let (asset, amount) = payment.exact()?;
    let state = State::load(deps.storage)?;
    let Quote { receipt, held, totals, epoch } = quote(deps.as_ref(), env, &state, asset, amount, terms)?;

    HELD.save(deps.storage, &receipt.asset.key(), &held)?;
    TOTALS.save(deps.storage, &totals)?;
    epoch.save_after_mint(deps.storage)?;
    let mint = tokens::mint(&state.config.usdm, &recipient, receipt.usdm)?;
    Ok(Response::new()
        .add_attribute("action", "mint")
        .add_events(epoch.events())
        .add_event(events::Mint {
            sender,
            recipient,
            asset: receipt.asset,
            amount: receipt.amount,
            price: receipt.price,
            value: receipt.value,
            fee: receipt.fee,
            usdm: receipt.usdm,
        })
        .add_message(mint))
}

/// Simulates [`execute`] with this payment in the current block.
pub fn simulate(
    deps: Deps,
    env: &Env,
    asset: AssetUnchecked,
    amount: Uint128,
    terms: Terms,
) -> Simulation<MintReceipt> {
    Simulation::of(asset.check(deps.api).map_err(ContractError::from).and_then(|asset| {
        assert_not_paused(deps.storage, env, &Switch::Mint.to_string())?;
        let state = State::load(deps.storage)?;
        quote(deps, env, &state, asset, amount, terms).map(|quote| quote.receipt)
    }))
}

/// The minimum payment for `usdm`, rounded up (R2), with its simulation; 0 if the asset has no price.
pub fn required(
    deps: Deps,
    env: &Env,
    asset: AssetUnchecked,
    usdm: Uint128,
) -> Result<MintRequirement, ContractError> {
    let checked = asset.check(deps.api)?;
    let State { config, params, .. } = State::load(deps.storage)?;
    let registry = REGISTRY.load(deps.storage)?;
    let listing = listed(&registry, &checked)?;
    let prices = query_prices(deps, &config, &[], listing, false);
    let amount = match credited(&prices, &params, listing) {
        Ok(price) => Uint128::new(mars_math::mint_required_ceil(
            usdm.u128(),
            price.atomics().u128(),
            listing.decimals,
            params.mint_fee.get(listing.level).u128(),
        )?),
        Err(_) => Uint128::zero(),
    };
    let terms = Terms::of_query(env, Some(usdm), None);
    Ok(MintRequirement { amount, simulation: simulate(deps, env, asset, amount, terms) })
}

impl Payment {
    /// Returns the asset and amount paid. A native payment must contain exactly one coin.
    pub fn exact(self) -> Result<(Asset, Uint128), ContractError> {
        match self {
            Self::Cw20(token, amount) => Ok((Asset::Cw20(token), amount)),
            Self::Native(funds) => match <[Coin; 1]>::try_from(funds) {
                Ok([coin]) => Ok((Asset::Native(coin.denom), coin.amount)),
                Err(funds) => Err(AccessError::wrong_funds(&funds, "one coin of a listed denom").into()),
            },
        }
    }
}

/// Validates a mint and calculates its result. Returns the error from the first check that fails (R10).
fn quote(
    deps: Deps,
    env: &Env,
    state: &State,
    asset: Asset,
    amount: Uint128,
    terms: Terms,
) -> Result<Quote, ContractError> {
    let State { config, params, totals } = state;
    let registry = REGISTRY.load(deps.storage)?;
    assert_not_paused(deps.storage, env, &Switch::Asset(asset.clone()).to_string())?;
    recovery::assert_not_running(deps.storage)?;
    let listing = listed(&registry, &asset)?;
    terms.assert_deadline(env)?;

    let class = if has_class_limit(params, listing) { registry.as_slice() } else { &[] };
    let stored = CurrentEpoch::stored(deps.storage, env.block.time.seconds())?;
    let prices = query_prices(deps, config, class, listing, stored.due(env));
    let price = credited(&prices, params, listing)?;
    let (price18, fee) = (price.atomics().u128(), params.mint_fee.get(listing.level));
    let minted = mars_math::mint_floor(amount.u128(), price18, listing.decimals, fee.u128())?;
    let usdm = Uint128::new(minted.usdm);
    if usdm.is_zero() {
        return Err(AccessError::TooSmall { amount }.into());
    }
    let value = Uint128::new(minted.usdm).checked_add(Uint128::new(minted.fee))?;

    let held = held(deps.storage, totals, listing)?.checked_add(amount)?;
    let supply = token::query_supply(&deps.querier, &config.usdm)?;
    let minted_supply = supply.checked_add(usdm)?;
    if !class.is_empty() {
        let position_totals = PositionTotals::query(deps, config)?;
        let external = External::at(deps.storage, totals, class, &prices, &position_totals)?;
        let deposit = match listing.level {
            Level::Xms => value,
            _ => Uint128::new(mars_math::value_floor(
                amount.u128(),
                prices.of(&asset)?.band.low18(),
                listing.decimals,
            )?),
        };
        check_class(deps, state, listing.level, &external, deposit)?;
        let user_owned = position_totals.to_cover(minted_supply);
        if listing.level == Level::Xms && user_owned > external.low {
            return Err(ContractError::CoverageShort { user_owned, external: external.low });
        }
    }
    let whole = held.checked_add(positions::cost_of(deps.storage, &asset)?)?;
    if whole > listing.cap {
        return Err(ContractError::AssetCap { held: whole, cap: listing.cap });
    }

    let mut epoch = stored.closed(deps, env, state, &prices)?;
    epoch.assert_not_in_recovery()?;
    epoch.spend_mint(usdm)?;
    let epoch_state = &epoch.state;
    if epoch_state.raw.is_none() {
        let reason = format!("none at the close of epoch {}", epoch_state.epoch);
        return Err(ContractError::NoPrice { asset: config.xms_asset().to_string(), reason });
    }
    let user_owned = epoch.user_owned(minted_supply);
    if user_owned > epoch_state.cap_user {
        return Err(ContractError::SupplyCap { user_owned, cap: epoch_state.cap_user });
    }
    terms.assert_min_out(usdm)?;

    let room = epoch_state.room(user_owned);
    let totals = Totals {
        minted: totals.minted.checked_add(usdm)?,
        fees: totals.fees.checked_add(Uint128::new(minted.fee))?,
        // Deposited XMS goes into the redemption reserve.
        reserve: if listing.level == Level::Xms {
            totals.reserve.checked_add(amount)?
        } else {
            totals.reserve
        },
        ..*totals
    };
    let fee = Uint128::new(minted.fee);
    Ok(Quote { receipt: MintReceipt { asset, amount, price, value, fee, usdm, room }, held, totals, epoch })
}

/// Looks up an asset's listing, failing if the asset is unregistered or delisted.
pub fn listed<'a>(registry: &'a [Listing], asset: &Asset) -> Result<&'a Listing, ContractError> {
    registry
        .iter()
        .find(|listing| listing.listed && listing.asset == *asset)
        .ok_or_else(|| ContractError::NotListed { asset: asset.to_string() })
}

/// Whether a class limit applies. If stablecoins are unlimited, minting with one needs no other asset's
/// price.
pub fn has_class_limit(params: &Params, listing: &Listing) -> bool {
    listing.level != Level::Stable || params.class_limit.get(listing.level) < Bps::ONE
}

/// Fetches all prices needed to mint with `listing` in a single query.
fn query_prices(
    deps: Deps,
    config: &Config,
    class: &[Listing],
    listing: &Listing,
    epoch_close_due: bool,
) -> Prices {
    let mut assets: Vec<Asset> = assets::external(class).map(|other| other.asset.clone()).collect();
    if class.is_empty() && listing.level != Level::Xms {
        assets.push(listing.asset.clone());
    }
    let market = listing.level == Level::Xms || epoch_close_due;
    Prices::query(deps, &config.oracle, assets, market.then_some(&config.xms))
}

/// The price credited for a deposit, in USD per whole token. This is normally the low price. XMS uses its
/// lowest TWAP. Stablecoins use the median, which one feeder cannot move, up to $1, and are rejected off peg.
pub fn credited(prices: &Prices, params: &Params, listing: &Listing) -> Result<Decimal, ContractError> {
    match listing.level {
        Level::Xms => prices.market_of(&listing.asset).map(|market| market.mint),
        Level::Stable => {
            let median = prices.of(&listing.asset)?.median;
            if median < params.stable_gate {
                return Err(ContractError::BelowStableGate { median, gate: params.stable_gate });
            }
            Ok(median.min(Decimal::one()))
        }
        Level::Gold | Level::LayerOne | Level::DeFi => prices.of(&listing.asset).map(|price| price.band.low),
    }
}

/// Checks that a deposit keeps its asset class within the concentration limit (R12). Below the bootstrap
/// floor, only stablecoins are accepted and the limit is waived, because the first deposit is always 100% of
/// the assets. `deposit` is in µUSD at the low price.
pub fn check_class(
    deps: Deps,
    State { config, params, .. }: &State,
    level: Level,
    external: &External,
    deposit: Uint128,
) -> Result<(), ContractError> {
    if external.low < params.bootstrap_floor {
        return match level {
            Level::Stable => Ok(()),
            _ => Err(ContractError::BootstrapLevelOne {
                external: external.low,
                floor: params.bootstrap_floor,
            }),
        };
    }
    for unpriced in external.unpriced.iter().filter(|unpriced| unpriced.level == level) {
        if !unpriced.is_dust(deps, &config.oracle, external.high)? {
            return Err(ContractError::no_price(&unpriced.asset, &unpriced.reason));
        }
    }
    let class = external.by_level.get(level);
    let whole = if level == Level::Xms { external.low.checked_add(class)? } else { external.low };
    let (class_after, whole_after) = (class.checked_add(deposit)?, whole.checked_add(deposit)?);
    let limit = params.class_limit.get(level).u128();
    if !mars_math::within_share(class_after.u128(), whole_after.u128(), limit)? {
        let room = Uint128::new(mars_math::share_room_floor(class.u128(), whole.u128(), limit)?);
        return Err(ContractError::ClassLimit { value: deposit, room });
    }
    Ok(())
}
