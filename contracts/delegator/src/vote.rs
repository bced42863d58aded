//! Voting and submitting proposals in chain governance or an external DAO.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Storage, Uint128};
use mars_access::assert_owner;
use mars_types::delegator::{ChainVote, DecisionResponse, Venue};
use mars_types::events;

use crate::error::ContractError;
use crate::stake::{assert_native_staking, prepare_payment, staking_coin};
use crate::state::{Decision, Totals, CONFIG, DECISIONS};
use crate::{chain, dao_dao};

type Result<T = Response> = std::result::Result<T, ContractError>;

/// Records how to vote on an external proposal. The vote is cast separately, so this succeeds even
/// if voting is not open.
pub fn decide(storage: &mut dyn Storage, sender: &Addr, proposal: u64, option: ChainVote) -> Result {
    assert_owner(storage, sender)?;
    if option == ChainVote::NoWithVeto {
        assert_native_staking(&CONFIG.load(storage)?.venue, vote_option_name(option))?;
    }
    DECISIONS.save(storage, proposal, &Decision { option, cast: false })?;
    let event = events::VenueDecided { proposal, option: vote_option_name(option).into() };
    Ok(Response::new().add_attribute("action", "decide").add_event(event))
}

/// Returns how this contract votes on a proposal. The DAO's validator stake votes no by default,
/// because validators inherit the voting power of delegators who do not vote.
pub fn decision(storage: &dyn Storage, proposal: u64) -> Result<DecisionResponse> {
    Ok(match DECISIONS.may_load(storage, proposal)? {
        Some(Decision { option, cast }) => {
            DecisionResponse { proposal, option: Some(option), decided: true, cast }
        }
        None => {
            let option = CONFIG.load(storage)?.delegates_dao_funds().then_some(ChainVote::No);
            DecisionResponse { proposal, option, decided: false, cast: false }
        }
    })
}

pub fn vote(storage: &mut dyn Storage, proposal: u64) -> Result {
    let DecisionResponse { option, decided, .. } = decision(storage, proposal)?;
    let option = option.ok_or(ContractError::Undecided { proposal })?;
    if decided {
        DECISIONS.save(storage, proposal, &Decision { option, cast: true })?;
    }
    let vote = match CONFIG.load(storage)?.venue {
        Venue::Chain {} => chain::vote(proposal, option),
        Venue::Contract { proposals, .. } => dao_dao::vote(&proposals, proposal, option)?,
    };
    let event = events::VenueVoted { proposal, option: vote_option_name(option).into() };
    Ok(Response::new().add_attribute("action", "vote").add_message(vote).add_event(event))
}

pub fn propose(deps: Deps, sender: &Addr, proposal: dao_dao::Proposal) -> Result {
    assert_owner(deps.storage, sender)?;
    let Venue::Contract { proposals, .. } = CONFIG.load(deps.storage)?.venue else {
        return Err(ContractError::WrongVenue { what: "propose", needs: "contract" });
    };
    let propose = dao_dao::propose(deps.querier, &proposals, proposal)?;
    Ok(Response::new().add_attribute("action", "propose").add_message(propose))
}

pub fn propose_chain(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    proposal: chain::Proposal,
    deposit: Uint128,
) -> Result {
    assert_owner(deps.storage, sender)?;
    let config = CONFIG.load(deps.storage)?;
    assert_native_staking(&config.venue, "propose_chain")?;
    let convert = prepare_payment(deps.as_ref(), env, &config, deposit)?;
    let coin = staking_coin(deps.as_ref(), &config, deposit)?;
    let totals = Totals::load(deps.storage)?;
    Totals { returning: totals.returning.checked_add(deposit)?, ..totals }.save(deps.storage, &config)?;
    Ok(Response::new()
        .add_attribute("action", "propose_chain")
        .add_messages(convert)
        .add_message(chain::propose(&env.contract.address, proposal, coin)))
}

fn vote_option_name(option: ChainVote) -> &'static str {
    match option {
        ChainVote::Yes => "yes",
        ChainVote::No => "no",
        ChainVote::Abstain => "abstain",
        ChainVote::NoWithVeto => "no_with_veto",
    }
}
