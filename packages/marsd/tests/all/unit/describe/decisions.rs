use cosmwasm_std::wasm_execute;
use mars_types::delegator::ExecuteMsg;
use mars_types::treasury::ChainVote;
use marsd::tested::Description;
use marsd::tested::decisions::warn;

#[test]
fn a_decision_needs_a_vote_with_the_same_contract_and_number() {
    let execute = |contract: &str, msg| wasm_execute(contract, &msg, vec![]).unwrap().into();
    for (contract, proposal, expected) in [("bond", 2, 0), ("bond", 1, 1), ("other", 2, 1)] {
        let messages = [
            execute("bond", ExecuteMsg::Decide { proposal: 2, option: ChainVote::Yes }),
            execute(contract, ExecuteMsg::Vote { proposal }),
        ];
        let mut descriptions = [Description::default(), Description::default()];
        warn(&messages, &mut descriptions);
        assert_eq!(descriptions.map(|description| description.warnings.len()), [expected, 0]);
    }
}
