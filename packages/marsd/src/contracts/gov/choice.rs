//! The proposal that a command is about.

use std::str::FromStr;

use mars_client::{Error, list};
use mars_types::governance::ProposalSummary;

use crate::context::Context;
use crate::context::names::DAO;
use crate::failure::Failure;
use crate::submit::flags::TxArgs;

/// The most proposals that the DAO lists at once.
const PAGE: usize = 100;

#[derive(Debug, Clone, Copy)]
pub enum Chosen {
    Id(u64),
    /// The sender's latest.
    Mine,
}

impl FromStr for Chosen {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.eq_ignore_ascii_case("mine") {
            true => Ok(Self::Mine),
            false => text.parse().map(Self::Id).map_err(|_| "expected a proposal's id, or mine".into()),
        }
    }
}

impl Chosen {
    pub async fn id(self, context: &Context, tx: &TxArgs) -> Result<u64, Failure> {
        match self {
            Self::Id(id) => Ok(id),
            Self::Mine => {
                let ProposalSummary { proposal, title, .. } =
                    latest_of(context, tx.sender(context)?.as_ref()).await?;
                context.say(format_args!("your latest proposal is {proposal}: {title:?}"));
                Ok(proposal)
            }
        }
    }
}

pub async fn latest_of(context: &Context, proposer: &str) -> Result<ProposalSummary, Failure> {
    let (chain, dao) = (context.chain()?, &context.network()?.contract(DAO)?.address);
    let mut before = u64::MAX;
    loop {
        let page = list::proposals(&chain, dao, 1..before, PAGE).await?;
        let Some(oldest) = page.last() else {
            return Err(Error::NotFound(format!("{proposer} has made no proposal")).into());
        };
        before = oldest.proposal;
        if let Some(found) = page.into_iter().find(|summary| summary.proposer.as_str() == proposer) {
            return Ok(found);
        }
    }
}
