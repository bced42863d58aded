//! The connections to other chains: IBC clients, and transfers that no relayer delivers.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::{join, try_join};
use mars_client::Result;
use mars_client::interchain::ibc::{Client, Hop};
use mars_types::Asset;
use mars_types::bridge::PortResponse;
use mars_types::treasury::AssetsResponse;

use super::or_unanswered;
use crate::alerts::{Alert, AlertKind};
use crate::metrics::Metrics;
use crate::tick::Tick;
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
    pub async fn bridge(&mut self, tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
        let (PortResponse { port_id }, lanes) = try_join!(tick.bridge().port(), tick.bridge().lanes())?;
        let channels: BTreeSet<String> = lanes.lanes.into_iter().map(|lane| lane.channel).collect();
        let mut alerts = vec![];
        for channel_id in channels {
            alerts.extend(self.channel(tick, metrics, &Hop { port_id: port_id.clone(), channel_id }).await);
        }
        Ok(alerts)
    }

    /// Checks the channel of each coin that the treasury accepts, or still pays out in exits.
    pub async fn foreign_coins(&mut self, tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
        let AssetsResponse { assets } = tick.treasury().assets().await?;
        let mut alerts = vec![];
        for entry in assets.iter().filter(|entry| entry.listed || !entry.held.is_zero()) {
            if let Asset::Native(denom) = &entry.asset
                && denom.starts_with("ibc/")
            {
                alerts.extend(or_unanswered(denom, self.coin(tick, metrics, denom).await));
            }
        }
        Ok(alerts)
    }

    async fn coin(&mut self, tick: Tick<'_>, metrics: &Metrics, denom: &str) -> Result<Vec<Alert>> {
        let (_, hop) = foreign::last_hop(tick, denom).await?;
        Ok(self.channel(tick, metrics, &hop).await)
    }

    async fn channel(&mut self, tick: Tick<'_>, metrics: &Metrics, hop: &Hop) -> Vec<Alert> {
        let id = &hop.channel_id;
        let (client, oldest) = join!(tick.chain().ibc_client_of(hop), tick.chain().ibc_oldest_in_flight(hop));
        let client = client.map(|client| check_client(&client, tick.now, metrics));
        let stuck = oldest.map(|oldest| {
            let seconds = self.transit(id, oldest, tick.now).filter(|seconds| *seconds > MAX_TRANSIT);
            Vec::from_iter(seconds.map(|seconds| {
                let text =
                    format!("a transfer over {id} has been pending for {seconds} s; is a relayer running?");
                Alert::new(AlertKind::Transit, id, text)
            }))
        });
        [or_unanswered(id, client), or_unanswered(id, stuck)].concat()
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
    Some(Alert::new(AlertKind::Client, id, text))
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Binary;
    use mars_client::chain::Chain;
    use mars_client::proto::prost::encoding::bytes;
    use serde_json::{Value, json};
    use tokio::net::TcpListener;

    use super::*;

    /// A node whose treasury still holds a delisted coin. Packet 7 on its channel is never acknowledged.
    fn respond(request: &str, channel: &str) -> String {
        let field = |tag, value: &[u8]| {
            let mut encoded = vec![];
            bytes::encode(tag, &value.to_vec(), &mut encoded);
            encoded
        };
        let assets = json!({"assets": [{"asset": {"native": "ibc/AB"}, "level": "stable", "decimals": 6, "cap": "0",
            "listed": false, "held": "1"}]});
        let request: Value = serde_json::from_str(request).unwrap();
        let first = match request["params"]["path"].as_str().unwrap() {
            "/cosmwasm.wasm.v1.Query/SmartContractState" => assets.to_string().into_bytes(),
            "/ibc.applications.transfer.v1.Query/Denom" => field(3, &field(2, channel.as_bytes())),
            "/ibc.core.channel.v1.Query/PacketCommitments" if channel == "channel-0" => vec![3 << 3, 7],
            "/ibc.core.channel.v2.Query/PacketCommitments" if channel != "channel-0" => vec![2 << 3, 7],
            _ => vec![],
        };
        let response = json!({"code": 0, "height": "1", "value": Binary::new(field(1, &first))});
        json!({"jsonrpc": "2.0", "id": request["id"], "result": {"response": response}}).to_string()
    }

    #[tokio::test]
    async fn a_stuck_transfer_of_a_backing_coin_is_an_alert_without_a_bridge() {
        let contracts = json!({"treasury": {"address": "t", "code_id": 1, "checksum": ""}});
        let network = json!({"chain_id": "c", "bech32_prefix": "mars", "mars": {"contracts": contracts}});
        let network: mars_client::network::Network = serde_json::from_value(network).unwrap();
        let metrics = Metrics::new().unwrap();
        for channel in ["channel-0", "08-wasm-7"] {
            let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
            let chain = &Chain::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
            let node =
                axum::Router::new().fallback(move |body: String| async move { respond(&body, channel) });
            tokio::spawn(axum::serve(listener, node).into_future());
            let mut watch = Channels::default();
            for (now, is_stuck) in [(0, false), (900, false), (901, true)] {
                let found = watch
                    .foreign_coins(
                        Tick::new(&mars_client::Mars::new(chain.clone(), network.clone()), now),
                        &metrics,
                    )
                    .await
                    .unwrap();
                assert_eq!(
                    found.iter().any(|it| it.kind == AlertKind::Transit && it.about == channel),
                    is_stuck,
                    "{found:?}"
                );
            }
            assert_eq!(watch.oldest[channel], (7, 0));
        }
    }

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
