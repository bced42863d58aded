//! Follows each alert from its first notice to its last.

use std::io::{self, ErrorKind};
use std::path::Path;
use std::{fmt, fs};

use mars_client::io::atomic_file;
use serde::{Deserialize, Serialize};

use super::growth::Growth;
use super::kind::WARNING;
use super::{Alert, AlertKind, Severity};

/// The open alerts of one loop of checks, oldest first.
#[derive(Debug)]
pub struct Incidents {
    chain_id: String,
    open: Vec<Incident>,
}

#[derive(Debug)]
struct Incident {
    record: Record,
    /// When the operator last got a notice, or when this process took the alert over.
    sent: Option<u64>,
    growth: Growth,
    /// Whether the condition held when it was last checked.
    holds: bool,
    /// Since when every round has found it to be gone.
    quiet_since: Option<u64>,
    /// An earlier process raised it, and this one has not found it yet.
    is_inherited: bool,
}

/// An [`Alert`] as it is stored.
#[derive(Debug, Deserialize, Serialize)]
struct Record {
    /// A name, because the alerts of another release must end too, even if this one lacks their kind.
    kind: String,
    about: String,
    text: String,
    severity: Severity,
    hidden_by: Vec<String>,
}

/// What the operator's alert command receives.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct Notice {
    pub kind: String,
    about: String,
    text: String,
    severity: Severity,
    status: Status,
    chain_id: String,
    /// The same in all notices of an alert.
    key: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
enum Status {
    Firing,
    Resolved,
}

/// The line for the log.
impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.status {
            Status::Firing => write!(f, "alert: {} {}: {}", self.kind, self.about, self.text),
            Status::Resolved => write!(f, "resolved: {}", self.about),
        }
    }
}

impl Incidents {
    pub fn new(chain_id: &str) -> Self {
        Self { chain_id: chain_id.into(), open: vec![] }
    }

    /// Takes over the alerts that an earlier process left open, so that their end is announced.
    pub fn restore(&mut self, file: &Path) -> io::Result<()> {
        let records: Vec<Record> = match fs::read(file) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            bytes => serde_json::from_slice(&bytes?)?,
        };
        self.open.extend(
            records.into_iter().map(|record| Incident { is_inherited: true, ..Incident::new(record) }),
        );
        Ok(())
    }

    pub fn save(&self, file: &Path) -> io::Result<()> {
        let records: Vec<&Record> = self.open.iter().map(|incident| &incident.record).collect();
        file.parent().map_or(Ok(()), fs::create_dir_all)?;
        atomic_file::replace(file, &serde_json::to_vec(&records)?, 0o600)
    }

    /// Takes in a round of checks. `found` is none if they could not run.
    pub fn update(&mut self, now: u64, found: Option<&[Alert]>) {
        for Incident { record, sent, holds, quiet_since, is_inherited, growth } in &mut self.open {
            if quiet_since.is_some() {
                growth.was_gone();
            }
            *sent = sent.or(is_inherited.then_some(now));
            let is_visible = found.is_some_and(|found| !found.iter().any(|alert| record.is_hidden_by(alert)));
            *holds &= !is_visible;
            *quiet_since = is_visible.then(|| quiet_since.unwrap_or(now));
        }
        for alert in found.unwrap_or_default().iter().filter(|alert| !alert.is_silent) {
            let incident =
                Incident { growth: Growth::new(alert.sizes.clone()), ..Incident::new(alert.clone().into()) };
            match self
                .open
                .iter_mut()
                .find(|open| open.record.kind == alert.kind.name() && open.record.about == alert.about)
            {
                Some(open) => {
                    let has_grown =
                        open.growth.follow(&alert.sizes, now.saturating_sub(open.sent.unwrap_or(now)));
                    let sent = open.sent.filter(|_| !alert.has_news && !has_grown && !open.is_inherited);
                    *open = Incident { sent, growth: std::mem::take(&mut open.growth), ..incident };
                }
                None => self.open.push(incident),
            }
        }
    }

    /// The kind and subject of each alert whose condition held when it was last checked.
    pub fn active(&self) -> Vec<[String; 2]> {
        let active = self.open.iter().filter(|open| open.holds);
        active.map(|Incident { record, .. }| [record.kind.clone(), record.about.clone()]).collect()
    }

    /// The notices to send, bad news first. Each stays due until it is [delivered](Self::delivered).
    pub fn due(&self, now: u64) -> Vec<Notice> {
        let notice = |open: &Incident| Some(open.record.notice(open.due(now)?, &self.chain_id));
        let mut due: Vec<Notice> = self.open.iter().filter_map(notice).collect();
        due.sort_by_key(|notice| notice.status);
        due
    }

    pub fn delivered(&mut self, notice: &Notice, now: u64) {
        let is_meant = |open: &Incident| open.record.key(&self.chain_id) == notice.key;
        match notice.status {
            Status::Firing => {
                for open in self.open.iter_mut().filter(|open| is_meant(open)) {
                    open.sent = Some(now);
                    open.growth.announced();
                }
            }
            Status::Resolved => self.open.retain(|open| !is_meant(open)),
        }
    }
}

impl Incident {
    fn new(record: Record) -> Self {
        Self {
            record,
            sent: None,
            growth: Growth::default(),
            holds: true,
            quiet_since: None,
            is_inherited: false,
        }
    }

    fn due(&self, now: u64) -> Option<Status> {
        let rules = self.record.kind.parse().map_or(WARNING, AlertKind::rules);
        let quiet_period = rules.quiet_period + if self.is_inherited { rules.found_after } else { 0 };
        let has_passed = |since: u64, seconds| now.saturating_sub(since) >= seconds;
        match (self.quiet_since, self.sent) {
            (Some(since), _) if has_passed(since, quiet_period) => Some(Status::Resolved),
            (_, None) => Some(Status::Firing),
            (_, Some(sent)) if self.holds && has_passed(sent, rules.repeat_period) => Some(Status::Firing),
            _ => None,
        }
    }
}

impl From<Alert> for Record {
    fn from(Alert { kind, about, text, severity, hidden_by, .. }: Alert) -> Self {
        Self { kind: kind.to_string(), about, text, severity, hidden_by }
    }
}

impl Record {
    fn key(&self, chain_id: &str) -> String {
        format!("{chain_id}/{}/{}", self.kind, self.about)
    }

    fn is_hidden_by(&self, alert: &Alert) -> bool {
        let is_named = self.hidden_by.iter().any(|name| alert.is_named(name));
        alert.kind == AlertKind::Node || (is_named && !alert.not_hiding.contains(&self.about))
    }

    fn notice(&self, status: Status, chain_id: &str) -> Notice {
        let Self { kind, about, text, .. } = self;
        let (kind, about, text) = match status {
            Status::Firing => (kind.clone(), about.clone(), text.clone()),
            // A program that reads only these three fields must not take the end for another alert of the kind.
            Status::Resolved => {
                ("resolved".into(), format!("{kind} {about}"), format!("this has ended: {text}"))
            }
        };
        Notice {
            kind,
            about,
            text: super::abridged(text),
            severity: self.severity,
            status,
            chain_id: chain_id.into(),
            key: self.key(chain_id),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::alerts::kind::{HOUR, MINUTE};
    use crate::watch::or_unanswered;

    const NONE: [&str; 0] = [];

    fn alert(kind: &str) -> Alert {
        Alert::new(kind.parse().unwrap(), "x", "why")
    }

    /// Runs a round, delivers its notices, and returns their lines of the log.
    fn round(incidents: &mut Incidents, minute: u64, found: &[Alert]) -> Vec<String> {
        incidents.update(minute * MINUTE, Some(found));
        let due = incidents.due(minute * MINUTE);
        due.iter().for_each(|notice| incidents.delivered(notice, minute * MINUTE));
        due.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn a_condition_that_comes_and_goes_is_one_alert() {
        let incidents = &mut Incidents::new("c");
        let mut log = vec![];
        for minute in 0..40 {
            let found = [0, 3, 9, 19, 35].contains(&minute).then(|| alert("coverage"));
            log.extend(
                round(incidents, minute, found.as_slice()).iter().map(|line| format!("{minute} {line}")),
            );
        }
        assert_eq!(log, ["0 alert: coverage x: why", "30 resolved: coverage x", "35 alert: coverage x: why"]);
    }

    #[test]
    fn an_alert_and_its_end_both_fit_a_pager() {
        let mut incidents = Incidents::new("c");
        incidents.update(0, Some(&[Alert::new(AlertKind::Coverage, "x", "y".repeat(2_000))]));
        for status in [Status::Firing, Status::Resolved] {
            assert_eq!(incidents.open[0].record.notice(status, "c").text.len(), 1_000);
        }
    }

    #[test]
    fn alerts_are_repeated_every_hour_and_proposals_every_day() {
        let incidents = &mut Incidents::new("c");
        let found = ["pause", "proposal", "light_proposal", "pause"].map(alert);
        assert_eq!([0, 59, 60, 1_440].map(|minute| round(incidents, minute, &found).len()), [3, 0, 1, 3]);
        assert_eq!(round(incidents, 1_441, &[]).len(), 3, "the chain records their end");
    }

    #[test]
    fn news_does_not_wait_for_the_next_repeat() {
        let incidents = &mut Incidents::new("c");
        let found = [alert("proposal"), alert("proposal").with_news(), alert("proposal")];
        assert_eq!(found.map(|alert| round(incidents, 0, &[alert]).len()), [1, 1, 0]);
    }

    #[test]
    fn an_outage_neither_ends_nor_resends_an_alert() {
        let incidents = &mut Incidents::new("c");
        round(incidents, 0, &[alert("pause")]);
        assert_eq!(round(incidents, 1, &[alert("node")]), ["alert: node x: why"]);
        incidents.update(20 * MINUTE, None);
        assert_eq!((incidents.due(20 * MINUTE), incidents.active().len()), (vec![], 2));
        assert_eq!(round(incidents, 30, &[alert("pause")]), NONE);
        incidents.update(35 * MINUTE, None);
        assert_eq!(incidents.active(), [["pause", "x"]]);
        assert_eq!(round(incidents, 40, &[alert("pause")]), NONE);
        assert_eq!(round(incidents, 50, &[alert("pause")]), ["resolved: node x"]);
    }

    #[test]
    fn a_failed_check_keeps_only_its_own_alerts_open() {
        let incidents = &mut Incidents::new("c");
        let found = [("a/b", "pause"), ("a", "proposal")]
            .map(|(check, kind)| or_unanswered(check, Ok(vec![alert(kind)])));
        round(incidents, 0, &found.concat());
        let failed = [Alert::new(AlertKind::Unanswered, "a/b", "timeout")];
        assert_eq!(round(incidents, 1, &failed), ["alert: unanswered a/b: timeout", "resolved: proposal x"]);
        assert_eq!(round(incidents, 2, &[]), ["resolved: pause x"]);
    }

    #[test]
    fn both_notices_have_one_key_and_stay_due_until_they_are_delivered() {
        let incidents = &mut Incidents::new("mars-1");
        incidents.update(0, Some(&[alert("unpriced")]));
        incidents.update(MINUTE, Some(&[]));
        let notice = |kind, about, text, status| {
            json!([{"kind": kind, "about": about, "text": text, "status": status, "severity": "critical",
                "chain_id": "mars-1", "key": "mars-1/unpriced/x"}])
        };
        assert_eq!(json!(incidents.due(MINUTE)), notice("unpriced", "x", "why", "firing"));
        round(incidents, 2, &[]);
        assert_eq!(
            json!(incidents.due(HOUR)),
            notice("resolved", "unpriced x", "this has ended: why", "resolved")
        );
        assert_eq!([61, 62].map(|minute| round(incidents, minute, &[]).len()), [1, 0]);
    }

    #[test]
    fn a_stored_alert_of_an_unknown_kind_ends_like_any_other() {
        let record =
            |kind| json!({"kind": kind, "about": "x", "text": "why", "severity": "warning", "hidden_by": []});
        let (file, incidents) = (tempfile::NamedTempFile::new().unwrap(), &mut Incidents::new("c"));
        fs::write(&file, json!(["retired", "vote"].map(record)).to_string()).unwrap();
        incidents.restore(file.path()).unwrap();
        let log = [0, 10, 69, 70].map(|minute| round(incidents, minute, &[]).concat());
        assert_eq!(log, ["", "resolved: retired x", "", "resolved: vote x"]);
    }

    #[test]
    fn the_next_process_ends_what_it_does_not_find_again() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("alerts/protocol.json");
        let [first, second] = &mut ["c"; 2].map(Incidents::new);
        first.restore(&file).unwrap();
        round(first, 0, &["pause", "job", "transit"].map(alert));
        first.save(&file).unwrap();
        second.restore(&file).unwrap();
        assert_eq!(round(second, 100, &[]), ["resolved: pause x"]);
        assert_eq!(round(second, 115, &[]), ["resolved: job x"]);
        assert_eq!(round(second, 116, &[alert("transit")]), ["alert: transit x: why"]);
    }
}
