//! Loans that nobody liquidates.

use std::collections::BTreeMap;

use mars_client::Result;

use crate::alerts::{Alert, AlertKind};
use crate::metrics::Metrics;
use crate::tick::Tick;
use crate::{gauges, loans};

/// A loan that can be liquidated for longer needs a liquidator, seconds.
const MAX_TROUBLE: u64 = 300;

/// Since when loans have been late or short of collateral, by the subject of their alert and the borrower.
type Troubled = BTreeMap<(String, String), u64>;

#[derive(Debug, Default)]
pub struct Liquidations {
    troubled: Troubled,
}

impl Liquidations {
    pub async fn alerts(&mut self, tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
        let found = loans::troubled(tick).await?.into_iter().map(
            |loans::Troubled { date, loan, full_bonus, .. }| {
                // Loans that are only late must not hide those that endanger lenders.
                let state = if full_bonus.is_some() { "" } else { ", undercollateralized" };
                let about = format!("{} due at {date}{state}", tick.symbol(&loan.asset));
                ((about, loan.borrower.into_string()), loan.late_after.unwrap_or(u64::MAX).min(tick.now))
            },
        );
        metrics.set(gauges::TROUBLED_LOANS, &[], found.len());
        Ok(self.lasting(found.collect(), tick.now))
    }

    /// One alert for all loans of an asset and a maturity, because a crash hits many at once.
    fn lasting(&mut self, troubled: Troubled, now: u64) -> Vec<Alert> {
        let before = std::mem::replace(&mut self.troubled, troubled);
        let mut counts = BTreeMap::<&str, usize>::new();
        for (loan @ (about, _), since) in &mut self.troubled {
            *since = before.get(loan).copied().unwrap_or(*since);
            if now.saturating_sub(*since) >= MAX_TROUBLE {
                *counts.entry(about).or_default() += 1;
            }
        }
        let text = |count| format!("nobody has liquidated {count} of these loans for over {MAX_TROUBLE} s");
        counts
            .into_iter()
            .map(|(about, count)| {
                Alert::new(AlertKind::Loan, about, text(count)).hidden_by_any(AlertKind::Unpriced)
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_loan_that_stays_liquidatable_for_five_minutes_is_an_alert() {
        let mut watch = Liquidations::default();
        let mut alerts = |borrowers: &[&str], now| {
            let troubled = borrowers.iter().map(|borrower| (("BTC".to_string(), borrower.to_string()), now));
            watch.lasting(troubled.collect(), now).into_iter().map(|alert| alert.text).collect::<Vec<_>>()
        };
        assert!(alerts(&["ada", "bo"], 100).is_empty());
        assert!(alerts(&["ada"], 399).is_empty());
        let [text] = &alerts(&["ada", "bo"], 400)[..] else { panic!("one alert") };
        assert!(text.starts_with("nobody has liquidated 1 of"), "{text}");
        assert!(alerts(&[], 500).is_empty());
    }
}
