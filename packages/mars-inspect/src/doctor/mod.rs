//! Checks the node, the network file and the protocol.

mod access;
mod backing;
pub(crate) mod chain_security;
mod code;
pub mod decimals;
mod escrows;
mod feeders;
mod genesis;
mod invariants;
mod positions;
mod probe;
mod reserve_limits;
mod routes;
mod wiring;

use std::collections::BTreeMap;
use std::fmt;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use mars_client::chain::{Chain, Status};
use mars_client::network::{Api, Network};
use mars_client::proto::cosmos::bank::v1beta1::{QuerySupplyOfRequest, QuerySupplyOfResponse};
use mars_client::protocol::pauses::{Switch, switches};
use mars_client::protocol::queue::Waiting;
use mars_client::{Error, Mars};
use mars_deploy::deployment::is_for_tests;
use mars_format::figures::{count, length, span};
use mars_format::pauses::{paused_until, stopped_by};
use mars_format::refusal::Readable;
use mars_types::Contract;
use mars_types::oracle::PricesResponse;

use self::code::Deployed;
use self::probe::{connect, cors, http, is_tls, not_probed};
use crate::oracle::reports::{price_age, sources, why_no_price};

/// The clients read the blocks of versions that start like these.
const SUPPORTED_COMETBFT: [&str; 2] = ["0.38.", "1."];

/// With a larger difference between the clocks, deadlines are meaningless.
const MAX_CLOCK_DRIFT: u64 = 30;

/// How long to wait for a new block.
const NEXT_BLOCK_TIMEOUT: Duration = Duration::from_secs(15);

/// How long to wait before asking whether the chain only produces blocks for transactions.
const IDLE_CHECK_AFTER: Duration = Duration::from_secs(1);

/// Begins the text of a check without a verdict. That is no problem, but the table does not call it ok.
pub const NOT_CHECKED: &str = "not checked";

/// Names of the contracts that the protocol needs, and of its others in the network file. LP tokens and outboxes are
/// not listed there.
fn contracts(network: &Network) -> Vec<&str> {
    let mut names = vec![];
    for contract in Contract::ALL.into_iter().filter(|contract| *contract != Contract::Lp) {
        let listed = network.mars.contracts.keys().map(String::as_str);
        match contract.is_optional() {
            true => names.extend(listed.filter(|name| Contract::from_key(name) == Some(contract))),
            false => names.push(contract.info().key),
        }
    }
    names
}

/// The findings of each check that has a problem or a warning.
pub type Concerns = BTreeMap<String, Vec<String>>;

pub struct Findings {
    pub checks: Vec<Check>,
    /// What deserves attention, but is no problem.
    pub warnings: Vec<String>,
}

pub struct Check {
    pub name: String,
    /// The check's result, or the problem it found.
    pub found: Result<String, String>,
}

/// The checks so far. Checks are skipped if something they depend on is missing.
#[derive(Default)]
struct Checkup {
    checks: Vec<Check>,
    warnings: Vec<String>,
    concerns: Concerns,
    /// Whether the MarsDAO has the pace of tests.
    has_test_pace: bool,
}

/// Runs all checks.
pub async fn check(mars: &Mars) -> Result<Findings, Error> {
    let mut checkup = Checkup::default();
    let network = checkup.add(
        "network file",
        mars.network_file()
            .map(|network| (network, format!("{} ({})", mars.network_path().display(), network.chain_id))),
    );
    let status = checkup.add(
        "RPC",
        mars.chain().status().await.map(|status| {
            let text = format!("{} answers", mars.chain().node());
            (status, text)
        }),
    );
    if let Some(status) = &status {
        checkup.node(mars, status).await;
    }
    checkup.record("CORS of RPC", cors(mars.chain().node(), "/status").await);
    if let Some(network) = network {
        checkup.servers(network).await;
        if let Some(status) = &status {
            checkup.fees(mars).await;
            let deployed = checkup.contracts(mars).await;
            checkup.versions(mars.chain(), &deployed).await;
            checkup.checksums(mars.chain(), &deployed).await;
            checkup.protocol(mars, &deployed, status.block_time).await;
            checkup.escrows(mars).await;
            for (name, found) in chain_security::check(mars).await {
                checkup.record(name, found);
            }
        }
    }
    Ok(Findings { checks: checkup.checks, warnings: checkup.warnings })
}

/// What is wrong with the protocol, by check, including what a network for tests may get away with. Leaves out the
/// node, the chain, and code that is newer than the network file.
pub async fn concerns(mars: &Mars, now: u64) -> Result<Concerns, Error> {
    let mut checkup = Checkup::default();
    let deployed = Checkup::default().contracts(mars).await;
    checkup.protocol(mars, &deployed, now).await;
    Ok(checkup.concerns)
}

impl Checkup {
    /// Every check that is added here also judges proposals, in `marsd query gov rehearse`.
    async fn protocol(&mut self, mars: &Mars, deployed: &[Deployed<'_>], now: u64) {
        self.access(mars, deployed, now).await;
        self.wiring(mars, deployed).await;
        let sole_coin = self.backing(mars).await;
        self.feeders(mars, sole_coin.as_ref()).await;
        self.decimals(mars).await;
        self.genesis(mars).await;
        self.positions(mars).await;
        self.reserve_limits(mars).await;
        self.routes(mars).await;
        self.prices(mars).await;
        self.pauses(mars).await;
        self.queue(mars, now).await;
        self.invariants(mars).await;
    }

    fn record(&mut self, name: impl Into<String>, found: Result<String, String>) {
        let name = name.into();
        if let Err(problem) = &found {
            self.add_concern(&name, problem);
        }
        self.checks.push(Check { name, found });
    }

    fn add_concern(&mut self, name: &str, concern: &str) {
        let known = self.concerns.entry(name.into()).or_default();
        known.extend(concern.split("; ").map(String::from));
    }

    /// A warning does not change the exit code.
    fn warn(&mut self, name: &str, warning: String) {
        self.add_concern(name, &warning);
        self.warnings.push(warning);
    }

    fn record_warning(&mut self, name: &str, warning: String) {
        self.record(name, Ok(format!("warning: {warning}")));
        self.warn(name, warning);
    }

    /// Records `problems` as one, or `fine` if there are none.
    fn record_all(&mut self, name: &str, problems: &[String], fine: String) {
        self.record(name, if problems.is_empty() { Ok(fine) } else { Err(problems.join("; ")) });
    }

    /// Records a check that a network for tests need not pass.
    fn record_unless_for_tests(&mut self, network: &Network, name: &str, found: Result<String, String>) {
        match found {
            Err(weakness) if is_for_tests(network) => {
                self.add_concern(name, &weakness);
                self.record(name, Ok(format!("for tests only: {weakness}")))
            }
            found => self.record(name, found),
        }
    }

    /// Records a check that a practice chain need not pass, but the rehearsal of a production deployment must.
    fn record_unless_for_practice(&mut self, network: &Network, name: &str, found: Result<String, String>) {
        match self.has_test_pace {
            true => self.record_unless_for_tests(network, name, found),
            false => self.record(name, found),
        }
    }

    /// Records a check and returns its value if it succeeded.
    fn add<T>(&mut self, name: &str, found: Result<(T, String), Error>) -> Option<T> {
        match found {
            Ok((value, text)) => {
                self.record(name, Ok(text));
                Some(value)
            }
            Err(failure) => {
                self.record(name, Err(failure.text()));
                None
            }
        }
    }

    async fn node(&mut self, mars: &Mars, status: &Status) {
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
    async fn servers(&mut self, network: &Network) {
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

    async fn fees(&mut self, mars: &Mars) {
        let Some(token) = mars.network().fees.fee_tokens.first() else {
            self.record("fee coin", Err("the network file has no fees.fee_tokens".into()));
            return;
        };
        // Not the supply of all coins, which anyone can make long.
        let request = QuerySupplyOfRequest { denom: token.denom.clone() };
        let supply = mars.chain().query("/cosmos.bank.v1beta1.Query/SupplyOf", &request).await;
        self.record(
            "fee coin",
            supply.map_err(|e| e.to_string()).and_then(|supply: QuerySupplyOfResponse| {
                mars.coins().check_listed_gas_prices().map_err(|e| e.to_string())?;
                let price = token.gas_price().map_err(|e| e.to_string())?;
                match supply.amount.is_some_and(|coin| coin.amount != "0") {
                    true => Ok(format!("{} {} per unit of gas", price.amount, token.denom)),
                    false => Err(format!("the chain has no {}", token.denom)),
                }
            }),
        );
    }

    /// Checks that XMS and every asset accepted by the treasury has a price.
    async fn prices(&mut self, mars: &Mars) {
        match tokio::try_join!(prices(mars), sources(mars)) {
            Err(failure) => self.record("prices", Err(failure.text())),
            Ok((answer, sources)) => {
                for entry in answer.prices {
                    let found = match (entry.price, entry.refusal) {
                        // JSON has the same text, so the price has no thousands separators.
                        (Some(price), _) => {
                            Ok(format!("{} USD, {}", price.median, price_age(&sources, &entry.asset, &price)))
                        }
                        (None, Some(refusal)) => Err(why_no_price(mars, &entry.asset, &refusal).await),
                        (None, None) => Err("no answer".into()),
                    };
                    self.record(format!("price of {}", mars.symbol(&entry.asset)), found);
                }
            }
        }
    }

    /// Checks that nothing is paused.
    async fn pauses(&mut self, mars: &Mars) {
        match switches::all(mars).await {
            Err(failure) => self.record("pauses", Err(failure.text())),
            Ok(all) => {
                let paused: Vec<&Switch> = all.iter().filter(|switch| switch.paused).collect();
                for switch in &paused {
                    self.record(
                        stopped_by(mars, switch),
                        Err(format!("paused until {}", paused_until(switch))),
                    );
                }
                if paused.is_empty() {
                    self.record(
                        "pauses",
                        Ok(format!("none of {} is paused", count(length(all.len()), "switch"))),
                    );
                }
            }
        }
    }

    /// Warns if nobody settles the redemption queue. One look cannot tell whether a keeper is about to.
    async fn queue(&mut self, mars: &Mars, now: u64) {
        let Ok(treasury) = mars.network().contract("treasury") else { return };
        let found = match Waiting::query(mars.chain(), &treasury.address).await {
            Ok(None) => return,
            Ok(Some(waiting)) => match waiting.neglect(now) {
                Some(neglect) => return self.record_warning("redemption queue", neglect),
                None => Ok("no payment is overdue".into()),
            },
            Err(error) => Err(error.text()),
        };
        self.record("redemption queue", found);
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
    let begin = tokio::time::Instant::now();
    while begin.elapsed() < NEXT_BLOCK_TIMEOUT {
        chain.sleep(Duration::from_millis(200)).await;
        let now = chain.status().await.map_err(|e| e.to_string())?.height;
        if now > height {
            return Ok(Next::Block { height: now, after: begin.elapsed() });
        }
        // If the node does not say, assume that it produces blocks at an interval.
        if begin.elapsed() > IDLE_CHECK_AFTER && chain.waits_for_txs().await.unwrap_or(false) {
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

async fn prices(mars: &Mars) -> Result<PricesResponse, Error> {
    let held = mars.treasury().assets().await?;
    let listed = held.assets.into_iter().filter(|entry| entry.listed).map(|entry| entry.asset.into());
    let xms = mars_types::AssetUnchecked::cw20(mars.contract("xms")?);
    let mut assets: Vec<mars_types::AssetUnchecked> = listed.collect();
    if !assets.contains(&xms) {
        assets.push(xms);
    }
    mars.oracle().prices(assets, None).await
}
