use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_types::treasury::{EpochResponse, ExecuteMsg, MAX_SETTLE, QueryMsg, SettleReceipt};

use super::{Call, View};

/// Minimum amount to settle, unless that ends the queue, uusdm.
const MIN_PAID: u128 = 100_000_000;

pub async fn due(view: View<'_>) -> Result<Vec<Call>> {
    let receipt: Option<SettleReceipt> =
        view.simulate("treasury", &QueryMsg::SimulateSettle { limit: MAX_SETTLE }).await?;
    let Some(receipt) = receipt.filter(|receipt| !receipt.claims.is_empty()) else {
        return Ok(vec![]);
    };
    let EpochResponse { day_budget, .. } = view.ask("treasury", &QueryMsg::Epoch {}).await?;
    match is_due(&receipt, day_budget.capacity) {
        Some(paid) => {
            let why = format!("{paid} uusdm in the queue can be paid");
            Ok(vec![Call::new("treasury", &ExecuteMsg::Settle { limit: MAX_SETTLE }, why)?])
        }
        None => Ok(vec![]),
    }
}

/// The amount that would be paid, if it is enough. After a fall of XMS, the reserve's limit can keep a whole day's
/// budget below [`MIN_PAID`], so half of that budget is enough too.
fn is_due(receipt: &SettleReceipt, day_budget: Uint128) -> Option<Uint128> {
    let paid = receipt.claims.iter().fold(Uint128::zero(), |sum, claim| sum.saturating_add(claim.burned));
    let ends_queue = receipt.waiting.is_zero() && !receipt.claims.is_empty();
    (paid.u128() >= MIN_PAID.min(day_budget.u128() / 2) || ends_queue).then_some(paid)
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::{Addr, Decimal};
    use mars_types::treasury::Settlement;

    use super::*;

    #[test]
    fn a_hundred_usdm_half_a_small_budget_or_the_end_of_the_queue() {
        let receipt = |burned: &[u128], waiting: u128| SettleReceipt {
            price: Decimal::one(),
            claims: burned
                .iter()
                .map(|burned| Settlement {
                    id: 0,
                    owner: Addr::unchecked("mars1a"),
                    burned: Uint128::new(*burned),
                    paid: Uint128::zero(),
                    returned: Uint128::zero(),
                    remaining: Uint128::zero(),
                })
                .collect(),
            waiting: waiting.into(),
            epoch_budget: Uint128::zero(),
            day_budget: Uint128::zero(),
            reserve: Uint128::zero(),
        };
        let small = Uint128::new(50_000_000);
        assert_eq!(is_due(&receipt(&[25_000_000], 5), small), Some(Uint128::new(25_000_000)));
        assert_eq!(is_due(&receipt(&[24_999_999], 5), small), None);
        let is_due = |receipt: &SettleReceipt| is_due(receipt, Uint128::new(25_000_000_000));
        assert_eq!(is_due(&receipt(&[60_000_000, 40_000_000], 5)), Some(Uint128::new(MIN_PAID)));
        assert_eq!(is_due(&receipt(&[99_999_999], 5)), None);
        assert_eq!(is_due(&receipt(&[10_000_000], 0)), Some(Uint128::new(10_000_000)));
        assert_eq!(is_due(&receipt(&[], 0)), None);
    }
}
