//! Owner-only configuration messages.

use cosmwasm_std::{Addr, DepsMut, Env, HexBinary, QuerierWrapper, Response, Uint128};
use mars_access::assert_owner;
use mars_types::swap::{CreationFee, Fee, Params, Ramp, MAX_AMPLIFICATION, MAX_DECIMALS, MIN_RAMP};
use mars_types::{checked_address, events, AssetAmount, AssetUnchecked, Bps, InvalidInput};

use crate::create::decimals_of;
use crate::error::ContractError;
use crate::market::amplification;
use crate::state::{self, Kind, Terms, CONFIG, DOLLARS, FARM, NATIVES, OPENERS, PARAMS};

/// Maximum creation fee, in whole tokens.
const MAX_CREATION_FEE: u128 = 10_000;

type Result<T = Response> = std::result::Result<T, ContractError>;

pub fn update_config(
    deps: DepsMut,
    sender: &Addr,
    fee_collector: Option<String>,
    lp_code_id: Option<u64>,
) -> Result {
    assert_owner(deps.storage, sender)?;
    let mut config = CONFIG.load(deps.storage)?;
    if let Some(fee_collector) = fee_collector {
        config.fee_collector = checked_address(deps.api, "fee_collector", &fee_collector)?;
    }
    if let Some(lp_code_id) = lp_code_id {
        config.lp_checksum = checksum(&deps.querier, lp_code_id)?;
        config.lp_code_id = lp_code_id;
    }
    CONFIG.save(deps.storage, &config)?;
    Ok(settings_response("update_config", 0, "config"))
}

/// Looks up the checksum of a stored code id.
pub fn checksum(querier: &QuerierWrapper, code_id: u64) -> Result<HexBinary> {
    let info = querier.query_wasm_code_info(code_id);
    let info = info.map_err(|_| InvalidInput::new("lp_code_id", code_id, "an existing code id"))?;
    Ok(info.checksum.as_slice().into())
}

pub fn update_params(deps: DepsMut, sender: &Addr, params: &Params) -> Result {
    assert_owner(deps.storage, sender)?;
    params.check()?;
    PARAMS.save(deps.storage, params)?;
    Ok(settings_response("update_params", 0, "params"))
}

pub fn set_creation_fee(deps: DepsMut, sender: &Addr, fee: Option<CreationFee>) -> Result {
    assert_owner(deps.storage, sender)?;
    let mut config = CONFIG.load(deps.storage)?;
    config.creation_fee = fee
        .map(|CreationFee { asset, amount }| {
            let asset = asset.check(deps.api)?;
            let whole = 10u128.saturating_pow(decimals_of(deps.as_ref(), &asset)?.into());
            let max = Uint128::new(whole.saturating_mul(MAX_CREATION_FEE));
            InvalidInput::unless_within("creation fee", amount, Uint128::one(), max)?;
            Ok::<_, ContractError>(AssetAmount { asset, amount })
        })
        .transpose()?;
    CONFIG.save(deps.storage, &config)?;
    Ok(settings_response("set_creation_fee", 0, "creation fee"))
}

pub fn register_native(deps: DepsMut, sender: &Addr, denom: String, decimals: u8) -> Result {
    assert_owner(deps.storage, sender)?;
    AssetUnchecked::native(&denom).check(deps.api)?;
    InvalidInput::unless_within("decimals", decimals, 0, MAX_DECIMALS)?;
    if NATIVES.has(deps.storage, &denom) {
        return Err(ContractError::AlreadyListed { denom });
    }
    NATIVES.save(deps.storage, &denom, &decimals)?;
    Ok(settings_response("register_native", 0, &format!("{denom} has {decimals} decimals")))
}

pub fn set_fee(deps: DepsMut, sender: &Addr, pool: u32, fee: Fee) -> Result {
    assert_owner(deps.storage, sender)?;
    fee.check()?;
    let terms = state::terms(deps.storage, pool)?;
    state::save_terms(deps.storage, pool, &Terms { fee, ..terms })?;
    Ok(settings_response("set_fee", pool, &format!("fee {} of it {}", fee.total, fee.protocol)))
}

pub fn set_share_limits(deps: DepsMut, sender: &Addr, pool: u32, limits: Vec<Bps>) -> Result {
    assert_owner(deps.storage, sender)?;
    let mut terms = state::terms(deps.storage, pool)?;
    let (assets, (_, share_limits)) = (terms.assets.len(), stable_params_mut(&mut terms.kind)?);
    if limits.len() != assets {
        return Err(InvalidInput::new("limits", limits.len(), assets).into());
    }
    for limit in &limits {
        InvalidInput::unless_within("share limit", *limit, Bps(0), Bps::ONE)?;
    }
    let names: Vec<String> = limits.iter().map(Bps::to_string).collect();
    *share_limits = limits;
    state::save_terms(deps.storage, pool, &terms)?;
    Ok(settings_response("set_share_limits", pool, &format!("share limits {}", names.join(","))))
}

/// Starts a linear ramp of a stable pool's amplification, reaching `target` at time `end`.
pub fn ramp(deps: DepsMut, env: &Env, sender: &Addr, pool: u32, target: u32, end: u64) -> Result {
    assert_owner(deps.storage, sender)?;
    InvalidInput::unless_within("amplification", target, 1, MAX_AMPLIFICATION)?;
    let now = env.block.time.seconds();
    let mut terms = state::terms(deps.storage, pool)?;
    let (ramp, _) = stable_params_mut(&mut terms.kind)?;
    let from = amplification(ramp, now);
    let to = target.saturating_mul(mars_math::AMPLIFICATION_SCALE);
    let next = ramp.start.saturating_add(MIN_RAMP);
    if now < next {
        return Err(ramp_error(format!("start time {now}"), format!("not before {next}")));
    }
    let earliest = now.saturating_add(MIN_RAMP);
    if end < earliest {
        return Err(ramp_error(format!("end time {end}"), format!("not before {earliest}")));
    }
    if to > from.saturating_mul(2) || from > to.saturating_mul(2) {
        return Err(ramp_error(format!("from {from} to {to} hundredths"), "at most double or half".into()));
    }
    *ramp = Ramp { from, to, start: now, end };
    state::save_terms(deps.storage, pool, &terms)?;
    Ok(settings_response("ramp_amplification", pool, &format!("amplification to {target} until {end}")))
}

/// Freezes the amplification at its current value. Keeps the ramp's start time, so the one-day cooldown
/// between ramps still applies.
pub fn stop_ramp(deps: DepsMut, env: &Env, sender: &Addr, pool: u32) -> Result {
    assert_owner(deps.storage, sender)?;
    let now = env.block.time.seconds();
    let mut terms = state::terms(deps.storage, pool)?;
    let (ramp, _) = stable_params_mut(&mut terms.kind)?;
    let at = amplification(ramp, now);
    *ramp = Ramp { from: at, to: at, start: ramp.start, end: now.max(ramp.start) };
    state::save_terms(deps.storage, pool, &terms)?;
    Ok(settings_response("stop_ramp", pool, &format!("amplification stays at {at} hundredths")))
}

pub fn set_pauser(deps: DepsMut, sender: &Addr, pauser: Option<String>) -> Result {
    assert_owner(deps.storage, sender)?;
    let mut config = CONFIG.load(deps.storage)?;
    config.pauser = pauser.map(|pauser| checked_address(deps.api, "pauser", &pauser)).transpose()?;
    CONFIG.save(deps.storage, &config)?;
    let name = config.pauser.map_or_else(|| "nobody".into(), Addr::into_string);
    Ok(settings_response("set_pauser", 0, &format!("pauser {name}")))
}

/// Enables trading rewards for a pool by naming its dollar-pegged asset. `None` disables them.
pub fn set_mined(deps: DepsMut, sender: &Addr, pool: u32, dollar: Option<AssetUnchecked>) -> Result {
    assert_owner(deps.storage, sender)?;
    let terms = state::terms(deps.storage, pool)?;
    let Some(dollar) = dollar else {
        DOLLARS.remove(deps.storage, pool);
        return Ok(settings_response("set_mined", pool, "fees do not count for rewards"));
    };
    let dollar = dollar.check(deps.api)?;
    let index = terms.assets.iter().position(|asset| *asset == dollar);
    let index = index.and_then(|index| u8::try_from(index).ok());
    let index = index.ok_or_else(|| ContractError::not_in_pool(pool, &dollar))?;
    DOLLARS.save(deps.storage, pool, &index)?;
    Ok(settings_response("set_mined", pool, &format!("fees count for rewards, in {dollar}")))
}

pub fn set_farm(deps: DepsMut, sender: &Addr, farm: Option<String>) -> Result {
    assert_owner(deps.storage, sender)?;
    let name = match farm {
        Some(farm) => {
            let farm = checked_address(deps.api, "farm", &farm)?;
            FARM.save(deps.storage, &farm)?;
            farm.into_string()
        }
        None => {
            FARM.remove(deps.storage);
            "nobody".into()
        }
    };
    Ok(settings_response("set_farm", 0, &format!("farm {name}")))
}

/// Restricts a pool's first deposit to `opener`. `None` removes the restriction.
pub fn reserve_pool(deps: DepsMut, sender: &Addr, pool: u32, opener: Option<String>) -> Result {
    assert_owner(deps.storage, sender)?;
    state::terms(deps.storage, pool)?;
    let name = match opener {
        Some(opener) => {
            let opener = checked_address(deps.api, "opener", &opener)?;
            OPENERS.save(deps.storage, pool, &opener)?;
            opener.into_string()
        }
        None => {
            OPENERS.remove(deps.storage, pool);
            "anyone".into()
        }
    };
    Ok(settings_response("reserve_pool", pool, &format!("opened by {name}")))
}

fn stable_params_mut(kind: &mut Kind) -> Result<(&mut Ramp, &mut Vec<Bps>)> {
    match kind {
        Kind::Stable { ramp, share_limits } => Ok((ramp, share_limits)),
        Kind::ConstantProduct => Err(InvalidInput::new("pool", "constant product", "a stable pool").into()),
    }
}

fn ramp_error(asked: String, limit: String) -> ContractError {
    ContractError::RampStep { asked, limit }
}

/// Builds the response for a settings change. `pool` is 0 for contract-wide settings.
fn settings_response(action: &str, pool: u32, what: &str) -> Response {
    Response::new()
        .add_attribute("action", action)
        .add_event(events::PoolSet { pool, what: what.to_string() })
}
