//! XMS that is still vesting tries to pass a proposal against the holders of circulating XMS.

use mars_governance::state::{Votes, SOURCES};
use mars_storage::PackedMap;
use mars_testing::Actor::{self, Attacker, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::{refused, Bill, Mars};
use mars_types::governance::{Choice, ConfigResponse, ExecuteMsg, Params, QueryMsg, Status};
use mars_types::vesting::{self, Schedule, Start};
use mars_types::{treasury, Bps, RefusalCode};

use super::{DAY, MILLION};

/// The attacker has 100 M XMS in vesting, the heavy quorum, of which nothing is released. The trader staked
/// 48 M and the minter 49 M.
fn team_in_vesting() -> Mars {
    let mut mars = Mars::deploy();
    mars.open_plan(Owner, "team", 100 * MILLION, Schedule::monthly(Start::AtLaunch, 36)).unwrap();
    mars.assign(Owner, "team", &[(Attacker.addr(), 100 * MILLION)]).unwrap();
    mars.stake(Trader, 48 * MILLION).unwrap();
    mars.stake(Minter, 49 * MILLION).unwrap();
    mars.hand_over();
    mars.advance_fresh(DAY);
    let add = ExecuteMsg::UpdateSources { add: vec![mars.vesting.to_string()], remove: vec![] };
    mars.tell_governance(mars.governance.clone(), &add).unwrap();
    mars
}

fn remove_guardian(mars: &Mars) -> Bill {
    Bill::of(vec![mars.call(&mars.governance, &ExecuteMsg::SetGuardian { guardian: None })])
}

/// The first supporter proposes.
fn decide(mars: &mut Mars, bill: Bill, supporters: &[Actor], opponents: &[Actor]) -> u64 {
    mars.advance(5);
    let id = mars.propose(supporters[0], bill).unwrap();
    mars.until_vote(id);
    for (voters, choice) in [(supporters, Choice::For), (opponents, Choice::Against)] {
        for voter in voters {
            mars.vote(*voter, id, choice).unwrap();
        }
    }
    mars.until_decided(id);
    id
}

#[track_caller]
fn assert_defeated_by_the_trader(mars: &mut Mars, voter: Actor) {
    let id = decide(mars, remove_guardian(mars), &[voter], &[Trader]);
    let (all, circulating) = (mars.proposal(id).tally, mars.circulating_votes(id).unwrap());
    assert_eq!([all.votes_for.u128(), all.against.u128()], [100 * MILLION, 48 * MILLION]);
    assert_eq!([circulating.votes_for.u128(), circulating.against.u128()], [0, 48 * MILLION]);
    refused(mars.queue(id), RefusalCode::WrongStatus, Status::Defeated, "succeeded, with messages");
}

#[test]
fn it_cannot_remove_the_guardian_against_the_stakers() {
    assert_defeated_by_the_trader(&mut team_in_vesting(), Attacker);
}

#[test]
fn it_does_not_win_when_nobody_else_votes() {
    let mut mars = team_in_vesting();
    let bill = remove_guardian(&mars);
    let id = decide(&mut mars, bill, &[Attacker], &[]);
    assert_eq!(mars.status(id), Status::Defeated);
}

#[test]
fn it_counts_towards_the_quorum_but_does_not_break_a_tie() {
    let mut mars = team_in_vesting();
    let bill = remove_guardian(&mars);
    let id = decide(&mut mars, bill.clone(), &[Attacker, Minter], &[Trader]);
    assert_eq!(mars.status(id), Status::Succeeded, "49 M circulating for, 48 M against");
    mars.unstake(Minter, MILLION).unwrap();
    let id = decide(&mut mars, bill, &[Attacker, Minter], &[Trader]);
    assert_eq!(mars.status(id), Status::Defeated, "48 M on each side");
}

fn light(mars: &Mars) -> Bill {
    Bill::of(vec![mars.call(&mars.treasury, &treasury::ExecuteMsg::Poke {})])
}

/// The heavy quorum stays at 10%.
fn set_quorum(mars: &mut Mars, bps: u16) {
    let config: ConfigResponse = mars.ask_governance(&QueryMsg::Config {});
    let params = Params { quorum: Bps(bps), ..config.params };
    mars.tell_governance(mars.governance.clone(), &ExecuteMsg::UpdateParams { params }).unwrap();
}

#[test]
fn light_proposals_and_polls_need_the_stakers_too_whatever_the_quorums() {
    for (quorum, is_poll) in [(250, false), (250, true), (999, false), (1_000, false), (1_000, true)] {
        let mut mars = team_in_vesting();
        set_quorum(&mut mars, quorum);
        let bill = if is_poll { Bill::of(vec![]) } else { light(&mars) };
        for (supporters, opponents, status) in [
            (&[Attacker][..], &[][..], Status::Defeated),
            (&[Attacker], &[Trader], Status::Defeated),
            (&[Attacker, Minter], &[Trader], Status::Succeeded),
        ] {
            let id = decide(&mut mars, bill.clone(), supporters, opponents);
            assert_eq!((mars.status(id), mars.proposal(id).heavy), (status, false));
        }
    }
}

/// The stakers are for it, so only the tally of all votes decides.
#[test]
fn it_can_block_a_proposal_only_with_more_votes_than_its_supporters() {
    for (stake, status) in [(3 * MILLION, Status::Succeeded), (3 * MILLION - 1, Status::Defeated)] {
        let mut mars = team_in_vesting();
        mars.stake(Owner, stake).unwrap();
        let bill = light(&mars);
        let id = decide(&mut mars, bill, &[Trader, Minter, Owner], &[Attacker]);
        assert_eq!(mars.status(id), status);
    }
}

#[test]
fn delegating_it_does_not_make_it_circulate() {
    let mut mars = team_in_vesting();
    let to = Some(Keeper.addr().into_string());
    mars.tell_vesting(Attacker, &vesting::ExecuteMsg::Delegate { to }).unwrap();
    assert_defeated_by_the_trader(&mut mars, Keeper);
}

#[test]
fn selling_it_does_not_make_it_circulate() {
    let mut mars = team_in_vesting();
    let to = Some(Stranger.addr().into_string());
    mars.tell_vesting(Attacker, &vesting::ExecuteMsg::Offer { to }).unwrap();
    mars.tell_vesting(Stranger, &vesting::ExecuteMsg::Accept { from: Attacker.addr().into_string() })
        .unwrap();
    assert_defeated_by_the_trader(&mut mars, Stranger);
}

#[test]
fn it_cannot_add_a_source_of_its_own() {
    let mut mars = team_in_vesting();
    let add = ExecuteMsg::UpdateSources { add: vec![Attacker.addr().into_string()], remove: vec![] };
    let bill = Bill::of(vec![mars.call(&mars.governance, &add)]);
    let id = decide(&mut mars, bill, &[Attacker], &[]);
    assert_eq!(mars.status(id), Status::Defeated);
}

/// No heavy proposal could pass afterwards.
#[test]
fn vesting_cannot_become_the_only_source() {
    let mut mars = team_in_vesting();
    let remove = ExecuteMsg::UpdateSources { add: vec![], remove: vec![mars.staking.to_string()] };
    refused(
        mars.tell_governance(mars.governance.clone(), &remove),
        RefusalCode::InvalidInput,
        0,
        "at least 1",
    );
}

#[test]
fn a_dao_set_up_without_staking_needs_no_majority_of_stakers() {
    let mut mars = team_in_vesting();
    SOURCES.save(&mut *mars.app.contract_storage_mut(&mars.governance), &vec![mars.vesting.clone()]).unwrap();
    let bill = remove_guardian(&mars);
    let id = decide(&mut mars, bill, &[Attacker], &[]);
    assert_eq!((mars.status(id), mars.circulating_votes(id)), (Status::Succeeded, None));
}

/// Its earlier votes were not counted by source, so the rule could not be applied fairly.
#[test]
fn a_proposal_from_before_the_upgrade_is_decided_by_the_rules_of_its_time() {
    let mut mars = team_in_vesting();
    let bill = remove_guardian(&mars);
    let id = mars.propose(Attacker, bill).unwrap();
    mars.until_vote(id);
    let dao = mars.governance.clone();
    let as_before = Votes { against: MILLION, ..Votes::default() };
    PackedMap::<u64, Votes>::new("tally")
        .save(&mut *mars.app.contract_storage_mut(&dao), id, &as_before)
        .unwrap();
    mars.vote(Attacker, id, Choice::For).unwrap();
    mars.until_decided(id);
    assert_eq!((mars.proposal(id).tally.against.u128(), mars.circulating_votes(id)), (MILLION, None));
    mars.queue(id).unwrap();
    assert_eq!(mars.proposal(id).eta, Some(mars.now() + 30 * DAY));
}
