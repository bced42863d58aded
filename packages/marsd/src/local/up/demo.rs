//! Creates the demo's chain in a folder of its own, and moves it into the home once it is complete.

use std::fs;
use std::future::Future;
use std::net::Ipv4Addr;
use std::path::Path;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use mars_client::io::atomic_file;
use mars_client::network::Network;
use mars_devnet::demo::{self, Console, Prices};

use super::chain::LocalChain;
use super::{Setup, file_error};
use crate::context::Globals;
use crate::failure::Failure;
use crate::local::start::{CHAIN_FOLDER, Ports, Running, Start, delete_chain};

const UNFINISHED: &str = "unfinished-demo";
const NETWORK: &str = "network.json";
/// The week's first round begins after the deployment.
const DEPLOYMENT_SECONDS: u64 = 300;

impl<C: Console> Setup<'_, C> {
    /// Returns false if `stop` came first. The home then is as it was.
    pub(super) async fn create_demo(&self, stop: impl Future<Output = ()>) -> Result<bool, Failure> {
        let prices = Prices::read(&self.prices)?;
        // The file is a temporary copy of the built-in one.
        let local = fs::read_to_string(&self.deployment).map_err(file_error(&self.deployment))?;
        atomic_file::write(&self.deployment, prices.deployment(&local)?)?;
        let draft = self.home.join(UNFINISHED);
        // A killed process leaves the folder behind. A running one has its chain locked.
        delete_chain(&draft.join(CHAIN_FOLDER))?;
        remove(&draft)?;
        self.progress("Creating the demo, with a week of transactions");
        let globals = Globals { home: Some(draft.clone()), ..self.globals.clone() };
        let mut chain = LocalChain::Embedded(self.private_chain(&globals).await?);
        let played = tokio::select! {
            () = stop => Ok(false),
            played = self.play_week(&mut chain, &globals, &draft, prices) => played.map(|()| true),
        };
        chain.stop().await;
        let created = played.and_then(|is_complete| match is_complete {
            true => self.adopt(&draft).map(|()| true),
            false => Ok(false),
        });
        remove(&draft)?;
        created
    }

    /// A chain on ports that nobody knows, whose time moves only with its blocks.
    async fn private_chain(&self, globals: &Globals) -> Result<Running, Failure> {
        let ports = Ports {
            host: Ipv4Addr::LOCALHOST.into(),
            allow_origin: Vec::new(),
            rpc_port: 0,
            rest_port: 0,
            grpc_port: 0,
            faucet_port: None,
            metrics_port: None,
            port_offset: 0,
        };
        let start = Start { step: Some(Duration::from_secs(1)), ports, no_faucet: true, ..self.up.start()? };
        start.launch(globals, self.up.retention()).await
    }

    async fn play_week(
        &self,
        chain: &mut LocalChain,
        globals: &Globals,
        draft: &Path,
        prices: Prices,
    ) -> Result<(), Failure> {
        // It may have settings to keep, or belong to another chain.
        let network = self.home.join(NETWORK);
        if network.exists() {
            atomic_file::write(&draft.join(NETWORK), fs::read(&network).map_err(file_error(&network))?)?;
        }
        self.connect(draft, chain, true)?;
        let node =
            chain.node().cloned().ok_or_else(|| Failure::internal("the demo needs the embedded chain"))?;
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs();
        let begin = now.saturating_sub(demo::WEEK + DEPLOYMENT_SECONDS).saturating_mul(1_000_000_000);
        node.set_time(begin).await.map_err(|error| {
            Failure::config(format!("the demo's week cannot end at this computer's time: {error}"))
        })?;
        node.mine(1, None).await.map_err(Failure::internal)?;
        self.deploy(globals, chain).await?;
        let console = (self.console)(globals)?;
        Ok(demo::play(&node, console, prices, now, &|day| self.progress(&format!("      {day}"))).await?)
    }

    /// The chain moves last, because a home without one gets a new demo.
    fn adopt(&self, draft: &Path) -> Result<(), Failure> {
        delete_chain(&self.home.join(CHAIN_FOLDER))?;
        let mut network = Network::load(&draft.join(NETWORK))?;
        network.mars.other.insert(demo::NAME.into(), true.into());
        // Another process could take the private port, and pass for a running chain.
        network.apis.rpc.iter_mut().for_each(|api| api.address = "http://127.0.0.1:0".into());
        network.save(&self.home.join(NETWORK))?;
        self.mark_deployment()?;
        let lists = fs::read_dir(draft.join(demo::AIRDROPS)).map_err(file_error(draft))?;
        let airdrops = self.home.join(demo::AIRDROPS);
        fs::create_dir_all(&airdrops).map_err(file_error(&airdrops))?;
        for list in lists {
            let list = list.map_err(file_error(draft))?;
            let place = airdrops.join(list.file_name());
            remove(&place)?;
            fs::rename(list.path(), &place).map_err(file_error(&place))?;
        }
        fs::rename(draft.join(CHAIN_FOLDER), self.home.join(CHAIN_FOLDER)).map_err(file_error(&self.home))
    }
}

fn remove(folder: &Path) -> Result<(), Failure> {
    if folder.exists() { fs::remove_dir_all(folder).map_err(file_error(folder)) } else { Ok(()) }
}
