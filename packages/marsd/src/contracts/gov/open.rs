//! Finds the proposals of the DAO that can still be executed.

use mars_client::list;
use mars_types::governance::{ProposalResponse, QueryMsg, Status};

use crate::context::Context;
use crate::context::names::DAO;
use crate::failure::Failure;

/// Whether a proposal can still be executed.
pub fn is_open(status: Status) -> bool {
    matches!(status, Status::Pending | Status::Active | Status::Succeeded | Status::Queued | Status::Ready)
}

/// The newest first. A network without a DAO has none.
pub async fn open_proposals(context: &Context) -> Result<Vec<ProposalResponse>, Failure> {
    let Ok(dao) = context.network()?.contract(DAO) else { return Ok(Vec::new()) };
    let chain = context.chain()?;
    let all = list::proposals(&chain, &dao.address, 1..u64::MAX, usize::MAX).await?;
    let mut open = Vec::new();
    for summary in all.into_iter().filter(|summary| is_open(summary.status)) {
        open.push(chain.smart(&dao.address, &QueryMsg::Proposal { proposal: summary.proposal }).await?);
    }
    Ok(open)
}
