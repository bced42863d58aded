//! When to warn of a loss that the contracts allow.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::oracle::Market;

/// Fees and a lagging average explain this much.
const MAX_PREMIUM: Decimal = Decimal::percent(102);
/// In basis points. Coverage counts assets at their lowest report, so a smaller gap may be noise.
const MIN_COVERAGE: Uint128 = Uint128::new(9_900);

/// Whether XMS has fallen, so that a redemption values it well above the market.
pub fn redemption_lags(market: &Market) -> bool {
    market.twap_24h > market.mint.saturating_mul(MAX_PREMIUM)
}

/// Whether a minter would share a notable loss that the treasury has already made.
pub fn is_undercovered(coverage: Uint128) -> bool {
    coverage < MIN_COVERAGE
}

/// The debt that collateral does not cover. Takes each loan's debt and the value of its collateral, if that has a price.
pub fn bad_debt(loans: impl IntoIterator<Item = (Uint128, Option<Uint128>)>) -> Uint128 {
    let gaps = loans.into_iter().filter_map(|(debt, value)| Some(debt.saturating_sub(value?)));
    gaps.fold(Uint128::zero(), Uint128::saturating_add)
}

#[cfg(test)]
mod tests {
    use mars_types::PriceBand;

    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("warnings", "redemptions") {
            let now = Market::of_band(PriceBand::exact(field(&case, "mint")));
            assert_eq!(
                case["warns"],
                redemption_lags(&Market { twap_24h: field(&case, "twap_24h"), ..now }),
                "{case}"
            );
        }
        for case in cases("warnings", "mints") {
            assert_eq!(case["warns"], is_undercovered(field(&case, "coverage")), "{case}");
        }
        for case in cases("warnings", "lending") {
            assert_eq!(case["bad_debt"], bad_debt(field::<Vec<_>>(&case, "loans")).to_string(), "{case}");
        }
    }
}
