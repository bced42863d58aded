pub mod log;
pub mod show;

use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use clap::{Args, ValueEnum};
use mars_client::io::moment::{duration, interval};
use mars_client::io::{json, text};
use mars_deploy::test_accounts;
use mars_devnet::announcement::Announcement;
use mars_devnet::ready_file::ReadyFile;
use mars_devnet::{access, genesis};
use mars_node::{
    Backend, Chain, ClockSource, Coin, Disk, DiskError, Genesis, Memory, Mining, Node, NodeError, Retention,
    Settings, coin, faucet, grpc, metrics, rest, rpc,
};
use tempfile::TempDir;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use super::ports::{AllowedOrigin, url};
use crate::context::{self, Globals};
use crate::failure::{Failure, Outcome};
use crate::output::{Output, say};
use crate::signal;

pub const FAUCET_COOLDOWN: &str = "20s";
/// Where a home has its chain.
pub const CHAIN_FOLDER: &str = "embedded";

/// Runs a local chain in this process until Ctrl-C or SIGTERM. For development only: never keep anything of
/// value on it.
#[derive(Debug, Args)]
pub struct Start {
    /// Genesis of a new chain (JSON) [default: the local test chain with its test accounts]
    #[arg(long, value_name = "FILE")]
    pub genesis: Option<PathBuf>,
    /// Delete the existing chain and start a new one
    #[arg(long, conflicts_with = "memory")]
    pub reset: bool,
    /// Keep the chain in memory only
    #[arg(long)]
    pub memory: bool,
    /// Make it safe to expose: no developer controls and no faucet. Web pages of any origin may call it
    #[arg(long, conflicts_with_all = ["faucet_port", "faucet_credit", "faucet_cooldown"])]
    pub public: bool,
    /// Produce blocks at this interval instead of one for each transaction
    #[arg(long, value_name = "DURATION", value_parser = interval)]
    pub block_time: Option<Duration>,
    /// Advance the chain's time by this much per block, independent of the system clock: the same
    /// transactions then always produce the same chain
    #[arg(long, value_name = "DURATION", value_parser = interval, conflicts_with = "block_time")]
    pub step: Option<Duration>,
    #[command(flatten)]
    pub ports: Ports,
    /// Do not run a faucet
    #[arg(long, conflicts_with_all = ["faucet_port", "faucet_credit", "faucet_cooldown"])]
    pub no_faucet: bool,
    /// Coins that the faucet sends per request, like 5000000umars,100uusdc [default: 10000000 of each coin that it has]
    #[arg(long, value_name = "COINS", value_parser = credit)]
    pub faucet_credit: Option<Credit>,
    /// Time before an address can use the faucet again
    #[arg(long, value_name = "DURATION", value_parser = duration, default_value = FAUCET_COOLDOWN)]
    pub faucet_cooldown: Duration,
    #[arg(skip)]
    pub faucet_supplier: Option<faucet::Supplier>,
    /// Write endpoints, chain id and process id to this file (JSON) once the chain is ready; removed when it stops
    #[arg(long, value_name = "FILE")]
    pub ready_file: Option<PathBuf>,
    #[command(flatten)]
    pub log: Log,
}

/// Where a local chain listens.
#[derive(Debug, Clone, Args)]
pub struct Ports {
    /// Address to listen on
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1")]
    pub host: IpAddr,
    /// Also answer web pages of this origin, like https://app.example.org, or of any with '*', and accept any
    /// host name. Such pages can control the chain. May be repeated
    #[arg(long, value_name = "ORIGIN")]
    pub allow_origin: Vec<AllowedOrigin>,
    /// Port of the CometBFT RPC; 0 picks a free port, here and for the others
    #[arg(long, value_name = "PORT", default_value_t = 26_657)]
    pub rpc_port: u16,
    /// Port of the REST API
    #[arg(long, value_name = "PORT", default_value_t = 1_317)]
    pub rest_port: u16,
    /// Port of the gRPC API
    #[arg(long, value_name = "PORT", default_value_t = 9_090)]
    pub grpc_port: u16,
    /// Port of the faucet [default: 8000, or a free port if --rpc-port is 0]
    #[arg(long, value_name = "PORT")]
    pub faucet_port: Option<u16>,
    /// Port of the Prometheus metrics [default: 26660, or a free port if --rpc-port is 0]
    #[arg(long, value_name = "PORT")]
    pub metrics_port: Option<u16>,
    /// Add N to every port that is not 0
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub port_offset: u16,
}

/// Coins that the faucet sends per request.
#[derive(Debug, Clone)]
pub struct Credit(pub Vec<Coin>);

pub fn credit(text: &str) -> Result<Credit, String> {
    let coins = coin::parse(text)?;
    match coins.iter().find(|coin| coin.amount.is_zero()) {
        Some(coin) => Err(format!("{coin} is zero")),
        None if coins.is_empty() => Err("no coins given; use --no-faucet to disable the faucet".to_string()),
        None => Ok(Credit(coins)),
    }
}

#[derive(Debug, Clone, Args)]
pub struct Log {
    /// Log level: error, warn, info, debug or trace, also by module, like warn,mars_node=debug [default: info]
    #[arg(long, env = "RUST_LOG", hide_env_values = true, value_name = "FILTER")]
    pub log_level: Option<String>,
    /// Log format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    pub log_format: Format,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Format {
    Text,
    Json,
}

const FAUCET_PORT: u16 = 8_000;

const METRICS_PORT: u16 = 26_660;

impl Start {
    pub async fn run(self, globals: &Globals) -> Outcome {
        let stop = signal::stop()?;
        let _log = self.log.init(globals)?;
        let mut chain = self.launch(globals, Retention::default()).await?;
        // Only now, because a running chain with the same ports or folder may own the file.
        if let Some(path) = &self.ready_file {
            ReadyFile::clear(path)?;
        }
        let announcement = &mut chain.announcement;
        if !announcement.accounts.is_empty() && !self.public {
            // The chain works without them, for example if the home directory is read-only.
            match context::home(globals)
                .and_then(|home| Ok(access::prepare(&home, announcement, self.reset)?))
            {
                Ok(network) => announcement.network = network,
                Err(failure) => {
                    say(format_args!("test keys and network file were not stored: {}", failure.text()))
                }
            }
        }
        show::output(announcement).print_line(globals.style()).map_err(Failure::internal)?;
        let _ready = self
            .ready_file
            .as_deref()
            .map(|path| ReadyFile::write(path, &show::json(announcement)))
            .transpose()?;

        let ended = tokio::select! {
            () = stop => Ok(Output::nothing()),
            failure = chain.failure() => Err(failure),
        };
        chain.stop().await;
        ended
    }

    /// Opens or creates the chain, and starts its servers.
    pub async fn launch(&self, globals: &Globals, retention: Retention) -> Result<Running, Failure> {
        let genesis = self.read_genesis()?;
        if let Some(asked) = globals.chain_id.as_ref().filter(|asked| **asked != genesis.chain_id) {
            return Err(Failure::usage(format!(
                "--chain-id {asked:?} differs from {:?} in the genesis; set the id in a file for --genesis",
                genesis.chain_id
            )));
        }
        let mut ports = self.ports.clone();
        if self.public {
            ports.allow_origin.push(AllowedOrigin::Any);
        }
        let (rpc_listener, rest_listener, grpc_listener, metrics_listener) = (
            ports.listen(ports.rpc_port).await?,
            ports.listen(ports.rest_port).await?,
            ports.listen(ports.grpc_port).await?,
            ports.listen(ports.or_default(ports.metrics_port, METRICS_PORT)).await?,
        );
        let faucet_listener = match self.public || self.no_faucet {
            true => None,
            false => Some(ports.listen(ports.or_default(ports.faucet_port, FAUCET_PORT)).await?),
        };
        // A chain in memory must not share the code folder of a chain on disk, nor leave files behind.
        let temporary = self.memory.then(tempfile::tempdir).transpose();
        let temporary = temporary
            .map_err(|error| Failure::config(format!("cannot create a temporary folder: {error}")))?;
        let folder = match &temporary {
            Some(folder) => folder.path().to_owned(),
            None => context::home(globals)?.join(CHAIN_FOLDER),
        };
        if self.reset {
            delete_chain(&folder)?;
        }
        let node = self.node(genesis, &folder, retention)?;
        let announcement = Announcement {
            chain_id: node.reader().genesis().chain_id.clone(),
            height: node.reader().height(),
            mining: self.block_time.map_or_else(
                || "a block for each transaction".into(),
                |interval| format!("a block every {} ms", interval.as_millis()),
            ),
            rpc: url(&rpc_listener)?,
            rest: url(&rest_listener)?,
            grpc: url(&grpc_listener)?,
            faucet: faucet_listener.as_ref().map(url).transpose()?,
            metrics: Some(format!("{}/metrics", url(&metrics_listener)?)),
            home: (!self.memory).then(|| folder.clone()),
            network: None,
            accounts: if self.genesis.is_none() { test_accounts::all().collect() } else { Vec::new() },
        };

        let shutdown = CancellationToken::new();
        let mut servers = JoinSet::new();
        servers.spawn(rpc::serve(rpc_listener, node.clone(), rpc::Options::default(), shutdown.clone()));
        servers.spawn(rest::serve(rest_listener, node.clone(), rest::Options::default(), shutdown.clone()));
        servers.spawn(grpc::serve(grpc_listener, node.clone(), grpc::Options::default(), shutdown.clone()));
        let file = announcement.home.as_deref().map(chain_file);
        let serving = metrics::serve(metrics_listener, node.clone(), file, shutdown.clone());
        servers.spawn(async {
            serving.await;
            Ok(())
        });
        if let Some(listener) = faucet_listener {
            let serving =
                faucet::serve(listener, node.clone(), self.faucet(&announcement.rpc)?, shutdown.clone());
            servers.spawn(async {
                serving.await;
                Ok(())
            });
        }
        Ok(Running { node, announcement, servers, shutdown, folder, _temporary: temporary })
    }

    fn faucet(&self, node_url: &str) -> Result<faucet::Options, Failure> {
        let key = test_accounts::key("faucet")?.signing_key();
        let credits = self.faucet_credit.clone().map(|credit| credit.0);
        let (cooldown, supplier) = (self.faucet_cooldown, self.faucet_supplier.clone());
        Ok(faucet::Options { credits, cooldown, supplier, ..faucet::Options::new(key, node_url) })
    }

    fn read_genesis(&self) -> Result<Genesis, Failure> {
        let text = match &self.genesis {
            None => genesis::LOCAL.to_string(),
            Some(path) => text::read("genesis", path)?,
        };
        let name = self.genesis.as_deref().map_or("of marsd".into(), Path::to_string_lossy);
        json::parse(&text).map_err(|error| Failure::config(format!("genesis {name}: {error}")))
    }

    fn node(&self, mut genesis: Genesis, folder: &Path, retention: Retention) -> Result<Node, Failure> {
        fs::create_dir_all(folder)
            .map_err(|error| Failure::config(format!("{}: {error}", folder.display())))?;
        let backend: Box<dyn Backend> = match self.memory {
            true => Box::new(Memory),
            false => {
                let unreadable = |error: DiskError| Failure::config(error.to_string());
                let disk = Disk::open(&chain_file(folder)).map_err(unreadable)?;
                if self.genesis.is_none() {
                    genesis = genesis::for_stored_chain(genesis, &disk).map_err(unreadable)?;
                }
                Box::new(disk)
            }
        };
        let chain = Chain::new(genesis, &folder.join("code"), backend, retention)
            .map_err(|error| Failure::config(error.to_string()))?;
        let mining = self.block_time.map_or(Mining::Auto, Mining::Interval);
        let clock = self.step.map_or(ClockSource::System, ClockSource::Steps);
        let settings = Settings { mining, clock, public: self.public, ..Settings::default() };
        Node::start(chain, settings).map_err(|error| match error {
            NodeError::Late { .. } => Failure::usage(format!("invalid block time: {error}")),
            other => Failure::internal(other),
        })
    }
}

/// A chain whose servers accept requests.
pub struct Running {
    pub node: Node,
    pub announcement: Announcement,
    servers: JoinSet<io::Result<()>>,
    shutdown: CancellationToken,
    folder: PathBuf,
    _temporary: Option<TempDir>,
}

impl Running {
    /// Completes if the chain or one of its servers cannot go on.
    pub async fn failure(&mut self) -> Failure {
        tokio::select! {
            error = self.node.halted() => Failure::config(format!(
                "{error}. All acknowledged blocks, up to block {}, are stored; restart when {} is writable",
                self.node.reader().height(),
                self.folder.display()
            )),
            ended = self.servers.join_next() => match ended {
                Some(Ok(Err(error))) => Failure::internal(error),
                Some(Err(error)) => Failure::internal(error),
                None | Some(Ok(Ok(()))) => Failure::internal("a server of the chain has stopped"),
            },
        }
    }

    pub async fn stop(mut self) {
        self.shutdown.cancel();
        while self.servers.join_next().await.is_some() {}
        self.node.stop();
    }
}

/// Deletes the chain in `folder`, unless a process is using it.
pub fn delete_chain(folder: &Path) -> Result<(), Failure> {
    let wrong = |error: &dyn std::fmt::Display| Failure::config(format!("{}: {error}", folder.display()));
    if !folder.try_exists().map_err(|error| wrong(&error))? {
        return Ok(());
    }
    match Disk::open(&chain_file(folder)) {
        Err(error @ (DiskError::InUse(_) | DiskError::Io { .. })) => Err(Failure::config(error.to_string())),
        // An unreadable chain is a reason to reset it.
        _ => fs::remove_dir_all(folder).map_err(|error| wrong(&error)),
    }
}

fn chain_file(folder: &Path) -> PathBuf {
    folder.join("chain.redb")
}
