use cosmwasm_std::Decimal;
use mars_client::chain_gov::Proposal;
use mars_codec::proto::any;
use mars_codec::proto::cosmos::authz::v1beta1::MsgExec;
use mars_codec::proto::cosmos::upgrade::v1beta1::{MsgSoftwareUpgrade, Plan};
use mars_types::governance::Params;
use marsd::tested::governance::{has_plan, known_plans, weaknesses};
use marsd::tested::{NODE, Rules};

const DAY: u64 = 86_400;

#[test]
fn a_plan_halts_only_nodes_that_have_it() {
    assert!(known_plans(NODE, "0.20.0").contains(&"weights"));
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
