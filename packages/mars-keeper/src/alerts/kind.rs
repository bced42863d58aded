//! The kinds of alert, and how each is treated.

use serde::{Deserialize, Serialize};
use strum::{Display, EnumString, IntoStaticStr, VariantArray};

pub const MINUTE: u64 = 60;
pub const HOUR: u64 = 3_600;

/// Their names are in notices, in labels of metrics and in the record of open alerts, so they must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Display, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum AlertKind {
    Backing,
    Balance,
    Client,
    Congestion,
    Coverage,
    Escrow,
    EscrowFrozen,
    EscrowUnchecked,
    Feeders,
    FreezeUnchecked,
    Grant,
    Guard,
    Invariant,
    Job,
    LightProposal,
    Liquidation,
    Loan,
    LoanDue,
    LoanHealth,
    Metrics,
    MintLimit,
    Node,
    Notes,
    Pause,
    PauseEnding,
    Price,
    Proposal,
    Queue,
    Recovery,
    RecoveryTimer,
    Redemptions,
    Report,
    Role,
    RouteBurns,
    RouteDeficit,
    RouteSurplus,
    RouteUnchecked,
    RouteUnwatched,
    Source,
    SpeedLimit,
    Spending,
    Spike,
    Transit,
    Unanswered,
    Unpriced,
    Vote,
}

impl AlertKind {
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub fn rules(self) -> Rules {
        match self {
            Self::Backing => CRITICAL,
            Self::Balance => WARNING,
            Self::Client => WARNING,
            Self::Congestion => WARNING,
            Self::Coverage => WARNING,
            Self::Escrow => CRITICAL,
            Self::EscrowFrozen => CRITICAL,
            Self::EscrowUnchecked => WARNING,
            Self::Feeders => WARNING,
            Self::FreezeUnchecked => WARNING,
            Self::Grant => CRITICAL,
            Self::Guard => CRITICAL,
            Self::Invariant => CRITICAL,
            Self::Job => WARNING,
            Self::LightProposal => WARNING.recorded().lasting().harmless_to_holders(),
            Self::Liquidation => CRITICAL,
            Self::Loan => WARNING,
            Self::LoanDue => WARNING.lasting(),
            Self::LoanHealth => WARNING.lasting(),
            Self::Metrics => WARNING,
            Self::MintLimit => WARNING,
            Self::Node => CRITICAL,
            Self::Notes => WARNING.lasting(),
            Self::Pause => CRITICAL.recorded(),
            Self::PauseEnding => CRITICAL.recorded().harmless_to_holders(),
            Self::Price => CRITICAL,
            Self::Proposal => WARNING.recorded().lasting(),
            Self::Queue => WARNING,
            Self::Recovery => CRITICAL.recorded(),
            Self::RecoveryTimer => CRITICAL,
            Self::Redemptions => CRITICAL,
            Self::Report => CRITICAL,
            Self::Role => CRITICAL,
            Self::RouteBurns => CRITICAL.found_after(10 * MINUTE),
            Self::RouteDeficit => CRITICAL.found_after(10 * MINUTE),
            Self::RouteSurplus => WARNING.found_after(6 * HOUR),
            Self::RouteUnchecked => CRITICAL.found_after(10 * MINUTE),
            Self::RouteUnwatched => CRITICAL,
            Self::Source => WARNING,
            Self::SpeedLimit => CRITICAL,
            Self::Spending => WARNING,
            Self::Spike => CRITICAL,
            Self::Transit => WARNING.found_after(15 * MINUTE).harmless_to_holders(),
            Self::Unanswered => WARNING,
            Self::Unpriced => CRITICAL,
            Self::Vote => CRITICAL.found_after(HOUR),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    Warning,
    /// Somebody should be woken.
    Critical,
}

/// Times are in seconds.
#[derive(Clone, Copy)]
pub struct Rules {
    pub severity: Severity,
    /// For how long the condition must be gone, so that one which comes and goes is a single alert.
    pub quiet_period: u64,
    /// How long its check needs to find the condition again after a restart.
    pub found_after: u64,
    pub repeat_period: u64,
    /// Whether a holder's watcher reports it, if one of its checks finds it.
    pub concerns_holders: bool,
}

pub const WARNING: Rules = Rules {
    severity: Severity::Warning,
    quiet_period: 10 * MINUTE,
    found_after: 0,
    repeat_period: HOUR,
    concerns_holders: true,
};
const CRITICAL: Rules = Rules { severity: Severity::Critical, ..WARNING };

impl Rules {
    /// The chain records its end.
    fn recorded(self) -> Self {
        Self { quiet_period: 0, ..self }
    }

    /// It stays open for weeks.
    fn lasting(self) -> Self {
        Self { repeat_period: 24 * HOUR, ..self }
    }

    fn found_after(self, found_after: u64) -> Self {
        Self { found_after, ..self }
    }

    fn harmless_to_holders(self) -> Self {
        Self { concerns_holders: false, ..self }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn prometheus_calls_the_same_kinds_critical() {
        let rules = include_str!("../../../../deploy/monitoring/alerts.yml").split("- alert:");
        let rules = rules.filter(|rule| rule.contains("severity: critical") && !rule.contains("about="));
        let lists = rules.filter_map(|rule| rule.split_once("{kind=")?.1.split('"').nth(1));
        let critical = AlertKind::VARIANTS.iter().filter(|kind| kind.rules().severity == Severity::Critical);
        assert_eq!(
            BTreeSet::from_iter(lists.flat_map(|list| list.split('|'))),
            BTreeSet::from_iter(critical.map(|kind| kind.name()))
        );
    }

    #[test]
    fn the_manual_has_every_kind_under_its_name() {
        let manual = include_str!("../../../../docs/operate/alerts.md");
        for kind in AlertKind::VARIANTS {
            assert!(manual.contains(&format!("`{kind}`")), "{kind}");
        }
    }
}
