//! Budgets for redemptions.
//!
//! Only a budget's usage carries over between calls. Its capacity is recalculated every time, so an earlier,
//! smaller capacity never limits later users.

use cosmwasm_std::Uint128;
use mars_math::MathError;
use mars_types::TokenBucket;

use crate::error::ContractError;

/// Brings the `stored` budget up to `now`. `size` maps user-owned USDM to the allowance per `window`, in
/// uusdm.
///
/// The amount already used is added back to user-owned USDM. Otherwise it would count twice: once as usage
/// and once by shrinking the capacity.
pub fn refresh(
    stored: Option<TokenBucket>,
    now: u64,
    window: u64,
    user_owned: Uint128,
    size: &dyn Fn(u128) -> Result<u128, MathError>,
) -> Result<TokenBucket, ContractError> {
    let size = |used| Ok::<_, ContractError>(Uint128::new(size(user_owned.checked_add(used)?.u128())?));
    let stored = stored.unwrap_or(TokenBucket::full(Uint128::zero(), now));
    let used = stored.capacity.saturating_sub(stored.level);
    // A full window clears all usage, even if the capacity has since fallen below it.
    let rate = size(used)?.max(used);
    let freed = mars_math::refill_floor(0, rate.u128(), now.saturating_sub(stored.updated), window)?;
    let used = used.saturating_sub(freed.into());
    let capacity = size(used)?;
    Ok(TokenBucket { capacity, level: capacity.saturating_sub(used), updated: stored.updated.max(now) })
}
