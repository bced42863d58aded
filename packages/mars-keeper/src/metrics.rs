//! Metrics for Prometheus, at `/metrics`.

use std::sync::Arc;

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::get;
use cosmwasm_std::{Decimal, Uint128};
use mars_client::{Error, Result};
use prometheus::{GaugeVec, IntCounterVec, IntGauge, IntGaugeVec, Opts, Registry, TextEncoder};
use tokio::net::TcpListener;

use crate::alerts::Alert;
use crate::jobs::Job;

#[derive(Clone)]
pub struct Metrics {
    registry: Registry,
    jobs: IntCounterVec,
    spent: IntCounterVec,
    earned: IntCounterVec,
    prices: GaugeVec,
    silent: IntGaugeVec,
    report_age: IntGaugeVec,
    alerts: IntGaugeVec,
    pub lag: IntGauge,
    balance: IntGaugeVec,
    client_seconds: IntGaugeVec,
    pub broken_invariants: IntGauge,
}

impl Metrics {
    pub fn new() -> Result<Self> {
        Self::registered().map_err(|error| Error::Internal(error.to_string()))
    }

    fn registered() -> prometheus::Result<Self> {
        let registry = Registry::new();
        let name = |name: &str| format!("mars_keeper_{name}");
        let counters = |title: &str, help: &str, label: &[&str]| {
            let new = IntCounterVec::new(Opts::new(name(title), help), label)?;
            registry.register(Box::new(new.clone()))?;
            prometheus::Result::Ok(new)
        };
        let gauges = |title: &str, help: &str, label: &[&str]| {
            let new = IntGaugeVec::new(Opts::new(name(title), help), label)?;
            registry.register(Box::new(new.clone()))?;
            prometheus::Result::Ok(new)
        };
        let gauge = |title: &str, help: &str| {
            let new = IntGauge::new(name(title), help)?;
            registry.register(Box::new(new.clone()))?;
            prometheus::Result::Ok(new)
        };
        let prices = GaugeVec::new(
            Opts::new(name("price_usd"), "Latest price of each source, US dollars."),
            &["asset", "source"],
        )?;
        registry.register(Box::new(prices.clone()))?;
        Ok(Self {
            jobs: counters("calls_total", "Calls by job and result.", &["job", "result"])?,
            spent: counters("spent_total", "Fees paid, in base units of the fee coin.", &["job"])?,
            earned: counters("earned_total", "Rewards received, uusdm.", &["job"])?,
            silent: gauges("source_silent", "1 while a source does not respond.", &["asset", "source"])?,
            report_age: gauges("report_age_seconds", "Age of the latest report.", &["asset", "feeder"])?,
            alerts: gauges("alert", "1 while an alert lasts.", &["kind", "about"])?,
            lag: gauge("lag_seconds", "Age of the latest block.")?,
            balance: gauges("balance", "Fee coins of each key, in base units.", &["key"])?,
            client_seconds: gauges("client_expires_seconds", "Time until a client expires.", &["client"])?,
            broken_invariants: gauge("broken_invariants", "Invariants of the protocol that do not hold.")?,
            prices,
            registry,
        })
    }

    pub fn call(&self, job: Job, result: &str) {
        self.jobs.with_label_values(&[job.to_string().as_str(), result]).inc();
    }

    pub fn paid(&self, job: Job, fee: Uint128, reward: Uint128) {
        let label = job.to_string();
        self.spent.with_label_values(&[label.as_str()]).inc_by(saturated(fee));
        self.earned.with_label_values(&[label.as_str()]).inc_by(saturated(reward));
    }

    pub fn source(&self, asset: &str, source: &str, price: Option<Decimal>) {
        self.silent.with_label_values(&[asset, source]).set(i64::from(price.is_none()));
        match price.and_then(|price| price.to_string().parse().ok()) {
            Some(price) => self.prices.with_label_values(&[asset, source]).set(price),
            None => drop(self.prices.remove_label_values(&[asset, source])),
        }
    }

    /// Replaces the alerts of a check's last round.
    pub fn alerts(&self, before: &[Alert], now: &[Alert]) {
        for alert in before {
            // It fails only for an alert that was listed twice.
            let _ = self.alerts.remove_label_values(&[alert.kind, &alert.about]);
        }
        for alert in now {
            self.alerts.with_label_values(&[alert.kind, &alert.about]).set(1);
        }
    }

    pub fn report_age(&self, asset: &str, feeder: &str, seconds: u64) {
        self.report_age.with_label_values(&[asset, feeder]).set(signed(seconds));
    }

    pub fn balance(&self, key: &str, amount: Uint128) {
        self.balance.with_label_values(&[key]).set(signed(saturated(amount)));
    }

    pub fn client(&self, client: &str, seconds: u64) {
        self.client_seconds.with_label_values(&[client]).set(signed(seconds));
    }

    fn text(&self) -> Result<String> {
        let encoded = TextEncoder::new().encode_to_string(&self.registry.gather());
        encoded.map_err(|error| Error::Internal(error.to_string()))
    }

    /// Serves the metrics until the process ends.
    pub async fn serve(&self, address: &str) -> Result<()> {
        let failed = |error: std::io::Error| Error::Config(format!("watch.metrics {address}: {error}"));
        let listener = TcpListener::bind(address).await.map_err(failed)?;
        let routes = Router::new().route("/metrics", get(answer)).with_state(Arc::new(self.clone()));
        axum::serve(listener, routes).await.map_err(failed)
    }
}

async fn answer(State(metrics): State<Arc<Metrics>>) -> Result<String, (StatusCode, String)> {
    metrics.text().map_err(|error| (StatusCode::INTERNAL_SERVER_ERROR, error.to_string()))
}

fn saturated(amount: Uint128) -> u64 {
    u64::try_from(amount.u128()).unwrap_or(u64::MAX)
}

pub fn signed(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn alert_rules_and_dashboard_use_only_metrics_that_exist() {
        let metrics = Metrics::new().unwrap();
        metrics.call(Job::Poke, "done");
        metrics.paid(Job::Poke, Uint128::one(), Uint128::one());
        metrics.source("BTC", "sh", Some(Decimal::one()));
        metrics.report_age("BTC", "mars1a", 1);
        metrics.balance("mars1a", Uint128::one());
        metrics.client("07-tendermint-0", 1);
        metrics.alerts(&[], &[Alert::new("node", "chain", "")]);
        let text = metrics.text().unwrap();
        let dashboard = include_str!("../../../deploy/monitoring/dashboard.json");
        serde_json::from_str::<serde_json::Value>(dashboard).unwrap();
        let files = [dashboard, include_str!("../../../deploy/monitoring/alerts.yml")].concat();
        let words = files.split(|c: char| !c.is_ascii_lowercase() && c != '_');
        for name in words.filter(|word| word.starts_with("mars_keeper_")) {
            assert!(text.contains(&format!("# TYPE {name} ")), "{name}");
        }
    }

    #[test]
    fn metrics_have_the_prefix_of_the_keeper() {
        let metrics = Metrics::new().unwrap();
        metrics.call(Job::Poke, "done");
        metrics.paid(Job::Poke, Uint128::new(12_000), Uint128::new(5));
        metrics.source("BTC", "sh", Some("60000.5".parse().unwrap()));
        metrics.source("XMS", "sh", None);
        let text = metrics.text().unwrap();
        for line in [
            r#"mars_keeper_calls_total{job="poke",result="done"} 1"#,
            r#"mars_keeper_spent_total{job="poke"} 12000"#,
            r#"mars_keeper_price_usd{asset="BTC",source="sh"} 60000.5"#,
            r#"mars_keeper_source_silent{asset="XMS",source="sh"} 1"#,
        ] {
            assert!(text.contains(line), "{line} is not in {text}");
        }
    }
}
