//! Checks that each Hyperlane route's escrow covers the remote tokens. Every route has a loop of its own, and the
//! guard only reads their results, so a slow node of another chain delays nothing else.

mod audit;
mod burns;
mod chains;
mod error;
mod evm;
mod history;
mod mars;
mod rpc;
mod solana;
mod standing;
#[cfg(test)]
mod tests;

use std::cell::RefCell;
use std::time::Duration;

use cosmwasm_std::HexBinary;
use mars_client::interchain::hyperlane::address::EVM_BYTES;
use mars_client::{Error, Result};
use mars_types::hyperlane::{RouteResponse, RouteTerms, RoutesResponse};
use tokio::time::timeout;

use self::audit::{Audit, Claims, Verdict};
use self::chains::Escrow;
use self::error::RouteError;
use self::evm::EvmToken;
use self::mars::Snapshot;
use self::solana::SolanaToken;
use self::standing::{Limits, Standing};
use crate::alerts::{Alert, AlertKind};
use crate::config::RouteConfig;
use crate::gauges;
use crate::metrics::Metrics;
use crate::node::clock;
use crate::shared::usdm;
use crate::tick::Tick;
use crate::watcher::{Watcher, ticks};
use crate::web::Web;

/// The contract's name in the network file.
pub const CONTRACT: &str = "hyperlane";
/// How long a single run waits for a verdict, and how often it tries.
const PATIENCE: Duration = Duration::from_secs(60);
const RETRY_PERIOD: Duration = Duration::from_secs(2);

/// A `[[route]]` of the keeper file.
pub struct Route {
    pub domain: u32,
    node: rpc::Node,
    interval: Duration,
    lookback: Duration,
    limits: Limits,
    standing: RefCell<Standing>,
}

/// The audit of one router. That can change until the route is first used.
struct Progress<'a> {
    router: HexBinary,
    token: Remote<'a>,
    audit: Audit,
}

enum Remote<'a> {
    Evm(EvmToken<'a>),
    Solana(SolanaToken<'a>),
}

impl Route {
    pub fn new(config: &RouteConfig, watcher: &Watcher) -> Result<Self> {
        let network = watcher.mars.network();
        let RouteConfig { domain, interval, lookback, .. } = *config;
        let wrong = |why: String| Error::Config(format!("keeper file: route {domain}: {why}"));
        network.contract(CONTRACT).map_err(|error| wrong(error.to_string()))?;
        let web = Web::new().map_err(|error| Error::Internal(error.to_string()))?;
        let node = rpc::Node::new(&config.node, web).map_err(|why| wrong(format!("node: {why}")))?;
        let amount =
            |name, text| usdm(name, text, network).map(u128::from).map_err(|error| wrong(error.to_string()));
        let limits = Limits {
            confirmation: config.confirmation.as_secs(),
            max_surplus: amount("max_surplus", &config.max_surplus)?,
            accepted_deficit: config
                .accepted_deficit
                .as_ref()
                .map_or(Ok(0), |text| amount("accepted_deficit", text))?,
        };
        Ok(Self { domain, node, interval, lookback, limits, standing: Standing::new(limits, clock()).into() })
    }

    /// Audits the route at its interval, and never returns.
    pub async fn watch(&self, watcher: &Watcher) {
        self.standing.replace(Standing::new(self.limits, clock()));
        let (mut progress, mut ticks, mut is_failing) = (None, ticks(self.interval), false);
        loop {
            ticks.tick().await;
            let outcome = self.round(watcher, &mut progress).await;
            match (&outcome, is_failing) {
                (Err(why), false) => watcher.log(&format!("route {}: no verdict: {why}", self.domain)),
                (Ok(_), true) => watcher.log(&format!("route {}: it can be read again", self.domain)),
                _ => {}
            }
            is_failing = outcome.is_err();
            if is_failing && let Some(Progress { audit, .. }) = &mut progress {
                audit.slow_down();
            }
            if matches!(outcome, Ok(Some(_))) {
                watcher.metrics.set(gauges::ROUTE_VERDICT_TIME, &[&self.domain.to_string()], clock());
            }
            self.standing.borrow_mut().note(outcome, clock());
            self.export(&watcher.metrics);
        }
    }

    /// Waits for one verdict, which then counts without a confirmation.
    pub async fn audit_once(&self, watcher: &Watcher) -> Result<Verdict> {
        let mut outcome = Ok(None);
        let first = async {
            let (mut progress, mut ticks) = (None, ticks(self.interval.min(RETRY_PERIOD)));
            while outcome
                .as_ref()
                .map_or_else(|error: &RouteError| error.backoff().is_some(), Option::is_none)
            {
                ticks.tick().await;
                outcome = self.round(watcher, &mut progress).await;
            }
        };
        // Without a verdict, the last outcome says why.
        _ = timeout(PATIENCE, first).await;
        let (mut standing, now) = (self.standing.borrow_mut(), clock());
        *standing = Standing::new(Limits { confirmation: 0, ..self.limits }, now);
        standing.note(outcome, now);
        let unchecked = |why| Error::NotFound(format!("route {} was not checked: {why}", self.domain));
        standing.verdict(now).cloned().map_err(unchecked)
    }

    /// Checks that the node serves enough logs at once. A verdict does not show that, because it needs only the supply.
    pub async fn check_logs(&self, watcher: &Watcher) -> Result<(), RouteError> {
        let tick = watcher.tick().await?;
        match self.token(tick, &Snapshot::take(tick, self.domain).await?.route.terms).await? {
            Remote::Evm(token) => token.check_logs().await,
            Remote::Solana(_) => Ok(()),
        }
    }

    /// The reason to pause the route, if there is one.
    pub fn danger(&self) -> Option<String> {
        self.standing
            .borrow()
            .confirmed_deficit(clock())
            .map(|verdict| format!("{}: {verdict}", about(self.domain)))
    }

    pub fn alerts(&self) -> Vec<Alert> {
        self.standing.borrow().alerts(&about(self.domain), clock())
    }

    async fn round<'a>(
        &'a self,
        watcher: &Watcher,
        progress: &mut Option<Progress<'a>>,
    ) -> Result<Option<Verdict>, RouteError> {
        let tick = watcher.tick().await?;
        let snapshot = async || Snapshot::take(tick, self.domain).await;
        let terms = snapshot().await?.route.terms;
        progress.take_if(|progress| progress.router != terms.router);
        let Progress { token, audit, .. } = match progress {
            Some(progress) => progress,
            None => progress.insert(Progress {
                token: self.token(tick, &terms).await?,
                router: terms.router,
                audit: Audit::new(self.lookback.as_secs(), self.limits.max_surplus),
            }),
        };
        match token {
            Remote::Evm(token) => audit.round(token, snapshot, clock).await,
            Remote::Solana(token) => {
                let (supply, time) = token.supply().await?;
                let claims = Claims::of_supply(supply, time, clock())?;
                Ok(audit.judge(claims, snapshot().await?.totals(), clock()))
            }
        }
    }

    async fn token(&self, tick: Tick<'_>, terms: &RouteTerms) -> Result<Remote<'_>, RouteError> {
        if terms.address_bytes != EVM_BYTES {
            return SolanaToken::find(&self.node, terms).await.map(Remote::Solana);
        }
        let home = tick.hyperlane().config().await?;
        EvmToken::find(&self.node, terms, home.domain).await.map(Remote::Evm)
    }

    fn export(&self, metrics: &Metrics) {
        let standing = self.standing.borrow();
        let verdict = standing.verdict(clock()).ok();
        for (gauge, amount) in [
            (gauges::ROUTE_SUPPLY, verdict.map(|verdict| verdict.supply)),
            (gauges::ROUTE_UNPAID, verdict.and_then(|verdict| verdict.unpaid)),
            (gauges::ROUTE_ESCROW, verdict.map(|verdict| verdict.escrow)),
            (gauges::ROUTE_DEFICIT, verdict.map(Verdict::deficit)),
        ] {
            metrics.set_or_remove(gauge, &[&self.domain.to_string()], amount);
        }
    }
}

/// An alert for each route that has been used, but is not in the keeper file.
pub async fn unwatched(tick: Tick<'_>, watched: &[Route]) -> Result<Vec<Alert>> {
    if !tick.has(CONTRACT) {
        return Ok(vec![]);
    }
    let RoutesResponse { mut routes, .. } = tick.hyperlane().routes().await?;
    routes.retain(|route| !route.sent.is_zero() && watched.iter().all(|it| it.domain != route.terms.domain));
    let alert = |RouteResponse { terms, .. }| {
        let text = format!("the guard cannot check {}: the file has no such [[route]]", terms.name);
        Alert::new(AlertKind::RouteUnwatched, about(terms.domain), text)
    };
    Ok(routes.into_iter().map(alert).collect())
}

/// Alerts identify a route by its domain, because its name can change.
fn about(domain: u32) -> String {
    format!("domain {domain}")
}
