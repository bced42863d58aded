//! Chooses a batch from loans, quotes and funds. It reads nothing: if it lacks a quote, it names that instead.

#[cfg(test)]
mod tests;

use cosmwasm_std::Uint128;

use super::market::{Market, Offer, Sale, Unquoted};
use super::payment::Payment;

/// What a batch has to work with. Amounts are in uusdm.
#[derive(Clone, Copy)]
pub struct Funds {
    /// The keeper's balance.
    pub left: Uint128,
    /// The most that a batch may pay.
    pub max: Uint128,
    /// The debt of all loans that can be liquidated.
    pub total: Uint128,
    /// The most loans that a batch may have.
    pub loans: usize,
}

pub struct Choice {
    /// Empty if none of the loans is worth liquidating.
    pub payments: Vec<Payment>,
    /// None if the keeper holds the collateral.
    pub sale: Option<Sale>,
    /// Whether loans of the same sort found no room in the batch.
    pub is_cut: bool,
    /// The ids of the loans that are not worth liquidating for now.
    pub passed_over: Vec<usize>,
}

/// `payments` have one collateral, and the most urgent comes first. The collateral of a batch is either all sold or all
/// kept, as the first of its loans requires.
pub fn choose(payments: &[Payment], market: &Market, funds: Funds) -> Result<Choice, Unquoted> {
    let choice = |part: &[Payment], of: &[Payment], sale, passed_over| Choice {
        payments: part.into(),
        sale,
        is_cut: part.len() < of.len(),
        passed_over,
    };
    let affordable = funds.affordable(payments);
    // If the treasury refuses the whole, only the smallest part tells whether it refuses each. Asking for both at once
    // saves a round trip.
    let smallest = payments.iter().map(|it| it.min_taken).min().map(Offer::Mint);
    if let Some(sale) = market.sale(affordable).map_err(|offers| offers.and(smallest))? {
        return Ok(choice(affordable, payments, Some(sale), vec![]));
    }

    let (mut sold, mut kept, mut passed_over) = (vec![], vec![], vec![]);
    let (mut sells, mut left) = (None, funds.left);
    for (payment, sale) in payments.iter().zip(market.sales_alone(payments)?) {
        if sale.is_some() {
            sells.get_or_insert(true);
            sold.push(payment.clone());
        } else if !payment.is_bonus_growing() && market.may_hold(payment, funds.covers(payment, left)) {
            sells.get_or_insert(false);
            left = left.saturating_sub(payment.amount);
            kept.push(payment.clone());
        } else {
            passed_over.push(payment.id);
        }
    }
    if sells == Some(false) {
        return Ok(choice(funds.affordable(&kept), &kept, None, passed_over));
    }
    // A smaller sale moves the price less, and may fit under a cap. That of the first loan alone is known to pay.
    let mut part = funds.affordable(&sold);
    while !part.is_empty() {
        if let Some(sale) = market.sale(part)? {
            return Ok(choice(part, &sold, Some(sale), passed_over));
        }
        part = part.split_at(part.len() / 2).0;
    }
    Ok(choice(&[], &[], None, passed_over))
}

impl Funds {
    /// As many of the first payments as fit into one batch.
    fn affordable(self, payments: &[Payment]) -> &[Payment] {
        let rests = payments.iter().take(self.loans).scan(self.max, |rest, payment| {
            *rest = rest.checked_sub(payment.amount).ok()?;
            Some(())
        });
        payments.split_at(rests.count()).0
    }

    /// Whether the balance covers a loan, if earlier payments of the batch leave `left`.
    fn covers(self, Payment { troubled, .. }: &Payment, left: Uint128) -> bool {
        // Behind the speed limit a sale soon pays, and many small loans would empty the key just like a large one.
        if troubled.collateral.is_held_up() { self.left >= self.total } else { left >= troubled.loan.due }
    }
}
