//! `marsd up`: the commands `start`, `deploy`, `keeper run feed` and `app` in one process.

mod chain;
mod demo;
pub mod show;

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use clap::Args;
use mars_client::io::atomic_file;
use mars_client::io::json::json_of;
use mars_client::keyring::Backend;
use mars_client::network::Network;
use mars_client::tx::GAS_ADJUSTMENT;
use mars_deploy::built_in;
use mars_deploy::deployment::{Deployment, Event};
use mars_deploy::test_accounts::LOCAL_CHAIN_ID;
use mars_devnet::app::{self, Site};
use mars_devnet::demo::Console;
use mars_devnet::ready_file::ReadyFile;
use mars_devnet::{access, notes, restock};
use mars_keeper::{Config, Job, Keeper, price_list};
use mars_node::admission::Listener;
use mars_node::faucet::{Order, Supplier};
use serde_json::json;
use tokio::sync::mpsc;

use self::chain::LocalChain;
use self::show::Ready;
use super::ports;
use super::start::{CHAIN_FOLDER, Log, Ports};
use crate::context::{self, Context, Globals};
use crate::failure::{Failure, Outcome};
use crate::operate::deploy::Deploy;
use crate::operate::keeper;
use crate::output::{Output, OutputFormat, Style, say};
use crate::signal;
use crate::submit::flags::{GasFlag, TxFlags};

/// Starts a local chain, deploys the protocol, stores the test keys, reports prices and serves the web app, until
/// Ctrl-C or SIGTERM. The next start continues the same chain. For development only: never keep anything of value
/// on it.
#[derive(Debug, Args)]
pub struct Up {
    /// Start with a week of trades, loans, proposals and payments; the default home is then ~/.marsd/demo
    #[arg(long, conflicts_with_all = ["before_launch", "deployment", "attach"])]
    pub demo: bool,
    /// Start before the launch, with no USDM and no XMS market; the default home is then
    /// ~/.marsd/before-launch
    #[arg(long)]
    pub before_launch: bool,
    /// Deploy this file and its contracts instead of the built-in ones
    #[arg(long, value_name = "FILE")]
    pub deployment: Option<PathBuf>,
    /// Report the prices in this file, one per line like BTC=60000; edit it at any time [default:
    /// HOME/prices]
    #[arg(long, value_name = "FILE")]
    pub prices: Option<PathBuf>,
    /// Leave USDM and XMS as cw20 tokens in accounts, for programs that read cw20 balances
    #[arg(long)]
    pub no_convert: bool,
    /// Delete the existing chain and start a new one
    #[arg(long)]
    pub reset: bool,
    /// Use the local test chain that is already running on these ports, such as wasmd; --reset then only
    /// clears the saved contract addresses
    #[arg(long, conflicts_with_all = ["faucet_port", "metrics_port"])]
    pub attach: bool,
    #[command(flatten)]
    pub ports: Ports,
    /// Port of the web app [default: 8180, or a free port if --rpc-port is 0]
    #[arg(long, value_name = "PORT")]
    pub app_port: Option<u16>,
    /// Write a copy of the network file to FILE once everything is ready; removed when marsd stops
    #[arg(long, value_name = "FILE")]
    pub ready_file: Option<PathBuf>,
    #[command(flatten)]
    pub log: Log,
}

const APP_PORT: u16 = 8_180;
/// Unlike the name of any deployment file, it has a slash.
const DEMO_DEPLOYMENT: &str = "local/demo";
const TX_TIMEOUT: Duration = Duration::from_secs(60);

type OpenConsole<C> = fn(&Globals) -> Result<C, Failure>;

/// The resources that `marsd up` checks and opens before starting the chain.
struct Setup<'a, C> {
    up: &'a Up,
    home: PathBuf,
    /// The options of the commands that it combines.
    globals: Globals,
    /// The options that the user gave.
    user: &'a Globals,
    deployment: PathBuf,
    feeder: Config,
    prices: PathBuf,
    started: Instant,
    console: OpenConsole<C>,
}

impl Up {
    /// `console` opens the command line that plays the demo.
    pub async fn run<C: Console>(self, user: &Globals, console: OpenConsole<C>) -> Outcome {
        if let Some(id) = &user.chain_id {
            return Err(Failure::usage(format!(
                "marsd up always runs {LOCAL_CHAIN_ID}, so leave out --chain-id {id:?}; for a chain with another \
                 id, use marsd start --genesis FILE"
            )));
        }
        let mut stop = std::pin::pin!(signal::stop()?);
        let built_in = built_in::unpack()
            .map_err(|error| Failure::config(format!("cannot write to a temporary folder: {error}")))?;
        let setup = Setup::new(&self, user, built_in.path(), console)?;
        let app = self.ports.listen(self.ports.or_default(self.app_port, APP_PORT)).await?;

        let needs_demo = self.demo && (self.reset || !setup.has_chain());
        if needs_demo && !Box::pin(setup.create_demo(&mut stop)).await? {
            return Ok(Output::nothing());
        }
        setup.progress("[1/3] starting the chain");
        let (orders, ordered) = mpsc::channel(1);
        let supplier = Some(Supplier { denom: restock::USDM.into(), orders }).filter(|_| !self.before_launch);
        let mut chain = tokio::select! {
            () = &mut stop => return Ok(Output::nothing()),
            chain = LocalChain::open(&self, &setup.globals, supplier) => chain?,
        };
        let ended = tokio::select! {
            () = stop => Ok(Output::nothing()),
            ended = setup.serve(&mut chain, app, ordered) => ended,
        };
        chain.stop().await;
        ended
    }
}

impl<'a, C: Console> Setup<'a, C> {
    fn new(up: &'a Up, user: &'a Globals, built_in: &Path, console: OpenConsole<C>) -> Result<Self, Failure> {
        let started = Instant::now();
        let mut home = context::home(user)?;
        if up.before_launch && user.home.is_none() {
            home.push("before-launch");
        }
        if up.demo && user.home.is_none() {
            home.push(mars_devnet::demo::NAME);
        }
        fs::create_dir_all(&home).map_err(file_error(&home))?;
        // MARSD_NETWORK or MARSD_NODE may name a real network, which must never get this deployment.
        let globals = Globals {
            home: Some(home.clone()),
            network: None,
            node: None,
            chain_id: None,
            keyring_backend: Some(Backend::Test),
            output: OutputFormat::Text,
            quiet: true,
        };
        let deployment = up.deployment.clone().unwrap_or_else(|| {
            built_in.join(if up.before_launch { built_in::BEFORE_LAUNCH } else { built_in::LOCAL })
        });
        // Before --reset deletes anything.
        Deployment::load(&deployment)?;
        let prices = up.prices.clone().unwrap_or_else(|| home.join("prices"));
        if up.prices.is_none() && !prices.exists() {
            atomic_file::write(&prices, built_in::PRICES)?;
        }
        let feeder = feeder_config(&prices)?;
        let setup = Self { up, home, globals, user, deployment, feeder, prices, started, console };
        setup.require_same_deployment()?;
        Ok(setup)
    }

    /// The file that names the deployment with which the chain began.
    fn deployment_marker(&self) -> PathBuf {
        self.home.join("deployment")
    }

    fn deployment_name(&self) -> String {
        match self.up.demo {
            true => DEMO_DEPLOYMENT.into(),
            false => self.deployment.file_stem().unwrap_or_default().to_string_lossy().into_owned(),
        }
    }

    fn mark_deployment(&self) -> Result<(), Failure> {
        Ok(atomic_file::write(&self.deployment_marker(), self.deployment_name() + "\n")?)
    }

    fn has_chain(&self) -> bool {
        self.home.join(CHAIN_FOLDER).exists()
    }

    /// A chain cannot change from one deployment to another, for example back to the time before the launch.
    fn require_same_deployment(&self) -> Result<(), Failure> {
        let first = fs::read_to_string(self.deployment_marker()).ok();
        let problem = match first.as_deref().map(str::trim) {
            _ if self.up.reset => return Ok(()),
            Some(first) if first == self.deployment_name() => return Ok(()),
            Some(DEMO_DEPLOYMENT) => "is the demo, which --demo continues".into(),
            Some(first) => format!("began with the deployment {first:?}"),
            None if self.up.demo && self.has_chain() => "is not the demo".into(),
            None => return Ok(()),
        };
        let home = self.home.display();
        Err(Failure::config(format!(
            "the chain in {home} {problem}; pass --reset to delete it, or another --home"
        )))
    }

    /// Stores the test keys in `home`, and points its network file to the chain. Returns that file.
    fn connect(&self, home: &Path, chain: &mut LocalChain, is_new: bool) -> Result<PathBuf, Failure> {
        let network = access::prepare(home, chain.announcement(), is_new)?.ok_or_else(|| {
            let file = self.home.join("network.json");
            Failure::config(format!("{} belongs to another chain; pass another --home", file.display()))
        })?;
        chain.announcement().network = Some(network.clone());
        Ok(network)
    }

    /// Sets up the protocol, and then runs until something fails.
    async fn serve(
        &self,
        chain: &mut LocalChain,
        app: Listener,
        mut orders: mpsc::Receiver<Order>,
    ) -> Outcome {
        // Only now, because another `marsd up` with the same ports or home may own these files.
        if let Some(path) = &self.up.ready_file {
            ReadyFile::clear(path)?;
        }
        let _log = match chain {
            LocalChain::Embedded(_) => Some(self.up.log.init_file(self.create("chain.log")?)?),
            LocalChain::Attached(_) => None,
        };
        let network = self.connect(&self.home, chain, self.up.resets_on_open())?;
        self.mark_deployment()?;

        if self.up.demo {
            // Its DAO has changed what the deployment file sets.
            self.progress("[2/3] opening the demo");
            self.save_network(Network::load(&network)?, &network)?;
        } else {
            self.progress("[2/3] deploying the protocol");
            self.deploy(&self.globals, chain).await?;
        }
        chain.keep_time().await?;

        self.progress("[3/3] reporting prices");
        // Again, because the network file now has the contracts.
        let context = Context::new(self.globals.clone())?;
        let mut feeder = self.feeder(&context)?;
        // The DAO or the guardian may have changed the oracle. The chain is still of use then.
        if let Err(error) = feeder.once(&[Job::Feed]).await {
            say(format_args!("the prices could not be reported: {error}"));
        }

        let url = ports::url(&app)?;
        let ready = Ready {
            invoice: self.invoice(&url).await,
            chain: chain.announcement(),
            network: context.network_file()?,
            app: url,
            home: &self.home,
            prices: &self.prices,
            is_launched: !self.up.before_launch,
            notes: notes::notes(&context).await,
            took: self.started.elapsed(),
        };
        let content = json_of(context.network_file()?)?;
        let _ready =
            self.up.ready_file.as_deref().map(|path| ReadyFile::write(path, &content)).transpose()?;
        ready.output().print_line(self.user.style()).map_err(Failure::internal)?;
        let supply_faucet = async {
            while let Some(order) = orders.recv().await {
                let minted = async { Ok(restock::mint((self.console)(&self.globals)?).await?) };
                // The caller may have left.
                let _ = order.send(Box::pin(minted).await.map_err(|failure: Failure| failure.text()));
            }
            std::future::pending().await
        };
        tokio::select! {
            failure = chain.failure() => Err(failure),
            never = supply_faucet => never,
            () = feeder.run(&[Job::Feed]) => Err(Failure::internal("the price feeder has stopped")),
            served = app::serve(app, Site { network, node: None }) => {
                served.map(|()| Output::nothing()).map_err(Failure::internal)
            }
        }
    }

    /// A link for visitors to pay. They may have changed the demo's shop, and the chain is still of use then.
    async fn invoice(&self, app: &str) -> Option<String> {
        if !self.up.demo {
            return None;
        }
        let link = async {
            Ok(mars_devnet::demo::invoice((self.console)(&self.globals)?, &show::named(app)).await?)
        };
        Box::pin(link).await.inspect_err(|failure: &Failure| say(failure.text())).ok()
    }

    async fn deploy(&self, globals: &Globals, chain: &LocalChain) -> Result<(), Failure> {
        let flags = TxFlags {
            gas: GasFlag::Auto,
            gas_adjustment: GAS_ADJUSTMENT,
            gas_prices: None,
            fees: None,
            fee_granter: None,
            note: String::new(),
            yes: true,
            dry_run: false,
            generate_only: false,
            timeout: TX_TIMEOUT,
        };
        let deploy =
            Deploy { file: self.deployment.clone(), from: None, new_contracts: false, proposal: None, flags };
        // A deployment has about a hundred steps, of which one per second is shown.
        let shown_at = AtomicU64::new(self.started.elapsed().as_secs());
        let report = |event: Event| {
            let now = self.started.elapsed().as_secs();
            if let Event::Done { steps, .. } = event
                && let Some(step) = steps.last()
                && shown_at.swap(now, Ordering::Relaxed) != now
            {
                self.progress(&format!("      {} {}", step.action, step.subject));
            }
        };
        let context = Context::new(globals.clone())?;
        let (comparison, network) =
            deploy.deploy(&context, &report, |uploads| chain.compile_ahead(uploads)).await?;
        self.save_network(network, context.network_path())?;
        let remarks = comparison.remarks();
        if !remarks.is_empty() && self.user.style() == Style::Text {
            say(remarks.trim_start());
        }
        Ok(())
    }

    /// Saves the network file with the setting of `--no-convert`.
    fn save_network(&self, mut network: Network, path: &Path) -> Result<(), Failure> {
        let settings = &mut network.mars.other;
        if settings.contains_key("coins") && !self.up.no_convert {
            settings.insert("convert".into(), true.into());
        } else {
            settings.remove("convert");
        }
        Ok(network.save(path)?)
    }

    /// A keeper that logs to `feed.log`.
    fn feeder(&self, context: &Context) -> Result<Keeper, Failure> {
        let log = self.create("feed.log")?;
        // A full disk must not stop the prices.
        let write = move |line: &str| drop(writeln!(&log, "{line}"));
        keeper::with_config(context, self.feeder.clone(), Box::new(write))
    }

    fn create(&self, name: &str) -> Result<File, Failure> {
        let path = self.home.join(name);
        File::create(&path).map_err(file_error(&path))
    }

    fn progress(&self, text: &str) {
        if self.user.style() == Style::Text {
            say(text);
        }
    }
}

/// The settings of a keeper that reports the prices in the file for all test feeders. It does nothing else, because
/// that would surprise people who try things out.
fn feeder_config(prices: &Path) -> Result<Config, Failure> {
    let list = prices.to_string_lossy();
    let asset =
        |name: &String| json!({"name": name, "min_sources": 1, "sources": [{"list": list, "name": name}]});
    let config = json!({
        "chain": {
            "key": "keeper",
            "max_gas_price": "0.1umars",
            "max_daily_spend": "10000MARS",
            // Developers stop the blocks and move the time.
            "max_block_age": "1000d",
        },
        "feed": {"keys": ["feeder1", "feeder2", "feeder3"]},
        "asset": price_list::read(prices)?.keys().map(asset).collect::<Vec<_>>(),
    });
    serde_json::from_value(config).map_err(Failure::internal)
}

fn file_error(path: &Path) -> impl Fn(std::io::Error) -> Failure {
    move |error| Failure::config(format!("{}: {error}", path.display()))
}
