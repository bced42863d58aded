use cosmwasm_std::{Addr, DepsMut, Env, Response, Uint128};
use mars_access::assert_nonzero;
use mars_math::{minus, times};
use mars_types::circulating::Run;
use mars_types::vesting::GrantorRole;
use mars_types::{checked_address, events, InvalidInput};

use crate::account::{add_run, Account};
use crate::claim;
use crate::error::ContractError;
use crate::settings::assert_grantor;
use crate::state::{HELD, TOTALS};

/// Vests rewards for an account. Pays out 1/60 plus the rounding remainder immediately, along with
/// any other vested XMS. The rest vests in equal installments (R71).
pub fn execute(
    deps: DepsMut,
    env: &Env,
    farm: Addr,
    amount: Uint128,
    to: String,
) -> Result<Response, ContractError> {
    assert_grantor(deps.storage, &farm, &[GrantorRole::Farm])?;
    let to = checked_address(deps.api, "to", &to)?;
    if to == env.contract.address {
        return Err(InvalidInput::new("to", to, "any address except this contract").into());
    }
    assert_nonzero(amount)?;
    let now = env.block.time.seconds();
    let parts = u128::from(Run::PARTS);
    let run = Run {
        made: Run::bucket(now),
        each: mars_math::mul_div_floor(amount.u128(), 1, parts.saturating_add(1))?,
    };
    let immediate = minus(amount.u128(), times(run.each, parts)?)?;

    let mut held = HELD.load(deps.storage)?;
    held.harvests.retain(|run| !run.ended(now));
    add_run(&mut held.harvests, run)?;
    HELD.save(deps.storage, &held)?;

    let mut totals = TOTALS.load(deps.storage)?;
    let mut account = Account::now(deps.storage, env, &totals, &to)?;
    account.add_harvest(run)?;
    account.released = mars_math::plus(account.released, immediate)?;
    let paid = account.released;
    // The part paid out immediately never carries votes.
    match amount.u128().checked_sub(paid) {
        Some(net_increase) => totals.credit(deps.storage, env, &to, net_increase)?,
        None => totals.debit(deps.storage, env, &to, minus(paid, amount.u128())?)?,
    }
    TOTALS.save(deps.storage, &totals)?;
    let granted = events::Granted { grantor: farm, plan: "harvest".into(), account: to.clone(), amount };
    let response = Response::new().add_attribute("action", "harvest").add_event(granted);
    claim::pay(deps, response, &to, account)
}
