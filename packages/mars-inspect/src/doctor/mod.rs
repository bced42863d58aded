//! Checks the node, the network file and the protocol.
//!
//! The checks run together, so that their queries share requests. Each records its findings in a part of its own, and
//! the parts are appended in a fixed order.

mod access;
mod backing;
pub(crate) mod chain_security;
mod code;
pub mod decimals;
mod escrows;
mod feeders;
mod genesis;
mod invariants;
mod node;
mod positions;
mod probe;
mod reserve_limits;
mod routes;
mod wiring;

use std::collections::BTreeMap;

use futures_util::future::join_all;
use mars_client::network::Network;
use mars_client::proto::cosmos::bank::v1beta1::{QuerySupplyOfRequest, QuerySupplyOfResponse};
use mars_client::protocol::pauses::{Switch, switches};
use mars_client::protocol::queue::Waiting;
use mars_client::{Error, Kind, Mars};
use mars_deploy::deployment::is_for_tests;
use mars_format::figures::{count, length};
use mars_format::pauses::{paused_until, stopped_by};
use mars_format::refusal::Readable;
use mars_types::Contract;
use mars_types::oracle::PricesResponse;

use self::access::Dao;
use self::code::Deployed;
use self::probe::cors;
use crate::oracle::reports::{price_age, sources, why_no_price};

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

/// None if the contract is missing or broken, which other checks report. They need not notice a failure of the node.
fn unless_broken<T>(response: Result<T, Error>) -> Result<Option<T>, Error> {
    match response {
        Err(error) if error.kind() == Kind::Unreachable && !error.is_unexpected_contract_response() => {
            Err(error)
        }
        response => Ok(response.ok()),
    }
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
    let mut parts = checkup.parts();
    let [node, rpc, servers, chain] = &mut parts;
    tokio::join!(
        async {
            if let Some(status) = &status {
                node.node(mars, status).await;
            }
        },
        async { rpc.record("CORS of RPC", cors(mars.chain().node(), "/status").await) },
        async {
            if let Some(network) = network {
                servers.servers(network).await;
            }
        },
        async {
            if let (Some(_), Some(status)) = (network, &status) {
                Box::pin(chain.chain(mars, status.block_time)).await;
            }
        },
    );
    checkup.append(parts);
    Ok(Findings { checks: checkup.checks, warnings: checkup.warnings })
}

/// What is wrong with the protocol, by check, including what a network for tests may get away with. Leaves out the
/// node, the chain, and code that is newer than the network file.
pub async fn concerns(mars: &Mars, now: u64) -> Result<Concerns, Error> {
    let mut checkup = Checkup::default();
    let deployed = Checkup::default().contracts(mars).await;
    Box::pin(checkup.protocol(mars, &deployed, now)).await;
    Ok(checkup.concerns)
}

impl Checkup {
    /// The checks that need both the network file and the node.
    async fn chain(&mut self, mars: &Mars, now: u64) {
        let mut parts = self.parts();
        let [fees, contracts, versions, checksums, protocol, escrows, security] = &mut parts;
        // Symbols are looked up in synchronous code, which would hold up all checks while it queried them.
        let (deployed, ..) = tokio::join!(contracts.contracts(mars), fees.fees(mars), mars.load_assets());
        tokio::join!(
            versions.versions(mars.chain(), &deployed),
            checksums.checksums(mars.chain(), &deployed),
            Box::pin(protocol.protocol(mars, &deployed, now)),
            Box::pin(escrows.escrows(mars)),
            async {
                for (name, found) in Box::pin(chain_security::check(mars)).await {
                    security.record(name, found);
                }
            },
        );
        self.append(parts);
    }

    /// Every check that is added here also judges proposals, in `marsd query gov rehearse`.
    async fn protocol(&mut self, mars: &Mars, deployed: &[Deployed<'_>], now: u64) {
        let dao = Dao::query(mars, deployed).await;
        self.has_test_pace = dao.as_ref().is_some_and(Dao::has_test_pace);
        let mut parts = self.parts();
        let [
            access,
            wiring,
            backing,
            decimals,
            genesis,
            positions,
            limits,
            routes,
            prices,
            pauses,
            queue,
            invariants,
        ] = &mut parts;
        tokio::join!(
            access.access(mars, deployed, dao.as_ref(), now),
            wiring.wiring(mars, deployed),
            async {
                let sole_coin = backing.backing(mars).await;
                backing.feeders(mars, sole_coin.as_ref()).await;
            },
            decimals.decimals(mars),
            genesis.genesis(mars),
            positions.positions(mars),
            limits.reserve_limits(mars),
            routes.routes(mars),
            prices.prices(mars),
            pauses.pauses(mars),
            queue.queue(mars, now),
            invariants.invariants(mars),
        );
        self.append(parts);
    }

    /// Empty checkups, for checks that run together.
    fn parts<const N: usize>(&self) -> [Self; N] {
        std::array::from_fn(|_| Self { has_test_pace: self.has_test_pace, ..Self::default() })
    }

    fn append(&mut self, parts: impl IntoIterator<Item = Self>) {
        for Self { checks, warnings, concerns, .. } in parts {
            self.checks.extend(checks);
            self.warnings.extend(warnings);
            for (name, found) in concerns {
                self.concerns.entry(name).or_default().extend(found);
            }
        }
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
                let sources = &sources;
                let found = answer.prices.into_iter().map(|entry| async move {
                    let found = match (entry.price, entry.refusal) {
                        // JSON has the same text, so the price has no thousands separators.
                        (Some(price), _) => {
                            Ok(format!("{} USD, {}", price.median, price_age(sources, &entry.asset, &price)))
                        }
                        (None, Some(refusal)) => Err(why_no_price(mars, &entry.asset, &refusal).await),
                        (None, None) => Err("no answer".into()),
                    };
                    (entry.asset, found)
                });
                for (asset, found) in join_all(found).await {
                    self.record(format!("price of {}", mars.symbol(&asset)), found);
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
