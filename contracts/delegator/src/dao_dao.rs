//! Messages and queries for the DAO DAO v2 contracts `cw20-stake`, `dao-voting-token-staked` and
//! `dao-proposal-single`.

use cosmwasm_std::{coins, Addr, CosmosMsg, Env, QuerierWrapper, StdResult, Uint128};
use cw20::Expiration;
use mars_access::{query, tokens, AccessError};
use mars_types::delegator::ChainVote;
use mars_types::Asset;
use serde::{Deserialize, Serialize};

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Msg {
    Stake {},
    Unstake { amount: Uint128 },
    Claim {},
    Vote { proposal_id: u64, vote: ChainVote },
    Propose(Proposal),
}

#[derive(Serialize)]
pub struct Proposal {
    pub title: String,
    pub description: String,
    pub msgs: Vec<CosmosMsg>,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Query<'a> {
    StakedBalanceAtHeight { address: &'a Addr, height: u64 },
    VotingPowerAtHeight { address: &'a Addr, height: u64 },
    Claims { address: &'a Addr },
    ProposalCreationPolicy {},
}

pub fn stake(staking: &Addr, asset: &Asset, amount: Uint128) -> StdResult<CosmosMsg> {
    match asset {
        Asset::Cw20(token) => tokens::send(token, staking, amount, &Msg::Stake {}),
        Asset::Native(denom) => tokens::execute(staking, &Msg::Stake {}, coins(amount.u128(), denom)),
    }
}

pub fn unstake(staking: &Addr, amount: Uint128) -> StdResult<CosmosMsg> {
    tokens::execute(staking, &Msg::Unstake { amount }, vec![])
}

pub fn claim(staking: &Addr) -> StdResult<CosmosMsg> {
    tokens::execute(staking, &Msg::Claim {}, vec![])
}

pub fn vote(proposals: &Addr, proposal_id: u64, vote: ChainVote) -> StdResult<CosmosMsg> {
    tokens::execute(proposals, &Msg::Vote { proposal_id, vote }, vec![])
}

/// Builds a proposal submission, routed through the DAO's pre-propose module if it has one.
pub fn propose(
    querier: QuerierWrapper,
    proposals: &Addr,
    proposal: Proposal,
) -> Result<CosmosMsg, AccessError> {
    #[derive(Deserialize)]
    #[serde(rename_all = "snake_case")]
    enum Policy {
        Anyone {},
        Module { addr: Addr },
    }
    #[derive(Serialize)]
    #[serde(rename_all = "snake_case")]
    enum PreProposeMsg {
        Propose { msg: Msg },
    }
    let msg = Msg::Propose(proposal);
    Ok(match query(querier, proposals, &Query::ProposalCreationPolicy {})? {
        Policy::Anyone {} => tokens::execute(proposals, &msg, vec![]),
        Policy::Module { addr } => tokens::execute(&addr, &PreProposeMsg::Propose { msg }, vec![]),
    }?)
}

/// Queries this contract's stake, in the units that `unstake` expects. `cw20-stake` uses shares,
/// each worth more than one token once the pool has received rewards.
pub fn staked(
    querier: QuerierWrapper,
    env: &Env,
    staking: &Addr,
    asset: &Asset,
) -> Result<Uint128, AccessError> {
    #[derive(Deserialize)]
    struct Stake {
        #[serde(alias = "power")]
        balance: Uint128,
    }
    // Snapshots are taken at the start of a block, so query the next height to include this block.
    let (address, height) = (&env.contract.address, env.block.height.saturating_add(1));
    let request = match asset {
        Asset::Cw20(_) => Query::StakedBalanceAtHeight { address, height },
        Asset::Native(_) => Query::VotingPowerAtHeight { address, height },
    };
    Ok(query::<Stake>(querier, staking, &request)?.balance)
}

/// The amount that has finished unbonding.
pub fn claimable(querier: QuerierWrapper, env: &Env, staking: &Addr) -> Result<Uint128, AccessError> {
    #[derive(Deserialize)]
    struct Claims {
        claims: Vec<Claim>,
    }
    #[derive(Deserialize)]
    struct Claim {
        amount: Uint128,
        release_at: Expiration,
    }
    let Claims { claims } = query(querier, staking, &Query::Claims { address: &env.contract.address })?;
    let mut released = claims.iter().filter(|claim| claim.release_at.is_expired(&env.block));
    Ok(released.try_fold(Uint128::zero(), |sum, claim| sum.checked_add(claim.amount))?)
}
