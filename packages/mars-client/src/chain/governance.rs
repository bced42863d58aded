//! The chain's own governance, in which validators and those who stake with them vote.

use cosmrs::Any;
use cosmrs::proto::Timestamp;
use cosmrs::proto::cosmos::authz::v1beta1::MsgExec;
use cosmrs::proto::cosmos::base::query::v1beta1::PageResponse;
use cosmrs::proto::cosmos::gov::v1 as gov;
use cosmrs::proto::cosmwasm::wasm::v1 as wasm;
use prost::Message;

use crate::chain::{Chain, first_page, next_page};
use crate::tx::message;
use crate::{Error, Kind, Result};

/// Messages that the protocol does not use, and with which one person could cheaply jam the chain or an account.
pub const DISABLED_MESSAGES: &[&str] = &[
    // Adds any coins to a validator's rewards, which every staker must withdraw at once.
    "/cosmos.distribution.v1beta1.MsgDepositValidatorRewardsPool",
    // Every block rereads the ended proposals, for two weeks.
    "/cosmos.group.v1.MsgSubmitProposal",
    // These can make somebody else's unused address too large to read with a block's gas.
    "/cosmos.vesting.v1beta1.MsgCreatePeriodicVestingAccount",
    "/cosmos.vesting.v1beta1.MsgCreatePermanentLockedAccount",
    "/cosmos.vesting.v1beta1.MsgCreateVestingAccount",
    // Lets whoever created an IBC client shut out all other relayers.
    "/ibc.core.client.v2.MsgUpdateClientConfig",
];

/// The ends of the type URLs of messages that move their signer's coins, or let others do so.
const SPENDING: [&str; 15] = [
    "bank.v1beta1.MsgSend",
    ".MsgCreatePeriodicVestingAccount",
    ".MsgCreatePermanentLockedAccount",
    ".MsgCreateValidator",
    ".MsgCreateVestingAccount",
    ".MsgDelegate",
    ".MsgDeposit",
    ".MsgDepositValidatorRewardsPool",
    ".MsgFundCommunityPool",
    ".MsgGrant",
    ".MsgGrantAllowance",
    ".MsgMultiSend",
    ".MsgSendPacket",
    ".MsgSubmitProposal",
    ".MsgTransfer",
];

/// A proposal to the chain.
#[derive(Clone, PartialEq, Message)]
#[non_exhaustive]
pub struct Proposal {
    #[prost(uint64, tag = "1")]
    pub id: u64,
    #[prost(message, repeated, tag = "2")]
    pub messages: Vec<Any>,
    #[prost(enumeration = "gov::ProposalStatus", tag = "3")]
    pub status: i32,
    #[prost(message, optional, tag = "9")]
    voting_end_time: Option<Timestamp>,
    /// The chain stores texts that are not UTF-8. As a string, one of them would make the whole list unreadable.
    #[prost(bytes = "vec", tag = "11")]
    title: Vec<u8>,
    #[prost(bool, tag = "14")]
    pub expedited: bool,
}

impl Proposal {
    /// One that has not been submitted.
    pub fn draft(messages: Vec<Any>, expedited: bool) -> Self {
        Self { messages, expedited, ..Self::default() }
    }

    /// When the vote ends, in seconds since 1970.
    pub fn ends(&self) -> u64 {
        self.voting_end_time.and_then(|time| u64::try_from(time.seconds).ok()).unwrap_or(0)
    }

    pub fn title(&self) -> String {
        String::from_utf8_lossy(&self.title).into()
    }

    /// Its messages in order, with each authz `MsgExec` replaced by the messages inside it.
    pub fn unwrapped_messages(&self) -> Vec<Any> {
        let (mut found, mut rest) = (vec![], Vec::from_iter(self.messages.iter().rev().cloned()));
        while let Some(any) = rest.pop() {
            match message::unpack::<MsgExec>(&any) {
                Some(exec) => rest.extend(exec.msgs.into_iter().rev()),
                None => found.push(any),
            }
        }
        found
    }
}

/// Whether a proposal's message takes coins from governance's account, which holds the deposits, or lets others take them.
pub fn spends(any: &Any) -> bool {
    let bytes = any.value.as_slice();
    let funds = match any.type_url.strip_prefix("/cosmwasm.wasm.v1.Msg") {
        Some("ExecuteContract") => wasm::MsgExecuteContract::decode(bytes).map(|it| it.funds),
        // The second only adds fields to the first.
        Some("InstantiateContract" | "InstantiateContract2") => {
            wasm::MsgInstantiateContract::decode(bytes).map(|it| it.funds)
        }
        Some("StoreAndInstantiateContract") => {
            wasm::MsgStoreAndInstantiateContract::decode(bytes).map(|it| it.funds)
        }
        _ => return SPENDING.iter().any(|name| any.type_url.ends_with(name)),
    };
    // The chain accepts texts that are not UTF-8, so an unreadable message may have funds.
    !funds.is_ok_and(|funds| funds.is_empty())
}

#[derive(Clone, PartialEq, Message)]
struct Page {
    #[prost(message, repeated, tag = "1")]
    proposals: Vec<Proposal>,
    #[prost(message, optional, tag = "2")]
    pagination: Option<PageResponse>,
}

#[derive(Clone, PartialEq, Message)]
struct One {
    #[prost(message, optional, tag = "1")]
    proposal: Option<Proposal>,
}

impl Chain {
    /// Queries a proposal in any state.
    pub async fn proposal(&self, proposal_id: u64) -> Result<Proposal> {
        let One { proposal } =
            self.query("/cosmos.gov.v1.Query/Proposal", &gov::QueryProposalRequest { proposal_id }).await?;
        proposal.ok_or_else(|| Error::NotFound(format!("the chain has no proposal {proposal_id}")))
    }

    /// How many seconds a vote lasts.
    pub async fn voting_period(&self, expedited: bool) -> Result<u64> {
        let request = gov::QueryParamsRequest { params_type: "voting".into() };
        let gov::QueryParamsResponse { params, .. } =
            self.query("/cosmos.gov.v1.Query/Params", &request).await?;
        let period =
            params.and_then(|it| if expedited { it.expedited_voting_period } else { it.voting_period });
        let seconds = period.and_then(|period| u64::try_from(period.seconds).ok());
        seconds.ok_or_else(|| Error::NotFound("the chain has no voting period".into()))
    }

    /// Queries the proposals that are being voted on.
    pub async fn open_proposals(&self) -> Result<Vec<Proposal>> {
        let (mut proposals, mut pagination) = (Vec::new(), first_page());
        while pagination.is_some() {
            let proposal_status = gov::ProposalStatus::VotingPeriod.into();
            let request = gov::QueryProposalsRequest { proposal_status, pagination, ..Default::default() };
            let page: Page = self.query("/cosmos.gov.v1.Query/Proposals", &request).await?;
            proposals.extend(page.proposals);
            pagination = next_page(page.pagination);
        }
        Ok(proposals)
    }

    /// Queries an account's vote on an open proposal. Of a split vote, this is the first option.
    pub async fn vote(&self, proposal_id: u64, voter: &str) -> Result<Option<gov::VoteOption>> {
        let request = gov::QueryVoteRequest { proposal_id, voter: voter.into() };
        match self.query("/cosmos.gov.v1.Query/Vote", &request).await {
            Ok(gov::QueryVoteResponse { vote }) => {
                Ok(vote.and_then(|vote| Some(vote.options.first()?.option())))
            }
            // The SDK reports a missing vote as an invalid argument.
            Err(error) if matches!(error.kind(), Kind::NotFound | Kind::Rejected) => Ok(None),
            Err(error) => Err(error),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn authz_hides_no_message() {
        let any = |name: &str| Any { type_url: name.into(), value: vec![] };
        let exec = |msgs| Any::from_msg(&MsgExec { grantee: String::new(), msgs }).unwrap();
        let messages = vec![exec(vec![any("a"), exec(vec![any("b")])]), any("c")];
        assert_eq!(
            Proposal { messages, ..Default::default() }.unwrapped_messages(),
            ["a", "b", "c"].map(any)
        );
    }

    #[test]
    fn a_title_that_is_not_utf8_hides_no_proposal() {
        let proposals = vec![gov::Proposal { id: 7, title: "x".into(), ..Default::default() }];
        let mut bytes = gov::QueryProposalsResponse { proposals, pagination: None }.encode_to_vec();
        *bytes.last_mut().unwrap() = 0xff;
        assert!(gov::QueryProposalsResponse::decode(bytes.as_slice()).is_err());
        assert_eq!(Page::decode(bytes.as_slice()).unwrap().proposals[0].id, 7);
    }
}
