//! Queued redemptions, first in, first out. A claim keeps its place until it is fully paid, and a cancelled
//! one leaves a gap (R38). The USDM is held by this contract but belongs to the claimant, and is burned when
//! it is paid.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Deps, Order, StdResult, Storage, Uint128};
use cw_storage_plus::{Bound, Item, Map};
use mars_access::AccessError;
use mars_types::treasury::{ClaimEntry, ClaimsResponse, Queue, FREE_CANCEL_AGE};
use mars_types::{checked_address, ListError};

use crate::error::ContractError;

const QUEUE: Item<Queue> = Item::new("queue");
const CLAIMS: Map<u64, Claim> = Map::new("claim");
/// Index of claim IDs by owner.
const CLAIMS_BY_OWNER: Map<(&Addr, u64), ()> = Map::new("claim_of");

const DEFAULT_LIMIT: u32 = 10;
const MAX_LIMIT: u32 = 30;

/// A queued redemption.
#[cw_serde]
pub struct Claim {
    pub owner: Addr,
    /// Unpaid amount, in uusdm. Never 0.
    pub usdm: Uint128,
    /// Time at which the claim was queued, in Unix seconds.
    pub since: u64,
}

pub fn load(storage: &dyn Storage) -> StdResult<Queue> {
    Ok(QUEUE.may_load(storage)?.unwrap_or_default())
}

pub fn save(storage: &mut dyn Storage, queue: &Queue) -> StdResult<()> {
    QUEUE.save(storage, queue)
}

/// Loads a claim, or returns `None` if it was paid, was cancelled or never existed.
pub fn find(storage: &dyn Storage, id: u64) -> StdResult<Option<Claim>> {
    CLAIMS.may_load(storage, id)
}

/// Loads a claim, failing if it does not exist.
pub fn claim(storage: &dyn Storage, id: u64) -> Result<Claim, ContractError> {
    find(storage, id)?.ok_or_else(|| ListError::not_found("claim", id).into())
}

/// Loads a claim, failing unless `sender` owns it.
pub fn owned(storage: &dyn Storage, id: u64, sender: &Addr) -> Result<Claim, ContractError> {
    let claim = claim(storage, id)?;
    if claim.owner == sender {
        return Ok(claim);
    }
    Err(AccessError::Unauthorized { sender: sender.to_string(), role: "claim owner" }.into())
}

/// Adds a claim to the end of `queue` and returns its id.
pub fn enqueue(queue: &mut Queue, usdm: Uint128) -> Result<u64, ContractError> {
    let id = queue.next;
    queue.next = queue.next.saturating_add(1);
    queue.waiting = queue.waiting.checked_add(usdm)?;
    queue.submitted = queue.submitted.checked_add(usdm)?;
    Ok(id)
}

/// Stores a new claim and indexes it by owner.
pub fn add(storage: &mut dyn Storage, id: u64, claim: &Claim) -> Result<(), ContractError> {
    CLAIMS.save(storage, id, claim)?;
    Ok(CLAIMS_BY_OWNER.save(storage, (&claim.owner, id), &())?)
}

/// Deducts `usdm` from a claim. `total` selects the queue counter that it is added to.
pub fn take(
    storage: &mut dyn Storage,
    id: u64,
    usdm: Uint128,
    total: impl FnOnce(&mut Queue) -> &mut Uint128,
) -> Result<(), ContractError> {
    let remaining = claim(storage, id)?.usdm.checked_sub(usdm)?;
    let mut queue = load(storage)?;
    queue.waiting = queue.waiting.checked_sub(usdm)?;
    let total = total(&mut queue);
    *total = total.checked_add(usdm)?;
    if queue.waiting.is_zero() {
        queue.head = queue.next;
    }
    reduce(storage, id, remaining)?;
    Ok(save(storage, &queue)?)
}

/// Sets a claim's remaining amount, removing the claim if it is 0.
pub fn reduce(storage: &mut dyn Storage, id: u64, remaining: Uint128) -> Result<(), ContractError> {
    let claim = claim(storage, id)?;
    if remaining.is_zero() {
        CLAIMS.remove(storage, id);
        CLAIMS_BY_OWNER.remove(storage, (&claim.owner, id));
        return Ok(());
    }
    Ok(CLAIMS.save(storage, id, &Claim { usdm: remaining, ..claim })?)
}

/// Builds the query response for one claim.
pub fn entry(storage: &dyn Storage, id: u64) -> Result<ClaimEntry, ContractError> {
    let Claim { owner, usdm, since } = claim(storage, id)?;
    Ok(ClaimEntry { id, owner, usdm, since, free_from: since.saturating_add(FREE_CANCEL_AGE) })
}

pub fn claims(
    deps: Deps,
    owner: Option<String>,
    start_after: Option<u64>,
    limit: Option<u32>,
) -> Result<ClaimsResponse, ContractError> {
    let start = start_after.map(Bound::exclusive);
    let limit = usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or_default();
    let ids: Vec<u64> = match owner {
        Some(owner) => {
            let owner = checked_address(deps.api, "owner", &owner)?;
            let ids = CLAIMS_BY_OWNER.prefix(&owner).keys(deps.storage, start, None, Order::Ascending);
            ids.take(limit).collect::<StdResult<_>>()?
        }
        None => {
            let ids = CLAIMS.keys(deps.storage, start, None, Order::Ascending);
            ids.take(limit).collect::<StdResult<_>>()?
        }
    };
    let claims = ids.into_iter().map(|id| entry(deps.storage, id)).collect::<Result<_, _>>()?;
    Ok(ClaimsResponse { claims })
}

/// Sum of all claims, and the number of claims that are empty or outside the queue's id range. Reads every
/// claim, for the invariants.
pub fn recount(storage: &dyn Storage, queue: &Queue) -> Result<(Uint128, usize), ContractError> {
    let (mut sum, mut outside) = (Uint128::zero(), 0usize);
    for entry in CLAIMS.range(storage, None, None, Order::Ascending) {
        let (id, claim) = entry?;
        sum = sum.checked_add(claim.usdm)?;
        if id < queue.head || id >= queue.next || claim.usdm.is_zero() {
            outside = outside.saturating_add(1);
        }
    }
    Ok((sum, outside))
}
