use cosmwasm_std::{Addr, Deps, Env, Order, StdResult, Uint128};
use cw_storage_plus::Bound;
use mars_access::tokens;
use mars_math::plus;
use mars_types::circulating::{Line, NonCirculatingResponse, Run};
use mars_types::vesting::{
    AccountResponse, AccountsResponse, ConfigResponse, GrantResponse, HarvestResponse, PlanKey, PlanResponse,
    PlansResponse, Schedule, Start, DEFAULT_LIMIT, MAX_LIMIT,
};
use mars_types::voting::VotingPowerResponse;
use mars_types::{checked_address, Asset, InvariantsResponse};

use crate::account::Account;
use crate::beneficiary::offered_to;
use crate::error::ContractError;
use crate::state::{Totals, GRANTORS, HELD, PLANS, TOTALS, VOTERS, XMS};

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    Ok(ConfigResponse {
        xms: XMS.load(deps.storage)?,
        grantors: GRANTORS.load(deps.storage)?,
        launched_at: TOTALS.load(deps.storage)?.launched,
    })
}

pub fn plans(
    deps: Deps,
    start_after: Option<PlanKey>,
    limit: Option<u32>,
) -> Result<PlansResponse, ContractError> {
    let after = start_after
        .map(|key| Ok::<_, ContractError>((checked_address(deps.api, "grantor", &key.grantor)?, key.name)))
        .transpose()?;
    let after = after.as_ref().map(|(grantor, name)| Bound::exclusive((grantor, name.as_str())));
    let plans =
        PLANS.range(deps.storage, after, None, Order::Ascending).take(page_size(limit)).map(|entry| {
            entry.map(|((grantor, name), plan)| PlanResponse {
                grantor,
                name,
                schedule: plan.schedule,
                funded: plan.funded,
                assigned: plan.assigned,
            })
        });
    Ok(PlansResponse { plans: plans.collect::<StdResult<_>>()? })
}

pub fn account(deps: Deps, env: &Env, address: &str) -> Result<AccountResponse, ContractError> {
    let address = checked_address(deps.api, "address", address)?;
    account_response(deps, env, &TOTALS.load(deps.storage)?, address)
}

pub fn accounts(
    deps: Deps,
    env: &Env,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<AccountsResponse, ContractError> {
    let after = start_after.map(|address| checked_address(deps.api, "start_after", &address)).transpose()?;
    let totals = TOTALS.load(deps.storage)?;
    // Every account with XMS has a voter record, which is never removed.
    let accounts = VOTERS.voters.keys_after(deps.storage, after.as_ref(), page_size(limit))?;
    let accounts: Result<_, _> =
        accounts.into_iter().map(|account| account_response(deps, env, &totals, account)).collect();
    Ok(AccountsResponse { accounts: accounts? })
}

fn account_response(
    deps: Deps,
    env: &Env,
    totals: &Totals,
    address: Addr,
) -> Result<AccountResponse, ContractError> {
    let account = Account::now(deps.storage, env, totals, &address)?;
    let votes = VOTERS.load(deps.storage, &address)?;
    let now = account.settled;
    let grant = |line: &Line| {
        let start = if line.start == u64::MAX { Start::AtLaunch } else { Start::At(line.start) };
        Ok::<_, ContractError>(GrantResponse {
            schedule: Schedule { start, period: line.period, count: line.count },
            total: line.total.into(),
            released: line.released(now)?.into(),
        })
    };
    let bucket = Run::bucket(now);
    let harvest = |run: &Run| HarvestResponse {
        part: run.each.into(),
        parts_left: Run::PARTS.saturating_sub(bucket.saturating_sub(run.made)),
        next_release: bucket.saturating_add(1).saturating_mul(Run::BUCKET),
    };
    Ok(AccountResponse {
        claimable: account.released.into(),
        locked: account.locked()?.into(),
        grants: account.grants.iter().map(grant).collect::<Result<_, _>>()?,
        harvests: account.harvests.iter().map(harvest).collect(),
        power: votes.power().into(),
        delegate: votes.delegate,
        offered_to: offered_to(deps.storage, &address, &account)?,
        address,
    })
}

pub fn total_power(deps: Deps, height: u64) -> Result<VotingPowerResponse, ContractError> {
    let Totals { owed, owed_since, .. } = TOTALS.load(deps.storage)?;
    Ok(VOTERS.total_at(deps.storage, height, owed_since, owed)?)
}

pub fn non_circulating(deps: Deps, env: &Env) -> Result<NonCirculatingResponse, ContractError> {
    let amount = HELD.load(deps.storage)?.at(env.block.time.seconds())?;
    Ok(NonCirculatingResponse { amount: amount.into() })
}

/// Checks that the XMS balance covers all plans and accounts. See [`accounts`] for individual
/// balances.
pub fn invariants(deps: Deps, env: &Env) -> Result<InvariantsResponse, ContractError> {
    let totals = plus(HELD.load(deps.storage)?.fixed, TOTALS.load(deps.storage)?.owed)?;
    let xms = Asset::Cw20(XMS.load(deps.storage)?);
    let name = "plans_and_accounts_are_held";
    Ok(vec![tokens::held_invariant(deps.querier, &env.contract.address, &xms, name, Uint128::new(totals))]
        .into())
}

fn page_size(limit: Option<u32>) -> usize {
    usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX)
}
