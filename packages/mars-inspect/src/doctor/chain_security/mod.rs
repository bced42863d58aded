//! Checks the attack paths to the treasury that bypass the MarsDAO: counterfeit coins, the chain's
//! governance, and its consensus. Also checks that no attacker can jam the Mars chain.

pub mod coins;
mod consensus;
mod denial_of_service;
mod edits;
mod gas_prices;
pub mod governance;
pub mod modules;
pub mod proposed;

use cosmwasm_std::Uint128;
use futures_util::FutureExt;
use futures_util::future::join_all;
use mars_client::chain::Chain;
use mars_client::network::names::DAO;
use mars_client::{Error, Kind, Mars};
use mars_deploy::mars_chain::XMS;
use mars_format::figures::{count, decimal, length, span};
use mars_format::refusal::Readable;

use self::modules::Modules;

/// The check's result, or the problem it found.
type Verdict = Result<String, String>;
/// Fails if the chain could not be queried.
type Finding = Result<Verdict, Error>;

const OVERRULE: &str = "who can overrule the DAO";
/// The name of a check, and its token.
const COINS: [(&str, &str); 2] = [("USDM coins", "usdm"), ("XMS coins", "xms")];
/// Stands between the problems of a [`Verdict`].
const SEPARATOR: &str = "; ";

/// Returns the checks by name.
pub async fn check(mars: &Mars) -> Vec<(String, Verdict)> {
    if !has_dao(mars) {
        return Vec::new();
    }
    let coins = COINS.map(|(_, token)| coins::check(mars, Modules::today(mars.chain()), token));
    let (coins, chain) = tokio::join!(join_all(coins), of_chain(mars));
    let mut findings = Vec::new();
    for ((name, _), found) in COINS.into_iter().zip(coins) {
        findings.extend(found.transpose().map(|found| (name, found)));
    }
    match chain {
        Ok(found) => findings.extend(found),
        Err(failure) => findings.push((OVERRULE, Err(failure))),
    }
    let verdict = |found: Finding| found.unwrap_or_else(|failure| Err(failure.text()));
    findings.into_iter().map(|(name, found)| (name.into(), verdict(found))).collect()
}

async fn of_chain(mars: &Mars) -> Result<Vec<(&'static str, Finding)>, Error> {
    if !is_mars_chain(mars.chain()).await? {
        let found = if_supported(host(mars).await)?.unwrap_or_else(|| {
            "the validators and the wasm authority of this chain, which has its own kind of governance".into()
        });
        return Ok(vec![(OVERRULE, Ok(Ok(found)))]);
    }
    let dao = mars.governance().config().await?;
    let modules = Modules::today(mars.chain());
    let checks = [
        ("chain parameters", governance::parameters(modules, &dao).boxed_local()),
        ("chain permissions", governance::permissions(mars, modules).boxed_local()),
        ("chain fees", denial_of_service::fees(mars, modules).boxed_local()),
        ("gas prices", gas_prices::check(mars).boxed_local()),
        ("chain messages", denial_of_service::messages(modules).boxed_local()),
        ("chain proposals", governance::proposals(mars).boxed_local()),
        ("chain upgrades", governance::upgrades(mars.chain()).boxed_local()),
        ("bond", consensus::bond(mars, &dao).boxed_local()),
        ("validators", consensus::validators(mars.chain(), dao.pace).boxed_local()),
        ("deployer's XMS", consensus::deployer(mars, &dao).boxed_local()),
        ("pinned codes", governance::pins(mars, modules).boxed_local()),
    ];
    Ok(join_all(checks.map(|(name, check)| check.map(move |found| (name, found)))).await)
}

fn has_dao(mars: &Mars) -> bool {
    mars.network_file().is_ok_and(|network| network.contract(DAO).is_ok())
}

async fn is_mars_chain(chain: &Chain) -> Result<bool, Error> {
    let staking = if_supported(Modules::today(chain).staking().await)?;
    Ok(staking.is_some_and(|params| params.bond_denom == XMS.denom))
}

/// Reports who controls a third-party chain. This is informational, since the protocol's operators cannot
/// change it.
async fn host(mars: &Mars) -> Result<String, Error> {
    let modules = Modules::today(mars.chain());
    let (staking, rules, validators) =
        tokio::try_join!(modules.staking(), modules.rules(), mars.chain().bonded_validators())?;
    let (denom, stakes) = (staking.bond_denom, consensus::Stakes::new(&validators));
    let show = |amount: Uint128| mars.show_coin(&denom, &amount.to_string());
    let quorum = stakes.total().checked_mul_ceil(rules.quorum).unwrap_or(Uint128::MAX);
    // Chains before SDK 0.50 have no expedited proposals.
    let fastest = if rules.expedited_voting == 0 { rules.voting } else { rules.expedited_voting };
    Ok(format!(
        "the chain's stakers: unopposed, {} of the {} staked can replace any contract within {}; {} can \
         sign any block",
        show(quorum),
        show(stakes.total()),
        span(fastest),
        count(length(stakes.fewest_above(2, 3)), "validator"),
    ))
}

/// None if the chain or the contract does not know the query.
fn if_supported<T>(response: Result<T, Error>) -> Result<Option<T>, Error> {
    let is_unknown =
        |log: &str| ["unknown query path", "unknown variant"].iter().any(|text| log.contains(text));
    match response {
        Err(error)
            if error.kind() == Kind::Rejected && error.refused().is_some_and(|why| is_unknown(&why.log)) =>
        {
            Ok(None)
        }
        other => other.map(Some),
    }
}

fn verdict(problems: Vec<String>, otherwise: String) -> Verdict {
    if problems.is_empty() { Ok(otherwise) } else { Err(problems.join(SEPARATOR)) }
}

fn xms(amount: Uint128) -> String {
    format!("{} XMS", decimal(amount, 6))
}
