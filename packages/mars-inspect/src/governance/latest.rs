//! Finds an account's latest proposal.

use mars_client::{Error, Mars};
use mars_types::governance::ProposalSummary;

/// The most proposals that the DAO lists at once.
const PAGE: usize = 100;

pub async fn latest_of(mars: &Mars, proposer: &str) -> Result<ProposalSummary, Error> {
    let mut before = u64::MAX;
    loop {
        let page = mars.governance().newest(1..before, PAGE).await?;
        let Some(oldest) = page.last() else {
            return Err(Error::NotFound(format!("{proposer} has made no proposal")));
        };
        before = oldest.proposal;
        if let Some(found) = page.into_iter().find(|summary| summary.proposer.as_str() == proposer) {
            return Ok(found);
        }
    }
}
