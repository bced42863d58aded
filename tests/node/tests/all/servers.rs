//! A node with all servers, for tests of several of them.

use mars_node::admission::{Listener, Origins};
use mars_node::{Chain, Genesis, Memory, Node, Retention, Settings, grpc, rest, rpc};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::hang::before_read_timeout;
use crate::sender::{DENOM, Sender, contract_of, probe};

pub const CHAIN: &str = "mars-local-1";

/// The limits of the three servers.
#[derive(Default)]
pub struct Limits {
    pub rpc: rpc::Options,
    pub rest: rest::Options,
    pub grpc: grpc::Options,
}

/// A running node. Everything is stopped when this is dropped.
pub struct Servers {
    pub node: Node,
    /// The addresses of the servers with their ports.
    pub rpc: String,
    pub rest: String,
    pub grpc: String,
    stop: CancellationToken,
    served: Vec<JoinHandle<std::io::Result<()>>>,
    _code: Option<tempfile::TempDir>,
}

/// A genesis with eight funded accounts.
pub fn genesis() -> Genesis {
    (0..8).fold(Genesis::new(CHAIN, "mars", DENOM), |genesis, number| {
        genesis.with_account(Sender::numbered(CHAIN, number).address(), format!("1000000000{DENOM}"))
    })
}

fn start(settings: Settings) -> (Node, tempfile::TempDir) {
    let code = tempfile::tempdir().unwrap();
    let chain = Chain::new(genesis(), code.path(), Box::new(Memory), Retention::default()).unwrap();
    (Node::start(chain, settings).unwrap(), code)
}

impl Servers {
    pub async fn open(settings: Settings) -> Self {
        let (node, code) = start(settings);
        Self::admitting(Origins::Local, node, Limits::default(), Some(code)).await
    }

    pub async fn limited(settings: Settings, limits: Limits) -> Self {
        let (node, code) = start(settings);
        Self::of(node, limits, Some(code)).await
    }

    /// They answer any host and origin, like the wasmd whose responses are recorded.
    pub async fn of(node: Node, limits: Limits, code: Option<tempfile::TempDir>) -> Self {
        Self::admitting(Origins::All, node, limits, code).await
    }

    async fn admitting(
        origins: Origins,
        node: Node,
        limits: Limits,
        code: Option<tempfile::TempDir>,
    ) -> Self {
        let stop = CancellationToken::new();
        let bind = async || Listener::new(TcpListener::bind("127.0.0.1:0").await.unwrap(), origins.clone());
        let (rpc, rest, grpc) = (bind().await, bind().await, bind().await);
        let [rpc_at, rest_at, grpc_at] =
            [&rpc, &rest, &grpc].map(|listener| listener.local_addr().unwrap().to_string());
        let served = vec![
            tokio::spawn(rpc::serve(rpc, node.clone(), limits.rpc, stop.clone())),
            tokio::spawn(rest::serve(rest, node.clone(), limits.rest, stop.clone())),
            tokio::spawn(grpc::serve(grpc, node.clone(), limits.grpc, stop.clone())),
        ];
        Self { node, rpc: rpc_at, rest: rest_at, grpc: grpc_at, stop, served, _code: code }
    }

    /// Broadcasts a transaction, which must succeed.
    pub async fn include(&self, tx: Vec<u8>) -> mars_node::Included {
        let sent = self.node.broadcast(tx).await.unwrap();
        assert_eq!(sent.check.code, 0, "{}", sent.check.log);
        let included = sent.included.unwrap();
        let result = included.result().unwrap();
        assert_eq!(result.code, 0, "{}", result.log);
        included
    }

    /// Deploys the probe contract.
    pub async fn deploy_probe(&self, sender: &mut Sender) -> String {
        self.include(sender.store(probe())).await;
        contract_of(&self.include(sender.instantiate(1)).await.block)
    }

    /// Stops the servers, which must not take too long.
    pub async fn close(mut self) {
        self.stop.cancel();
        for served in std::mem::take(&mut self.served) {
            before_read_timeout(served).await.unwrap().unwrap();
        }
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        self.stop.cancel();
        self.node.stop();
    }
}
