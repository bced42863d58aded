//! A chain governance proposal can replace any contract, and change every rule that makes this hard.

use std::collections::BTreeMap;

use futures_util::{StreamExt, stream};
use mars_client::Mars;
use mars_client::chain::governance::Proposal;
use mars_client::chain::health_check::{HealthCheck, decision_time};
use mars_client::chain::{Chain, together};
use mars_client::network::names::DAO;
use mars_codec::address;
use mars_codec::proto::cosmos::gov::v1::VoteOption;
use mars_codec::proto::wasm::AccessType;
use mars_deploy::mars_chain::NODE;
use mars_deploy::mars_chain::rules::{MAX_BLOCK_GAS, Rules};
use mars_format::figures::{count, exact_span, length, span};
use mars_types::delegator::{BOND, ChainVote, DecisionResponse, QueryMsg};
use mars_types::governance::{ConfigResponse, Pace, Params};
use prost::Message;
use serde_json::Value;

use super::modules::Modules;
use super::{Finding, verdict, xms};

/// What a public node runs for one client. More would use up their time while they wait.
const SIMULATIONS_AT_ONCE: usize = 2;

pub async fn parameters(modules: Modules<'_>, dao: &ConfigResponse) -> Finding {
    let (rules, max_gas, staking) =
        tokio::try_join!(modules.rules(), modules.max_block_gas(), modules.staking())?;
    let minimum = if dao.pace == Pace::Test { Rules::DEVNET } else { Rules::PUBLIC };
    let mut problems = weaknesses(&rules, &minimum, &dao.params);
    match max_gas {
        None => problems.push("blocks have no gas limit".into()),
        Some(gas) if gas < MAX_BLOCK_GAS => {
            problems.push(format!("blocks hold {gas} gas, less than {MAX_BLOCK_GAS}"))
        }
        Some(_) => (),
    }
    let history = staking.historical_entries;
    if history > 0 {
        problems
            .push(format!("historical_entries is {history}, not 0, so every block copies all validators"));
    }
    let found = format!(
        "a proposal needs {} of the stake to vote, and at least {}",
        rules.quorum,
        span(rules.expedited_voting)
    );
    Ok(verdict(problems, found))
}

fn weaknesses(rules: &Rules, min: &Rules, dao: &Params) -> Vec<String> {
    fn below<T: Ord>(name: &str, found: T, min: T, show: impl Fn(T) -> String) -> Option<String> {
        (found < min).then(|| format!("{name} is {}, less than {}", show(found), show(min)))
    }
    let ratio = |ratio: cosmwasm_std::Decimal| ratio.to_string();
    let second_round = |rules: &Rules| rules.voting.saturating_sub(rules.expedited_voting);
    let decision = decision_time(dao);
    let found = [
        below("quorum", rules.quorum, min.quorum, ratio),
        below("threshold", rules.threshold, min.threshold, ratio),
        below("expedited_threshold", rules.expedited_threshold, min.expedited_threshold, ratio),
        below("expedited_voting_period", rules.expedited_voting, min.expedited_voting, exact_span),
        below("the rest of voting_period", second_round(rules), second_round(min), exact_span),
        below("min_deposit", rules.deposit, min.deposit, xms),
        below("expedited_min_deposit", rules.expedited_deposit, min.expedited_deposit, xms),
        below("min_initial_deposit_ratio", rules.initial_deposit_ratio, min.initial_deposit_ratio, ratio),
        below("unbonding_time", rules.unbonding, min.unbonding, exact_span),
        below("the time for the MarsDAO to decide", rules.expedited_voting, decision, exact_span),
    ];
    found.into_iter().flatten().collect()
}

/// Looks for rights that need no vote.
pub async fn permissions(mars: &Mars, modules: Modules<'_>) -> Finding {
    let mut problems = Vec::new();
    let authority = address::encode(mars.prefix(), &address::module("gov"));
    let (upload, dao, clients, grantees, breakers) = tokio::try_join!(
        modules.upload_access(),
        modules.chain.contract_info(mars.contract(DAO)?),
        modules.allowed_clients(),
        modules.grantees(&authority),
        modules.circuit_breakers(),
    )?;
    if upload.permission() == AccessType::Everybody {
        problems.push("anyone can upload code".into());
    }
    let deployer = dao.creator;
    if upload.addresses.contains(&deployer) {
        problems.push(format!("the deployer, {deployer}, can still upload code"));
    }
    for client in clients.iter().filter(|client| *client != "07-tendermint") {
        problems.push(format!("IBC clients of the type {client:?} are allowed"));
    }
    for grantee in grantees {
        problems.push(format!("{grantee} can act for the chain's governance without a vote"));
    }
    for account in breakers {
        problems.push(format!("{account} can disable messages, such as the bond's vote"));
    }
    Ok(verdict(problems, format!("{} can upload code", count(length(upload.addresses.len()), "account"))))
}

pub async fn proposals(mars: &Mars) -> Finding {
    let (mut problems, mut notes) = (Vec::new(), Vec::new());
    let open = mars.chain().open_proposals().await?;
    let health_checks = stream::iter(&open).map(|it| HealthCheck::of(mars, it)).buffered(SIMULATIONS_AT_ONCE);
    let votes = together(open.iter().map(|&Proposal { id, .. }| async move {
        let query = QueryMsg::Decision { proposal: id };
        tokio::try_join!(
            mars.ask::<DecisionResponse>(BOND, &query),
            mars.chain().vote(id, mars.contract(BOND)?)
        )
    }));
    let (health_checks, votes) = tokio::join!(health_checks.collect::<Vec<_>>(), votes);
    for ((&Proposal { id, .. }, health_check), (decision, cast)) in open.iter().zip(health_checks).zip(votes?)
    {
        problems.extend(
            health_check.obstacles.iter().map(|obstacle| format!("if proposal {id} passes, {obstacle}")),
        );
        notes.extend(
            health_check
                .existing
                .iter()
                .map(|obstacle| format!("; with or without proposal {id}, {obstacle}")),
        );
        notes.extend(health_check.gap.map(|gap| format!("; proposal {id} {gap}")));
        let remedy = format!("run marsd tx delegator vote {BOND} {id}");
        match cast {
            None => problems.push(format!("validators vote with the bond on proposal {id}: {remedy}")),
            cast if cast != decision.option.map(vote_option) => {
                problems
                    .push(format!("the bond's vote on proposal {id} is not the DAO's decision: {remedy}"));
            }
            Some(_) => (),
        }
    }
    let found = match open.len() {
        0 => "none is open".into(),
        open => format!("{open} open, and the bond has voted"),
    };
    let with_notes = |text: String| format!("{text}{}", notes.concat());
    Ok(verdict(problems, found).map(with_notes).map_err(with_notes))
}

fn vote_option(vote: ChainVote) -> VoteOption {
    match vote {
        ChainVote::Yes => VoteOption::Yes,
        ChainVote::No => VoteOption::No,
        ChainVote::Abstain => VoteOption::Abstain,
        ChainVote::NoWithVeto => VoteOption::NoWithVeto,
    }
}

pub async fn upgrades(chain: &Chain) -> Finding {
    let (modules, mut problems) = (Modules::today(chain), Vec::new());
    let (app, version, open, plan) = tokio::try_join!(
        chain.app_name(),
        chain.app_version(),
        chain.open_proposals(),
        modules.upgrade_plan()
    )?;
    // Nodes stop as soon as a plan has a name for which they have a handler, because they take their binary for one that
    // was installed too early.
    let fatal = known_plans(&app, &version);
    for proposal in open {
        if let Some(name) = fatal.iter().find(|name| has_plan(&proposal, name)) {
            problems.push(format!("proposal {} would halt the chain: its plan is named {name}", proposal.id));
        }
    }
    if let Some(plan) = plan.as_ref().filter(|plan| fatal.contains(&plan.name.as_str())) {
        problems.push(format!("the plan {} halts the chain", plan.name));
    }
    let found = plan.map(|plan| format!("nodes stop for {:?} at height {}", plan.name, plan.height));
    Ok(verdict(problems, found.unwrap_or_else(|| "none is planned".into())))
}

/// The plans for which a node has a handler.
pub fn known_plans(app: &str, version: &str) -> &'static [&'static str] {
    match app {
        NODE if version.starts_with("0.17.") => &["fee-coins"],
        NODE if version.starts_with("0.18.") => &["fee-coins", "signing"],
        NODE if version.starts_with("0.19.") => &["fee-coins", "signing", "limits"],
        NODE if ["0.20.", "0.21.", "0.22.", "0.23."].iter().any(|minor| version.starts_with(minor)) => {
            &["fee-coins", "signing", "limits", "weights"]
        }
        NODE => &["fee-coins", "signing", "limits", "weights", "surrogates"],
        _ => &["v0.60"],
    }
}

/// Of a `MsgSoftwareUpgrade`, only the first field of its plan. Its other texts need not be UTF-8.
#[derive(Message)]
struct Upgrade {
    #[prost(message, required, tag = "2")]
    name: String,
}

fn has_plan(proposal: &Proposal, name: &str) -> bool {
    let messages = proposal.unwrapped_messages();
    let mut upgrades =
        messages.iter().filter(|any| any.type_url == "/cosmos.upgrade.v1beta1.MsgSoftwareUpgrade");
    upgrades.any(|any| Upgrade::decode(any.value.as_slice()).is_ok_and(|plan| plan.name == name))
}

pub async fn pins(mars: &Mars, modules: Modules<'_>) -> Finding {
    let mars = &mars.network_file()?.mars;
    let contracts = mars.contracts.iter().map(|(name, contract)| (contract.code_id, name));
    let codes = mars.other.get("codes").and_then(Value::as_object).into_iter().flatten();
    let codes = codes.filter_map(|(name, code)| Some((code.get("code_id")?.as_u64()?, name)));
    let used: BTreeMap<u64, &String> = codes.chain(contracts).collect();
    let pinned = modules.pinned_codes().await?;
    let unpinned = used.iter().filter(|(id, _)| !pinned.contains(id));
    let problems = unpinned.map(|(id, name)| format!("code {id} of {name} is not pinned"));
    Ok(verdict(problems.collect(), count(length(used.len()), "code")))
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Decimal;
    use mars_codec::proto::any;
    use mars_codec::proto::cosmos::authz::v1beta1::MsgExec;
    use mars_codec::proto::cosmos::upgrade::v1beta1::{MsgSoftwareUpgrade, Plan};

    use super::*;

    const DAY: u64 = 86_400;

    #[test]
    fn a_plan_halts_only_nodes_that_have_it() {
        assert!(known_plans(NODE, "0.24.0").contains(&"surrogates"));
        for version in ["0.20.0", "0.23.0"] {
            assert_eq!(known_plans(NODE, version), ["fee-coins", "signing", "limits", "weights"]);
        }
        assert_eq!(known_plans(NODE, "0.19.0"), ["fee-coins", "signing", "limits"]);
        assert_eq!(known_plans(NODE, "0.18.0"), ["fee-coins", "signing"]);
        assert_eq!(known_plans(NODE, "0.17.0"), ["fee-coins"]);
        assert_eq!(known_plans("WasmApp", "0.61.15"), ["v0.60"]);
    }

    #[test]
    fn weaker_rules_are_named_and_stricter_ones_pass() {
        let check = |rules| weaknesses(&rules, &Rules::PUBLIC, &Params::default());
        assert!(check(Rules::PUBLIC).is_empty());
        assert!(check(Rules { voting: 20 * DAY, ..Rules::PUBLIC }).is_empty());
        assert_eq!(
            check(Rules { quorum: Decimal::permille(334), ..Rules::PUBLIC }),
            ["quorum is 0.334, less than 0.667"]
        );
        assert_eq!(
            check(Rules { expedited_voting: 13 * DAY, ..Rules::PUBLIC }),
            ["the rest of voting_period is 1 day, less than 3 days"]
        );
    }

    #[test]
    fn the_dao_must_be_able_to_decide_with_a_doubled_timelock() {
        let slow = Params { timelock: 3 * DAY, ..Params::default() };
        assert_eq!(
            weaknesses(&Rules::PUBLIC, &Rules::PUBLIC, &slow),
            ["the time for the MarsDAO to decide is 11 days, less than 12 days"]
        );
    }

    #[test]
    fn the_fatal_plan_is_found_inside_other_messages() {
        let has_plan = |messages, name: &str| {
            let mut proposal = Proposal::default();
            proposal.messages = messages;
            has_plan(&proposal, name)
        };
        let upgrade = |name: &str| {
            let plan = Some(Plan { name: name.into(), info: "?".into(), ..Plan::default() });
            any(&MsgSoftwareUpgrade { authority: String::new(), plan })
        };
        let has_fatal_plan = |messages| has_plan(messages, "v0.60");
        let mut not_utf8 = upgrade("v0.60");
        *not_utf8.value.last_mut().unwrap() = 0xff;
        assert!(has_fatal_plan(vec![not_utf8]));
        assert!(!has_fatal_plan(vec![upgrade("v0.60.1")]));
        assert!(has_fatal_plan(vec![any(&MsgExec { grantee: String::new(), msgs: vec![upgrade("v0.60")] })]));
    }
}
