//! What a route's verdicts add up to over time: a reason to pause, and alerts.

use std::fmt;

use mars_client::network::amount::decimal_text;

use super::audit::Verdict;
use super::error::{Result, RouteError};
use crate::alerts::{Alert, AlertKind};
use crate::guard::{FADE, ROUND};

/// Seconds after which a verdict no longer counts.
const MAX_AGE: u64 = 150;
/// Seconds without a verdict, or without a complete one, that raise an alert.
const MAX_SILENCE: u64 = 600;
/// Seconds for which a surplus may last.
const MAX_SURPLUS_AGE: u64 = 6 * 3_600;

#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Seconds for which a deficit must last.
    pub confirmation: u64,
    /// uusdm.
    pub max_surplus: u128,
    /// A past loss that nobody will refill, in uusdm.
    pub accepted_deficit: u128,
}

pub struct Standing {
    limits: Limits,
    latest: Option<Verdict>,
    /// The last error since that verdict.
    failure: Option<RouteError>,
    /// When the last verdict arrived, and the last without a caveat. Both begin at the start.
    judged_at: u64,
    complete_at: u64,
    seconds_in_deficit: u64,
    surplus_since: Option<u64>,
}

impl Standing {
    pub fn new(limits: Limits, now: u64) -> Self {
        Self {
            limits,
            latest: None,
            failure: None,
            judged_at: now,
            complete_at: now,
            seconds_in_deficit: 0,
            surplus_since: None,
        }
    }

    /// Takes in the outcome of a round.
    pub fn note(&mut self, outcome: Result<Option<Verdict>>, now: u64) {
        match outcome {
            Ok(None) => {}
            Err(why) => self.failure = Some(why),
            Ok(Some(verdict)) => {
                self.seconds_in_deficit = self.counted(&verdict, now);
                // Unpaid burns do not excuse a surplus, so that withheld returns raise this alert too.
                let covered = verdict.escrow.saturating_add(self.limits.accepted_deficit);
                let has_surplus = covered.saturating_sub(verdict.supply) > self.limits.max_surplus;
                self.surplus_since = has_surplus.then(|| self.surplus_since.unwrap_or(now));
                if verdict.caveat.is_none() {
                    self.complete_at = now;
                }
                (self.latest, self.failure, self.judged_at) = (Some(verdict), None, now);
            }
        }
    }

    /// A sound verdict only lowers the count, because a thief can hide a deficit briefly with an outbound transfer.
    fn counted(&self, verdict: &Verdict, now: u64) -> u64 {
        let elapsed = now.saturating_sub(self.judged_at);
        let Some(previous) = self.latest.as_ref().filter(|_| elapsed <= MAX_AGE) else { return 0 };
        // An outage counts as one round. If it counted as none, a flaky node could never confirm a deficit.
        let observed = if self.failure.is_none() && self.new_deficit(verdict) > 0 {
            elapsed
        } else {
            elapsed.min(ROUND)
        };
        match self.new_deficit(previous) {
            0 => self.seconds_in_deficit.saturating_sub(elapsed.div_ceil(FADE)),
            _ => self.seconds_in_deficit.saturating_add(observed).min(self.limits.confirmation + ROUND),
        }
    }

    /// Only a retired route may have a deficit. On any other, new senders would pay for the old loss.
    fn new_deficit(&self, verdict: &Verdict) -> u128 {
        let accepted = if verdict.is_retired { self.limits.accepted_deficit } else { 0 };
        verdict.deficit().saturating_sub(accepted)
    }

    /// The verdict in force, or why there is none.
    pub fn verdict(&self, now: u64) -> Result<&Verdict> {
        match (&self.failure, &self.latest) {
            (Some(why), _) => Err(why.clone()),
            (None, Some(verdict)) if now.saturating_sub(self.judged_at) <= MAX_AGE => Ok(verdict),
            _ => Err(RouteError::NoNewBlock),
        }
    }

    /// The verdict in force, if it is a reason to pause.
    pub fn confirmed_deficit(&self, now: u64) -> Option<&Verdict> {
        let has_lasted = self.seconds_in_deficit >= self.limits.confirmation;
        self.verdict(now).ok().filter(|verdict| has_lasted && self.new_deficit(verdict) > 0)
    }

    pub fn alerts(&self, about: &str, now: u64) -> Vec<Alert> {
        let age = |since: u64| now.saturating_sub(since);
        let verdict = match (self.verdict(now), age(self.judged_at)) {
            (Ok(verdict), _) => verdict,
            (Err(why), age @ MAX_SILENCE..) => {
                return vec![Alert::new(
                    AlertKind::RouteUnchecked,
                    about,
                    format!("no verdict for {age} s: {why}"),
                )];
            }
            (Err(_), _) => return vec![],
        };
        let alert =
            |kind, text: String| Alert::new(kind, about, text).hidden_by(AlertKind::RouteUnchecked, about);
        let mut alerts = vec![];
        if self.confirmed_deficit(now).is_some() {
            let size = [(0, self.new_deficit(verdict).into())];
            let deficit = alert(AlertKind::RouteDeficit, verdict.to_string()).sized(size.into());
            alerts.push(deficit.hidden_by(AlertKind::RouteBurns, about));
        }
        if let Some(why) = verdict.caveat.as_ref().filter(|_| age(self.complete_at) >= MAX_SILENCE) {
            alerts.push(alert(AlertKind::RouteBurns, format!("a theft could go unnoticed: {why}")));
        }
        if let Some(age @ MAX_SURPLUS_AGE..) = self.surplus_since.map(age) {
            let text = format!("the escrow has exceeded the supply for {} hours: {verdict}", age / 3_600);
            alerts.push(alert(AlertKind::RouteSurplus, text));
        }
        alerts
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let usdm = |amount: u128| decimal_text(amount.into(), 6);
        let [deficit, escrow, supply] = [self.deficit(), self.escrow, self.supply].map(usdm);
        if self.deficit() > 0 {
            write!(f, "{deficit} USDM is missing: ")?;
        }
        write!(f, "{escrow} USDM in escrow, for a supply of {supply}")?;
        match self.unpaid {
            Some(unpaid) => write!(f, " and unpaid burns of {}", usdm(unpaid)),
            None => write!(f, ", not counting unpaid burns"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Plays a round every ten seconds, and returns the kinds of alerts after the last. Rounds are `.` sound,
    /// `D` deficit, `S` surplus, `?` incomplete, `x` failed, or `-` without a new block.
    fn after(rounds: &str) -> String {
        let mut standing =
            Standing::new(Limits { confirmation: 60, max_surplus: 100, accepted_deficit: 0 }, 0);
        let mut now = 0;
        for round in rounds.chars() {
            let verdict = |supply, caveat| {
                Ok(Some(Verdict { supply, unpaid: Some(100), escrow: 500, is_retired: false, caveat }))
            };
            let outcome = match round {
                '.' => verdict(400, None),
                'D' => verdict(401, None),
                'S' => verdict(399, None),
                '?' => verdict(400, Some(RouteError::Searching(1))),
                'x' => Err(RouteError::Mars("down".into())),
                _ => Ok(None),
            };
            now += 10;
            standing.note(outcome, now);
        }
        standing.alerts("domain 1", now).iter().map(|alert| alert.kind.name()).collect()
    }

    #[test]
    fn a_deficit_must_be_seen_for_a_minute() {
        for rounds in ["DDDDDDD", "D-D-D-D", "DxDxDxDxDxDxD", "D.D.D.D.D.D.D.D.D"] {
            assert_eq!(after(rounds), "route_deficit", "{rounds}");
        }
        for rounds in ["...DDDDDD", "DDDDDDD.", "D---------", "DxxxxxxxxxD", &"......D".repeat(50)] {
            assert_eq!(after(rounds), "", "{rounds}");
        }
    }

    #[test]
    fn a_deficit_is_accepted_only_up_to_its_limit_and_on_a_retired_route() {
        let mut standing = Standing::new(Limits { confirmation: 0, max_surplus: 0, accepted_deficit: 70 }, 0);
        for (supply, is_retired, pauses) in [(70, true, false), (71, true, true), (70, false, true)] {
            standing.note(Ok(Some(Verdict { supply, is_retired, ..Verdict::default() })), 0);
            assert_eq!(standing.confirmed_deficit(0).is_some(), pauses);
        }
    }

    #[test]
    fn a_deficit_does_not_outlive_its_node() {
        for then in ["x".into(), "-".repeat(16), "x".repeat(15) + "D"] {
            assert_eq!(after(&format!("DDDDDDDD{then}")), "", "{then}");
        }
    }

    #[test]
    fn lasting_conditions_raise_alerts_until_they_end() {
        for (round, count, kind) in [
            ("x", 60, "route_unchecked"),
            ("-", 60, "route_unchecked"),
            ("?", 60, "route_burns"),
            ("S", 2_161, "route_surplus"),
        ] {
            assert_eq!(after(&round.repeat(count - 1)), "");
            assert_eq!(after(&round.repeat(count)), kind);
            assert_eq!(after(&(round.repeat(count) + "." + round)), "");
        }
        assert_eq!(after(&".".repeat(3_000)), "", "a surplus at the limit");
    }
}
