use cosmwasm_std::{Deps, Env, Order, StdResult, Uint128};
use cw_storage_plus::Bound;
use mars_access::tokens;
use mars_types::airdrop::{
    CampaignResponse, CampaignsResponse, ClaimedResponse, ConfigResponse, DEFAULT_LIMIT, MAX_INDICES,
    MAX_LIMIT,
};
use mars_types::circulating::NonCirculatingResponse;
use mars_types::pause::PausesResponse;
use mars_types::{Asset, InvariantsResponse, ListError};

use crate::error::ContractError;
use crate::state::{self, is_claimed, Campaign, CAMPAIGNS, CONFIG, HELD};

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let guardian = mars_access::guardian(deps.storage)?;
    Ok(ConfigResponse { xms: config.xms, vesting: config.vesting, guardian })
}

pub fn campaigns(
    deps: Deps,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Result<CampaignsResponse, ContractError> {
    let campaigns = paginate_campaigns(deps, start_after, limit).map(|entry| {
        let (label, Campaign { root, leaves, start, end, schedule }) = entry?;
        let left = state::left(deps.storage, &label)?;
        Ok(CampaignResponse { label, root, leaves, start, end, left, schedule })
    });
    Ok(CampaignsResponse { campaigns: campaigns.collect::<StdResult<_>>()? })
}

pub fn claimed(deps: Deps, label: &str, indices: &[u32]) -> Result<ClaimedResponse, ContractError> {
    state::campaign(deps.storage, label)?;
    ListError::unless_at_most("indices", indices.len(), MAX_INDICES)?;
    let claimed = indices.iter().map(|index| is_claimed(deps.storage, label, *index));
    Ok(ClaimedResponse { claimed: claimed.collect::<StdResult<_>>()? })
}

pub fn pauses(
    deps: Deps,
    env: &Env,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Result<PausesResponse<String>, ContractError> {
    let labels = paginate_campaigns(deps, start_after, limit)
        .map(|entry| Ok(entry?.0))
        .collect::<StdResult<Vec<_>>>()?;
    Ok(mars_access::query_pauses(deps.storage, env, labels)?)
}

fn paginate_campaigns<'a>(
    deps: Deps<'a>,
    start_after: Option<&'a str>,
    limit: Option<u32>,
) -> impl Iterator<Item = StdResult<(String, Campaign)>> + 'a {
    let limit = usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX);
    CAMPAIGNS.range(deps.storage, start_after.map(Bound::exclusive), None, Order::Ascending).take(limit)
}

/// Returns the unclaimed XMS of non-vesting campaigns. The vesting contract reports the XMS of vesting
/// campaigns.
pub fn non_circulating(deps: Deps) -> Result<NonCirculatingResponse, ContractError> {
    Ok(NonCirculatingResponse { amount: HELD.load(deps.storage)?.fixed.into() })
}

/// Checks the tracked total against the XMS balance and the sum over campaigns. Iterates over every campaign,
/// so it can exceed the query gas limit.
pub fn invariants(deps: Deps, env: &Env) -> Result<InvariantsResponse, ContractError> {
    let fixed = Uint128::new(HELD.load(deps.storage)?.fixed);
    let mut left = Uint128::zero();
    for entry in CAMPAIGNS.range(deps.storage, None, None, Order::Ascending) {
        let (label, campaign) = entry?;
        if campaign.schedule.is_none() {
            left = left.checked_add(state::left(deps.storage, &label)?)?;
        }
    }
    let xms = Asset::Cw20(CONFIG.load(deps.storage)?.xms);
    let held = tokens::held_invariant(deps.querier, &env.contract.address, &xms, "campaigns_are_held", fixed);
    Ok(vec![held, mars_types::Invariant::equal("campaigns_make_the_books", left, fixed)].into())
}
