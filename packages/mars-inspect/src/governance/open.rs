//! Finds proposals of the DAO: those that can still be executed, and an account's latest.

use mars_client::Error;
use mars_client::contracts::list;
use mars_client::network::names::DAO;
use mars_types::governance::{ProposalResponse, ProposalSummary, QueryMsg, Status};

use crate::{InspectError, NetworkView};

/// The most proposals that the DAO lists at once.
const PAGE: usize = 100;

/// Whether a proposal can still be executed.
pub fn is_open(status: Status) -> bool {
    matches!(status, Status::Pending | Status::Active | Status::Succeeded | Status::Queued | Status::Ready)
}

/// The newest first. A network without a DAO has none.
pub async fn open_proposals(view: &NetworkView) -> Result<Vec<ProposalResponse>, InspectError> {
    let Ok(dao) = view.network()?.contract(DAO) else { return Ok(Vec::new()) };
    let chain = view.chain()?;
    let all = list::proposals(&chain, &dao.address, 1..u64::MAX, usize::MAX).await?;
    let mut open = Vec::new();
    for summary in all.into_iter().filter(|summary| is_open(summary.status)) {
        open.push(chain.smart(&dao.address, &QueryMsg::Proposal { proposal: summary.proposal }).await?);
    }
    Ok(open)
}

pub async fn latest_of(view: &NetworkView, proposer: &str) -> Result<ProposalSummary, Error> {
    let (chain, dao) = (view.chain()?, &view.network()?.contract(DAO)?.address);
    let mut before = u64::MAX;
    loop {
        let page = list::proposals(&chain, dao, 1..before, PAGE).await?;
        let Some(oldest) = page.last() else {
            return Err(Error::NotFound(format!("{proposer} has made no proposal")));
        };
        before = oldest.proposal;
        if let Some(found) = page.into_iter().find(|summary| summary.proposer.as_str() == proposer) {
            return Ok(found);
        }
    }
}
