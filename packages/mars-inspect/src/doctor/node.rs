//! Checks the node: its chain, its progress, its clock and its servers.

use std::fmt;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use mars_client::Mars;
use mars_client::chain::{Chain, Status};
use mars_client::network::{Api, Network};
use mars_format::figures::span;

use super::probe::{connect, cors, http, is_tls, not_probed};
use super::{Checkup, NOT_CHECKED};

/// The clients read the blocks of versions that start like these.
const SUPPORTED_COMETBFT: [&str; 2] = ["0.38.", "1."];

/// With a larger difference between the clocks, deadlines are meaningless.
const MAX_CLOCK_DRIFT: u64 = 30;

/// How long to wait for a new block.
const NEXT_BLOCK_TIMEOUT: Duration = Duration::from_secs(15);

/// How long to wait before the first look for it, and at most between two. The pause doubles.
const FIRST_PAUSE: Duration = Duration::from_millis(350);
const MAX_PAUSE: Duration = Duration::from_secs(2);

/// How long to wait before asking whether the chain only produces blocks for transactions.
const IDLE_CHECK_AFTER: Duration = Duration::from_secs(1);

impl Checkup {
    pub(super) async fn node(&mut self, mars: &Mars, status: &Status) {
        self.record(
            "chain id",
            match mars.chain_id() {
                Some(expected) if expected != status.chain_id => {
                    Err(format!("the node runs {}, not {expected}", status.chain_id))
                }
                _ => Ok(status.chain_id.clone()),
            },
        );
        self.record(
            "CometBFT",
            if SUPPORTED_COMETBFT
                .iter()
                .any(|start| status.version.trim_start_matches('v').starts_with(start))
            {
                Ok(status.version.clone())
            } else {
                Err(format!(
                    "version {} is not supported by clients, expected {}x",
                    status.version,
                    SUPPORTED_COMETBFT.join("x or ")
                ))
            },
        );
        self.record(
            "in sync",
            if status.catching_up {
                Err(format!("the node is still syncing, at height {}", status.height))
            } else {
                Ok(format!("height {}", status.height))
            },
        );
        let next = next_block(mars.chain(), status.height).await;
        // If blocks are produced for transactions only, the latest one can be old.
        let clock = match &next {
            Ok(Next::WaitsForTxs) => {
                Ok(format!("{NOT_CHECKED}: the chain only produces blocks for transactions"))
            }
            _ => drift(status.block_time),
        };
        self.record("new blocks", next.map(|next| next.to_string()));
        self.record("clock", clock);
    }

    /// Checks REST and gRPC, and whether web pages can use them.
    pub(super) async fn servers(&mut self, network: &Network) {
        let address = |apis: &[Api]| apis.first().map(|api| api.address.clone());
        match address(&network.apis.rest) {
            Some(rest) => {
                let path = "/cosmos/base/tendermint/v1beta1/node_info";
                self.record(
                    "REST",
                    match is_tls(&rest) {
                        true => Ok(not_probed(&rest)),
                        false => http(&rest, path).await.and_then(|answer| answer.ok(&rest)),
                    },
                );
                self.record("CORS of REST", cors(&rest, path).await);
            }
            None => self.record("REST", Err("the network file has no apis.rest".into())),
        }
        match address(&network.apis.grpc) {
            Some(grpc) if is_tls(&grpc) => self.record("gRPC", Ok(not_probed(&grpc))),
            Some(grpc) => {
                self.record("gRPC", connect(&grpc).await.map(|_| format!("{grpc} accepts connections")))
            }
            None => self.record("gRPC", Err("the network file has no apis.grpc".into())),
        }
    }
}

/// What happened after the latest block.
enum Next {
    Block {
        height: u64,
        after: Duration,
    },
    /// No block, because the chain only produces blocks for transactions or on request.
    WaitsForTxs,
}

impl fmt::Display for Next {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Block { height, after } => write!(f, "height {height} after {} ms", after.as_millis()),
            Self::WaitsForTxs => {
                f.write_str("none expected: the chain only produces blocks for transactions")
            }
        }
    }
}

async fn next_block(chain: &Chain, height: u64) -> Result<Next, String> {
    let (begin, mut pause) = (tokio::time::Instant::now(), FIRST_PAUSE);
    while begin.elapsed() < NEXT_BLOCK_TIMEOUT {
        chain.sleep(pause.min(NEXT_BLOCK_TIMEOUT.saturating_sub(begin.elapsed()))).await;
        pause = MAX_PAUSE.min(pause.saturating_mul(2));
        // If the node does not say, assume that it produces blocks at an interval.
        let is_idle =
            async { begin.elapsed() > IDLE_CHECK_AFTER && chain.waits_for_txs().await.unwrap_or(false) };
        let (status, is_idle) = tokio::join!(chain.status(), is_idle);
        let now = status.map_err(|e| e.to_string())?.height;
        if now > height {
            return Ok(Next::Block { height: now, after: begin.elapsed() });
        }
        if is_idle {
            return Ok(Next::WaitsForTxs);
        }
    }
    Err(format!("none within {} after height {height}", span(NEXT_BLOCK_TIMEOUT.as_secs())))
}

fn drift(block_time: u64) -> Result<String, String> {
    let here = SystemTime::now().duration_since(UNIX_EPOCH).map_err(|e| e.to_string())?.as_secs();
    let drift = here.abs_diff(block_time);
    if drift > MAX_CLOCK_DRIFT {
        return Err(format!(
            "the system clock and the latest block differ by {}, limit {}",
            span(drift),
            span(MAX_CLOCK_DRIFT)
        ));
    }
    Ok(format!("{} from the latest block", span(drift)))
}
