//! Opening and funding vesting plans, and assigning grants from them.

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{assert_nonzero, assert_owner, subtract, tokens};
use mars_math::{minus, plus};
use mars_types::circulating::{Held, Line};
use mars_types::vesting::{Grant, PlanKey, Schedule, MAX_GRANTS, MAX_NAME, MAX_PLANS};
use mars_types::{checked_address, events, InvalidInput, ListError};

use crate::account::Account;
use crate::error::ContractError;
use crate::rights::{assert_can_assign, assert_plan_manager, assert_schedule_not_ended};
use crate::state::{Plan, Totals, HELD, PLANS, RUNNING, TOTALS, XMS};

/// Opens a plan funded with the received XMS. The sender becomes its grantor.
pub fn open(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    amount: Uint128,
    name: String,
    schedule: Schedule,
) -> Result<Response, ContractError> {
    assert_plan_manager(deps.storage, &sender)?;
    InvalidInput::unless_within("name length in bytes", name.len(), 1, MAX_NAME)?;
    if PLANS.has(deps.storage, (&sender, &name)) {
        return Err(ListError::duplicate("a vesting plan with this name", name).into());
    }
    let now = env.block.time.seconds();
    schedule.check(now)?;
    assert_schedule_not_ended(deps.as_ref(), env, &sender, &schedule)?;
    assert_nonzero(amount)?;
    let launched = TOTALS.load(deps.storage)?.launched;
    let ended = |schedule: &Schedule| schedule.line(0, launched).ended(now);
    let mut running = RUNNING.load(deps.storage)?;
    running.retain(|schedule| !ended(schedule));
    if !ended(&schedule) {
        running.push(schedule);
    }
    ListError::unless_at_most("active plans", running.len(), MAX_PLANS)?;
    RUNNING.save(deps.storage, &running)?;
    add_unassigned(deps.storage, amount)?;
    let plan = Plan { schedule, funded: amount, assigned: Uint128::zero() };
    save_plan(deps.storage, "open", &sender, name, &plan)
}

pub fn fund(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    amount: Uint128,
    name: String,
) -> Result<Response, ContractError> {
    let mut plan = load_plan(deps.storage, sender, &name)?;
    assert_plan_manager(deps.storage, sender)?;
    assert_schedule_not_ended(deps.as_ref(), env, sender, &plan.schedule)?;
    assert_nonzero(amount)?;
    plan.funded = plan.funded.checked_add(amount)?;
    add_unassigned(deps.storage, amount)?;
    save_plan(deps.storage, "fund", sender, name, &plan)
}

/// Assigns grants from a plan. The owner cannot be a beneficiary, because grants carry voting
/// power.
pub fn assign(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    name: String,
    grants: Vec<Grant>,
) -> Result<Response, ContractError> {
    let mut plan = load_plan(deps.storage, &sender, &name)?;
    assert_can_assign(deps.as_ref(), &sender)?;
    InvalidInput::unless_within("number of grants", grants.len(), 1, MAX_GRANTS)?;
    let mut checked = Vec::with_capacity(grants.len());
    let mut sum = Uint128::zero();
    for Grant { account, amount } in grants {
        let address = checked_address(deps.api, "account", &account)?;
        refuse_owner(deps.storage, env, &address)?;
        assert_nonzero(amount)?;
        sum = sum.checked_add(amount)?;
        checked.push((address, amount));
    }
    subtract(plan.funded.checked_sub(plan.assigned)?.u128(), sum, "the plan's unassigned balance (uxms)")?;
    plan.assigned = plan.assigned.checked_add(sum)?;

    let mut totals = TOTALS.load(deps.storage)?;
    let mut held = HELD.load(deps.storage)?;
    held.fixed = minus(held.fixed, sum.u128())?;
    add_vesting_curve(&mut held, plan.schedule.line(sum.u128(), totals.launched), env.block.time.seconds())?;
    HELD.save(deps.storage, &held)?;
    let mut events = vec![];
    for (account, amount) in checked {
        let line = plan.schedule.line(amount.u128(), totals.launched);
        credit_grant(deps.storage, env, &mut totals, &account, line)?;
        events.push(events::Granted { grantor: sender.clone(), plan: name.clone(), account, amount });
    }
    TOTALS.save(deps.storage, &totals)?;
    Ok(save_plan(deps.storage, "assign", &sender, name, &plan)?.add_events(events))
}

/// Withdraws unassigned XMS from one of the sender's vesting plans.
pub fn recover(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    name: String,
    amount: Uint128,
    to: String,
) -> Result<Response, ContractError> {
    let plan = load_plan(deps.storage, sender, &name)?;
    assert_plan_manager(deps.storage, sender)?;
    withdraw_unassigned(deps, env, (sender, name), plan, amount, to)
}

/// Lets the owner withdraw unassigned XMS from a vesting plan whose grantor is no longer
/// authorized.
pub fn recover_from(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    key: PlanKey,
    amount: Uint128,
    to: String,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let grantor = checked_address(deps.api, "grantor", &key.grantor)?;
    let plan = PLANS.may_load(deps.storage, (&grantor, &key.name))?;
    let plan = plan.ok_or_else(|| ListError::not_found("vesting plan for this grantor", &key.name))?;
    if assert_can_assign(deps.as_ref(), &grantor).is_ok() {
        return Err(
            InvalidInput::new("grantor", grantor, "a grantor that can no longer assign grants").into()
        );
    }
    withdraw_unassigned(deps, env, (&grantor, key.name), plan, amount, to)
}

fn withdraw_unassigned(
    deps: DepsMut,
    env: &Env,
    (grantor, name): (&Addr, String),
    mut plan: Plan,
    amount: Uint128,
    to: String,
) -> Result<Response, ContractError> {
    let to = mars_access::recipient(deps.api, env, grantor, Some(to), "vesting")?;
    assert_nonzero(amount)?;
    subtract(plan.funded.checked_sub(plan.assigned)?.u128(), amount, "the plan's unassigned balance (uxms)")?;
    plan.funded = plan.funded.checked_sub(amount)?;
    let mut held = HELD.load(deps.storage)?;
    held.fixed = minus(held.fixed, amount.u128())?;
    HELD.save(deps.storage, &held)?;
    let pay = tokens::transfer(&XMS.load(deps.storage)?, &to, amount)?;
    Ok(save_plan(deps.storage, "recover", grantor, name, &plan)?.add_message(pay))
}

/// Validates a beneficiary. It cannot be the owner, whose XMS must not carry voting power, or this
/// contract, which could never claim.
pub fn refuse_owner(storage: &dyn Storage, env: &Env, account: &Addr) -> Result<(), ContractError> {
    if *account == env.contract.address || cw_ownable::is_owner(storage, account)? {
        let limit = "any address except the owner and this contract";
        return Err(InvalidInput::new("account", account, limit).into());
    }
    Ok(())
}

fn credit_grant(
    storage: &mut dyn Storage,
    env: &Env,
    totals: &mut Totals,
    address: &Addr,
    line: Line,
) -> Result<(), ContractError> {
    let mut account = Account::now(storage, env, totals, address)?;
    account.add_grant(line, 0)?;
    account.save(storage, address)?;
    Ok(totals.credit(storage, env, address, line.total)?)
}

fn add_unassigned(storage: &mut dyn Storage, amount: Uint128) -> Result<(), ContractError> {
    let mut held = HELD.load(storage)?;
    held.fixed = plus(held.fixed, amount.u128())?;
    Ok(HELD.save(storage, &held)?)
}

/// Adds a vesting curve, merging it with any on the same schedule and pruning completed ones.
fn add_vesting_curve(held: &mut Held, line: Line, now: u64) -> Result<(), ContractError> {
    held.lines.retain(|other| !other.ended(now));
    match held.lines.iter_mut().find(|other| other.runs_with(&line)) {
        Some(other) => other.total = plus(other.total, line.total)?,
        None if line.ended(now) => {}
        None => held.lines.push(line),
    }
    Ok(())
}

fn load_plan(storage: &dyn Storage, grantor: &Addr, name: &str) -> Result<Plan, ContractError> {
    let plan = PLANS.may_load(storage, (grantor, name))?;
    plan.ok_or_else(|| ListError::not_found("vesting plan owned by the sender", name).into())
}

fn save_plan(
    storage: &mut dyn Storage,
    action: &str,
    grantor: &Addr,
    name: String,
    plan: &Plan,
) -> Result<Response, ContractError> {
    PLANS.save(storage, (grantor, &name), plan)?;
    let Plan { funded, assigned, .. } = *plan;
    let event = events::PlanSet { grantor: grantor.clone(), plan: name, funded, assigned };
    Ok(Response::new().add_attribute("action", action).add_event(event))
}
