//! The handle through which a program reads the protocol and plans its actions.

mod assets;
mod clock;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use mars_types::AssetUnchecked;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use self::assets::Listing;
pub use self::assets::parse_id;
use crate::chain::{Chain, Status};
use crate::coins::Coins;
use crate::io::http;
use crate::io::json::json_of;
use crate::network::Network;
use crate::protocol::loans::debts::Debtors;
use crate::tx::message;
use crate::{Error, Refused, Result};

const DEFAULT_NODE: &str = "http://127.0.0.1:26657";

/// Address prefix without a network file.
const DEFAULT_PREFIX: &str = "mars";

/// A network's file, joined with a connection to its nodes. It has no keys and prints nothing.
///
/// Each contract has a method here, such as [`Mars::treasury`], that leads to its queries and actions. All reads go
/// through one [`Chain`], which clones share.
#[derive(Debug, Clone)]
pub struct Mars {
    chain: Chain,
    known: Arc<Known>,
}

#[derive(Debug, Default)]
struct Known {
    network: Network,
    path: PathBuf,
    is_missing: bool,
    /// Replaces the one in the file.
    chain_id: Option<String>,
    listing: Listing,
    debtors: Debtors,
}

impl Mars {
    /// A handle that knows only the assets in `network`.
    pub fn new(chain: Chain, network: Network) -> Self {
        Self {
            chain,
            known: Arc::new(Known { listing: Listing::only(&network), network, ..Known::default() }),
        }
    }

    /// A handle for a program that people type into: it also [finds the assets](Self::assets) that the file lacks.
    ///
    /// `network` is the content of the file at `path`. Without it, only the chain's own modules can be used. `node` and
    /// `chain_id` replace those in the file. Nothing connects yet.
    pub fn open(
        path: PathBuf,
        network: Option<Network>,
        node: Option<&str>,
        chain_id: Option<String>,
    ) -> Result<Self> {
        let is_missing = network.is_none();
        let network =
            network.unwrap_or_else(|| Network { bech32_prefix: DEFAULT_PREFIX.into(), ..Network::default() });
        let chain = match (node, network.rpcs().as_slice()) {
            (Some(node), _) => Chain::new(node)?,
            (None, []) => Chain::new(DEFAULT_NODE)?,
            (None, listed) => Chain::with_nodes(listed, chain_id.as_deref().or(Some(&network.chain_id)))?,
        };
        Ok(Self { chain, known: Arc::new(Known { network, path, is_missing, chain_id, ..Known::default() }) })
    }

    /// A handle whose queries go to another connection, with the same contracts and assets.
    #[must_use]
    pub fn on(&self, chain: Chain) -> Self {
        Self { chain, known: self.known.clone() }
    }

    /// See [`Chain::at`].
    #[must_use]
    pub fn at(&self, height: Option<u64>) -> Self {
        self.on(self.chain.clone().at(height))
    }

    /// See [`Chain::pinned`].
    pub async fn pinned(&self) -> Result<Self> {
        Ok(self.on(self.chain.pinned().await?))
    }

    /// See [`Chain::remembering`].
    #[must_use]
    pub fn remembering(&self) -> Self {
        self.on(self.chain.remembering())
    }

    pub fn chain(&self) -> &Chain {
        &self.chain
    }

    /// Has no contracts or assets if the file is missing.
    pub fn network(&self) -> &Network {
        &self.known.network
    }

    /// Like [`Mars::network`], but fails if the file is missing.
    pub fn network_file(&self) -> Result<&Network> {
        if self.known.is_missing {
            return Err(Error::config(format!(
                "network file {} does not exist; marsd up and marsd start create one, --network selects another",
                self.network_path().display()
            )));
        }
        Ok(self.network())
    }

    pub fn network_path(&self) -> &Path {
        &self.known.path
    }

    pub fn prefix(&self) -> &str {
        &self.network().bech32_prefix
    }

    /// The chain id to sign for, if one is configured.
    pub fn chain_id(&self) -> Option<&str> {
        self.known.chain_id.as_deref().or_else(|| Some(&self.network_file().ok()?.chain_id))
    }

    /// Returns the status of the node after checking that it runs the expected chain.
    pub async fn checked_status(&self) -> Result<Status> {
        let status = self.chain.status().await?;
        match self.chain_id() {
            Some(expected) if expected != status.chain_id => Err(Error::Protocol {
                node: http::redact(self.chain.node()),
                reason: format!("it runs chain {:?}, not {expected:?}", status.chain_id),
            }),
            _ => Ok(status),
        }
    }

    pub fn coins(&self) -> Coins<'_> {
        Coins::of(self.network())
    }

    pub(crate) fn debtors(&self) -> &Debtors {
        &self.known.debtors
    }

    /// The address of the contract with this name in the network file.
    pub fn contract(&self, name: &str) -> Result<&str> {
        Ok(&self.network_file()?.contract(name)?.address)
    }

    /// The USDM token.
    pub fn usdm(&self) -> Result<AssetUnchecked> {
        self.contract("usdm").map(AssetUnchecked::cw20)
    }

    /// Whether the network has a contract with this name.
    pub fn has(&self, name: &str) -> bool {
        self.contract(name).is_ok()
    }

    /// The name of a contract of the network, or the address of any other account.
    pub fn name(&self, address: &str) -> String {
        self.network().name_of(address).unwrap_or(address).into()
    }

    /// Queries the contract with this name. Where the name is fixed, its own module has typed queries.
    pub async fn ask<T: DeserializeOwned>(&self, name: &str, query: &impl Serialize) -> Result<T> {
        self.ask_at(self.contract(name)?, query).await
    }

    /// Queries the contract at this address, and says so if it is too old for the query.
    pub async fn ask_at<T: DeserializeOwned>(&self, address: &str, query: &impl Serialize) -> Result<T> {
        match self.chain.smart(address, query).await {
            Err(Error::Rejected(refused)) if refused.does_not_know(&json_of(query)?) => {
                Err(self.outdated(address, "query", &json_of(query)?, refused).await)
            }
            response => response,
        }
    }

    /// Reads an item of the storage of the contract with this name, where no query returns it.
    pub async fn stored<T: DeserializeOwned>(&self, name: &str, key: &str) -> Result<T> {
        let item = self.chain.raw(self.contract(name)?, key.as_bytes()).await?;
        serde_json::from_slice(&item).map_err(|error| Error::internal(format!("{key} of {name}: {error}")))
    }

    /// The error for a `call` that only a later release of a contract knows. `kind` is "query" or "message".
    pub async fn outdated(&self, address: &str, kind: &str, call: &Value, refused: Refused) -> Error {
        let version = self.chain.contract_version(address).await.ok().flatten();
        let version = version.map_or("an earlier version".into(), |version| format!("version {version}"));
        let (name, call) = (self.name(address), message::name_of(call).unwrap_or_default());
        let message =
            format!("the {name} contract of this network is {version}, which has no {kind} {call:?}");
        Error::Outdated { message, refused }
    }
}
