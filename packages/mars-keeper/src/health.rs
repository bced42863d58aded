//! What is wrong with the keeper's own work: its prices, its reports and its jobs.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::alerts::{Alert, AlertKind};
use crate::jobs::Job;

/// Seconds without a price from a source.
const MAX_SILENCE: u64 = 300;
/// Seconds without a price on which the sources of an asset agree.
const MAX_UNPRICED: u64 = 60;
/// Seconds since the last report of an asset.
const MAX_REPORT_AGE: u64 = 90;
/// Failed rounds in a row that raise an alert. One may be a lost race.
const MIN_FAILURES: u32 = 2;

/// Updated by the loops for prices and jobs, and read by the one for alerts.
#[derive(Debug, Default)]
pub struct Health {
    sources: Outages,
    prices: Outages,
    /// Time of the last report by asset and feeder.
    reports: RefCell<BTreeMap<String, u64>>,
    /// Assets and feeders whose reports the oracle does not accept.
    unlisted: RefCell<BTreeSet<String>>,
    /// The number of failed rounds in a row, and the latest error.
    failing: RefCell<BTreeMap<Job, (u32, String)>>,
    /// What the guard has found, whether or not it could pause.
    pub dangers: RefCell<Vec<Alert>>,
    /// The backing assets for which the guard has no sources.
    pub unguarded: RefCell<Vec<Alert>>,
}

/// Current price outages, each with its start time and latest cause.
#[derive(Debug, Default)]
struct Outages(RefCell<BTreeMap<String, (u64, String)>>);

impl Outages {
    /// Returns a line for the log if an outage begins, ends, or gets another cause.
    fn note(&self, name: String, cause: Option<String>, now: u64) -> Option<String> {
        let mut all = self.0.borrow_mut();
        let before = all.remove(&name);
        let Some(cause) = cause else { return before.map(|_| format!("{name}: there is a price again")) };
        // Ages and prices in a cause change all the time.
        let words = |text: &str| text.replace(|c: char| !c.is_alphabetic(), "");
        let is_news = before.as_ref().is_none_or(|(_, known)| words(known) != words(&cause));
        let line = is_news.then(|| format!("{name}: no price: {cause}"));
        all.insert(name, (before.map_or(now, |(since, _)| since), cause));
        line
    }

    fn alerts(&self, kind: AlertKind, max: u64, now: u64) -> Vec<Alert> {
        let alert = |(name, (since, cause)): (&String, &(u64, String))| {
            let age = now.saturating_sub(*since);
            (age > max).then(|| Alert::new(kind, name, format!("no price for {age} s: {cause}")))
        };
        self.0.borrow().iter().filter_map(alert).collect()
    }
}

impl Health {
    /// Records a source's success or failure. Returns a log line if its status has changed.
    pub fn source(&self, name: String, cause: Option<String>, now: u64) -> Option<String> {
        self.sources.note(name, cause, now)
    }

    /// Like [`Health::source`], for all sources of an asset together.
    pub fn price(&self, name: String, cause: Option<String>, now: u64) -> Option<String> {
        self.prices.note(name, cause, now)
    }

    /// Without a report, the time counts from when that was first seen.
    pub fn report(&self, name: String, time: Option<u64>, now: u64) {
        let mut reports = self.reports.borrow_mut();
        let known = reports.entry(name).or_insert(now);
        *known = time.unwrap_or(*known);
    }

    /// For an asset that no longer needs reports.
    pub fn forget_reports(&self, asset: &str) {
        let prefix = format!("{asset} by ");
        self.reports.borrow_mut().retain(|name, _| !name.starts_with(&prefix));
        self.unlisted.borrow_mut().retain(|name| !name.starts_with(&prefix));
    }

    pub fn role(&self, name: String, is_listed: bool) {
        if is_listed {
            self.unlisted.borrow_mut().remove(&name);
        } else {
            self.reports.borrow_mut().remove(&name);
            self.unlisted.borrow_mut().insert(name);
        }
    }

    pub fn job(&self, job: Job, error: Option<String>) {
        let mut failing = self.failing.borrow_mut();
        let rounds = failing.remove(&job).map_or(0, |(rounds, _)| rounds);
        failing.extend(error.map(|error| (job, (rounds.saturating_add(1), error))));
    }

    pub fn alerts(&self, now: u64) -> Vec<Alert> {
        let age = |since: u64| now.saturating_sub(since);
        let silent = self.sources.alerts(AlertKind::Source, MAX_SILENCE, now).into_iter();
        let unpriced = self.prices.alerts(AlertKind::Price, MAX_UNPRICED, now);
        let reports = self.reports.borrow();
        let reports = reports.iter().filter(|(_, time)| age(**time) > MAX_REPORT_AGE);
        let reports = reports.map(|(asset, time)| {
            Alert::new(AlertKind::Report, asset, format!("there has been no report for {} s", age(*time)))
        });
        let unlisted = self.unlisted.borrow();
        let unlisted = unlisted
            .iter()
            .map(|name| Alert::new(AlertKind::Role, name, "the oracle does not list this feeder"));
        let failing = self.failing.borrow();
        let failing = failing.iter().filter(|(_, (rounds, _))| *rounds >= MIN_FAILURES);
        let failing = failing.map(|(job, (_, error))| Alert::new(AlertKind::Job, job.to_string(), error));
        let dangers = self.dangers.borrow().clone().into_iter().chain(self.unguarded.borrow().clone());
        dangers.chain(failing).chain(silent).chain(unpriced).chain(reports).chain(unlisted).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_job_that_fails_twice_in_a_row_is_an_alert() {
        let health = Health::default();
        let alerts = [true, false, true, true, false].map(|fails| {
            health.job(Job::Guard, fails.then(|| "no grant".into()));
            health.alerts(0).len()
        });
        assert_eq!(alerts, [0, 0, 0, 1, 0]);
    }

    #[test]
    fn silence_counts_from_its_beginning() {
        let health = Health::default();
        for now in [100, 200, 400] {
            let logged = health.source("BTC from a".into(), Some(format!("{now} s old")), now);
            assert_eq!(logged.is_some(), now == 100);
        }
        assert_eq!(health.alerts(400), []);
        assert_eq!(
            health.alerts(401),
            [Alert::new(AlertKind::Source, "BTC from a", "no price for 301 s: 400 s old")]
        );
        health.source("BTC from a".into(), None, 402);
        health.source("BTC from a".into(), Some("down".into()), 403);
        assert_eq!(health.alerts(403), []);
    }

    #[test]
    fn a_feeder_that_lost_its_role_is_not_called_late() {
        let health = Health::default();
        health.report("XMS by mars1a".into(), Some(1_000), 1_010);
        health.role("XMS by mars1a".into(), false);
        assert_eq!(
            health.alerts(2_000).iter().map(|alert| alert.kind).collect::<Vec<_>>(),
            [AlertKind::Role]
        );
        health.role("XMS by mars1a".into(), true);
        assert_eq!(health.alerts(2_000), []);
    }

    #[test]
    fn a_report_is_old_after_ninety_seconds() {
        let health = Health::default();
        health.report("XMS by mars1a".into(), Some(1_000), 1_010);
        health.report("BTC by mars1a".into(), None, 1_000);
        health.report("BTC by mars1a".into(), None, 1_080);
        assert_eq!(health.alerts(1_091).len(), 2, "also one that was never made");
        assert_eq!(health.alerts(1_090), []);
        assert_eq!(health.alerts(1_091)[0].kind, AlertKind::Report);
    }
}
