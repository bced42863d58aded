//! The chain's own governance, in which validators and those who stake with them vote.

use cosmrs::proto::cosmos::gov::v1 as gov;

use crate::chain::{Chain, first_page, next_page};
use crate::{Kind, Result};

impl Chain {
    /// Queries the proposals that are being voted on.
    pub async fn open_proposals(&self) -> Result<Vec<gov::Proposal>> {
        let (mut proposals, mut pagination) = (Vec::new(), first_page());
        while pagination.is_some() {
            let proposal_status = gov::ProposalStatus::VotingPeriod.into();
            let request = gov::QueryProposalsRequest { proposal_status, pagination, ..Default::default() };
            let page: gov::QueryProposalsResponse =
                self.query("/cosmos.gov.v1.Query/Proposals", &request).await?;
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
