//! Payouts to stakers and the owner after the sale. Anyone can trigger them; the recipients are fixed.

use cosmwasm_std::{Addr, DepsMut, Response, Storage, Uint128};
use mars_access::{assert_nonzero, tokens};
use mars_raise::{held, release, ContractError, RAISE, WINDOW};
use mars_types::raise::Status;
use mars_types::staking::{ConfigResponse, Cw20HookMsg, QueryMsg};
use mars_types::ListError;

use crate::state::{Payouts, CONFIG, PAYOUTS};

/// Sends the stakers' share of the XMS to the staking contract, which must have an emission scheduled for
/// exactly that amount.
pub fn fund_stakers(deps: DepsMut) -> Result<Response, ContractError> {
    let payouts = load_final_payouts(deps.storage)?;
    let total = payouts.stakers;
    assert_nonzero(total)?;
    let config = CONFIG.load(deps.storage)?;
    let staking: ConfigResponse = mars_access::query(deps.querier, &config.staking, &QueryMsg::Config {})?;
    if staking.planned.is_none_or(|planned| planned.total != total) {
        let planned = staking.planned.map_or_else(|| "none".into(), |planned| planned.total.to_string());
        return Err(ContractError::Emission { planned, total });
    }
    PAYOUTS.save(deps.storage, &Payouts { stakers: Uint128::zero(), ..payouts })?;
    release(deps.storage, total)?;
    let fund = tokens::send(&config.xms, &config.staking, total, &Cw20HookMsg::FundEmission {})?;
    Ok(payout_response("fund_stakers", total).add_message(fund))
}

/// Sends the sale proceeds to the owner.
pub fn collect(deps: DepsMut) -> Result<Response, ContractError> {
    let payouts = load_final_payouts(deps.storage)?;
    let proceeds = payouts.proceeds;
    assert_nonzero(proceeds)?;
    PAYOUTS.save(deps.storage, &Payouts { proceeds: Uint128::zero(), ..payouts })?;
    let pay = tokens::pay(&WINDOW.load(deps.storage)?.asset, &load_owner(deps.storage)?, proceeds)?;
    Ok(payout_response("collect", proceeds).add_message(pay))
}

/// Returns unsold XMS, less the stakers' share, to the owner. If the sale was cancelled, returns all XMS.
pub fn recover(deps: DepsMut) -> Result<Response, ContractError> {
    let stakers = match RAISE.load(deps.storage)?.status {
        Status::Cancelled => Uint128::zero(),
        _ => load_final_payouts(deps.storage)?.stakers,
    };
    let amount = held(deps.storage)?.checked_sub(stakers)?;
    assert_nonzero(amount)?;
    release(deps.storage, amount)?;
    let pay = tokens::transfer(&CONFIG.load(deps.storage)?.xms, &load_owner(deps.storage)?, amount)?;
    Ok(payout_response("recover", amount).add_message(pay))
}

fn load_final_payouts(storage: &dyn Storage) -> Result<Payouts, ContractError> {
    match RAISE.load(storage)?.status {
        Status::Closed => Ok(PAYOUTS.load(storage)?),
        status => Err(ContractError::WrongStatus { status, expected: "finished" }),
    }
}

fn load_owner(storage: &dyn Storage) -> Result<Addr, ContractError> {
    let owner = cw_ownable::get_ownership(storage)?.owner;
    Ok(owner.ok_or_else(|| ListError::not_found("owner", "none"))?)
}

fn payout_response(action: &'static str, amount: Uint128) -> Response {
    Response::new().add_attribute("action", action).add_attribute("amount", amount)
}
