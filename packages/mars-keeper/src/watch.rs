//! Checks of the protocol and its connections to other chains. A query that fails is an alert too, and does not
//! hide the other checks.

mod account;
mod backing;
mod channels;
mod congestion;
mod escrows;
mod health_checks;
mod invariants;
mod liquidations;
mod pauses;
mod prices;
mod proposals;
mod reports;
mod treasury;

use mars_client::Result;
use mars_client::protocol::queue::Standstill;
use mars_types::Contract;

pub use self::backing::Backing;
pub use self::escrows::Escrows;
pub use self::invariants::violations;
use crate::alerts::{Alert, AlertKind};
use crate::metrics::Metrics;
use crate::tick::Tick;
use crate::watcher::Scope;

/// What the checks remember between rounds.
#[derive(Debug, Default)]
pub struct Watch {
    liquidations: liquidations::Liquidations,
    proposals: proposals::Proposals,
    reports: reports::Reports,
    channels: channels::Channels,
    queue: Standstill,
}

impl Watch {
    /// Runs every check of the scope except those of the invariants, the escrows and the backing's price.
    pub async fn alerts(&mut self, tick: Tick<'_>, scope: &Scope, metrics: &Metrics) -> Vec<Alert> {
        let mut alerts = self.of_usdm(tick, metrics).await;
        if scope.is_for_holder {
            alerts.extend(pauses::alerts(tick, ["treasury"], metrics).await);
            alerts.extend(or_unanswered("holdings", treasury::unpriced(tick).await));
            alerts.retain(|alert| alert.kind.rules().concerns_holders);
        } else {
            alerts.extend(self.of_operations(tick, metrics).await);
        }
        if let Some(account) = &scope.account {
            alerts.extend(or_unanswered("account", account::alerts(tick, account).await));
        }
        alerts
    }

    /// The backing of USDM, and those who could take it.
    async fn of_usdm(&mut self, tick: Tick<'_>, metrics: &Metrics) -> Vec<Alert> {
        let mut alerts = or_unanswered("recovery", treasury::recovery(tick, metrics).await);
        alerts.extend(or_unanswered("coverage", treasury::coverage(tick, metrics).await));
        alerts.extend(or_unanswered("foreign coins", self.channels.foreign_coins(tick, metrics).await));
        if tick.has("governance") {
            alerts.extend(or_unanswered("proposals", self.proposals.of_dao(tick, metrics).await));
        }
        if tick.has("bond") {
            alerts.extend(or_unanswered("chain proposals", self.proposals.of_chain(tick).await));
        }
        alerts
    }

    /// What feeders, keepers and the guardian must look after.
    async fn of_operations(&mut self, tick: Tick<'_>, metrics: &Metrics) -> Vec<Alert> {
        let mut alerts = or_unanswered("congestion", congestion::alerts(tick).await);
        alerts.extend(or_unanswered("prices", prices::alerts(tick, metrics).await));
        alerts.extend(self.reports.alerts(tick).await);
        alerts.extend(pauses::alerts(tick, contracts(tick), metrics).await);
        alerts.extend(or_unanswered("mint limits", treasury::mint_limits(tick, metrics).await));
        alerts.extend(or_unanswered("redemptions", treasury::redemptions(tick).await));
        alerts.extend(or_unanswered("queue", treasury::queue(tick, &mut self.queue).await));
        alerts.extend(or_unanswered("loans", self.liquidations.alerts(tick, metrics).await));
        if tick.has("bridge") {
            alerts.extend(or_unanswered("bridge", self.channels.bridge(tick, metrics).await));
        }
        if tick.has("bond") {
            alerts.extend(or_unanswered("votes", self.proposals.votes(tick, metrics).await));
        }
        alerts
    }
}

/// The alerts of a check, or one about its failure. While it fails, its earlier alerts stay open.
pub fn or_unanswered(about: &str, found: Result<Vec<Alert>>) -> Vec<Alert> {
    match found {
        Ok(alerts) => alerts.into_iter().map(|alert| alert.hidden_by(AlertKind::Unanswered, about)).collect(),
        Err(error) => vec![Alert::new(AlertKind::Unanswered, about, error.to_string())],
    }
}

/// Names of the protocol's contracts on this network. LP tokens are not listed, each pool has its own.
fn contracts(tick: Tick<'_>) -> impl Iterator<Item = &'static str> {
    let listed = Contract::ALL.into_iter().filter(|contract| *contract != Contract::Lp);
    listed.map(|contract| contract.info().key).filter(move |key| tick.has(key))
}
