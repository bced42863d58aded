//! Budgets for redemptions and exits.
//!
//! A budget remembers only what was used of it. Its size is computed whenever it is needed, so a size from the
//! past, however small, never limits anybody.

use cosmwasm_std::Uint128;
use mars_math::MathError;
use mars_types::TokenBucket;

use crate::error::ContractError;

/// The budget at `now`, given how it was `stored` when it was last used. `size` maps user-owned USDM to the
/// uusdm that may leave per `window`.
///
/// What was used counts as user-owned here. Otherwise it would reduce the level twice: once as used, and once
/// through a smaller size.
pub fn current(
    stored: Option<TokenBucket>,
    now: u64,
    window: u64,
    user_owned: Uint128,
    size: &dyn Fn(u128) -> Result<u128, MathError>,
) -> Result<TokenBucket, ContractError> {
    let size = |used| Ok::<_, ContractError>(Uint128::new(size(user_owned.checked_add(used)?.u128())?));
    let stored = stored.unwrap_or(TokenBucket::full(Uint128::zero(), now));
    let used = stored.capacity.saturating_sub(stored.level);
    // A whole window frees everything, even if the size has since fallen below what was used.
    let rate = size(used)?.max(used);
    let freed = mars_math::refill_floor(0, rate.u128(), now.saturating_sub(stored.updated), window)?;
    let used = used.saturating_sub(freed.into());
    let capacity = size(used)?;
    Ok(TokenBucket { capacity, level: capacity.saturating_sub(used), updated: stored.updated.max(now) })
}
