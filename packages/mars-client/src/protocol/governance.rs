//! The MarsDAO.

use std::ops::Range;

use cosmwasm_std::CosmosMsg;
use mars_types::governance::{
    ConfigResponse, ProposalResponse, ProposalSummary, ProposalsResponse, QueryMsg, ReceiptsResponse, Status,
    VoteResponse, WeightResponse,
};
use mars_types::voting::VotingPowerResponse;

use crate::Result;
use crate::chain::together;
use crate::network::names::DAO;
use crate::protocol::list::PAGE;

contract! {
    /// The MarsDAO.
    Governance = governance(DAO);

    Config => fn config() -> ConfigResponse;
    Proposal => fn proposal(proposal: u64) -> ProposalResponse;
    Vote => fn vote(proposal: u64, voter: String) -> VoteResponse;
    Receipts => fn receipts(proposal: u64) -> ReceiptsResponse;
    Power => fn power(address: String, height: Option<u64>) -> VotingPowerResponse;
    Weight => fn weight(messages: Vec<CosmosMsg>) -> WeightResponse;
}

impl Governance<'_> {
    /// The proposals that can still be executed, the newest first. A network without a DAO has none.
    pub async fn open(self) -> Result<Vec<ProposalResponse>> {
        let all = if self.mars.has(DAO) { self.newest(1..u64::MAX, usize::MAX).await? } else { vec![] };
        let open = all.into_iter().filter(|summary| is_open(summary.status));
        together(open.map(|summary| self.proposal(summary.proposal))).await
    }

    /// Queries the MarsDAO's proposals whose ids are in `ids`: at most `limit`, newest first.
    pub async fn newest(self, ids: Range<u64>, limit: usize) -> Result<Vec<ProposalSummary>> {
        let before = |last: Option<&ProposalSummary>| QueryMsg::Proposals {
            start_before: Some(last.map_or(ids.end, |last| last.proposal)),
            limit: PAGE,
        };
        let entries = |ProposalsResponse { mut proposals }| {
            proposals.retain(|summary| ids.contains(&summary.proposal));
            proposals
        };
        self.mars.chain().list_up_to(self.mars.contract(DAO)?, before, entries, limit).await
    }
}

/// Whether a proposal can still be executed.
pub fn is_open(status: Status) -> bool {
    matches!(status, Status::Pending | Status::Active | Status::Succeeded | Status::Queued | Status::Ready)
}
