//! The connections to other chains: IBC clients, and transfers that no relayer delivers.

use std::collections::{BTreeMap, BTreeSet};

use mars_client::Result;
use mars_client::ibc::Client;
use mars_types::bridge::{LanesResponse, PortResponse, QueryMsg as BridgeQuery};

use super::or_unanswered;
use crate::alerts::Alert;
use crate::jobs::View;
use crate::metrics::Metrics;
use crate::{foreign, gauges};

/// A client that expires sooner needs a relayer, seconds.
const MIN_CLIENT_LIFE: u64 = 7 * 86_400;
/// A transfer that takes longer needs a relayer, seconds.
const MAX_TRANSIT: u64 = 900;

#[derive(Debug, Default)]
pub struct Channels {
    /// The oldest pending transfer of each channel, and when it was first seen.
    oldest: BTreeMap<String, (u64, u64)>,
}

impl Channels {
    /// Checks the channels that have a lane. Anyone can open others.
    pub async fn bridge(&mut self, view: View<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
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

pub async fn foreign_coins(view: View<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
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
    metrics.set_or_remove(gauges::CLIENT_END, &[&client.id], client.expiry());
    expiry(client, now).into_iter().collect()
}

fn expiry(client: &Client, now: u64) -> Option<Alert> {
    let Client { id, status, expires, .. } = client;
    let left = expires.saturating_sub(now);
    let text = match client.is_active() {
        true if left >= MIN_CLIENT_LIFE => return None,
        true => format!("{client} expires in {left} s; is a relayer running?"),
        false => {
            format!("{client} is {}: only chain governance can recover it", status.to_lowercase())
        }
    };
    Some(Alert::new("client", id, text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_transfer_is_timed_from_when_it_was_first_seen() {
        let mut watch = Channels::default();
        let mut transit = |oldest, now| watch.transit("channel-0", oldest, now);
        assert_eq!(transit(Some(7), 100), Some(0));
        assert_eq!(transit(Some(7), 1_100), Some(1_000));
        assert_eq!(transit(Some(8), 1_200), Some(0), "another one is the oldest");
        assert_eq!(transit(None, 1_300), None);
        assert_eq!(transit(Some(8), 1_400), Some(0));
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
