use std::path::{Path, PathBuf};
use std::pin::pin;
use std::time::Duration;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, Subcommand};
use mars_client::io::moment;
use mars_client::network::names::FIXED_INCOME;
use mars_client::tx::wasm::checksum;
use mars_deploy::test_accounts;
use mars_keeper::config::{EXAMPLE, Sources, WatchConfig};
use mars_keeper::{Config, Finding, Job, Keeper as Running, Keys, Planned, Scope, Watcher, example};
use serde_json::{Value, json};
use strum::VariantArray;
use tokio::signal::unix::SignalKind;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::table::list;
use crate::output::{Output, say};
use crate::signal;

#[derive(Debug, Subcommand)]
pub enum Keeper {
    /// Run jobs as they become due, until SIGTERM; SIGHUP reloads the keeper and network files
    Run(Jobs),
    /// Run the jobs that are due and exit, for use with cron
    Once(Jobs),
    /// Show the jobs that are due and their cost, without sending anything
    Plan(File),
    /// Check the keeper file, its price sources and nodes, and the roles and balances of its keys
    Check(File),
    /// Watch the protocol and raise alerts, until SIGTERM; needs no key and no keeper file
    Watch(Watch),
    /// Print an example keeper file with every setting
    Example,
}

#[derive(Debug, Args)]
pub struct Jobs {
    /// Only these jobs [default: all]
    #[arg(value_name = "JOB", value_parser = job_parser())]
    pub jobs: Vec<Job>,
    #[command(flatten)]
    pub file: File,
}

impl Jobs {
    pub fn list(&self) -> &[Job] {
        if self.jobs.is_empty() { Job::VARIANTS } else { &self.jobs }
    }
}

fn job_parser() -> impl TypedValueParser<Value = Job> {
    PossibleValuesParser::new(Job::VARIANTS.iter().map(<&str>::from)).try_map(|name| name.parse::<Job>())
}

#[derive(Debug, Args)]
pub struct File {
    /// Keeper file; marsd keeper example prints a template [default: HOME/keeper.toml]
    #[arg(long, value_name = "FILE")]
    pub config: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub struct Watch {
    /// Alert only on threats to a holder's money, including the backing's price on public exchanges
    #[arg(long)]
    holder: bool,
    /// Also watch this account's loans and notes: an address or a key name
    #[arg(long, value_name = "ACCOUNT")]
    account: Option<String>,
    /// Watch the backing's price at the sources in this file, which has a keeper file's [[asset]] sections
    #[arg(long, value_name = "FILE")]
    sources: Option<PathBuf>,
    /// Program that receives each alert as JSON on its standard input [default: alerts are only printed]
    #[arg(long, value_name = "PROGRAM")]
    alert: Option<String>,
    /// Arguments of that program
    #[arg(last = true, value_name = "ARGUMENT", requires = "alert")]
    arguments: Vec<String>,
    /// Serve /metrics for Prometheus at this address, like 127.0.0.1:26661
    #[arg(long, value_name = "ADDRESS")]
    metrics: Option<String>,
    /// Raise an alert if the latest block is older than this
    #[arg(long, value_name = "DURATION", default_value = "2m", value_parser = moment::seconds)]
    max_block_age: Duration,
}

impl Watch {
    async fn run(self, context: &Context) -> Outcome {
        let (stop, network) = (signal::stop()?, context.network_file()?);
        network.contract("treasury")?;
        let outputs = WatchConfig {
            metrics: self.metrics,
            alert: self.alert.into_iter().chain(self.arguments).collect(),
        };
        let nodes = context.globals.node.as_slice();
        let output =
            if outputs.alert.is_empty() { outputs.metrics.as_slice() } else { outputs.alert.as_slice() };
        let sources = self.sources.as_deref().map(Sources::load).transpose()?;
        let scope = Scope {
            is_for_holder: self.holder,
            sources: sources.or_else(|| self.holder.then(Sources::default)),
            account: self.account.map(|account| context.address(&account)).transpose()?,
        };
        if scope.account.is_some() {
            network.contract(FIXED_INCOME)?;
        }
        // Watchers with another scope would resolve each other's alerts.
        let flags =
            [self.holder.then_some("--holder"), self.sources.map(|_| "--sources"), scope.account.as_deref()];
        let arguments = output.iter().cloned().chain(flags.into_iter().flatten().map(Into::into));
        let folder = alert_folder(context, &Vec::from_iter(arguments))?;
        let mut watcher =
            Watcher::new(network.clone(), nodes, self.max_block_age, outputs, Box::new(|text| say(text)))?
                .with_scope(scope)?;
        watcher.remember_alerts_in(folder);
        context.say(format_args!("checking {} every minute; stop with Ctrl-C", network.chain_id));
        tokio::select! {
            () = watcher.run() => {}
            () = stop => {}
        }
        Ok(Output::nothing())
    }
}

const FILE: &str = "keeper.toml";

impl Keeper {
    pub async fn run(self, context: &Context) -> Outcome {
        let path = |file: File| context.file(file.config, FILE);
        let open = |file: File| open(context, &path(file));
        match self {
            Self::Example => Ok(Output::plain(context.network_file().map_or(Ok(EXAMPLE.into()), example)?)),
            Self::Run(jobs) => run(context, jobs).await,
            Self::Watch(watch) => watch.run(context).await,
            Self::Once(jobs) => {
                let list = jobs.list().to_vec();
                let mut keeper = open(jobs.file)?;
                Ok(calls(context, &keeper.once(&list).await?, keeper.fee_denom()))
            }
            Self::Plan(file) => {
                let mut keeper = open(file)?;
                Ok(calls(context, &keeper.plan().await?, keeper.fee_denom()))
            }
            Self::Check(file) => findings(&open(file)?.check().await?),
        }
    }
}

/// Runs until a signal. If a file is invalid when it is reloaded, the keeper goes on undisturbed.
async fn run(context: &Context, jobs: Jobs) -> Outcome {
    let list = jobs.list().to_vec();
    let path = &context.file(jobs.file.config, FILE);
    let mut stop = pin!(signal::stop()?);
    let mut hang_up = signal::listen(SignalKind::hangup())?;
    let mut keeper = open(context, path)?;
    let file = std::path::absolute(path).map_err(Failure::internal)?.display().to_string();
    let folder = alert_folder(context, &Vec::from_iter(jobs.jobs.iter().map(Job::to_string).chain([file])))?;
    let mut reloaded = async || loop {
        hang_up.recv().await;
        match Context::new(context.globals.clone()).and_then(|context| open(&context, path)) {
            Ok(changed) => return changed,
            Err(failure) => say(format_args!("kept the previous settings: {}", failure.text())),
        }
    };
    loop {
        keeper.remember_alerts_in(folder.clone());
        tokio::select! {
            () = keeper.run(&list) => {}
            () = &mut stop => return Ok(Output::nothing()),
            changed = reloaded() => {
                say("reloaded the settings");
                keeper = changed;
            }
        }
    }
}

/// Where a process keeps its open alerts. Its `arguments` tell it from others with the same home and chain.
fn alert_folder(context: &Context, arguments: &[String]) -> Result<PathBuf, Failure> {
    let mut name =
        hex::encode(checksum(json!([context.network_file()?.chain_id, arguments]).to_string().as_bytes()));
    name.truncate(16);
    Ok(context.file(None, "open-alerts").join(name))
}

fn open(context: &Context, path: &Path) -> Result<Running, Failure> {
    let mut config = Config::load(path)?;
    if config.chain.nodes.is_empty() {
        config.chain.nodes.extend(context.globals.node.clone());
    }
    with_config(context, config, Box::new(|text| say(text)))
}

/// Opens the keys that the file names, and creates the keeper.
pub fn with_config(context: &Context, config: Config, log: Box<dyn Fn(&str)>) -> Result<Running, Failure> {
    let network = context.network_file()?.clone();
    let mut keys = Keys::new();
    for name in config.keys() {
        let key = context.key(name)?;
        let address = key.public.address(context.prefix())?;
        test_accounts::require_unpublished(&network, name, address.as_ref())?;
        keys.insert(name.into(), (context.open(&key)?, context.lock(&network.chain_id, &address)));
    }
    Ok(Running::new(config, network, &keys, log)?)
}

fn calls(context: &Context, calls: &[Planned], denom: &str) -> Output {
    let json: Vec<Value> = calls
        .iter()
        .map(|call| {
            json!({"job": call.job, "why": call.why, "fee": call.fee, "reward": call.reward, "txhash": call.txhash})
        })
        .collect();
    let rows = calls.iter().map(|call| {
        let fee = context.show_coin(denom, &call.fee.to_string());
        [call.job.to_string(), call.why.clone(), fee, call.txhash.clone().unwrap_or("-".into())]
    });
    Output::new(json.into(), list(&["job", "why", ">fee", "txhash"], rows))
}

fn findings(found: &[Finding]) -> Outcome {
    let json: Vec<Value> = found
        .iter()
        .map(|one| json!({"about": one.about, "text": one.text, "ok": !one.is_problem}))
        .collect();
    let rows = found.iter().map(|one| {
        let state = if one.is_problem { "PROBLEM" } else { "ok" };
        [one.about.clone(), state.into(), one.text.clone()]
    });
    let shown = Output::new(json.into(), list(&["checked", "state", "found"], rows));
    match found.iter().filter(|one| one.is_problem).count() {
        0 => Ok(shown),
        found => Err(Failure::Problems { found, shown: Box::new(shown) }),
    }
}
