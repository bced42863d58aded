//! Messages and queries of the chain's staking, distribution and governance modules.
//!
//! The cosmwasm-std staking types are avoided because they require the `staking` capability. Chains
//! without their own validators lack it and would reject this contract, even if it is only used to
//! vote in other DAOs.

pub mod proto;

use cosmwasm_std::{Addr, Coin, CosmosMsg, GovMsg, QuerierWrapper, StdResult, VoteOption};
use mars_types::delegator::{ChainMessage, ChainVote};
use prost::Message;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

pub fn delegate(delegator: &Addr, validator: &str, coin: Coin) -> CosmosMsg {
    let msg = proto::MsgDelegate {
        delegator: delegator.into(),
        validator: validator.into(),
        amount: Some(coin.into()),
    };
    stargate_msg("/cosmos.staking.v1beta1.MsgDelegate", &msg)
}

pub fn undelegate(delegator: &Addr, validator: &str, coin: Coin) -> CosmosMsg {
    let msg = proto::MsgDelegate {
        delegator: delegator.into(),
        validator: validator.into(),
        amount: Some(coin.into()),
    };
    stargate_msg("/cosmos.staking.v1beta1.MsgUndelegate", &msg)
}

pub fn redelegate(delegator: &Addr, from: String, to: String, coin: Coin) -> CosmosMsg {
    let msg = proto::MsgBeginRedelegate { delegator: delegator.into(), from, to, amount: Some(coin.into()) };
    stargate_msg("/cosmos.staking.v1beta1.MsgBeginRedelegate", &msg)
}

pub fn withdraw_rewards(delegator: &Addr, validator: String) -> CosmosMsg {
    let msg = proto::MsgWithdrawDelegatorReward { delegator: delegator.into(), validator };
    stargate_msg("/cosmos.distribution.v1beta1.MsgWithdrawDelegatorReward", &msg)
}

pub fn vote(proposal_id: u64, option: ChainVote) -> CosmosMsg {
    let option = match option {
        ChainVote::Yes => VoteOption::Yes,
        ChainVote::No => VoteOption::No,
        ChainVote::Abstain => VoteOption::Abstain,
        ChainVote::NoWithVeto => VoteOption::NoWithVeto,
    };
    GovMsg::Vote { proposal_id, option }.into()
}

pub struct Proposal {
    pub title: String,
    pub description: String,
    pub messages: Vec<ChainMessage>,
    pub expedited: bool,
}

pub fn propose(proposer: &Addr, proposal: Proposal, deposit: Coin) -> CosmosMsg {
    let Proposal { title, description, messages, expedited } = proposal;
    let any = |ChainMessage { type_url, value }| proto::Any { type_url, value: value.into() };
    let msg = proto::MsgSubmitProposal {
        // The chain rejects a proposal that has neither messages nor metadata.
        metadata: if messages.is_empty() { title.clone() } else { String::new() },
        messages: messages.into_iter().map(any).collect(),
        initial_deposit: vec![deposit.into()],
        proposer: proposer.into(),
        title,
        summary: description,
        expedited,
    };
    stargate_msg("/cosmos.gov.v1.MsgSubmitProposal", &msg)
}

#[allow(deprecated, reason = "CosmosMsg::Any requires the cosmwasm_2_0 capability")]
fn stargate_msg(type_url: &str, msg: &impl Message) -> CosmosMsg {
    CosmosMsg::Stargate { type_url: type_url.into(), value: msg.encode_to_vec().into() }
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum StakingQuery<'a> {
    BondedDenom {},
    AllDelegations { delegator: &'a Addr },
    Delegation { delegator: &'a Addr, validator: &'a str },
}

#[derive(Deserialize)]
pub struct Delegation {
    pub validator: String,
    pub amount: Coin,
}

pub fn bonded_denom(querier: QuerierWrapper) -> StdResult<String> {
    #[derive(Deserialize)]
    struct Response {
        denom: String,
    }
    Ok(query::<Response>(querier, StakingQuery::BondedDenom {})?.denom)
}

pub fn delegations(querier: QuerierWrapper, delegator: &Addr) -> StdResult<Vec<Delegation>> {
    #[derive(Deserialize)]
    struct Response {
        delegations: Vec<Delegation>,
    }
    Ok(query::<Response>(querier, StakingQuery::AllDelegations { delegator })?.delegations)
}

pub fn rewards(querier: QuerierWrapper, delegator: &Addr, validator: &str) -> StdResult<Vec<Coin>> {
    #[derive(Deserialize)]
    struct Response {
        delegation: Option<Rewards>,
    }
    #[derive(Deserialize)]
    struct Rewards {
        accumulated_rewards: Vec<Coin>,
    }
    let response: Response = query(querier, StakingQuery::Delegation { delegator, validator })?;
    let rewards = response.delegation.into_iter().flat_map(|delegation| delegation.accumulated_rewards);
    Ok(rewards.filter(|coin| !coin.amount.is_zero()).collect())
}

fn query<T: DeserializeOwned>(querier: QuerierWrapper, staking: StakingQuery) -> StdResult<T> {
    #[derive(Serialize)]
    struct Request<'a> {
        staking: StakingQuery<'a>,
    }
    mars_access::query_chain(querier, &Request { staking })
}
