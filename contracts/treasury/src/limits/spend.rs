//! Owner actions outside the protocol: spending assets, paying out fees and voting.

use cosmwasm_std::{
    from_json, Addr, Binary, CosmosMsg, Deps, DepsMut, Env, GovMsg, Response, Storage, Uint128, VoteOption,
    WasmMsg,
};
use mars_access::{assert_nonzero, assert_owner, tokens};
use mars_math::{units_of_value_floor, value_ceil};
use mars_types::treasury::{ChainVote, Level, SolvencyResponse};
use mars_types::{checked_address, events, AssetUnchecked, InvalidInput};
use serde::Deserialize;

use crate::error::ContractError;
use crate::limits::{recovery, solvency, spend_limit};
use crate::state::{Listing, CONFIG, FEES, HELD, REGISTRY};
use crate::terms;
use crate::valuation::assets;
use crate::valuation::prices::Prices;

/// How much the owner spends.
pub enum Amount {
    Exact(Uint128),
    /// The payable fees, as far as the spending limit and the holding allow.
    Fees,
}

/// Transfers external assets to a recipient (owner only), within the daily spending limit. Requires a control
/// ratio of at least 2. Disabled during recovery, when the assets belong to USDM holders.
pub fn spend(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    asset: AssetUnchecked,
    amount: Amount,
    recipient: String,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    recovery::assert_not_running(deps.storage)?;
    let solvency = check_control_ratio(deps.as_ref(), env)?;
    let recipient = terms::recipient(deps.as_ref(), env, sender, Some(recipient))?;
    let asset = asset.check(deps.api)?;
    let listing = assets::registered(&mut REGISTRY.load(deps.storage)?, &asset)?.clone();
    if listing.level == Level::Xms {
        return Err(
            InvalidInput::new("asset", asset, "an external asset; use withdraw_reserve for XMS").into()
        );
    }
    let prices = Prices::query(deps.as_ref(), &CONFIG.load(deps.storage)?.oracle, vec![asset.clone()], None);
    let (action, amount) = match amount {
        Amount::Exact(amount) => ("spend", amount),
        Amount::Fees => ("pay_fees", take_fees(deps.storage, &solvency, &listing, &prices)?),
    };
    assert_nonzero(amount)?;
    assets::spend_held(deps.storage, &asset, amount)?;
    let value = value_ceil(amount.u128(), prices.of(&asset)?.band.high18(), listing.decimals)?;
    spend_limit::deduct_value(deps.storage, env, &solvency, value.into())?;
    Ok(Response::new()
        .add_attribute("action", action)
        .add_message(tokens::pay(&asset, &recipient, amount)?)
        .add_event(events::Spent { asset, amount, recipient }))
}

/// Converts the payable fees to an amount of the asset at its high price, and records them as paid.
fn take_fees(
    storage: &mut dyn Storage,
    solvency: &SolvencyResponse,
    listing: &Listing,
    prices: &Prices,
) -> Result<Uint128, ContractError> {
    let payable = solvency.fee_income.map(|fees| fees.payable).filter(|payable| !payable.is_zero());
    let value = payable.ok_or(ContractError::NoFeesPayable)?.min(solvency.spend_left);
    let high = prices.of(&listing.asset)?.band.high18();
    let held = HELD.may_load(storage, &listing.asset.key())?.unwrap_or_default();
    let amount = units_of_value_floor(value.u128(), high, listing.decimals)?.min(held.u128());
    let mut fees = FEES.may_load(storage)?.unwrap_or_default();
    fees.paid = fees.paid.checked_add(value_ceil(amount, high, listing.decimals)?.into())?;
    FEES.save(storage, &fees)?;
    Ok(amount.into())
}

/// Requires a control ratio of at least 2, for any action that could move treasury assets. Returns the
/// solvency data used for the check.
pub fn check_control_ratio(deps: Deps, env: &Env) -> Result<SolvencyResponse, ContractError> {
    let solvency = solvency::query(deps, env)?;
    let all_priced = solvency.unpriced.is_empty();
    mars_access::assert_control_ratio(solvency.external_high, all_priced, solvency.control_ratio)?;
    Ok(solvency)
}

/// Casts the treasury's vote on a chain governance proposal (owner only).
pub fn vote_chain(
    deps: DepsMut,
    sender: &Addr,
    proposal: u64,
    option: ChainVote,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let option = match option {
        ChainVote::Yes => VoteOption::Yes,
        ChainVote::No => VoteOption::No,
        ChainVote::Abstain => VoteOption::Abstain,
        ChainVote::NoWithVeto => VoteOption::NoWithVeto,
    };
    let vote = CosmosMsg::Gov(GovMsg::Vote { proposal_id: proposal, option });
    Ok(Response::new().add_attribute("action", "vote_chain").add_message(vote))
}

/// The messages that `call_dao` forwards. Their fields are not checked.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Ballot {
    Vote {},
    CastVote {},
}

/// Votes in another DAO as the treasury. Any other message could move assets past the spending limit, for
/// example by granting an allowance. A vote can affect the treasury's holdings in that DAO, so it has the
/// same conditions as a spend.
pub fn call_dao(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    contract: String,
    msg: Binary,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    recovery::assert_not_running(deps.storage)?;
    check_control_ratio(deps.as_ref(), env)?;
    let contract = checked_address(deps.api, "contract", &contract)?;
    if from_json::<Ballot>(&msg).is_err() {
        return Err(InvalidInput::new("msg", "not a vote", "a message named vote or cast_vote").into());
    }
    let call = WasmMsg::Execute { contract_addr: contract.into_string(), msg, funds: vec![] };
    Ok(Response::new().add_attribute("action", "call_dao").add_message(call))
}
