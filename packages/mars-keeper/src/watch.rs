//! Checks of the protocol and its connections to other chains. A query that fails is an alert too, and does not
//! hide the other checks.

mod channels;
mod congestion;
mod escrows;
mod liquidations;
mod outlooks;
mod pauses;
mod prices;
mod proposals;
mod reports;
mod treasury;

use mars_client::queue::Standstill;
use mars_client::{Result, invariants};
use mars_types::Contract;

pub use self::escrows::Escrows;
use crate::alerts::Alert;
use crate::gauges;
use crate::jobs::View;
use crate::metrics::Metrics;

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
    /// Runs every check except those of the invariants and the escrows.
    pub async fn alerts(&mut self, view: View<'_>, metrics: &Metrics) -> Vec<Alert> {
        let mut alerts = or_unanswered("congestion", congestion::alerts(view).await);
        alerts.extend(or_unanswered("prices", prices::alerts(view, metrics).await));
        alerts.extend(self.reports.alerts(view).await);
        alerts.extend(pauses::alerts(view, metrics).await);
        alerts.extend(or_unanswered("recovery", treasury::recovery(view, metrics).await));
        alerts.extend(or_unanswered("coverage", treasury::coverage(view, metrics).await));
        alerts.extend(or_unanswered("mint limits", treasury::mint_limits(view, metrics).await));
        alerts.extend(or_unanswered("redemptions", treasury::redemptions(view).await));
        alerts.extend(or_unanswered("queue", treasury::queue(view, &mut self.queue).await));
        alerts.extend(or_unanswered("loans", self.liquidations.alerts(view, metrics).await));
        alerts.extend(or_unanswered("foreign coins", self.channels.foreign_coins(view, metrics).await));
        if view.has("bridge") {
            alerts.extend(or_unanswered("bridge", self.channels.bridge(view, metrics).await));
        }
        if view.has("governance") {
            alerts.extend(or_unanswered("proposals", self.proposals.of_dao(view, metrics).await));
        }
        if view.has("bond") {
            alerts.extend(or_unanswered("chain proposals", self.proposals.of_chain(view).await));
            alerts.extend(or_unanswered("votes", self.proposals.votes(view, metrics).await));
        }
        alerts
    }
}

/// Returns an alert for each invariant that does not hold.
pub async fn violations(view: View<'_>, metrics: &Metrics) -> Vec<Alert> {
    let mut alerts = vec![];
    for contract in contracts(view) {
        alerts.extend(or_unanswered(&format!("invariants of {contract}"), violated(view, contract).await));
    }
    let broken = alerts.iter().filter(|alert| alert.kind == "invariant").count();
    metrics.set(gauges::BROKEN_INVARIANTS, &[], broken);
    alerts
}

/// The alerts of a check, or one about its failure. While it fails, its earlier alerts stay open.
pub fn or_unanswered(about: &str, found: Result<Vec<Alert>>) -> Vec<Alert> {
    match found {
        Ok(alerts) => {
            alerts.into_iter().map(|alert| alert.hidden_by(format!("unanswered/{about}"))).collect()
        }
        Err(error) => vec![Alert::new("unanswered", about, error.to_string())],
    }
}

/// Names of the protocol's contracts on this network. LP tokens are not listed, each pool has its own.
fn contracts(view: View<'_>) -> impl Iterator<Item = &'static str> {
    let listed = Contract::ALL.into_iter().filter(|contract| *contract != Contract::Lp);
    listed.map(|contract| contract.info().key).filter(move |key| view.has(key))
}

async fn violated(view: View<'_>, contract: &str) -> Result<Vec<Alert>> {
    let invariants::Checked { invariants: all, scope, omits_some } =
        invariants::bounded(view.chain, view.network, contract).await?;
    // Alerts about the invariants that were left out must stay open.
    let partial = scope.filter(|_| omits_some).map(|scope| {
        Alert::new("unanswered", format!("invariants of {contract}"), format!("only partly checked: {scope}"))
    });
    let alerts = all.into_iter().filter(|law| !law.holds).map(|law| {
        let text = format!("{} {} {} does not hold", law.left, law.relation, law.right);
        Alert::new("invariant", format!("{contract} {}", law.name), text)
    });
    Ok(alerts.chain(partial).collect())
}
