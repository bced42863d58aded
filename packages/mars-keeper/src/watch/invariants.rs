//! Contracts whose accounts do not add up.

use mars_client::Result;
use mars_client::protocol::invariants::{self, Audit};
use mars_types::Invariant;

use super::{contracts, or_unanswered};
use crate::alerts::{Alert, AlertKind};
use crate::gauges;
use crate::metrics::Metrics;
use crate::tick::Tick;

/// Returns an alert for each invariant that does not hold.
pub async fn violations(tick: Tick<'_>, metrics: &Metrics) -> Vec<Alert> {
    let (mut found, mut complete) = (vec![], vec![]);
    // One at a time, because a node can need seconds for each, and price reports must not wait behind them all.
    for contract in contracts(tick) {
        let audit = invariants::audit(tick.mars, contract).await;
        complete.push((contract, u8::from(audit.as_ref().is_ok_and(|audit| audit.gap.is_none()))));
        found.extend(alerts(contract, audit));
    }
    metrics.replace(gauges::INVARIANTS_COMPLETE, complete);
    found
}

fn alerts(contract: &str, audit: Result<Audit>) -> Vec<Alert> {
    let check = format!("invariants of {contract}");
    let about = |law: &Invariant| format!("{contract} {}", law.name);
    let found = audit.map(|Audit { invariants, gap }| {
        let broken = invariants.iter().filter(|law| !law.holds).map(|law| {
            let text = format!("{} {} {} does not hold", law.left, law.relation, law.right);
            Alert::new(AlertKind::Invariant, about(law), text)
        });
        let partial = gap.map(|gap| {
            let text = format!("only partly checked: {}; not checked: {gap}", gap.scope());
            let decided = invariants.iter().filter(|law| !gap.weakens(&law.name)).map(about);
            // An earlier failure of the check itself must be able to end too.
            let alert =
                Alert::new(AlertKind::Unanswered, &check, text).not_hiding(decided.chain([check.clone()]));
            if gap.is_expected() { alert.silent() } else { alert }
        });
        broken.chain(partial).collect()
    });
    or_unanswered(&check, found)
}

#[cfg(test)]
mod tests {
    use mars_client::Error;
    use mars_client::protocol::invariants::Gap;
    use serde_json::json;

    use super::*;
    use crate::alerts::Incidents;

    const SUPPLY: &str = "balances_are_the_supply";
    const BACKED: &str = "coins_are_backed";

    fn found(names: &[&str], hold: bool, gap: Option<Gap>) -> Vec<Alert> {
        let invariants = names.iter().map(|name| Invariant::at_most(*name, 1, u8::from(hold))).collect();
        alerts("c", Ok(Audit { invariants, gap }))
    }

    /// The log of the rounds in these minutes.
    fn rounds(incidents: &mut Incidents, minutes: std::ops::Range<u64>, found: &[Alert]) -> Vec<String> {
        let mut log = vec![];
        for now in minutes.map(|minute| minute * 60) {
            incidents.update(now, Some(found));
            for notice in incidents.due(now) {
                incidents.delivered(&notice, now);
                log.push(notice.to_string());
            }
        }
        log
    }

    #[test]
    fn growth_is_quiet_but_a_failure_is_not() {
        let log = |found: Vec<Alert>| rounds(&mut Incidents::new("m"), 0..90, &found).concat();
        for gap in [Gap::Holders, Gap::Records(300), Gap::Pools { known: 4, count: 40 }, Gap::Proposals] {
            assert_eq!(log(found(&[BACKED], true, Some(gap))), "", "{gap}");
        }
        for (found, reason) in [
            (found(&[BACKED], false, Some(Gap::Holders)), "invariant c coins_are_backed: 1 <= 0"),
            (found(&[BACKED], true, Some(Gap::TokenOutOfGas)), "with fewer than 1000 holders"),
            (found(&[], true, Some(Gap::TreasuryOutOfGas)), "only partly checked: the totals"),
            (alerts("c", Err(Error::Internal("timeout".into()))), "timeout"),
        ] {
            assert_eq!(log(found).matches(reason).count(), 2, "{reason}");
        }
    }

    #[test]
    fn an_alert_ends_only_when_its_invariant_is_checked_in_full() {
        let pools = Gap::Pools { known: 4, count: 40 };
        for (gap, decided, weakened) in [
            (Gap::Holders, BACKED, None),
            (Gap::Proposals, "quorum_of_11_was_reached", None),
            (Gap::TreasuryOutOfGas, "reserve_is_held", Some("supply_was_minted_here")),
            (Gap::Records(10_000), "xms_is_held", Some("accounts_make_the_deposits")),
            (Gap::Records(10_000), "xms_is_held", Some("refunds_and_proceeds_are_held")),
            (pools, "shares_of_1_are_covered", Some("reserves_of_native:uusdc_are_held")),
        ] {
            let (incidents, open) = (&mut Incidents::new("m"), weakened.unwrap_or("left_out"));
            let mut resolved = |minutes, found: Vec<Alert>| -> Vec<String> {
                let log = rounds(incidents, minutes, &found);
                log.iter()
                    .filter_map(|line| line.strip_prefix("resolved: invariant c "))
                    .map(Into::into)
                    .collect()
            };
            resolved(0..1, found(&[decided, open], false, None));
            let part: Vec<&str> = weakened.into_iter().chain([decided]).collect();
            assert_eq!(resolved(1..200, found(&part, true, Some(gap))), [decided]);
            assert_eq!(resolved(200..220, found(&[decided, open], true, None)), [open]);
        }
    }

    #[test]
    fn of_the_alerts_that_0_20_stored_only_the_unchecked_one_lasts() {
        let record = |kind, about| {
            json!({"kind": kind, "about": about, "text": "why", "severity": "critical",
                "hidden_by": ["unanswered/invariants of c"]})
        };
        let supply = format!("c {SUPPLY}");
        let stored = json!([record("unanswered", "invariants of c"), record("invariant", supply.as_str())]);
        let (file, incidents) = (tempfile::NamedTempFile::new().unwrap(), &mut Incidents::new("m"));
        std::fs::write(&file, stored.to_string()).unwrap();
        incidents.restore(file.path()).unwrap();
        assert_eq!(
            rounds(incidents, 0..90, &found(&[BACKED], true, Some(Gap::Holders))),
            ["resolved: unanswered invariants of c".to_string(), format!("alert: invariant {supply}: why")]
        );
        assert_eq!(incidents.active(), [["invariant", supply.as_str()]]);
    }
}
