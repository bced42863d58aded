use std::future::Future;
use std::time::Duration;

use clap::{Args, Subcommand};
use cosmwasm_std::Decimal;
use mars_client::chain::Included;
use mars_client::io::decimal;
use mars_client::io::moment::{interval, seconds};
use mars_client::network::names::ORACLE;
use mars_client::tx::{Signer, message};
use mars_client::{Error, Kind};
use mars_types::oracle::{ExecuteMsg, FeederRules, PoolRules, Report, SourceUnchecked};
use mars_types::{AssetUnchecked, Bps};
use serde_json::{Value, json};
use tokio::time::MissedTickBehavior;

use crate::context::Context;
use crate::contracts::standard::roles::Roles;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::list;
use crate::receipt::tx::report_progress;
use crate::submit::flags::{TxArgs, TxFlags};
use crate::submit::{Draft, submit, submit_to_contract};

#[derive(Debug, Subcommand)]
pub enum Oracle {
    /// Feeder: report prices, once or at an interval
    Feed(Feed),
    /// Owner: set an asset's price source
    SetSource(SetSource),
    /// Owner: remove an asset's price source
    RemoveSource(OneAsset),
    /// Owner or guardian: pause an asset's price
    Pause(OneAsset),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(OneAsset),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(OneAsset),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Feed {
    /// Prices in US dollars per whole token, like XMS=0.25
    #[arg(required = true, value_name = "ASSET=PRICE")]
    pub prices: Vec<String>,
    /// Feeder keys to sign the reports with
    #[arg(long, required = true, value_name = "KEY")]
    pub from: Vec<String>,
    /// Keep reporting at this interval until SIGTERM or Ctrl-C
    #[arg(long, value_name = "DURATION", value_parser = interval, conflicts_with_all = ["dry_run", "generate_only"])]
    pub every: Option<Duration>,
    #[command(flatten)]
    pub flags: TxFlags,
}

#[derive(Debug, Args)]
pub struct OneAsset {
    /// Symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("source").required(true).multiple(true))]
pub struct SetSource {
    /// Symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    /// Fixed price in US dollars
    #[arg(long, value_name = "PRICE", value_parser = decimal::parse, group = "source", conflicts_with_all = ["feeders", "pools"])]
    pub fixed: Option<Decimal>,
    /// Feeder accounts, separated by commas
    #[arg(long, value_name = "ACCOUNTS", value_delimiter = ',', group = "source")]
    pub feeders: Vec<String>,
    /// Pools whose average prices to use, separated by commas; the asset must be each pool's first asset
    #[arg(long, value_name = "POOLS", value_delimiter = ',', group = "source")]
    pub pools: Vec<u32>,
    /// With both feeders and pools: maximum difference between their prices, in basis points
    #[arg(long, value_name = "BP", default_value_t = 500)]
    pub bound: u16,
    /// Maximum age of a report
    #[arg(long, value_name = "DURATION", value_parser = seconds, default_value = "120s")]
    pub max_age: Duration,
    /// Maximum deviation of a report from the median of all current reports, in basis points
    #[arg(long, value_name = "BP", default_value_t = 200)]
    pub deviation: u16,
    /// Minimum number of valid reports
    #[arg(long, value_name = "N", default_value_t = 3)]
    pub min_fresh: u8,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Oracle {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Feed(feed) => return feed.run(context).await,
            Self::SetSource(args) => (
                ExecuteMsg::SetSource {
                    asset: context.asset_id(&args.asset)?,
                    source: args.source(context)?,
                },
                args.tx,
            ),
            Self::RemoveSource(one) => {
                (ExecuteMsg::RemoveSource { asset: context.asset_id(&one.asset)? }, one.tx)
            }
            Self::Pause(one) => (ExecuteMsg::Pause { asset: context.asset_id(&one.asset)? }, one.tx),
            Self::ConfirmPause(one) => {
                (ExecuteMsg::ConfirmPause { asset: context.asset_id(&one.asset)? }, one.tx)
            }
            Self::Unpause(one) => (ExecuteMsg::Unpause { asset: context.asset_id(&one.asset)? }, one.tx),
            Self::Roles(roles) => return roles.run(context, ORACLE).await,
        };
        submit_to_contract(context, &tx, ORACLE, &msg).await
    }
}

impl SetSource {
    fn source(&self, context: &Context) -> Result<SourceUnchecked, Failure> {
        if let Some(price) = self.fixed {
            return Ok(SourceUnchecked::Fixed { price });
        }
        let mut sources = vec![];
        if !self.pools.is_empty() {
            let swap = context.contract("swap")?.to_string();
            sources.push(SourceUnchecked::Twap {
                swap,
                pools: self.pools.clone(),
                rules: PoolRules::default(),
            });
        }
        if !self.feeders.is_empty() {
            let feeders: Result<_, _> = self.feeders.iter().map(|feeder| context.address(feeder)).collect();
            let rules = FeederRules {
                max_age: self.max_age.as_secs(),
                deviation: Bps(self.deviation),
                min_fresh: self.min_fresh,
                ..FeederRules::default()
            };
            sources.push(SourceUnchecked::Feeders { feeders: feeders?, rules });
        }
        match (sources.pop(), sources.pop()) {
            (Some(one), None) => Ok(one),
            (Some(feeders), Some(pools)) => {
                Ok(SourceUnchecked::Guarded { sources: vec![pools, feeders], bound: Bps(self.bound) })
            }
            (None, _) => Err(Failure::usage("--fixed, --feeders or --pools is required")),
        }
    }
}

/// A price to report.
struct Quote {
    asset: AssetUnchecked,
    price: Decimal,
}

impl Feed {
    async fn run(self, context: &Context) -> Outcome {
        let quotes: Vec<Quote> =
            self.prices.iter().map(|text| quote(context, text)).collect::<Result<_, _>>()?;
        let context = &context.on(context.chain().clone().impatient());
        let oracle = context.contract(ORACLE)?.to_string();
        if self.flags.generate_only {
            let [from] = self.from.as_slice() else {
                return Err(Failure::usage("--generate-only prints one transaction, so it takes one --from"));
            };
            return self.submit_for(context, &oracle, &quotes, from).await;
        }
        if self.flags.dry_run {
            return self.preview(context, &oracle, &quotes).await;
        }
        let chain_id = context.checked_status().await?.chain_id;
        let mut signers = Vec::new();
        for from in &self.from {
            let signer = context.signer(&chain_id, &context.key(from)?)?;
            signers.push((from.clone(), signer.with_fee_granter(self.flags.fee_granter(context)?)));
        }
        let Some(every) = self.every else {
            return self.report_once(context, &oracle, &signers, &quotes).await;
        };
        let mut stop = std::pin::pin!(termination()?);
        let mut interval = tokio::time::interval(every);
        interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            let outcome = tokio::select! {
                () = &mut stop => return Ok(Output::nothing()),
                outcome = async {
                    interval.tick().await;
                    context.chain().forget();
                    self.report_once(context, &oracle, &signers, &quotes).await
                } => outcome,
            };
            let outcome = match outcome {
                // Some feeders failed, as shown in the table. Continue with the others.
                Err(Failure::Problems { shown, .. }) => Ok(*shown),
                outcome => outcome,
            };
            match outcome {
                Ok(shown) => {
                    let open = shown.print_line(context.globals.style());
                    if !open.map_err(|e| Error::Internal(format!("the result cannot be written: {e}")))? {
                        return Ok(Output::nothing());
                    }
                }
                // Errors of the chain may be temporary. Errors in the arguments are not.
                Err(Failure::Client(error)) if is_temporary(error.kind()) => {
                    Failure::Client(error).print(
                        context.globals.style(),
                        Some((context, &context.subject)),
                        None,
                    );
                }
                Err(failure) => return Err(failure),
            }
        }
    }

    /// Reports the prices once with every key.
    async fn report_once(
        &self,
        context: &Context,
        oracle: &str,
        signers: &[(String, Signer)],
        quotes: &[Quote],
    ) -> Outcome {
        let time = report_time(context).await?;
        let report = |progress| report_progress(context, progress);
        let mut sent = Vec::new();
        for (name, signer) in signers {
            let messages = vec![feed_message(signer.address().as_ref(), oracle, quotes, time)?];
            let txhash = match self.flags.prepare(context, signer, None, messages).await {
                Ok(plan) => signer.broadcast(&plan.messages, &plan.options, &report).await,
                Err(Failure::Client(error)) => Err(*error),
                Err(failure) => return Err(failure),
            };
            sent.push((name, txhash));
        }
        let mut rows = Vec::new();
        let mut json: Vec<Value> = Vec::new();
        let mut failures = Vec::new();
        for (name, txhash) in sent {
            let included = match txhash.or_else(mars_client::Error::into_pending) {
                Ok(txhash) => {
                    context.chain().wait(&txhash, self.flags.timeout).await.and_then(Included::success)
                }
                Err(error) => Err(error),
            };
            match included {
                Ok(tx) => {
                    json.push(json!({"feeder": name, "txhash": tx.txhash, "height": tx.height.to_string()}));
                    rows.push([name.clone(), self.prices.join(" "), tx.height.to_string(), tx.txhash]);
                }
                // One failing feeder must not stop the others.
                Err(error) => {
                    json.push(json!({"feeder": name, "error": error.to_string()}));
                    rows.push([name.clone(), format!("not reported: {error}"), "-".into(), "-".into()]);
                    failures.push(error);
                }
            }
        }
        if failures.len() == signers.len()
            && let Some(error) = failures.pop()
        {
            return Err(error.into());
        }
        let json = json!({"prices": self.prices, "time": time, "reports": json});
        let shown = Output::new(json, list(&["feeder", "prices", ">height", "txhash"], rows));
        match failures.len() {
            0 => Ok(shown),
            found => Err(Failure::Problems { found, shown: Box::new(shown) }),
        }
    }

    /// Shows the transaction of every key without sending it.
    async fn preview(&self, context: &Context, oracle: &str, quotes: &[Quote]) -> Outcome {
        let mut json = Vec::new();
        let mut texts = Vec::new();
        for from in &self.from {
            let shown = self.submit_for(context, oracle, quotes, from).await?;
            json.push(shown.json().clone());
            texts.push(shown.text().to_string());
        }
        Ok(Output::new(json.into(), texts.join("\n")))
    }

    async fn submit_for(&self, context: &Context, oracle: &str, quotes: &[Quote], from: &str) -> Outcome {
        let time = context.now().await?;
        let flags = self.flags.clone();
        let args = TxArgs {
            from: from.into(),
            on_behalf_of: None,
            impersonate: false,
            flags,
            no_wait: false,
            gifts: Default::default(),
            max_sequence: None,
        };
        let draft = Draft::of(vec![feed_message(args.sender(context)?.as_ref(), oracle, quotes, time)?]);
        submit(context, &args, draft).await
    }
}

/// The time to put on reports. The oracle takes one report a second from a feeder, so if the latest block is of this
/// second, it may hold that report already, and this waits for the next.
async fn report_time(context: &Context) -> Result<u64, Failure> {
    let now = context.now().await?;
    if now > context.chain().status().await?.block_time
        || !context.chain().waits_for_txs().await.unwrap_or(false)
    {
        return Ok(now);
    }
    context.chain().sleep(std::time::Duration::from_secs(1)).await;
    Ok(context.now().await?)
}

fn quote(context: &Context, text: &str) -> Result<Quote, Failure> {
    let wrong = |why: &str| Failure::usage(format!("{text:?} is not ASSET=PRICE like XMS=0.25: {why}"));
    let (asset, price) = text.rsplit_once('=').ok_or_else(|| wrong("there is no ="))?;
    let price = decimal::parse(price).map_err(|e| wrong(&e.to_string()))?;
    Ok(Quote { asset: context.asset_id(asset)?, price })
}

fn feed_message(
    sender: &str,
    oracle: &str,
    quotes: &[Quote],
    time: u64,
) -> Result<mars_client::Any, Failure> {
    let reports = quotes.iter().map(|q| Report { asset: q.asset.clone(), price: q.price, time });
    Ok(message::execute(sender, oracle, &ExecuteMsg::Feed { reports: reports.collect() }, vec![])?)
}

/// Whether an error of the chain may be temporary.
fn is_temporary(kind: Kind) -> bool {
    matches!(kind, Kind::Unreachable | Kind::Rejected | Kind::Failed | Kind::TimedOut)
}

/// Completes on SIGTERM.
fn termination() -> Result<impl Future<Output = ()>, Failure> {
    let mut terminate = crate::signal::listen(tokio::signal::unix::SignalKind::terminate())?;
    Ok(async move {
        terminate.recv().await;
    })
}
