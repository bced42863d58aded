use cosmwasm_std::{to_json_binary, Binary, BlockInfo, Deps, Env, Order, StdResult, Storage, Uint128};
use cw20::{
    AllAccountsResponse, AllAllowancesResponse, AllSpenderAllowancesResponse, AllowanceInfo,
    AllowanceResponse, BalanceResponse, MarketingInfoResponse, MinterResponse, SpenderAllowanceInfo,
    TokenInfoResponse,
};
use cw_storage_plus::Bound;
use mars_types::token::QueryMsg;
use mars_types::{Invariant, InvariantsResponse, Refusal, RefusalCode};

use crate::allowance::spendable_amount;
use crate::error::ContractError;
use crate::ledger::checked_sum;
use crate::state::{ALLOWANCES, BALANCES, TOKEN_INFO};
use crate::{coins, spenders};

/// Same responses as cw20-base, except that an expired allowance is zero.
pub fn query(deps: Deps, env: &Env, msg: QueryMsg) -> Result<Binary, ContractError> {
    let (api, storage) = (deps.api, deps.storage);
    Ok(match msg {
        QueryMsg::Balance { address } => {
            let balance = BALANCES.may_load(storage, &api.addr_validate(&address)?)?.unwrap_or_default();
            to_json_binary(&BalanceResponse { balance })
        }
        QueryMsg::TokenInfo {} => to_json_binary(&token_info(storage)?),
        QueryMsg::Minter {} => to_json_binary(&minter(storage)?),
        QueryMsg::Allowance { owner, spender } => {
            let key = (&api.addr_validate(&owner)?, &api.addr_validate(&spender)?);
            let stored = ALLOWANCES.may_load(storage, key)?.unwrap_or_default();
            to_json_binary(&AllowanceResponse { allowance: spendable_amount(&env.block, &stored), ..stored })
        }
        QueryMsg::AllAllowances { owner, start_after, limit } => {
            to_json_binary(&allowances(deps, &env.block, &owner, start_after, limit)?)
        }
        QueryMsg::AllSpenderAllowances { spender, start_after, limit } => {
            to_json_binary(&spender_allowances(deps, &env.block, &spender, start_after.as_deref(), limit)?)
        }
        QueryMsg::AllAccounts { start_after, limit } => {
            to_json_binary(&accounts(storage, start_after, limit)?)
        }
        QueryMsg::MarketingInfo {} => to_json_binary(&MarketingInfoResponse::default()),
        // Matches the cw20-base error text.
        QueryMsg::DownloadLogo {} => {
            let text = "type: cw20::logo::Logo; key: [6C, 6F, 67, 6F] not found";
            return Err(Refusal::new(RefusalCode::Chain, text, "no logo", "a token with a logo").into());
        }
        QueryMsg::Invariants {} => to_json_binary(&invariants(deps, env)?),
        QueryMsg::Coins {} => to_json_binary(&coins::query(deps, env)?),
    }?)
}

fn token_info(storage: &dyn Storage) -> StdResult<TokenInfoResponse> {
    let token = TOKEN_INFO.load(storage)?;
    Ok(TokenInfoResponse {
        name: token.name,
        symbol: token.symbol,
        decimals: token.decimals,
        total_supply: token.total_supply,
    })
}

fn minter(storage: &dyn Storage) -> StdResult<Option<MinterResponse>> {
    let mint = TOKEN_INFO.load(storage)?.mint;
    Ok(mint.map(|mint| MinterResponse { minter: mint.minter.into(), cap: mint.cap }))
}

fn allowances(
    deps: Deps,
    block: &BlockInfo,
    owner: &str,
    start_after: Option<String>,
    limit: Option<u32>,
) -> StdResult<AllAllowancesResponse> {
    let allowances = ALLOWANCES
        .prefix(&deps.api.addr_validate(owner)?)
        .range(deps.storage, start_bound(start_after), None, Order::Ascending)
        .take(page_size(limit))
        .map(|entry| {
            let (spender, stored) = entry?;
            let allowance = spendable_amount(block, &stored);
            Ok(AllowanceInfo { spender: spender.into(), allowance, expires: stored.expires })
        })
        .collect::<StdResult<_>>()?;
    Ok(AllAllowancesResponse { allowances })
}

fn spender_allowances(
    deps: Deps,
    block: &BlockInfo,
    spender: &str,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> StdResult<AllSpenderAllowancesResponse> {
    let spender = deps.api.addr_validate(spender)?;
    let allowances = spenders::owners(deps.storage, &spender, start_after, page_size(limit))?
        .into_iter()
        .map(|owner| {
            let stored = ALLOWANCES.load(deps.storage, (&owner, &spender))?;
            let allowance = spendable_amount(block, &stored);
            Ok(SpenderAllowanceInfo { owner: owner.into(), allowance, expires: stored.expires })
        })
        .collect::<StdResult<_>>()?;
    Ok(AllSpenderAllowancesResponse { allowances })
}

fn accounts(
    storage: &dyn Storage,
    start_after: Option<String>,
    limit: Option<u32>,
) -> StdResult<AllAccountsResponse> {
    let accounts = BALANCES
        .keys(storage, start_bound(start_after), None, Order::Ascending)
        .take(page_size(limit))
        .map(|account| account.map(Into::into))
        .collect::<StdResult<_>>()?;
    Ok(AllAccountsResponse { accounts })
}

fn page_size(limit: Option<u32>) -> usize {
    usize::try_from(limit.unwrap_or(10).min(30)).unwrap_or(30)
}

/// Exclusive pagination bound. The cursor is not validated as an address.
fn start_bound<'a, K: cw_storage_plus::PrimaryKey<'a>>(account: Option<String>) -> Option<Bound<'a, K>> {
    account.map(|account| Bound::ExclusiveRaw(account.into_bytes()))
}

fn invariants(deps: Deps, env: &Env) -> Result<InvariantsResponse, ContractError> {
    let mut balances = Uint128::zero();
    for balance in BALANCES.range(deps.storage, None, None, Order::Ascending) {
        balances = checked_sum(balances, balance?.1)?;
    }
    let supply = TOKEN_INFO.load(deps.storage)?.total_supply;
    let mut invariants = vec![Invariant::equal("balances_are_the_supply", balances, supply)];
    let coins = coins::query(deps, env)?;
    if coins.open {
        invariants.push(Invariant::at_most("coins_are_backed", coins.outside, coins.locked));
    }
    Ok(invariants.into())
}
