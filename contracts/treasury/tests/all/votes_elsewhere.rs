//! The treasury votes in another DAO. The MarsDAO plays that role here, while the treasury still belongs to
//! the deployer.

use cosmwasm_std::to_json_binary;
use mars_testing::Actor::{Attacker, Guardian, Keeper, Minter, Owner, Trader};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{refused, Bill, Mars};
use mars_types::governance::{self, Choice};
use mars_types::treasury::ExecuteMsg;
use mars_types::RefusalCode;

use super::MILLION;

/// A DAO with a proposal in voting, in which others have delegated the votes of 20 M XMS to the treasury.
fn another_dao() -> (Mars, u64) {
    let mut mars = Mars::deploy();
    mars.stake(Trader, 100 * MILLION).unwrap();
    mars.stake(Keeper, 20 * MILLION).unwrap();
    let treasury = mars.treasury.clone();
    mars.delegate(Keeper, treasury).unwrap();
    mars.advance(5);
    let proposal = mars.propose(Trader, Bill::text()).unwrap();
    mars.until_vote(proposal);
    (mars, proposal)
}

fn vote(mars: &Mars, proposal: u64, choice: Choice) -> ExecuteMsg {
    let msg = to_json_binary(&governance::ExecuteMsg::Vote { proposal, choice }).unwrap();
    ExecuteMsg::CallDao { contract: mars.governance.to_string(), msg }
}

#[test]
fn the_owner_can_vote_once_with_votes_delegated_to_the_treasury() {
    let (mut mars, proposal) = another_dao();
    let call = vote(&mars, proposal, Choice::Against);
    for stranger in [Guardian, Keeper, Attacker] {
        let refusal = mars.tell_treasury(stranger, &call).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::Unauthorized, "{stranger:?}");
    }
    mars.tell_treasury(Owner, &call).unwrap();
    let tally = mars.proposal(proposal).tally;
    assert_eq!(tally.against.u128(), 20 * MILLION);
    assert!(tally.votes_for.is_zero() && tally.abstain.is_zero());
    // Errors from the other DAO are passed on unchanged, and delegators cannot vote a second time.
    assert_eq!(mars.tell_treasury(Owner, &call).unwrap_err().code, RefusalCode::Voted);
    assert_eq!(mars.vote(Keeper, proposal, Choice::For).unwrap_err().code, RefusalCode::NoPower);
    mars.assert_governance();
    mars.assert_invariants();
}

/// A call could move what the treasury owns there.
#[test]
fn it_cannot_vote_while_the_control_ratio_is_below_two() {
    let (mut mars, proposal) = another_dao();
    mars.refresh();
    mars.mint(Minter, Usdc, MILLION / 2).unwrap();
    // 900 M XMS are worth $90,000, with assets of $500,000.
    mars.fix_price(Xms, "0.0001");
    mars.next_epoch();
    let call = vote(&mars, proposal, Choice::For);
    refused(mars.tell_treasury(Owner, &call), RefusalCode::ControlRatio, 1_800, 20_000);
    mars.fix_price(Xms, "0.25");
    mars.next_epoch();
    mars.tell_treasury(Owner, &call).unwrap();
    assert_eq!(mars.proposal(proposal).tally.votes_for.u128(), 20 * MILLION);
}

/// An allowance on a token that is listed later would bypass the spending limit.
#[test]
fn only_votes_are_passed_on() {
    let mut mars = Mars::deploy();
    let token = mars.deploy_cw20(Owner, "LATER", 6, MILLION);
    let spender = Attacker.addr();
    let allowance = format!(r#""increase_allowance":{{"spender":"{spender}","amount":"1"}}"#);
    let mut call = |msg: &str| {
        let call = ExecuteMsg::CallDao { contract: token.to_string(), msg: msg.as_bytes().into() };
        mars.tell_treasury(Owner, &call)
    };
    for msg in [
        format!("{{{allowance}}}"),
        format!(r#"{{"vote":{{}},{allowance}}}"#),
        format!(r#"{{{allowance},"vote":{{}}}}"#),
        format!(r#"{{"vote":{{}}}}{{{allowance}}}"#),
        "{}".into(),
        "vote".into(),
    ] {
        refused(call(&msg), RefusalCode::InvalidInput, "not a vote", "a message named vote or cast_vote");
    }
}
