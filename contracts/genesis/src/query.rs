use cosmwasm_std::{Deps, Env, Uint128};
use mars_access::tokens;
use mars_raise::{held, ContractError, Portion, RAISE, WINDOW};
use mars_types::genesis::{ConfigResponse, EventResponse, Launched, Terms};
use mars_types::raise::Status;
use mars_types::{Asset, Invariant, InvariantsResponse};

use crate::claim;
use crate::state::{launch_until, raise, Config, CONFIG, LAUNCHED};

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let Config { xms, usdm, treasury, vesting, cap, minimum, bonus, mode } = CONFIG.load(deps.storage)?;
    let window = WINDOW.load(deps.storage)?;
    let duration = window.end.saturating_sub(window.start);
    Ok(ConfigResponse {
        xms,
        usdm,
        treasury,
        vesting,
        guardian: mars_access::guardian(deps.storage)?,
        terms: Terms { asset: window.asset, start: window.start, duration, cap, minimum, bonus, mode },
    })
}

pub fn event(deps: Deps, env: &Env) -> Result<EventResponse, ContractError> {
    let raise = raise(deps.storage, env)?;
    let end = WINDOW.load(deps.storage)?.end;
    Ok(EventResponse {
        status: raise.status,
        funded: raise.funded,
        deposits: raise.deposits.into(),
        weights: raise.weights.into(),
        end,
        launch_until: launch_until(deps.storage, end)?,
        launched: LAUNCHED.may_load(deps.storage)?,
    })
}

/// Sums one page of deposits and checks it against the stored totals and the token balances.
pub fn invariants(
    deps: Deps,
    env: &Env,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<InvariantsResponse, ContractError> {
    let raise = RAISE.load(deps.storage)?;
    let config = CONFIG.load(deps.storage)?;
    let launched = LAUNCHED.may_load(deps.storage)?;
    let zero = Uint128::zero();
    let Launched { accepted, usdm, bonus, .. } =
        launched.unwrap_or(Launched { at: 0, accepted: zero, usdm: zero, bonus: zero });
    let (mut deposits, mut weights, mut refunds, mut usdm_owed) = (zero, zero, zero, zero);
    let mut xms = held(deps.storage)?;
    let (page, is_complete) = mars_raise::deposits(deps, start_after, limit)?;
    for deposit in page {
        deposits = deposits.checked_add(deposit.amount.into())?;
        weights = weights.checked_add(deposit.weight.into())?;
        let due = |bit: u8, amount: u128| Uint128::new(if deposit.is_paid(bit) { 0 } else { amount });
        refunds =
            refunds.checked_add(due(claim::REFUND_PAID, Portion::of(&deposit, &raise, accepted)?.refund))?;
        usdm_owed = usdm_owed.checked_add(due(claim::USDM_PAID, Portion::share(&deposit, &raise, usdm)?))?;
        let bonus_share = Portion::share_by_weight(&deposit, &raise, bonus)?;
        let (upfront, _) = claim::split_bonus(deps.storage, bonus_share.into())?;
        xms = xms.checked_add(due(claim::BONUS_PAID, upfront.u128()))?;
    }
    if self::raise(deps.storage, env)?.status == Status::Open {
        // Nothing has been paid out yet, so the contract must hold all deposits, not just this page's.
        refunds = raise.deposits.into();
    }
    let balance_invariant = |asset: Asset, name, amount| {
        tokens::held_invariant(deps.querier, &env.contract.address, &asset, name, amount)
    };
    let mut checks = vec![
        Invariant::sum("accounts_make_the_deposits", deposits, raise.deposits.into(), is_complete),
        Invariant::sum("accounts_make_the_weights", weights, raise.weights.into(), is_complete),
        balance_invariant(WINDOW.load(deps.storage)?.asset, "refunds_are_held", refunds),
        balance_invariant(Asset::Cw20(config.usdm), "usdm_is_held", usdm_owed),
        balance_invariant(Asset::Cw20(config.xms), "bonus_is_held", xms),
    ];
    if raise.status != Status::Closed {
        checks.push(Invariant::equal("nothing_is_accepted_without_a_launch", accepted, zero));
    }
    Ok(checks.into())
}
