//! Metrics for Prometheus. They have the names of CometBFT and wasmd if there is an equivalent, or else begin
//! with `chain_`. The crate's README lists them.

use std::path::PathBuf;
use std::time::Duration;

use prometheus::core::Collector;
use prometheus::{
    Histogram, HistogramOpts, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Opts, Registry, TextEncoder,
};

use crate::chain::block::Block;
use crate::chain::{Reader, block_time};

/// The label of unknown methods, so that clients cannot create labels.
pub const UNKNOWN: &str = "unknown";

/// The metrics since the node was started.
pub struct Metrics {
    registry: Registry,
    height: IntGauge,
    block_txs: IntGauge,
    total_txs: IntGauge,
    block_size: IntGauge,
    block_interval: Histogram,
    block_processing: Histogram,
    mempool_size: IntGauge,
    mempool_bytes: IntGauge,
    mempool_tx_size: Histogram,
    mempool_failed: IntCounter,
    txs: IntCounterVec,
    gas_wanted: IntCounter,
    gas_used: IntCounter,
    requests: IntCounterVec,
    queries: IntGauge,
    state_keys: IntGauge,
    store_bytes: IntGauge,
    cache_hits: IntCounterVec,
    cache_misses: IntCounter,
    cache_elements: IntGaugeVec,
    cache_bytes: IntGaugeVec,
}

/// A query in progress.
pub struct InFlight(IntGauge);

impl Drop for InFlight {
    fn drop(&mut self) {
        self.0.dec();
    }
}

/// Creates and registers metrics.
struct Builder(Registry);

impl Builder {
    fn register<C: Collector + Clone + 'static>(
        &self,
        collector: prometheus::Result<C>,
    ) -> prometheus::Result<C> {
        let collector = collector?;
        self.0.register(Box::new(collector.clone()))?;
        Ok(collector)
    }

    fn gauge(&self, name: &str, help: &str) -> prometheus::Result<IntGauge> {
        self.register(IntGauge::new(name, help))
    }

    fn gauges(&self, name: &str, help: &str, labels: &[&str]) -> prometheus::Result<IntGaugeVec> {
        self.register(IntGaugeVec::new(Opts::new(name, help), labels))
    }

    fn counter(&self, name: &str, help: &str) -> prometheus::Result<IntCounter> {
        self.register(IntCounter::new(name, help))
    }

    fn counters(&self, name: &str, help: &str, labels: &[&str]) -> prometheus::Result<IntCounterVec> {
        self.register(IntCounterVec::new(Opts::new(name, help), labels))
    }

    fn histogram(&self, name: &str, help: &str, buckets: &[f64]) -> prometheus::Result<Histogram> {
        self.register(Histogram::with_opts(HistogramOpts::new(name, help).buckets(buckets.to_vec())))
    }
}

impl Metrics {
    /// All metrics, with the value 0.
    ///
    /// # Errors
    /// A duplicate name, which would be a bug in this file.
    pub fn new() -> prometheus::Result<Self> {
        let make = Builder(Registry::new());
        Ok(Self {
            height: make.gauge("cometbft_consensus_height", "Height of the newest block.")?,
            block_txs: make.gauge("cometbft_consensus_num_txs", "Transactions in the newest block.")?,
            total_txs: make.gauge(
                "cometbft_consensus_total_txs",
                "Transactions in blocks since the node was started.",
            )?,
            block_size: make
                .gauge("cometbft_consensus_block_size_bytes", "Bytes of the newest block's transactions.")?,
            block_interval: make.histogram(
                "cometbft_consensus_block_interval_seconds",
                "Time between blocks, in seconds of the chain's clock.",
                &[0.01, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0, 300.0],
            )?,
            block_processing: make.histogram(
                "cometbft_state_block_processing_time",
                "Milliseconds to execute a block.",
                &[0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0, 200.0, 500.0, 1_000.0, 5_000.0],
            )?,
            mempool_size: make.gauge("cometbft_mempool_size", "Transactions in the mempool.")?,
            mempool_bytes: make
                .gauge("cometbft_mempool_size_bytes", "Bytes of the transactions in the mempool.")?,
            mempool_tx_size: make.histogram(
                "cometbft_mempool_tx_size_bytes",
                "Bytes of accepted transactions.",
                &[100.0, 300.0, 1_000.0, 3_000.0, 10_000.0, 100_000.0, 1_000_000.0],
            )?,
            mempool_failed: make.counter("cometbft_mempool_failed_txs", "Rejected transactions.")?,
            txs: make.counters(
                "chain_txs_total",
                "Transactions in blocks by result; code 0 is success.",
                &["codespace", "code"],
            )?,
            gas_wanted: make.counter("chain_gas_wanted_total", "Gas limits of transactions in blocks.")?,
            gas_used: make.counter("chain_gas_used_total", "Gas used by transactions in blocks.")?,
            requests: make.counters(
                "chain_requests_total",
                "Requests by API (door), method and code; code 0 is success.",
                &["door", "method", "code"],
            )?,
            queries: make.gauge("chain_queries_in_flight", "Queries in progress.")?,
            state_keys: make.gauge("chain_state_keys", "Keys of the newest state.")?,
            store_bytes: make.gauge("chain_store_bytes", "Size of the chain's file in bytes.")?,
            cache_hits: make.counters(
                "wasmvm_cache_hits_total",
                "Contract codes found in a cache, by cache.",
                &["type"],
            )?,
            cache_misses: make
                .counter("wasmvm_cache_misses_total", "Contract codes that had to be compiled.")?,
            cache_elements: make.gauges(
                "wasmvm_cache_elements_total",
                "Contract codes in memory, by cache.",
                &["type"],
            )?,
            cache_bytes: make.gauges(
                "wasmvm_cache_size_bytes",
                "Bytes of contract codes in memory, by cache.",
                &["type"],
            )?,
            registry: make.0,
        })
    }

    /// Counts a block that took `took` to produce. The previous block was at `previous`, in nanoseconds since
    /// 1970.
    pub fn block(&self, block: &Block, previous: u64, took: Duration) {
        self.height.set(signed(block.height()));
        let txs = signed(block.txs.len());
        self.block_txs.set(txs);
        self.total_txs.add(txs);
        self.block_size.set(signed(block.txs.iter().map(Vec::len).sum::<usize>()));
        // The time between the genesis and the first block is arbitrary.
        if block.height() > 1 {
            let interval = Duration::from_nanos(block_time(block).0.saturating_sub(previous));
            self.block_interval.observe(interval.as_secs_f64());
        }
        // Convert to milliseconds.
        self.block_processing.observe(took.saturating_mul(1_000).as_secs_f64());
        for result in &block.results {
            self.txs.with_label_values(&[result.codespace.as_str(), &result.code.to_string()]).inc();
            self.gas_wanted.inc_by(result.gas_wanted);
            self.gas_used.inc_by(result.gas_used);
        }
    }

    /// Counts a broadcast transaction of `bytes` bytes.
    pub fn offered(&self, bytes: usize, accepted: bool) {
        if accepted {
            self.mempool_tx_size.observe(u32::try_from(bytes).map_or(f64::INFINITY, f64::from));
        } else {
            self.mempool_failed.inc();
        }
    }

    /// Sets the number and size of the transactions in the mempool.
    pub fn mempool(&self, txs: usize, bytes: usize) {
        self.mempool_size.set(signed(txs));
        self.mempool_bytes.set(signed(bytes));
    }

    /// Counts a request to the API `transport`. `method` must be an existing method or [`UNKNOWN`].
    pub fn request(&self, transport: &str, method: &str, code: i64) {
        self.requests.with_label_values(&[transport, method, &code.to_string()]).inc();
    }

    /// Counts a query until the returned value is dropped.
    #[must_use]
    pub fn query(&self) -> InFlight {
        self.queries.inc();
        InFlight(self.queries.clone())
    }

    /// All metrics in the text format, with the current values of `reader` and the size of the file `store`.
    ///
    /// # Errors
    /// A value that the format does not support.
    pub fn text(&self, reader: &Reader, store: Option<&PathBuf>) -> prometheus::Result<String> {
        self.state_keys.set(signed(reader.state_len()));
        let size = store.and_then(|path| path.metadata().ok()).map_or(0, |file| file.len());
        self.store_bytes.set(signed(size));
        let cache = reader.app().vm.cache_metrics();
        let caches = [
            ("pinned", cache.stats.hits_pinned_memory_cache),
            ("memory", cache.stats.hits_memory_cache),
            ("fs", cache.stats.hits_fs_cache),
        ];
        for (name, hits) in caches {
            raise(&self.cache_hits.with_label_values(&[name]), hits);
        }
        raise(&self.cache_misses, cache.stats.misses);
        let sizes = [
            ("pinned", cache.elements_pinned_memory_cache, cache.size_pinned_memory_cache),
            ("memory", cache.elements_memory_cache, cache.size_memory_cache),
        ];
        for (name, elements, bytes) in sizes {
            self.cache_elements.with_label_values(&[name]).set(signed(elements));
            self.cache_bytes.with_label_values(&[name]).set(signed(bytes));
        }
        TextEncoder::new().encode_to_string(&self.registry.gather())
    }
}

fn signed(value: impl TryInto<i64>) -> i64 {
    value.try_into().unwrap_or(i64::MAX)
}

/// Increases a counter to a value that the virtual machine has counted.
fn raise(counter: &IntCounter, value: u32) {
    counter.inc_by(u64::from(value).saturating_sub(counter.get()));
}
