//! Formats the value of the treasury's assets, some of which may lack a price.

use cosmwasm_std::Uint128;
use mars_client::protocol::value::{Holding, Reserves};
use mars_format::figures::{percent, usd};

pub fn coverage(backing: &Reserves) -> String {
    if backing.unpriced.is_empty() { percent(backing.coverage) } else { "unknown".into() }
}

/// The value of the holdings, or as much of it as is known.
pub fn total<'a>(mut holdings: impl Iterator<Item = &'a Holding> + Clone) -> String {
    let sum = holdings.clone().filter_map(|each| each.value).fold(Uint128::zero(), Uint128::saturating_add);
    partial_sum(sum, holdings.all(|each| each.value.is_some()))
}

/// Formats µUSD that leave out assets without a price, unless `is_complete`.
pub fn partial_sum(sum: Uint128, is_complete: bool) -> String {
    match (is_complete, sum.is_zero()) {
        (true, _) => usd(sum),
        (false, true) => "unknown".into(),
        (false, false) => format!("at least {}", usd(sum)),
    }
}
