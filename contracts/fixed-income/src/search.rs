//! Binary search for the note amount that matches a USDM amount. Relies on cost rising with size, and takes
//! at most 128 iterations.

use crate::error::ContractError;

/// The smallest value in `0..=max` that satisfies `predicate`, or `max` if none does.
pub fn fewest(
    max: u128,
    predicate: impl Fn(u128) -> Result<bool, ContractError>,
) -> Result<u128, ContractError> {
    let (mut low, mut high) = (0, max);
    while low < high {
        let middle = u128::midpoint(low, high);
        if predicate(middle)? {
            high = middle;
        } else {
            low = middle.saturating_add(1);
        }
    }
    Ok(low)
}

/// The largest value in `0..=max` that satisfies `predicate`, which is assumed to hold for 0.
pub fn most(
    max: u128,
    predicate: impl Fn(u128) -> Result<bool, ContractError>,
) -> Result<u128, ContractError> {
    let offset = fewest(max, |offset| predicate(max.saturating_sub(offset)))?;
    Ok(max.saturating_sub(offset))
}
