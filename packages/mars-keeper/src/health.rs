//! Price sources that do not respond, and feeders that do not report.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::alerts::Alert;

/// Seconds without a price from a source.
const MAX_SILENCE: u64 = 300;
/// Seconds since the last report of an asset.
const MAX_REPORT_AGE: u64 = 90;

/// Updated by the loop for prices, and read by the one for alerts.
#[derive(Debug, Default)]
pub struct Health {
    /// Sources that do not respond, with the time of the first failure.
    silent: RefCell<BTreeMap<String, u64>>,
    /// Time of the last report by asset and feeder.
    reports: RefCell<BTreeMap<String, u64>>,
    /// Assets and feeders whose reports the oracle does not accept.
    unlisted: RefCell<BTreeSet<String>>,
}

impl Health {
    pub fn source(&self, name: String, works: bool, now: u64) {
        let mut silent = self.silent.borrow_mut();
        match works {
            true => drop(silent.remove(&name)),
            false => {
                silent.entry(name).or_insert(now);
            }
        }
    }

    pub fn report(&self, name: String, time: u64) {
        self.reports.borrow_mut().insert(name, time);
    }

    pub fn role(&self, name: String, is_listed: bool) {
        if is_listed {
            self.unlisted.borrow_mut().remove(&name);
        } else {
            self.reports.borrow_mut().remove(&name);
            self.unlisted.borrow_mut().insert(name);
        }
    }

    pub fn alerts(&self, now: u64) -> Vec<Alert> {
        let age = |since: u64| now.saturating_sub(since);
        let (silent, reports) = (self.silent.borrow(), self.reports.borrow());
        let silent = silent.iter().filter(|(_, since)| age(**since) > MAX_SILENCE);
        let silent = silent.map(|(source, since)| {
            Alert::new("source", source, format!("it has given no price for {} s", age(*since)))
        });
        let reports = reports.iter().filter(|(_, time)| age(**time) > MAX_REPORT_AGE);
        let reports = reports.map(|(asset, time)| {
            Alert::new("report", asset, format!("the last report is {} s old", age(*time)))
        });
        let unlisted = self.unlisted.borrow();
        let unlisted =
            unlisted.iter().map(|name| Alert::new("role", name, "the oracle does not list this feeder"));
        silent.chain(reports).chain(unlisted).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn silence_counts_from_its_beginning() {
        let health = Health::default();
        for now in [100, 200, 400] {
            health.source("BTC from a".into(), false, now);
        }
        assert_eq!(health.alerts(400), []);
        assert_eq!(health.alerts(401)[0].about, "BTC from a");
        health.source("BTC from a".into(), true, 402);
        health.source("BTC from a".into(), false, 403);
        assert_eq!(health.alerts(403), []);
    }

    #[test]
    fn a_feeder_that_lost_its_role_is_not_called_late() {
        let health = Health::default();
        health.report("XMS by mars1a".into(), 1_000);
        health.role("XMS by mars1a".into(), false);
        assert_eq!(health.alerts(2_000).iter().map(|alert| alert.kind).collect::<Vec<_>>(), ["role"]);
        health.role("XMS by mars1a".into(), true);
        assert_eq!(health.alerts(2_000), []);
    }

    #[test]
    fn a_report_is_old_after_ninety_seconds() {
        let health = Health::default();
        health.report("XMS by mars1a".into(), 1_000);
        assert_eq!(health.alerts(1_090), []);
        assert_eq!(health.alerts(1_091)[0].kind, "report");
    }
}
