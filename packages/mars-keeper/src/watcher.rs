//! Watches the protocol, and delivers alerts and metrics. It needs no key, and every keeper contains one.

use std::net::ToSocketAddrs;
use std::time::Duration;

use mars_client::chain::Chain;
use mars_client::network::Network;
use mars_client::{Error, Result, http};
use tokio::net::TcpListener;
use tokio::time::{MissedTickBehavior, interval};

use crate::alerts::{Alert, Alerts};
use crate::config::WatchConfig;
use crate::jobs::View;
use crate::metrics::Metrics;
use crate::node::{self, clock};
use crate::watch::{self, Watch};
use crate::{environment, gauges};

pub const WATCH_PERIOD: Duration = Duration::from_secs(60);

pub struct Watcher {
    pub(crate) network: Network,
    /// The addresses behind `chain`.
    pub(crate) nodes: Vec<String>,
    pub(crate) chain: Chain,
    pub(crate) metrics: Metrics,
    outputs: WatchConfig,
    max_block_age: Duration,
    log: Box<dyn Fn(&str)>,
}

impl Watcher {
    /// Without `nodes`, it uses those of the network.
    pub fn new(
        network: Network,
        nodes: &[String],
        max_block_age: Duration,
        outputs: WatchConfig,
        log: Box<dyn Fn(&str)>,
    ) -> Result<Self> {
        if let Some(address) = outputs.metrics.as_ref().filter(|address| address.to_socket_addrs().is_err()) {
            return Err(Error::Config(format!(
                "the address for metrics is {address:?}, expected one like 127.0.0.1:26661"
            )));
        }
        let nodes = addresses(nodes, &network)?;
        let chain = Chain::with_nodes(
            &nodes.iter().map(String::as_str).collect::<Vec<_>>(),
            Some(&network.chain_id),
        )?;
        Ok(Self { network, nodes, chain, metrics: Metrics::new()?, outputs, max_block_age, log })
    }

    /// Checks the protocol every minute, and never returns.
    pub async fn run(&self) {
        // An earlier run that was stopped has left its alerts behind.
        self.metrics.clear(gauges::ALERT);
        self.metrics.set(gauges::CHECK_TIME, &[], 0);
        let mut watch = Watch::default();
        let watching = self.send_alerts(WATCH_PERIOD, async || {
            let found = match self.view().await {
                Ok(view) => watch.alerts(view, &self.metrics).await,
                Err(error) => vec![Alert::new("node", "chain", error.to_string())],
            };
            self.metrics.set(gauges::CHECK_TIME, &[], clock());
            found
        });
        // In a loop of their own, because they take long if there are many records.
        let auditing = self.send_alerts(WATCH_PERIOD, async || match self.view().await {
            Ok(view) => watch::violations(view, &self.metrics).await,
            Err(_) => vec![],
        });
        tokio::join!(watching, auditing, self.serve_metrics());
    }

    pub(crate) fn log(&self, text: &str) {
        (self.log)(text);
    }

    /// The chain at the latest block of its best node, if that is up to date.
    pub(crate) async fn view(&self) -> Result<View<'_>> {
        let Self { chain, network, .. } = self;
        let status = chain.status().await?;
        self.metrics.set(gauges::BLOCK_TIME, &[], status.block_time);
        node::check(&status, &network.chain_id, self.max_block_age, clock())
            .map_err(|reason| Error::Unreachable { node: http::redact(chain.node()), reason })?;
        Ok(View { chain, network, now: status.block_time })
    }

    /// Runs a check once per period, and sends its alerts. Never returns.
    pub(crate) async fn send_alerts(&self, period: Duration, mut check: impl AsyncFnMut() -> Vec<Alert>) {
        let (mut alerts, mut ticks, mut active) =
            (Alerts::new(self.outputs.alert.clone()), ticks(period), vec![]);
        loop {
            ticks.tick().await;
            let found = check().await;
            self.metrics.alerts(&active, &found);
            active.clone_from(&found);
            self.deliver(&mut alerts, found).await;
        }
    }

    async fn deliver(&self, alerts: &mut Alerts, found: Vec<Alert>) {
        for alert in alerts.due(clock(), found) {
            self.log(&format!("alert: {} {}: {}", alert.kind, alert.about, alert.text));
            let sent = alerts.send(&alert).await;
            self.metrics.set_or_remove(gauges::ALERT, &["delivery", alert.kind], sent.is_err().then_some(1));
            if let Err(error) = sent {
                self.log(&format!("watch.alert: {error}"));
            }
        }
    }

    /// A port that is taken must not stop the prices, so this raises an alert and tries again.
    async fn serve_metrics(&self) {
        let Some(address) = &self.outputs.metrics else { return };
        let (mut alerts, mut ticks) = (Alerts::new(self.outputs.alert.clone()), ticks(WATCH_PERIOD));
        let serve = async || {
            let listener = TcpListener::bind(address).await?;
            self.log(&format!("metrics: http://{}/metrics", listener.local_addr()?));
            self.metrics.serve(listener).await
        };
        loop {
            ticks.tick().await;
            if let Err(error) = serve().await {
                self.deliver(&mut alerts, vec![Alert::new("metrics", address, error.to_string())]).await;
            }
        }
    }
}

pub fn ticks(period: Duration) -> tokio::time::Interval {
    let mut ticks = interval(period);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    ticks
}

/// The addresses of the keeper file, or else those of the network file.
fn addresses(nodes: &[String], network: &Network) -> Result<Vec<String>> {
    let checked = |(node, number): (&String, usize)| {
        let wrong = |why: &str| format!("address {number} of chain.nodes: {why}");
        let node = environment::expand(node).map_err(|why| Error::Config(wrong(&why)))?;
        // The client's error would quote the address with its key.
        Chain::new(&node).map_err(|_| Error::Usage(wrong("expected one like http://127.0.0.1:26657")))?;
        Ok(node)
    };
    match nodes {
        [] if network.rpc().is_none() => Err(Error::Config("there is no node; set chain.nodes".into())),
        [] => Ok(network.rpcs().into_iter().map(Into::into).collect()),
        nodes => nodes.iter().zip(1..).map(checked).collect(),
    }
}
