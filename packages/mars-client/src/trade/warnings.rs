//! When to warn of a loss that the contracts allow, and when to refuse it.

use cosmwasm_std::{Decimal, Uint128};
use mars_math::{NotePool, bps_of_ceil};
use mars_types::Bps;
use mars_types::fixed_income::DateResponse;
use mars_types::oracle::Market;

/// Fees and a lagging average explain this much.
const MAX_PREMIUM: Decimal = Decimal::percent(102);
/// In basis points. A smaller gap may be noise.
const MIN_COVERAGE: Uint128 = Uint128::new(9_900);
/// In uusdm. Liquidating worthless collateral loses a little by rounding.
const HARMLESS_LOSS: Uint128 = Uint128::new(1_000_000);

/// Whether XMS has fallen, so that a redemption values it well above the market.
pub fn redemption_lags(market: &Market) -> bool {
    market.twap_24h > market.mint.saturating_mul(MAX_PREMIUM)
}

/// Whether a minter would share a notable loss that the treasury has already made.
pub fn is_undercovered(coverage: Uint128) -> bool {
    coverage < MIN_COVERAGE
}

/// The debt that liquidations would write off, after the liquidator's minimum `bonus`. Takes each loan's debt and the
/// value of its collateral, if that has a price.
pub fn bad_debt(loans: impl IntoIterator<Item = (Uint128, Option<Uint128>)>, bonus: Bps) -> Uint128 {
    let proceeds =
        |value: Uint128| value.mul_ceil((Bps::ONE.u128(), Bps::ONE.u128().saturating_add(bonus.u128())));
    let gaps = loans.into_iter().filter_map(|(debt, value)| Some(debt.saturating_sub(proceeds(value?))));
    gaps.fold(Uint128::zero(), Uint128::saturating_add)
}

/// The fewest of the `issued` notes that can be left to share the [`bad_debt`] of these loans. A borrower who repays early
/// buys notes back, so every sound loan can leave before the loss is booked.
pub fn notes_at_risk(issued: Uint128, loans: &[(Uint128, Option<Uint128>)], bonus: Bps) -> Uint128 {
    let sound = loans.iter().filter(|loan| bad_debt([**loan], bonus).is_zero());
    sound.fold(issued, |left, (debt, _)| left.saturating_sub(*debt))
}

/// The basis points that a maturity's `notes` can lose if the loss reserve is too small for its bad debt. All maturities
/// share the reserve, so the bad debt `elsewhere` may be covered first.
pub fn uncovered_loss(
    bad_debt: Uint128,
    elsewhere: Uint128,
    reserve: Uint128,
    notes: Uint128,
) -> Option<i64> {
    let uncovered = bad_debt.saturating_sub(reserve.saturating_sub(elsewhere));
    (!uncovered.is_zero()).then(|| points_ceil(uncovered, notes))
}

/// The basis points that a liquidator loses by paying for collateral of this value, unless the loss is harmless.
pub fn liquidation_loss(paid: Uint128, value: Uint128) -> Option<i64> {
    let lost = paid.saturating_sub(value);
    (lost > HARMLESS_LOSS).then(|| points_ceil(lost, paid))
}

/// The least collateral that keeps a liquidation within `max_loss`, or else harmless. The quote has `taken`
/// collateral of this `value`.
pub fn liquidation_floor(
    paid: Uint128,
    taken: Uint128,
    value: Uint128,
    max_loss: Option<Decimal>,
) -> Uint128 {
    let allowed = max_loss.map(|share| paid.mul_floor(share)).unwrap_or_default().max(HARMLESS_LOSS);
    taken.checked_multiply_ratio(paid.saturating_sub(allowed), value).unwrap_or_default().min(taken)
}

fn points_ceil(part: Uint128, whole: Uint128) -> i64 {
    let all = Uint128::new(Bps::ONE.u128());
    let points = all.checked_mul_ceil((part, whole)).unwrap_or(all).min(all);
    points.u128().try_into().unwrap_or(i64::MAX)
}

/// How much less than face value `debt` would cost to repay if its notes traded, in uusdm. The repayment buys notes
/// from the pool, whose rate falls with each one. None if the pool is empty.
pub fn repayment_discount(market: &DateResponse, debt: Uint128, now: u64) -> Option<Uint128> {
    let DateResponse { date, cash, notes, terms, .. } = market;
    let pool = NotePool {
        notes: notes.u128(),
        size: cash.saturating_add(*notes).u128(),
        floor_bps: terms.floor.u128(),
        slope_bps: terms.slope.u128(),
    };
    let discount = pool.discount_bought_floor(date.saturating_sub(now), debt.min(*notes).u128()).ok()?;
    Some(discount.saturating_sub(bps_of_ceil(discount, terms.fee.u128()).ok()?).into())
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
            let bad_debt = bad_debt(field::<Vec<_>>(&case, "loans"), field(&case, "bonus"));
            assert_eq!(case["bad_debt"], bad_debt.to_string(), "{case}");
            let [elsewhere, reserve] = ["elsewhere", "reserve"].map(|name| field(&case, name));
            let loss = uncovered_loss(bad_debt, elsewhere, reserve, Uint128::new(1_000));
            assert_eq!(case["refused"], loss.is_some(), "{case}");
        }
    }

    #[test]
    fn only_notes_that_no_sound_loan_can_buy_back_share_a_loss() {
        let loans = [(130, Some(10)), (120, Some(150)), (40, None), (100, Some(101))]
            .map(|(debt, value)| (Uint128::new(debt), value.map(Uint128::new)));
        // The last loan cannot pay its liquidator's bonus, and 7 notes were repaid at face value.
        assert_eq!(notes_at_risk(Uint128::new(397), &loans, Bps(250)), Uint128::new(237));
    }

    #[test]
    fn refused_losses_are_rounded_up() {
        let [bad_debt, elsewhere, reserve, notes] = [36, 0, 35, 1_000_000].map(Uint128::new);
        assert_eq!(uncovered_loss(bad_debt, elsewhere, reserve, notes), Some(1));
        let paid = Uint128::new(10_000_000);
        assert_eq!(liquidation_loss(paid, Uint128::new(9_000_000)), None);
        assert_eq!(liquidation_loss(paid, Uint128::new(8_999_999)), Some(1_001));
    }

    #[test]
    fn a_liquidators_minimum_allows_no_more_than_the_limit() {
        let floor = |paid: u128, max_loss| {
            liquidation_floor(paid.into(), Uint128::new(1_000), Uint128::new(100_000_000), max_loss).u128()
        };
        assert_eq!(floor(95_000_000, None), 940);
        assert_eq!(floor(100_000_000, Some(Decimal::percent(20))), 800);
        assert_eq!(floor(4, None), 0);
    }
}
