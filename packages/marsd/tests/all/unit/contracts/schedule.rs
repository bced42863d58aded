use cosmwasm_std::{Addr, BankMsg, Uint128};
use mars_types::governance::{ProposalResponse, Status, Tally};
use marsd::tested::schedule::{Step, TooEarly};

#[test]
fn each_status_determines_what_to_wait_for() {
    let none = Uint128::zero();
    let mut proposal = ProposalResponse {
        proposal: 1,
        status: Status::Pending,
        proposer: Addr::unchecked("mars1"),
        title: String::new(),
        description: String::new(),
        messages: vec![BankMsg::Burn { amount: vec![] }.into()],
        dry_run: None,
        heavy: false,
        snapshot_height: 1,
        supply: none,
        quorum: none,
        tally: Tally { votes_for: none, against: none, abstain: none },
        starts: 10,
        ends: 20,
        eta: None,
        expires: 40,
        closed_at: None,
    };
    let mut too_early = |status, eta| {
        (proposal.status, proposal.eta) = (status, eta);
        [Step::Vote, Step::Queue, Step::Execute].map(|step| step.too_early(&proposal))
    };
    let ends = || Some(TooEarly::Until("voting ends", 20));
    assert_eq!(
        too_early(Status::Pending, None),
        [Some(TooEarly::Until("voting begins", 10)), ends(), ends()]
    );
    assert_eq!(too_early(Status::Active, None), [None, ends(), ends()]);
    assert_eq!(too_early(Status::Succeeded, None), [None, None, Some(TooEarly::NotQueued)]);
    let eta = Some(TooEarly::Until("its timelock ends", 30));
    assert_eq!(too_early(Status::Queued, Some(30)), [None, None, eta]);
    assert_eq!(too_early(Status::Ready, Some(30)), [None, None, None]);
    assert_eq!(too_early(Status::Defeated, None), [None, None, None]);
}
