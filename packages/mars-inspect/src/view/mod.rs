//! A network as its file and its node describe it.

mod assets;
mod clock;

use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};

use mars_client::Error;
use mars_client::chain::{Chain, Status};
use mars_client::io::http;
use mars_client::network::{Asset, Network};
use mars_format::subject::Subject;

pub use self::assets::{parse_id, token};

type Result<T, E = Error> = std::result::Result<T, E>;

const DEFAULT_NODE: &str = "http://127.0.0.1:26657";

/// Address prefix without a network file.
const DEFAULT_PREFIX: &str = "mars";

/// Names the contracts and assets of a network, and connects to its nodes. It has no keys and prints nothing.
pub struct NetworkView {
    network: Option<Network>,
    network_path: PathBuf,
    node: Option<String>,
    chain_id: Option<String>,
    /// The assets from both the file and the chain, or the query error. Loaded when the file first lacks an
    /// asset.
    all_assets: OnceLock<Result<Vec<Asset>, String>>,
    /// The LP tokens that the user has named, and that `all_assets` lacks.
    named_assets: Mutex<Vec<Asset>>,
    chain: OnceLock<Chain>,
    pub subject: Subject,
}

impl NetworkView {
    /// `network` is the content of the file at `network_path`, unless that is missing.
    pub fn new(network: Option<Network>, network_path: PathBuf) -> Self {
        Self {
            network,
            network_path,
            node: None,
            chain_id: None,
            all_assets: OnceLock::new(),
            named_assets: Mutex::default(),
            chain: OnceLock::new(),
            subject: Subject::default(),
        }
    }

    /// Uses this node instead of those in the file.
    #[must_use]
    pub fn with_node(self, node: Option<String>) -> Self {
        Self { node, ..self }
    }

    /// Expects this chain id instead of the one in the file.
    #[must_use]
    pub fn with_chain_id(self, chain_id: Option<String>) -> Self {
        Self { chain_id, ..self }
    }

    /// A view whose queries go to another chain with the same contracts and assets.
    pub fn on(&self, chain: Chain) -> Self {
        Self {
            node: self.node.clone(),
            chain_id: self.chain_id.clone(),
            all_assets: Ok(self.assets().to_vec()).into(),
            chain: chain.into(),
            subject: self.subject.of_same_proposal(),
            ..Self::new(self.network.clone(), self.network_path.clone())
        }
    }

    pub fn network_path(&self) -> &Path {
        &self.network_path
    }

    pub fn network(&self) -> Result<&Network> {
        self.network.as_ref().ok_or_else(|| {
            Error::config(format!(
                "network file {} does not exist; marsd up and marsd start create one, --network selects another",
                self.network_path.display()
            ))
        })
    }

    pub fn prefix(&self) -> &str {
        self.network.as_ref().map_or(DEFAULT_PREFIX, |network| &network.bech32_prefix)
    }

    /// The client for the chosen node, or else for all nodes of the network file. Does not connect yet.
    pub fn chain(&self) -> Result<Chain> {
        if let Some(chain) = self.chain.get() {
            return Ok(chain.clone());
        }
        let listed = self.network.as_ref().map(Network::rpcs).unwrap_or_default();
        let chain = match self.node.as_deref() {
            None if !listed.is_empty() => Chain::with_nodes(&listed, self.chain_id())?,
            node => Chain::new(node.unwrap_or(DEFAULT_NODE))?,
        };
        Ok(self.chain.get_or_init(|| chain).clone())
    }

    /// The chain id to sign for, if one is configured.
    pub fn chain_id(&self) -> Option<&str> {
        self.chain_id.as_deref().or(self.network.as_ref().map(|network| network.chain_id.as_str()))
    }

    /// Returns the status of the node after checking that it runs the expected chain.
    pub async fn checked_status(&self, chain: &Chain) -> Result<Status> {
        let status = chain.status().await?;
        match self.chain_id() {
            Some(expected) if expected != status.chain_id => Err(Error::Protocol {
                node: http::redact(chain.node()),
                reason: format!("it runs chain {:?}, not {expected:?}", status.chain_id),
            }),
            _ => Ok(status),
        }
    }
}
