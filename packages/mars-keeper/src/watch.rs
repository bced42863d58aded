//! Checks of the protocol and its connections to other chains. A query that fails is an alert too, and does not
//! hide the other checks.

use std::collections::{BTreeMap, BTreeSet};

use mars_client::ibc::Client;
use mars_client::{Result, invariants, pauses};
use mars_types::Contract;
use mars_types::bridge::{LanesResponse, PortResponse, QueryMsg as BridgeQuery};
use mars_types::treasury::{QueryMsg as TreasuryQuery, RecoveryResponse};

use crate::alerts::Alert;
use crate::jobs::{View, vote};
use crate::metrics::{Metrics, signed};
use crate::{foreign, loans};

/// A client that expires sooner needs a relayer, seconds.
const MIN_CLIENT_LIFE: u64 = 7 * 86_400;
/// A transfer that takes longer needs a relayer, seconds.
const MAX_TRANSIT: u64 = 900;
/// A loan that can be liquidated for longer needs a liquidator, seconds.
const MAX_TROUBLE: u64 = 300;
/// A vote that is missing for longer needs a keeper that casts it, seconds.
const MAX_UNCAST: u64 = 3_600;

/// Conditions that raise an alert if they persist, with the time each was first seen.
#[derive(Debug, Default)]
pub struct Watch {
    /// Loans that are late or short of collateral, by the subject of their alert and the borrower.
    troubled: BTreeMap<(String, String), u64>,
    /// The oldest pending transfer of each channel.
    oldest: BTreeMap<String, (u64, u64)>,
    /// Votes that a delegator has yet to cast, by their description.
    uncast: BTreeMap<String, u64>,
}

impl Watch {
    /// Returns the alerts about pauses, recovery, loans, votes and other chains.
    pub async fn alerts(&mut self, view: View<'_>, metrics: &Metrics) -> Vec<Alert> {
        let mut alerts = vec![];
        for contract in contracts(view) {
            alerts.extend(or_unanswered(&format!("pauses of {contract}"), paused(view, contract).await));
        }
        alerts.extend(or_unanswered("recovery", recovery(view).await));
        alerts.extend(or_unanswered("loans", self.loans(view).await));
        alerts.extend(or_unanswered("foreign coins", foreign_coins(view, metrics).await));
        if view.has("bridge") {
            alerts.extend(or_unanswered("bridge", self.bridge(view, metrics).await));
        }
        if view.has("bond") {
            let due = vote::due(view).await.map(|calls| calls.into_iter().map(|call| call.why).collect());
            alerts.extend(or_unanswered("votes", due.map(|due| self.overdue_votes(due, view.now))));
        }
        alerts
    }

    fn overdue_votes(&mut self, due: Vec<String>, now: u64) -> Vec<Alert> {
        self.uncast.retain(|vote, _| due.contains(vote));
        let is_overdue =
            |vote: &String| now.saturating_sub(*self.uncast.entry(vote.clone()).or_insert(now)) >= MAX_UNCAST;
        let text = "nobody has cast it for an hour; anyone can, with marsd tx delegator vote";
        due.into_iter().filter(is_overdue).map(|vote| Alert::new("vote", vote, text)).collect()
    }

    async fn loans(&mut self, view: View<'_>) -> Result<Vec<Alert>> {
        let found = loans::troubled(view).await?.into_iter().map(|loans::Troubled { date, loan, .. }| {
            (format!("{} due at {date}", view.symbol(&loan.asset)), loan.borrower.into_string())
        });
        Ok(self.lasting(found.collect(), view.now))
    }

    /// One alert for all loans of an asset and a maturity, because a crash hits many at once.
    fn lasting(&mut self, troubled: Vec<(String, String)>, now: u64) -> Vec<Alert> {
        let since = |loan: (String, String)| {
            let since = self.troubled.get(&loan).copied().unwrap_or(now);
            (loan, since)
        };
        self.troubled = troubled.into_iter().map(since).collect();
        let mut counts = BTreeMap::<&str, usize>::new();
        for ((about, _), _) in
            self.troubled.iter().filter(|(_, since)| now.saturating_sub(**since) >= MAX_TROUBLE)
        {
            *counts.entry(about).or_default() += 1;
        }
        let text = |count| {
            format!(
                "nobody has liquidated {count} of these loans for {MAX_TROUBLE} s; is there a price, and enough USDM?"
            )
        };
        counts.into_iter().map(|(about, count)| Alert::new("loan", about, text(count))).collect()
    }

    /// Checks the channels that have a lane. Anyone can open others.
    async fn bridge(&mut self, view: View<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
        let PortResponse { port_id } = view.ask("bridge", &BridgeQuery::Port {}).await?;
        let lanes: LanesResponse = view.ask("bridge", &BridgeQuery::Lanes {}).await?;
        let channels: BTreeSet<String> = lanes.lanes.into_iter().map(|lane| lane.channel).collect();
        let mut alerts = vec![];
        for channel in channels {
            alerts.extend(or_unanswered(&channel, self.channel(view, metrics, &port_id, &channel).await));
        }
        Ok(alerts)
    }

    async fn channel(
        &mut self,
        view: View<'_>,
        metrics: &Metrics,
        port: &str,
        id: &str,
    ) -> Result<Vec<Alert>> {
        let mut alerts = check_client(&view.chain.ibc_client(port, id).await?, view.now, metrics);
        let oldest = view.chain.ibc_in_flight(port, id).await?.first().copied();
        if let Some(seconds) = self.transit(id, oldest, view.now).filter(|seconds| *seconds > MAX_TRANSIT) {
            let text =
                format!("a transfer over {id} has been pending for {seconds} s; is a relayer running?");
            alerts.push(Alert::new("transit", id, text));
        }
        Ok(alerts)
    }

    /// Returns for how long the oldest transfer of a channel has been pending.
    fn transit(&mut self, channel: &str, oldest: Option<u64>, now: u64) -> Option<u64> {
        let Some(sequence) = oldest else {
            self.oldest.remove(channel);
            return None;
        };
        let (known, since) = *self.oldest.entry(channel.into()).or_insert((sequence, now));
        if known != sequence {
            self.oldest.insert(channel.into(), (sequence, now));
            return Some(0);
        }
        Some(now.saturating_sub(since))
    }
}

/// Returns an alert for each invariant that does not hold.
pub async fn violations(view: View<'_>, metrics: &Metrics) -> Vec<Alert> {
    let mut alerts = vec![];
    for contract in contracts(view) {
        alerts.extend(or_unanswered(&format!("invariants of {contract}"), violated(view, contract).await));
    }
    let broken = alerts.iter().filter(|alert| alert.kind == "invariant").count();
    metrics.broken_invariants.set(signed(u64::try_from(broken).unwrap_or(u64::MAX)));
    alerts
}

fn or_unanswered(about: &str, found: Result<Vec<Alert>>) -> Vec<Alert> {
    found.unwrap_or_else(|error| vec![Alert::new("unanswered", about, error.to_string())])
}

async fn foreign_coins(view: View<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
    let mut alerts = vec![];
    for denom in foreign::denoms(view).await? {
        let origin = foreign::origin(view, &denom).await;
        alerts.extend(or_unanswered(
            &denom,
            origin.map(|(_, client)| check_client(&client, view.now, metrics)),
        ));
    }
    Ok(alerts)
}

fn check_client(client: &Client, now: u64, metrics: &Metrics) -> Vec<Alert> {
    metrics.client(&client.id, client.expires.saturating_sub(now));
    expiry(client, now).into_iter().collect()
}

fn expiry(client: &Client, now: u64) -> Option<Alert> {
    let Client { id, chain_id, status, expires } = client;
    let left = expires.saturating_sub(now);
    let text = match client.is_active() {
        true if left >= MIN_CLIENT_LIFE => return None,
        true => format!("{id} of {chain_id} expires in {left} s; is a relayer running?"),
        false => {
            format!("{id} of {chain_id} is {}: only chain governance can recover it", status.to_lowercase())
        }
    };
    Some(Alert::new("client", id, text))
}

/// Names of the protocol's contracts on this network. LP tokens are not listed, each pool has its own.
fn contracts(view: View<'_>) -> impl Iterator<Item = &'static str> {
    let listed = Contract::ALL.into_iter().filter(|contract| *contract != Contract::Lp);
    listed.map(|contract| contract.info().key).filter(move |key| view.has(key))
}

async fn violated(view: View<'_>, contract: &str) -> Result<Vec<Alert>> {
    let all = invariants::query(view.chain, view.network, contract).await?.invariants;
    let alerts = all.into_iter().filter(|law| !law.holds).map(|law| {
        let text = format!("{} {} {} does not hold", law.left, law.relation, law.right);
        Alert::new("invariant", format!("{contract} {}", law.name), text)
    });
    Ok(alerts.collect())
}

async fn paused(view: View<'_>, contract: &str) -> Result<Vec<Alert>> {
    let paused =
        pauses::query(view.chain, view.network, contract).await?.into_iter().filter(|entry| entry.paused);
    Ok(paused
        .map(|entry| Alert::new("pause", format!("{contract} {}", entry.switch), "it is paused"))
        .collect())
}

async fn recovery(view: View<'_>) -> Result<Vec<Alert>> {
    let answer: RecoveryResponse = view.ask("treasury", &TreasuryQuery::Recovery {}).await?;
    let running = answer.running.map(|recovery| {
        Alert::new(
            "recovery",
            "treasury",
            format!("in recovery since {} for {}", recovery.since, recovery.cause),
        )
    });
    Ok(running.into_iter().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_transfer_is_timed_from_when_it_was_first_seen() {
        let mut watch = Watch::default();
        let mut transit = |oldest, now| watch.transit("channel-0", oldest, now);
        assert_eq!(transit(Some(7), 100), Some(0));
        assert_eq!(transit(Some(7), 1_100), Some(1_000));
        assert_eq!(transit(Some(8), 1_200), Some(0), "another one is the oldest");
        assert_eq!(transit(None, 1_300), None);
        assert_eq!(transit(Some(8), 1_400), Some(0));
    }

    #[test]
    fn a_loan_that_stays_liquidatable_for_five_minutes_is_an_alert() {
        let mut watch = Watch::default();
        let mut alerts = |borrowers: &[&str], now| {
            let troubled = borrowers.iter().map(|borrower| ("BTC".to_string(), borrower.to_string()));
            watch.lasting(troubled.collect(), now).into_iter().map(|alert| alert.text).collect::<Vec<_>>()
        };
        assert!(alerts(&["ada", "bo"], 100).is_empty());
        assert!(alerts(&["ada"], 399).is_empty());
        let [text] = &alerts(&["ada", "bo"], 400)[..] else { panic!("one alert") };
        assert!(text.starts_with("nobody has liquidated 1 of"), "{text}");
        assert!(alerts(&[], 500).is_empty());
    }

    #[test]
    fn a_vote_that_is_missing_for_an_hour_is_an_alert() {
        let mut watch = Watch::default();
        let mut alerts = |due: &[&str], now| {
            watch.overdue_votes(due.iter().map(|vote| vote.to_string()).collect(), now).len()
        };
        assert_eq!(alerts(&["1"], 100), 0);
        assert_eq!(alerts(&["1", "2"], 3_700), 1);
        assert_eq!(alerts(&[], 3_800), 0);
        assert_eq!(alerts(&["1"], 3_900), 0, "the chain has erased the vote, so the hour starts again");
    }

    #[test]
    fn clients_are_reported_a_week_before_they_expire() {
        let client = |status: &str, expires| Client {
            id: "07-tendermint-0".into(),
            chain_id: "orbit-1".into(),
            status: status.into(),
            expires,
        };
        assert_eq!(expiry(&client("Active", 1_000 + MIN_CLIENT_LIFE), 1_000), None);
        assert!(expiry(&client("Active", 999 + MIN_CLIENT_LIFE), 1_000).unwrap().text.contains("relayer"));
        assert!(expiry(&client("Expired", 0), 1_000).unwrap().text.contains("chain governance"));
    }
}
