//! Checks who controls the contracts: wasm admins, owners, guardians, and the MarsDAO's pace and quorums.

use std::collections::BTreeMap;

use cw_ownable::Ownership;
use futures_util::future::join_all;
use mars_client::chain::Chain;
use mars_client::network::names::{BRIDGE, DAO};
use mars_client::proto::cosmos::crypto::multisig::LegacyAminoPubKey;
use mars_client::protocol::{guardian, older};
use mars_client::tx::message;
use mars_client::{AccountId, Error, Kind, Mars};
use mars_deploy::deployment::is_for_tests;
use mars_deploy::test_accounts;
use mars_format::figures::{span, utc};
use mars_types::Contract;
use mars_types::governance::{self, Pace, Params};
use serde_json::json;

use super::Checkup;
use super::code::Deployed;
use crate::governance::quorums::QUORUMS_DIFFER;

/// Contracts grouped by finding, so that each finding is reported once.
#[derive(Default)]
struct Findings<'a>(BTreeMap<String, Vec<&'a str>>);

impl<'a> Findings<'a> {
    fn add(&mut self, contract: &'a str, finding: String) {
        self.0.entry(finding).or_default().push(contract);
    }

    fn lines(&self) -> Vec<String> {
        self.0.iter().map(|(finding, contracts)| format!("{}: {finding}", contracts.join(", "))).collect()
    }
}

pub struct Dao<'a> {
    contract: &'a Deployed<'a>,
    config: Result<governance::ConfigResponse, Error>,
}

impl<'a> Dao<'a> {
    /// None if it is not deployed.
    pub async fn query(mars: &Mars, deployed: &'a [Deployed<'a>]) -> Option<Self> {
        let contract = deployed.iter().find(|contract| contract.name == DAO)?;
        let config = mars.chain().smart(&contract.listed.address, &governance::QueryMsg::Config {}).await;
        Some(Self { contract, config })
    }

    pub fn has_test_pace(&self) -> bool {
        self.config.as_ref().is_ok_and(|config| config.pace == Pace::Test)
    }
}

impl Checkup {
    pub(super) async fn access(
        &mut self,
        mars: &Mars,
        deployed: &[Deployed<'_>],
        dao: Option<&Dao<'_>>,
        now: u64,
    ) {
        let Some(dao) = dao else { return };
        let address = &dao.contract.listed.address;
        self.admins(deployed, address);
        let mut parts = self.parts();
        let [owners, voting, guardians] = &mut parts;
        tokio::join!(
            owners.owners(mars, deployed, address),
            voting.voting(mars, dao),
            guardians.guardians(mars, deployed, dao.contract, now),
        );
        self.append(parts);
    }

    async fn voting(&mut self, mars: &Mars, dao: &Dao<'_>) {
        match &dao.config {
            Ok(config) => {
                self.record_unless_for_tests(mars.network(), "pace", pace(config.pace, &config.params));
                if !dao.has_test_pace() {
                    self.quorums(mars.chain(), &dao.contract.listed.address, &config.params).await;
                }
            }
            Err(error) => self.record("pace", Err(error.to_string())),
        }
    }

    /// The warning has no figures, or the rehearsal of any change of a quorum would report it as new.
    async fn quorums(&mut self, chain: &Chain, dao: &str, params: &Params) {
        if params.quorum == params.heavy_quorum {
            return self.record("quorums", Ok("equal".into()));
        }
        match older::needs_equal_quorums(chain, dao).await {
            Ok(true) => self.record_warning("quorums", QUORUMS_DIFFER.into()),
            Ok(false) => self.record("quorums", Ok("every proposal needs the stakers' majority".into())),
            Err(error) => self.record("quorums", Err(error.to_string())),
        }
    }

    fn admins(&mut self, deployed: &[Deployed<'_>], dao: &str) {
        let mut problems = Findings::default();
        for Deployed { name, info, .. } in deployed {
            if !info.admin.is_empty() && info.admin != dao {
                problems.add(name, format!("the admin is {}, not the MarsDAO", info.admin));
            }
        }
        self.record_all(
            "wasm admins",
            &problems.lines(),
            "no account but the MarsDAO can replace code".into(),
        );
    }

    async fn owners(&mut self, mars: &Mars, deployed: &[Deployed<'_>], dao: &str) {
        let mut problems = Findings::default();
        let mut fine = "the MarsDAO".to_string();
        // Those without a role have no owner.
        let has_role =
            |it: &&Deployed<'_>| Contract::from_key(it.name).is_some_and(|it| it.info().role.is_some());
        let (owned, query) = (Vec::from_iter(deployed.iter().filter(has_role)), json!({"ownership": {}}));
        let ownerships =
            join_all(owned.iter().map(|it| mars.chain().smart(&it.listed.address, &query))).await;
        for (Deployed { name, .. }, ownership) in owned.into_iter().zip(ownerships) {
            match ownership.map(|found| stranger(&found, dao)) {
                Ok(None) => {}
                // There its owner lists channels as soon as a relayer has opened them.
                Ok(Some(_)) if *name == BRIDGE && is_for_tests(mars.network()) => {
                    fine.push_str("; for tests only, the bridge has another");
                }
                Ok(Some(problem)) => problems.add(name, problem),
                Err(error) => problems.add(name, error.to_string()),
            }
        }
        self.record_all("owners", &problems.lines(), fine);
    }

    async fn guardians(&mut self, mars: &Mars, deployed: &[Deployed<'_>], dao: &Deployed<'_>, now: u64) {
        let mut problems = Findings::default();
        // The latest sunset of each guardian.
        let mut sunsets: BTreeMap<String, u64> = BTreeMap::new();
        let mut acting = vec![];
        let guarded =
            Vec::from_iter(deployed.iter().filter(|it| guardian::contracts().any(|name| name == it.name)));
        let (guardians, room) = tokio::join!(
            join_all(guarded.iter().map(|it| guardian::query(mars.chain(), &it.listed.address))),
            older::max_messages(mars.chain(), &dao.listed.address),
        );
        for (Deployed { name, .. }, guardian) in guarded.into_iter().zip(guardians) {
            match guardian {
                Ok(Some(guardian)) => {
                    acting.extend((now < guardian.sunset).then(|| (*name, guardian.address.clone())));
                    let latest = sunsets.entry(guardian.address).or_default();
                    *latest = guardian.sunset.max(*latest);
                }
                Ok(None) => problems.add(name, "no guardian can act in an emergency".into()),
                Err(error) => problems.add(name, error.to_string()),
            }
        }
        let (mut problems, mut fine) = (problems.lines(), vec![]);
        for (address, sunset) in sunsets {
            if sunset <= now {
                fine.push(format!("{address} has had no power since {}", utc(sunset)));
                continue;
            }
            match fitness(mars, &address, &dao.info.creator).await {
                Ok(Ok(kind)) => fine.push(format!("{address}, {kind}, until {}", utc(sunset))),
                Ok(Err(weakness)) => problems.push(format!("{address} {weakness}")),
                Err(error) => problems.push(error.to_string()),
            }
        }
        let found = if problems.is_empty() { Ok(fine.join("; ")) } else { Err(problems.join("; ")) };
        self.record_unless_for_tests(mars.network(), "guardians", found);
        let found = room.map_err(|error| error.to_string()).and_then(|room| split(&acting, room));
        self.record_unless_for_practice(mars.network(), "one guardian", found);
    }
}

/// Finds the contracts in which another guardian than the MarsDAO's can act. `acting` has their names and guardians.
/// Those that a proposal with `room` messages had to leave for the next are no problem.
fn split(acting: &[(&str, String)], room: usize) -> Result<String, String> {
    let current = acting.iter().find(|(name, _)| *name == DAO).or(acting.first()).map(|(_, address)| address);
    let guarded = guardian::contracts().filter(|name| acting.iter().any(|(other, _)| other == name));
    let first: Vec<&str> = guarded.take(room).collect();
    let (mut strays, mut matters) = (Findings::default(), false);
    for (name, address) in acting.iter().filter(|(_, address)| Some(address) != current) {
        strays.add(name, format!("a different guardian, {address}"));
        matters |= first.contains(name);
    }
    if strays.0.is_empty() {
        return Ok("no contract has a different one".into());
    }
    let text = format!("{}; see marsd tx gov template guardian ADDRESS", strays.lines().join("; "));
    if matters { Err(text) } else { Ok(text) }
}

/// A contract's owner or pending owner, if that is not the DAO.
pub fn stranger(ownership: &Ownership<String>, dao: &str) -> Option<String> {
    match (ownership.owner.as_deref().unwrap_or("nobody"), ownership.pending_owner.as_deref()) {
        (owner, _) if owner != dao => Some(format!("the owner is {owner}, not the MarsDAO")),
        (_, Some(next)) if next != dao => Some(format!("ownership is offered to {next}")),
        _ => None,
    }
}

/// The guardian's account type, or the reason it is unsuitable.
async fn fitness(
    mars: &Mars,
    address: &str,
    deployer: &str,
) -> Result<Result<&'static str, &'static str>, Error> {
    if test_accounts::require_unpublished(mars.network(), address, address).is_err() {
        return Ok(Err("is a published test account"));
    }
    if address == deployer {
        return Ok(Err("is also the deployer"));
    }
    let key = match mars.chain().account_with_key(address).await {
        Err(error) if error.kind() == Kind::NotFound => {
            return Ok(Err("cannot sign until it has received coins"));
        }
        account => account?.1,
    };
    let is_contract = address.parse::<AccountId>().is_ok_and(|account| account.to_bytes().len() == 32);
    Ok(match key.as_ref().map(message::unpack::<LegacyAminoPubKey>) {
        None if is_contract => Ok("a contract"),
        None => Err(
            "has never signed, so nothing shows that it can; most chains refuse a multisig of over seven keys",
        ),
        Some(None) => Err("is a single key, not a multisig"),
        Some(Some(multisig)) if multisig.threshold < 2 => Err("is a multisig for which one key can sign"),
        Some(Some(_)) => Ok("a multisig"),
    })
}

fn pace(pace: Pace, params: &Params) -> Result<String, String> {
    let periods = format!("votes take {}, the timelock {}", span(params.voting), span(params.timelock));
    match pace {
        Pace::Network => Ok(periods),
        Pace::Test => Err(format!("the MarsDAO uses the pace \"test\"; {periods}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unfinished_or_offered_hand_over_is_a_problem() {
        let found = |owner: &str, next: Option<&str>| {
            let (owner, pending_owner) = (Some(owner.into()), next.map(Into::into));
            stranger(&Ownership { owner, pending_owner, pending_expiry: None }, "dao")
        };
        assert_eq!(found("dao", None), None);
        assert_eq!(found("deployer", Some("dao")).unwrap(), "the owner is deployer, not the MarsDAO");
        assert_eq!(found("dao", Some("other")).unwrap(), "ownership is offered to other");
    }
}
