//! The chain that `marsd up` deploys to.

use std::future::pending;
use std::thread;
use std::time::Duration;

use mars_client::chain::Chain;
use mars_deploy::deployment::Upload;
use mars_deploy::test_accounts::{self, LOCAL_CHAIN_ID};
use mars_devnet::announcement::Announcement;
use mars_devnet::demo;
use mars_node::faucet::Supplier;
use mars_node::{Mining, Node, Retention};
use tokio::time::{Instant, sleep};

use super::Up;
use crate::context::Globals;
use crate::failure::Failure;
use crate::local::start::{FAUCET_COOLDOWN, Ports, Running, Start};

const BLOCK_TIME: Duration = Duration::from_millis(500);
/// How long another process may take to produce its first block.
const ATTACH_TIMEOUT: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

pub enum LocalChain {
    Embedded(Running),
    /// A chain in another process.
    Attached(Announcement),
}

impl Up {
    /// The options of the embedded chain.
    pub(super) fn start(&self) -> Result<Start, Failure> {
        Ok(Start {
            genesis: None,
            reset: self.resets_on_open(),
            memory: false,
            public: false,
            // A block for each transaction, so that the deployment does not wait.
            block_time: None,
            step: None,
            ports: self.ports.clone(),
            no_faucet: false,
            faucet_credit: None,
            faucet_cooldown: mars_client::io::moment::duration(FAUCET_COOLDOWN).map_err(Failure::internal)?,
            faucet_supplier: None,
            ready_file: None,
            log: self.log.clone(),
        })
    }

    /// A new demo has replaced the old chain by then.
    pub(super) fn resets_on_open(&self) -> bool {
        self.reset && !self.demo
    }

    pub(super) fn retention(&self) -> Retention {
        let usual = Retention::default();
        if self.demo { Retention { states: demo::STATES, ..usual } } else { usual }
    }
}

impl LocalChain {
    pub async fn open(
        up: &Up,
        globals: &Globals,
        faucet_supplier: Option<Supplier>,
    ) -> Result<Self, Failure> {
        if up.attach {
            return Ok(Self::Attached(attach(&up.ports).await?));
        }
        Ok(Self::Embedded(Start { faucet_supplier, ..up.start()? }.launch(globals, up.retention()).await?))
    }

    pub fn announcement(&mut self) -> &mut Announcement {
        match self {
            Self::Embedded(chain) => &mut chain.announcement,
            Self::Attached(announcement) => announcement,
        }
    }

    pub fn node(&self) -> Option<&Node> {
        match self {
            Self::Embedded(chain) => Some(&chain.node),
            Self::Attached(_) => None,
        }
    }

    /// Compiles codes in the background on all cores. Transactions would have them compiled one after another.
    pub fn compile_ahead(&self, uploads: &[Upload]) {
        if let Some(node) = self.node() {
            let app = node.reader().app().clone();
            let codes: Vec<Vec<u8>> = uploads.iter().map(|upload| upload.wasm.clone()).collect();
            thread::spawn(move || {
                // The transaction that stores a code reports its error.
                let _ = app.vm.store_all(&codes.iter().map(Vec::as_slice).collect::<Vec<_>>());
            });
        }
    }

    /// Produces blocks at an interval from now on, so that time passes without transactions.
    pub async fn keep_time(&mut self) -> Result<(), Failure> {
        if let Self::Embedded(Running { node, announcement, .. }) = self {
            // Feeders date their reports by the latest block, which is old after a restart.
            node.mine(1, None).await.map_err(Failure::internal)?;
            node.set_mining(Mining::Interval(BLOCK_TIME)).await.map_err(Failure::internal)?;
            announcement.height = node.reader().height();
            announcement.mining = format!("a block every {} ms", BLOCK_TIME.as_millis());
        }
        Ok(())
    }

    /// Completes if the embedded chain cannot go on.
    pub async fn failure(&mut self) -> Failure {
        match self {
            Self::Embedded(chain) => chain.failure().await,
            Self::Attached(_) => pending().await,
        }
    }

    pub async fn stop(self) {
        if let Self::Embedded(chain) = self {
            chain.stop().await;
        }
    }
}

/// Waits until the chain at these ports has a block, and checks that it is the local test chain.
async fn attach(ports: &Ports) -> Result<Announcement, Failure> {
    let url = |port: u16| ports.address(port).map(|address| format!("http://{address}"));
    let rpc = url(ports.rpc_port)?;
    let (chain, deadline) = (Chain::new(&rpc)?, Instant::now() + ATTACH_TIMEOUT);
    let status = loop {
        match chain.status().await {
            Ok(status) if status.height > 0 && !status.catching_up => break status,
            _ if Instant::now() < deadline => sleep(POLL_INTERVAL).await,
            Ok(_) => {
                let seconds = ATTACH_TIMEOUT.as_secs();
                return Err(Failure::config(format!(
                    "the chain at {rpc} produced no block within {seconds} s"
                )));
            }
            Err(error) => return Err(error.into()),
        }
    };
    if status.chain_id != LOCAL_CHAIN_ID {
        return Err(Failure::config(format!(
            "{rpc} runs the chain {:?}; marsd up uses published keys, so it only attaches to {LOCAL_CHAIN_ID}",
            status.chain_id
        )));
    }
    Ok(Announcement {
        chain_id: status.chain_id,
        height: status.height,
        mining: "run by another process".into(),
        rpc,
        rest: url(ports.rest_port)?,
        grpc: url(ports.grpc_port)?,
        faucet: None,
        metrics: None,
        home: None,
        network: None,
        accounts: test_accounts::all().collect(),
    })
}
