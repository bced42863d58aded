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

use futures_util::FutureExt;
use futures_util::future::{LocalBoxFuture, join_all, ready};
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
        let Self { channels, proposals, .. } = self;
        let governance = async {
            let of_dao = if_deployed(tick, "governance", "proposals", proposals.of_dao(tick, metrics)).await;
            [of_dao, if_deployed(tick, "bond", "chain proposals", proposals.of_chain(tick)).await].concat()
        };
        let checks = [
            check("recovery", treasury::recovery(tick, metrics)),
            check("coverage", treasury::coverage(tick, metrics)),
            check("foreign coins", channels.foreign_coins(tick, metrics)),
            governance.boxed_local(),
        ];
        join_all(checks).await.concat()
    }

    /// What feeders, keepers and the guardian must look after.
    async fn of_operations(&mut self, tick: Tick<'_>, metrics: &Metrics) -> Vec<Alert> {
        let Self { liquidations, proposals, reports, channels, queue } = self;
        let checks = [
            check("congestion", congestion::alerts(tick)),
            check("prices", prices::alerts(tick, metrics)),
            reports.alerts(tick).boxed_local(),
            pauses::alerts(tick, contracts(tick), metrics).boxed_local(),
            check("mint limits", treasury::mint_limits(tick, metrics)),
            check("redemptions", treasury::redemptions(tick)),
            check("queue", treasury::queue(tick, queue)),
            check("loans", liquidations.alerts(tick, metrics)),
            if_deployed(tick, "bridge", "bridge", channels.bridge(tick, metrics)),
            if_deployed(tick, "bond", "votes", proposals.votes(tick, metrics)),
        ];
        join_all(checks).await.concat()
    }
}

/// A check that can run beside others.
type Check<'a> = LocalBoxFuture<'a, Vec<Alert>>;

fn check<'a>(about: &'a str, found: impl Future<Output = Result<Vec<Alert>>> + 'a) -> Check<'a> {
    found.map(move |found| or_unanswered(about, found)).boxed_local()
}

fn if_deployed<'a>(
    tick: Tick<'_>,
    contract: &str,
    about: &'a str,
    found: impl Future<Output = Result<Vec<Alert>>> + 'a,
) -> Check<'a> {
    if tick.has(contract) { check(about, found) } else { ready(vec![]).boxed_local() }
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
