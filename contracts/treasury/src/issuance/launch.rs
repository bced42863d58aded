//! The launch: a one-time mint against the genesis deposits. All minting rules apply except the daily mint
//! limit and the ceiling, which rate-limit supply growth. Deposits beyond a limit are not accepted, so nobody
//! can stop a launch by depositing too much.

use cosmwasm_std::{Addr, Decimal, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_min_out, assert_nonzero, assert_not_paused, assert_owner, tokens};
use mars_math::{open_price_floor, open_room_floor, price_term_floor, value_floor, Fill};
use mars_types::launch::{LaunchMode, LaunchReceipt, LaunchTerms, MIN_CIRCULATING, OPEN_PRICE_MULTIPLE};
use mars_types::treasury::{CapTerm, Level, Position, Switch};
use mars_types::{checked_address, events, AssetUnchecked, Bps, InvalidInput, Simulation};

use crate::error::ContractError;
use crate::issuance::first_liquidity::{Opening, Raised};
use crate::issuance::first_market::InitialXmsPool;
use crate::issuance::mint::{check_class, credited, has_class_limit, listed, Payment};
use crate::limits::epoch::CurrentEpoch;
use crate::limits::recovery;
use crate::state::{State, Totals, GENESIS, HELD, LAUNCHED, REGISTRY, TOTALS};
use crate::valuation::assets::{self, External};
use crate::valuation::circulating::Supply;
use crate::valuation::positions;
use crate::valuation::prices::Prices;
use crate::valuation::supplies::Supplies;

/// The minimum supply ceiling after the launch: 125% of user-owned USDM.
const CEILING_GROWTH: Bps = Bps(12_500);

/// A validated launch and the resulting state.
struct Quote {
    receipt: LaunchReceipt,
    asset: mars_types::Asset,
    held: Uint128,
    totals: Totals,
    epoch: CurrentEpoch,
    /// All positions before the launch.
    positions: Vec<Position>,
    openings: Vec<Opening>,
}

pub fn set_genesis(
    deps: DepsMut,
    sender: &Addr,
    contract: Option<String>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let contract = contract.map(|address| checked_address(deps.api, "contract", &address)).transpose()?;
    match &contract {
        Some(contract) => GENESIS.save(deps.storage, contract)?,
        None => GENESIS.remove(deps.storage),
    }
    let name = contract.map_or_else(|| "nobody".into(), Addr::into_string);
    Ok(Response::new()
        .add_attribute("action", "set_genesis")
        .add_event(events::LimitsSet { sender: sender.clone(), what: format!("genesis {name}") }))
}

/// Mints USDM against the genesis contract's payment, which must be exactly the accepted amount.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    payment: Payment,
    terms: &LaunchTerms,
    min_out: Uint128,
) -> Result<Response, ContractError> {
    if GENESIS.may_load(deps.storage)?.is_none_or(|genesis| genesis != sender) {
        return Err(ContractError::NotGenesis { sender });
    }
    let (asset, amount) = payment.exact()?;
    let state = State::load(deps.storage)?;
    let quote = quote(deps.as_ref(), env, &state, asset, terms)?;
    let Quote { receipt, asset, held, totals, epoch, positions, openings } = quote;
    let LaunchReceipt { credited, accepted, usdm, .. } = receipt;
    if amount != accepted {
        return Err(ContractError::LaunchPayment { amount, accepted });
    }
    assert_nonzero(usdm)?;
    assert_min_out(usdm, min_out)?;
    LAUNCHED.save(deps.storage, &env.block.time.seconds())?;
    HELD.save(deps.storage, &asset.key(), &held)?;
    TOTALS.save(deps.storage, &totals)?;
    epoch.save(deps.storage)?;
    let mut response = Response::new()
        .add_attribute("action", "launch")
        .add_events(epoch.events())
        .add_event(events::Mint {
            sender: sender.clone(),
            recipient: sender.clone(),
            asset,
            amount,
            price: credited,
            value: usdm,
            fee: Uint128::zero(),
            usdm,
        })
        .add_message(tokens::mint(&state.config.usdm, &sender, usdm)?);
    if !openings.is_empty() {
        let opened: Vec<&Position> = openings.iter().map(|opening| &opening.position).collect();
        positions::save_all(deps.storage, positions, &opened)?;
    }
    for opening in openings {
        let (messages, event) = opening.execute(env, &state.config.usdm, &sender)?;
        response = response.add_messages(messages).add_event(event);
    }
    Ok(response)
}

/// Simulates [`execute`] in the current block with the exact payment.
pub fn simulate(
    deps: Deps,
    env: &Env,
    asset: AssetUnchecked,
    terms: &LaunchTerms,
) -> Simulation<LaunchReceipt> {
    let receipt = || {
        let asset = asset.check(deps.api)?;
        Ok::<_, ContractError>(quote(deps, env, &State::load(deps.storage)?, asset, terms)?.receipt)
    };
    Simulation::of(receipt())
}

fn quote(
    deps: Deps,
    env: &Env,
    state: &State,
    asset: mars_types::Asset,
    terms: &LaunchTerms,
) -> Result<Quote, ContractError> {
    let State { config, params, totals } = state;
    if let Some(at) = LAUNCHED.may_load(deps.storage)? {
        return Err(ContractError::Launched { at });
    }
    for switch in [Switch::Mint, Switch::Asset(asset.clone())] {
        assert_not_paused(deps.storage, env, &switch.to_string())?;
    }
    recovery::assert_not_running(deps.storage)?;
    let registry = REGISTRY.load(deps.storage)?;
    let listing = listed(&registry, &asset)?;
    if listing.level != Level::Stable {
        return Err(InvalidInput::new("asset", asset, "a class 1 asset").into());
    }
    let now = env.block.time.seconds();
    let stored = CurrentEpoch::stored(deps.storage, now)?;
    let market = stored.due(env).then_some(&config.xms);
    let prices = Prices::query(deps, &config.oracle, vec![asset.clone()], market);
    let credited = credited(&prices, params, listing)?;
    let credited18 = credited.atomics().u128();
    let supplies = Supplies::query(deps, now, state)?;
    let mut epoch = stored.closed_with(deps, env, state, &prices, &supplies)?;
    epoch.assert_not_in_recovery()?;

    let user_owned = epoch.user_owned(supplies.usdm);
    let market = match terms.mode {
        LaunchMode::Fresh { max_open_price } => {
            Market::Fresh { circulating: checked_circulating_supply(&supplies.xms)?, max_open_price }
        }
        LaunchMode::ExistingMarket {} => {
            let reason = format!("none at the close of epoch {}", epoch.state.epoch);
            let no_price = || ContractError::NoPrice { asset: config.xms_asset().to_string(), reason };
            Market::Existing { raw: epoch.state.raw.ok_or_else(no_price)? }
        }
    };
    let xms_pool = match market {
        Market::Fresh { .. } => Some(InitialXmsPool::new(deps, state, &supplies, listing, &prices)?),
        Market::Existing { .. } => None,
    };
    let by_depth = xms_pool.as_ref().map_or(u128::MAX, InitialXmsPool::supported_usdm);
    let held = assets::held(deps.storage, totals, listing)?;
    let free = listing.cap.saturating_sub(held).saturating_sub(positions::cost_of(deps.storage, &asset)?);
    // Treat the cap as unlimited if its value overflows.
    let by_asset_cap = value_floor(free.u128(), credited18, listing.decimals).unwrap_or(u128::MAX);
    let room = market.max_usdm()?.min(by_depth).saturating_sub(user_owned.u128()).min(by_asset_cap);
    let (deposits, cap) = (terms.deposits.u128(), terms.cap.u128());
    let fill = Fill::of(deposits, cap, room, credited18, listing.decimals)?;
    let accepted = Uint128::new(fill.accepted);
    let owned_after = user_owned.checked_add(fill.usdm.into())?;
    let open_price = market.opening_price(owned_after)?;

    let held = held.checked_add(accepted)?;
    if has_class_limit(params, listing) {
        let external = External::query(deps, state, &supplies.position_totals)?;
        check_class(deps, state, Level::Stable, &external, fill.usdm.into())?;
    }

    let raised = Raised { positions: &supplies.positions, listing, accepted, credited18 };
    let mut openings: Vec<Opening> = raised.beside_usdm(deps, env)?.into_iter().collect();
    if let Some((xms_pool, price)) = xms_pool.zip(open_price).filter(|_| !accepted.is_zero()) {
        let idle = held.checked_sub(openings.first().map_or(Uint128::zero(), |opening| opening.asset))?;
        let surplus = xms_pool.stablecoin_amount(totals.reserve, price, owned_after)?.min(idle);
        let opening = Raised { accepted: surplus, ..raised }.beside_xms(deps, env, price.atomics().u128())?;
        openings.push(opening.ok_or_else(|| ContractError::LaunchTerms {
            what: "the treasury has no position in an empty pool of XMS and this asset",
            value: asset.to_string(),
            limit: "an empty pool".into(),
        })?);
    }
    let mut totals = *totals;
    let (mut held, mut minted) = (held, Uint128::new(fill.usdm));
    for Opening { asset, usdm, xms, .. } in &openings {
        held = held.checked_sub(*asset)?;
        minted = minted.checked_add(*usdm)?;
        epoch.state.treasury_owned = epoch.state.treasury_owned.checked_add(*usdm)?;
        let short = |_| ContractError::ReserveShort { xms: *xms, reserve: totals.reserve };
        totals.reserve = totals.reserve.checked_sub(*xms).map_err(short)?;
    }
    totals.minted = totals.minted.checked_add(minted)?;

    raise_ceiling(&mut epoch, owned_after)?;
    if let Some(price) = open_price {
        set_opening_cap(&mut epoch, price, &market, params.support_ratio)?;
    } else {
        let raw = epoch.state.raw.unwrap_or_default();
        epoch.state.cap_user = raw.min(epoch.state.ceiling);
    }
    let (cap_user, ceiling) = (epoch.state.cap_user, epoch.state.ceiling);
    if owned_after > cap_user && !accepted.is_zero() {
        return Err(ContractError::SupplyCap { user_owned: owned_after, cap: cap_user });
    }
    let receipt = LaunchReceipt {
        credited,
        wanted: fill.wanted.into(),
        accepted,
        usdm: fill.usdm.into(),
        open_price,
        pools: openings.iter().map(Opening::told).collect(),
        cap_user,
        ceiling,
    };
    Ok(Quote { receipt, asset, held, totals, epoch, positions: supplies.positions, openings })
}

/// The XMS market conditions that cap user-owned USDM at launch.
enum Market {
    Fresh { circulating: Uint128, max_open_price: Decimal },
    Existing { raw: Uint128 },
}

impl Market {
    /// Maximum user-owned USDM, in uusdm.
    fn max_usdm(&self) -> Result<u128, ContractError> {
        match self {
            Self::Fresh { circulating, max_open_price } => {
                let price = max_open_price.atomics().u128();
                Ok(open_room_floor(price, circulating.u128(), OPEN_PRICE_MULTIPLE)?)
            }
            Self::Existing { raw } => Ok(raw.u128()),
        }
    }

    /// The opening XMS price, at which circulating XMS is worth three times user-owned USDM. `None` if XMS
    /// already has a market.
    fn opening_price(&self, user_owned: Uint128) -> Result<Option<Decimal>, ContractError> {
        match self {
            Self::Fresh { circulating, .. } => {
                let price = open_price_floor(user_owned.u128(), circulating.u128(), OPEN_PRICE_MULTIPLE)?;
                Ok(Some(Decimal::raw(price)))
            }
            Self::Existing { .. } => Ok(None),
        }
    }
}

/// XMS in circulation. The genesis bonus is subject to vesting, so it is excluded. Incomplete reports are
/// rejected, because less circulating XMS means a higher opening price.
fn checked_circulating_supply(supply: &Supply) -> Result<Uint128, ContractError> {
    let Supply { amount, incomplete } = *supply;
    if incomplete {
        return Err(ContractError::LaunchTerms {
            what: "some registered contracts have not reported how much XMS they hold",
            value: "no report".into(),
            limit: "a report from every registered contract".into(),
        });
    }
    if amount < MIN_CIRCULATING {
        return Err(ContractError::LaunchTerms {
            what: "too little XMS (uxms) is in circulation to set an opening price",
            value: amount.to_string(),
            limit: MIN_CIRCULATING.to_string(),
        });
    }
    Ok(amount)
}

/// Raises the ceiling to allow 25% growth, as if the day had started with the launch.
fn raise_ceiling(epoch: &mut CurrentEpoch, user_owned: Uint128) -> Result<(), ContractError> {
    let grown = mars_math::bps_of_floor(user_owned.u128(), CEILING_GROWTH.u128())?;
    let epoch_state = &mut epoch.state;
    if epoch_state.ceiling.u128() < grown {
        epoch_state.ceiling = grown.into();
        epoch_state.day_base = epoch_state.day_base.max(user_owned);
    }
    epoch.mark_changed();
    Ok(())
}

/// Sets the cap implied by the opening price. Minting is not possible until the new pool provides an XMS
/// price.
fn set_opening_cap(
    epoch: &mut CurrentEpoch,
    price: Decimal,
    market: &Market,
    support_ratio: Bps,
) -> Result<(), ContractError> {
    let Market::Fresh { circulating, .. } = market else {
        return Ok(());
    };
    let cap = price_term_floor(price.atomics().u128(), circulating.u128(), support_ratio.u128())?;
    let epoch_state = &mut epoch.state;
    epoch_state.raw = None;
    epoch_state.binding = CapTerm::NoPrice;
    epoch_state.cap_user = epoch_state.ceiling.min(cap.into());
    Ok(())
}
