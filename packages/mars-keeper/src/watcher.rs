//! Watches the protocol, and delivers alerts and metrics. It needs no key, and every keeper contains one.

use std::cell::RefCell;
use std::io;
use std::net::ToSocketAddrs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use mars_client::chain::Chain;
use mars_client::io::http;
use mars_client::network::Network;
use mars_client::{Error, Mars, Result};
use tokio::net::TcpListener;
use tokio::time::{MissedTickBehavior, interval};

use crate::alerts::{Alert, AlertKind, Incidents, Notice, program};
use crate::config::{Sources, WatchConfig};
use crate::markets::Markets;
use crate::metrics::Metrics;
use crate::node::{self, clock};
use crate::tick::Tick;
use crate::watch::{self, Backing, Escrows, Watch};
use crate::{environment, gauges};

pub const WATCH_PERIOD: Duration = Duration::from_secs(60);
/// How soon a port that cannot be opened raises its alert.
const PORT_PERIOD: Duration = Duration::from_secs(5);

/// What a watcher without a keeper checks. By default, it checks all that the chain can tell an operator.
#[derive(Debug, Default)]
pub struct Scope {
    /// Leaves out what does not threaten a holder's money.
    pub is_for_holder: bool,
    /// If set, it also checks the market price of the backing. Assets that these omit get the usual sources.
    pub sources: Option<Sources>,
    /// The address whose loans and notes it also checks.
    pub account: Option<String>,
}

pub struct Watcher {
    pub(crate) mars: Mars,
    /// A connection of its own for price reports and pauses, which must not queue behind other jobs' queries.
    pub(crate) urgent: Mars,
    /// The addresses behind `mars`.
    pub(crate) nodes: Vec<String>,

    pub(crate) metrics: Metrics,

    outputs: WatchConfig,
    scope: Scope,
    /// Where the open alerts are kept between runs.
    memory: Option<PathBuf>,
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
        let addresses = Vec::from_iter(nodes.iter().map(String::as_str));
        let connect = || Chain::with_nodes(&addresses, Some(&network.chain_id));
        let (chain, urgent) = (connect()?, connect()?);
        let mars = Mars::new(chain, network);
        Ok(Self {
            urgent: mars.on(urgent),
            mars,
            nodes,
            metrics: Metrics::new()?,

            outputs,
            scope: Scope::default(),
            memory: None,
            max_block_age,
            log,
        })
    }

    /// Fails if the scope's sources name an unknown asset.
    pub fn with_scope(self, scope: Scope) -> Result<Self> {
        if let Some(sources) = &scope.sources {
            Markets::new(sources, &self.mars)?;
        }
        Ok(Self { scope, ..self })
    }

    /// Keeps the open alerts in a folder, so that a restart loses none for the alert command or the metrics.
    /// No other running watcher may use that folder.
    pub fn remember_alerts_in(&mut self, folder: PathBuf) {
        self.memory = (!self.outputs.alert.is_empty() || self.outputs.metrics.is_some()).then_some(folder);
    }

    /// Checks the protocol every minute, and never returns.
    pub async fn run(&self) {
        // An earlier run that was stopped has left its alerts behind.
        self.metrics.clear(gauges::ALERT);
        self.metrics.set(gauges::CHECK_TIME, &[], 0);
        let mut watch = Watch::default();
        let watching = self.send_alerts("protocol", WATCH_PERIOD, async || {
            let found = match self.tick().await {
                Ok(tick) => watch.alerts(tick, &self.scope, &self.metrics).await,
                Err(error) => vec![Alert::new(AlertKind::Node, "chain", error.to_string())],
            };
            self.metrics.set(gauges::CHECK_TIME, &[], clock());
            Some(found)
        });
        // In a loop of their own, because they take long if there are many records.
        let auditing = self.send_alerts("invariants", WATCH_PERIOD, async || {
            Some(watch::violations(self.tick().await.ok()?, &self.metrics).await)
        });
        // Likewise, because they wait for the nodes of other chains.
        let mut escrows = Escrows::default();
        let comparing = self.send_alerts("escrows", WATCH_PERIOD, async || {
            let found = escrows.alerts(self.tick().await.ok()?, &self.metrics, &*self.log).await;
            Some(watch::or_unanswered("escrows", found))
        });
        tokio::join!(watching, auditing, comparing, self.watch_backing(), self.serve_metrics());
    }

    /// In a loop of its own, because it waits for exchanges.
    async fn watch_backing(&self) {
        let Some(sources) = &self.scope.sources else { return };
        let mut backing = Backing::new(sources);
        self.send_alerts("backing", WATCH_PERIOD, async || {
            Some(watch::or_unanswered("backing", backing.alerts(self, self.tick().await.ok()?).await))
        })
        .await;
    }

    pub(crate) fn log(&self, text: &str) {
        (self.log)(text);
    }

    /// The chain at the latest block of its best node, if that is up to date.
    pub(crate) async fn tick(&self) -> Result<Tick<'_>> {
        self.tick_on(&self.mars).await
    }

    pub(crate) async fn tick_on<'a>(&self, mars: &'a Mars) -> Result<Tick<'a>> {
        let (chain, network) = (mars.chain(), mars.network());
        let status = chain.status().await?;
        self.metrics.set(gauges::BLOCK_TIME, &[], status.block_time);
        node::check(&status, &network.chain_id, self.max_block_age, clock())
            .map_err(|reason| Error::Unreachable { node: http::redact(chain.node()), reason })?;
        Ok(Tick::new(mars, status.block_time))
    }

    /// Runs a check once per period, and sends its notices. The check returns none if it has no node. Never returns.
    pub(crate) async fn send_alerts(
        &self,
        name: &str,
        period: Duration,
        mut check: impl AsyncFnMut() -> Option<Vec<Alert>>,
    ) {
        let (mut incidents, mut ticks) = (Incidents::new(&self.mars.network().chain_id), ticks(period));
        self.with_memory(name, |file| incidents.restore(file));
        loop {
            ticks.tick().await;
            let (before, found) = (incidents.active(), check().await);
            incidents.update(clock(), found.as_deref());
            self.metrics.alerts(&before, &incidents.active());
            let due = incidents.due(clock());
            if due.is_empty() {
                continue;
            }
            // Also before the delivery, which a signal can interrupt.
            self.with_memory(name, |file| incidents.save(file));
            for notice in due {
                if self.deliver(&notice).await {
                    incidents.delivered(&notice, clock());
                }
            }
            self.with_memory(name, |file| incidents.save(file));
        }
    }

    /// A damaged file or a full disk must not stop the alerts.
    fn with_memory(&self, name: &str, action: impl FnOnce(&Path) -> io::Result<()>) {
        let Some(folder) = &self.memory else { return };
        let file = folder.join(format!("{name}.json"));
        if let Err(error) = action(&file) {
            self.log(&format!("record of open alerts {}: {error}", file.display()));
        }
    }

    /// Returns whether the alert command accepted the notice.
    async fn deliver(&self, notice: &Notice) -> bool {
        self.log(&notice.to_string());
        let sent = program::run(&self.outputs.alert, notice).await;
        self.metrics.set_or_remove(gauges::ALERT, &["delivery", &notice.kind], sent.is_err().then_some(1));
        sent.inspect_err(|error| self.log(&format!("watch.alert: {error}"))).is_ok()
    }

    /// A port that is taken must not stop the prices, so this raises an alert and tries again.
    async fn serve_metrics(&self) {
        let failure = RefCell::new(vec![]);
        let serve = async |address: &str| {
            let listener = TcpListener::bind(address).await?;
            failure.take();
            self.log(&format!("metrics: http://{}/metrics", listener.local_addr()?));
            self.metrics.serve(listener).await
        };
        let serving = async {
            let Some(address) = &self.outputs.metrics else { return };
            let mut ticks = ticks(WATCH_PERIOD);
            loop {
                ticks.tick().await;
                if let Err(error) = serve(address).await {
                    failure.replace(vec![Alert::new(AlertKind::Metrics, address, error.to_string())]);
                }
            }
        };
        tokio::join!(
            serving,
            self.send_alerts("metrics", PORT_PERIOD, async || Some(failure.borrow().clone()))
        );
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
