//! Metrics for Prometheus, at `/metrics`.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::get;
use cosmwasm_std::{Decimal, Uint128};
use mars_client::{Error, Result};
use prometheus::{GaugeVec, IntCounterVec, Opts, Registry, TextEncoder};
use tokio::net::TcpListener;

use crate::alerts::AlertKind;
use crate::gauges::{self, Gauge};
use crate::jobs::Job;
use crate::node::clock;

/// Decimal numbers by gauge and label values.
type Samples = BTreeMap<Gauge, BTreeMap<Vec<String>, String>>;

/// Clones share their values.
#[derive(Clone)]
pub struct Metrics {
    calls: IntCounterVec,
    spent: IntCounterVec,
    earned: IntCounterVec,
    samples: Arc<Mutex<Samples>>,
}

impl Metrics {
    pub fn new() -> Result<Self> {
        let counter = |name, help, labels: &[&str]| {
            IntCounterVec::new(options(name, help), labels)
                .map_err(|error| Error::Internal(error.to_string()))
        };
        let metrics = Self {
            calls: counter("calls_total", "Calls by job and result.", &["job", "result"])?,
            spent: counter("spent_total", "Fees paid, in base units of the fee coin.", &["job"])?,
            earned: counter("earned_total", "Rewards received, uusdm.", &["job"])?,
            samples: Arc::default(),
        };
        for gauge in [gauges::BLOCK_AGE, gauges::BROKEN_INVARIANTS] {
            metrics.set(gauge, &[], 0);
        }
        Ok(metrics)
    }

    pub fn call(&self, job: Job, result: &str) {
        self.calls.with_label_values(&[job.to_string().as_str(), result]).inc();
    }

    pub fn paid(&self, job: Job, fee: Uint128, reward: Uint128) {
        let label = job.to_string();
        self.spent.with_label_values(&[label.as_str()]).inc_by(saturated(fee));
        self.earned.with_label_values(&[label.as_str()]).inc_by(saturated(reward));
    }

    pub fn set(&self, gauge: Gauge, labels: &[&str], number: impl Display) {
        self.set_or_remove(gauge, labels, Some(number));
    }

    pub fn set_or_remove(&self, gauge: Gauge, labels: &[&str], number: Option<impl Display>) {
        let (mut samples, labels) = (self.samples(), labels.iter().map(ToString::to_string).collect());
        let series = samples.entry(gauge).or_default();
        match number {
            Some(number) => series.insert(labels, number.to_string()),
            None => series.remove(&labels),
        };
    }

    /// Replaces all series of a gauge that has one label, so that those of past conditions disappear.
    pub fn replace(&self, gauge: Gauge, series: impl IntoIterator<Item = (impl Display, impl Display)>) {
        let series = series.into_iter().map(|(label, number)| (vec![label.to_string()], number.to_string()));
        self.samples().insert(gauge, series.collect());
    }

    pub fn clear(&self, gauge: Gauge) {
        self.samples().remove(&gauge);
    }

    pub fn source(&self, asset: &str, source: &str, price: Option<Decimal>) {
        self.set(gauges::SOURCE_SILENT, &[asset, source], u8::from(price.is_none()));
        self.set_or_remove(gauges::SOURCE_PRICE, &[asset, source], price);
    }

    /// Replaces the alerts of a check's last round, given by kind and subject.
    pub fn alerts(&self, before: &[[String; 2]], now: &[[String; 2]]) {
        let mut samples = self.samples();
        let series = samples.entry(gauges::ALERT).or_default();
        for alert in before {
            series.remove(alert.as_slice());
        }
        series.extend(now.iter().map(|alert| (alert.to_vec(), "1".into())));
        let broken = series
            .keys()
            .filter(|labels| labels.first().is_some_and(|kind| kind == AlertKind::Invariant.name()))
            .count();
        samples.entry(gauges::BROKEN_INVARIANTS).or_default().insert(vec![], broken.to_string());
    }

    fn samples(&self) -> MutexGuard<'_, Samples> {
        self.samples.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn text(&self, now: u64) -> prometheus::Result<String> {
        let registry = Registry::new();
        for counter in [&self.calls, &self.spent, &self.earned] {
            registry.register(Box::new(counter.clone()))?;
        }
        let samples = self.samples().clone();
        for (Gauge { name, labels, help }, series) in with_ages(samples, now) {
            let gauge = GaugeVec::new(options(name, help), labels)?;
            for (labels, number) in series {
                gauge.get_metric_with_label_values(&labels)?.set(number.parse().unwrap_or(f64::NAN));
            }
            registry.register(Box::new(gauge))?;
        }
        TextEncoder::new().encode_to_string(&registry.gather())
    }

    /// Serves the metrics until the future is dropped.
    pub async fn serve(&self, listener: TcpListener) -> std::io::Result<()> {
        axum::serve(listener, Router::new().route("/metrics", get(answer)).with_state(self.clone())).await
    }
}

fn options(name: &str, help: &str) -> Opts {
    Opts::new(name, help).namespace("mars_keeper")
}

/// Ages are derived from times for each request, so that they keep moving while no node responds.
fn with_ages(mut samples: Samples, clock: u64) -> Samples {
    // A local chain may be ahead of this machine.
    let block_time = samples.get(&gauges::BLOCK_TIME).and_then(|series| series.values().next()?.parse().ok());
    let now = clock.max(block_time.unwrap_or(0));
    let mut derive = |from, to, seconds: &dyn Fn(u64) -> u64| {
        for (labels, time) in samples.get(&from).cloned().unwrap_or_default() {
            samples.entry(to).or_default().insert(labels, seconds(time.parse().unwrap_or(0)).to_string());
        }
    };
    derive(gauges::BLOCK_TIME, gauges::BLOCK_AGE, &|time| now.saturating_sub(time));
    derive(gauges::REPORT_TIME, gauges::REPORT_AGE, &|time| now.saturating_sub(time));
    derive(gauges::CLIENT_END, gauges::CLIENT_LIFE, &|time| time.saturating_sub(now));
    samples
}

async fn answer(State(metrics): State<Metrics>) -> Result<String, (StatusCode, String)> {
    metrics.text(clock()).map_err(|error| (StatusCode::INTERNAL_SERVER_ERROR, error.to_string()))
}

fn saturated(amount: Uint128) -> u64 {
    u64::try_from(amount.u128()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ages_keep_moving_without_a_node() {
        let metrics = Metrics::new().unwrap();
        metrics.set(gauges::BLOCK_TIME, &[], 1_000);
        metrics.set(gauges::REPORT_TIME, &["BTC", "f"], 985);
        metrics.set(gauges::CLIENT_END, &["c"], 2_000);
        let text = metrics.text(1_300).unwrap();
        for line in [
            "mars_keeper_lag_seconds 300",
            r#"mars_keeper_report_age_seconds{asset="BTC",feeder="f"} 315"#,
            r#"mars_keeper_client_expires_seconds{client="c"} 700"#,
        ] {
            assert!(text.lines().any(|found| found == line), "{line} is not in {text}");
        }
    }

    #[test]
    fn metrics_have_the_prefix_of_the_keeper() {
        let metrics = Metrics::new().unwrap();
        metrics.call(Job::Poke, "done");
        metrics.paid(Job::Poke, Uint128::new(12_000), Uint128::new(5));
        metrics.source("BTC", "sh", Some("60000.5".parse().unwrap()));
        metrics.source("XMS", "sh", None);
        let text = metrics.text(0).unwrap();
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
