use cosmwasm_std::{Deps, Env, Uint128};
use mars_access::tokens;
use mars_raise::{held, ContractError, Portion, RAISE, WINDOW};
use mars_types::raise::Status;
use mars_types::sale::{ConfigResponse, EventResponse, Terms};
use mars_types::{Asset, Invariant, InvariantsResponse};

use crate::claim::REFUND_PAID;
use crate::state::{Config, CONFIG, OUTCOME, PAYOUTS};

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let Config { xms, vesting, staking, treasury, decimals, supply, price, account_cap, release } =
        CONFIG.load(deps.storage)?;
    let window = WINDOW.load(deps.storage)?;
    let (asset, start) = (window.asset, window.start);
    let duration = window.end.saturating_sub(start);
    Ok(ConfigResponse {
        xms,
        vesting,
        staking,
        treasury,
        guardian: mars_access::guardian(deps.storage)?,
        terms: Terms { asset, decimals, start, duration, supply, price, account_cap, release },
    })
}

pub fn event(deps: Deps) -> Result<EventResponse, ContractError> {
    let raise = RAISE.load(deps.storage)?;
    Ok(EventResponse {
        status: raise.status,
        funded: raise.funded,
        deposits: raise.deposits.into(),
        end: WINDOW.load(deps.storage)?.end,
        outcome: OUTCOME.may_load(deps.storage)?,
    })
}

/// Sums one page of payments and checks it against the stored total and the token balances.
pub fn invariants(
    deps: Deps,
    env: &Env,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<InvariantsResponse, ContractError> {
    let raise = RAISE.load(deps.storage)?;
    let accepted = OUTCOME.may_load(deps.storage)?.map_or(Uint128::zero(), |outcome| outcome.accepted);
    let mut asset = PAYOUTS.may_load(deps.storage)?.map_or(Uint128::zero(), |payouts| payouts.proceeds);
    let mut deposits = Uint128::zero();
    let (page, is_complete) = mars_raise::deposits(deps, start_after, limit)?;
    for deposit in page {
        deposits = deposits.checked_add(deposit.amount.into())?;
        if !deposit.is_paid(REFUND_PAID) {
            asset = asset.checked_add(Portion::of(&deposit, &raise, accepted)?.refund.into())?;
        }
    }
    if raise.status == Status::Open {
        // Nothing has been paid out yet, so the contract must hold all deposits, not just this page's.
        asset = raise.deposits.into();
    }
    let balance_invariant = |token: Asset, name, amount| {
        tokens::held_invariant(deps.querier, &env.contract.address, &token, name, amount)
    };
    let xms = Asset::Cw20(CONFIG.load(deps.storage)?.xms);
    Ok(vec![
        Invariant::sum("accounts_make_the_deposits", deposits, raise.deposits.into(), is_complete),
        balance_invariant(WINDOW.load(deps.storage)?.asset, "refunds_and_proceeds_are_held", asset),
        balance_invariant(xms, "xms_is_held", held(deps.storage)?),
    ]
    .into())
}
